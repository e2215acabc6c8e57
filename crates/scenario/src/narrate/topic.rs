//! The topics by which the event list can be filtered.

use language::translatable;
use raft::Reason;
use sim::{Action, ClusterAction, Event, EventKind};

/// What a sentence in the event list is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Topic {
    /// Leaders, candidates and votes.
    Elections,
    /// Log entries and commits.
    Replication,
    /// Requests and answers.
    Clients,
    /// The configuration of the cluster.
    Membership,
    /// Faults, and actions by the visitor or a scenario.
    Faults,
    /// Disks and snapshots.
    Disks,
}

impl Topic {
    /// All topics, in menu order.
    pub const ALL: [Topic; 6] = {
        use Topic::*;
        [Elections, Replication, Clients, Membership, Faults, Disks]
    };

    /// The topic's name.
    #[must_use]
    pub const fn name(self) -> &'static str {
        translatable(match self {
            Topic::Elections => "elections",
            Topic::Replication => "replication",
            Topic::Clients => "clients",
            Topic::Membership => "membership",
            Topic::Faults => "actions and faults",
            Topic::Disks => "disks and snapshots",
        })
    }

    /// The topic of the sentence that describes `event`.
    #[must_use]
    pub fn of(event: &Event) -> Topic {
        match &event.kind {
            EventKind::Explained { reason, .. } => Topic::of_reason(reason),
            // Client requests are actions too, but a reader expects them under *clients*.
            EventKind::Acted(Action::Cluster(ClusterAction::Request { .. } | ClusterAction::GiveUp(_)))
            | EventKind::Called { .. }
            | EventKind::Returned { .. }
            | EventKind::GaveUp { .. } => Topic::Clients,
            EventKind::Wrote { .. }
            | EventKind::Synced { .. }
            | EventKind::CutOff { .. }
            | EventKind::Restored { .. } => Topic::Disks,
            EventKind::Sent { .. } | EventKind::Arrived { .. } | EventKind::Applied { .. } => {
                Topic::Replication
            }
            _ => Topic::Faults,
        }
    }

    /// The topic of a server's decision, given the `reason` that the server reported for it.
    #[must_use]
    pub fn of_reason(reason: &Reason) -> Topic {
        match reason {
            Reason::HigherTerm { .. }
            | Reason::StartedElection { .. }
            | Reason::StartedPreVote { .. }
            | Reason::MayNotCampaign { .. }
            | Reason::BoundByLease { .. }
            | Reason::GrantedVote { .. }
            | Reason::IgnoredCandidate { .. }
            | Reason::RefusedVote { .. }
            | Reason::CountedVote { .. }
            | Reason::WasRefusedVote { .. }
            | Reason::BecameLeader { .. }
            | Reason::FollowsLeader { .. }
            | Reason::HeardRivalLeader { .. }
            | Reason::LostQuorum { .. }
            | Reason::SentHeartbeat { .. }
            | Reason::RefusedStaleLeader { .. }
            | Reason::StartedTransfer { .. }
            | Reason::RefusedTransfer { .. }
            | Reason::ToldToTakeOver { .. }
            | Reason::PrefersLeader { .. }
            | Reason::Resigned { .. }
            | Reason::AbortedTransfer { .. } => Topic::Elections,
            Reason::IgnoredStaleReply { .. }
            | Reason::SentEntries { .. }
            | Reason::AppendedCommand { .. }
            | Reason::AppendedNoop { .. }
            | Reason::RefusedMismatch { .. }
            | Reason::RefusedToUncommit { .. }
            | Reason::DeletedConflict { .. }
            | Reason::AppendedEntries { .. }
            | Reason::MatchedLeader { .. }
            | Reason::FollowerMatched { .. }
            | Reason::SteppedBack { .. }
            | Reason::DoubtedMismatch { .. }
            | Reason::Committed { .. }
            | Reason::WithheldCommit { .. }
            | Reason::LearnedCommit { .. }
            | Reason::Applied { .. } => Topic::Replication,
            Reason::RefusedCommand { .. }
            | Reason::RefusedInTransfer { .. }
            | Reason::OpenedSession { .. }
            | Reason::ExpiredSession { .. }
            | Reason::SkippedDuplicate { .. }
            | Reason::RefusedWithoutSession { .. }
            | Reason::DelayedRead { .. }
            | Reason::BeganRead { .. }
            | Reason::ServedRead { .. } => Topic::Clients,
            Reason::LeftCluster { .. }
            | Reason::RefusedRequest { .. }
            | Reason::ChangedMembership { .. }
            | Reason::RefusedChange { .. }
            | Reason::AdoptedMembership { .. }
            | Reason::RolledBackMembership { .. } => Topic::Membership,
            Reason::Started { .. }
            | Reason::TookSnapshot { .. }
            | Reason::SkippedSnapshot { .. }
            | Reason::SentSnapshot { .. }
            | Reason::StoredSnapshotPart { .. }
            | Reason::InstalledSnapshot { .. }
            | Reason::IgnoredOldSnapshot { .. } => Topic::Disks,
        }
    }
}
