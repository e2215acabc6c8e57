//! The reasons for a server's decisions. Each reason contains the values that led to the decision.

use crate::{
    Change, ChangeRefusal, ClientId, ElectionCause, LogIndex, Membership, ReadProof, Refusal, ServerId,
    ServerSet, SessionId, Term, TransferEnd, TransferRefusal,
};

/// Why a server did something. In the variants, "the server" is the server whose step emitted the reason.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[expect(missing_docs, reason = "a field whose name says all has no line that repeats it")]
pub enum Reason {
    // ── All servers ──
    /// The server started with the state on its disk.
    Started {
        /// The term on disk.
        term: Term,
        /// The vote on disk.
        voted_for: Option<ServerId>,
        /// The last index on disk.
        last_index: LogIndex,
    },
    /// The server adopted a higher term from a message and became a follower.
    HigherTerm {
        /// The sender of the message.
        from: ServerId,
        /// The previous term.
        old: Term,
        /// The new term.
        new: Term,
    },
    /// The server applied a committed entry to its state machine.
    Applied {
        /// The entry's index.
        index: LogIndex,
        /// The entry's term.
        term: Term,
    },
    /// The server ignored a reply to a request that is no longer relevant.
    IgnoredStaleReply {
        /// The sender of the reply.
        from: ServerId,
        /// The term of the reply.
        term: Term,
        because: Staleness,
    },

    // ── Elections ──
    /// The server became a candidate and requested votes.
    StartedElection {
        /// The term of the election.
        term: Term,
        /// Why the server started the election.
        cause: ElectionCause,
    },
    /// The server asked the other voters whether they would vote for it (Pre-Vote).
    StartedPreVote {
        /// The term of the election that would follow.
        term: Term,
        /// Why the server started the Pre-Vote.
        cause: ElectionCause,
    },
    /// The server can't start an election because it is not a voter, or because it is a witness.
    MayNotCampaign {
        /// The server's current term.
        term: Term,
    },
    /// The server can't start an election because it may have heard from a leader recently, and that leader may still
    /// hold a lease.
    BoundByLease {
        /// The server's current term.
        term: Term,
    },
    /// The server granted its vote to a candidate.
    GrantedVote {
        /// The candidate that asked for the vote.
        candidate: ServerId,
        /// The term of the election.
        term: Term,
        /// Whether the candidate's log is at least as up-to-date as the voter's log. Only a flaw can make this false.
        up_to_date: bool,
        /// Whether this was a Pre-Vote.
        pre_vote: bool,
    },
    /// The server ignored a candidate's request because it has recently heard from a leader.
    IgnoredCandidate {
        candidate: ServerId,
        /// The candidate's term.
        term: Term,
        /// The leader that the server has heard from, if known.
        leader: Option<ServerId>,
    },
    /// The server refused to vote for a candidate.
    RefusedVote {
        /// The candidate that asked for the vote.
        candidate: ServerId,
        /// The term of the election.
        term: Term,
        /// Why the server refused its vote.
        because: Refusal,
        /// Whether this was a Pre-Vote.
        pre_vote: bool,
    },
    /// The candidate received a vote.
    CountedVote {
        /// The voter.
        from: ServerId,
        /// The term of the election.
        term: Term,
        /// The number of votes so far, including the candidate's own. In a joint configuration, this counts only the
        /// votes from C-old or from C-new, whichever is further from a majority.
        votes: u32,
        /// The number of votes needed for a majority, among the same voters that `votes` counts.
        needed: u32,
        /// Whether the configuration is joint.
        joint: bool,
        /// Whether this was a Pre-Vote.
        pre_vote: bool,
    },
    /// Another server refused to vote for this candidate.
    WasRefusedVote {
        /// The server that refused.
        from: ServerId,
        /// The term of the election.
        term: Term,
        /// Whether this was a Pre-Vote.
        pre_vote: bool,
    },
    /// The candidate won the election.
    BecameLeader {
        /// The term of the new leader.
        term: Term,
        /// The servers that voted for the new leader.
        voters: ServerSet,
        /// The total number of voters. In a joint configuration, this counts the voters of both C-old and C-new.
        of: u32,
        /// The configuration in which the majority was counted.
        membership: Membership,
    },
    /// The server recognized the leader of its term.
    FollowsLeader {
        leader: ServerId,
        /// The leader's term.
        term: Term,
        /// Whether the server was a candidate in the leader's term.
        was_candidate: bool,
    },
    /// The leader heard from another server that claims to be the leader of the same term. This is impossible in correct Raft.
    HeardRivalLeader {
        /// The other server that claims to be the leader.
        rival: ServerId,
        /// The term that both servers claim to lead.
        term: Term,
    },

    /// The leader stepped down because it had not heard from a majority for an election timeout, or for `Config::leader_lease`.
    LostQuorum {
        /// The term in which the server was leader.
        term: Term,
    },
    /// The leader stepped down because it is no longer a voter.
    LeftCluster {
        /// The term in which the server was leader.
        term: Term,
        /// The index of the configuration entry in which the server is no longer a voter.
        index: LogIndex,
    },

    // ── Replication ──
    /// The leader sent a heartbeat.
    SentHeartbeat {
        /// The follower that the message was sent to.
        to: ServerId,
    },
    /// The leader sent entries that a follower lacks.
    SentEntries {
        /// The follower that the message was sent to.
        to: ServerId,
        /// The index of the first entry.
        first: LogIndex,
        /// The index of the last entry.
        last: LogIndex,
    },
    /// The leader appended a client's command to its log.
    AppendedCommand {
        client: ClientId,
        /// The serial number that the client gave the command.
        serial: u64,
        /// The entry's index.
        index: LogIndex,
        /// The leader's term.
        term: Term,
    },
    /// The leader appended a no-op entry at the start of its term.
    AppendedNoop {
        /// The entry's index.
        index: LogIndex,
        /// The leader's term.
        term: Term,
    },
    /// The server refused to change the configuration or to transfer leadership because it is not the leader.
    RefusedRequest {
        /// The leader that the server knows of, if any.
        leader: Option<ServerId>,
    },
    /// The server refused a client's command because it is not the leader.
    RefusedCommand {
        client: ClientId,
        /// The leader that the server knows of, if any.
        leader: Option<ServerId>,
    },
    /// The leader refused a client's command because it is transferring leadership.
    RefusedInTransfer {
        client: ClientId,
        /// The server that is to become the next leader.
        to: ServerId,
    },
    /// The server rejected entries or a snapshot from a leader of an earlier term.
    RefusedStaleLeader {
        /// The deposed leader.
        leader: ServerId,
        /// The deposed leader's term.
        leader_term: Term,
        /// The current term of the server that rejected the message.
        term: Term,
        /// Whether the leader sent a snapshot instead of entries.
        is_snapshot: bool,
    },
    /// The follower rejected entries because its log does not match the leader's log at the index just before those entries.
    RefusedMismatch {
        leader: ServerId,
        /// The index just before the rejected entries.
        prev_log_index: LogIndex,
        /// The term of the leader's entry at `prev_log_index`.
        prev_log_term: Term,
        /// The term of the follower's entry at `prev_log_index`, or `None` if the follower's log ends before that index.
        own_term: Option<Term>,
    },
    /// The follower rejected entries that conflict with its committed entries. This is impossible in correct Raft.
    RefusedToUncommit {
        leader: ServerId,
        /// The first conflicting index.
        from: LogIndex,
        /// The term of the follower's entry at `from`.
        own_term: Term,
        /// The term of the leader's entry at `from`.
        leader_term: Term,
        /// The follower's commit index.
        commit_index: LogIndex,
    },
    /// The follower deleted entries that conflict with the leader's entries.
    DeletedConflict {
        /// The first conflicting index.
        from: LogIndex,
        /// The term of the follower's entry at `from`.
        own_term: Term,
        /// The term of the leader's entry at `from`.
        leader_term: Term,
        /// The follower's last log index before the deletion.
        last: LogIndex,
    },
    /// The follower appended entries from the leader.
    AppendedEntries {
        leader: ServerId,
        /// The index of the first new entry.
        first: LogIndex,
        /// The index of the last new entry.
        last: LogIndex,
    },
    /// The follower's log already contained everything that the leader sent.
    MatchedLeader {
        leader: ServerId,
        /// The last index known to match.
        match_index: LogIndex,
    },
    /// The leader learned that a follower has replicated more entries.
    FollowerMatched {
        follower: ServerId,
        /// The last index known to match.
        match_index: LogIndex,
    },
    /// A follower's log did not match, so the leader decreased the follower's next index.
    SteppedBack {
        follower: ServerId,
        /// The index of the next entry to send to the follower.
        next_index: LogIndex,
    },
    /// A follower reported a mismatch at an index that it had already acknowledged. Either the reply is old, or the
    /// follower lost entries. A match index never decreases, so the leader doesn't resend the acknowledged entries.
    DoubtedMismatch {
        follower: ServerId,
        /// The last index that the follower acknowledged.
        match_index: LogIndex,
    },

    // ── Commitment ──
    /// The leader advanced the commit index to an entry of its own term that a majority stores. Some flaws let the
    /// leader commit an entry of an earlier term, or an entry that no majority stores.
    Committed {
        /// The entry's index.
        index: LogIndex,
        entry_term: Term,
        /// The leader's term.
        term: Term,
        /// The voters known to have the entry on disk. With a flaw, a voter's write may still be pending.
        holders: ServerSet,
        /// The total number of voters. In a joint configuration, this counts the voters of both C-old and C-new.
        of: u32,
        /// The configuration in which the majority was counted.
        membership: Membership,
    },
    /// A majority stores an entry, but the entry is from an earlier term, so the leader can't commit it by counting
    /// replicas (Figure 8).
    WithheldCommit {
        /// The entry's index.
        index: LogIndex,
        entry_term: Term,
        /// The leader's term.
        term: Term,
        /// The voters known to store the entry, as in [`Reason::Committed`].
        holders: ServerSet,
        /// The total number of voters. In a joint configuration, this counts the voters of both C-old and C-new.
        of: u32,
        /// The configuration in which the majority was counted.
        membership: Membership,
    },
    /// The follower learned a higher commit index from the leader.
    LearnedCommit {
        /// The follower's new commit index.
        commit_index: LogIndex,
        /// The leader's commit index.
        leader_commit: LogIndex,
        /// The index of the last entry that the leader's message confirms. Only a flaw lets the follower commit beyond
        /// this index.
        last_new: LogIndex,
    },

    // ── Snapshots ──
    /// The server took a snapshot and dropped the entries that the snapshot covers.
    TookSnapshot {
        /// The last index that the snapshot covers.
        index: LogIndex,
        /// The number of entries dropped.
        dropped: u64,
    },
    /// The server took no snapshot because its latest snapshot already covers all applied entries.
    SkippedSnapshot {
        /// The last index applied.
        index: LogIndex,
    },
    /// The leader sent a snapshot chunk to a follower that needs compacted entries.
    SentSnapshot {
        /// The follower that the message was sent to.
        to: ServerId,
        /// The last index that the snapshot covers.
        index: LogIndex,
        /// The offset of the chunk.
        offset: u64,
        /// Whether this is the last chunk.
        done: bool,
    },
    /// The follower received part of a snapshot and is waiting for more.
    StoredSnapshotPart {
        leader: ServerId,
        /// The last index that the snapshot covers.
        index: LogIndex,
        /// The number of bytes received so far.
        bytes: u64,
    },
    /// The follower installed the leader's snapshot.
    InstalledSnapshot {
        leader: ServerId,
        /// The last index that the snapshot covers.
        index: LogIndex,
        /// Whether the follower keeps its own entries after `index`.
        keeps_suffix: bool,
        /// Whether the follower is a witness, which discards the snapshot's data.
        is_witness: bool,
    },
    /// The follower ignored a snapshot because it has already committed every entry that the snapshot covers.
    IgnoredOldSnapshot {
        leader: ServerId,
        /// The last index that the snapshot covers.
        index: LogIndex,
        /// The follower's commit index.
        commit_index: LogIndex,
    },

    // ── Clients ──
    /// The server opened a session for a client.
    OpenedSession {
        client: ClientId,
        /// The index of the entry that opened the session.
        index: LogIndex,
    },
    /// The server expired the least recently used session.
    ExpiredSession { client: ClientId },
    /// The server skipped a command that had already taken effect.
    SkippedDuplicate {
        client: ClientId,
        /// The serial number that the client gave the command.
        serial: u64,
        /// The entry's index.
        index: LogIndex,
    },
    /// The server skipped a command whose client has no session, or whose session expired.
    RefusedWithoutSession {
        client: ClientId,
        /// The session named in the command.
        session: Option<SessionId>,
        /// The serial number that the client gave the command.
        serial: u64,
        /// The entry's index.
        index: LogIndex,
    },
    /// The leader delayed a read until an entry of its own term is committed.
    DelayedRead {
        client: ClientId,
        /// The serial number that the client gave the read.
        serial: u64,
        /// The leader's term.
        term: Term,
    },
    /// The leader saved its commit index as the read index, and began to confirm that it is still the leader.
    BeganRead {
        client: ClientId,
        /// The serial number that the client gave the read.
        serial: u64,
        /// The commit index when the leader began the read. The entry at this index must be applied before the read is answered.
        read_index: LogIndex,
        /// How the leader confirms that it is still the leader.
        proof: ReadProof,
    },
    /// The leader answered a read.
    ServedRead {
        client: ClientId,
        /// The serial number that the client gave the read.
        serial: u64,
        /// The commit index when the leader began the read. The entry at this index must be applied before the read is answered.
        read_index: LogIndex,
        /// How the leader confirmed that it was still the leader.
        proof: ReadProof,
    },

    // ── Membership ──
    /// The leader appended a new configuration, which takes effect at once.
    ChangedMembership {
        /// The index of the entry that contains the configuration.
        index: LogIndex,
        /// The new configuration.
        membership: Membership,
        /// Whether the new configuration ends a joint configuration.
        leaves_joint: bool,
    },
    /// The leader refused to change the configuration.
    RefusedChange {
        /// The requested change.
        change: Change,
        /// Why the leader refused the change.
        because: ChangeRefusal,
    },
    /// The follower received a new configuration, which takes effect at once.
    AdoptedMembership {
        /// The index of the entry that contains the configuration.
        index: LogIndex,
        /// The new configuration.
        membership: Membership,
        /// Whether the new configuration ends a joint configuration.
        leaves_joint: bool,
    },
    /// The server deleted a configuration entry, so the previous configuration is in force again. If a snapshot
    /// replaced the log, the snapshot's configuration is in force instead.
    RolledBackMembership {
        /// The index of the deleted configuration.
        index: LogIndex,
        /// The configuration in force after the deletion.
        membership: Membership,
    },

    // ── Leadership transfer ──
    /// The leader started a leadership transfer: it stopped accepting commands and began to bring the target's log up to date.
    StartedTransfer {
        /// The target of the leadership transfer.
        to: ServerId,
        /// The target's match index.
        match_index: LogIndex,
        /// The leader's last index, which the target must reach.
        last_index: LogIndex,
    },
    /// The leader refused to transfer leadership.
    RefusedTransfer {
        /// The target of the leadership transfer.
        to: ServerId,
        /// Why the leader refused the transfer.
        because: TransferRefusal,
    },
    /// The target of a leadership transfer has the whole log, so the leader told the target to start an election.
    ToldToTakeOver {
        /// The target of the leadership transfer.
        to: ServerId,
    },
    /// The leader aborted a leadership transfer and accepts commands again.
    AbortedTransfer {
        /// The target of the leadership transfer.
        to: ServerId,
        /// Why the leader aborted the transfer.
        because: TransferEnd,
    },
    /// The leader found that a preferred server (`Config::preferred`) has caught up, and will transfer leadership to that server.
    PrefersLeader {
        /// The preferred server.
        to: ServerId,
    },
    /// The leader stepped down because it received `Input::Resign`.
    Resigned {
        /// The term in which the server was leader.
        term: Term,
    },
}

/// What makes a message out of date.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Staleness {
    /// The message is from an earlier term (§5.1).
    OldTerm,
    /// The message answers a vote request, but the server is no longer counting those votes (§5.2).
    LateVote,
    /// The message rejects an AppendEntries, but the leader has already retried or has received a newer reply (§5.3).
    LateRefusal,
    /// The server is no longer waiting for the message. No rule of the paper covers this case.
    Unawaited,
}
