//! How important a sentence is.

use raft::Reason;
use sim::{Action, Answer, ClusterAction, Event, EventKind, LossCause, ServerAction};

/// How important a sentence is to a visitor who sees Raft for the first time. The variants are in ascending order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Weight {
    /// An unimportant event, which a list of events may hide. Either the event happens all the time, like a heartbeat, or the
    /// sentence for a later event says more about it.
    Routine,
    /// The lowest weight that a list of events doesn't hide.
    Minor,
    /// Something starts: a log gets entries, or a client sends a request.
    Step,
    /// A server applies a Raft rule to decide on a vote, on whether logs match, or on a commit.
    Decision,
    /// A turning point: an election starts, or a server deletes entries.
    Turn,
    /// The cluster's situation changes: a new leader is elected, the visitor or the scenario performs an action, or a fault takes
    /// effect.
    Change,
    /// A `say` line of a scenario.
    Said,
    /// A property is broken, or an expectation failed.
    Broken,
}

/// The weight of an event's sentence, computed without building the sentence. `None` if the event has no sentence.
#[must_use]
pub fn weigh(event: &Event) -> Option<Weight> {
    match &event.kind {
        EventKind::Explained { reason, .. } => Some(weigh_reason(reason)),
        EventKind::Acted(
            Action::Server(_, ServerAction::TimeOut) | Action::Cluster(ClusterAction::Request { .. }),
        ) => Some(Weight::Step),
        // The `drop` action has its own sentence, so the loss of the message needs none.
        EventKind::Lost { cause: LossCause::Dropped, .. } => None,
        EventKind::Lost { .. } | EventKind::Intercepted { .. } => Some(Weight::Routine),
        EventKind::Called { .. }
        | EventKind::GaveUp { .. }
        | EventKind::CutOff { .. }
        | EventKind::RefusedOtherCluster { .. }
        | EventKind::Returned {
            answer: Answer::Done { .. } | Answer::Accepted | Answer::Refused | Answer::NoSession,
            ..
        } => Some(Weight::Minor),
        EventKind::Mistook { .. } => Some(Weight::Broken),
        EventKind::Sent { .. }
        | EventKind::Arrived { .. }
        | EventKind::Wrote { .. }
        | EventKind::Synced { .. }
        | EventKind::Applied { .. }
        | EventKind::Restored { .. }
        | EventKind::Returned { answer: Answer::SessionOpened { .. } | Answer::NotLeader { .. }, .. } => None,
        // This covers all other actions, and the events that result from faults.
        _ => Some(Weight::Change),
    }
}

pub(super) fn weigh_reason(reason: &Reason) -> Weight {
    match reason {
        Reason::SentHeartbeat { .. }
        | Reason::MatchedLeader { .. }
        | Reason::SentEntries { .. }
        | Reason::FollowerMatched { .. }
        | Reason::IgnoredStaleReply { .. }
        | Reason::Applied { .. } => Weight::Routine,
        Reason::AppendedCommand { .. } | Reason::AppendedEntries { .. } => Weight::Step,
        Reason::GrantedVote { .. }
        | Reason::RefusedVote { .. }
        | Reason::RefusedMismatch { .. }
        | Reason::Committed { .. }
        | Reason::WithheldCommit { .. } => Weight::Decision,
        Reason::StartedElection { .. } | Reason::DeletedConflict { .. } | Reason::PrefersLeader { .. } => {
            Weight::Turn
        }
        Reason::BecameLeader { .. } | Reason::HeardRivalLeader { .. } | Reason::Resigned { .. } => {
            Weight::Change
        }
        _ => Weight::Minor,
    }
}
