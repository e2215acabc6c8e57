//! The data of a space–time diagram: server states, messages and marks in a range of time, including the
//! time ahead of the cursor.

use std::collections::VecDeque;

use check::Property;
use raft::{
    AppendOutcome, Body, InstallOutcome, LogIndex, Message, Reason, ServerId, Term, Time, VotePurpose,
};
use scenario::Instruction;
use sim::{
    Action, Answer, BranchId, Endpoint, Event, EventKind, Host, LossCause, MessageId, Moment, Packet, Status,
    World,
};

use crate::destination::Destination;
use crate::{Arrival, Experiment, Landmark, Ran};

/// The data of a space–time diagram, for a range of time on a branch.
///
/// A second cursor replays the history to build it ([`SpaceTime::cover`]). While the experiment continues from
/// its end, it appends new steps ([`SpaceTime::note`]). Both give the same result. Its size is bounded: data
/// outside the range is dropped, and if the range has too much data, the diagram ends early
/// ([`SpaceTime::is_full`]).
#[derive(Debug)]
pub struct SpaceTime {
    branch: BranchId,
    wanted: (Time, Time),
    from: Time,
    until: Moment,
    lanes: Vec<Lane>,
    messages: VecDeque<Passage>,
    marks: VecDeque<SpaceTimeMark>,
    is_full: bool,
    /// The number of changes.
    version: u64,
    second: Option<Box<Experiment>>,
}

/// A server's states, each with the time it started.
pub type Lane = Vec<Stretch>;

/// An interval in which a server's state stayed the same.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Stretch {
    /// When it started. It lasts until the next one.
    pub since: Time,
    /// The server's status.
    pub status: Status,
    /// Whether it was paused.
    pub is_paused: bool,
    /// Its term.
    pub term: Term,
}

/// A message in the diagram, with its times and its outcome.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Passage {
    /// Its id.
    pub id: MessageId,
    /// The sender.
    pub from: Endpoint,
    /// The receiver.
    pub to: Endpoint,
    /// When it was sent.
    pub sent: Time,
    /// When it was due to arrive, as far as known. It may have been delayed later.
    pub due: Time,
    /// Its outcome. None if it was still in flight at the end of the diagram.
    pub end: Option<Ending>,
    /// Its content.
    pub what: What,
    /// Whether it is routine: a heartbeat or its answer.
    pub is_routine: bool,
    /// Its term, or zero for client messages.
    pub term: Term,
}

/// The outcome of a message: it arrived or was lost.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Ending {
    /// The moment after it.
    pub moment: Moment,
    /// Why it was lost. None if it arrived.
    pub lost: Option<LossCause>,
}

/// A summary of a message's content.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum What {
    /// A vote request, or a pre-vote request.
    AsksForVote {
        /// Whether it is a pre-vote.
        is_pre: bool,
    },
    /// The answer to a vote request: whether the vote is granted.
    Votes(bool),
    /// AppendEntries, with the number of entries. Zero for a heartbeat.
    Entries(usize),
    /// The answer to AppendEntries: the index up to which the logs match. None if the entries were
    /// rejected.
    Stored(Option<LogIndex>),
    /// A part of a snapshot.
    Snapshot,
    /// The answer to a part of a snapshot: the index that it covers. None if it is incomplete.
    Restored(Option<LogIndex>),
    /// A request to take over leadership.
    TakeOver,
    /// A client request.
    Request,
    /// An answer to a client: whether the request took effect.
    Answer(bool),
}

/// A marker for an event in the diagram.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SpaceTimeMark {
    /// The moment after it.
    pub moment: Moment,
    /// The kind of mark.
    pub kind: SpaceTimeMarkKind,
}

/// The kind of a mark.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SpaceTimeMarkKind {
    /// A server started an election in a term.
    Election(ServerId, Term),
    /// A server became leader of a term.
    Leads(ServerId, Term),
    /// A leader committed up to an index.
    Commit(ServerId, LogIndex),
    /// An action.
    Deed {
        /// The action in the scenario language.
        words: String,
        /// Whether it is part of the scenario.
        by_scenario: bool,
    },
    /// A property was broken.
    Violation(Property),
}

impl SpaceTime {
    /// The maximum number of messages to keep, plus those of one more step.
    pub const MOST_MESSAGES: usize = 20_000;
    /// The maximum number of marks to keep.
    pub const MOST_MARKS: usize = 4_000;

    /// Creates an empty diagram of the cursor's branch. [`SpaceTime::cover`] fills it.
    #[must_use]
    pub fn new(experiment: &Experiment, from: Time, until: Time) -> SpaceTime {
        let branch = experiment.branch().id();
        let mut second = experiment.beside(branch).expect("the cursor is on it");
        second.jump_near(from);
        let world = second.world();
        let lane = |host: &Host| vec![Stretch::of(host, world.now())];
        SpaceTime {
            branch,
            wanted: (from, until),
            from: world.now(),
            until: Moment::of(world),
            lanes: world.hosts().iter().map(lane).collect(),
            messages: world.flights().map(|(id, flight)| Passage::flying(id, flight)).collect(),
            marks: VecDeque::new(),
            is_full: false,
            version: 0,
            second: Some(Box::new(second)),
        }
    }

    // ── Accessors ──

    /// Its branch.
    #[must_use]
    pub fn branch(&self) -> BranchId {
        self.branch
    }

    /// The start of the range.
    #[must_use]
    pub fn from(&self) -> Time {
        self.from
    }

    /// The end of the range.
    #[must_use]
    pub fn until(&self) -> Moment {
        self.until
    }

    /// Whether it ends early because there is too much data.
    #[must_use]
    pub fn is_full(&self) -> bool {
        self.is_full
    }

    /// A number that changes with every change of the data.
    #[must_use]
    pub fn version(&self) -> u64 {
        self.version
    }

    /// The states of each server, S1 first.
    #[must_use]
    pub fn lanes(&self) -> &[Lane] {
        &self.lanes
    }

    /// All messages in flight at any time in the range, in the order in which they were sent.
    pub fn messages(&self) -> impl DoubleEndedIterator<Item = &Passage> + ExactSizeIterator {
        self.messages.iter()
    }

    /// The messages sent since a time, in order, possibly with some earlier ones.
    pub fn messages_since(&self, time: Time) -> impl DoubleEndedIterator<Item = &Passage> {
        self.messages.range(self.messages.partition_point(|message| message.sent < time)..)
    }

    /// A message by its id.
    #[must_use]
    pub fn message(&self, id: MessageId) -> Option<&Passage> {
        self.messages.get(self.index_of(id)?)
    }

    /// When a message arrived at its paused receiver, if it had to wait there.
    #[must_use]
    pub fn waits_since(&self, message: &Passage) -> Option<Time> {
        let Endpoint::Server(server) = message.to else {
            return None;
        };
        let until = message.end.map_or(self.until.at, |end| end.moment.at);
        let lane = self.lanes.get(usize::from(server.number()) - 1)?;
        let then = lane.partition_point(|stretch| stretch.since <= message.due).checked_sub(1)?;
        (message.due < until && lane.get(then)?.is_paused).then_some(message.due)
    }

    /// The marks, by time.
    pub fn marks(&self) -> impl DoubleEndedIterator<Item = &SpaceTimeMark> {
        self.marks.iter()
    }

    // ── Updates ──

    /// Extends the diagram to a range of time on the cursor's branch, as far as the branch goes, in at most
    /// `max_steps` steps. True once it is complete.
    pub fn cover(&mut self, experiment: &Experiment, from: Time, until: Time, max_steps: u64) -> bool {
        let end = experiment.end();
        let from = from.min(end.at).max(experiment.history().begins_at().at);
        if self.until.events == end.events {
            self.until.at = end.at;
        }
        let is_other = self.branch != experiment.branch().id() || end.events < self.until.events;
        if is_other || from < self.from || self.until.at < from {
            let anew = SpaceTime { version: self.version + 1, ..SpaceTime::new(experiment, from, until) };
            // Continuing can take fewer steps than starting again.
            if is_other || from < self.from || self.until < anew.until {
                *self = anew;
            }
        }
        self.wanted = (from, until);
        let until = until.min(end.at);
        if self.until == end || until < self.until.at || (self.is_full && !self.make_room()) {
            return true;
        }
        self.replay(experiment, until, max_steps)
    }

    /// Appends the experiment's latest step, if it directly follows the end of the diagram.
    pub fn note(&mut self, experiment: &Experiment) {
        let is_next = experiment.moment().events == self.until.events + 1;
        if is_next && experiment.branch().id() == self.branch && !self.is_full {
            self.second = None;
            self.add_step(experiment);
        }
    }

    fn replay(&mut self, experiment: &Experiment, until: Time, max_steps: u64) -> bool {
        let mut second = match self.second.take() {
            Some(second) if second.can_replay(self.until, until) => second,
            _ => {
                let mut second = experiment.beside(self.branch).expect("the cursor is on it");
                second.set_out(Destination::Moment(self.until)).expect("a moment is on the same branch");
                Box::new(second)
            }
        };
        if second.go_on(max_steps) == Arrival::Underway {
            self.second = Some(second);
            return false;
        }
        let end = second.end();
        let is_over = |at: &Experiment| end.events <= at.moment().events;
        let ran = if is_over(&second) {
            Ran::Stopped
        } else {
            second.run(until, max_steps, |at| {
                self.add_step(at);
                self.is_full || is_over(at)
            })
        };
        match ran {
            Ran::Through => self.until.at = second.moment().at,
            Ran::Stopped if !self.is_full => self.until.at = end.at,
            _ => {}
        }
        self.second = Some(second);
        ran != Ran::OutOfSteps
    }

    /// Adds a step.
    fn add_step(&mut self, experiment: &Experiment) {
        let (world, moment) = (experiment.world(), experiment.moment());
        if moment.events == self.until.events {
            return;
        }
        self.until = moment;
        self.version += 1;
        let happened = experiment.happened();
        let answers_routine = happened.first().is_some_and(|event| self.is_routine(event));
        for event in happened {
            self.add_event(event, moment, world, answers_routine);
        }
        self.add_action_and_violation(experiment, happened.first(), moment);
        self.update_lanes(world);
        if Self::MOST_MESSAGES <= self.messages.len() || Self::MOST_MARKS <= self.marks.len() {
            self.is_full = !self.make_room();
        }
    }

    fn add_event(&mut self, event: &Event, moment: Moment, world: &World, answers_routine: bool) {
        match &event.kind {
            EventKind::Sent { id, packet, .. } => {
                let due = world.flight(*id).map_or(event.at, |flight| flight.arrives);
                let mut message = Passage::new(*id, packet, event.at, due);
                message.is_routine |= answers_routine && matches!(message.what, What::Stored(Some(_)));
                self.messages.push_back(message);
            }
            EventKind::Acted(Action::Message(id, _)) | EventKind::Intercepted { id, .. } => {
                self.update_due(*id, world);
            }
            EventKind::Arrived { id, .. } => self.end(*id, Ending { moment, lost: None }),
            EventKind::Lost { id, cause, .. } => self.end(*id, Ending { moment, lost: Some(*cause) }),
            EventKind::Explained { server, reason } => {
                let kind = match *reason {
                    Reason::StartedElection { term, .. } => SpaceTimeMarkKind::Election(*server, term),
                    Reason::BecameLeader { term, .. } => SpaceTimeMarkKind::Leads(*server, term),
                    Reason::Committed { index, .. } => SpaceTimeMarkKind::Commit(*server, index),
                    _ => return,
                };
                self.marks.push_back(SpaceTimeMark { moment, kind });
            }
            _ => {}
        }
    }

    /// Whether a heartbeat has arrived.
    fn is_routine(&self, event: &Event) -> bool {
        let EventKind::Arrived { id, .. } = event.kind else {
            return false;
        };
        self.message(id).is_some_and(|message| message.is_routine)
    }

    fn add_action_and_violation(&mut self, experiment: &Experiment, first: Option<&Event>, moment: Moment) {
        let landmarks = experiment.watch().landmarks();
        if let Some(Event { kind: EventKind::Acted(action), .. }) = first {
            let by_scenario = landmarks.last(Landmark::Action) != Some(moment);
            let words = Instruction::from(action).to_string();
            self.marks
                .push_back(SpaceTimeMark { moment, kind: SpaceTimeMarkKind::Deed { words, by_scenario } });
        }
        if landmarks.last(Landmark::Violation) == Some(moment)
            && let Some(verdict) = experiment.judges().violations().last()
        {
            self.marks
                .push_back(SpaceTimeMark { moment, kind: SpaceTimeMarkKind::Violation(verdict.property) });
        }
    }

    fn update_lanes(&mut self, world: &World) {
        for (index, host) in world.hosts().iter().enumerate() {
            let now = Stretch::of(host, world.now());
            match self.lanes.get_mut(index) {
                Some(lane) if lane.last().is_some_and(|last| now.is_like(last)) => {}
                Some(lane) => lane.push(now),
                None => self.lanes.push(vec![now]),
            }
        }
    }

    /// Updates a message's due time after an action has delayed, held or hurried it.
    fn update_due(&mut self, id: MessageId, world: &World) {
        let due = world.flight(id).map(|flight| flight.arrives);
        if let (Some(due), Some(index)) = (due, self.index_of(id)) {
            self.messages[index].due = due;
        }
    }

    fn end(&mut self, id: MessageId, ending: Ending) {
        if let Some(message) = self.index_of(id).and_then(|index| self.messages.get_mut(index)) {
            message.end = Some(ending);
        }
    }

    fn index_of(&self, id: MessageId) -> Option<usize> {
        self.messages.binary_search_by_key(&id, |message| message.id).ok()
    }

    /// Drops data outside the range. False if that frees too little to be worth it.
    fn make_room(&mut self) -> bool {
        let from = self.wanted.0.min(self.until.at);
        if self.from < from {
            self.messages.retain(|message| message.end.is_none_or(|end| from <= end.moment.at));
            self.marks.retain(|mark| from <= mark.moment.at);
            for lane in &mut self.lanes {
                let ended = lane.partition_point(|stretch| stretch.since <= from).saturating_sub(1);
                lane.drain(..ended);
            }
            self.from = from;
            self.version += 1;
        }
        let has_room = self.messages.len() <= Self::MOST_MESSAGES / 8 * 7
            && self.marks.len() <= Self::MOST_MARKS / 8 * 7;
        self.is_full &= !has_room;
        has_room
    }
}

impl Experiment {
    /// Goes to a nearby moment at or before a time.
    fn jump_near(&mut self, time: Time) {
        self.set_out(Destination::Time(time)).expect("a time is on the same branch");
        self.pending_seek = None;
    }

    /// Whether the second cursor is at a moment, or on its way there, with the data up to a time.
    fn can_replay(&self, moment: Moment, until: Time) -> bool {
        let is_there = self.pending_seek.is_some() || self.moment().events == moment.events;
        is_there && until <= self.end().at && self.moment().events < self.end().events
    }
}

impl Stretch {
    fn of(host: &Host, since: Time) -> Stretch {
        Stretch { since, status: host.status(), is_paused: host.is_paused(), term: host.term() }
    }

    fn is_like(&self, other: &Stretch) -> bool {
        (self.status, self.is_paused, self.term) == (other.status, other.is_paused, other.term)
    }
}

impl Passage {
    fn new(id: MessageId, packet: &Packet, sent: Time, due: Time) -> Passage {
        let what = What::of(packet);
        let term = match packet {
            Packet::Raft(message) => message.term,
            Packet::Request { .. } | Packet::Answer { .. } => Term::ZERO,
        };
        Passage {
            id,
            from: packet.from(),
            to: packet.to(),
            sent,
            due,
            end: None,
            what,
            is_routine: what == What::Entries(0),
            term,
        }
    }

    /// A message in flight.
    fn flying(id: MessageId, flight: &sim::Flight) -> Passage {
        Passage::new(id, &flight.packet, flight.sent, flight.arrives)
    }

    /// Whether it was in flight at a time.
    #[must_use]
    pub fn is_flying_at(&self, time: Time) -> bool {
        self.sent <= time && self.end.is_none_or(|end| time < end.moment.at)
    }
}

impl What {
    /// The summary of a packet's content.
    #[must_use]
    pub fn of(packet: &Packet) -> What {
        match packet {
            Packet::Raft(message) => What::of_message(message),
            Packet::Request { .. } => What::Request,
            Packet::Answer { answer, .. } => {
                What::Answer(matches!(answer, Answer::Done { .. } | Answer::SessionOpened { .. }))
            }
        }
    }

    fn of_message(message: &Message) -> What {
        match &message.body {
            Body::RequestVote(request) => {
                What::AsksForVote { is_pre: request.purpose == VotePurpose::PreVote }
            }
            Body::RequestVoteReply(reply) => What::Votes(reply.vote_granted),
            Body::AppendEntries(request) => What::Entries(request.entries.len()),
            Body::AppendEntriesReply(reply) => What::Stored(match reply.outcome {
                AppendOutcome::Matches { match_index } => Some(match_index),
                AppendOutcome::Mismatch { .. } | AppendOutcome::StaleTerm => None,
            }),
            Body::InstallSnapshot(_) => What::Snapshot,
            Body::InstallSnapshotReply(reply) => What::Restored(match reply.outcome {
                InstallOutcome::Covers { match_index } => Some(match_index),
                InstallOutcome::Wants { .. } | InstallOutcome::StaleTerm => None,
            }),
            Body::TimeoutNow => What::TakeOver,
        }
    }
}
