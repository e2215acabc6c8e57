//! The tests of the core, the simulation and the language. They are a package of their own, so that they run without
//! compiling the page: `cargo test -p raft-tests`. `tests/app` has those that need the page's crate.
//!
//! | modules | what they test |
//! | --- | --- |
//! | `follower_server`, `candidate_server`, `leader_server` | the behavior of a single server |
//! | `explanations`, `imitation`, `values` | a single server's reasons; mirroring another implementation; the core's plain values |
//! | `leader_election`, `log_replication` | the behavior of whole clusters, with all properties checked |
//! | `paper` | each claim of the paper and the thesis, quoted |
//! | `flaws` | for each flaw, a run that breaks a property with the flaw, but not without it |
//! | `faults`, `history`, `experiment` | every action on a cluster; moving through time |
//! | `random_walk`, `properties` | random inputs, compared with simple models |
//! | `reasons`, `sentences`, `why_not` | real servers give every reason and reach every `Corner`; sentences are true |
//! | `scenarios`, `answers`, `recaps` | the lessons with their questions and recaps, and regression tests for fixed bugs |
//! | `dead_ends` | a task says so when it can no longer be solved, and only then |
//! | `language`, `session` | the scenario language, and saved sessions |
#![cfg(not(target_arch = "wasm32"))]

mod answers;
mod candidate_server;
mod common;
mod dead_ends;
mod experiment;
mod explanations;
mod faults;
mod flaws;
mod follower_server;
mod history;
mod imitation;
#[path = "language/main.rs"]
mod language;
mod leader_election;
mod leader_server;
mod log_replication;
mod paper;
mod properties;
mod random_walk;
mod reasons;
mod recaps;
mod scenarios;
mod sentences;
mod session;
mod values;
mod why_not;
