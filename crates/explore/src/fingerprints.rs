//! Fingerprints, and a set of them.

use std::hash::Hash;

use raft::{Entry, Term};
use sim::Digest;

/// The fingerprint of a value. The chance that two of a million different values share one is one in ten million.
pub(crate) fn fingerprint(value: &impl Hash) -> u64 {
    let mut digest = Digest::default();
    value.hash(&mut digest);
    digest.value()
}

/// An entry's term and the fingerprint of its command.
pub(crate) fn entry_key(entry: &Entry) -> (Term, u64) {
    (entry.term, fingerprint(&entry.command))
}

/// The fingerprint of a log with one more entry.
pub(crate) fn extend_prefix(before: u64, entry: (Term, u64)) -> u64 {
    fingerprint(&(before, entry))
}

/// A set of fingerprints: a hash set with open addressing and linear probing.
pub(crate) struct FingerprintSet {
    /// Zero marks an empty slot. The length is a power of two.
    slots: Vec<u64>,
    count: usize,
}

impl FingerprintSet {
    pub(crate) fn new() -> FingerprintSet {
        FingerprintSet { slots: vec![0; 1 << 12], count: 0 }
    }

    /// Adds a fingerprint. Returns false if it was already in the set.
    pub(crate) fn insert(&mut self, fingerprint: u64) -> bool {
        if self.slots.len() < 2 * self.count {
            let old = std::mem::take(&mut self.slots);
            self.slots = vec![0; 2 * old.len()];
            for fingerprint in old.into_iter().filter(|fingerprint| *fingerprint != 0) {
                let slot = self.slot(fingerprint);
                self.slots[slot] = fingerprint;
            }
        }
        let fingerprint = fingerprint.max(1);
        let slot = self.slot(fingerprint);
        let is_new = self.slots[slot] == 0;
        self.slots[slot] = fingerprint;
        self.count += usize::from(is_new);
        is_new
    }

    /// The slot that has the fingerprint, or else the empty slot for it.
    fn slot(&self, fingerprint: u64) -> usize {
        let last = self.slots.len() - 1;
        let mut slot = fingerprint as usize & last;
        while self.slots[slot] != 0 && self.slots[slot] != fingerprint {
            slot = (slot + 1) & last;
        }
        slot
    }
}
