//! Records everything that happens between the steps of a figure, in order, and decides which messages are relevant. A message is relevant
//! if it changes something or belongs to an episode (a group of related events, such as an election or a write).

use std::collections::BTreeMap;

use player::account::{Account, KeyMoment, Milestone};
use player::servers::is_any_cut;
use player::traffic::{is_heartbeat, is_routine};
use raft::{AppendOutcome, Body, LogIndex, Message, Reason, Term};
use sim::{Action, ClusterAction, Endpoint, EventKind, LinkAction, MessageId, Packet, Status};

use super::{DiagramStep, Roles, words};
use crate::features::prelude::*;

pub(super) struct Record {
    pub(super) marks: Vec<Mark>,
    pub(super) trips: Vec<Trip>,
    /// For each message in flight, its index in `trips`.
    under_way: BTreeMap<MessageId, usize>,
    /// The indexes in `trips` of the requests that have arrived but have no reply yet.
    unanswered: Vec<usize>,
    roles: Roles,
    paused: ServerSet,
}

/// A recorded event, with the roles of the servers after the event.
pub(super) struct Mark {
    pub(super) what: What,
    pub(super) roles: Roles,
}

pub(super) enum What {
    /// The message with this index in `trips` is sent.
    Sent(usize),
    /// The message with this index in `trips` arrives or is lost.
    Ended(usize),
    Note {
        server: ServerId,
        kind: NoteKind,
        words: String,
    },
    Network(String),
    /// A client begins an operation.
    Call,
    Step,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum NoteKind {
    /// A crash, a restart, or the start or the end of a pause.
    Fault,
    Candidacy(Term),
    Win(Term),
    Other,
}

/// One message, from when it is sent until it arrives or is lost.
pub(super) struct Trip {
    pub(super) packet: Packet,
    pub(super) words: String,
    /// Whether the message was already in flight at the first step.
    pub(super) is_from_before: bool,
    sent_at: Time,
    /// Whether a link was cut or healed while the message was in flight.
    has_seen_network_change: bool,
    /// Whether the message arrived or was lost. `None` if it is still in flight when the figure ends.
    pub(super) end: Option<End>,
    /// Whether the message arrives exactly at the moment of one of the figure's steps. If so, that step's caption is about this message.
    pub(super) ends_at_step: bool,
    /// For a reply, the index in `trips` of the request that it answers.
    pub(super) request: Option<usize>,
    pub(super) is_heartbeat: bool,
    /// Whether the message is relevant enough to draw: it changes something, or is part of an activity such as an election or a write. If a
    /// request matters, its reply usually matters too.
    pub(super) matters: bool,
    /// Whether the diagram needs two rows for the message: one where it is sent, and one where it arrives or is lost. This is true if the
    /// message is slow. It is also true if a fault, a timeout or an election win happens while the message is in flight.
    pub(super) is_late: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum End {
    Arrives,
    Lost,
}

impl Record {
    /// Replays and records the run. `player` must be at the moment of the first step.
    pub(super) fn of(player: &Player, steps: &[DiagramStep]) -> Record {
        let mut run = player.run.clone();
        let mut record = Record {
            marks: Vec::new(),
            trips: Vec::new(),
            under_way: BTreeMap::new(),
            unanswered: Vec::new(),
            roles: roles_in(run.world()),
            paused: run.world().servers_where(&Host::is_paused),
        };
        if is_any_cut(run.world()) {
            record.mark(What::Network(words::network(run.world())));
        }
        record.begin_with_flights(&run);
        for step in steps {
            let first_trip = record.trips.len();
            while run.moment().events < step.moment.events && run.step() {
                record.observe(&run, step.moment);
            }
            if step.needs_heartbeats {
                record.keep_latest_heartbeats(first_trip);
            }
            record.mark(What::Step);
        }
        record
    }

    fn mark(&mut self, what: What) {
        self.marks.push(Mark { what, roles: self.roles.clone() });
    }

    /// Adds the messages that are already in flight at the figure's first step. These messages are only marked as worth drawing if an
    /// `Episode`, such as an election or a write, is in progress.
    fn begin_with_flights(&mut self, run: &Experiment) {
        let has_episode =
            Account::of(run).is_some_and(|account| account.open_episodes().any(|one| !one.is_by_page()));
        for (id, flight) in run.world().flights() {
            let index = self.add_trip(id, &flight.packet, run);
            let trip = &mut self.trips[index];
            trip.is_from_before = true;
            trip.matters = has_episode && !is_routine(&flight.packet, run.world());
        }
    }

    /// Records the events of the latest simulation step.
    fn observe(&mut self, run: &Experiment, next_step: Moment) {
        let world = run.world();
        let mut arrival = None;
        for event in run.happened() {
            if let EventKind::Arrived { id, .. } = event.kind {
                arrival = self.end_trip(id, End::Arrives, world);
            }
        }
        let marks = self.marks.len();
        let has_new_roles = self.note_roles(world);
        run.happened().iter().for_each(|event| self.note_event(&event.kind, world));
        let has_effect = has_new_roles || marks < self.marks.len();
        let is_at_step = run.moment().events == next_step.events;
        let applies = run.happened().iter().any(|event| matches!(event.kind, EventKind::Applied { .. }));
        if let Some(trip) = arrival {
            self.trips[trip].ends_at_step = is_at_step;
            if has_effect || is_at_step && applies {
                self.keep(trip);
            }
        }
        for event in run.happened() {
            match &event.kind {
                // Usually the diagram needs no note that a server has stored entries, because the server's reply shows it. But if a step of
                // the figure is at this moment, the reply is only drawn after that step's caption, so add a note.
                &EventKind::Explained { server, reason: Reason::AppendedEntries { first, last, .. } }
                    if is_at_step =>
                {
                    let words = tr!("stores {}", scenario::entry_range(first, last));
                    self.mark(What::Note { server, kind: NoteKind::Other, words });
                }
                EventKind::Sent { id, packet, .. } => self.send(*id, packet, run),
                EventKind::Lost { id, .. } => _ = self.end_trip(*id, End::Lost, world),
                _ => {}
            }
        }
    }

    /// Marks the message at index `trip` as worth drawing. If the message is a reply, also marks its request.
    fn keep(&mut self, trip: usize) {
        self.trips[trip].matters = true;
        if let Some(request) = self.trips[trip].request {
            self.trips[request].matters = true;
        }
    }

    /// Marks the latest heartbeat on each link as relevant. Only considers the messages in `trips` from index `first` onward.
    fn keep_latest_heartbeats(&mut self, first: usize) {
        let mut links = Vec::new();
        for trip in self.trips[first..].iter_mut().rev().filter(|trip| trip.is_heartbeat) {
            let link = (trip.packet.from(), trip.packet.to());
            if !links.contains(&link) {
                links.push(link);
                trip.matters = true;
            }
        }
    }

    fn add_trip(&mut self, id: MessageId, packet: &Packet, run: &Experiment) -> usize {
        let index = self.trips.len();
        self.under_way.insert(id, index);
        self.trips.push(Trip {
            packet: packet.clone(),
            words: words::message(packet, run),
            is_from_before: false,
            sent_at: run.world().now(),
            has_seen_network_change: false,
            end: None,
            ends_at_step: false,
            request: None,
            is_heartbeat: is_heartbeat(packet),
            matters: false,
            is_late: false,
        });
        index
    }

    fn send(&mut self, id: MessageId, packet: &Packet, run: &Experiment) {
        let index = self.add_trip(id, packet, run);
        self.mark(What::Sent(index));
        let Packet::Raft(message) = packet else { return self.keep(index) };
        if is_reply(packet) {
            self.trips[index].request = self.take_request(message);
        }
        let matters = match &message.body {
            // Heartbeats matter during a read, because the leader uses them to confirm that it is still the leader (§8).
            Body::AppendEntries(request) => !request.entries.is_empty() || has_open_read(message.from, run),
            Body::AppendEntriesReply(reply) if matches!(reply.outcome, AppendOutcome::Matches { .. }) => {
                let answers_story =
                    self.trips[index].request.is_some_and(|request| self.trips[request].matters);
                answers_story && (!is_routine(packet, run.world()) || has_open_read(message.to, run))
            }
            _ => true,
        };
        if matters {
            self.keep(index);
        }
    }

    /// Finds the request that a reply answers, and removes it from `unanswered`. A follower confirms entries in the order in which they
    /// arrived, so a confirmation answers the oldest matching request. Other replies, such as refusals, are sent immediately, so they
    /// answer the newest matching request.
    fn take_request(&mut self, reply: &Message) -> Option<usize> {
        let fits = |trip: &usize| {
            let Packet::Raft(request) = &self.trips[*trip].packet else { return false };
            (request.from, request.to) == (reply.to, reply.from) && is_answered_by(&request.body, &reply.body)
        };
        let place = if matched(&reply.body).is_some() {
            self.unanswered.iter().position(fits)
        } else {
            self.unanswered.iter().rposition(fits)
        };
        Some(self.unanswered.remove(place?))
    }

    fn end_trip(&mut self, id: MessageId, end: End, world: &World) -> Option<usize> {
        /// Servers never answer some requests, so `unanswered` would grow forever. Above this length, the oldest request is dropped.
        const MAX_UNANSWERED: usize = 200;
        let index = self.under_way.remove(&id)?;
        let trip = &mut self.trips[index];
        trip.end = Some(end);
        trip.is_late |=
            world.now().since(trip.sent_at).as_micros() > 2 * world.setup().latency.max.as_micros();
        trip.is_late |= end == End::Lost && trip.has_seen_network_change;
        if end == End::Arrives && trip.packet.client().is_none() && !is_reply(&trip.packet) {
            self.unanswered.push(index);
        }
        if self.unanswered.len() > MAX_UNANSWERED {
            self.unanswered.remove(0);
        }
        self.mark(What::Ended(index));
        Some(index)
    }

    /// Adds notes for the servers whose status has changed. Returns whether any server has a new role or term, or has paused or resumed.
    fn note_roles(&mut self, world: &World) -> bool {
        let roles = roles_in(world);
        let paused = world.servers_where(&Host::is_paused);
        let were_paused = std::mem::replace(&mut self.paused, paused);
        if roles == self.roles && paused == were_paused {
            return false;
        }
        let before = std::mem::replace(&mut self.roles, roles);
        for (host, (old_status, old_term)) in world.hosts().iter().zip(before.iter().copied()) {
            let term = host.term();
            let (kind, words) = match (old_status, host.status()) {
                (Status::Crashed, Status::Crashed) => continue,
                (_, Status::Crashed) => (NoteKind::Fault, tr!("✕ crashes")),
                (Status::Crashed, _) => (NoteKind::Fault, tr!("restarts")),
                _ if host.is_paused() != were_paused.contains(host.id()) => {
                    (NoteKind::Fault, if host.is_paused() { tr!("pauses") } else { tr!("resumes") })
                }
                unchanged if unchanged == (old_status, old_status) && term == old_term => continue,
                (_, Status::Leader) => (NoteKind::Win(term), tr!("★ leader of term {term}")),
                (_, Status::Candidate) => (NoteKind::Candidacy(term), tr!("candidate in term {term}")),
                (Status::Leader, Status::Follower) => (NoteKind::Other, tr!("steps down")),
                (_, Status::Follower) => continue,
            };
            if kind != NoteKind::Other {
                self.overtake(host.id());
            }
            self.mark(What::Note { server: host.id(), kind, words });
        }
        true
    }

    /// Sets `is_late` on the in-flight requests to `server` and on the in-flight replies from `server`, so that each gets two rows.
    /// Normally, a request is drawn only where it is sent, and a reply only where it arrives. That would be misleading if `server` has a
    /// fault, times out or wins an election while the message is in flight.
    fn overtake(&mut self, server: ServerId) {
        for index in self.under_way.values() {
            let trip = &mut self.trips[*index];
            let far_end = if is_reply(&trip.packet) { trip.packet.from() } else { trip.packet.to() };
            trip.is_late |= far_end == Endpoint::Server(server);
        }
    }

    fn note_event(&mut self, event: &EventKind, world: &World) {
        match *event {
            EventKind::Explained { server, reason } => {
                let words = match reason {
                    Reason::Committed { index, .. } => tr!("commits entry {index}"),
                    Reason::DeletedConflict { from, last, .. } => {
                        tr!("deletes {}", scenario::entry_range(from, last))
                    }
                    _ => return,
                };
                self.mark(What::Note { server, kind: NoteKind::Other, words });
            }
            EventKind::Called { .. } => self.mark(What::Call),
            EventKind::Acted(
                Action::Cluster(ClusterAction::Partition(_))
                | Action::Links(_, LinkAction::Cut | LinkAction::Heal),
            ) => {
                // After several consecutive network changes, only the final state is recorded.
                self.marks.pop_if(|last| matches!(last.what, What::Network(_)));
                self.mark(What::Network(words::network(world)));
                self.under_way.values().for_each(|index| self.trips[*index].has_seen_network_change = true);
            }
            _ => {}
        }
    }
}

fn roles_in(world: &World) -> Roles {
    world.hosts().iter().map(|host| (host.status(), host.term())).collect()
}

/// Whether a server has begun a read, and must still confirm that it leads.
fn has_open_read(server: ServerId, run: &Experiment) -> bool {
    let has_begun = |key: &KeyMoment| matches!(key.milestone, Milestone::Decided { server: reader, reason: Reason::BeganRead { .. } } if reader == server);
    let mut open = Account::of(run).into_iter().flat_map(Account::open_episodes);
    open.any(|episode| {
        episode.request().is_some_and(|request| request.confirmation.is_none())
            && episode.key_moments.iter().any(has_begun)
    })
}

/// Whether the packet is a reply, either to a server or to a client.
pub(super) fn is_reply(packet: &Packet) -> bool {
    let Packet::Raft(message) = packet else { return matches!(packet, Packet::Answer { .. }) };
    matches!(
        message.body,
        Body::RequestVoteReply(_) | Body::AppendEntriesReply(_) | Body::InstallSnapshotReply(_)
    )
}

/// The last entry that a successful AppendEntries reply confirms.
fn matched(reply: &Body) -> Option<LogIndex> {
    let Body::AppendEntriesReply(reply) = reply else { return None };
    if let AppendOutcome::Matches { match_index } = reply.outcome { Some(match_index) } else { None }
}

fn is_answered_by(request: &Body, reply: &Body) -> bool {
    match (request, reply) {
        (Body::AppendEntries(request), Body::AppendEntriesReply(_)) => {
            let last = request.entries.last().map_or(request.prev_log_index, |entry| entry.index);
            matched(reply).is_none_or(|matched| matched == last)
        }
        (Body::RequestVote(_), Body::RequestVoteReply(_))
        | (Body::InstallSnapshot(_), Body::InstallSnapshotReply(_)) => true,
        _ => false,
    }
}
