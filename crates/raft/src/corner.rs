//! Branches that are easy to get wrong but emit no [`Reason`](crate::Reason), so that tests could not tell
//! whether a server reached them.
//!
//! Each has a test that fails if the branch is no longer reached. With the feature `corners`, each thread
//! records the branches its servers reach. Release builds leave the feature off and record nothing.

/// A coverage marker for a code branch that emits no reason.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Corner {
    /// A candidate's term is stale, so a server replies with the current term although it hears from a
    /// leader.
    CandidateBehind,
    /// A server that is asking for Pre-Votes grants its vote for the current term to another candidate.
    PreCandidateVotes,
    /// A server starts an election although the latest configuration removes it: that entry is not committed
    /// yet.
    LeavingCampaigns,
    /// In a joint configuration, C-old is further from a majority than C-new.
    OldHalfDecides,
    /// A leader sends an entry that the follower's snapshot already covers.
    EntryUnderSnapshot,
    /// An AppendEntries that arrived too early can now be appended.
    EarlyFits,
    /// An entry is deleted before its write is durable.
    TruncatedWhileWriting,
    /// A reply to an earlier message is not mistaken for the reply to a probe.
    AnswerBeforeProbe,
    /// A mismatch is about an index that the leader no longer probes.
    MismatchSettled,
    /// A message arrived before its predecessors: the mismatch means missing entries, not a conflict.
    MismatchIsGap,
    /// The leader, too, has entries of the conflicting term.
    ConflictTermHeld,
    /// A follower reports a match index beyond the end of the leader's log.
    MatchPastEnd,
    /// A reply to a message of an earlier term does not count for a heartbeat round of this term.
    AnswerOfEarlierTerm,
    /// A reply dates from before the follower was removed and added again.
    AnswerBeforeRemoval,
    /// A follower that lost part of a snapshot is sent a newer one.
    SnapshotRenewed,
    /// A snapshot chunk does not start where the previous one ended.
    PieceOutOfOrder,
    /// A snapshot chunk arrives, but the first chunk never did.
    PieceOfUnknown,
    /// A heartbeat round is too old to renew a lease.
    RoundTooOld,
    /// A lease is not used because another server was told to take over.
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

    /// Records that a server reached this branch, if `condition`.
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
