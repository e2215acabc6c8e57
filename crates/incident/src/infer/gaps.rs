//! When each leader's time ended, and how long there was none.
//!
//! A gap runs from the latest moment at which the old leader can have ended to the earliest at which the new one can have
//! begun. So missing lines make it shorter, never longer.

use std::collections::BTreeMap;

use super::activity::takes_part;
use super::leaders::Tenure;
use super::{Analysis, lines, shortened};
use crate::clue::ClueKind::*;
use crate::clue::{LinkError, Proof, VoteAnswer, between};
use crate::model::{Episode, EpisodeKind};
use crate::read::Library;
use crate::time::{Millis, SECOND, at_least, duration};

/// A leader, and what follows it.
pub(super) struct Succession<'a> {
    pub(super) leader: &'a Tenure,
    pub(super) next: Option<&'a Tenure>,
    /// The latest time at which the leader can have ended.
    pub(super) end: Option<GapBound>,
    /// The earliest time at which the next leader can have begun. Without one, the last campaign.
    pub(super) resumption: Option<GapBound>,
    /// Whether no other leader can have been in between.
    pub(super) is_direct: bool,
}

/// An end of a gap.
#[derive(Clone)]
pub(super) struct GapBound {
    pub(super) at: Millis,
    /// How much longer the gap may be at this end, if that is known.
    slack: Option<Millis>,
    pub(super) lines: Vec<usize>,
}

pub(super) fn successions<'a>(analysis: &Analysis, tenures: &'a [Tenure]) -> Vec<Succession<'a>> {
    let succession = |(index, leader): (usize, &'a Tenure)| {
        let next = tenures.get(index + 1);
        let end = end(analysis, leader, next.map_or(analysis.end, |next| next.first.latest));
        let resumption = match next {
            Some(next) => beginning(analysis, next),
            None => analysis.proofs.iter().rfind(|proof| proof.is_campaign()).map(|last| GapBound {
                at: last.at,
                slack: None,
                lines: vec![last.line],
            }),
        };
        let mut succession = Succession { leader, next, end, resumption, is_direct: false };
        succession.is_direct = is_direct(analysis, &succession);
        succession
    };
    tenures.iter().enumerate().map(succession).collect()
}

impl Tenure {
    /// The earliest time of what can have ended this tenure. Followers remember a leader for a while.
    pub(super) fn since(&self) -> Millis {
        self.proven.map_or(self.first.at - 15 * SECOND, |(from, _)| from)
    }
}

fn end(analysis: &Analysis, leader: &Tenure, limit: Millis) -> Option<GapBound> {
    let own = between(&analysis.own[leader.server], leader.first.at, limit);
    let is_before = |proof: &&Proof| match leader.win {
        Some(win) => **proof != win,
        None => proof.at <= leader.first.latest && **proof != leader.first,
    };
    let is_over = |proof: &&Proof| match proof.kind {
        Resigns | LosesQuorum | Starts => true,
        Follows => proof.term.is_none() || leader.term <= proof.term,
        _ => proof.is_campaign() && leader.term < proof.term,
    };
    let mut ends = own.iter().skip_while(is_before).filter(is_over);
    let logged = ends.next().map(|first| {
        // That it is a follower may be news from long after it stepped down.
        let mut together = [first].into_iter().chain(ends.take_while(|proof| proof.at <= first.latest + 50));
        let exact = together.find(|proof| matches!(proof.kind, Resigns | LosesQuorum));
        GapBound {
            at: first.latest,
            slack: exact.map(|_| first.latest - first.at),
            lines: lines([exact.unwrap_or(first)]),
        }
    });
    let trouble = |episode: &Episode| {
        let is_end = match episode.kind {
            EpisodeKind::Stopped | EpisodeKind::Removed => leader.since() <= episode.to,
            EpisodeKind::StandsStill => limit <= episode.to + SECOND && limit < analysis.end,
            _ => false,
        };
        let slack = is_exact(analysis, episode).then_some(0);
        let is_own = episode.server == Some(leader.server) && episode.from <= limit;
        (is_end && is_own).then(|| GapBound { at: episode.from, slack, lines: episode.lines.clone() })
    };
    let ends = logged
        .into_iter()
        .chain(analysis.troubles.between(leader.since(), limit).into_iter().filter_map(trouble))
        .chain(lost_majority(analysis, leader, limit));
    ends.min_by_key(|end| end.at)
}

/// Whether a trouble begins when its first line says, not only by then.
fn is_exact(analysis: &Analysis, episode: &Episode) -> bool {
    let near = between(&analysis.proofs, episode.from - 10 * SECOND, episode.to);
    let first = near.iter().find(|proof| episode.lines.first() == Some(&proof.line));
    first.is_some_and(|first| {
        // A leader of etcd hands over or steps down while it shuts down, so its last line is only a bound.
        first.at == first.latest
            && (first.kind, analysis.library) != (Stops, Library::Etcd)
            && matches!(first.kind, Stops | Dies | Removes | Waits(..) | Misses(LinkError::Closed))
    })
}

/// When a majority has lost contact with a leader for good.
fn lost_majority(analysis: &Analysis, leader: &Tenure, limit: Millis) -> Option<GapBound> {
    let is_lasting = |episode: &&Episode| {
        let is_flicker = || {
            between(&analysis.proofs, episode.from, limit - 2 * SECOND).iter().any(|proof| {
                (proof.kind, Some(proof.by), proof.other) == (Reaches, episode.server, Some(leader.server))
            })
        };
        episode.kind == EpisodeKind::NoContact(leader.server)
            && (leader.since()..=limit).contains(&episode.from)
            && limit <= episode.perhaps_to + 15 * SECOND
            && !is_flicker()
            // A server that stops loses all its connections, too.
            && episode.server.is_some_and(|server| between(&analysis.own[server], episode.from + 300, limit + SECOND).iter().any(takes_part))
    };
    let mut disconnected: Vec<&Episode> = Vec::new();
    for episode in analysis.troubles.between(leader.since(), limit).into_iter().filter(is_lasting) {
        if disconnected.iter().all(|other| other.server != episode.server) {
            disconnected.push(episode);
        }
    }
    let disconnected = disconnected.get(..analysis.blocking(limit))?;
    let slack = disconnected.iter().all(|episode| is_exact(analysis, episode)).then_some(0);
    Some(GapBound {
        at: disconnected.last()?.from,
        slack,
        lines: disconnected.iter().map(|episode| episode.lines[0]).collect(),
    })
}

fn beginning(analysis: &Analysis, next: &Tenure) -> Option<GapBound> {
    if let Some(win) = next.win {
        return Some(GapBound { at: win.at, slack: Some(win.latest - win.at), lines: vec![win.line] });
    }
    let is_of_election = |proof: &&Proof| match proof.kind {
        Campaigns | PreCampaigns => proof.by == next.server,
        Answers(VoteAnswer::Yes) => proof.other == Some(next.server),
        _ => false,
    };
    let before = between(&analysis.proofs, next.first.at - 10 * SECOND, next.first.latest).iter();
    let asked =
        before.filter(is_of_election).find(|proof| proof.term.is_some() && proof.term == next.term)?;
    let slack = Some(next.first.latest - asked.at).filter(|slack| *slack < 100);
    Some(GapBound { at: asked.at.min(next.first.at), slack, lines: lines([asked, &next.first]) })
}

/// Each term has at most one leader (§5.2). So there is no other leader if no candidate can have won the terms in between.
fn is_direct(analysis: &Analysis, succession: &Succession<'_>) -> bool {
    let Some(next) = succession.next else {
        let is_stopped = |server: &usize| {
            succession.gap().is_some_and(|(from, to)| is_stopped(analysis, *server, from, to))
        };
        // A leader that was elected just before the others stopped would have a later term.
        let from = succession.gap().map_or(analysis.end, |(from, _)| from);
        let first = between(&analysis.proofs, from, analysis.end).iter().find(|proof| proof.is_campaign());
        let is_next = first.is_some_and(|first| {
            first.term.is_some() && first.term == succession.leader.term.map(|term| term + 1)
        });
        return is_next
            && analysis.blocking(analysis.end) <= (0..analysis.members.len()).filter(is_stopped).count();
    };
    let Some((old, new)) =
        succession.leader.term.zip(next.term).filter(|(old, new)| (old + 1..old + 10_000).contains(new))
    else {
        return false;
    };
    let (from, to) = (succession.end.as_ref().map_or(next.first.at, |end| end.at), next.first.at);
    let mut terms: BTreeMap<u64, Vec<&Proof>> = BTreeMap::new();
    let during = between(&analysis.proofs, succession.leader.first.at, to + SECOND);
    for proof in during {
        terms.entry(proof.term.unwrap_or(0)).or_default().push(proof);
    }
    let first_sight = |proofs: Option<(&u64, &Vec<&Proof>)>, or: Millis| {
        proofs.map_or(or, |(_, proofs)| proofs[0].at.clamp(from.min(to), to))
    };
    let jumps: Vec<&Proof> = during.iter().filter(|proof| matches!(proof.kind, SeesHigherTerm(_))).collect();
    let (voters, size) = (analysis.voters(from), analysis.size(from));
    (old + 1..new).all(|term| {
        let in_term = terms.get(&term).map_or(&[][..], |proofs| proofs);
        // The first of these terms may have begun before the old leader ended, which may even have voted in it.
        let campaign = in_term.iter().find(|proof| proof.is_campaign()).map(|proof| proof.at);
        let earliest =
            if term == old + 1 { campaign.unwrap_or(succession.leader.first.at).min(from) } else { from };
        let begun = first_sight(terms.range(old + 1..term).next_back(), earliest);
        let ended = first_sight(terms.range(term + 1..).next(), to);
        let skips = |server| {
            jumps.iter().any(|jump| {
                jump.by == server && jump.kind < SeesHigherTerm(Some(term)) && Some(term) < jump.term
            })
        };
        let may_vote = |voter: usize, winner: usize| {
            let is_against = |proof: &&Proof| match proof.kind {
                Campaigns => proof.by == voter && voter != winner,
                Answers(VoteAnswer::Yes) => proof.by == voter && proof.other != Some(winner),
                Answers(VoteAnswer::Behind) => (proof.by, proof.other) == (voter, Some(winner)),
                _ => false,
            };
            let mut asked = between(&analysis.own[winner], begun, ended).iter();
            // Old versions don't have the term in this line, so it is that of the campaign before it.
            let mut now = None;
            let is_unreached = asked.any(|proof| {
                now = if proof.is_campaign() { proof.term.zip(Some(proof.at)) } else { now };
                let its = proof.term.or(now.filter(|(_, at)| proof.at - at < SECOND).map(|(term, _)| term));
                matches!(proof.kind, VoteRequestFails(LinkError::Refused))
                    && (proof.other, its) == (Some(voter), Some(term))
            });
            !(in_term.iter().any(is_against)
                || is_unreached
                || skips(voter)
                || is_stopped(analysis, voter, begun, ended))
        };
        let may_win = |winner: &usize| {
            let votes =
                voters.iter().filter(|voter| may_vote(**voter, *winner)).count() + size - voters.len();
            may_vote(*winner, *winner) && !is_stopped(analysis, *winner, begun, begun) && size < 2 * votes
        };
        voters.len() == size && !voters.iter().any(may_win)
    })
}

fn is_stopped(analysis: &Analysis, server: usize, from: Millis, to: Millis) -> bool {
    // A server still votes while it shuts down, and one that has just started needs a moment before it does.
    let since = |stop: &Episode| stop.from + if analysis.was_shut_down(stop) { SECOND } else { 0 };
    let is_own = |stop: &&Episode| (stop.kind, stop.server) == (EpisodeKind::Stopped, Some(server));
    analysis
        .troubles
        .between(from - SECOND, from)
        .into_iter()
        .filter(is_own)
        .any(|stop| since(stop) <= from && to <= stop.likely_to() + SECOND / 2)
}

impl Succession<'_> {
    /// Ends the leader's time where an outage begins, which has its own episode.
    pub(super) fn end_by(&mut self, at: Millis) {
        self.end.get_or_insert(GapBound { at, slack: None, lines: Vec::new() });
        self.resumption = None;
    }

    /// The time in which neither leads.
    pub(super) fn gap(&self) -> Option<(Millis, Millis)> {
        Some((self.end.as_ref()?.at, self.resumption.as_ref()?.at)).filter(|(from, to)| from < to)
    }

    /// How long there was no leader, if that is worth saying: *No leader for 13.6 s*.
    pub(super) fn outage(&self, analysis: &Analysis) -> Option<String> {
        let (end, resumption) = (self.end.as_ref()?, self.resumption.as_ref());
        if self.next.is_none() {
            let words = if self.is_direct { "No leader since" } else { "The logs show no leader after" };
            return Some(format!("{words} {}", analysis.time(end.at - end.slack.unwrap_or(0))));
        }
        let min = resumption?.at - end.at;
        let max = end.slack.zip(resumption?.slack).map(|(before, after)| min + before + after);
        let length = match max {
            _ if !self.is_direct => {
                return (SECOND <= min).then(|| format!("The logs show no leader for {}", duration(min)));
            }
            Some(max) if max < 100 => return None,
            Some(max) if max - min < 100 || 100 * SECOND < min => duration(min),
            Some(max) if min < SECOND => format!("up to {}", duration(max + 49)),
            Some(max) => format!("{} to {} s", min / SECOND, (max + SECOND - 1) / SECOND),
            None if min < SECOND / 2 => return None,
            None => at_least(min),
        };
        Some(format!("No leader for {length}"))
    }

    pub(super) fn lines(&self) -> Vec<usize> {
        [&self.end, &self.resumption].into_iter().flatten().flat_map(|edge| edge.lines.clone()).collect()
    }

    /// The leader's time, and the gap after it.
    pub(super) fn episodes(&self, analysis: &Analysis) -> Vec<Episode> {
        let (leader, limit) = (self.leader, self.next.map_or(analysis.end, |next| next.first.at));
        let until = self.end.as_ref().map_or(limit, |end| limit.min(end.at - end.slack.unwrap_or(0)));
        let is_closed =
            self.is_direct && self.next.is_some() && self.end.as_ref().is_some_and(|end| end.slack.is_some());
        let term = leader.term.map(|term| format!(" in term {term}")).unwrap_or_default();
        let name = analysis.name(leader.server);
        let (kind, span, text) = match leader.proven.filter(|(from, _)| *from <= until + SECOND) {
            Some((from, last)) => {
                let how = if leader.win.is_some() {
                    format!("became leader{term} at")
                } else {
                    format!("was the leader{term} at")
                };
                let to = if is_closed { until } else { last.min(until) }.max(from);
                let end =
                    if is_closed { format!(", and led until {}", analysis.time(to)) } else { String::new() };
                (
                    EpisodeKind::Leads(leader.term),
                    (from, to),
                    format!("{name} {how} {}{end}.", analysis.time(from)),
                )
            }
            None => {
                let from = until.min(leader.first.at);
                (
                    EpisodeKind::HadLed(leader.term),
                    (from, from),
                    format!("{name} had been the leader{term}. The logs don't say since when."),
                )
            }
        };
        let lines =
            leader.lines.iter().chain(self.end.iter().flat_map(|end| end.lines.first())).copied().collect();
        let mut all = vec![Episode {
            perhaps_to: until.max(span.1),
            ..Episode::new(kind, leader.server, span, text, lines)
        }];
        if let Some(((from, to), outage)) = self.gap().zip(self.outage(analysis)) {
            let kind = if self.is_direct { EpisodeKind::NoLeader } else { EpisodeKind::NoLeaderSeen };
            all.push(Episode {
                kind,
                server: None,
                from,
                to,
                perhaps_to: to,
                text: outage + ".",
                lines: shortened(self.lines()),
            });
        }
        all
    }
}
