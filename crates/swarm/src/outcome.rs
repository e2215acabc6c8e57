//! The outcome of a run, with everything needed to repeat it.

use check::{Property, Verdict};
use raft::{Body, Duration, Message, ServerId, Time, VotePurpose};
use sim::{Action, Endpoint, Flight, MessageId, Packet, ServerAction, Setup, World};

/// The outcome of a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TrialOutcome {
    /// The initial setup of the world.
    pub setup: Setup,
    /// The actions in order.
    pub deeds: Vec<Deed>,
    /// The number of actions that are faults or load. The remaining ones repair everything and send requests.
    pub faults: usize,
    /// When everything was repaired, if the run got that far.
    pub healed: Option<Time>,
    /// How long after the repair a client got an answer, if it did.
    pub recovered_in: Option<Duration>,
    /// The time limit for that answer.
    pub patience: Duration,
    /// All violated properties.
    pub broken: Vec<Property>,
    /// What was not checked.
    pub gaps: Vec<check::Gap>,
    /// [`Plan::until_harm`](crate::Plan::until_harm).
    pub until_harm: bool,
    /// The first failure, which ends the run.
    pub failure: Option<TrialFailure>,
    /// The world's fingerprint at the end.
    pub digest: u64,
    /// The number of events at the end.
    pub events: u64,
    /// The time at the end.
    pub end: Time,
}

/// How a run failed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TrialFailure {
    /// A property was violated.
    Violation(Verdict),
    /// No client got an answer after everything was repaired.
    Stuck {
        /// How long the client waited.
        waited: Duration,
    },
    /// A leader transfers leadership to a server that can't lead, and accepts no commands meanwhile.
    WaitsInVain {
        /// The leader.
        leader: ServerId,
        /// The target, which is not a voter.
        to: ServerId,
    },
    /// A member did not receive the committed entries after everything was repaired.
    LeftBehind {
        /// The member.
        server: ServerId,
        /// How long the run waited.
        waited: Duration,
    },
    /// A server started an election because of a reply to an earlier Pre-Vote (thesis 9.6).
    LatePreVote {
        /// The server.
        candidate: ServerId,
        /// The voter that did not reply to the latest Pre-Vote.
        voter: ServerId,
    },
    /// Servers of another implementation broke a rule or a guarantee.
    Guests {
        /// The broken rule or guarantee, which identifies the failure.
        rule: &'static str,
        /// The error message.
        told: String,
    },
}

/// An action with its time, as it was applied during a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Deed {
    /// The number of events before it.
    pub events: u64,
    /// The time.
    pub at: Time,
    /// The action.
    pub action: Action,
    /// For an action on a message, describes the message in a way that still works if earlier actions change.
    pub(crate) selector: Option<MessageSelector>,
}

/// Identifies a message in flight by its position among those with the same sender, receiver and kind.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct MessageSelector {
    from: Endpoint,
    to: Endpoint,
    kind: u8,
    index: usize,
}

impl TrialOutcome {
    /// The actions, each with the number of events before it and its time. Applied to the same setup at the
    /// same moments, they produce the same digest.
    #[must_use]
    pub fn exact(&self) -> Vec<(u64, Time, Action)> {
        self.deeds.iter().map(|deed| (deed.events, deed.at, deed.action.clone())).collect()
    }
}

impl TrialFailure {
    /// The violated property, or none if the run failed in another way.
    #[must_use]
    pub fn property(&self) -> Option<Property> {
        match self {
            TrialFailure::Violation(verdict) => Some(verdict.property),
            _ => None,
        }
    }

    /// The name of the failure. For a violated property, this is its name in scenarios.
    #[must_use]
    pub fn name(&self) -> &'static str {
        match self {
            TrialFailure::Violation(verdict) => verdict.property.id(),
            TrialFailure::Stuck { .. } | TrialFailure::WaitsInVain { .. } => "progress",
            TrialFailure::LeftBehind { .. } => "catching-up",
            TrialFailure::LatePreVote { .. } => "pre-vote",
            TrialFailure::Guests { rule, .. } => rule,
        }
    }
}

impl Deed {
    /// Describes an action that is about to be applied.
    pub(crate) fn now(world: &World, action: Action) -> Deed {
        let selector = message(&action).and_then(|id| MessageSelector::of(world, id));
        Deed { events: world.events(), at: world.now(), action, selector }
    }

    /// Maps the action to another world. Returns none if that world has no such message.
    pub(crate) fn in_world(&self, world: &World) -> Option<Action> {
        let Some(selector) = self.selector else {
            return Some(self.action.clone());
        };
        let id = selector.find(world)?;
        match self.action {
            Action::Message(_, action) => Some(Action::Message(id, action)),
            _ => None,
        }
    }
}

/// The message that an action applies to.
fn message(action: &Action) -> Option<MessageId> {
    match *action {
        Action::Message(id, _) => Some(id),
        _ => None,
    }
}

impl MessageSelector {
    fn of(world: &World, id: MessageId) -> Option<MessageSelector> {
        let first = MessageSelector::first_like(world.flight(id)?);
        let index = first.matching(world).position(|other| other == id)?;
        Some(MessageSelector { index, ..first })
    }

    fn first_like(flight: &Flight) -> MessageSelector {
        MessageSelector {
            from: flight.packet.from(),
            to: flight.packet.to(),
            kind: kind(&flight.packet),
            index: 0,
        }
    }

    fn find(self, world: &World) -> Option<MessageId> {
        self.matching(world).nth(self.index)
    }

    fn matching(self, world: &World) -> impl Iterator<Item = MessageId> {
        let first = MessageSelector { index: 0, ..self };
        world
            .flights()
            .filter(move |(_, flight)| MessageSelector::first_like(flight) == first)
            .map(|(id, _)| id)
    }
}

fn kind(packet: &Packet) -> u8 {
    match packet {
        Packet::Request { .. } => 0,
        Packet::Answer { .. } => 1,
        Packet::Raft(Message { body, .. }) => match body {
            Body::RequestVote(request) if request.purpose == VotePurpose::PreVote => 2,
            Body::RequestVote(_) => 3,
            Body::RequestVoteReply(_) => 4,
            Body::AppendEntries(_) => 5,
            Body::AppendEntriesReply(_) => 6,
            Body::InstallSnapshot(_) => 7,
            Body::InstallSnapshotReply(_) => 8,
            Body::TimeoutNow => 9,
        },
    }
}

/// The name of an action without its target, for tests that count what a run covers.
#[must_use]
pub fn kind_of(action: &Action) -> String {
    let kind = match action {
        Action::Server(_, ServerAction::Set(_)) => "SetOwn".to_owned(),
        Action::Server(_, action) => format!("{action:?}"),
        Action::Links(_, action) => format!("{action:?}"),
        Action::Message(_, action) => format!("{action:?}"),
        Action::Cluster(action) => format!("{action:?}"),
        Action::Set(_) => "Set".to_owned(),
    };
    kind.chars().take_while(|c| c.is_alphanumeric()).collect()
}
