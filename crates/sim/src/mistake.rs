//! Decisions of another implementation that Raft doesn't allow.

use raft::{Flaw, LogIndex, Refusal, Rule, ServerId, ServerSet, Term, Time};

use crate::Gaps;

/// A decision that Raft doesn't allow, with the numbers that show it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[expect(missing_docs, reason = "a field whose name says all has no line that repeats it")]
pub enum Mistake {
    /// It granted a vote that it must refuse.
    GrantedVote { candidate: ServerId, term: Term, because: Refusal },
    /// It refused a vote that it must grant.
    RefusedVote { candidate: ServerId, term: Term },
    /// It changed or forgot its vote within a term.
    ChangedVote { term: Term, old: ServerId, new: Option<ServerId> },
    /// It did not take over the higher term of a message.
    IgnoredTerm { own: Term, seen: Term },
    /// Its term decreased.
    TermWentBack { old: Term, new: Term },
    /// It became leader without a majority.
    LedWithoutMajority {
        term: Term,
        voters: ServerSet,
        /// The number of votes it needs.
        needed: u32,
    },
    /// It accepted the leader of its term, but stayed a candidate.
    StayedCandidate { leader: ServerId, term: Term },
    /// It accepted entries from a leader of an earlier term.
    ObeyedStaleLeader { leader: ServerId, leader_term: Term, term: Term },
    /// It accepted entries although its log doesn't match the leader's before them.
    SkippedCheck {
        leader: ServerId,
        prev_log_index: LogIndex,
        prev_log_term: Term,
        /// The term of its own entry there, or none if its log is shorter.
        own_term: Option<Term>,
    },
    /// It refused entries that fit its log.
    RefusedEntries {
        leader: ServerId,
        /// The last index of its log with these entries.
        last: LogIndex,
    },
    /// It deleted entries that don't conflict with the leader's.
    DeletedEntries { from: LogIndex, last: LogIndex },
    /// It kept an entry that conflicts with the leader's.
    KeptConflict {
        index: LogIndex,
        own_term: Term,
        /// The term of the leader's entry there, or none if an earlier one conflicts.
        leader_term: Option<Term>,
    },
    /// It accepted new entries but did not store them.
    LostNewEntries { from: LogIndex, last: LogIndex },
    /// As a leader, it deleted or replaced entries of its own log.
    RewroteOwnLog { from: LogIndex, last: LogIndex },
    /// As a leader, it committed an entry that no majority is known to store.
    CommittedWithoutMajority {
        index: LogIndex,
        /// The servers known to store the entry.
        holders: ServerSet,
        /// The number of servers it needs.
        needed: u32,
    },
    /// As a leader, it committed an entry of an earlier term by counting copies (Figure 8).
    CommittedOldTerm { index: LogIndex, entry_term: Term, term: Term },
    /// As a follower, it committed entries that the leader has not confirmed.
    CommittedTooMuch {
        index: LogIndex,
        /// The last index that it may commit.
        allowed: LogIndex,
    },
    /// It restarted in an earlier term.
    ForgotTerm { old: Term, new: Term },
    /// It restarted without the vote that it had given.
    ForgotVote { term: Term, candidate: ServerId },
    /// It restarted without entries that it had stored.
    ForgotEntries { from: LogIndex, last: LogIndex },
    /// It did not take over the higher term of a reply.
    IgnoredReply { from: ServerId, own: Term, seen: Term },
    /// It started an election without raising its term.
    KeptTerm { term: Term },
    /// It entered a new term with the vote of the old one.
    KeptVote { candidate: ServerId, old: Term, new: Term },
    /// Its entry has another command than an entry with the same index and term (Log Matching).
    OtherCommand {
        index: LogIndex,
        term: Term,
        /// The server that had the entry first. It can be the same one.
        other: ServerId,
    },
    /// It refused a repeated request of the candidate that has its vote.
    RefusedVoteAgain { candidate: ServerId, term: Term },
    /// It refused an AppendEntries, but changed entries that the request doesn't show to be in conflict.
    ChangedLogOnRefusal { leader: ServerId, from: LogIndex },
    /// It refused a vote that it must refuse, but recorded it as given.
    RecordedRefusedVote { candidate: ServerId, term: Term, because: Refusal },
    /// It installed a snapshot up to this entry, and kept later entries that don't follow it (Figure 13).
    KeptAfterSnapshot { index: LogIndex, term: Term },
}

/// The first mistake of its kind that [is harmless](Mistake::is_harmless).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct HarmlessMistake {
    /// When it was made.
    pub at: Time,
    /// The server that made it.
    pub server: ServerId,
    /// The line in the trace that shows it.
    pub line: u32,
    /// What is wrong.
    pub mistake: Mistake,
}

/// A decision that is wrong, unless something was the case that the log doesn't show.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Suspicion {
    /// When it was made.
    pub at: Time,
    /// The number of events up to and including it.
    pub events: u64,
    /// The server that made it.
    pub server: ServerId,
    /// The line in the trace that shows it.
    pub line: u32,
    /// What seems to be wrong.
    pub mistake: Mistake,
    /// What would make it right.
    pub excuse: Excuse,
}

/// Something that a log doesn't show, and that would make a [`Suspicion`] void.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "a field whose name says all has no line that repeats it")]
pub enum Excuse {
    /// The server crashed before the reply in this line left.
    UnsentReply { line: u32 },
    /// The server crashed before it saved the state in this line, and before it told any other server.
    UnsavedState { line: u32 },
    /// An event of this server is missing after the line `since`. Only numbers are needed to rule that out.
    MissingEvent { server: ServerId, since: u32 },
    /// More servers had voted or stored the entry than their lines show, or the cluster has other members. Only numbers are
    /// needed to rule that out.
    MissingSupport,
    /// Like `MissingEvent`, or without `since` like `MissingSupport`, in a log that has these gaps.
    Incomplete { server: ServerId, since: Option<u32>, gaps: Gaps },
    /// The list of entries begins after a snapshot, although no line shows one.
    HiddenSnapshot,
}

impl Mistake {
    /// A stable identifier for programs, such as `KeptTerm` or `GrantedVote AlreadyVoted`. The exercises of *Write Raft*
    /// match it, so it stays the same if a variant is renamed.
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

    /// Whether it has the same effect as a lost message, which Raft tolerates (§5.1). Such a mistake is no event of a
    /// replay: the run is judged as if the message had been lost, and
    /// [`World::harmless_mistakes`](crate::World::harmless_mistakes) lists it.
    ///
    /// A request that is refused without a reason isn't harmless: its sender acts on the refusal, and a cluster that always
    /// refuses makes no progress. Refusing a repeated request for a vote is: the first one was granted, and a candidate does
    /// nothing with a refusal from its own term.
    #[must_use]
    pub const fn is_harmless(self) -> bool {
        matches!(self, Mistake::IgnoredReply { .. } | Mistake::RefusedVoteAgain { .. })
    }

    /// The rule that it breaks.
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

    /// Whether it depends on the replies that a candidate or leader has got.
    pub(crate) const fn counts_replies(self) -> bool {
        matches!(self, Mistake::LedWithoutMajority { .. } | Mistake::CommittedWithoutMajority { .. })
    }

    /// Whether it is about what a server has lost in a crash.
    pub(crate) const fn follows_crash(self) -> bool {
        matches!(
            self,
            Mistake::ForgotTerm { .. } | Mistake::ForgotVote { .. } | Mistake::ForgotEntries { .. }
        )
    }

    /// The flaw of our own servers that does the same, if there is one.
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
