//! Checks the safety properties of Raft, and whether client answers are linearizable.
//!
//! A *judge* is the checker for one property, or for a few related properties. There is one file per judge in `judges/`. After every
//! simulation step or action, pass the world and the newly recorded events to [`Judges::observe`]. The judges keep their own copy of
//! every log, built from the disk writes, and inspect the disks directly. They do not trust anything else that a server reports.
//!
//! Neither the cost of a check nor the memory use grows with the length of the run, because old data is dropped and no longer
//! checked ([`Judges::remembers_from`]). [`Linearizability`] checks each key incrementally, as operations complete.
//!
//! # Invariants
//!
//! - Checkers never report a false violation, because a false alarm would mislead learners. Memory is bounded, so they skip data
//!   that they no longer remember.
//! - No check is skipped silently. A caller that reports "no violations" must also show [`Judges::gaps`].
//! - When a new cluster is started to recover from a failure, the checkers remember what the old cluster committed. Any committed
//!   entry that the recovery loses must show up as a violation.
//! - If a command without a session is sent twice, its key is no longer checked, because the paper allows such a command to be
//!   executed more than once (§8).
//! - While a trace is replayed, the parts of the world that the trace doesn't show are guessed. So until the replay finds a
//!   [`sim::Mistake`], the checkers report only violations in client answers, which don't depend on the guesses.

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

/// Lets a `History` run the checkers, and save their state with each keyframe (a copy of the world).
impl sim::Observer for Judges {
    fn observe(&mut self, world: &sim::World, happened: &[sim::Event]) {
        self.observe(world, happened);
    }
}
