//! The facts that a trace establishes about its servers.

use std::collections::{BTreeMap, BTreeSet};

use raft::{Membership, ServerId, ServerSet, Term, Time};

use super::commands::other_commands;
use super::complete::{begins_midway, complete, missing_kinds};
use super::elections::TraceElections;
use super::interrupted::interrupted;
use super::slots::slot;
use super::snapshots::TraceSnapshots;
use super::{Letter, Ordinals, Report, Says, Seen, SeenRole, Told, Trace};
use crate::Mistake;

/// A report that describes a server's state, as an index into `Trace::reports`. The `Durable` holds the term and vote that the
/// server had certainly saved before that report.
pub(super) type ReportedState = (u32, Durable);

/// The term and vote that a server has certainly saved.
#[derive(Clone, Copy, Default, Debug)]
pub(super) struct Durable {
    pub(super) term: Term,
    pub(super) voted_for: Option<ServerId>,
}

/// The facts that a trace (the parsed log files of another Raft implementation) establishes about its servers.
#[derive(Debug)]
pub(crate) struct TraceEvidence {
    pub(super) trace: Trace,
    /// For each message, the report that sends the message, as an index into `Trace::reports`. Sorted by message id.
    sendings: Vec<u32>,
    /// Each event's number (`Ordinals::event`), paired with the latest timestamp among that event and all earlier events. Sorted by
    /// number.
    clocks: Vec<(u32, Time)>,
    /// For each server, the reports that describe its state, each with the term and vote that were certainly saved before that
    /// report.
    pub(super) states: Vec<Vec<ReportedState>>,
    /// For each report, whether the trace shows everything that the reporting server has seen up to that report.
    pub(super) is_complete: Vec<bool>,
    /// Whether the log file begins in the middle of the run, so that some server's earlier events are missing.
    pub(super) begins_midway: bool,
    /// The reports that a crash may have interrupted, as indexes into `Trace::reports`. The server logged the event, but may not
    /// have saved its state or sent its reply.
    pub(super) interrupted: BTreeSet<usize>,
    /// The number of servers that the trace names.
    pub(super) servers: u8,
    /// The votes, keyed by term and voter. Each value holds the candidate, and the index of the first report that shows the vote.
    pub(super) votes: BTreeMap<(Term, ServerId), (ServerId, u32)>,
    /// The leader of each term, and the index of the last report in which that server leads the term.
    pub(crate) leaders: BTreeMap<Term, (ServerId, u32)>,
    pub(super) elections: TraceElections,
    pub(super) snapshots: TraceSnapshots,
    /// The `OtherCommand` mistakes, keyed by the index of the report that shows each mistake.
    other_commands: BTreeMap<usize, Mistake>,
    /// Whether any report includes the cluster's membership, which means that the membership may change.
    pub(super) logs_members: bool,
    /// The cluster's membership, if the trace shows that all servers were members from the start.
    initial_members: Option<Membership>,
}

impl TraceEvidence {
    pub(crate) fn new(trace: Trace, servers: u8) -> TraceEvidence {
        let has_all_kinds = missing_kinds(trace.reports()).is_empty();
        let mut evidence = TraceEvidence {
            sendings: Vec::new(),
            clocks: clocks(&trace),
            states: vec![Vec::new(); usize::from(ServerId::MAX)],
            is_complete: complete(trace.reports(), has_all_kinds),
            begins_midway: begins_midway(trace.reports()),
            interrupted: interrupted(&trace),
            servers,
            votes: BTreeMap::new(),
            leaders: BTreeMap::new(),
            elections: TraceElections::default(),
            snapshots: TraceSnapshots::default(),
            other_commands: other_commands(&trace, servers),
            logs_members: trace.reports().iter().any(|report| report.after.members.is_some()),
            initial_members: None,
            trace: trace.clone(),
        };
        let mut now = vec![Durable::default(); usize::from(ServerId::MAX)];
        let mut durable = now.clone();
        let guessed = guessed_sendings(&trace);
        for (position, report) in trace.reports().iter().enumerate() {
            let (id, server) = (report.server, slot(report.server));
            let position = position as u32;
            match &report.told {
                Told::Send(letter) => {
                    let is_guessed = guessed.get(evidence.sendings.len()).copied().unwrap_or_default();
                    evidence.sendings.push(position);
                    let is_sent = !is_guessed && !evidence.interrupted.contains(&(position as usize));
                    if is_sent && !letter.is_pre_vote() {
                        durable[server] = now[server].with(letter, id).after(durable[server]);
                    }
                    if let Says::Vote { granted: true, pre_vote: false } = letter.says {
                        evidence.votes.entry((letter.term, id)).or_insert((letter.to, position));
                    }
                    continue;
                }
                Told::Handle { .. } => {
                    // A message that is handled has certainly been sent, so the sender must have saved the term and vote that the
                    // message implies.
                    if let Some((letter, sender)) = evidence.message(report).zip(evidence.sender(report))
                        && !letter.is_pre_vote()
                    {
                        let known = &mut durable[slot(sender)];
                        *known = known.with(letter, sender);
                    }
                }
                Told::Change | Told::Start => {}
            }
            evidence.states[server].push((position, durable[server]));
            let Seen { term, voted_for, .. } = report.after;
            let Some(term) = term else { continue };
            let known = now[server].voted_for.filter(|_| now[server].term == term);
            now[server] = Durable { term, voted_for: voted_for.unwrap_or(known) };
            if report.after.role == Some(SeenRole::Leader) {
                evidence.leaders.insert(term, (id, position));
            }
            // A vote doesn't count if a crash undid it before any other server knew of it.
            if let Some(vote) = voted_for
                && (report.told == Told::Start || vote.is_some())
                && evidence.votes.get(&(term, id)).is_some_and(|(old, _)| Some(*old) != vote)
                && (durable[server].term < term || durable[server].voted_for.is_none())
            {
                evidence.votes.remove(&(term, id));
            }
            if let Some(candidate) = now[server].voted_for {
                evidence.votes.entry((term, id)).or_insert((candidate, position));
            }
        }
        evidence.initial_members = (has_all_kinds && evidence.all_are_initial_members())
            .then(|| Membership { voters: ServerSet::first(servers), ..Membership::default() });
        evidence.elections = TraceElections::of(evidence.trace.reports(), |report| evidence.message(report));
        evidence.snapshots = TraceSnapshots::of(evidence.trace.reports(), |report| evidence.message(report));
        evidence
    }

    /// Returns a mistake if the report at `position` shows an entry with the wrong command.
    pub(crate) fn other_command(&self, position: usize) -> Option<Mistake> {
        self.other_commands.get(&position).copied()
    }

    /// Whether all servers that wrote reports were already running before the first election, as opposed to joining later.
    fn all_are_initial_members(&self) -> bool {
        /// A trace with at least this many reports, covering all kinds of events, is assumed to name every member.
        const ENOUGH: usize = 60;
        let reports = self.trace.reports();
        if reports.len() < ENOUGH {
            return false;
        }
        // The servers may start with state from an earlier run on their disks, so the term before the first election isn't always 0.
        let lowest = reports.iter().filter_map(|report| report.after.term).min();
        let leaderless = lowest.filter(|term| !self.leaders.contains_key(term));
        let is_waiting = |Report { told, after, .. }: &Report| {
            *told == Told::Start || after.term.is_some() && after.term == leaderless
        };
        let election = reports.iter().find(|report| report.after.term.is_some() && !is_waiting(report));
        let Some(election) = election else { return true };
        self.states.iter().filter_map(|states| states.first()).all(|(first, _)| {
            let first = &reports[*first as usize];
            first.clock <= election.clock && (is_waiting(first) || first.server == election.server)
        })
    }

    /// If `report` handles a message, returns the report in which that message was sent.
    fn sending(&self, report: &Report) -> Option<&Report> {
        let Told::Handle { message, .. } = report.told else { return None };
        let sending = *self.sendings.get(message.0.checked_sub(1)? as usize)?;
        Some(&self.trace.reports()[sending as usize])
    }

    pub(crate) fn message(&self, report: &Report) -> Option<&Letter> {
        self.sending(report)?.sent()
    }

    pub(super) fn sender(&self, report: &Report) -> Option<ServerId> {
        self.sending(report).map(|sending| sending.server)
    }

    /// Returns two slices of a server's state reports: those before `position`, and those whose timestamps show that they are
    /// certainly after it.
    pub(super) fn states_around(
        &self,
        server: ServerId,
        position: usize,
    ) -> (&[ReportedState], &[ReportedState]) {
        let states = &self.states[slot(server)];
        let settled = self.settled(position);
        let here = states.partition_point(|(state, _)| (*state as usize) < position);
        let later = states.partition_point(|(state, _)| self.clock(*state) <= settled);
        (&states[..here], &states[later.max(here)..])
    }

    /// The latest time at which the server can have reached the state in the report at `position`. This can be later than the report's own
    /// timestamp, because some logs show the state only with the server's next event.
    pub(super) fn settled(&self, position: usize) -> Time {
        let clock = self.trace.reports()[position].clock;
        let Ordinals { event, settled } = self.trace.ordinals(position);
        if event == settled {
            return clock;
        }
        let events = self.clocks.partition_point(|(event, _)| *event <= settled);
        self.clocks[..events].last().map_or(clock, |(_, latest)| clock.max(*latest))
    }

    fn clock(&self, position: u32) -> Time {
        self.trace.reports()[position as usize].clock
    }

    pub(super) fn durable(&self, server: ServerId, position: usize) -> Durable {
        let states = &self.states[slot(server)];
        let here = states.partition_point(|(state, _)| (*state as usize) < position);
        states.get(here).map_or_else(Durable::default, |(_, durable)| *durable)
    }

    pub(crate) fn state_before(&self, server: ServerId, position: usize) -> Option<&Seen> {
        let (before, _) = self.states_around(server, position);
        before.last().map(|(state, _)| &self.trace.reports()[*state as usize].after)
    }

    /// The first of a server's state reports that is certainly later than `position`.
    pub(super) fn next(&self, server: ServerId, position: usize) -> Option<&Report> {
        let (_, later) = self.states_around(server, position);
        later.first().map(|(state, _)| &self.trace.reports()[*state as usize])
    }

    /// The configuration that a server uses for the event at `position`, if the trace shows it.
    pub(super) fn members(&self, server: ServerId, position: usize) -> Option<Membership> {
        match self.trace.reports()[position].after.members {
            // The report shows the membership after the event. The membership during the event is known only if the server's previous
            // report shows the same membership. Otherwise, the server may have won an election and changed the membership between the two
            // reports.
            Some(now) => (self.state_before(server, position)?.members == Some(now)).then_some(now),
            None => self.initial_members,
        }
    }
}

/// Builds `TraceEvidence::clocks`, which pairs each event's number with the latest timestamp among that event and all earlier events. The
/// list is only needed if the log shows the state after some event on a later line. Otherwise, the result is empty.
fn clocks(trace: &Trace) -> Vec<(u32, Time)> {
    let all = trace.reports().iter().enumerate().map(|(position, report)| (trace.ordinals(position), report));
    if all.clone().all(|(ordinals, _)| ordinals.settled == ordinals.event) {
        return Vec::new();
    }
    let states = all.filter(|(_, report)| report.sent().is_none());
    let mut clocks: Vec<(u32, Time)> =
        states.map(|(ordinals, report)| (ordinals.event, report.clock)).collect();
    clocks.sort_unstable();
    let mut latest = Time::ZERO;
    for (_, clock) in &mut clocks {
        latest = latest.max(*clock);
        *clock = latest;
    }
    clocks
}

/// For each message, whether the log file shows only that it was handled, and not that it was sent. Such a message may have been
/// sent at any earlier time.
pub(super) fn guessed_sendings(trace: &Trace) -> Vec<bool> {
    let reports = trace.reports();
    let sendings: Vec<usize> =
        (0..reports.len()).filter(|position| reports[*position].sent().is_some()).collect();
    let mut guessed = vec![false; sendings.len()];
    for (position, report) in reports.iter().enumerate() {
        if let Told::Handle { message, .. } = report.told
            && let Some(index) = (message.0 as usize).checked_sub(1).filter(|index| *index < sendings.len())
        {
            guessed[index] = trace.is_same_event(sendings[index], position);
        }
    }
    guessed
}

impl Durable {
    /// If `self` has no vote, copies the vote from `earlier`, provided that both states have the same term. This way, a vote that the
    /// server has sent still counts if a later logged state doesn't show the vote.
    fn after(self, earlier: Durable) -> Durable {
        Durable {
            voted_for: self.voted_for.or(earlier.voted_for.filter(|_| earlier.term == self.term)),
            ..self
        }
    }

    /// The durable state once `sender` has sent this message.
    fn with(self, letter: &Letter, sender: ServerId) -> Durable {
        let known =
            if self.term < letter.term { Durable { term: letter.term, voted_for: None } } else { self };
        let vote = match letter.says {
            Says::RequestVote { .. } => Some(sender),
            Says::Vote { granted: true, .. } => Some(letter.to),
            _ => None,
        };
        Durable { voted_for: vote.filter(|_| known.term == letter.term).or(known.voted_for), ..known }
    }
}
