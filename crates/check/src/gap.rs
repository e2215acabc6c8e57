//! What the judges have not checked.

use raft::ServerId;
use sim::Key;

use crate::{Property, Unjudged};

/// A part of a run that was not checked, so that a violation may have been missed there.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Gap {
    /// Client answers about some keys are no longer checked.
    Answers {
        /// The keys, in order.
        keys: Vec<Key>,
        /// The reason. It is never [`Unjudged::Broken`], which is a violation.
        why: Unjudged,
    },
    /// The answer to a read was not checked, because its key had more than
    /// [`MAX_SEEN`](crate::Linearizability::MAX_SEEN) values while the read was waiting.
    SlowReads {
        /// The keys of such reads, in order.
        keys: Vec<Key>,
    },
    /// Entries were dropped at [`MAX_INDEXES`](crate::Judges::MAX_INDEXES).
    OldEntries,
    /// The leaders of old terms were dropped at [`MAX_TERMS`](crate::Judges::MAX_TERMS).
    OldTerms,
    /// A client's old commands were dropped at [`MAX_COMMANDS`](crate::Judges::MAX_COMMANDS).
    OldCommands,
    /// A command took effect after a later one of the same client, and was not recorded.
    LateCommand,
    /// Entries were used that the judges have no record of, because they were set by hand or every server had compacted them.
    UnknownEntries,
    /// A check would have failed if this server had not been excused, because data was removed from its disk by hand.
    LostData(ServerId),
    /// The history was dropped, because a state was set by hand or a replay ended.
    History,
    /// A log is being replayed. What it doesn't show is guessed, so only client answers can prove a violation.
    Replay,
}

impl Gap {
    /// Whether a violation of a property may be hidden in this gap.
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
