//! Decisions of another implementation that Raft doesn't allow.

use raft::{Flaw, LogIndex, Refusal, Rule, ServerId, ServerSet, Term, Time};

use crate::Gaps;

/// A server's decision that Raft doesn't allow, with the terms, indexes and servers that show what is wrong.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[expect(missing_docs, reason = "a field whose name says all has no line that repeats it")]
pub enum Mistake {
    /// The server granted a vote that it should have refused.
    GrantedVote { candidate: ServerId, term: Term, because: Refusal },
    /// The server refused a vote that it should have granted.
    RefusedVote { candidate: ServerId, term: Term },
    /// The server changed or forgot its vote within a term.
    ChangedVote { term: Term, old: ServerId, new: Option<ServerId> },
    /// The server did not adopt the higher term of a message.
    IgnoredTerm { own: Term, seen: Term },
    /// The server's term decreased.
    TermWentBack { old: Term, new: Term },
    /// The server became leader without a majority.
    LedWithoutMajority {
        term: Term,
        voters: ServerSet,
        /// The number of votes needed for a majority.
        needed: u32,
    },
    /// The server accepted the leader of its term, but stayed a candidate.
    StayedCandidate { leader: ServerId, term: Term },
    /// The server accepted entries from a leader of an earlier term.
    ObeyedStaleLeader { leader: ServerId, leader_term: Term, term: Term },
    /// The server accepted entries although its log doesn't match the leader's log at `prev_log_index`.
    SkippedCheck {
        leader: ServerId,
        prev_log_index: LogIndex,
        prev_log_term: Term,
        /// The term of the server's own entry at `prev_log_index`, or `None` if its log is shorter.
        own_term: Option<Term>,
    },
    /// The server refused entries although its log passes the consistency check.
    RefusedEntries {
        leader: ServerId,
        /// The last index that the server's log would have if it had accepted the entries.
        last: LogIndex,
    },
    /// The server deleted entries that don't conflict with the leader's entries.
    DeletedEntries { from: LogIndex, last: LogIndex },
    /// The server kept an entry that conflicts with the leader's log.
    KeptConflict {
        index: LogIndex,
        own_term: Term,
        /// The term of the leader's entry at `index`, or `None` if an earlier entry already conflicts.
        leader_term: Option<Term>,
    },
    /// The server accepted new entries but did not store them.
    LostNewEntries { from: LogIndex, last: LogIndex },
    /// A leader deleted or replaced entries of its own log.
    RewroteOwnLog { from: LogIndex, last: LogIndex },
    /// A leader committed an entry that no majority is known to store.
    CommittedWithoutMajority {
        index: LogIndex,
        /// The servers known to store the entry.
        holders: ServerSet,
        /// The number of servers needed for a majority.
        needed: u32,
    },
    /// A leader committed an entry of an earlier term by counting replicas (Figure 8).
    CommittedOldTerm { index: LogIndex, entry_term: Term, term: Term },
    /// A follower committed entries that the leader has not confirmed.
    CommittedTooMuch {
        index: LogIndex,
        /// The last index that the follower may commit.
        allowed: LogIndex,
    },
    /// The server restarted in an earlier term.
    ForgotTerm { old: Term, new: Term },
    /// The server restarted without the vote that it had cast.
    ForgotVote { term: Term, candidate: ServerId },
    /// The server restarted without entries that it had stored.
    ForgotEntries { from: LogIndex, last: LogIndex },
    /// The server did not adopt the higher term of a reply.
    IgnoredReply { from: ServerId, own: Term, seen: Term },
    /// The server started an election without incrementing its term.
    KeptTerm { term: Term },
    /// The server entered a new term but kept its vote from the old term.
    KeptVote { candidate: ServerId, old: Term, new: Term },
    /// One of the server's entries has a different command than another entry with the same index and term, which violates Log
    /// Matching.
    OtherCommand {
        index: LogIndex,
        term: Term,
        /// The server that first had an entry with this index and term. It can be the server that made the mistake.
        other: ServerId,
    },
    /// The server refused a repeated RequestVote from the candidate that it had already voted for.
    RefusedVoteAgain { candidate: ServerId, term: Term },
    /// The server refused an AppendEntries but still changed entries in its log. Nothing in the request conflicts with those entries.
    ChangedLogOnRefusal { leader: ServerId, from: LogIndex },
    /// The server correctly refused a vote, but recorded the vote as granted.
    RecordedRefusedVote { candidate: ServerId, term: Term, because: Refusal },
    /// The server installed a snapshot that ends at this index and term, and kept its own later entries. It should have discarded
    /// those entries, because its log didn't contain the snapshot's last entry (Figure 13).
    KeptAfterSnapshot { index: LogIndex, term: Term },
}

/// A mistake that [is harmless](Mistake::is_harmless). A replay keeps only the first harmless mistake of each kind.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct HarmlessMistake {
    /// The virtual time of the server's decision.
    pub at: Time,
    /// The server that made the decision.
    pub server: ServerId,
    /// The line in the trace that shows the decision.
    pub line: u32,
    /// What is wrong.
    pub mistake: Mistake,
}

/// A decision that looks wrong but isn't a proven mistake, because something that the log file doesn't show could justify it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Suspicion {
    /// The virtual time of the server's decision.
    pub at: Time,
    /// The number of events up to and including the decision.
    pub events: u64,
    /// The server that made the decision.
    pub server: ServerId,
    /// The line in the trace that shows the decision.
    pub line: u32,
    /// What seems to be wrong.
    pub mistake: Mistake,
    /// What would make the decision correct.
    pub excuse: Excuse,
}

/// A possible explanation for a [`Suspicion`]. The log file doesn't show that it happened, but if it did, the decision was correct.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "a field whose name says all has no line that repeats it")]
pub enum Excuse {
    /// The server logged a reply at `line`, but crashed before it actually sent the reply.
    UnsentReply { line: u32 },
    /// The server logged a state at `line`, but crashed before it saved that state or told any other server about it.
    UnsavedState { line: u32 },
    /// The log file lacks an event of `server` after line `since`. If the log file had sequence numbers, they would show whether an event
    /// is really missing.
    MissingEvent { server: ServerId, since: u32 },
    /// More servers had voted or stored the entry than the log file shows, or the cluster has other members. If the log file had sequence
    /// numbers, they would be enough to rule out this explanation.
    MissingSupport,
    /// The log file may be incomplete, as in `MissingEvent` if `since` is set, or as in `MissingSupport` if it isn't. Adding sequence
    /// numbers wouldn't be enough to rule out this explanation, because the log file omits other information too. `gaps` lists what it
    /// omits.
    Incomplete { server: ServerId, since: Option<u32>, gaps: Gaps },
    /// The server has a snapshot that the log file never mentions, and the log file shows only the entries after that snapshot.
    HiddenSnapshot,
}

impl Mistake {
    /// A stable identifier for programs, such as `KeptTerm` or `GrantedVote AlreadyVoted`. The *Write Raft* exercises match on this
    /// identifier, so it must stay the same if a variant is renamed.
    #[must_use]
    pub const fn code(self) -> &'static str {
        match self {
            Mistake::GrantedVote { because: Refusal::StaleTerm { .. }, .. } => "GrantedVote StaleTerm",
            Mistake::GrantedVote { because: Refusal::AlreadyVoted { .. }, .. } => "GrantedVote AlreadyVoted",
            Mistake::GrantedVote { because: Refusal::LogBehind { .. }, .. } => "GrantedVote LogBehind",
            Mistake::RefusedVote { .. } => "RefusedVote",
            Mistake::ChangedVote { .. } => "ChangedVote",
            Mistake::IgnoredTerm { .. } => "IgnoredTerm",
            Mistake::TermWentBack { .. } => "TermWentBack",
            Mistake::LedWithoutMajority { .. } => "LedWithoutMajority",
            Mistake::StayedCandidate { .. } => "StayedCandidate",
            Mistake::ObeyedStaleLeader { .. } => "ObeyedStaleLeader",
            Mistake::SkippedCheck { .. } => "SkippedCheck",
            Mistake::RefusedEntries { .. } => "RefusedEntries",
            Mistake::DeletedEntries { .. } => "DeletedEntries",
            Mistake::KeptConflict { .. } => "KeptConflict",
            Mistake::LostNewEntries { .. } => "LostNewEntries",
            Mistake::RewroteOwnLog { .. } => "RewroteOwnLog",
            Mistake::CommittedWithoutMajority { .. } => "CommittedWithoutMajority",
            Mistake::CommittedOldTerm { .. } => "CommittedOldTerm",
            Mistake::CommittedTooMuch { .. } => "CommittedTooMuch",
            Mistake::ForgotTerm { .. } => "ForgotTerm",
            Mistake::ForgotVote { .. } => "ForgotVote",
            Mistake::ForgotEntries { .. } => "ForgotEntries",
            Mistake::IgnoredReply { .. } => "IgnoredReply",
            Mistake::KeptTerm { .. } => "KeptTerm",
            Mistake::KeptVote { .. } => "KeptVote",
            Mistake::OtherCommand { .. } => "OtherCommand",
            Mistake::RefusedVoteAgain { .. } => "RefusedVoteAgain",
            Mistake::ChangedLogOnRefusal { .. } => "ChangedLogOnRefusal",
            Mistake::RecordedRefusedVote { .. } => "RecordedRefusedVote",
            Mistake::KeptAfterSnapshot { .. } => "KeptAfterSnapshot",
        }
    }

    /// Whether the mistake has the same effect as a lost message, which Raft tolerates (§5.1). A replay records no event for such a
    /// mistake and checks the run as if the message had been lost. [`World::harmless_mistakes`](crate::World::harmless_mistakes)
    /// lists the mistake instead.
    ///
    /// Refusing a request for no reason isn't harmless: the sender acts on the refusal, and a cluster that always refuses makes no
    /// progress. Refusing a repeated RequestVote is harmless: the first request was granted, and a candidate ignores a refusal that
    /// carries its current term.
    #[must_use]
    pub const fn is_harmless(self) -> bool {
        matches!(self, Mistake::IgnoredReply { .. } | Mistake::RefusedVoteAgain { .. })
    }

    /// The Raft rule that the mistake breaks.
    #[must_use]
    pub const fn rule(self) -> Rule {
        match self {
            Mistake::GrantedVote { because: Refusal::StaleTerm { .. }, .. } => Rule::RequestVote1,
            Mistake::GrantedVote { .. }
            | Mistake::RefusedVote { .. }
            | Mistake::RefusedVoteAgain { .. }
            | Mistake::RecordedRefusedVote { .. }
            | Mistake::ChangedVote { .. }
            | Mistake::KeptVote { .. } => Rule::RequestVote2,
            Mistake::IgnoredTerm { .. } | Mistake::IgnoredReply { .. } | Mistake::TermWentBack { .. } => {
                Rule::AllServers2
            }
            Mistake::KeptTerm { .. } => Rule::Candidates1,
            Mistake::OtherCommand { .. } => Rule::Leaders3,
            Mistake::LedWithoutMajority { .. } => Rule::Candidates2,
            Mistake::StayedCandidate { .. } => Rule::Candidates3,
            Mistake::ObeyedStaleLeader { .. } => Rule::AppendEntries1,
            Mistake::SkippedCheck { .. } | Mistake::RefusedEntries { .. } => Rule::AppendEntries2,
            Mistake::DeletedEntries { .. }
            | Mistake::KeptConflict { .. }
            | Mistake::ChangedLogOnRefusal { .. } => Rule::AppendEntries3,
            Mistake::LostNewEntries { .. } => Rule::AppendEntries4,
            Mistake::KeptAfterSnapshot { .. } => Rule::InstallSnapshot7,
            Mistake::RewroteOwnLog { .. } => Rule::Leaders2,
            Mistake::CommittedWithoutMajority { .. } | Mistake::CommittedOldTerm { .. } => Rule::Leaders4,
            Mistake::CommittedTooMuch { .. } => Rule::AppendEntries5,
            Mistake::ForgotTerm { .. } | Mistake::ForgotVote { .. } | Mistake::ForgotEntries { .. } => {
                Rule::PersistentState
            }
        }
    }

    /// Whether the mistake depends on which replies a candidate or leader has received.
    pub(crate) const fn counts_replies(self) -> bool {
        matches!(self, Mistake::LedWithoutMajority { .. } | Mistake::CommittedWithoutMajority { .. })
    }

    /// Whether the mistake is about state that a server lost in a crash.
    pub(crate) const fn follows_crash(self) -> bool {
        matches!(
            self,
            Mistake::ForgotTerm { .. } | Mistake::ForgotVote { .. } | Mistake::ForgotEntries { .. }
        )
    }

    /// The flaw (a deliberate bug) that causes the same mistake in the built-in servers, if there is one.
    #[must_use]
    pub const fn flaw(self) -> Option<Flaw> {
        Some(match self {
            Mistake::GrantedVote { because: Refusal::AlreadyVoted { .. }, .. }
            | Mistake::ChangedVote { .. }
            | Mistake::ForgotVote { .. } => Flaw::VoteTwice,
            Mistake::GrantedVote { because: Refusal::LogBehind { .. }, .. } => Flaw::SkipElectionRestriction,
            Mistake::ForgotTerm { .. } => Flaw::ForgetTerm,
            Mistake::SkippedCheck { .. } => Flaw::SkipConsistencyCheck,
            Mistake::DeletedEntries { .. } => Flaw::TruncateOnStaleAppend,
            Mistake::CommittedWithoutMajority { .. } => Flaw::CommitWithoutQuorum,
            Mistake::CommittedOldTerm { .. } => Flaw::CommitOldTerm,
            Mistake::CommittedTooMuch { .. } => Flaw::CommitPastLastNewEntry,
            _ => return None,
        })
    }
}
