//! Deliberate bugs that can be switched on. Each flaw is a single branch in the code of the rule that the flaw breaks.

use core::fmt;

use crate::Rule;
use crate::translatable;

/// A deliberate bug in a server.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[repr(u8)]
pub enum Flaw {
    /// The vote is not written to disk, so a restarted server may vote twice in one term.
    VoteTwice,
    /// The term is not written to disk, so a restarted server may go back to an earlier term.
    ForgetTerm,
    /// A server votes without comparing logs.
    SkipElectionRestriction,
    /// The longer log counts as more up-to-date, even if its last term is lower.
    CompareLogByIndexOnly,
    /// A leader commits entries of earlier terms by counting replicas (Figure 8).
    CommitOldTerm,
    /// A leader commits entries as soon as its own log contains them.
    CommitWithoutQuorum,
    /// A follower appends entries without checking that the entry before them matches the leader's log.
    SkipConsistencyCheck,
    /// A follower truncates its log after every AppendEntries, even without a conflict.
    TruncateOnStaleAppend,
    /// A follower commits up to the end of its log, not just to the last entry that the message confirms.
    CommitPastLastNewEntry,
    /// A leader accepts acknowledgements from earlier terms.
    TrustStaleAcknowledgement,
    /// Replies are sent before the writes they acknowledge are durable.
    AcknowledgeBeforeDurable,
    /// A leader counts itself as a replica before its own write is durable.
    LeaderCountsUnsyncedSelf,
    /// A leader changes the configuration before it has committed an entry of its own term.
    ChangeMembershipBeforeOwnCommit,
    /// Several voters are replaced at once without a joint configuration.
    ChangeTwoServersAtOnce,
    /// A command that arrives twice takes effect twice.
    NoSessions,
    /// A leader answers a read without confirming that it still leads.
    ReadWithoutQuorum,
    /// A leader answers a read before it has committed an entry of its own term.
    ReadBeforeOwnCommit,
    /// A follower installs a snapshot that is older than its own state.
    SnapshotGoesBack,
    /// A snapshot leaves out the clients' sessions.
    SnapshotForgetsSessions,
    /// A server responds to candidates although it hears from a leader.
    NoLeaderStickiness,
    /// A server ignores Pre-Vote requests whose term differs from its own, so neither the server nor the candidate
    /// learns which term is the latest.
    NoPreVoteReply,
    /// All sessions of a client have the same id, so a delayed command from an old session is accepted in the next session.
    ReuseSessionId,
    /// A server forgets its vote when it hears from a leader, although the term is the same.
    ClearVoteOnHeartbeat,
    /// Every message restarts a follower's election timer, even a vote request that the follower refuses.
    RestartTimerOnAnyMessage,
    /// A new leader deletes the entries of its log that it doesn't know to be committed.
    LeaderDropsUncommitted,
}

impl Flaw {
    /// All flaws.
    pub const ALL: [Flaw; 25] = [
        Flaw::VoteTwice,
        Flaw::ForgetTerm,
        Flaw::SkipElectionRestriction,
        Flaw::CompareLogByIndexOnly,
        Flaw::CommitOldTerm,
        Flaw::CommitWithoutQuorum,
        Flaw::SkipConsistencyCheck,
        Flaw::TruncateOnStaleAppend,
        Flaw::CommitPastLastNewEntry,
        Flaw::TrustStaleAcknowledgement,
        Flaw::AcknowledgeBeforeDurable,
        Flaw::LeaderCountsUnsyncedSelf,
        Flaw::ChangeMembershipBeforeOwnCommit,
        Flaw::ChangeTwoServersAtOnce,
        Flaw::NoSessions,
        Flaw::ReadWithoutQuorum,
        Flaw::ReadBeforeOwnCommit,
        Flaw::SnapshotGoesBack,
        Flaw::SnapshotForgetsSessions,
        Flaw::NoLeaderStickiness,
        Flaw::NoPreVoteReply,
        Flaw::ReuseSessionId,
        Flaw::ClearVoteOnHeartbeat,
        Flaw::RestartTimerOnAnyMessage,
        Flaw::LeaderDropsUncommitted,
    ];

    /// The flaw with this name.
    #[must_use]
    pub fn named(name: &str) -> Option<Flaw> {
        Flaw::ALL.into_iter().find(|flaw| flaw.name() == name)
    }

    /// The name that scenario files use for the flaw.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Flaw::VoteTwice => "vote-twice",
            Flaw::ForgetTerm => "forget-term",
            Flaw::SkipElectionRestriction => "skip-election-restriction",
            Flaw::CompareLogByIndexOnly => "compare-log-by-index-only",
            Flaw::CommitOldTerm => "commit-old-term",
            Flaw::CommitWithoutQuorum => "commit-without-quorum",
            Flaw::SkipConsistencyCheck => "skip-consistency-check",
            Flaw::TruncateOnStaleAppend => "truncate-on-stale-append",
            Flaw::CommitPastLastNewEntry => "commit-past-last-new-entry",
            Flaw::TrustStaleAcknowledgement => "trust-stale-acknowledgement",
            Flaw::AcknowledgeBeforeDurable => "acknowledge-before-durable",
            Flaw::LeaderCountsUnsyncedSelf => "leader-counts-unsynced-self",
            Flaw::ChangeMembershipBeforeOwnCommit => "change-membership-before-own-commit",
            Flaw::ChangeTwoServersAtOnce => "change-two-servers-at-once",
            Flaw::NoSessions => "no-sessions",
            Flaw::ReadWithoutQuorum => "read-without-quorum",
            Flaw::ReadBeforeOwnCommit => "read-before-own-commit",
            Flaw::SnapshotGoesBack => "snapshot-goes-back",
            Flaw::SnapshotForgetsSessions => "snapshot-forgets-sessions",
            Flaw::NoLeaderStickiness => "no-leader-stickiness",
            Flaw::NoPreVoteReply => "no-pre-vote-reply",
            Flaw::ReuseSessionId => "reuse-session-id",
            Flaw::ClearVoteOnHeartbeat => "clear-vote-on-heartbeat",
            Flaw::RestartTimerOnAnyMessage => "restart-timer-on-any-message",
            Flaw::LeaderDropsUncommitted => "leader-drops-uncommitted",
        }
    }

    /// The rule that the flaw breaks.
    #[must_use]
    pub const fn rule(self) -> Rule {
        match self {
            Flaw::VoteTwice | Flaw::ForgetTerm | Flaw::AcknowledgeBeforeDurable => Rule::PersistentState,
            Flaw::SkipElectionRestriction | Flaw::CompareLogByIndexOnly | Flaw::ClearVoteOnHeartbeat => {
                Rule::RequestVote2
            }
            Flaw::CommitOldTerm | Flaw::CommitWithoutQuorum | Flaw::LeaderCountsUnsyncedSelf => {
                Rule::Leaders4
            }
            Flaw::SkipConsistencyCheck => Rule::AppendEntries2,
            Flaw::TruncateOnStaleAppend => Rule::AppendEntries3,
            Flaw::CommitPastLastNewEntry => Rule::AppendEntries5,
            Flaw::TrustStaleAcknowledgement => Rule::StaleTerms,
            Flaw::ChangeMembershipBeforeOwnCommit => Rule::AddServer3,
            Flaw::ChangeTwoServersAtOnce => Rule::JointConsensus,
            Flaw::NoSessions => Rule::ClientRequest4,
            Flaw::ReadWithoutQuorum => Rule::ClientQuery4,
            Flaw::ReadBeforeOwnCommit => Rule::ClientQuery2,
            Flaw::SnapshotGoesBack => Rule::InstallSnapshot5,
            Flaw::SnapshotForgetsSessions => Rule::Compaction,
            Flaw::NoLeaderStickiness => Rule::LeaderStickiness,
            Flaw::NoPreVoteReply => Rule::PreVote,
            Flaw::ReuseSessionId => Rule::RegisterClient3,
            Flaw::RestartTimerOnAnyMessage => Rule::Followers2,
            Flaw::LeaderDropsUncommitted => Rule::Leaders2,
        }
    }

    /// The section of the paper or thesis that states the rule that the flaw breaks.
    #[must_use]
    pub const fn section(self) -> &'static str {
        translatable(match self {
            Flaw::SkipElectionRestriction | Flaw::CompareLogByIndexOnly => "§5.4.1",
            Flaw::CommitWithoutQuorum => "§5.3",
            Flaw::LeaderCountsUnsyncedSelf => "thesis 10.2.1",
            Flaw::SnapshotForgetsSessions => "thesis 6.3",
            _ => self.rule().section(),
        })
    }
}

/// A set of flaws. A correct server has none.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct Flaws(u32);

impl Flaws {
    /// No flaws: correct Raft.
    pub const NONE: Flaws = Flaws(0);

    /// A set of one flaw.
    #[must_use]
    pub const fn only(flaw: Flaw) -> Flaws {
        Flaws(1 << flaw as u8)
    }

    /// Whether `flaw` is on.
    #[must_use]
    pub const fn has(self, flaw: Flaw) -> bool {
        self.0 & 1 << flaw as u8 != 0
    }

    /// Turns `flaw` on or off.
    pub const fn set(&mut self, flaw: Flaw, on: bool) {
        let bit = 1 << flaw as u8;
        self.0 = if on { self.0 | bit } else { self.0 & !bit };
    }

    /// Whether no flaw is on.
    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// The flaws that are on.
    pub fn iter(self) -> impl Iterator<Item = Flaw> {
        Flaw::ALL.into_iter().filter(move |flaw| self.has(*flaw))
    }
}

impl fmt::Debug for Flaws {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.iter()).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_flaw_has_its_own_bit_and_name() {
        let mut flaws = Flaws::NONE;
        for (count, flaw) in Flaw::ALL.into_iter().enumerate() {
            assert!(!flaws.has(flaw), "{flaw:?}");
            flaws.set(flaw, true);
            assert_eq!(flaws.iter().count(), count + 1);
            assert!(Flaw::ALL.iter().filter(|other| other.name() == flaw.name()).count() == 1);
        }
        for flaw in Flaw::ALL {
            flaws.set(flaw, false);
        }
        assert!(flaws.is_empty());
    }
}
