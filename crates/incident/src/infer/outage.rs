//! The times in which servers say that they have no leader. Each is judged by the lines up to its own end, so that nothing
//! later erases it.

use super::activity::takes_part;
use super::contact::MAX_DETECTION_TIME;
use super::gaps::Succession;
use super::losses::{Diagnosis, ask_for_logs, stopped};
use super::spells::{MAX_SILENCE, MIN_DURATION, Spell, Spells, is_sign};
use super::{Analysis, distinct, lines};
use crate::clue::ClueKind::*;
use crate::clue::{LinkError, Proof, VoteAnswer, between};
use crate::model::{Episode, EpisodeKind, InsightKind};
use crate::replay_setup::Fault;
use crate::time::{MINUTE, Millis, SECOND, at_least};

/// All servers notice within this time that their leader is gone.
const NOTICE: Millis = 10 * SECOND;

pub(super) struct Outage {
    pub(super) from: Millis,
    pub(super) to: Millis,
    /// Whether too few servers are left to elect a leader. Otherwise, only some are known to have no leader.
    pub(super) is_total: bool,
    /// Whether it is only total if the servers whose logs end early have no leader. They may be cut off, and have one.
    may_hide_leader: bool,
    pub(super) leaderless: Vec<usize>,
    /// The last leader before it, and the index of its succession.
    leader: Option<usize>,
    pub(super) succession: Option<usize>,
    pub(super) lines: Vec<usize>,
    /// Whether no line shows its end.
    pub(super) is_open: bool,
    /// The time of the lines by which it is judged.
    pub(super) view: View,
}

type View = (Millis, Millis);

fn shows_life(proof: &Proof, server: usize) -> bool {
    proof.by == server
        || proof.other == Some(server)
            && matches!(proof.kind, Reaches | Counts | IsRefused | Answers(_) | SeesHigherTerm(_))
}

/// The failures to reach a server since its last sign of life.
fn unanswered(analysis: &Analysis, server: usize, (begin, end): View) -> Vec<&Proof> {
    let proofs = between(&analysis.proofs, begin, end);
    let since = proofs.iter().rposition(|proof| shows_life(proof, server)).map_or(0, |last| last + 1);
    proofs[since..]
        .iter()
        .filter(|proof| proof.other == Some(server) && proof.link_error().is_some())
        .collect()
}

fn last_stop(analysis: &Analysis, server: usize, end: Millis) -> Option<&Episode> {
    let is_own = |stop: &&Episode| (stop.kind, stop.server) == (EpisodeKind::Stopped, Some(server));
    let has_started = |stop: &Episode| {
        between(&analysis.own[server], stop.from + 1, end).iter().any(|proof| proof.kind == Starts)
    };
    analysis.troubles.between(end, end).into_iter().rfind(is_own).filter(|stop| !has_started(stop))
}

/// Since when a server is gone: it has stopped, its port refuses connections, or they were closed where its own log ends.
fn gone(analysis: &Analysis, server: usize, view: View) -> Option<Millis> {
    let failures = unanswered(analysis, server, view);
    let has = |error| failures.iter().any(|failure| failure.link_error() == Some(error));
    let is_gone = has(LinkError::Refused) || has(LinkError::Closed) && analysis.members[server].has_log;
    // A server that is back without a start may have run all the time.
    let later = between(&analysis.proofs, view.1, view.1 + 10 * MINUTE).iter();
    let mut lives = later
        .filter(|proof| shows_life(proof, server) || (proof.kind, proof.other) == (SeesLeader, Some(server)));
    let has_run = lives.find(|proof| proof.kind == Starts || takes_part(proof)).is_some_and(takes_part);
    last_stop(analysis, server, view.1)
        .map(|stop| stop.from)
        .or(failures.first().filter(|_| is_gone && !has_run).map(|first| first.latest))
}

/// All outages that no gap between two leaders has, in the order of time.
pub(super) fn outages(analysis: &Analysis, successions: &[Succession<'_>]) -> Vec<Outage> {
    let spells: Vec<Spells> =
        (0..analysis.members.len()).map(|server| Spells::of(analysis, server)).collect();
    let open = outage(analysis, &spells, successions, None).filter(|open| open.is_proven(analysis));
    let mut limit = open.as_ref().map_or(analysis.end, |open| open.from - 1);
    let mut all = Vec::from_iter(open);
    while let Some(end) = spells.iter().filter_map(|own| Some(own.until(limit).last()?.at)).max() {
        let begun = &successions[..successions.partition_point(|one| one.leader.first.at <= end)];
        let gap = begun.last().filter(|one| one.next.is_some()).and_then(Succession::gap);
        if let Some((from, _)) = gap.filter(|(from, _)| *from <= end) {
            limit = from - 1;
            continue;
        }
        let found = outage(analysis, &spells, begun, Some(end));
        limit = found.as_ref().map_or(end, |found| found.from.min(end)) - 1;
        let mut next = all.last().map(|next| next.from).into_iter().chain(gap.map(|(from, _)| from));
        all.extend(found.filter(|found| {
            let is_prelude = next.any(|next| next <= found.from + NOTICE);
            let is_start =
                || found.leaderless.iter().all(|server| analysis.is_starting(*server, found.from, end));
            found.is_proven(analysis) && !is_prelude && !is_start() && !found.is_hiccup(analysis)
        }));
    }
    all.reverse();
    all
}

/// What may be an outage after the last of these leaders: at a time, or else at the end of the logs.
fn outage(
    analysis: &Analysis,
    spells: &[Spells],
    successions: &[Succession<'_>],
    at: Option<Millis>,
) -> Option<Outage> {
    let (last, now) = (successions.last(), at.unwrap_or(analysis.end));
    let after = last.and_then(|last| last.leader.proven).map_or(Millis::MIN / 2, |(_, until)| until + 1);
    let mut signs: Vec<Option<Spell>> = spells.iter().map(|own| own.at(analysis, after, now)).collect();
    // A short spell before that of another server may be an ordinary election whose end is missing.
    let latest = signs.iter().flatten().map(|own| own.first.at).max()?;
    for own in signs.iter_mut().filter(|_| at.is_some()) {
        own.take_if(|own| own.last.at + SECOND < latest && own.last.at < own.first.at + MIN_DURATION);
    }
    let to = signs.iter().flatten().filter(|own| !own.has_stopped).map(|own| own.last.at).max()?;
    let earliest = signs.iter().flatten().map(|own| own.first.at).min()?;
    let view = (if at.is_some() { earliest - MINUTE } else { Millis::MIN }, now);
    let since = |server: usize| {
        let Some(Spell { first, .. }) = signs[server] else { return gone(analysis, server, view) };
        // A server that starts within the outage was no help before that, either.
        let stop = analysis.troubles.find(
            EpisodeKind::Stopped,
            server,
            earliest.max(first.at - MAX_SILENCE),
            first.at,
        );
        Some(stop.map_or(first.at, |stop| stop.from.max(earliest)))
    };
    let voters = analysis.voters(to);
    // A port may also be closed to one server only, so that counts only if no log is missing that could know better.
    let are_all = voters.len() == analysis.size(to)
        && voters.iter().all(|server| analysis.members[*server].has_log && since(*server).is_some());
    let is_sure = |server: &usize| signs[*server].is_some() || last_stop(analysis, *server, now).is_some();
    // A log that ends with one short campaign doesn't show whether that was won.
    let lasts =
        |spell: &Spell| spell.first.at + MIN_DURATION <= spell.last.at || to <= spell.last.at + SECOND;
    let is_shown = |server: &&usize| {
        signs[**server].as_ref().is_some_and(lasts) || last_stop(analysis, **server, now).is_some()
    };
    let may_hide_leader = voters.iter().filter(is_shown).count() < analysis.blocking(to);
    let mut blocked: Vec<Millis> =
        voters.iter().copied().filter(|server| are_all || is_sure(server)).filter_map(since).collect();
    blocked.sort_unstable();
    let leader = last.map(|last| last.leader.server);
    // If the outage ends without a stop or a start, it may have been a partition, with a leader on its other side.
    let is_final = || {
        let mut later = between(&analysis.proofs, now, analysis.end).iter();
        later
            .find(|proof| proof.has_leader() || proof.is_end() || proof.kind == Starts)
            .is_some_and(|turn| !turn.has_leader())
    };
    // The servers of another cluster say nothing about this one.
    let has_member =
        (0..signs.len()).any(|server| signs[server].is_some() && !analysis.is_outsider(server, to));
    let total = blocked
        .get(analysis.blocking(to) - 1)
        .filter(|_| has_member && (at.is_none() || is_final()))
        .and_then(|enough| {
            let Some(last) = last else { return Some(latest.max(*enough)) };
            let end = last
                .end
                .as_ref()
                .map(|end| end.at)
                .filter(|end| *end <= now)
                .or(since(last.leader.server))?;
            // Unless the first campaign is for the next term, the lines of another leader may be missing.
            let campaign =
                between(&analysis.proofs, end - SECOND, to).iter().find(|proof| proof.is_campaign());
            let is_next = campaign.is_some_and(|first| {
                first.term.is_some() && first.term == last.leader.term.map(|term| term + 1)
            });
            Some(if is_next && *enough <= end + NOTICE { end } else { end.max(*enough) })
        });
    let leaderless: Vec<usize> = (0..signs.len()).filter(|server| signs[*server].is_some()).collect();
    let from = total.unwrap_or(latest);
    let ends = signs.iter().flatten().flat_map(|own| [own.first.line, own.last.line]);
    Some(Outage {
        from,
        to,
        is_total: total.is_some(),
        may_hide_leader,
        leaderless,
        leader,
        succession: successions.len().checked_sub(1),
        lines: ends.collect(),
        is_open: at.is_none(),
        view,
    })
}

impl Outage {
    /// Whether it is longer than an election, and no voter says at its end that there is a leader.
    fn is_proven(&self, analysis: &Analysis) -> bool {
        let long = self.from + MIN_DURATION;
        let last = between(&analysis.proofs, long.max(self.to - NOTICE), self.view.1 + SECOND);
        long <= self.to && last.iter().all(|proof| proof.kind != Answers(VoteAnswer::HasLeader))
    }

    /// Whether only requests failed for a moment, and then all was well. `causes` says all that is known of that.
    fn is_hiccup(&self, analysis: &Analysis) -> bool {
        let has_passed = analysis.remarks_between(self.to, self.to).iter().any(|remark| remark.has_passed);
        let next = between(&analysis.proofs, self.to, self.to + MAX_SILENCE);
        let turn = next.iter().find(|proof| proof.has_leader() || proof.is_end());
        self.to - self.from < MINUTE
            && !between(&analysis.proofs, self.from, self.to).iter().any(is_sign)
            && turn.map_or(has_passed, Proof::has_leader)
    }

    /// Whether it goes on at the end of the logs. One with only warnings just falls silent when there is a leader again.
    pub(super) fn goes_on(&self, analysis: &Analysis) -> bool {
        self.is_open && !self.leaderless.iter().all(|server| analysis.is_terse(*server))
    }

    /// The first line after it in which a server does what needs a leader.
    pub(super) fn served_again<'a>(&self, analysis: &'a Analysis) -> Option<&'a Proof> {
        between(&analysis.proofs, self.to, analysis.end).iter().find(|proof| proof.kind == Serves)
    }

    /// Whether a leader's end at this time belongs to it.
    pub(super) fn has(&self, end: Millis) -> bool {
        (self.from - NOTICE..=self.view.1).contains(&end)
    }

    /// How serious it is. If the leader's own log shows no end, only some servers may have missed it.
    pub(super) fn kind(&self, analysis: &Analysis, has_lead_ended: bool) -> InsightKind {
        let leads_on = |leader: usize| {
            analysis.members[leader].has_log && !has_lead_ended && gone(analysis, leader, self.view).is_none()
        };
        match () {
            () if self.goes_on(analysis) => InsightKind::Outage,
            () if self.is_open => InsightKind::LeaderLost,
            () if !self.is_total && self.leader.is_some_and(leads_on) => InsightKind::Campaign,
            // It may be the first election of a cluster whose start is cut off.
            () if self.leader.is_none() && self.to - self.from < MINUTE => InsightKind::Campaign,
            () => InsightKind::LeaderLost,
        }
    }

    /// *No leader since 10:05:00, for at least 59.4 s*
    pub(super) fn effect(&self, analysis: &Analysis) -> String {
        let (names, from) = (analysis.names(&self.leaderless), analysis.time(self.from));
        let who = match self.leaderless.len() {
            _ if self.is_total && self.may_hide_leader => "The logs show no leader".to_owned(),
            _ if self.is_total => "No leader".to_owned(),
            _ if !self.goes_on(analysis) => format!("{names} had no leader"),
            1 => format!("{names} has had no leader"),
            _ => format!("{names} have had no leader"),
        };
        let when = if self.goes_on(analysis) { format!("since {from}") } else { format!("from {from} on") };
        format!("{who} {when}, for {}", at_least(self.to - self.from))
    }

    /// The time without a leader, and a band for each server whose port refuses connections.
    pub(super) fn episodes(&self, analysis: &Analysis) -> Vec<Episode> {
        let kind = if self.may_hide_leader { EpisodeKind::NoLeaderSeen } else { EpisodeKind::NoLeader };
        let text = self.effect(analysis) + ".";
        let gap = Episode::new(kind, 0, (self.from, self.to), text, self.lines.clone());
        let refusing = |server: usize| {
            let mut failures = unanswered(analysis, server, self.view);
            failures.retain(|failure| failure.link_error() == Some(LinkError::Refused));
            let (from, to) = (failures.first()?.at, failures.last()?.at);
            let text = format!(
                "The port of {} started refusing connections at {}.",
                analysis.name(server),
                analysis.time(from)
            );
            Some(Episode::new(EpisodeKind::Cause("port closed"), server, (from, to), text, lines(failures)))
        };
        let unexplained =
            (0..analysis.members.len()).filter(|server| last_stop(analysis, *server, self.view.1).is_none());
        let gap = self.is_total.then_some(Episode { server: None, perhaps_to: self.view.1, ..gap });
        gap.into_iter().chain(unexplained.filter_map(refusing)).collect()
    }

    /// The failed links, for an outage in which no server is gone for good.
    pub(super) fn lost_contacts<'a>(&self, analysis: &'a Analysis) -> Option<Diagnosis<'a>> {
        let link = |trouble: &'a Episode| match (trouble.kind, trouble.server?) {
            (EpisodeKind::NoContact(other), by)
                if self.leaderless.contains(&by) && self.from - NOTICE <= trouble.to =>
            {
                Some(((by, other), trouble))
            }
            _ => None,
        };
        let near = analysis.troubles.between(self.from, self.to.min(self.from + MINUTE));
        let (links, troubles): (Vec<_>, Vec<_>) = near.into_iter().filter_map(link).unzip();
        // A link that fails later belongs to the outage, but isn't why it began.
        let links =
            &links[..troubles.partition_point(|trouble| trouble.from <= self.from + MAX_DETECTION_TIME)];
        let (first, _) = *links.first()?;
        let missed_by =
            |server| distinct(links.iter().filter(|(by, _)| *by == server).map(|(_, other)| *other));
        let all = distinct(links.iter().flat_map(|(by, other)| [*by, *other]));
        let names = analysis.names(&all);
        let summary = if all.iter().all(|server| missed_by(*server).len() + 1 == all.len()) {
            format!("{names} ran, but lost contact with each other")
        } else {
            let alike = distinct(all.iter().copied().filter(|server| missed_by(*server) == missed_by(first)));
            format!("{} lost contact with {}", analysis.names(&alike), analysis.names(&missed_by(first)))
        };
        let advice = ask_for_logs(analysis, &all).unwrap_or(format!(
            "Look at the network and the firewalls between {names}, and at their peer addresses."
        ));
        Some(Diagnosis { summary, advice, troubles, ..Diagnosis::default() })
    }

    pub(super) fn diagnosis<'a>(&self, analysis: &'a Analysis) -> Diagnosis<'a> {
        if let [server] = self.leaderless[..]
            && !self.is_total
            && let Some(removal) = analysis.removal(server, self.from)
        {
            return removal.diagnosis(analysis);
        }
        let others = || (0..analysis.members.len()).filter(|server| !self.leaderless.contains(server));
        // By the end of an outage that is over, the servers are back.
        let at = if self.is_open { analysis.end } else { self.from + MIN_DURATION };
        let stops = others().filter_map(|server| last_stop(analysis, server, at));
        let stops = stops.filter(|stop| !analysis.is_after_loss(stop, self.from)).collect();
        let mut cause = stopped(analysis, stops, true).unwrap_or_default();
        let missed: Vec<(usize, Vec<&Proof>)> = others()
            .filter(|server| !cause.causes.contains(server))
            .map(|server| (server, unanswered(analysis, server, self.view)))
            .filter(|(_, failures)| failures.last().is_some_and(|last| self.from - 15 * SECOND <= last.at))
            // A server that fails later isn't why the outage began.
            .filter(|(_, failures)| failures[0].at <= self.from + MAX_DETECTION_TIME)
            .collect();
        let (silent, here) =
            (distinct(missed.iter().map(|(server, _)| *server)), analysis.names(&self.leaderless));
        if !silent.is_empty() {
            let name = |server: &usize| {
                format!(
                    "{}{}",
                    analysis.name(*server),
                    if Some(*server) == self.leader { " (the leader)" } else { "" }
                )
            };
            let who = if self.is_total {
                &here
            } else if self.leaderless.len() == 1 {
                "it"
            } else {
                "they"
            };
            let lost = format!(
                "{who} lost contact with {}",
                formats::list(&silent.iter().map(name).collect::<Vec<_>>())
            );
            cause.summary =
                if cause.summary.is_empty() { lost } else { format!("{}, and {lost}", cause.summary) };
            let (there, are_gone) = (
                analysis.names(&silent),
                silent.iter().all(|server| gone(analysis, *server, self.view).is_some()),
            );
            cause.advice = match are_gone {
                true => format!("Look at {there} first, where connections were closed or refused. Restart whatever has stopped: a leader needs a majority. If everything still runs, look at the firewalls between there and {here}. {}", cause.advice).trim_end().to_owned(),
                false => format!("Find out whether {there} still run{}, and look at the network between there and {here}.", if silent.len() == 1 { "s" } else { "" }),
            };
            cause.faults.extend(
                silent
                    .iter()
                    .filter(|_| are_gone)
                    .map(|server| (Fault::Crash(*server), self.from, self.view.1)),
            );
            cause.causes =
                distinct(cause.causes.iter().copied().chain(silent.into_iter().filter(|_| are_gone)));
            cause.lines.extend(
                missed.iter().flat_map(|(_, failures)| lines([failures[0], failures[failures.len() - 1]])),
            );
        } else if cause.summary.is_empty() {
            (cause.summary, cause.is_unknown) = (analysis.no_reason().to_owned(), true);
            cause.advice = ask_for_logs(analysis, &others().collect::<Vec<_>>())
                .unwrap_or(format!("Look at the network of {here}, and add the logs of all other servers."));
        }
        let is_link = |trouble: &&Episode| matches!(trouble.kind, EpisodeKind::NoContact(_));
        cause.troubles.extend(analysis.troubles.between(self.from, self.to).into_iter().filter(is_link));
        cause
    }
}
