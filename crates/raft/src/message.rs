//! The messages between servers: requests and replies for the RPCs of Figures 2 and 13, and TimeoutNow for
//! leadership transfers.

use alloc::sync::Arc;
use core::hash::{Hash, Hasher};

use crate::{Entries, LogIndex, ServerId, SnapshotMeta, Term, Time};

/// A message between two servers.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Message {
    /// The sender.
    pub from: ServerId,
    /// The receiver.
    pub to: ServerId,
    /// The sender's `currentTerm`, which every message carries (§5.1).
    pub term: Term,
    /// The content.
    pub body: Body,
}

/// The content of a message.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Body {
    /// A candidate asks for a vote.
    RequestVote(RequestVote),
    /// The reply to a RequestVote.
    RequestVoteReply(RequestVoteReply),
    /// A leader replicates entries or sends a heartbeat.
    AppendEntries(AppendEntries),
    /// The reply to an AppendEntries.
    AppendEntriesReply(AppendEntriesReply),
    /// A leader sends a snapshot chunk to a follower that is too far behind.
    InstallSnapshot(InstallSnapshot),
    /// The reply to an InstallSnapshot.
    InstallSnapshotReply(InstallSnapshotReply),
    /// A leader tells the receiver to start an election at once (thesis 3.10).
    TimeoutNow,
}

/// The arguments of the RequestVote RPC; the candidate is the sender (Figure 2).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct RequestVote {
    /// Index of the candidate's last log entry.
    pub last_log_index: LogIndex,
    /// Term of the candidate's last log entry.
    pub last_log_term: Term,
    /// Why the candidate asks.
    pub purpose: VotePurpose,
    /// Identifies a Pre-Vote.
    pub asked: Asked,
}

/// When a Pre-Vote was requested, on the candidate's clock; zero in an election. A Pre-Vote does not start a
/// term (thesis 9.6), so the term alone can't tell whether a late reply belongs to this Pre-Vote or to an
/// earlier one.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Asked(pub Time);

/// Left out of hashes, so that it doesn't affect the fingerprint of a history.
impl Hash for Asked {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// Why a candidate asks for a vote.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum VotePurpose {
    /// To lead the message's term.
    Elect,
    /// To lead the message's term at the current leader's request. Servers vote even if they still hear from
    /// that leader (thesis 4.2.3).
    Transfer,
    /// To learn whether it would win an election in the next term (Pre-Vote, thesis 9.6).
    PreVote,
}

/// The results of the RequestVote RPC.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct RequestVoteReply {
    /// True means the candidate received the vote.
    pub vote_granted: bool,
    /// Whether this replies to a Pre-Vote, which is not binding.
    pub pre_vote: bool,
    /// Copied from the request.
    pub asked: Asked,
}

/// The arguments of the AppendEntries RPC; the leader is the sender (Figure 2).
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct AppendEntries {
    /// Index of the entry immediately preceding the new ones.
    pub prev_log_index: LogIndex,
    /// Term of that entry.
    pub prev_log_term: Term,
    /// The entries to store; none in a heartbeat.
    pub entries: Entries,
    /// The leader's commit index.
    pub leader_commit: LogIndex,
    /// The leader's latest heartbeat round. A reply to it proves that the receiver followed this leader after
    /// the round began (thesis 6.4).
    pub round: Round,
}

/// The results of the AppendEntries RPC.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct AppendEntriesReply {
    /// The round of the request.
    pub round: Round,
    /// The result.
    pub outcome: AppendOutcome,
}

/// The result of an AppendEntries.
///
/// The paper returns `success` to a caller that waits for it. Here, replies can be delayed, duplicated or
/// reordered, so each one says which request it belongs to.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum AppendOutcome {
    /// Success: the follower's log matches the leader's up to and including `match_index`.
    Matches {
        /// The last index known to match.
        match_index: LogIndex,
    },
    /// Failure: the follower has no entry at `prev_log_index` with the term `prev_log_term`.
    Mismatch {
        /// The `prev_log_index` of the request.
        prev_log_index: LogIndex,
        /// The term of the follower's entry at that index, or none if its log is shorter.
        conflict_term: Option<Term>,
        /// The follower's first index of that term, or the index after its last entry if its log is shorter.
        conflict_index: LogIndex,
    },
    /// Failure: the leader's term is stale. The reply carries the current one.
    StaleTerm,
}

/// The arguments of the InstallSnapshot RPC; the leader is the sender (Figure 13).
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct InstallSnapshot {
    /// What the snapshot covers.
    pub meta: Arc<SnapshotMeta>,
    /// The offset of this chunk in the snapshot's data.
    pub offset: u64,
    /// The data of this chunk.
    pub data: Arc<[u8]>,
    /// Whether this is the last chunk.
    pub done: bool,
    /// The leader's latest heartbeat round.
    pub round: Round,
}

/// The results of the InstallSnapshot RPC.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct InstallSnapshotReply {
    /// The round of the request.
    pub round: Round,
    /// The result.
    pub outcome: InstallOutcome,
}

/// The result of an InstallSnapshot.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum InstallOutcome {
    /// The follower has the data up to `next_offset` and needs more.
    Wants {
        /// The last index that the snapshot covers.
        last_included_index: LogIndex,
        /// How many bytes the follower has.
        next_offset: u64,
    },
    /// The follower's state covers everything up to `match_index`.
    Covers {
        /// The last index known to match the leader's log.
        match_index: LogIndex,
    },
    /// The leader's term is stale.
    StaleTerm,
}

/// The number of a leader's heartbeat round, starting from 1.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Round(pub u64);

impl Round {
    /// The next round.
    #[must_use]
    pub const fn next(self) -> Round {
        Round(self.0 + 1)
    }
}
