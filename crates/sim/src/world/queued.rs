//! The events in the world's queue, and their order.

use std::cmp::Ordering;

use raft::{ClientId, Mark, ServerId, Time};

use crate::MessageId;

/// An event in the queue. An event that has become obsolete, such as the arrival of a dropped message, is skipped.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Scheduled {
    Arrival(MessageId),
    Wake { server: ServerId },
    Sync { server: ServerId, boot: u64, mark: Mark },
    Retry { client: ClientId, serial: u64, attempts: u32 },
    Load { plan: u32 },
    Report,
    Apply { server: ServerId },
}

/// An event with the keys that order it in the queue. Earlier events compare as greater, because a `BinaryHeap` yields its greatest
/// element first.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Queued {
    pub(super) at: Time,
    /// Unique. Events at the same time happen in the order in which they were scheduled.
    pub(super) order: u64,
    pub(super) event: Scheduled,
}

impl Queued {
    /// Packs `at` and `order` into one number, so that comparing two events needs no branch.
    fn key(&self) -> u128 {
        u128::from(self.at.as_micros()) << 64 | u128::from(self.order)
    }
}

impl Ord for Queued {
    fn cmp(&self, other: &Queued) -> Ordering {
        other.key().cmp(&self.key())
    }
}

impl PartialOrd for Queued {
    fn partial_cmp(&self, other: &Queued) -> Option<Ordering> {
        Some(self.cmp(other))
    }

    /// Overridden for speed: `BinaryHeap` calls `le` most often, and the default implementation goes through an `Ordering`.
    fn le(&self, other: &Queued) -> bool {
        other.key() <= self.key()
    }
}
