//! Tries Raft servers of any implementation in the simulated world: the same network, disks, clocks, clients and faults as
//! for our own servers.
//!
//! Each server is a program that reads and writes lines (`docs/own-raft.md`). [`Programs`] runs them, because this crate
//! knows no processes and no wall clock. [`attempt`] tries a plan and judges what the servers logged and what the clients
//! saw; [`shorten`] looks for a shorter run that fails in the same way.

mod attempt;
mod cluster;
mod line;
mod log;
mod names;
mod verdict;

pub use attempt::{Attempt, FAULTS, attempt, plan, play, repeats, shorten, start, with_fewer_actions};
pub use cluster::Programs;
pub use verdict::{Findings, Wrong, findings, judge};
