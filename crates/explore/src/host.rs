//! A real server with its disk, advanced by [`HostState::step`].

use std::collections::VecDeque;
use std::hash::Hash;
use std::mem;

use raft::{
    ClientCommand, ClientId, Config, DiskWrite, Effect, Entry, Input, Mark, Membership, Message, Reason,
    Recovered, Role, Server, ServerId, ServerSet, Term, Time,
};
use sim::Digest;

use crate::fingerprints::{entry_key, extend_prefix};

/// How fast a disk completes writes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum DiskSpeed {
    /// Immediately.
    Instant,
    /// Some time later. A crash may come first.
    Slow,
}

/// A server, its disk, and the messages that wait for the disk.
#[derive(Clone)]
pub(crate) struct HostState {
    pub(crate) server: Server,
    pub(crate) disk: DiskSpeed,
    /// Whether it has crashed, and may start again at any time.
    pub(crate) is_down: bool,
    /// The contents of the disk.
    pub(crate) held: Recovered,
    /// How often its heartbeat timer has expired. Time advances only then.
    beats: u8,
    now: Time,
    writing: VecDeque<(Mark, DiskWrite)>,
    outbox: Vec<(Mark, Message)>,
    durable: Mark,
    /// For each entry of the log, a fingerprint of the log up to there, so that two logs are compared at once.
    pub(crate) prefixes: Vec<u64>,
}

/// An event at a host.
pub(crate) enum HostInput {
    Campaign,
    /// A leader's heartbeat timer expires.
    Heartbeat,
    /// A client proposes the command with this number.
    Propose(u8),
    Receive(Message),
    /// The oldest pending write becomes durable.
    Sync,
    /// The server loses everything that is not durable and restarts at once. This also covers longer outages,
    /// because a server that is down is one that receives no events.
    Restart,
}

/// The result of an event: messages sent, entries applied, and reasons.
#[derive(Default)]
pub(crate) struct HostOutcome {
    pub(crate) sent: Vec<Message>,
    pub(crate) applied: Vec<Entry>,
    pub(crate) reasons: Vec<Reason>,
}

impl HostState {
    /// A server that has never run, in a cluster of this size.
    pub(crate) fn new(id: ServerId, servers: u8, config: Config, disk: DiskSpeed) -> HostState {
        let held = Recovered::empty(Membership::of(ServerSet::first(servers)));
        let server = Server::new(Time::ZERO, id, config, held.clone(), 1);
        HostState::with(server, held, disk, Time::ZERO, Mark::NONE)
    }

    /// A server in any state, all of whose writes are durable.
    pub(crate) fn with(
        server: Server,
        held: Recovered,
        disk: DiskSpeed,
        now: Time,
        durable: Mark,
    ) -> HostState {
        let (writing, outbox) = (VecDeque::new(), Vec::new());
        let prefixes = Vec::new();
        HostState { server, disk, is_down: false, held, beats: 0, now, writing, outbox, durable, prefixes }
    }

    pub(crate) fn is_writing(&self) -> bool {
        !self.writing.is_empty()
    }

    pub(crate) fn term(&self) -> Term {
        self.server.state().current_term()
    }

    pub(crate) fn step(&mut self, event: HostInput) -> HostOutcome {
        let mut outcome = HostOutcome::default();
        match event {
            HostInput::Campaign => self.input(Input::Campaign, &mut outcome),
            HostInput::Heartbeat => self.beat(&mut outcome),
            HostInput::Propose(number) => self.input(Input::Propose(command(number)), &mut outcome),
            HostInput::Receive(message) => self.input(Input::Receive(message), &mut outcome),
            HostInput::Sync => self.sync(&mut outcome),
            HostInput::Restart => self.restart(),
        }
        while self.disk == DiskSpeed::Instant && self.is_writing() {
            self.sync(&mut outcome);
        }
        outcome
    }

    fn beat(&mut self, outcome: &mut HostOutcome) {
        self.beats += 1;
        self.now = self.server.deadline().expect("a leader always has a timer");
        self.input(Input::Wake, outcome);
    }

    fn input(&mut self, input: Input, outcome: &mut HostOutcome) {
        let mut effects = Vec::new();
        self.server.step(self.now, input, &mut effects);
        for effect in effects {
            match effect {
                Effect::Write { mark, write } => self.writing.push_back((mark, write)),
                Effect::Send { message, after } if after <= self.durable => outcome.sent.push(message),
                Effect::Send { message, after } => self.send_later(after, message),
                Effect::Explain(reason) => outcome.reasons.push(reason),
                Effect::Apply { entry, .. } => outcome.applied.push(entry),
                Effect::Answer { .. } => {}
                // A search begins without snapshots, and takes none.
                Effect::Restore(_) => {}
            }
        }
    }

    /// The network is a set, so a message needs to wait only once.
    fn send_later(&mut self, after: Mark, message: Message) {
        if self.outbox.iter().all(|(_, waiting)| *waiting != message) {
            self.outbox.push((after, message));
        }
    }

    fn sync(&mut self, outcome: &mut HostOutcome) {
        let Some(&(mark, _)) = self.writing.front() else {
            return;
        };
        while let Some((_, write)) = self.writing.pop_front_if(|(written, _)| *written == mark) {
            self.held.write(write);
        }
        self.durable = mark;
        let (free, waiting) = mem::take(&mut self.outbox).into_iter().partition(|(after, _)| *after <= mark);
        self.outbox = waiting;
        let free: Vec<(Mark, Message)> = free;
        outcome.sent.extend(free.into_iter().map(|(_, message)| message));
        self.input(Input::Durable(mark), outcome);
    }

    fn restart(&mut self) {
        let (id, config) = (self.server.state().id(), *self.server.state().config());
        self.is_down = false;
        self.server = Server::new(self.now, id, config, self.held.clone(), 1);
        self.writing.clear();
        self.outbox.clear();
        self.durable = Mark::NONE;
    }

    /// Computes `prefixes` from its log.
    pub(crate) fn note_prefixes(&mut self) {
        let entries = self.server.state().log().iter();
        self.prefixes = entries
            .scan(0, |before, entry| {
                *before = extend_prefix(*before, entry_key(entry));
                Some(*before)
            })
            .collect();
    }

    /// Hosts with the same fingerprint behave the same from now on.
    ///
    /// It leaves out the time and the random numbers, which only determine timeouts, and the refusals a
    /// candidate received, which have no effect. Writes are counted from the last durable one. The
    /// bookkeeping for pending writes in the log and the candidate follows from `writing`, and a leader's
    /// heartbeat round from `beats`.
    pub(crate) fn fingerprint(&self) -> u64 {
        let mut hasher = Digest::default();
        let (state, log) = (self.server.state(), self.server.state().log());
        (state.id(), state.current_term(), state.voted_for(), self.beats, self.is_down).hash(&mut hasher);
        (state.commit_index(), state.last_applied(), log.durable_index()).hash(&mut hasher);
        log.iter().len().hash(&mut hasher);
        log.iter().for_each(|entry| entry.hash(&mut hasher));
        match self.server.role() {
            Role::Follower(_) => (0, self.server.leader()).hash(&mut hasher),
            Role::Candidate(candidate) => (1, candidate.granted()).hash(&mut hasher),
            Role::Leader(leader) => leader.followers().for_each(|(server, progress)| {
                (2, server, progress.next_index, progress.match_index).hash(&mut hasher);
                (&progress.pace, progress.round).hash(&mut hasher);
            }),
        }
        self.held.hash(&mut hasher);
        for (mark, write) in &self.writing {
            (3, mark.0 - self.durable.0, write).hash(&mut hasher);
        }
        for (after, message) in &self.outbox {
            (4, after.0 - self.durable.0, message).hash(&mut hasher);
        }
        hasher.value()
    }
}

pub(crate) fn command(number: u8) -> ClientCommand {
    ClientCommand { client: ClientId(1), session: None, serial: number.into(), bytes: [].into() }
}
