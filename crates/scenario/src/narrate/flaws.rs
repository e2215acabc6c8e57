//! What each flaw does, and the rule that it breaks.

use language::translatable;
use raft::Flaw;

/// What a server with this flaw does, in a short sentence without a full stop.
#[must_use]
pub fn flaw_does(flaw: Flaw) -> &'static str {
    translatable(match flaw {
        Flaw::VoteTwice => "votes are not written to disk, so a restart forgets them",
        Flaw::ForgetTerm => "the term is not written to disk, so a server restarts in an earlier term",
        Flaw::SkipElectionRestriction => "servers vote without comparing logs",
        Flaw::CompareLogByIndexOnly => "the longer log counts as newer, whatever its last term",
        Flaw::CommitOldTerm => "a leader commits entries of earlier terms by counting copies",
        Flaw::CommitWithoutQuorum => "a leader commits entries as soon as they are in its own log",
        Flaw::SkipConsistencyCheck => "a follower stores entries without checking the previous one",
        Flaw::TruncateOnStaleAppend => "a follower deletes everything after the entries it receives",
        Flaw::CommitPastLastNewEntry => "a follower commits entries that it never compared with the leader’s",
        Flaw::TrustStaleAcknowledgement => "a leader counts acknowledgements from earlier terms",
        Flaw::AcknowledgeBeforeDurable => "servers answer before the data is on disk",
        Flaw::LeaderCountsUnsyncedSelf => "a leader counts its own copy before it is on disk",
        Flaw::ChangeMembershipBeforeOwnCommit => {
            "a leader changes the membership before it has committed an entry of its term"
        }
        Flaw::ChangeTwoServersAtOnce => "several servers change at once, without a joint configuration",
        Flaw::NoSessions => "a command that arrives twice takes effect twice",
        Flaw::ReadWithoutQuorum => "a leader answers reads without checking that it is still the leader",
        Flaw::ReadBeforeOwnCommit => "a leader answers reads before it has committed an entry of its term",
        Flaw::SnapshotGoesBack => "a follower installs a snapshot older than its state",
        Flaw::SnapshotForgetsSessions => "snapshots don’t include the clients’ sessions",
        Flaw::NoLeaderStickiness => "servers that hear from a leader still answer candidates",
        Flaw::NoPreVoteReply => "pre-votes from other terms are ignored",
        Flaw::ReuseSessionId => "all sessions of a client have the same id",
        Flaw::ClearVoteOnHeartbeat => "a server that hears from a leader forgets its vote in this term",
        Flaw::RestartTimerOnAnyMessage => "every message restarts a follower’s election timer",
        Flaw::LeaderDropsUncommitted => "a new leader deletes entries not known to be committed",
    })
}

/// The rule that a flaw breaks, in a few words.
#[must_use]
pub fn rule_broken_by(flaw: Flaw) -> &'static str {
    translatable(match flaw {
        Flaw::VoteTwice => "write votedFor to disk before answering",
        Flaw::ForgetTerm => "write currentTerm to disk before answering",
        Flaw::SkipElectionRestriction => "vote only for a log that is at least as up-to-date",
        Flaw::CompareLogByIndexOnly => "the log with the later last term is more up-to-date",
        Flaw::CommitOldTerm => "count copies only for entries of the current term",
        Flaw::CommitWithoutQuorum => "an entry is committed when a majority has it",
        Flaw::SkipConsistencyCheck => "reject entries if the term at prevLogIndex differs",
        Flaw::TruncateOnStaleAppend => "delete only conflicting entries",
        Flaw::CommitPastLastNewEntry => "commit up to the last new entry at most",
        Flaw::TrustStaleAcknowledgement => "ignore messages of earlier terms",
        Flaw::AcknowledgeBeforeDurable => "write to disk before answering",
        Flaw::LeaderCountsUnsyncedSelf => "count a server only for entries on its disk",
        Flaw::ChangeMembershipBeforeOwnCommit => "first commit an entry of the current term",
        Flaw::ChangeTwoServersAtOnce => "require both majorities until the change is committed",
        Flaw::NoSessions => "answer duplicates without executing them again",
        Flaw::ReadWithoutQuorum => "confirm leadership with a majority before a read",
        Flaw::ReadBeforeOwnCommit => "commit an entry of the current term before a read",
        Flaw::SnapshotGoesBack => "discard older snapshots",
        Flaw::SnapshotForgetsSessions => "snapshots include the sessions",
        Flaw::NoLeaderStickiness => "ignore candidates while there is a leader",
        Flaw::NoPreVoteReply => "answer with the later term",
        Flaw::ReuseSessionId => "never reuse a session id",
        Flaw::ClearVoteOnHeartbeat => "vote for one candidate per term",
        Flaw::RestartTimerOnAnyMessage => "only the leader, or granting a vote, restarts the timer",
        Flaw::LeaderDropsUncommitted => "a leader only appends to its log",
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_two_flaws_have_the_same_text() {
        for (index, flaw) in Flaw::ALL.into_iter().enumerate() {
            for words in [flaw_does, rule_broken_by] {
                let is_new = |other: &Flaw| words(*other) != words(flaw);
                assert!(Flaw::ALL[..index].iter().all(is_new), "{}", flaw.name());
            }
        }
    }
}
