//! The reasons behind a server's decisions, each with the numbers that decided it.

use crate::{
    Change, ChangeRefusal, ClientId, ElectionCause, LogIndex, Membership, ReadProof, Refusal, ServerId,
    ServerSet, SessionId, Term, TransferEnd, TransferRefusal,
};

/// Why a server did something. "It" is the server whose step emitted the reason.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[expect(missing_docs, reason = "a field whose name says all has no line that repeats it")]
pub enum Reason {
    // ── All servers ──
    /// It started with the state on its disk.
    Started {
        /// The term on disk.
        term: Term,
        /// The vote on disk.
        voted_for: Option<ServerId>,
        /// The last index on disk.
        last_index: LogIndex,
    },
    /// It adopted a higher term from a message and became a follower.
    HigherTerm {
        /// The sender of the message.
        from: ServerId,
        /// The previous term.
        old: Term,
        /// The new term.
        new: Term,
    },
    /// It applied a committed entry to its state machine.
    Applied {
        /// The entry's index.
        index: LogIndex,
        /// The entry's term.
        term: Term,
    },
    /// It ignored a reply to a request that is no longer relevant.
    IgnoredStaleReply {
        /// The sender of the reply.
        from: ServerId,
        /// The term of the reply.
        term: Term,
    },

    // ── Elections ──
    /// It became a candidate and requested votes.
    StartedElection {
        /// The term of the election.
        term: Term,
        /// Why it started.
        cause: ElectionCause,
    },
    /// It asked the others whether they would vote for it.
    StartedPreVote {
        /// The term of the election that would follow.
        term: Term,
        /// Why it started.
        cause: ElectionCause,
    },
    /// It can't start an election because it is not a voter.
    MayNotCampaign {
        /// Its term.
        term: Term,
    },
    /// It can't start an election because a leader that it may just have heard from may hold a lease.
    BoundByLease {
        /// Its term.
        term: Term,
    },
    /// It granted its vote.
    GrantedVote {
        /// The candidate.
        candidate: ServerId,
        /// The term of the election.
        term: Term,
        /// Whether the candidate's log is at least as up-to-date as its own. False only with a flaw.
        up_to_date: bool,
        /// Whether this was a Pre-Vote.
        pre_vote: bool,
    },
    /// It ignored a candidate because it hears from a leader.
    IgnoredCandidate {
        candidate: ServerId,
        /// The candidate's term.
        term: Term,
        /// That leader, if known.
        leader: Option<ServerId>,
    },
    /// It refused its vote.
    RefusedVote {
        /// The candidate.
        candidate: ServerId,
        /// The term of the election.
        term: Term,
        /// Why.
        because: Refusal,
        /// Whether this was a Pre-Vote.
        pre_vote: bool,
    },
    /// It received a vote.
    CountedVote {
        /// The voter.
        from: ServerId,
        /// The term of the election.
        term: Term,
        /// The votes so far, including its own. In a joint configuration, only those from the half that is
        /// further from a majority.
        votes: u32,
        /// The votes it needs in that configuration.
        needed: u32,
        /// Whether the configuration is joint.
        joint: bool,
        /// Whether this was a Pre-Vote.
        pre_vote: bool,
    },
    /// It was refused a vote.
    WasRefusedVote {
        /// The server that refused.
        from: ServerId,
        /// The term of the election.
        term: Term,
        /// Whether this was a Pre-Vote.
        pre_vote: bool,
    },
    /// It won the election.
    BecameLeader {
        /// The term it leads.
        term: Term,
        /// The servers that voted for it.
        voters: ServerSet,
        /// The number of voters. In a joint configuration, those of C-old and C-new together.
        of: u32,
        /// The configuration that decides.
        membership: Membership,
    },
    /// It recognized the leader of its term.
    FollowsLeader {
        leader: ServerId,
        /// The leader's term.
        term: Term,
        /// Whether it was a candidate in that term.
        was_candidate: bool,
    },
    /// It leads this term and heard from another server that claims to: impossible in correct Raft.
    HeardRivalLeader {
        /// The other server.
        rival: ServerId,
        /// The term of both.
        term: Term,
    },

    /// It stepped down because it heard from no majority for an election timeout.
    LostQuorum {
        /// The term it led.
        term: Term,
    },
    /// It stepped down because it is no longer a voter.
    LeftCluster {
        /// The term it led.
        term: Term,
        /// The index of the configuration without it.
        index: LogIndex,
    },

    // ── Replication ──
    /// It sent a heartbeat.
    SentHeartbeat {
        /// The follower.
        to: ServerId,
    },
    /// It sent entries that a follower lacks.
    SentEntries {
        /// The follower.
        to: ServerId,
        /// The index of the first entry.
        first: LogIndex,
        /// The index of the last entry.
        last: LogIndex,
    },
    /// It appended a client's command to its log.
    AppendedCommand {
        client: ClientId,
        /// The client's number for the command.
        serial: u64,
        /// The entry's index.
        index: LogIndex,
        /// The leader's term.
        term: Term,
    },
    /// It appended a no-op entry at the start of its term.
    AppendedNoop {
        /// The entry's index.
        index: LogIndex,
        /// The leader's term.
        term: Term,
    },
    /// It refused to change the configuration or to transfer leadership because it is not the leader.
    RefusedRequest {
        /// The leader it knows of.
        leader: Option<ServerId>,
    },
    /// It refused a client's command because it is not the leader.
    RefusedCommand {
        client: ClientId,
        /// The leader it knows of.
        leader: Option<ServerId>,
    },
    /// It refused a client's command because of a leadership transfer.
    RefusedInTransfer {
        client: ClientId,
        /// The next leader.
        to: ServerId,
    },
    /// It rejected entries from a leader of an earlier term.
    RefusedStaleLeader {
        /// The deposed leader.
        leader: ServerId,
        /// That leader's term.
        leader_term: Term,
        /// Its own term.
        term: Term,
        /// Whether the leader has sent a snapshot instead of entries.
        is_snapshot: bool,
    },
    /// It rejected entries because its log does not match the leader's just before them.
    RefusedMismatch {
        leader: ServerId,
        /// The index before the entries.
        prev_log_index: LogIndex,
        /// The term of the leader's entry there.
        prev_log_term: Term,
        /// The term of its own entry there, or none if its log is shorter.
        own_term: Option<Term>,
    },
    /// It rejected entries that conflict with committed ones: impossible in correct Raft.
    RefusedToUncommit {
        leader: ServerId,
        /// The first conflicting index.
        from: LogIndex,
        /// The term of its own entry there.
        own_term: Term,
        /// The term of the leader's entry there.
        leader_term: Term,
        /// Its commit index.
        commit_index: LogIndex,
    },
    /// It deleted entries that conflict with the leader's.
    DeletedConflict {
        /// The first conflicting index.
        from: LogIndex,
        /// The term of its own entry there.
        own_term: Term,
        /// The term of the leader's entry there.
        leader_term: Term,
        /// Its last index before the deletion.
        last: LogIndex,
    },
    /// It appended entries from the leader.
    AppendedEntries {
        leader: ServerId,
        /// The index of the first new entry.
        first: LogIndex,
        /// The index of the last new entry.
        last: LogIndex,
    },
    /// Its log already contained everything that the leader sent.
    MatchedLeader {
        leader: ServerId,
        /// The last index known to match.
        match_index: LogIndex,
    },
    /// A follower replicated more entries.
    FollowerMatched {
        follower: ServerId,
        /// The last index known to match.
        match_index: LogIndex,
    },
    /// A follower's log did not match, so the leader moved its next index back.
    SteppedBack {
        follower: ServerId,
        /// The next entry to send to it.
        next_index: LogIndex,
    },
    /// A follower reported a mismatch at an index that it had acknowledged: the reply is old, or the follower
    /// lost entries. A match index never decreases, so the leader doesn't send them again.
    DoubtedMismatch {
        follower: ServerId,
        /// The last index that the follower acknowledged.
        match_index: LogIndex,
    },

    // ── Commitment ──
    /// It advanced the commit index to an entry of its own term that a majority stores. Flaws relax these
    /// conditions.
    Committed {
        /// The entry's index.
        index: LogIndex,
        entry_term: Term,
        /// The leader's term.
        term: Term,
        /// The voters known to store it durably. With a flaw, a write may still be pending.
        holders: ServerSet,
        /// The number of voters. In a joint configuration, those of C-old and C-new together.
        of: u32,
        /// The configuration that decides.
        membership: Membership,
    },
    /// A majority stores an entry, but it is from an earlier term, so the leader can't commit it by counting
    /// replicas (Figure 8).
    WithheldCommit {
        /// The entry's index.
        index: LogIndex,
        entry_term: Term,
        /// The leader's term.
        term: Term,
        /// The voters known to store it, as in [`Reason::Committed`].
        holders: ServerSet,
        /// The number of voters. In a joint configuration, those of C-old and C-new together.
        of: u32,
        /// The configuration that decides.
        membership: Membership,
    },
    /// It learned a higher commit index from the leader.
    LearnedCommit {
        /// Its new commit index.
        commit_index: LogIndex,
        /// The leader's commit index.
        leader_commit: LogIndex,
        /// The last entry that this message confirms. Only a flaw lets it commit more.
        last_new: LogIndex,
    },

    // ── Snapshots ──
    /// It took a snapshot and dropped the entries that the snapshot covers.
    TookSnapshot {
        /// The last index that the snapshot covers.
        index: LogIndex,
        /// The number of entries dropped.
        dropped: u64,
    },
    /// It took no snapshot because the latest one covers all applied entries.
    SkippedSnapshot {
        /// The last index applied.
        index: LogIndex,
    },
    /// It sent a snapshot chunk to a follower that needs compacted entries.
    SentSnapshot {
        /// The follower.
        to: ServerId,
        /// The last index that the snapshot covers.
        index: LogIndex,
        /// The offset of the chunk.
        offset: u64,
        /// Whether this is the last chunk.
        done: bool,
    },
    /// It received part of a snapshot and waits for more.
    StoredSnapshotPart {
        leader: ServerId,
        /// The last index that the snapshot covers.
        index: LogIndex,
        /// The number of bytes received so far.
        bytes: u64,
    },
    /// It installed the leader's snapshot.
    InstalledSnapshot {
        leader: ServerId,
        /// The last index that the snapshot covers.
        index: LogIndex,
        /// Whether it keeps its own entries after that index.
        keeps_suffix: bool,
        /// Whether it is a witness, which keeps none of the data.
        is_witness: bool,
    },
    /// It ignored a snapshot because everything in it is already committed here.
    IgnoredOldSnapshot {
        leader: ServerId,
        /// The last index that the snapshot covers.
        index: LogIndex,
        /// Its own commit index.
        commit_index: LogIndex,
    },

    // ── Clients ──
    /// It opened a session for a client.
    OpenedSession {
        client: ClientId,
        /// The index of the entry that opened it.
        index: LogIndex,
    },
    /// It expired the least recently used session.
    ExpiredSession { client: ClientId },
    /// It skipped a command that had already taken effect.
    SkippedDuplicate {
        client: ClientId,
        /// The client's number for the command.
        serial: u64,
        /// The entry's index.
        index: LogIndex,
    },
    /// It skipped a command whose client has no session, or whose session expired.
    RefusedWithoutSession {
        client: ClientId,
        /// The session named in the command.
        session: Option<SessionId>,
        /// The client's number for the command.
        serial: u64,
        /// The entry's index.
        index: LogIndex,
    },
    /// It delayed a read until an entry of its own term is committed.
    DelayedRead {
        client: ClientId,
        /// The client's number for the read.
        serial: u64,
        /// The leader's term.
        term: Term,
    },
    /// It saved the commit index for a read and began to confirm that it still leads.
    BeganRead {
        client: ClientId,
        /// The client's number for the read.
        serial: u64,
        /// The commit index when the read arrived.
        read_index: LogIndex,
        /// How it confirms that it still leads.
        proof: ReadProof,
    },
    /// It answered a read.
    ServedRead {
        client: ClientId,
        /// The client's number for the read.
        serial: u64,
        /// The commit index when the read arrived.
        read_index: LogIndex,
        /// How it confirmed that it still led.
        proof: ReadProof,
    },

    // ── Membership ──
    /// It appended a new configuration, which takes effect at once.
    ChangedMembership {
        /// The index of the configuration.
        index: LogIndex,
        /// The configuration.
        membership: Membership,
        /// Whether this ends a joint configuration.
        leaves_joint: bool,
    },
    /// It refused to change the configuration.
    RefusedChange {
        /// The requested change.
        change: Change,
        /// Why.
        because: ChangeRefusal,
    },
    /// It received a new configuration, which takes effect at once.
    AdoptedMembership {
        /// The index of the configuration.
        index: LogIndex,
        /// The configuration.
        membership: Membership,
        /// Whether this ends a joint configuration.
        leaves_joint: bool,
    },
    /// It deleted an entry with a configuration, so the previous one is in force again, or that of the snapshot that replaces its log.
    RolledBackMembership {
        /// The index of the deleted configuration.
        index: LogIndex,
        /// The configuration in force.
        membership: Membership,
    },

    // ── Leadership transfer ──
    /// It stopped accepting commands and began to bring the target's log up to date.
    StartedTransfer {
        /// The target.
        to: ServerId,
        /// The target's match index.
        match_index: LogIndex,
        /// The leader's last index, which the target must reach.
        last_index: LogIndex,
    },
    /// It refused to transfer leadership.
    RefusedTransfer {
        /// The target.
        to: ServerId,
        /// Why.
        because: TransferRefusal,
    },
    /// It told the target, which has the whole log, to start an election.
    ToldToTakeOver {
        /// The target.
        to: ServerId,
    },
    /// It aborted a leadership transfer and accepts commands again.
    AbortedTransfer {
        /// The target.
        to: ServerId,
        /// Why.
        because: TransferEnd,
    },
    /// It found that a preferred server has caught up.
    PrefersLeader {
        /// That server.
        to: ServerId,
    },
    /// It stepped down because it was told to.
    Resigned {
        /// The term it led.
        term: Term,
    },
}
