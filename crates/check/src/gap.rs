//! What the checkers have not checked.

use raft::ServerId;
use sim::Key;

use crate::{Property, Unjudged};

/// A part of a run that was not checked, so that a violation may have been missed there.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Gap {
    /// Client answers about some keys are no longer checked.
    Answers {
        /// The affected keys, sorted.
        keys: Vec<Key>,
        /// Why checking stopped. This is never [`Unjudged::Broken`], because that case is reported as a violation instead of a
        /// gap.
        why: Unjudged,
    },
    /// The answer to a read was not checked. The key changed so often while reads were waiting that there were more than
    /// [`MAX_SEEN`](crate::Linearizability::MAX_SEEN) possible answers to track.
    SlowReads {
        /// The keys of the unchecked reads, sorted.
        keys: Vec<Key>,
    },
    /// The checkers forgot the oldest entries to stay within [`MAX_INDEXES`](crate::Judges::MAX_INDEXES).
    OldEntries,
    /// The checkers forgot the leaders of the oldest terms to stay within [`MAX_TERMS`](crate::Judges::MAX_TERMS).
    OldTerms,
    /// The checkers forgot a client's oldest commands to stay within [`MAX_COMMANDS`](crate::Judges::MAX_COMMANDS).
    OldCommands,
    /// A command took effect after a later command from the same client. The checkers record commands only in increasing order, so
    /// they did not record the late command.
    LateCommand,
    /// Servers used entries that the checkers have no record of, either because the entries were set by hand or because every server
    /// had already compacted them.
    UnknownEntries,
    /// A check would have failed, but the checkers excused this server because data had been removed from its disk by hand.
    LostData(ServerId),
    /// The checkers forgot the earlier part of the run, because a server's state was set by hand or the replay of a trace ended.
    History,
    /// A trace is being replayed. State that the trace doesn't show is guessed, so only client answers can prove a violation.
    Replay,
}

impl Gap {
    /// Whether a violation of `property` may have been missed because of this gap.
    #[must_use]
    pub fn hides(&self, property: Property) -> bool {
        use Property::*;
        let compares_entries =
            matches!(property, LogMatching | LeaderCompleteness | StateMachineSafety | CommittedStays);
        match self {
            Gap::Answers { .. } | Gap::SlowReads { .. } => property == Linearizability,
            Gap::OldEntries | Gap::UnknownEntries => compares_entries,
            Gap::OldTerms => property == ElectionSafety,
            Gap::OldCommands | Gap::LateCommand => property == ExactlyOnce,
            Gap::LostData(_) => matches!(property, Monotonicity | CommitQuorum),
            Gap::History => {
                compares_entries || matches!(property, ElectionSafety | Monotonicity | ExactlyOnce)
            }
            Gap::Replay => property != Linearizability,
        }
    }

    /// The properties that these gaps leave partly unchecked, in the order of [`Property::ALL`].
    #[must_use]
    pub fn properties(gaps: &[Gap]) -> Vec<Property> {
        Property::ALL.into_iter().filter(|property| gaps.iter().any(|gap| gap.hides(*property))).collect()
    }
}
