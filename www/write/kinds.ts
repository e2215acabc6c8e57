// The kinds of failure. They are the same in every language, and code decides by them instead of by a failure's sentences.

export type FailureKind =
  | DecisionKind
  | PropertyKind
  | RuleKind
  | SymptomKind
  | BackupKind
  | SnapshotKind
  | StoreKind
  | PreVoteKind
  | ErrorKind;

/** Tells apart the failures of one kind. */
export type Reason =
  | DecisionReason
  | "AfterSnapshot"
  | "Ahead"
  | "Compacted"
  | "Conflict"
  | "Ever"
  | "InSnapshot"
  | "Loaded"
  | "Minority"
  | "NoResult"
  | "OffByOne"
  | "Older"
  | "Overlap"
  | "Pending"
  | "Repeat"
  | "Replaced"
  | "SameClient"
  | "Set"
  | "Short";

/** A wrong decision that Rust finds: the first word of `Mistake::code` in crates/sim. */
type DecisionKind =
  | "ChangedLogOnRefusal"
  | "ChangedVote"
  | "CommittedOldTerm"
  | "CommittedTooMuch"
  | "CommittedWithoutMajority"
  | "DeletedEntries"
  | "ForgotEntries"
  | "ForgotTerm"
  | "ForgotVote"
  | "GrantedVote"
  | "IgnoredReply"
  | "IgnoredTerm"
  | "KeptAfterSnapshot"
  | "KeptConflict"
  | "KeptTerm"
  | "KeptVote"
  | "LedWithoutMajority"
  | "LostNewEntries"
  | "ObeyedStaleLeader"
  | "OtherCommand"
  | "RecordedRefusedVote"
  | "RefusedEntries"
  | "RefusedVote"
  | "RefusedVoteAgain"
  | "RewroteOwnLog"
  | "SkippedCheck"
  | "StayedCandidate"
  | "TermWentBack";

/** The second word of `Mistake::code`. */
type DecisionReason = "AlreadyVoted" | "LogBehind" | "StaleTerm";

/** A broken property that Rust finds: `Property::id` in crates/check. */
type PropertyKind =
  | "committed-stays"
  | "durability"
  | "election-safety"
  | "exactly-once"
  | "leader-append-only"
  | "leader-completeness"
  | "linearizability"
  | "log-matching"
  | "monotonic"
  | "quorum"
  | "state-machine-safety";

/** A broken rule of Figure 2 that a run's log doesn't show. */
type RuleKind =
  | "CommittedLess"
  | "EarlyEntries"
  | "Gap"
  | "KeptRole"
  | "LateEntries"
  | "NoOwnVote"
  | "NotLeader"
  | "TimerForDeposed"
  | "TimerForRefused"
  | "TimerNotRestarted"
  | "YieldedToOlderTerm";

/** The cluster leaves work undone. */
type SymptomKind =
  | "Behind"
  | "NoAnswer"
  | "NoCandidate"
  | "NoCommit"
  | "NoElection"
  | "NoEntry"
  | "NoHeartbeat"
  | "NoLeader"
  | "NotApplied"
  | "Restless"
  | "Uninformed";

/** A leader backs up `nextIndex` wrongly (§5.3). */
type BackupKind = "BelowMatch" | "MatchChanged" | "NoIndex" | "NoNumber" | "NoStep" | "PastMatch" | "Slow";

/** The rules of §7 and Figure 13. */
type SnapshotKind =
  | "Access"
  | "AppliedAgain"
  | "AppliedUncommitted"
  | "CommitBehind"
  | "EntriesGone"
  | "EntriesLost"
  | "EntriesMoved"
  | "ForgotSnapshot"
  | "LogFull"
  | "LostTerm"
  | "MatchFromRefusal"
  | "MatchTooHigh"
  | "Misplaced"
  | "NotInstalled"
  | "OtherEntries"
  | "OtherIndex"
  | "OtherSnapshot"
  | "RolledBack"
  | "SentAgain"
  | "SnapshotUncommitted"
  | "StaleSnapshot"
  | "SuffixKept"
  | "SuffixLost"
  | "Untrue"
  | "WrongData"
  | "WrongSnapshot";

/** A wrong state or a wrong answer of a key–value store. */
type StoreKind =
  | "AppliedTwice"
  | "ReadBeforeApply"
  | "ReadBeforeCommit"
  | "Skipped"
  | "Uncommitted"
  | "Unconfirmed"
  | "WrongAnswer"
  | "WrongState";

/** A broken rule of Pre-Vote (thesis 9.6). */
type PreVoteKind = "Bound" | "GrantedBehind" | "GrantedWithLeader" | "NoPreVote";

/** A programming error, which is no decision about Raft. */
type ErrorKind = "Broken" | "Endless" | "Misuse" | "NoResult" | "Silent" | "Storm" | "Syntax" | "Thrown" | "Unsupported";
