//! The properties that Raft guarantees, and the `Verdict` that describes a violation of a property.

use raft::translatable;
use raft::{Flaw, LogIndex, ServerId, Term, Time};

use crate::Misplaced;

/// A property that Raft guarantees at all times.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Property {
    /// At most one leader can be elected in a given term (§5.2).
    ElectionSafety,
    /// A leader never overwrites or deletes entries in its log; it only appends (§5.3).
    LeaderAppendOnly,
    /// If two logs contain an entry with the same index and term, then the logs are identical in
    /// all entries up through the given index (§5.3).
    LogMatching,
    /// If a log entry is committed in a given term, then that entry will be present in the logs
    /// of the leaders for all higher-numbered terms (§5.4).
    LeaderCompleteness,
    /// If a server has applied a log entry at a given index to its state machine, no other server
    /// will ever apply a different log entry for the same index (§5.4.3).
    StateMachineSafety,
    /// Committed entries stay in the log: a server deletes nothing up to its commit index, and no leader
    /// asks it to (§5.3, §5.4).
    CommittedStays,
    /// Terms, commit indexes and a leader's match indexes only increase (Figure 2).
    Monotonicity,
    /// Servers write to disk before they send: "updated on stable storage before responding to RPCs"
    /// (Figure 2).
    Durability,
    /// A committed entry is on the disks of a majority (§5.3), or of both majorities in a joint
    /// configuration (§6).
    CommitQuorum,
    /// Each operation of a client appears to take effect at one moment between its call and its
    /// answer (§8).
    Linearizability,
    /// A command takes effect only once if the client has a session, no matter how often it arrives (§8,
    /// thesis 6.3).
    ExactlyOnce,
}

impl Property {
    /// All properties. The five properties of Figure 3 come first, in the paper's order. Next are the internal rules that those
    /// five rely on, and last are the properties that clients can observe.
    pub const ALL: [Property; 11] = [
        Property::ElectionSafety,
        Property::LeaderAppendOnly,
        Property::LogMatching,
        Property::LeaderCompleteness,
        Property::StateMachineSafety,
        Property::CommittedStays,
        Property::Monotonicity,
        Property::Durability,
        Property::CommitQuorum,
        Property::Linearizability,
        Property::ExactlyOnce,
    ];

    /// Whether a violation of this property directly harms the cluster or its clients. This is true for the properties of Figure
    /// 3 and for the properties that clients can observe. It is false for the internal rules that those properties rely on.
    #[must_use]
    pub const fn is_harm(self) -> bool {
        !matches!(
            self,
            Property::CommittedStays | Property::Monotonicity | Property::Durability | Property::CommitQuorum
        )
    }

    /// The display name of the property. The properties of Figure 3 have the same names as in the paper.
    #[must_use]
    pub const fn name(self) -> &'static str {
        translatable(match self {
            Property::ElectionSafety => "Election Safety",
            Property::LeaderAppendOnly => "Leader Append-Only",
            Property::LogMatching => "Log Matching",
            Property::LeaderCompleteness => "Leader Completeness",
            Property::StateMachineSafety => "State Machine Safety",
            Property::CommittedStays => "Committed Entries Stay",
            Property::Monotonicity => "Monotonicity",
            Property::Durability => "Durability",
            Property::CommitQuorum => "Commit Quorum",
            Property::Linearizability => "Linearizability",
            Property::ExactlyOnce => "Exactly Once",
        })
    }

    /// The identifier that scenario files use for this property.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Property::ElectionSafety => "election-safety",
            Property::LeaderAppendOnly => "leader-append-only",
            Property::LogMatching => "log-matching",
            Property::LeaderCompleteness => "leader-completeness",
            Property::StateMachineSafety => "state-machine-safety",
            Property::CommittedStays => "committed-stays",
            Property::Monotonicity => "monotonic",
            Property::Durability => "durability",
            Property::CommitQuorum => "quorum",
            Property::Linearizability => "linearizability",
            Property::ExactlyOnce => "exactly-once",
        }
    }

    /// The property with this [`Property::id`], if there is one.
    #[must_use]
    pub fn from_id(id: &str) -> Option<Property> {
        Property::ALL.into_iter().find(|property| property.id() == id)
    }

    /// The property that `flaw` (a deliberate bug) eventually breaks. The rules that this property relies on may break earlier.
    /// Returns `None` if the flaw only harms availability.
    #[must_use]
    pub const fn endangered_by(flaw: Flaw) -> Option<Property> {
        Some(match flaw {
            Flaw::VoteTwice
            | Flaw::ForgetTerm
            | Flaw::ClearVoteOnHeartbeat
            | Flaw::ChangeTwoServersAtOnce => Property::ElectionSafety,
            Flaw::LeaderDropsUncommitted => Property::LeaderAppendOnly,
            Flaw::SkipElectionRestriction
            | Flaw::CompareLogByIndexOnly
            | Flaw::CommitOldTerm
            | Flaw::CommitWithoutQuorum
            | Flaw::TruncateOnStaleAppend
            | Flaw::TrustStaleAcknowledgement
            | Flaw::AcknowledgeBeforeDurable
            | Flaw::LeaderCountsUnsyncedSelf
            | Flaw::ChangeMembershipBeforeOwnCommit => Property::LeaderCompleteness,
            Flaw::SkipConsistencyCheck => Property::LogMatching,
            Flaw::CommitPastLastNewEntry => Property::StateMachineSafety,
            Flaw::SnapshotGoesBack => Property::Monotonicity,
            Flaw::NoSessions | Flaw::SnapshotForgetsSessions | Flaw::ReuseSessionId => Property::ExactlyOnce,
            Flaw::ReadWithoutQuorum | Flaw::ReadBeforeOwnCommit => Property::Linearizability,
            Flaw::NoLeaderStickiness | Flaw::NoPreVoteReply | Flaw::RestartTimerOnAnyMessage => return None,
        })
    }

    /// The section or figure of the Raft paper that explains this property.
    #[must_use]
    pub const fn section(self) -> &'static str {
        translatable(match self {
            Property::ElectionSafety => "§5.2",
            Property::LeaderAppendOnly | Property::LogMatching | Property::CommitQuorum => "§5.3",
            Property::LeaderCompleteness | Property::CommittedStays => "§5.4",
            Property::StateMachineSafety => "§5.4.3",
            Property::Monotonicity | Property::Durability => "Figure 2",
            Property::Linearizability | Property::ExactlyOnce => "§8",
        })
    }
}

/// A violation of a property, with its evidence.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Verdict {
    /// The property that is broken.
    pub property: Property,
    /// The virtual time of the violation.
    pub at: Time,
    /// The numbers of the events that prove the violation, in order.
    pub events: Vec<u64>,
    /// The servers that disagree, or the single server that broke the property. If the violation concerns a vote or a match
    /// index, the candidate or the follower comes last. Empty for a linearizability violation.
    pub servers: Vec<ServerId>,
    /// The term that the violation concerns. For a linearizability violation, this is the highest term of any server.
    pub term: Term,
    /// The log indexes that the violation concerns. If a commit index or a match index decreased, these are its old and new
    /// values.
    pub indexes: Vec<LogIndex>,
    /// For a linearizability violation, the client answer that is impossible. `None` for all other properties.
    pub misplaced: Option<Misplaced>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_property_is_found_by_its_name_in_scenarios() {
        for property in Property::ALL {
            assert_eq!(Property::from_id(property.id()), Some(property));
        }
        assert_eq!(Property::from_id("Election Safety"), None);
    }
}
