//! Coverage markers for code branches that are easy to get wrong but emit no [`Reason`](crate::Reason). Without a
//! marker, tests could not tell whether a server reached such a branch.
//!
//! Each marker has a test that fails if the branch is no longer reached. With the feature `corners`, each thread
//! records the branches that its servers reach. Release builds leave the feature off and record nothing.

/// A coverage marker for a code branch that emits no reason.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Corner {
    /// A server that still hears from a leader replies to a candidate instead of ignoring it, because the candidate's
    /// term is stale and the candidate must learn the current term.
    CandidateBehind,
    /// A server that is asking for Pre-Votes grants its vote for the current term to another candidate.
    PreCandidateVotes,
    /// A server starts an election although the latest configuration removes it, because that configuration is not committed yet.
    LeavingCampaigns,
    /// In a joint configuration, C-old is further from a majority than C-new.
    OldHalfDecides,
    /// A leader sends an entry that the follower's snapshot already covers.
    EntryUnderSnapshot,
    /// An AppendEntries that arrived too early can now be appended.
    EarlyFits,
    /// An entry is deleted before its write is durable.
    TruncatedWhileWriting,
    /// While a leader waits for the reply to a probe (a single AppendEntries), the reply to an earlier message arrives.
    /// The leader keeps waiting.
    AnswerBeforeProbe,
    /// A follower reports a mismatch at an index that the leader is no longer asking about, so the leader ignores the reply.
    MismatchSettled,
    /// A pipelined AppendEntries arrived before its predecessors, so the mismatch means missing entries, not a conflict.
    MismatchIsGap,
    /// A follower reports a conflicting term, and the leader's own log also has entries of that term.
    ConflictTermHeld,
    /// A follower reports a match index beyond the end of the leader's log.
    MatchPastEnd,
    /// A reply to a message of an earlier term does not count for a heartbeat round of this term.
    AnswerOfEarlierTerm,
    /// A reply dates from before the follower was removed and added again.
    AnswerBeforeRemoval,
    /// A follower lost the snapshot chunks that it had received, and the leader starts over with a newer snapshot.
    SnapshotRenewed,
    /// A snapshot chunk does not start where the previous one ended.
    PieceOutOfOrder,
    /// A snapshot chunk arrives, but the first chunk never did.
    PieceOfUnknown,
    /// A heartbeat round is too old to renew a lease.
    RoundTooOld,
    /// A leader doesn't use its lease, because it has started a leadership transfer and may be deposed at any time.
    LeaseInTransfer,
    /// A lease ends because the options changed.
    LeaseForgotten,
    /// New options shorten the time left for a leadership transfer.
    TransferCutShort,
}

#[cfg(feature = "corners")]
std::thread_local! {
    static REACHED: core::cell::RefCell<alloc::collections::BTreeSet<Corner>> = const {
        core::cell::RefCell::new(alloc::collections::BTreeSet::new())
    };
}

impl Corner {
    /// Records that a server reached this branch.
    #[inline]
    pub(crate) fn reached(self) {
        #[cfg(feature = "corners")]
        REACHED.with_borrow_mut(|reached| reached.insert(self));
    }

    /// Records that a server reached this branch, but only if `condition` is true.
    #[inline]
    pub(crate) fn reached_if(self, condition: bool) {
        if condition {
            self.reached();
        }
    }

    /// The branches reached on this thread since the last call.
    #[cfg(feature = "corners")]
    #[must_use]
    pub fn take_reached() -> alloc::collections::BTreeSet<Corner> {
        REACHED.take()
    }
}
