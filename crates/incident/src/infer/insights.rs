//! A sentence for each thing that an engineer on call should know.

use std::cmp::Reverse;
use std::sync::Arc;

use super::causes::NamedCause;
use super::elections::{Candidacy, refusal};
use super::gaps::Succession;
use super::health::STOP_TIME;
use super::leaders::Tenure;
use super::losses::{Diagnosis, ask_for_logs, crash_advice, diagnosis, stall_advice};
use super::outage::Outage;
use super::spells::MAX_SILENCE;
use super::{Analysis, capitalized, count, distinct, lines, shortened};
use crate::clue::{Cause, ClueKind, Delay, Proof, Setting, VoteAnswer, between};
use crate::model::{Episode, EpisodeKind, Insight, InsightKind, Severity};
use crate::plurals::times;
use crate::read::Library;
use crate::replay_setup::{Fault, ReplaySetup};
use crate::time::{MINUTE, Millis, SECOND, at_least, duration};

/// A campaign this long after a slow write may still follow from it.
const AFTER_SLOW_WRITE: Millis = 5 * SECOND;

const UNKNOWN_END: &str =
    "Election wins are logged only at the INFO level, so the end of the outage is unknown.";

/// Collects insights, and reports each trouble once.
pub(super) struct InsightsBuilder<'a> {
    pub(super) analysis: &'a Analysis,
    pub(super) successions: &'a [Succession<'a>],
    rounds: &'a [Candidacy],
    pub(super) insights: Vec<Insight>,
    /// The first insights are the changes of leader, in the order of time. This is their number.
    losses: usize,
    /// For each trouble, whether it is reported.
    reported: Vec<bool>,
    /// For each named cause, whether it is reported.
    pub(super) told_causes: Vec<bool>,
}

pub(super) fn insights(
    analysis: &Analysis,
    successions: &[Succession<'_>],
    rounds: &[Candidacy],
    outages: &[Outage],
) -> Vec<Insight> {
    let mut builder = InsightsBuilder {
        analysis,
        successions,
        rounds,
        insights: Vec::new(),
        told_causes: vec![false; analysis.named.len()],
        losses: 0,
        reported: vec![false; analysis.troubles.all.len()],
    };
    // A new Vault leads term 2 alone, to write its first data, and starts its Raft again when it is unsealed.
    let is_setup = |Succession { leader, .. }: &Succession<'_>, next: &Tenure| {
        let is_new =
            analysis.system == "Vault" && leader.term == Some(2) && analysis.size(leader.first.at) == 1;
        leader.server == next.server
            && leader.win.is_some_and(|win| is_new || next.first.at - win.at < SECOND)
    };
    let is_outage = |end: Millis| outages.iter().any(|outage| outage.has(end));
    let has_ended = |one: &Succession<'_>| one.end.as_ref().is_some_and(|end| !is_outage(end.at));
    for succession in
        successions.iter().filter(|one| one.next.map_or(has_ended(one), |next| !is_setup(one, next)))
    {
        builder.loss(succession, diagnosis(analysis, succession, rounds));
    }
    outages.iter().for_each(|outage| builder.outage(outage));
    builder.insights.sort_by_key(|insight| insight.to);
    builder.losses = builder.insights.len();
    for server in 0..analysis.members.len() {
        // The first election is no trouble.
        let begun =
            successions.first().filter(|first| first.leader.win.is_some()).map(|first| first.leader.first.at);
        let is_first = |round: &Candidacy| {
            begun.is_some_and(|begun| (begun - 20 * SECOND..=begun).contains(&round.at))
                && !round.is_trouble(analysis)
                || analysis.is_starting(server, round.at, round.at)
        };
        let is_reported = |round: &Candidacy| {
            builder
                .losses(round.at - SECOND, round.at + SECOND)
                .any(|loss| loss.kind != InsightKind::Planned || !round.is_trouble(analysis))
        };
        let own: Vec<&Candidacy> = rounds
            .iter()
            .filter(|round| round.server == server && !is_reported(round) && !is_first(round))
            .collect();
        // Of a long outage, an excerpt may have only a few campaigns.
        let goes_on = |one: &&Candidacy, two: &&Candidacy| {
            let mut lines = between(&analysis.own[server], one.at + SECOND, two.at).iter();
            two.at - one.at <= MAX_SILENCE
                || analysis.members[server].has_log && lines.all(Proof::is_campaign)
        };
        own.chunk_by(goes_on).for_each(|rounds| builder.campaign(rounds));
        builder.exits(server);
        builder.crashes(server);
    }
    for (index, trouble) in analysis.troubles.all.iter().enumerate() {
        if !builder.reported[index] {
            builder.trouble(trouble);
        }
    }
    builder.drifts();
    builder.named_causes();
    builder.fatal_error();
    builder.unknown_errors();
    builder.calm();
    builder.insights.sort_by_key(|insight| insight.from);
    count_outages(&mut builder.insights, analysis.end);
    builder.insights
}

/// Many people read only the headline, so it says if its outage isn't the only one.
fn count_outages(insights: &mut [Insight], end: Millis) {
    let is_outage = |insight: &&Insight| {
        // A quick change of leader may be a handover whose lines are missing.
        let lasts = insight.to - insight.from >= SECOND / 2 || insight.to == end;
        matches!(insight.kind, InsightKind::LeaderLost | InsightKind::Outage) && lasts
    };
    let outages = insights.iter().filter(is_outage).count();
    if outages > 1
        && let Some(worst) = insights.iter_mut().min_by_key(|insight| Reverse(insight.seriousness()))
    {
        worst.headline += &format!(" The logs show {outages} outages in all.");
    }
}

impl<'a> InsightsBuilder<'a> {
    pub(super) fn add(
        &mut self,
        kind: InsightKind,
        (from, to): (Millis, Millis),
        detail: String,
        diagnosis: Diagnosis<'_>,
    ) {
        let Diagnosis {
            summary: headline,
            advice,
            causes,
            troubles,
            named,
            lines,
            faults,
            key_line,
            is_exit,
            ..
        } = diagnosis;
        let names_cause =
            key_line.is_some() || kind == InsightKind::Planned || !causes.is_empty() && named.is_empty();
        // A freeze or a crash shows when it is over.
        let of_trouble = troubles.first().and_then(|trouble| {
            if matches!(trouble.kind, EpisodeKind::StandsStill | EpisodeKind::Crashed) {
                trouble.lines.last()
            } else {
                trouble.lines.first()
            }
        });
        let proof = if kind == InsightKind::Planned {
            lines.first().or(of_trouble)
        } else {
            of_trouble.or(lines.first())
        };
        let key_line = key_line.or(proof.copied().filter(|_| kind != InsightKind::Calm));
        troubles.iter().for_each(|trouble| self.mark(trouble));
        // A cause that hasn't ended is as serious within another finding as it is alone.
        let has_failure =
            named.iter().any(|index| self.analysis.named[*index].kind() == Some(InsightKind::Failure));
        let rank = if has_failure {
            kind.max(InsightKind::Failure)
        } else if kind == InsightKind::Outage && self.has_given_up(&troubles) {
            InsightKind::LeaderLost
        } else {
            kind
        };
        named.into_iter().for_each(|index| self.told_causes[index] = true);
        // A trouble's first and last line say the most.
        let ends =
            troubles.iter().flat_map(|trouble| trouble.lines.first().into_iter().chain(trouble.lines.last()));
        let lines = shortened(ends.copied().chain(lines).collect());
        let replay_setup = self.replay_setup(from, faults);
        let detail = match (self.analysis.library, self.analysis.product()) {
            (Library::Other, product) => {
                let system = product.map_or("this system", |(name, _)| name);
                format!("{detail} We can't see the leaders of {system}, only its errors.")
                    .trim_start()
                    .to_owned()
            }
            _ => detail,
        };
        let [headline, detail] = [headline, detail].map(capitalized);
        self.insights.push(Insight {
            kind,
            from,
            to,
            headline,
            detail,
            advice,
            causes,
            lines,
            key_line,
            names_cause,
            is_exit,
            rank,
            replay_setup,
            omissions: Arc::default(),
        });
    }

    /// Whether an operator shut down so many servers that no leader is possible, while a named cause was still going on.
    fn has_given_up(&self, troubles: &[&Episode]) -> bool {
        let analysis = self.analysis;
        let stops: Vec<Millis> =
            troubles.iter().filter(|stop| analysis.is_clean(stop)).map(|stop| stop.from).collect();
        stops.iter().min().is_some_and(|first| {
            analysis.blocking(*first) <= stops.len()
                && analysis.named.iter().any(|named| named.is_ongoing_failure(first - SECOND))
        })
    }

    pub(super) fn mark(&mut self, trouble: &Episode) {
        self.analysis
            .troubles
            .all
            .element_offset(trouble)
            .into_iter()
            .for_each(|index| self.reported[index] = true);
    }

    pub(super) fn is_reported(&self, trouble: &Episode) -> bool {
        self.analysis.troubles.all.element_offset(trouble).is_some_and(|index| self.reported[index])
    }

    pub(super) fn losses(&self, from: Millis, to: Millis) -> impl Iterator<Item = &Insight> {
        let losses = &self.insights[..self.losses];
        losses[losses.partition_point(|loss| loss.to < from)..].iter().take_while(move |loss| loss.from <= to)
    }

    fn rounds_between(&self, from: Millis, to: Millis) -> &'a [Candidacy] {
        let rounds = &self.rounds[self.rounds.partition_point(|round| round.at < from)..];
        &rounds[..rounds.partition_point(|round| round.at <= to)]
    }

    fn leader_at(&self, at: Millis) -> Option<&'a Succession<'a>> {
        let begun = self.successions.partition_point(|one| one.leader.since() < at);
        self.successions.get(begun.saturating_sub(1))
    }

    fn replay_setup(&self, at: Millis, faults: Vec<(Fault, Millis, Millis)>) -> Option<ReplaySetup> {
        let (analysis, leader) = (self.analysis, self.leader_at(at)?.leader);
        let timeout = analysis.election_timeout();
        let heartbeat = analysis
            .settings
            .iter()
            .find_map(|setting| if let Setting::Heartbeat(ms) = setting { Some(*ms) } else { None });
        let default = analysis
            .product()
            .map_or(if analysis.library == Library::Tikv { 10 * SECOND } else { SECOND }, |(_, timeout)| {
                timeout
            });
        let election_timeout = timeout.unwrap_or(default).clamp(10, 60 * SECOND);
        let faults = faults
            .into_iter()
            .map(|(fault, from, to)| (fault, from.max(leader.since()), to))
            .collect::<Vec<_>>();
        (!faults.is_empty() && analysis.members.len() <= 9).then(|| ReplaySetup {
            is_hashicorp: analysis.library == Library::Hashicorp,
            servers: analysis.members.len().max(analysis.size(at).min(3)),
            leader: leader.server,
            election_timeout,
            heartbeat: heartbeat.unwrap_or(election_timeout / 10).clamp(1, election_timeout / 2),
            is_timeout_logged: timeout.is_some(),
            pre_vote: analysis.settings.contains(&Setting::PreVote(true)),
            faults,
        })
    }

    fn loss(&mut self, succession: &Succession<'_>, mut cause: Diagnosis<'_>) {
        let analysis = self.analysis;
        let (at, term) = (succession.end.as_ref().map(|end| end.at), |term: Option<u64>| {
            term.map(|term| format!(" in term {term}")).unwrap_or_default()
        });
        let news = succession.next.map(|next| {
            let (verb, when) = match (next.win, next.proven) {
                (Some(_), _) => ("became leader", "at"),
                _ if next.server == succession.leader.server => ("was elected again", "by"),
                (_, proven) => ("was the leader", if proven.is_some() { "at" } else { "before" }),
            };
            (
                format!("{} {verb}", analysis.name(next.server)),
                term(next.term),
                format!("{when} {}", analysis.time(next.first.at)),
            )
        });
        let to = succession.next.map_or(analysis.end, |next| next.first.at);
        let from = at.unwrap_or(to).min(to);
        let is_member = |server: usize| !analysis.is_outsider(server, from);
        let rounds: Vec<&Candidacy> =
            self.rounds_between(from - SECOND, to).iter().filter(|round| is_member(round.server)).collect();
        let has_trouble = rounds.iter().any(|round| round.is_trouble(analysis));
        cause.is_planned &= !has_trouble;
        let outage = succession
            .outage(analysis)
            .filter(|_| !cause.is_planned || succession.gap().is_some_and(|(from, to)| SECOND <= to - from));
        let is_news = |trouble: &&&Episode| match trouble.kind {
            EpisodeKind::Stopped | EpisodeKind::Restarts => true,
            EpisodeKind::SlowDisk | EpisodeKind::StandsStill => {
                trouble.server != Some(succession.leader.server)
            }
            _ => false,
        };
        let mut detail: Vec<String> =
            cause.troubles.iter().filter(is_news).map(|trouble| trouble.text.clone()).collect();
        let failed = rounds.iter().filter(|round| round.has_failed).count();
        detail.extend(cause.detail.take());
        detail.extend((0 < failed && from < to).then(|| {
            format!("The logs show {} in that time.", count(failed, "failed election", "failed elections"))
        }));
        // A clean stop is no trouble, unless it leaves others without a leader.
        let others_run = (0..analysis.members.len())
            .filter(|server| analysis.members[*server].has_log && !cause.causes.contains(server))
            .filter(|server| is_member(*server))
            .any(|server| {
                !analysis.own[server]
                    .last()
                    .is_some_and(|last| last.kind == ClueKind::Stops && last.at <= from + STOP_TIME)
            });
        // Of one log alone, `crashes` says all that is known.
        let is_restart = !others_run
            && !has_trouble
            && matches!(cause.troubles[..], [crash] if crash.kind == EpisodeKind::Crashed);
        if is_restart || analysis.spans_cut(from, to) {
            return;
        }
        let is_replaced = cause.causes.len() == 1
            && 2 < analysis.size(from)
            && succession.next.is_some()
            && to - from < 15 * SECOND;
        if let Some(stop) = cause.troubles.first()
            && !cause.is_planned
            && !has_trouble
            && cause.troubles.iter().all(|stop| analysis.is_clean(stop))
            && (!others_run || is_replaced)
        {
            cause.summary = match cause.causes.len() {
                1 => detail.remove(0),
                _ => format!("{} were shut down{}.", analysis.names(&cause.causes), analysis.at(stop.from)),
            };
            detail.extend(outage.filter(|_| news.is_some()).map(|outage| outage + "."));
            detail.extend(news.map(|(who, term, when)| format!("{who}{term} {when}.")));
            // A Vault that stays sealed keeps its next step.
            if !cause.named.iter().any(|index| analysis.named[*index].is_lasting) {
                cause.advice.clear();
            }
            return self.add(InsightKind::Planned, (from, to), detail.join(" "), cause);
        }
        let what = match (outage, news) {
            (Some(outage), None) if !succession.is_direct => {
                detail.push(if analysis.hides_wins() {
                    UNKNOWN_END.to_owned()
                } else {
                    format!("{outage}.")
                });
                format!(
                    "{} lost the lead at {}",
                    analysis.name(succession.leader.server),
                    analysis.time(from)
                )
            }
            (Some(outage), news) => {
                detail.extend(news.map(|(who, term, when)| format!("{who}{term} {when}.")));
                outage
            }
            (None, Some((who, _, when))) => {
                detail.extend(
                    (!cause.is_planned)
                        .then(|| "The logs don't show how long there was no leader.".to_owned()),
                );
                format!("{who} {when}")
            }
            (None, None) => return,
        };
        let kind = if cause.is_planned { InsightKind::Planned } else { InsightKind::LeaderLost };
        cause.summary = format!("{}: {}.", cause.effect.take().unwrap_or(what), cause.summary);
        cause.lines.extend(succession.lines().into_iter().chain(succession.next.map(|next| next.first.line)));
        self.add(kind, (from, to), detail.join(" "), cause);
    }

    fn outage(&mut self, outage: &Outage) {
        let analysis = self.analysis;
        let mut cause = outage.diagnosis(analysis).explained(
            analysis,
            &outage.leaderless,
            outage.from - 15 * SECOND,
            outage.from,
            outage.view.1,
        );
        let before = outage.succession.map(|index| &self.successions[index]);
        let end = before.and_then(|one| one.end.as_ref()).map(|end| end.at);
        let lost = before.filter(|_| end.is_some_and(|end| outage.has(end)));
        if cause.is_unknown {
            let loss = lost.map(|one| diagnosis(analysis, one, self.rounds)).filter(|loss| !loss.is_unknown);
            cause = match loss {
                Some(loss) if !loss.causes.is_empty() => loss,
                loss => outage.lost_contacts(analysis).or(loss).unwrap_or(cause),
            };
        }
        if let Some(lost) = lost {
            cause = cause.with_late_heartbeats(analysis, lost.leader.server, outage.from);
        }
        let stops = cause.troubles.iter().filter(|trouble| trouble.kind == EpisodeKind::Stopped);
        let mut detail: Vec<String> = stops.map(|stop| stop.text.clone()).collect();
        detail.extend(cause.detail.take());
        let rounds = self.rounds_between(outage.from, outage.view.1);
        if let Some(last) = rounds.last() {
            let candidates = analysis.names(&distinct(rounds.iter().map(|round| round.server)));
            detail.push(format!("{candidates} asked for votes {}.", times(rounds.len())));
            detail.extend(
                last.refusals
                    .iter()
                    .map(|(voter, answer)| refusal(analysis, *voter, analysis.name(last.server), *answer)),
            );
        }
        let next = self.successions.get(outage.succession.map_or(0, |index| index + 1));
        detail.push(match next.map(|next| next.leader) {
            _ if outage.goes_on(analysis) => "The outage is still ongoing when the logs end.".to_owned(),
            _ if outage.is_open => UNKNOWN_END.to_owned(),
            None if analysis.hides_wins() => UNKNOWN_END.to_owned(),
            Some(next) => format!(
                "{} had become leader by {}.",
                analysis.name(next.server),
                analysis.time(next.first.at)
            ),
            None => match outage.served_again(analysis) {
                Some(proof) => {
                    format!("{} had a leader again by {}.", analysis.name(proof.by), analysis.time(proof.at))
                }
                None => "The logs show no new leader after that.".to_owned(),
            },
        });
        let kind = outage.kind(analysis, end.is_some_and(|end| end <= outage.to));
        cause.summary = format!("{}: {}.", outage.effect(analysis), cause.summary);
        cause.lines.extend(&outage.lines);
        self.add(kind, (outage.from, outage.to), detail.join(" "), cause);
    }

    /// Campaigns of one server that cost no leader.
    fn campaign(&mut self, rounds: &[&Candidacy]) {
        let (analysis, server) = (self.analysis, rounds[0].server);
        let (from, to, name) = (rounds[0].at, rounds[rounds.len() - 1].at, analysis.name(server));
        let lines: Vec<usize> = rounds.iter().flat_map(|round| round.lines.clone()).collect();
        let has_trouble = rounds.iter().any(|round| round.is_trouble(analysis));
        let explains = |loss: &Insight| {
            loss.causes.contains(&server) && (loss.kind != InsightKind::Planned || !has_trouble)
        };
        if self.losses(to - 30 * SECOND, to + 30 * SECOND).any(explains) {
            return;
        }
        let is_order = |proof: &&Proof| proof.kind == ClueKind::TakesOver && from == to && !has_trouble;
        if let Some((order, Some(leader))) = between(&analysis.own[server], from - SECOND, from)
            .iter()
            .find(is_order)
            .map(|order| (order.line, order.other))
        {
            let summary = format!("{} told {name} to take over{}.", analysis.name(leader), analysis.at(from));
            let cause = Diagnosis { summary, lines: [lines, vec![order]].concat(), ..Diagnosis::default() };
            return self.add(
                InsightKind::Planned,
                (from, to),
                "The logs don't show whether it won.".to_owned(),
                cause,
            );
        }
        if let Some(removal) = analysis.removal(server, from) {
            let mut cause = removal.diagnosis(analysis);
            cause.summary += &format!(", and asked for votes {}.", times(rounds.len()));
            cause.lines.extend(lines);
            let detail = cause.detail.take().unwrap_or_default();
            return self.add(InsightKind::Campaign, (from, to), detail, cause);
        }
        // The cause outranks its symptoms: the insight about the slow disk mentions them.
        let is_cause = |trouble: &&Episode| {
            trouble.kind == EpisodeKind::SlowDisk
                && trouble.from <= from
                && to <= trouble.to + AFTER_SLOW_WRITE
        };
        if analysis.troubles.between(from - AFTER_SLOW_WRITE, from).iter().any(is_cause) {
            return;
        }
        // After a leader is gone, a follower still refuses one or two campaigns.
        let refusals = |voter: usize| {
            rounds
                .iter()
                .filter(|round| round.refusals.contains(&(voter, Some(VoteAnswer::HasLeader))))
                .count()
        };
        let hearing: Vec<usize> = (0..analysis.members.len()).filter(|voter| 3 <= refusals(*voter)).collect();
        let is_own = |episode: &&Episode| {
            matches!(episode.kind, EpisodeKind::NoContact(other) if other == server || episode.server == Some(server))
                && episode.touches(from, to + 6 * SECOND)
        };
        let troubles: Vec<&Episode> =
            analysis.troubles.between(from, to + 6 * SECOND).into_iter().filter(is_own).collect();
        let silent = distinct(troubles.iter().filter_map(|episode| match episode.kind {
            EpisodeKind::NoContact(other) if other != server => Some(other),
            _ => episode.server,
        }));
        let times = times(rounds.len());
        if hearing.is_empty() {
            let mut answers: Vec<(usize, Option<VoteAnswer>)> =
                rounds.iter().flat_map(|round| round.refusals.clone()).collect();
            answers.sort_unstable();
            answers.dedup();
            let ahead = distinct(
                answers
                    .iter()
                    .filter(|(_, answer)| *answer == Some(VoteAnswer::Behind))
                    .map(|(voter, _)| *voter),
            );
            let detail: Vec<String> =
                answers.into_iter().map(|(voter, answer)| refusal(analysis, voter, name, answer)).collect();
            let contact = if 1 < ahead.len() {
                format!(": {} refused, because its log lacked entries", analysis.names(&ahead))
            } else if silent.is_empty() {
                String::new()
            } else {
                format!(": there was no contact with {}", analysis.names(&silent))
            };
            // The candidate may only be the first to notice that the leader is gone.
            let is_kept = |proof: &&Proof| proof.kind == ClueKind::HadLeader && proof.other != Some(server);
            let heard = between(&analysis.proofs, from, to + SECOND)
                .iter()
                .find(is_kept)
                .and_then(|proof| proof.other);
            let heard = heard.map_or("heard from no leader".to_owned(), |leader| {
                format!("heard nothing from the leader {}", analysis.name(leader))
            });
            let summary = format!("{name} {heard}, and asked for votes {times}{contact}.");
            let all: Vec<usize> = (0..analysis.members.len()).collect();
            let advice = ask_for_logs(analysis, &all).unwrap_or(match all.len() {
                1 => "Add the logs of the other servers, which should say why.".to_owned(),
                _ if silent.is_empty() => analysis.silence_advice(server),
                _ => format!("Look at the network and the load of {name}."),
            });
            return self.add(
                InsightKind::Campaign,
                (from, to),
                detail.join(" "),
                Diagnosis { summary, advice, troubles, lines, ..Diagnosis::default() },
            );
        }
        let current = self.leader_at(from).map(|one| one.leader.server);
        // The leader is only named if its link to the candidate has failed.
        let leader =
            current.filter(|leader| analysis.has_link_failed([server, *leader], from, to + 6 * SECOND));
        let leader_name = leader.map_or("the leader", |leader| analysis.name(leader));
        let others: Vec<usize> = hearing.into_iter().filter(|voter| Some(*voter) != current).collect();
        let although = if others.is_empty() {
            String::new()
        } else {
            format!(", although {} did", analysis.names(&others))
        };
        let known = Diagnosis {
            summary: format!("{name} didn't hear from {leader_name} for {}{although}.", at_least(to - from)),
            advice: analysis.silence_advice(server),
            troubles,
            lines,
            ..Diagnosis::default()
        };
        let detail = format!("{name} asked for votes {times}.{}", self.calm_since(from, to));
        let Some(leader) = leader else { return self.add(InsightKind::Campaign, (from, to), detail, known) };
        let cause = Diagnosis {
            advice: format!("Look at the link between {name} and {leader_name}."),
            causes: distinct([server, leader]),
            faults: vec![(Fault::Cut(server, leader), from - SECOND, to + SECOND)],
            ..known
        };
        self.add(InsightKind::Link, (from, to), detail, cause);
    }

    /// *The logs show no leader change*, if that is so and they show a leader.
    fn calm_since(&self, from: Millis, to: Millis) -> &'static str {
        let is_calm =
            !self.successions.is_empty() && self.losses(from - SECOND, to + SECOND).next().is_none();
        if self.analysis.hides_wins() {
            " Election wins are logged only at the INFO level, so the leader may have changed."
        } else if is_calm {
            " The logs show no leader change at that time."
        } else {
            ""
        }
    }

    fn trouble(&mut self, trouble: &'a Episode) {
        let (analysis, Some(server)) = (self.analysis, trouble.server) else { return };
        let (name, span) = (analysis.name(server), (trouble.from, trouble.to));
        let mut cause = Diagnosis {
            summary: trouble.text.clone(),
            causes: vec![server],
            lines: trouble.lines.clone(),
            troubles: vec![trouble],
            ..Diagnosis::default()
        };
        let mut detail = self.calm_since(span.0, span.1).to_owned();
        let kind = match trouble.kind {
            EpisodeKind::LostData => {
                let is_same = |other: &&Episode| {
                    other.kind == trouble.kind && (other.from - trouble.from).abs() < 10 * SECOND
                };
                cause.troubles = analysis
                    .troubles
                    .between(trouble.from, trouble.from + 10 * SECOND)
                    .into_iter()
                    .filter(is_same)
                    .collect();
                cause.causes = distinct(cause.troubles.iter().filter_map(|other| other.server));
                if 1 < cause.causes.len() {
                    cause.summary = format!(
                        "{} had lost their data when they started{}.",
                        analysis.names(&cause.causes),
                        analysis.at(trouble.from)
                    );
                }
                cause.advice = match analysis.library {
                    Library::Hashicorp => "Check the data directory and its mount. A server without its data has forgotten its votes and entries, so if a majority of servers lose their data, committed writes may be gone.".to_owned(),
                    _ => format!("{name} can't join again without its data. Check its data directory and its mount. If the data is gone, remove the member and add it again."),
                };
                InsightKind::LostData
            }
            EpisodeKind::SlowDisk | EpisodeKind::StandsStill => {
                let fault;
                (cause.advice, fault) = stall_advice(analysis, trouble, server);
                cause.faults.push((fault, trouble.from, trouble.to));
                if trouble.kind == EpisodeKind::SlowDisk {
                    let rounds = self.rounds_between(span.0, span.1 + AFTER_SLOW_WRITE);
                    let candidates = distinct(rounds.iter().map(|round| round.server));
                    if !candidates.is_empty() {
                        detail = format!("Then {} asked for votes.{detail}", analysis.names(&candidates));
                    }
                    InsightKind::SlowDisk
                } else {
                    InsightKind::Absent
                }
            }
            EpisodeKind::Stopped => {
                cause.advice = crash_advice(analysis, &[trouble]).unwrap_or_default();
                let is_left_out =
                    analysis.own[server].last().is_some_and(|last| last.at + MINUTE < trouble.to);
                if analysis.is_clean(trouble) && !is_left_out {
                    InsightKind::Planned
                } else {
                    InsightKind::Absent
                }
            }
            EpisodeKind::NoContact(other) => return self.no_contact(trouble, other),
            EpisodeKind::Slow => {
                cause.advice = format!("Look at the disk and the load of {name}.");
                InsightKind::Slow
            }
            EpisodeKind::Joins | EpisodeKind::Removed => {
                cause.causes.clear();
                return self.add(InsightKind::Planned, span, String::new(), cause);
            }
            _ => return,
        };
        self.add(kind, span, detail.trim().to_owned(), cause);
    }

    /// All who miss the same server at that time are one insight.
    fn no_contact(&mut self, first: &'a Episode, other: usize) {
        let analysis = self.analysis;
        let is_same = |episode: &&Episode| {
            episode.kind == first.kind && episode.touches(first.from, first.perhaps_to + 6 * SECOND)
        };
        let troubles: Vec<&Episode> = analysis
            .troubles
            .between(first.from, first.to + 30 * SECOND)
            .into_iter()
            .filter(is_same)
            .collect();
        let (from, to) = (first.from, troubles.iter().map(|episode| episode.to).max().unwrap_or(first.to));
        // A connection that is back at once, or a server that is still starting, isn't worth a sentence.
        let is_over = first.perhaps_to < analysis.end || to + MINUTE < analysis.end;
        let is_of_start =
            troubles.iter().all(|one| one.server.is_some_and(|by| analysis.is_starting(by, one.from, to)));
        if is_over && (first.perhaps_to.max(to) - from < 3 * SECOND || is_of_start) {
            return;
        }
        let is_cause = |named: &NamedCause| {
            named.is_of_raft()
                && Some(InsightKind::Cause) <= named.kind()
                && named.concerns(other)
                && named.touches(from, to)
                && named.is_in_time(from, to)
        };
        if analysis.named.iter().any(is_cause) {
            return;
        }
        let disconnected = analysis.names(&distinct(troubles.iter().filter_map(|episode| episode.server)));
        let name = analysis.name(other);
        let advice = ask_for_logs(analysis, &[other])
            .unwrap_or(format!("Find out whether {name} crashed, hung or lost its network."));
        let waited = |proof: &Proof| match proof.kind {
            ClueKind::Waits(Delay::Contact, since)
                if proof.other == Some(other) && to - from + 10 * SECOND < since =>
            {
                Some(since)
            }
            _ => None,
        };
        let longest = between(&analysis.proofs, from, to).iter().filter_map(waited).max();
        let when = longest.map_or(analysis.at(from), |since| {
            format!(" for {}, as of {}", duration(since), analysis.time(to))
        });
        let summary = format!("{disconnected} had no contact with {name}{when}.");
        self.add(
            InsightKind::Absent,
            (from, to),
            self.calm_since(from, to).trim().to_owned(),
            Diagnosis { summary, advice, troubles, ..Diagnosis::default() },
        );
    }

    fn drifts(&mut self) {
        let analysis = self.analysis;
        let drifts: Vec<_> =
            analysis.proofs.iter().filter(|proof| matches!(proof.kind, ClueKind::Drifts(_))).collect();
        if let Some(worst) = drifts.iter().max_by_key(|proof| proof.kind)
            && let (ClueKind::Drifts(by), Some(other)) = (worst.kind, worst.other)
        {
            let summary = format!(
                "{} measured that the clock of {} differed by {}.",
                analysis.name(worst.by),
                analysis.name(other),
                duration(by)
            );
            let advice = "Check their time synchronization. A slow link also looks like this.".to_owned();
            let span = (drifts[0].at, drifts[drifts.len() - 1].at);
            self.add(
                InsightKind::Slow,
                span,
                String::new(),
                Diagnosis { summary, advice, lines: lines(drifts), ..Diagnosis::default() },
            );
        }
    }

    /// Says so if nothing has gone wrong.
    fn calm(&mut self) {
        let analysis = self.analysis;
        let has_errors = analysis.complaints.iter().any(|group| !group.alarm.is_explained);
        let trouble = if has_errors { "no trouble with Raft" } else { "no trouble" };
        if let Some(worst) = self.insights.iter_mut().min_by_key(|insight| Reverse(insight.seriousness())) {
            let is_sealed =
                analysis.named.iter().any(|named| named.cause == Cause::Sealed && named.is_lasting);
            // Elections may also fail in an orderly restart. Then the headline only says what happened.
            let is_smooth = self.successions.first().is_some_and(|first| {
                self.rounds.iter().all(|round| !round.has_failed || round.at <= first.leader.first.at)
            });
            if worst.kind == InsightKind::Planned && !is_sealed && is_smooth {
                let what = worst.headline.split(". ").next().unwrap_or_default();
                worst.headline = format!("The logs show {trouble}: {}.", analysis.clause(what));
            }
            return;
        }
        let span = (analysis.proofs.first().map_or(analysis.end, |first| first.at), analysis.end);
        let (summary, lines) = match self.successions.last().map(|only| only.leader) {
            Some(Tenure { server, win: Some(win), lines, .. }) => (
                format!(
                    "The logs show {trouble}: {} became leader at {}.",
                    analysis.name(*server),
                    analysis.time(win.at)
                ),
                lines.clone(),
            ),
            Some(only) => (
                format!("The logs show {trouble}: {} was the leader.", analysis.name(only.server)),
                only.lines.clone(),
            ),
            None if analysis.proofs.is_empty() => (
                format!(
                    "The logs show {}, but don't say which server is the leader.",
                    if analysis.complaints.iter().any(|group| Severity::Error <= group.alarm.severity) {
                        trouble
                    } else {
                        "no error"
                    }
                ),
                analysis.remarks.iter().map(|remark| remark.line).collect(),
            ),
            None => (
                format!("The logs show {trouble}, but don't say which server is the leader."),
                lines(&analysis.proofs),
            ),
        };
        let advice =
            "If there was trouble, add the logs of all servers from a few minutes before it.".to_owned();
        self.add(
            InsightKind::Calm,
            span,
            String::new(),
            Diagnosis { summary, advice, lines, ..Diagnosis::default() },
        );
    }
}
