//! The data of a space–time diagram: the servers' states, the messages and the event markers in a range of time. The range may
//! extend past the cursor.

use std::collections::VecDeque;

use check::Property;
use raft::{
    AppendOutcome, Body, InstallOutcome, LogIndex, Message, Reason, ServerId, Term, Time, VotePurpose,
};
use scenario::Instruction;
use sim::{
    Action, Answer, Ask, BranchId, Endpoint, Event, EventKind, Host, LossCause, MessageId, Moment, Packet,
    Status, World,
};

use crate::destination::Destination;
use crate::{Arrival, Experiment, Landmark, Ran};

/// The data of a space–time diagram, for a range of time on a branch.
///
/// There are two ways to fill the diagram, and both give the same result. [`SpaceTime::cover`] replays the history in a copy of
/// the experiment. [`SpaceTime::note`] appends each new step while the experiment continues past the diagram's end.
///
/// The diagram's size is bounded. Data outside the range is dropped, and if the range itself has too much data, the diagram ends
/// early ([`SpaceTime::is_full`]).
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
    /// Incremented whenever the data changes.
    version: u64,
    second: Option<Box<Experiment>>,
}

/// One server's lane in the diagram: the server's successive states, each with its start time.
pub type Lane = Vec<Stretch>;

/// An interval in which a server's state stayed the same.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Stretch {
    /// When the interval started. It lasts until the next interval in the lane starts.
    pub since: Time,
    /// The server's status.
    pub status: Status,
    /// Whether the server was paused.
    pub is_paused: bool,
    /// The server's current term during the interval.
    pub term: Term,
}

/// A message in the diagram, with its times and its outcome.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Passage {
    /// The ID that the simulation assigned to the message.
    pub id: MessageId,
    /// The sender.
    pub from: Endpoint,
    /// The receiver.
    pub to: Endpoint,
    /// When the message was sent.
    pub sent: Time,
    /// The message's scheduled arrival time, as of the end of the diagram. An action after that point may still delay the message.
    pub due: Time,
    /// Whether the message arrived or was lost. `None` if it was still in flight at the end of the diagram.
    pub end: Option<Ending>,
    /// A summary of the message's content.
    pub what: What,
    /// Whether the message is a heartbeat or the reply to a heartbeat.
    pub is_routine: bool,
    /// The term in the message, or zero for messages to and from clients.
    pub term: Term,
}

/// The outcome of a message: it arrived or was lost.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Ending {
    /// The moment just after the message arrived or was lost.
    pub moment: Moment,
    /// Why the message was lost. `None` if it arrived.
    pub lost: Option<LossCause>,
}

/// A summary of a message's content.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum What {
    /// A vote request, or a pre-vote request.
    AsksForVote {
        /// Whether this is a pre-vote request.
        is_pre: bool,
    },
    /// The answer to a vote request: whether the vote is granted.
    Votes(bool),
    /// AppendEntries, with the number of entries. Zero for a heartbeat.
    Entries(usize),
    /// The answer to AppendEntries: the index up to which the logs match. None if the entries were
    /// rejected.
    Stored(Option<LogIndex>),
    /// One chunk of a snapshot, with the last index that the snapshot covers.
    Snapshot(LogIndex),
    /// The reply to a snapshot chunk.
    Restored(InstallOutcome),
    /// A request to take over leadership.
    TakeOver,
    /// A client request.
    Request(Ask),
    /// An answer to a client.
    Answer(Answer),
}

/// A marker for an event in the diagram.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SpaceTimeMark {
    /// The moment just after the event.
    pub moment: Moment,
    /// The event that is marked.
    pub kind: SpaceTimeMarkKind,
}

/// The kinds of events that get a marker in the diagram.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SpaceTimeMarkKind {
    /// A server started an election in a term.
    Election(ServerId, Term),
    /// A server became leader of a term.
    Leads(ServerId, Term),
    /// A leader committed up to an index.
    Commit(ServerId, LogIndex),
    /// An action of the visitor or the scenario.
    Deed {
        /// The action in the scenario language.
        words: String,
        /// Whether the scenario performed the action, rather than the visitor.
        by_scenario: bool,
    },
    /// A safety property was violated.
    Violation(Property),
}

impl SpaceTime {
    /// The maximum number of messages that the diagram keeps. A step is always added in full, so the last step may take the diagram over
    /// this limit.
    pub const MOST_MESSAGES: usize = 20_000;
    /// The maximum number of event markers to keep.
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

    /// The branch that the diagram shows.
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

    /// Whether the diagram ends before the requested time because there is too much data.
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

    /// A message by its id.
    #[must_use]
    pub fn message(&self, id: MessageId) -> Option<&Passage> {
        self.messages.get(self.index_of(id)?)
    }

    /// If a message had to wait because its receiver was paused, returns the time when the wait began.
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

    /// The event markers, in chronological order.
    pub fn marks(&self) -> impl DoubleEndedIterator<Item = &SpaceTimeMark> {
        self.marks.iter()
    }

    // ── Updates ──

    /// Extends the diagram to cover a range of time on the cursor's branch, but not past the end of the branch. Replays at most
    /// `max_steps` steps per call. Returns true once the diagram is complete.
    pub fn cover(&mut self, experiment: &Experiment, from: Time, until: Time, max_steps: u64) -> bool {
        let end = experiment.end();
        let from = from.min(end.at).max(experiment.history().begins_at().at);
        if self.until.events == end.events {
            self.until.at = end.at;
        }
        let is_other = self.branch != experiment.branch().id() || end.events < self.until.events;
        if is_other || from < self.from || self.until.at < from {
            let anew = SpaceTime { version: self.version + 1, ..SpaceTime::new(experiment, from, until) };
            // Keep the existing diagram if extending it takes fewer steps than building a new diagram.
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

    /// Appends the experiment's latest step to the diagram.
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

    /// Whether the event is the arrival of a heartbeat or of a heartbeat's reply.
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

    /// Updates a message's due time after an action has delayed it, held it or delivered it early.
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

    /// Drops the data from before the requested range. Returns false if the diagram is still nearly full afterwards.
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
    /// Moves the cursor to a nearby moment at or before `time`. This is faster than a full seek, because the steps between that moment and
    /// `time` aren't replayed.
    fn jump_near(&mut self, time: Time) {
        self.set_out(Destination::Time(time)).expect("a time is on the same branch");
        self.pending_seek = None;
    }

    /// Whether this copy of the experiment can be reused to extend the diagram up to the time `until`. The copy's cursor must be at
    /// `moment` or on its way there, and the copy's recorded history must reach `until`.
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

    /// Creates the record of a message that is already in flight.
    fn flying(id: MessageId, flight: &sim::Flight) -> Passage {
        Passage::new(id, &flight.packet, flight.sent, flight.arrives)
    }

    /// Whether the message was in flight at `time`.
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
            Packet::Request { ask, .. } => What::Request(*ask),
            Packet::Answer { answer, .. } => What::Answer(*answer),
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
            Body::InstallSnapshot(request) => What::Snapshot(request.meta.last_included_index),
            Body::InstallSnapshotReply(reply) => What::Restored(reply.outcome),
            Body::TimeoutNow => What::TakeOver,
        }
    }
}
