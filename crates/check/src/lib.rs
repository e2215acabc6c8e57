//! Checks the safety properties of Raft, and whether client answers are linearizable.
//!
//! After every event, pass the world and the event's new records to [`Judges::observe`]. The judges keep
//! their own copy of every log, built from the disk writes, and look at the disks themselves. They do not
//! trust any other statement of a server.
//!
//! A *judge* is the checker for one property, or a few related ones. There is one file per judge in `judges/`. The cost of
//! a check and the memory do not grow with the history: old data is dropped and no longer checked
//! ([`Judges::remembers_from`]). [`Linearizability`] checks each key while operations complete.
//!
//! # Invariants
//!
//! - Judges never report a false violation, because a false alarm would mislead learners. Memory is bounded, so they skip
//!   data that they no longer remember.
//! - No check is skipped silently. Whoever says that nothing is broken must also show [`Judges::gaps`].
//! - Starting a new cluster doesn't make the judges forget the old one: what this recovery loses must be visible.
//! - A key isn't checked after a command without a session was sent twice, because the paper guarantees nothing then (§8).
//! - During the replay of a trace, only violations in client answers are reported until a [`sim::Mistake`] is found, because
//!   parts of the world are guessed.

mod clash;
mod from_index;
mod gap;
mod judges;
mod linearizability;
mod sorted;
mod unreachable;
mod verdict;

pub use clash::Clash;
pub use gap::Gap;
pub use judges::Judges;
pub use linearizability::{Exchange, Linearizability, Misplaced, Unjudged, contradiction};
pub use unreachable::Unreachable;
pub use verdict::{Property, Verdict};

/// Lets the judges be part of a history's keyframes.
impl sim::Observer for Judges {
    fn observe(&mut self, world: &sim::World, happened: &[sim::Event]) {
        self.observe(world, happened);
    }
}
