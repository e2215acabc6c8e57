//! Runs a world and records the state before each event, and its past.

use std::collections::{BTreeMap, BTreeSet};

use raft::{
    AppendEntries, Body, Command, Duration, LogIndex, Message, Reason, Role, Server, ServerId, Term, Time,
};
use sim::{Action, ClusterAction, Endpoint, Event, EventKind, Host, Packet, ServerAction, Setting, World};

use super::claims;

/// The number of sentences, and the false ones.
#[derive(Default)]
pub(crate) struct Tally {
    pub(crate) told: usize,
    pub(crate) false_sentences: usize,
    /// The kind of mistake, and the sentence.
    pub(crate) wrong: Vec<(String, String)>,
    pub(crate) phrases: claims::Phrases,
}

/// A world with its past.
pub(crate) struct Watch {
    pub(crate) world: World,
    /// The servers as they were before the event.
    pub(crate) before: BTreeMap<ServerId, Server>,
    /// The message that arrives in the event.
    pub(crate) arrived: Option<Message>,
    /// The messages that reached each server too early. It may keep them, and use them once the gap is
    /// filled.
    early: BTreeMap<ServerId, Vec<Message>>,
    pub(crate) past: Past,
    record: Vec<Event>,
}

/// Facts about the past.
#[derive(Default)]
pub(crate) struct Past {
    pub(crate) highest_term: Term,
    pub(crate) highest_index: LogIndex,
    /// When each server last heard from its leader, voted or started, on its own clock.
    pub(crate) heard: BTreeMap<ServerId, Time>,
    /// The servers that have heard from a leader since they started.
    pub(crate) followed: BTreeSet<ServerId>,
    /// When each server last heard from its leader or started, on its own clock.
    pub(crate) led: BTreeMap<ServerId, Time>,
    /// When each leader last started a transfer, on its clock, and the time limit.
    pub(crate) transfers: BTreeMap<ServerId, (Time, Duration)>,
    pub(crate) votes: BTreeSet<(ServerId, Term)>,
    /// The client commands that took effect, with the index of their entry.
    pub(crate) executed: BTreeSet<(raft::ClientId, u64, LogIndex)>,
    /// Whether a disk was ever wiped.
    pub(crate) wiped: bool,
}

impl Watch {
    pub(crate) fn new(world: World) -> Watch {
        let before = world.hosts().iter().filter_map(Host::server);
        let before: BTreeMap<_, _> = before.map(|server| (server.state().id(), server.clone())).collect();
        let heard = before.keys().map(|server| (*server, Time::ZERO)).collect();
        let past = Past { heard, ..Past::default() };
        Watch { world, before, arrived: None, early: BTreeMap::new(), past, record: Vec::new() }
    }

    pub(crate) fn advance(&mut self, until: Time, tally: &mut Tally) {
        while self.world.next_event_at().is_some_and(|at| at <= until) {
            self.record.clear();
            self.world.step(&mut self.record);
            self.listen(tally);
        }
        self.world.rest_until(until);
    }

    pub(crate) fn act(&mut self, action: Action, tally: &mut Tally) {
        self.record.clear();
        if self.world.act(action, &mut self.record).is_ok() {
            self.listen(tally);
        }
    }

    fn listen(&mut self, tally: &mut Tally) {
        let record = std::mem::take(&mut self.record);
        self.see_heights();
        self.see_executed(&record);
        for event in &record {
            self.see(event);
            if let Some(sentence) = scenario::narrate(event) {
                tally.told += 1;
                let wrong = claims::wrong(self, event, &sentence, &mut tally.phrases);
                tally.false_sentences += usize::from(!wrong.is_empty());
                for kind in wrong {
                    let told = format!("{}: {}", sentence.headline, sentence.detail);
                    let source =
                        sentence.source.map_or(String::new(), |s| format!(" ({}, {})", s.section, s.rule));
                    let seed = self.world.setup().seed;
                    let what = format!("{:?}", event.kind);
                    tally.wrong.push((
                        kind,
                        format!("{told}{source} [seed {seed}, event {}: {what:.300}]", event.step),
                    ));
                }
            }
            self.remember(event);
        }
        self.forget_message(&record);
        self.record = record;
    }

    fn see_heights(&mut self) {
        for server in self.world.hosts().iter().filter_map(Host::server) {
            let state = server.state();
            self.past.highest_term = self.past.highest_term.max(state.current_term());
            self.past.highest_index = self.past.highest_index.max(state.log().last_index());
        }
    }

    /// A server gives all its reasons before it applies entries, so this looks at the whole record first.
    fn see_executed(&mut self, record: &[Event]) {
        for event in record {
            if let EventKind::Applied { entry, executed: true, .. } = &event.kind
                && let Command::Client(command) = &entry.command
            {
                self.past.executed.insert((command.client, command.serial, entry.index));
            }
        }
    }

    fn see(&mut self, event: &Event) {
        if let EventKind::Arrived { packet: Packet::Raft(message), .. } = &event.kind {
            self.arrived = Some(message.clone());
            let last = self.before.get(&message.to).map(|server| server.state().log().last_index());
            if let Body::AppendEntries(append) = &message.body
                && last.is_some_and(|last| last < append.prev_log_index)
            {
                self.early.entry(message.to).or_default().push(message.clone());
            }
            self.past.highest_term = self.past.highest_term.max(message.term);
        }
    }

    /// Records what later sentences refer to.
    fn remember(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Explained { server, reason } => self.remember_reason(*server, reason),
            EventKind::Arrived { packet: Packet::Raft(message), .. } => {
                self.remember_message(&message.clone())
            }
            EventKind::Acted(Action::Server(_, ServerAction::WipeDisk)) => self.past.wiped = true,
            // Timers are reset, by hand or because their bounds have changed.
            EventKind::Acted(
                Action::Cluster(ClusterAction::SpreadTimers | ClusterAction::LineUpTimers)
                | Action::Set(Setting::ElectionTimeout(_)),
            ) => {
                // A shorter timeout ends a transfer sooner, too.
                if let EventKind::Acted(Action::Set(Setting::ElectionTimeout(span))) = &event.kind {
                    self.past
                        .transfers
                        .values_mut()
                        .for_each(|(_, timeout)| *timeout = span.max.min(*timeout));
                }
                let servers: Vec<ServerId> = self.before.keys().copied().collect();
                for server in servers {
                    self.hears(server);
                }
            }
            _ => {}
        }
    }

    fn remember_reason(&mut self, server: ServerId, reason: &Reason) {
        match *reason {
            Reason::Started { term, .. } => {
                // A vote that never reached the disk was never given.
                self.past.votes.retain(|(voter, of)| *voter != server || *of <= term);
                self.past.followed.remove(&server);
                self.past.led.insert(server, self.clock(server));
                self.hears(server);
            }
            Reason::GrantedVote { term, pre_vote: false, .. } => {
                self.past.votes.insert((server, term));
                self.hears(server);
            }
            Reason::StartedElection { term, .. } => {
                self.past.votes.insert((server, term));
                self.hears(server);
            }
            Reason::StartedPreVote { .. } => self.hears(server),
            Reason::StartedTransfer { .. } => {
                let longest = self.world.setup().config.election_timeout_max;
                self.past.transfers.insert(server, (self.clock(server), longest));
            }
            Reason::LostQuorum { .. } | Reason::LeftCluster { .. } | Reason::Resigned { .. } => {
                self.hears(server)
            }
            Reason::HigherTerm { .. } if self.before.get(&server).is_some_and(Server::is_leader) => {
                self.hears(server);
            }
            _ => {}
        }
    }

    fn remember_message(&mut self, message: &Message) {
        let Some(running) = self.before.get(&message.to) else { return };
        let current = running.state().current_term() <= message.term;
        match message.body {
            Body::AppendEntries(_) | Body::InstallSnapshot(_)
                if current && !(running.is_leader() && running.state().current_term() == message.term) =>
            {
                self.past.followed.insert(message.to);
                self.past.led.insert(message.to, self.clock(message.to));
                self.hears(message.to);
            }
            _ => {}
        }
    }

    fn hears(&mut self, server: ServerId) {
        self.past.heard.insert(server, self.clock(server));
    }

    fn clock(&self, server: ServerId) -> Time {
        self.world.host(server).map_or(Time::ZERO, |host| host.local_time(self.world.now()))
    }

    /// Updates the servers that the event changed.
    fn forget_message(&mut self, record: &[Event]) {
        self.arrived = None;
        for event in record {
            let server = match &event.kind {
                EventKind::Explained { server, .. }
                | EventKind::Synced { server, .. }
                | EventKind::Wrote { server, .. }
                | EventKind::Acted(Action::Server(server, ServerAction::Crash | ServerAction::CrashSynced)) => {
                    *server
                }
                EventKind::Arrived { packet, .. } => match packet.to() {
                    Endpoint::Server(server) => server,
                    Endpoint::Client(_) => continue,
                },
                _ => continue,
            };
            match self.world.server(server) {
                Some(running) => self.before.insert(server, running.clone()),
                None => self.before.remove(&server),
            };
        }
    }

    /// The AppendEntries that a server may take in this event: the one that arrives, and those it kept.
    pub(crate) fn appends(&self, server: ServerId) -> impl Iterator<Item = &AppendEntries> {
        let term = self.world.server(server).map(|server| server.state().current_term());
        let kept = self.early.get(&server).into_iter().flatten().filter(move |kept| Some(kept.term) == term);
        self.arrived.iter().chain(kept).filter_map(|message| match &message.body {
            Body::AppendEntries(append) => Some(append),
            _ => None,
        })
    }

    pub(crate) fn is_candidate(&self, server: ServerId) -> bool {
        let role = self.before.get(&server).map(Server::role);
        matches!(role, Some(Role::Candidate(candidate)) if !candidate.is_pre_vote())
    }
}
