//! Randomized tests of Raft clusters under random faults, options and loads, with every property checked.
//!
//! A seed determines a [`Plan`]: a cluster, its settings, and the mix of faults. [`Plan::run`] injects the
//! faults, then repairs everything and expects progress within a strict time limit. [`TrialOutcome::shrink`] reduces a
//! failing run. A [`Hunt`] searches for the harm done by one deliberate flaw, to show that the tests would find it.
//!
//! `plan` chooses the cluster, its options, a load, and faults that Raft must survive. Half of the plans use a combination
//! of faults that cause harm only together (`Mixture`). `generator` turns a plan into actions, and `operator` adds the
//! dangerous recovery actions, with the precautions that make them safe. `trial` runs them while `observer` checks the
//! world. `shrink` reduces a failure, and `story` prints it as a short scenario. `guests` runs plans on other
//! implementations, and `adversary` aims faults at them.
//!
//! Results depend only on the seed, not on a clock or on threads. To use several cores, give each its own
//! seeds.

mod adversary;
mod generator;
mod guests;
mod hunt;
mod observer;
mod operator;
mod outcome;
mod plan;
mod shrink;
mod story;
mod trial;
mod trouble;

pub use adversary::{Attack, Watched};
pub use guests::Visit;
pub use hunt::Hunt;
pub use outcome::{Deed, TrialFailure, TrialOutcome, kind_of};
pub use plan::{Kind, Plan};
pub use shrink::Again;
pub use trial::Cluster;
pub use trouble::Trouble;
