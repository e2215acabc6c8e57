//! Tries Raft servers of any implementation in the simulated world: the same network, disks, clocks, clients and faults as
//! for our own servers.
//!
//! Each server is a program that reads and writes lines (`docs/own-raft.md`). [`Programs`] runs them, because this crate
//! knows no processes and no wall clock. [`attempt`] tries a plan, or [`attack`] an adversary, and judges what the servers logged and what the clients
//! saw; [`shorten`] looks for a shorter run that fails in the same way.
//!
//! The servers are *guests* of a [`sim::World`]. The world records what happens to them, and this crate passes it on to
//! their programs. [`swarm::Plan::for_guests`] has the swarm's faults for them, and their log is judged as a trace.
//!
//! | module | what it does |
//! | --- | --- |
//! | `attempt` | runs a plan, and shrinks a run that fails |
//! | `cluster` | connects the programs to the world |
//! | `examine` | has the further checks of `raft-lab try`: timers, sent requests, and work that is left undone |
//! | `line` | parses and writes the lines of the protocol |
//! | `log` | collects the trace |
//! | `names` | learns what servers call themselves from what each program writes, so a saved log calls them S1, S2, … |
//! | `roles` | sees who leads, for the adversary |
//! | `verdict` | replays the trace, and finds the first mistake |

mod attempt;
mod cluster;
mod examine;
mod line;
mod log;
mod names;
mod roles;
mod verdict;

pub use attempt::{
    Attempt, FAULTS, attack, attack_with, attempt, direct, plan, play, repeats, shorten, start,
    with_fewer_actions,
};
pub use cluster::Programs;
pub use examine::{Doubt, Examined, TimerTest, late_reply};
pub use verdict::{Findings, Wrong, contradiction, findings, judge};
