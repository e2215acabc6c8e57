//! Why a leader was lost.

use super::activity::sealed_since;
use super::causes::{NamedCause, Scope};
use super::contact::MAX_DETECTION_TIME;
use super::elections::Candidacy;
use super::gaps::Succession;
use super::spells::MAX_SILENCE;
use super::{Analysis, distinct, lines};
use crate::clue::ClueKind::*;
use crate::clue::{Cause, Delay, LinkError, Proof, Remark, VoteAnswer, between};
use crate::model::{Episode, EpisodeKind};
use crate::read::Library;
use crate::replay_setup::Fault;
use crate::time::{MINUTE, Millis, SECOND, duration};

/// A healthy leader is less late than this now and then.
const LATE_HEARTBEAT: Millis = 300;

/// A cause, in words.
#[derive(Default)]
pub(super) struct Diagnosis<'a> {
    /// What follows the colon in the headline.
    pub(super) summary: String,
    /// What comes before the colon, if the cause says more than the time without a leader.
    pub(super) effect: Option<String>,
    /// The indexes of the named causes that it reports.
    pub(super) named: Vec<usize>,
    /// A sentence about how long the cause lasted.
    pub(super) detail: Option<String>,
    pub(super) advice: String,
    pub(super) causes: Vec<usize>,
    pub(super) is_planned: bool,
    /// Whether the summary only says that the logs show no reason.
    pub(super) is_unknown: bool,
    /// The troubles that it reports.
    pub(super) troubles: Vec<&'a Episode>,
    /// Other lines that prove it.
    pub(super) lines: Vec<usize>,
    /// The line that spells out the cause.
    pub(super) key_line: Option<usize>,
    /// Whether it has the last words of a process that didn't come back.
    pub(super) is_exit: bool,
    /// What has to happen to our cluster for the same situation.
    pub(super) faults: Vec<(Fault, Millis, Millis)>,
}

/// The loss of a leader.
struct LeaderLoss<'a> {
    analysis: &'a Analysis,
    succession: &'a Succession<'a>,
    rounds: &'a [Candidacy],
    leader: usize,
    name: &'a str,
    /// When it has lost the lead, and when another server has it, or the logs end.
    at: Millis,
    until: Millis,
}

/// The first cause that the lines prove, from the most to the least specific.
pub(super) fn diagnosis<'a>(
    analysis: &'a Analysis,
    succession: &'a Succession<'a>,
    rounds: &'a [Candidacy],
) -> Diagnosis<'a> {
    let (leader, until) =
        (succession.leader.server, succession.next.map_or(analysis.end, |next| next.first.latest));
    let at = succession.end.as_ref().map_or(until, |end| end.at);
    let loss = LeaderLoss { analysis, succession, rounds, leader, name: analysis.name(leader), at, until };
    let causes = [
        LeaderLoss::handed_over,
        LeaderLoss::left,
        LeaderLoss::removed,
        LeaderLoss::stopped,
        LeaderLoss::crashed,
        LeaderLoss::failed,
        LeaderLoss::stalled,
        LeaderLoss::cut_off,
        LeaderLoss::readmitted,
        LeaderLoss::deposed,
        LeaderLoss::without_majority,
        LeaderLoss::unheard,
        LeaderLoss::outranked,
    ];
    let cause = causes.into_iter().find_map(|cause| cause(&loss)).unwrap_or_else(|| loss.unknown());
    cause
        .explained(analysis, &[leader], at - 10 * SECOND, at, until)
        .with_late_heartbeats(analysis, leader, at)
}

impl<'a> Diagnosis<'a> {
    /// With the heartbeats that a leader sent late just before it was lost, if there is no cause of its own.
    pub(super) fn with_late_heartbeats(
        mut self,
        analysis: &Analysis,
        leader: usize,
        at: Millis,
    ) -> Diagnosis<'a> {
        let late =
            between(&analysis.own[leader], at - MINUTE / 2, at + SECOND).iter().filter_map(
                |proof| match proof.kind {
                    Waits(Delay::Heartbeat, took) if LATE_HEARTBEAT <= took => Some((took, proof.line)),
                    _ => None,
                },
            );
        let is_open = self.causes.is_empty() && self.key_line.is_none() && !self.is_planned;
        let Some((took, line)) = late.max().filter(|_| is_open) else { return self };
        let (name, late) = (analysis.name(leader), format!("were late by up to {}", duration(took)));
        let summary = match &self.summary {
            _ if self.is_unknown => format!("the heartbeats of {name} {late}"),
            what if what.split(' ').next() == Some(name) => format!("{what}, after its heartbeats {late}"),
            what => format!("{what}, after the heartbeats of {name} {late}"),
        };
        let advice =
            format!("Look at the disk and the CPU of {name}, which may be overloaded. {}", self.advice);
        self.lines.push(line);
        Diagnosis { summary, advice, key_line: Some(line), is_unknown: false, ..self }
    }

    pub(super) fn named(analysis: &Analysis, index: usize) -> Diagnosis<'a> {
        let named = &analysis.named[index];
        let (summary, advice, lines) =
            (named.row.reason.to_owned(), named.advice(analysis), named.lines.clone());
        Diagnosis {
            summary,
            advice,
            key_line: lines.first().copied().filter(|_| !named.cause.is_symptom()),
            lines,
            named: vec![index],
            ..Diagnosis::default()
        }
    }

    /// With the cause that lines name for these servers, if there is no cause of its own. It must be new between `from` and
    /// the `onset` of the trouble, which lasts until `end`.
    pub(super) fn explained(
        mut self,
        analysis: &Analysis,
        servers: &[usize],
        from: Millis,
        onset: Millis,
        end: Millis,
    ) -> Diagnosis<'a> {
        let is_it = |named: &NamedCause| {
            // A connection that fails for good is tried again less and less often.
            let earliest = if named.is_lasting { from - 30 * SECOND } else { from };
            let is_near = earliest <= named.to && named.is_in_time(onset, end);
            let is_new =
                from - 30 * SECOND <= named.from && servers.iter().any(|server| named.concerns(*server));
            // A port that refuses connections looks like a dead server, but at a loopback address it is our own.
            named.kind().is_some()
                && named.is_of_raft()
                && is_near
                && (named.cause == Cause::Loopback || is_new && self.causes.is_empty())
        };
        let Some(index) = analysis.named.iter().position(is_it).filter(|_| !self.is_planned) else {
            return self;
        };
        let (named, because) = (&analysis.named[index], Diagnosis::named(analysis, index));
        let reason = match named.row.scope {
            Scope::Link => because.summary,
            _ => format!("{} {}, as {}", analysis.names(&named.servers()), named.row.effect, because.summary),
        };
        self.summary = if self.is_unknown { reason } else { format!("{}, because {reason}", self.summary) };
        self.lines.extend(because.lines);
        Diagnosis {
            advice: because.advice,
            named: because.named,
            key_line: because.key_line,
            is_unknown: false,
            ..self
        }
    }
}

impl<'a> LeaderLoss<'a> {
    /// The leader's troubles of a kind from shortly before the loss.
    fn own(&self, kind: EpisodeKind, before: Millis) -> Option<&'a Episode> {
        self.analysis.troubles.find(kind, self.leader, self.at - before, self.at + SECOND)
    }

    fn own_line(&self, to: Millis, is_it: impl Fn(&Proof) -> bool) -> Option<&'a Proof> {
        between(&self.analysis.own[self.leader], self.at - 2 * SECOND, to).iter().find(|proof| is_it(proof))
    }

    /// The losses of contact that the leader logs (`is_own`), or that others log about it. etcd needs 5 s to notice one.
    fn lost_contacts(&self, is_own: bool) -> Vec<(usize, &'a Episode)> {
        let other = |episode: &'a Episode| match (episode.kind, episode.server?) {
            (EpisodeKind::NoContact(other), by) if is_own && by == self.leader => Some((other, episode)),
            (EpisodeKind::NoContact(other), by) if !is_own && other == self.leader => Some((by, episode)),
            _ => None,
        };
        let from = self.at - 10 * SECOND;
        // A leader that meets a higher term still has contact, so what fails after that is no reason.
        let delay = if self.higher_term().is_some() { SECOND } else { MAX_DETECTION_TIME };
        let to = (self.at.max(self.until) + 6 * SECOND).min(self.at + delay);
        self.analysis
            .troubles
            .between(from, to)
            .into_iter()
            .filter(|episode| episode.touches(from, to))
            .filter_map(other)
            .collect()
    }

    fn handed_over(&self) -> Option<Diagnosis<'a>> {
        let next = self.succession.next?;
        let is_it = |proof: &&Proof| match proof.kind {
            HandsOver => proof.by == self.leader && proof.other.is_none_or(|other| other == next.server),
            TakesOver => (proof.by, proof.other) == (next.server, Some(self.leader)),
            HasHandedOver => proof.by == self.leader,
            _ => false,
        };
        let proof = between(&self.analysis.proofs, next.first.at - 3 * SECOND, self.until + SECOND)
            .iter()
            .find(is_it)?;
        let stop = self
            .analysis
            .troubles
            .find(EpisodeKind::Stopped, self.leader, proof.at, proof.latest + 10 * SECOND)
            .filter(|stop| proof.at <= stop.from);
        let summary =
            format!("{} handed over{}", self.name, if stop.is_some() { ", and was shut down" } else { "" });
        Some(Diagnosis {
            summary,
            is_planned: true,
            troubles: stop.into_iter().collect(),
            lines: vec![proof.line],
            ..Diagnosis::default()
        })
    }

    /// Consul and Nomad remove themselves when they are told to leave.
    fn left(&self) -> Option<Diagnosis<'a>> {
        self.own(EpisodeKind::Removed, 2 * SECOND).filter(|_| self.analysis.library == Library::Hashicorp)?;
        let stop =
            self.analysis.troubles.find(EpisodeKind::Stopped, self.leader, self.at, self.at + 30 * SECOND)?;
        stopped(self.analysis, vec![stop], false)
    }

    fn removed(&self) -> Option<Diagnosis<'a>> {
        Some(Diagnosis {
            troubles: vec![self.own(EpisodeKind::Removed, 2 * SECOND)?],
            summary: format!("{} was removed from the cluster", self.name),
            advice: "Transfer leadership before you remove a leader.".to_owned(),
            causes: vec![self.leader],
            ..Diagnosis::default()
        })
    }

    /// The leader had stopped, or so many others that it had no majority.
    fn stopped(&self) -> Option<Diagnosis<'a>> {
        let analysis = self.analysis;
        let is_stopped = |stop: &&Episode| {
            stop.kind == EpisodeKind::Stopped
                && self.at <= stop.likely_to()
                && !analysis.is_after_loss(stop, self.at)
        };
        let mut troubles: Vec<&Episode> = analysis
            .troubles
            .between(self.at, self.until.max(self.at))
            .into_iter()
            .filter(is_stopped)
            .collect();
        let are_many =
            analysis.blocking(self.at) <= distinct(troubles.iter().filter_map(|stop| stop.server)).len();
        // A leader may step down in the midst of its shutdown.
        let has_begun = |stop: &Episode| {
            stop.from <= self.at + SECOND
                || analysis.before_stop(stop).iter().any(|proof| proof.is_end() && proof.at <= self.at)
        };
        troubles.retain(|stop| are_many || stop.server == Some(self.leader) && has_begun(stop));
        stopped(analysis, troubles, are_many)
    }

    /// The leader started without a shutdown, and perhaps all others did.
    fn crashed(&self) -> Option<Diagnosis<'a>> {
        let analysis = self.analysis;
        let own = self.own(EpisodeKind::Crashed, SECOND).filter(|own| own.to <= self.until)?;
        // A leader that steps down has lost the lead before it crashes.
        if self.own_line(own.from, |proof| proof.kind == LosesQuorum).is_some() {
            return None;
        }
        let is_together = |crash: &&Episode| {
            crash.kind == EpisodeKind::Crashed
                && crash.from < own.to
                && (own.to - 5 * MINUTE..=self.until + 5 * SECOND).contains(&crash.to)
        };
        let troubles: Vec<&Episode> =
            analysis.troubles.between(own.from, self.until).into_iter().filter(is_together).collect();
        let causes = distinct(troubles.iter().filter_map(|crash| crash.server));
        let (last, first) =
            (troubles.iter().map(|crash| crash.from).max()?, troubles.iter().map(|crash| crash.to).min()?);
        let are_all = analysis.size(self.at) <= causes.len() && last < first;
        let shared = if 1 < causes.len() { "Check whether they lost power or share a host." } else { "" };
        let since = troubles.iter().map(|crash| crash.from).min()?;
        Some(Diagnosis {
            effect: are_all.then(|| format!("No leader for up to {}", duration(self.until - since))),
            summary: format!(
                "{} restarted{} without logging a shutdown",
                analysis.names(&causes),
                analysis.at(first)
            ),
            advice: format!("{} {shared}", crash_advice(analysis, &troubles)?).trim_end().to_owned(),
            causes,
            troubles,
            ..Diagnosis::default()
        })
    }

    /// The leader's own lines name a cause at that moment.
    fn failed(&self) -> Option<Diagnosis<'a>> {
        let is_own = |named: &NamedCause| {
            matches!(named.cause, Cause::DiskFull | Cause::Corrupt)
                && named.concerns(self.leader)
                && named.touches(self.at - 3 * SECOND, self.at)
        };
        let cause = Diagnosis::named(self.analysis, self.analysis.named.iter().position(is_own)?);
        Some(Diagnosis {
            summary: format!("{} stepped down, because {}", self.name, cause.summary),
            causes: vec![self.leader],
            ..cause
        })
    }

    /// The leader was frozen, or waited for its disk.
    fn stalled(&self) -> Option<Diagnosis<'a>> {
        let trouble =
            self.own(EpisodeKind::SlowDisk, 3 * SECOND).or(self.own(EpisodeKind::StandsStill, SECOND))?;
        let (advice, fault) = stall_advice(self.analysis, trouble, self.leader);
        let summary = self.analysis.clause(&trouble.text);
        let faults = vec![(fault, trouble.from, trouble.to)];
        Some(Diagnosis {
            summary,
            advice,
            causes: vec![self.leader],
            troubles: vec![trouble],
            faults,
            ..Diagnosis::default()
        })
    }

    /// The leader ran without a majority while the others elected one, and went on without them.
    fn cut_off(&self) -> Option<Diagnosis<'a>> {
        let next = self.succession.next.filter(|next| next.server != self.leader)?;
        let ran = self
            .own_line(self.until + 3 * SECOND, |proof| proof.kind == LosesQuorum)
            .filter(|ran| next.first.at <= ran.latest + 3 * SECOND)?;
        let later = between(&self.analysis.own[self.leader], self.until + SECOND, self.analysis.end).iter();
        let alone: Vec<&Proof> = later
            .take_while(|proof| !matches!(proof.kind, SeesLeader | Starts | Wins))
            .filter(|proof| proof.is_campaign())
            .collect();
        let to = alone.last().filter(|_| alone[0].at < self.until + 20 * SECOND)?.at + SECOND;
        // A candidate that gets answers isn't cut off.
        let answers = between(&self.analysis.own[self.leader], alone[0].at, alone[0].latest + SECOND / 2);
        if answers.iter().any(|proof| proof.kind == IsRefused) {
            return None;
        }
        let others = (0..self.analysis.members.len()).filter(|other| *other != self.leader);
        Some(Diagnosis {
            summary: format!("{} was cut off from the majority", self.name),
            advice: format!("Look at the network of {}: it kept running, and so did the others.", self.name),
            causes: vec![self.leader],
            troubles: [self.lost_contacts(true), self.lost_contacts(false)]
                .into_iter()
                .flatten()
                .map(|(_, episode)| episode)
                .collect(),
            detail: Some(format!(
                "{} still asked for votes at {}.",
                self.name,
                self.analysis.time(to - SECOND)
            )),
            lines: lines([ran, alone[0]]),
            faults: others.map(|other| (Fault::Cut(self.leader, other), self.at - SECOND, to)).collect(),
            ..Diagnosis::default()
        })
    }

    fn higher_term(&self) -> Option<&'a Proof> {
        let is_own =
            |term: Option<u64>| self.succession.leader.term.zip(term).is_none_or(|(own, term)| own == term);
        self.own_line(self.at + 50, |proof| matches!(proof.kind, SeesHigherTerm(term) if is_own(term)))
    }

    /// The leader met a higher term that no other leader had brought.
    fn outranked(&self) -> Option<Diagnosis<'a>> {
        let higher = self
            .higher_term()
            .filter(|higher| self.succession.next.is_none_or(|next| higher.latest < next.first.at))?;
        let name = self.analysis.name(higher.other?);
        let advice = format!(
            "Find out why {name} began an election. With pre-vote, one server alone can't depose a leader."
        );
        Some(Diagnosis {
            summary: format!("{name} forced an election with a higher term"),
            advice: ask_for_logs(self.analysis, &[higher.other?]).unwrap_or(advice),
            lines: vec![higher.line],
            ..Diagnosis::default()
        })
    }

    /// The campaigns of a server that others refused during this leader's time, in the series that lasts until the loss.
    fn refused_rounds(&self, server: usize) -> Vec<&'a Candidacy> {
        let is_refusal = |(_, answer): &(usize, Option<VoteAnswer>)| {
            matches!(answer, Some(VoteAnswer::HasLeader | VoteAnswer::NoMember))
        };
        let rounds =
            &self.rounds[self.rounds.partition_point(|round| round.at < self.succession.leader.since())..];
        let own: Vec<&Candidacy> = rounds
            .iter()
            .take_while(|round| round.at < self.at - SECOND)
            .filter(|round| round.server == server)
            .collect();
        let series = own.chunk_by(|one, two| two.at - one.at <= MAX_SILENCE).next_back();
        let series = series.filter(|series| self.at - series[series.len() - 1].at <= MAX_SILENCE);
        series
            .unwrap_or_default()
            .iter()
            .copied()
            .filter(|round| round.refusals.iter().any(is_refusal))
            .collect()
    }

    /// A removed server had raised its term, and deposed the leader with it (thesis 4.2.3).
    fn readmitted(&self) -> Option<Diagnosis<'a>> {
        let higher = self.higher_term()?;
        let other = higher.other?;
        let rounds = self.refused_rounds(other);
        let mut times = [self.at].into_iter().chain(rounds.iter().map(|round| round.at));
        let removal = times.find_map(|at| self.analysis.removal(other, at))?;
        let is_back = removal.added.is_some_and(|added| added.at <= self.at);
        let mut cause = removal.diagnosis(self.analysis);
        cause.summary += ", and forced an election";
        cause.summary += if is_back { " when it was added again" } else { " with a higher term" };
        cause.lines.extend(rounds.iter().flat_map(|round| round.lines.clone()).chain([higher.line]));
        Some(cause)
    }

    /// A server that didn't hear the leader deposed it with a higher term (thesis 9.6).
    fn deposed(&self) -> Option<Diagnosis<'a>> {
        let higher = self.higher_term()?;
        let other = higher.other?;
        let rounds = self.refused_rounds(other);
        let first = rounds.first()?;
        let name = self.analysis.name(other);
        let known = Diagnosis {
            summary: format!("{name} didn't hear from {} for a while, and forced an election", self.name),
            advice: self.analysis.silence_advice(other),
            detail: Some(format!(
                "{name} had been asking for votes without success since {}.",
                self.analysis.time(first.at)
            )),
            lines: rounds.iter().flat_map(|round| round.lines.clone()).chain([higher.line]).collect(),
            ..Diagnosis::default()
        };
        if !self.analysis.has_link_failed([other, self.leader], first.at, self.at) {
            return Some(known);
        }
        let lost_contacts = [self.lost_contacts(true), self.lost_contacts(false)].concat();
        Some(Diagnosis {
            summary: format!("{} when contact resumed", known.summary),
            advice: format!(
                "Look at the link between {name} and {}. With pre-vote, the leader would have stayed.",
                self.name
            ),
            causes: distinct([other, self.leader]),
            troubles: lost_contacts
                .into_iter()
                .filter(|(server, _)| *server == other)
                .map(|(_, episode)| episode)
                .collect(),
            faults: vec![(Fault::Cut(other, self.leader), first.at - SECOND, self.at)],
            ..known
        })
    }

    fn without_majority(&self) -> Option<Diagnosis<'a>> {
        let analysis = self.analysis;
        let proof = self.own_line(self.until, |proof| proof.kind == LosesQuorum)?;
        let is_hint = |episode: &&Episode| match episode.kind {
            EpisodeKind::Restarts => episode.touches(self.at, self.until + 3 * SECOND),
            EpisodeKind::SlowDisk | EpisodeKind::StandsStill => {
                episode.touches(self.at - 3 * SECOND, self.at)
            }
            _ => false,
        };
        let lost_contacts = self.lost_contacts(true);
        let silent = distinct(lost_contacts.iter().map(|(other, _)| *other));
        let others: Vec<usize> =
            analysis.voters(self.at).into_iter().filter(|other| *other != self.leader).collect();
        let contact = if silent.is_empty() {
            String::new()
        } else {
            format!(", and had no contact with {}", analysis.names(&silent))
        };
        Some(Diagnosis {
            summary: format!("{} couldn't reach a majority{contact}", self.name),
            advice: ask_for_logs(self.analysis, &others)
                .unwrap_or(format!("Find out whether the others were down, or {} was cut off.", self.name)),
            troubles: analysis
                .troubles
                .between(self.at - 3 * SECOND, self.until + 3 * SECOND)
                .into_iter()
                .filter(is_hint)
                .chain(lost_contacts.into_iter().map(|(_, episode)| episode))
                .collect(),
            lines: vec![proof.line],
            faults: others
                .into_iter()
                .map(|other| (Fault::Cut(self.leader, other), self.at - SECOND, self.until))
                .collect(),
            ..Diagnosis::default()
        })
    }

    /// Others lost contact with the leader, and its own log doesn't say why.
    fn unheard(&self) -> Option<Diagnosis<'a>> {
        let lost_contacts = self.lost_contacts(false);
        let disconnected = Some(distinct(lost_contacts.iter().map(|(other, _)| *other)))
            .filter(|disconnected| !disconnected.is_empty())?;
        let (from, to) = lost_contacts
            .iter()
            .fold((self.at, self.until), |(from, to), (_, one)| (from.min(one.from), to.max(one.perhaps_to)));
        let advice = format!("Find out whether {} crashed, hung or lost its network.", self.name);
        let is_silent = self.analysis.own[self.leader].last().is_some_and(|last| last.at <= from);
        let end = if is_silent { ", whose log ends before that" } else { "" };
        let is_closed =
            |proof: &&Proof| (proof.kind, proof.other) == (Misses(LinkError::Closed), Some(self.leader));
        let closed = between(&self.analysis.proofs, from - SECOND, from + SECOND).iter().find(is_closed);
        Some(Diagnosis {
            detail: closed.map(|closed| {
                format!("A connection to {} was closed at {}.", self.name, self.analysis.time(closed.at))
            }),
            summary: format!("{} lost contact with {}{end}", self.analysis.names(&disconnected), self.name),
            advice: ask_for_logs(self.analysis, &[self.leader]).unwrap_or(advice),
            troubles: lost_contacts.into_iter().map(|(_, episode)| episode).collect(),
            faults: vec![(Fault::Crash(self.leader), from, to)],
            ..Diagnosis::default()
        })
    }

    fn unknown(&self) -> Diagnosis<'a> {
        let others: Vec<usize> = self.succession.next.map(|next| next.server).into_iter().collect();
        let files =
            ask_for_logs(self.analysis, &[self.leader]).or_else(|| ask_for_logs(self.analysis, &others));
        let advice = format!(
            "Look at the system log, the load and the network of {} just before {}.",
            self.name,
            self.analysis.time(self.at)
        );
        let near = between(&self.analysis.proofs, self.at - SECOND, self.at + SECOND).iter();
        Diagnosis {
            is_unknown: true,
            summary: match self.succession.next {
                Some(next) if next.server != self.leader => {
                    format!("{} {} lost the lead", self.analysis.no_reason(), self.name)
                }
                _ => self.analysis.no_reason().to_owned(),
            },
            detail: self
                .analysis
                .complaint(self.leader, self.at - 10 * SECOND, self.at + SECOND)
                .map(|last| format!("{} logged “{}” at that time.", self.name, last.message.said)),
            troubles: self
                .analysis
                .troubles
                .find(EpisodeKind::Restarts, self.leader, self.at, self.until + 60 * SECOND)
                .into_iter()
                .collect(),
            advice: files.unwrap_or(advice),
            lines: lines(
                near.filter(|proof| matches!(proof.kind, MissesLeader | SeesHigherTerm(_) | Resigns)),
            ),
            ..Diagnosis::default()
        }
    }
}

/// These servers had stopped. `are_many` says that the others are no majority.
pub(super) fn stopped<'a>(
    analysis: &'a Analysis,
    stops: Vec<&'a Episode>,
    are_many: bool,
) -> Option<Diagnosis<'a>> {
    let (first, causes) = (*stops.first()?, distinct(stops.iter().filter_map(|stop| stop.server)));
    let (names, size) = (analysis.names(&causes), analysis.size(first.from));
    let is_sealed = |stop: &&Episode| {
        stop.server.is_some_and(|server| sealed_since(analysis, server, stop.from, stop.perhaps_to).is_some())
    };
    let has_died = |server: usize| {
        between(&analysis.own[server], first.from - 2 * SECOND, first.from)
            .iter()
            .any(|proof| proof.kind == Dies)
    };
    let mut cause = match causes[..] {
        _ if stops.iter().all(is_sealed) => {
            let is_it = |named: &NamedCause| {
                named.cause == Cause::Sealed
                    && stops.iter().any(|stop| named.touches(stop.from, stop.perhaps_to))
            };
            let named: Vec<usize> =
                (0..analysis.named.len()).filter(|index| is_it(&analysis.named[*index])).collect();
            let summary = format!("{names} {} sealed", if causes.len() == 1 { "was" } else { "were" });
            Diagnosis { summary, named: named.clone(), ..Diagnosis::named(analysis, *named.first()?) }
        }
        [server] if has_died(server) => {
            let reason = exit_reason(analysis, server, first.from);
            Diagnosis { summary: format!("{names} exited, because {}", reason.summary), ..reason }
        }
        _ => {
            let majority = "A cluster needs a majority of its servers, so stop one at a time, and wait until it is back.";
            let (end, advice) = match size {
                2 if are_many => {
                    (", and a cluster of two needs both", Some("Add a third server, so that one may fail."))
                }
                _ => ("", (are_many && 1 < size).then_some(majority)),
            };
            let advice: Vec<String> =
                advice.map(str::to_owned).into_iter().chain(crash_advice(analysis, &stops)).collect();
            Diagnosis {
                summary: analysis.absence(&stops) + end,
                advice: advice.join(" "),
                ..Diagnosis::default()
            }
        }
    };
    cause.faults = stops
        .iter()
        .filter_map(|stop| Some((Fault::Crash(stop.server?), stop.from, stop.perhaps_to)))
        .collect();
    Some(Diagnosis { causes, troubles: stops, ..cause })
}

/// Why a server exited at this time.
pub(super) fn exit_reason<'a>(analysis: &Analysis, server: usize, at: Millis) -> Diagnosis<'a> {
    let Some(last) = analysis.complaint(server, at - 2 * SECOND, at + SECOND) else {
        return Diagnosis { summary: "it hit a fatal error".to_owned(), ..Diagnosis::default() };
    };
    last_words(analysis, last)
}

/// The cause that a fatal line names, or else its words.
pub(super) fn last_words<'a>(analysis: &Analysis, last: &Remark) -> Diagnosis<'a> {
    let is_in_line = |named: &NamedCause| named.lines.contains(&last.line) && named.is_reason_to_exit();
    // After these, a process may end with a line that says less.
    let is_just_before = |named: &NamedCause| {
        matches!(named.cause, Cause::DiskFull | Cause::Corrupt | Cause::Removed | Cause::OtherVersion)
            && last.by.is_some_and(|server| named.concerns(server))
            && last.at.is_some_and(|at| named.touches(at - 2 * SECOND, at + SECOND))
    };
    let named =
        analysis.named.iter().position(is_in_line).or_else(|| analysis.named.iter().position(is_just_before));
    let unknown = || Diagnosis {
        summary: format!("it logged “{}”", last.message.said),
        advice: "If this message doesn't say enough, read the lines before it.".to_owned(),
        lines: vec![last.line],
        ..Diagnosis::default()
    };
    let is_back = last.by.zip(last.at).is_some_and(|(server, at)| analysis.back_after(server, at).is_some());
    let reason = named.map_or_else(unknown, |index| Diagnosis::named(analysis, index));
    Diagnosis { key_line: Some(last.line), is_exit: !is_back, ..reason }
}

/// Asks for the logs of those of these servers that have none.
pub(super) fn ask_for_logs(analysis: &Analysis, servers: &[usize]) -> Option<String> {
    let absent: Vec<usize> =
        servers.iter().copied().filter(|server| !analysis.members[*server].has_log).collect();
    let logs = if absent.len() == 1 { "log" } else { "logs" };
    if !absent.iter().all(|server| analysis.lacks_log(*server)) {
        return Some(format!(
            "Look up {} in the list of members, and look at the system {logs} there. Set the log level to INFO for next time.",
            analysis.names(&absent)
        ));
    }
    (!absent.is_empty())
        .then(|| format!("Add the {logs} of {}, which should say why.", analysis.names(&absent)))
}

/// Where to look for the reason of those stops that had no shutdown.
pub(super) fn crash_advice(analysis: &Analysis, stops: &[&Episode]) -> Option<String> {
    let crashed = distinct(
        stops
            .iter()
            .filter(|stop| stop.kind == EpisodeKind::Crashed || !analysis.was_shut_down(stop))
            .filter_map(|stop| stop.server),
    );
    (!crashed.is_empty()).then(|| format!("The logs show no shutdown of {}: look in the system log for a crash, an out-of-memory kill or a reboot.", analysis.names(&crashed)))
}

/// What to look at for a slow disk or a freeze, and the fault that simulates it.
pub(super) fn stall_advice(analysis: &Analysis, trouble: &Episode, server: usize) -> (String, Fault) {
    let name = analysis.name(server);
    if trouble.kind == EpisodeKind::StandsStill {
        let advice = format!(
            "No slow disk is logged, so check {name} for a paused machine or process, swapping, or a CPU limit."
        );
        return (advice, Fault::Pause(server));
    }
    let write = |proof: &Proof| if let Waits(Delay::Write, took) = proof.kind { took } else { 0 };
    let longest =
        between(&analysis.own[server], trouble.from, trouble.to).iter().map(write).max().unwrap_or(0);
    let freeze = if trouble.lines.len() == 1 {
        " A single slow write can also mean that the whole machine paused."
    } else {
        ""
    };
    (
        format!("Look at what else uses the disk of {name}, and at the disk's IOPS limit.{freeze}"),
        Fault::Disk(server, longest),
    )
}
