//! Replaying a trace: a run of another implementation.
//!
//! A built-in Raft server stands in for each logged server. The built-in server starts from the logged server's state, gets the same
//! messages, and makes its own decisions. Those decisions provide the explanations that are shown for the run. The built-in server
//! then adopts the state that the trace reports.
//!
//! If the reported state differs in a way that Raft doesn't allow, and the trace proves it (see the module `trace`), the other
//! implementation has made a [`Mistake`]. The first action that isn't part of the trace ends the replay.

mod guesses;
mod mistakes;
mod seen;
mod suspicions;

use std::any::Any;
use std::mem::discriminant;
use std::ops::RangeInclusive;
use std::sync::Arc;

use raft::{
    AppendEntries, AppendEntriesReply, AppendOutcome, Body, Dice, Duration, Entries, Input, InstallOutcome,
    InstallSnapshot, InstallSnapshotReply, LogIndex, Message, ObservedRole, Reason, Recovered, RequestVote,
    RequestVoteReply, Role, Round, Server, ServerId, ServerSet, Snapshot, SnapshotMeta, Term, Time,
    VotePurpose,
};

use super::{Scheduled, World};
use crate::trace::{TraceCode, TraceEvidence, slot};
use crate::{
    Action, ClusterAction, Event, EventKind, Flight, HarmlessMistake, Host, KeyValue, Letter, MessageId,
    Mistake, Packet, Report, Says, Seen, SeenLog, SeenRole, Sent, ServerAction, Setup, Suspicion, Told,
    Trace, purpose,
};
use seen::{BeforeEvent, entries, observed};

/// How long a message stays in flight if the trace never shows it being handled.
const LOST_AFTER: Duration = Duration::from_millis(20);

/// The trace that a world replays.
#[derive(Clone, Debug)]
pub(super) struct TraceReplay {
    trace: Trace,
    evidence: Arc<TraceEvidence>,
    /// See [`Trace::extent()`].
    extent: RangeInclusive<LogIndex>,
    next: usize,
    /// The index of the next event to replay from [`Trace::surroundings()`], which lists the faults and the clients' calls and
    /// answers.
    next_surrounding: usize,
    /// The servers that were restarted and haven't reported their start yet.
    restarted: ServerSet,
    /// The servers that may have heard from a leader since they last started an election.
    may_hear_leader: ServerSet,
    /// The followers that have stepped down or entered a new term, although the trace shows no message that caused it.
    stepped_down: ServerSet,
    /// Whether the trace records when a server processes a reply. If it doesn't, a reply may have been processed at any time.
    logs_replies: bool,
    /// For each server in the trace, what the built-in Raft server that stands in for it decided about the last message.
    decided: Vec<Option<OwnDecision>>,
    /// The first harmless mistake of each kind.
    harmless: Vec<HarmlessMistake>,
    /// The decisions that look wrong, but that the trace doesn't prove to be mistakes. Only the first of each kind is kept.
    suspicions: Vec<Suspicion>,
    /// The servers whose Raft log can be reconstructed from the trace. For all other servers, the replay uses a guessed log.
    known_logs: ServerSet,
    /// See [`World::logged_flight()`].
    logged_flights: Vec<(MessageId, Flight)>,
}

/// How the built-in server that stands in for a logged server decided on a request.
#[derive(Clone, Debug)]
struct OwnDecision {
    reason: Reason,
    request: Body,
}

impl Default for Trace {
    fn default() -> Trace {
        fn world(any: &mut dyn Any) -> &mut World {
            any.downcast_mut().expect("only a world replays a trace")
        }
        Trace::empty(&TraceCode {
            begin: |any, trace| world(any).begin_replay(trace),
            report: |any, out| world(any).report(out),
            is_same: Trace::is_same,
            is_exact: Trace::shows_every_state,
        })
    }
}

impl TraceReplay {
    /// The next fault, client call or client answer to replay from [`Trace::surroundings()`].
    fn peek_surrounding(&self) -> Option<&(Time, EventKind)> {
        self.trace.surroundings().get(self.next_surrounding)
    }
}

impl World {
    /// Whether the world is replaying a trace. The replay ends with the first action that isn't part of the trace, and the servers
    /// run the built-in Raft from then on.
    #[must_use]
    pub fn is_replaying(&self) -> bool {
        self.replay.is_some()
    }

    /// The first harmless mistake of each kind that the replay has found so far.
    #[must_use]
    pub fn harmless_mistakes(&self) -> &[HarmlessMistake] {
        self.replay.as_ref().map_or(&[], |replay| &replay.harmless)
    }

    /// During a replay, the commit index in a server's latest report. The built-in server that stands in for it may have committed
    /// more, because no rule says how soon a server must commit.
    #[must_use]
    pub fn logged_commit(&self, server: ServerId) -> Option<LogIndex> {
        self.latest_seen(server).next()?.commit
    }

    /// The last index that a server's snapshot covers. During a replay, the built-in server keeps all entries, so this returns the
    /// index that the trace reports.
    #[must_use]
    pub fn snapshot_index(&self, host: &Host) -> LogIndex {
        match self.latest_seen(host.id()).find_map(|seen| seen.log.as_ref()) {
            Some(SeenLog::Rest { after, .. }) => host.log().last_index().min(*after),
            _ => host.log().base_index(),
        }
    }

    /// An `InstallSnapshot` or its reply, as the trace reports it. [`World::flights()`] shows the same message as an `AppendEntries`
    /// or its reply, because the built-in servers keep all entries during a replay.
    #[must_use]
    pub fn logged_flight(&self, id: MessageId) -> Option<&Flight> {
        let flights = &self.replay.as_ref()?.logged_flights;
        flights.iter().find(|(other, _)| *other == id).map(|(_, flight)| flight)
    }

    /// The states that a server has logged so far, newest first.
    fn latest_seen(&self, server: ServerId) -> impl Iterator<Item = &Seen> {
        /// How many reports to search backwards. A server that has been silent for longer isn't worth a longer search.
        const MAX_SEARCHED: usize = 1_000;
        let reports = self.replay.as_ref().map_or(&[][..], |replay| &replay.trace.reports()[..replay.next]);
        let latest = reports.iter().rev().take(MAX_SEARCHED);
        latest.filter(move |report| report.server == server).map(|report| &report.after)
    }

    fn begin_replay(&mut self, trace: Trace) {
        let extent = Trace::extent(trace.reports());
        if LogIndex::ZERO < *extent.start() {
            self.place_snapshots(*extent.start());
        }
        self.replay = Some(TraceReplay {
            extent,
            evidence: Arc::new(TraceEvidence::new(trace.clone(), self.setup.servers)),
            trace,
            next: 0,
            next_surrounding: 0,
            restarted: ServerSet::EMPTY,
            may_hear_leader: ServerSet::EMPTY,
            stepped_down: ServerSet::EMPTY,
            logs_replies: false,
            decided: vec![None; self.hosts.len()],
            harmless: Vec::new(),
            suspicions: Vec::new(),
            known_logs: ServerSet::EMPTY,
            logged_flights: Vec::new(),
        });
        self.schedule_report();
    }

    /// Gives each server a snapshot that covers the entries that no report shows. The term of those entries is unknown, so the
    /// snapshot has term 0.
    fn place_snapshots(&mut self, last_included_index: LogIndex) {
        for host in &mut self.hosts {
            let held = host.disk().held().clone();
            let meta = Arc::new(SnapshotMeta {
                last_included_index,
                last_included_term: Term::ZERO,
                membership: held.membership,
                sessions: Default::default(),
            });
            let snapshot = Some(Snapshot { meta, data: KeyValue::default().to_bytes() });
            host.disk_mut().replace(Recovered { snapshot, ..held }, self.now);
        }
    }

    /// The setup that applies to a server now. During a replay this is the default setup, because a trace is checked only against
    /// the paper's rules. The configured options are meant for the built-in Raft.
    pub(super) fn setup_of(&self, server: ServerId) -> Setup {
        if self.is_replaying() { Setup::default() } else { self.setup.of(server) }
    }

    fn schedule_report(&mut self) {
        let Some(replay) = &self.replay else { return };
        let report = replay.trace.reports().get(replay.next).map(|report| report.at);
        if let Some(at) = replay.peek_surrounding().map(|(at, _)| *at).into_iter().chain(report).min() {
            self.schedule(at, Scheduled::Report);
        }
    }

    /// Replays an event that happened outside the servers: a fault, or a client's call or answer. A fault is displayed, but its
    /// consequences aren't simulated. They come only from the trace.
    fn replay_surrounding(&mut self, kind: EventKind, out: &mut Vec<Event>) {
        self.record(kind.clone(), out);
        let EventKind::Acted(action) = kind else { return };
        match action {
            Action::Links(..) | Action::Cluster(ClusterAction::Partition(_)) => self.carry_out(action, out),
            Action::Server(server, ServerAction::Crash | ServerAction::CrashSynced) => {
                let now = self.now;
                self.host_mut(server).crash(now);
            }
            Action::Server(server, ServerAction::Restart) if self.server(server).is_none() => {
                if let Some(replay) = &mut self.replay {
                    replay.restarted.insert(server);
                }
                self.restart(server, out);
            }
            Action::Server(server, ServerAction::Pause) => self.host_mut(server).paused = true,
            Action::Server(server, ServerAction::Resume) => self.host_mut(server).paused = false,
            _ => {}
        }
    }

    /// Replays the next item of the trace: either a report (a logged event at a server) or an event outside the servers, such as a
    /// fault.
    fn report(&mut self, out: &mut Vec<Event>) {
        let Some(replay) = &mut self.replay else {
            return;
        };
        let trace = replay.trace.clone();
        let next = trace.reports().get(replay.next);
        // If an outside event (such as a fault) and a server's report have the same time, replay the outside event first. A restart
        // action must come before the report in which the server starts.
        if let Some((at, kind)) = replay.peek_surrounding()
            && next.is_none_or(|report| *at <= report.at)
        {
            let kind = kind.clone();
            replay.next_surrounding += 1;
            self.schedule_report();
            return self.replay_surrounding(kind, out);
        }
        let Some(report) = next else { return };
        replay.next += 1;
        self.schedule_report();
        let before = self.before(report);
        let begun = out.len();
        match report.told {
            Told::Send(_) => {}
            Told::Change => self.change(report.server, &report.after, out),
            Told::Start => self.start_again(report, out),
            Told::Handle { message, .. } => self.handle(report, message, before.as_ref(), out),
        }
        // A server that was down had no state in memory before the event, so its state after the restart is used instead.
        if let Some(before) = before.or_else(|| self.before(report)) {
            self.adopt_state(&before, report, begun, out);
        }
        // Send only after adopting the reported state, because the message's entries are copied from the Raft log in that state.
        if let Told::Send(letter) = &report.told {
            self.send_reported(report.server, letter, out);
        }
    }

    /// Captures a server's state before the event in `report`. Returns `None` if the server isn't running.
    fn before(&self, report: &Report) -> Option<BeforeEvent> {
        let request = match report.told {
            Told::Handle { message, .. } => self.flight(message).map(|flight| &flight.packet),
            _ => None,
        };
        let server = self.server(report.server)?;
        let may_hear_leader =
            self.replay.as_ref().is_some_and(|replay| replay.may_hear_leader.contains(report.server));
        Some(BeforeEvent::new(server, request, may_hear_leader || server.is_leader()))
    }

    /// Delivers a message, and records how the built-in server decided on it.
    fn handle(&mut self, report: &Report, id: MessageId, before: Option<&BeforeEvent>, out: &mut Vec<Event>) {
        let server = report.server;
        let Some(Packet::Raft(message)) = self.flight(id).map(|flight| flight.packet.clone()) else {
            return;
        };
        let may_stay = is_reply(&message.body) || is_pre_vote(&message.body);
        let reason = if let Some(own) = report.after.term.filter(|own| may_stay && *own < message.term) {
            // Don't deliver the message. The built-in server would adopt the higher term and step down, and all later events would
            // be checked against a state that the logged server never had.
            self.network.take(id);
            self.record(EventKind::Arrived { id, packet: Packet::Raft(message.clone()) }, out);
            if !is_pre_vote(&message.body) {
                self.note(
                    report,
                    Mistake::IgnoredReply { from: message.from, own, seen: message.term },
                    false,
                );
            }
            self.change(server, &report.after, out);
            None
        } else if let Some(reason) = before.and_then(|before| self.ignored(before, report, &message)) {
            self.network.take(id);
            self.record(EventKind::Arrived { id, packet: Packet::Raft(message.clone()) }, out);
            self.record(EventKind::Explained { server, reason }, out);
            Some(reason)
        } else if self.misses_win(report, &message) {
            self.network.take(id);
            self.record(EventKind::Arrived { id, packet: Packet::Raft(message.clone()) }, out);
            self.step_server(server, out, |server, _, _| server.imitate_vote(message.from));
            None
        } else {
            let begun = out.len();
            self.deliver(id, out);
            out[begun..].iter().filter_map(|event| decision(event, server)).next_back()
        };
        let request = message.body;
        if let Some(replay) = &mut self.replay {
            replay.logs_replies |= is_reply(&request);
            if reason.is_some_and(hears_leader) {
                replay.may_hear_leader.insert(server);
            }
            replay.decided[slot(server)] = reason.map(|reason| OwnDecision { reason, request });
        }
    }

    /// Whether the server in the trace fails to win an election that it should have won. That is the case if this vote would make
    /// the built-in server the leader, but the traced server stays a candidate and the trace shows no leader of that term.
    fn misses_win(&self, report: &Report, Message { from, term, body, .. }: &Message) -> bool {
        let (Some(raft), Some(replay)) = (self.server(report.server), &self.replay) else { return false };
        let Role::Candidate(candidate) = raft.role() else { return false };
        let votes = candidate.granted().union(ServerSet::from_iter([*from]));
        matches!(body, Body::RequestVoteReply(RequestVoteReply { vote_granted: true, pre_vote: false, .. }))
            && raft.state().current_term() == *term
            && raft.state().membership().is_quorum(votes)
            && (report.after.role, report.after.term) == (Some(SeenRole::Candidate), Some(*term))
            && !replay.evidence.leaders.contains_key(term)
    }

    /// Records a harmless mistake, if the trace proves it and it is the first of its kind.
    fn note(&mut self, report: &Report, mistake: Mistake, is_guess: bool) {
        if let Some(replay) = &mut self.replay
            && replay.harmless.iter().all(|known| discriminant(&known.mistake) != discriminant(&mistake))
            && replay.evidence.proves(replay.next - 1, &mistake, is_guess)
        {
            let Report { server, line, .. } = *report;
            replay.harmless.push(HarmlessMistake { at: self.now, server, line, mistake });
        }
    }

    /// Returns `Reason::IgnoredCandidate` if the logged server ignores a RequestVote and stays in its term. A server may do that
    /// while it hears from a leader (thesis 4.2.3).
    fn ignored(&self, before: &BeforeEvent, report: &Report, message: &Message) -> Option<Reason> {
        let &Message { from: candidate, term, ref body, .. } = message;
        let grants = matches!(report.told, Told::Handle { grants: Some(true), .. });
        let is_election =
            matches!(body, Body::RequestVote(RequestVote { purpose: VotePurpose::Elect, .. })) && !grants;
        let still_leads = before.leads && report.after.role == Some(SeenRole::Leader);
        let keeps_term = report.after.term.map_or(still_leads, |own| own == before.term);
        let stays = before.hears_leader && before.term < term && keeps_term;
        let leader = self.server(report.server).and_then(Server::leader);
        (is_election && stays).then_some(Reason::IgnoredCandidate { candidate, term, leader })
    }

    /// Replays a state change that no message caused, such as a timeout, a won election or a new command.
    fn change(&mut self, server: ServerId, after: &Seen, out: &mut Vec<Event>) {
        let Seen { role: Some(role @ (SeenRole::Candidate | SeenRole::Leader)), term, .. } = after else {
            return;
        };
        let own =
            |world: &World| world.server(server).map_or(Term::ZERO, |server| server.state().current_term());
        if term.is_some_and(|term| own(self) < term) {
            self.input(server, Input::Campaign, out);
        }
        let logs_replies = self.replay.as_ref().is_some_and(|replay| replay.logs_replies);
        if *role == SeenRole::Leader && !logs_replies {
            self.count_votes(server, own(self), out);
        }
    }

    /// Delivers all votes that were cast for `candidate` at once, because the trace doesn't show when the candidate received them.
    fn count_votes(&mut self, candidate: ServerId, term: Term, out: &mut Vec<Event>) {
        let has_vote =
            |host: &&Host| host.id() != candidate && host.term() == term && host.vote() == Some(candidate);
        let voters: Vec<ServerId> = self.hosts.iter().filter(has_vote).map(Host::id).collect();
        for from in voters {
            let reply = RequestVoteReply { vote_granted: true, pre_vote: false, asked: Default::default() };
            let message = Message { from, to: candidate, term, body: Body::RequestVoteReply(reply) };
            self.input(candidate, Input::Receive(message), out);
        }
    }

    /// Replays a reported start by restarting the server from its disk. A server's first start needs no restart, because the world
    /// has already started every server.
    fn start_again(&mut self, report: &Report, out: &mut Vec<Event>) {
        if let Some(replay) = self.replay.as_mut().filter(|replay| replay.restarted.contains(report.server)) {
            replay.restarted = replay.restarted.difference([report.server].into_iter().collect());
            return;
        }
        let now = self.now;
        let host = self.host_mut(report.server);
        if host.log().last_index() == host.log().base_index() && host.term() == Term::ZERO {
            return;
        }
        host.crash(now);
        self.restart(report.server, out);
    }

    /// Makes the built-in server adopt the reported state, and records a mistake if Raft doesn't allow that state. The events for
    /// this report start at `out[begun]`.
    fn adopt_state(&mut self, before: &BeforeEvent, report: &Report, begun: usize, out: &mut Vec<Event>) {
        let server = report.server;
        let (Some(raft), Some(replay)) = (self.server(server), &self.replay) else {
            return;
        };
        let is_first = !matches!(report.told, Told::Send(_))
            && replay.evidence.state_before(server, replay.next - 1).is_none();
        let mut observed = observed(replay, before, raft, self.decided(server), &report.after);
        if report.after.voted_for.is_none() && matches!(report.told, Told::Handle { grants: Some(false), .. })
        {
            // The server in the trace refused the request, so it cast no new vote, even if its built-in stand-in granted a vote.
            observed.voted_for = before.voted_for.filter(|_| before.term == observed.term);
        }
        let knows_log = self.knows_log_after(raft, report, &observed);
        observed.voted_for =
            observed.voted_for.or_else(|| self.unrecorded_vote(before, report, observed.term));
        let mut mistakes = self.mistakes(before, raft, report, &observed);
        if !mistakes.is_empty() {
            // The logged server decided differently from the built-in server, so drop the built-in server's explanations.
            let is_guess = self.is_guess(before, raft, report);
            let contradicts = |event: &Event| {
                let withheld =
                    matches!(event.kind, EventKind::Explained { reason: Reason::WithheldCommit { .. }, .. });
                withheld || decision(event, server).is_some()
            };
            let kept = out.drain(begun..).filter(|event| !contradicts(event)).collect::<Vec<_>>();
            out.extend(kept);
            for harmless in mistakes.extract_if(.., |mistake| mistake.is_harmless()) {
                self.note(report, harmless, is_guess);
            }
            let is_proven = |mistake: &&Mistake| {
                self.replay
                    .as_ref()
                    .is_some_and(|replay| replay.evidence.proves(replay.next - 1, mistake, is_guess))
            };
            match mistakes.iter().find(is_proven) {
                Some(&mistake) => self.record(EventKind::Mistook { server, line: report.line, mistake }, out),
                None => {
                    self.suspect(report, &mistakes);
                    // The built-in server restarted with state that the logged server has lost, so make the `Started` event show the
                    // logged state.
                    for event in &mut out[begun..] {
                        if let EventKind::Explained {
                            reason: Reason::Started { term, voted_for, last_index },
                            ..
                        } = &mut event.kind
                        {
                            let last = LogIndex(observed.keeps.0 + observed.entries.len() as u64);
                            (*term, *voted_for, *last_index) = (observed.term, observed.voted_for, last);
                        }
                    }
                }
            }
        }
        self.suspect_short_restart(before, report);
        if let Some(replay) = &mut self.replay {
            if observed.role != ObservedRole::Follower {
                replay.stepped_down = replay.stepped_down.without(server);
            } else if !matches!(report.told, Told::Handle { .. } | Told::Start)
                && (!before.follows || before.term < observed.term)
            {
                replay.stepped_down.insert(server);
            }
            replay.known_logs = replay.known_logs.without(server);
            if knows_log {
                replay.known_logs.insert(server);
            }
            if (report.told == Told::Start || is_first && observed.role == ObservedRole::Follower)
                && Term::ZERO < observed.term
            {
                // The server may have replied to a leader just before it crashed (thesis 6.4.1), or before the trace begins.
                replay.may_hear_leader.insert(server);
            } else if observed.role != ObservedRole::Follower {
                replay.may_hear_leader = replay.may_hear_leader.without(server);
            }
        }
        self.step_server(server, out, |server, now, out| server.imitate(now, observed, out));
    }

    /// The candidate that a server has voted for in `term`, although the server's logged state shows no vote. A reply that grants
    /// the vote counts as voting (§5.2).
    fn unrecorded_vote(&self, before: &BeforeEvent, report: &Report, term: Term) -> Option<ServerId> {
        let evidence = &self.replay.as_ref()?.evidence;
        // Normally, an earlier vote counts as forgotten if the server's next logged state doesn't show it either. The exception is
        // a vote that no server's logged state ever shows for this candidate and term. That vote is kept, because the log file may
        // use a different name for the candidate.
        let earlier =
            before.voted_for.filter(|vote| before.term == term && !evidence.records_vote(term, *vote));
        earlier.or_else(|| evidence.granted(report).filter(|(granted, _)| *granted == term).map(|(_, to)| to))
    }

    // ── Messages ──

    fn send_reported(&mut self, from: ServerId, letter: &Letter, out: &mut Vec<Event>) {
        let body = self.body(from, letter);
        let packet = Packet::Raft(Message { from, to: letter.to, term: letter.term, body });
        let (sent, doomed) = (self.now, letter.arrives.is_none());
        let arrives = letter.arrives.unwrap_or(sent + LOST_AFTER);
        let flight = Flight {
            packet: packet.clone(),
            sent,
            arrives,
            held: None,
            waits: false,
            doomed,
            cluster: Some(0),
        };
        let logged = self.snapshot_body(from, &letter.says).map(|body| Flight {
            packet: Packet::Raft(Message { from, to: letter.to, term: letter.term, body }),
            ..flight.clone()
        });
        let id = self.network.send(flight);
        if let (Some(replay), Some(logged)) = (&mut self.replay, logged) {
            replay.logged_flights.retain(|(_, earlier)| sent <= earlier.arrives);
            replay.logged_flights.push((id, logged));
        }
        if doomed {
            self.schedule_arrival(arrives, id);
        }
        self.record(EventKind::Sent { id, packet, copy_of: None }, out);
    }

    /// Builds an InstallSnapshot or its reply, or returns `None` for any other message. The snapshot's data is empty, because traces
    /// don't contain it.
    fn snapshot_body(&self, from: ServerId, says: &Says) -> Option<Body> {
        let round = Round::default();
        match *says {
            Says::InstallSnapshot { last_included_index, last_included_term } => {
                let (membership, sessions) = Default::default();
                let meta =
                    Arc::new(SnapshotMeta { last_included_index, last_included_term, membership, sessions });
                Some(Body::InstallSnapshot(InstallSnapshot {
                    meta,
                    offset: 0,
                    data: [].into(),
                    done: true,
                    round,
                }))
            }
            Says::Installed { last_included_index: match_index } => {
                // The logged reply doesn't say whether the snapshot was accepted, so use the built-in server's decision.
                let outcome = match self.decided(from).map(|own| own.reason) {
                    Some(Reason::RefusedStaleLeader { .. }) => InstallOutcome::StaleTerm,
                    _ => InstallOutcome::Covers { match_index },
                };
                Some(Body::InstallSnapshotReply(InstallSnapshotReply { round, outcome }))
            }
            _ => None,
        }
    }

    fn body(&self, from: ServerId, letter: &Letter) -> Body {
        let round = Round::default();
        let append = |prev_log_index: LogIndex, prev_log_term, sent, leader_commit| {
            // Cap the index so that the indexes of the following entries can't overflow. No real log is that long.
            let prev_log_index = prev_log_index.min(LogIndex(u64::MAX / 2));
            let entries = self.entries(from, prev_log_index, sent);
            Body::AppendEntries(AppendEntries {
                prev_log_index,
                prev_log_term,
                entries,
                leader_commit,
                round,
            })
        };
        let appended = |outcome| Body::AppendEntriesReply(AppendEntriesReply { round, outcome });
        match letter.says {
            Says::RequestVote { last_log_index, last_log_term, pre_vote } => {
                let purpose = if pre_vote { VotePurpose::PreVote } else { VotePurpose::Elect };
                let asked = Default::default();
                Body::RequestVote(RequestVote { last_log_index, last_log_term, purpose, asked })
            }
            Says::Vote { granted, pre_vote } => {
                let reply = RequestVoteReply { vote_granted: granted, pre_vote, asked: Default::default() };
                Body::RequestVoteReply(reply)
            }
            Says::AppendEntries { prev_log_index, prev_log_term, ref entries, leader_commit } => {
                append(prev_log_index, prev_log_term, entries, leader_commit)
            }
            // Replay a snapshot as an AppendEntries with the entries that the snapshot covers, which updates the receiver's log in
            // the same way.
            Says::InstallSnapshot { last_included_index: last, .. } => {
                let base = self.host(from).map_or(LogIndex::ZERO, |host| host.log().base_index());
                let count = u32::try_from(last.0.saturating_sub(base.0)).unwrap_or(u32::MAX);
                append(base, Term::ZERO, &Sent::Count(count), last)
            }
            Says::Appended { success: true, last_new: match_index }
            | Says::Installed { last_included_index: match_index } => {
                appended(AppendOutcome::Matches { match_index })
            }
            Says::Appended { success: false, last_new } => appended(AppendOutcome::Mismatch {
                prev_log_index: last_new,
                conflict_term: None,
                conflict_index: last_new.max(LogIndex(1)),
            }),
            Says::TimeoutNow => Body::TimeoutNow,
        }
    }

    fn entries(&self, from: ServerId, after: LogIndex, sent: &Sent) -> Entries {
        match sent {
            Sent::Terms(terms) => entries(after, terms),
            Sent::Count(count) => {
                let log = self.server(from).map(|server| server.state().log());
                let log = log.filter(|log| log.base_index() <= after);
                log.map_or_else(|| entries(after, &[]), |log| log.slice(after.next(), *count))
            }
        }
    }

    // ── Taking over ──

    /// Ends the replay. The servers keep their state and the messages in flight, and run the built-in Raft from then on.
    pub(super) fn take_over(&mut self) {
        if self.replay.take().is_none() {
            return;
        }
        let now = self.now;
        let flights: Vec<_> = self.flights().map(|(id, flight)| (id, flight.arrives)).collect();
        for (id, arrives) in flights {
            self.change_flight(id, |flight| flight.arrives = arrives.max(now));
        }
        self.schedule_load();
        for server in ServerSet::first(self.hosts.len() as u8).iter() {
            self.reconfigure(server);
            let mut dice =
                Dice::keyed(self.setup.seed, &[purpose::SERVER, server.number().into(), self.events]);
            let config = self.setup.of(server).config;
            let timeout = dice.between(config.election_timeout_min, config.election_timeout_max);
            let host = self.host_mut(server);
            let local = host.local_time(now);
            if let Some(running) = host.server_mut() {
                running.set_election_timeout(local, timeout);
            }
            self.schedule_wake(server);
        }
    }
}

/// Whether a message is a pre-vote request or reply. Most programs put the term of the proposed election in such a message, and the
/// receiver doesn't enter that term (thesis 9.6).
fn is_pre_vote(body: &Body) -> bool {
    matches!(
        body,
        Body::RequestVote(RequestVote { purpose: VotePurpose::PreVote, .. })
            | Body::RequestVoteReply(RequestVoteReply { pre_vote: true, .. })
    )
}

fn is_reply(body: &Body) -> bool {
    matches!(body, Body::RequestVoteReply(_) | Body::AppendEntriesReply(_))
}

/// Whether `reason` shows that the server handled an AppendEntries from the leader of its current term.
fn hears_leader(reason: Reason) -> bool {
    matches!(
        reason,
        Reason::RefusedMismatch { .. } | Reason::MatchedLeader { .. } | Reason::AppendedEntries { .. }
    )
}

/// The reason in `event`, if the event explains how the built-in `server` decided on a RequestVote or an AppendEntries.
fn decision(event: &Event, server: ServerId) -> Option<Reason> {
    let EventKind::Explained { server: whose, reason } = event.kind else {
        return None;
    };
    let decides = matches!(
        reason,
        Reason::GrantedVote { .. }
            | Reason::RefusedVote { .. }
            | Reason::RefusedStaleLeader { .. }
            | Reason::RefusedMismatch { .. }
            | Reason::MatchedLeader { .. }
            | Reason::AppendedEntries { .. }
    );
    (whose == server && decides).then_some(reason)
}
