//! The messages between servers: requests and replies for the RPCs of Figures 2 and 13, and TimeoutNow for
//! leadership transfers.

use alloc::sync::Arc;
use core::hash::{Hash, Hasher};

use crate::{Entries, LogIndex, ServerId, SnapshotMeta, Term, Time};

/// A message between two servers.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Message {
    /// The server that sent the message.
    pub from: ServerId,
    /// The server that the message is addressed to.
    pub to: ServerId,
    /// The sender's `currentTerm`, which every message carries (§5.1).
    pub term: Term,
    /// The request or reply that the message carries.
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
    /// Whether the request is for an ordinary election, a leadership transfer or a Pre-Vote.
    pub purpose: VotePurpose,
    /// When the candidate started this Pre-Vote, so that replies can be matched to it. Zero in a real election.
    pub asked: Asked,
}

/// The time at which a Pre-Vote was requested, on the candidate's clock. It is zero in a real election.
///
/// A Pre-Vote does not start a term (thesis 9.6), so the term alone can't tell whether a late reply belongs to the
/// current Pre-Vote or to an earlier one.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Asked(pub Time);

/// Hashes nothing, so that the time of a Pre-Vote doesn't affect the fingerprint (the hash) of a simulation's history.
impl Hash for Asked {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// Why a candidate asks for a vote.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum VotePurpose {
    /// The candidate wants to become the leader of the message's term.
    Elect,
    /// The current leader asked the candidate to take over as the leader of the message's term. Servers vote even if
    /// they still hear from the current leader (thesis 4.2.3).
    Transfer,
    /// The candidate wants to know whether it would win an election in the next term (Pre-Vote, thesis 9.6).
    PreVote,
}

/// The results of the RequestVote RPC.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct RequestVoteReply {
    /// True means the candidate received the vote.
    pub vote_granted: bool,
    /// Whether this is the reply to a Pre-Vote request. Such a reply does not bind the voter.
    pub pre_vote: bool,
    /// The `asked` time of the request, so that the candidate can tell which Pre-Vote this reply belongs to.
    pub asked: Asked,
}

/// The arguments of the AppendEntries RPC; the leader is the sender (Figure 2).
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct AppendEntries {
    /// Index of the entry immediately preceding the new ones.
    pub prev_log_index: LogIndex,
    /// Term of the entry at `prev_log_index`.
    pub prev_log_term: Term,
    /// The entries to store; none in a heartbeat.
    pub entries: Entries,
    /// The leader's commit index.
    pub leader_commit: LogIndex,
    /// The number of the leader's latest heartbeat round. A reply with this number proves that the receiver still
    /// followed this leader after the round began (thesis 6.4).
    pub round: Round,
}

/// The results of the AppendEntries RPC.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct AppendEntriesReply {
    /// The heartbeat round, copied from the request.
    pub round: Round,
    /// Whether the follower accepted the request, and if not, why.
    pub outcome: AppendOutcome,
}

/// The result of an AppendEntries.
///
/// In the paper, the RPC returns `success` to a caller that waits for the reply. Here, replies can be delayed,
/// duplicated or reordered, so each reply says which request it belongs to.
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
        /// The term of the follower's entry at `prev_log_index`, or `None` if the follower's log ends before that index.
        conflict_term: Option<Term>,
        /// The index of the follower's first entry with the term `conflict_term`. If the follower's log ends before
        /// `prev_log_index`, this is the index after the follower's last entry.
        conflict_index: LogIndex,
    },
    /// Failure: the leader's term is stale. The reply carries the current term.
    StaleTerm,
}

/// The arguments of the InstallSnapshot RPC; the leader is the sender (Figure 13).
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct InstallSnapshot {
    /// The snapshot's metadata: its last included index and term, the configuration and the client sessions.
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
    /// The heartbeat round, copied from the request.
    pub round: Round,
    /// Whether the follower needs more chunks, needs no more, or rejected the request.
    pub outcome: InstallOutcome,
}

/// The result of an InstallSnapshot.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum InstallOutcome {
    /// The follower has the data up to `next_offset` and needs more.
    Wants {
        /// The last index that the snapshot covers.
        last_included_index: LogIndex,
        /// How many bytes of the snapshot the follower has, which is the offset of the next chunk to send.
        next_offset: u64,
    },
    /// The follower needs no more chunks: its state includes all entries up to `match_index`.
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
