//! The native tests. They are one program, because that compiles faster than one for each file.
//!
//! | modules | what they test |
//! | --- | --- |
//! | `follower_server`, `candidate_server`, `leader_server` | the behavior of a single server |
//! | `leader_election`, `log_replication` | the behavior of whole clusters, with all properties checked |
//! | `paper` | each claim of the paper and the thesis, quoted |
//! | `flaws` | for each flaw, a run that breaks a property with the flaw, but not without it |
//! | `faults`, `history`, `experiment` | every action on a cluster; moving through time |
//! | `random_walk`, `properties` | random inputs, compared with simple models |
//! | `reasons`, `sentences`, `why_not` | real servers give every reason and reach every `Corner`; sentences are true |
//! | `scenarios`, `answers` | the lessons and their questions, and regression tests for fixed bugs |
//! | `language`, `session`, `released` | the scenario language, saved sessions, and what users made with released versions |
//! | `readers` | damaged tables, workbooks, links, logs and flags cause no panic |
//! | `reference`, `declarations` | generated tables and the TypeScript declarations match the code |
//! | `imports`, `architecture` | modules depend on each other in one direction, and features not at all |
//!
//! `web.rs` is a program of its own, which tests the page in a browser. So is `determinism.rs`, which also runs in wasm.
#![cfg(not(target_arch = "wasm32"))]

mod answers;
mod architecture;
mod candidate_server;
mod common;
mod declarations;
mod experiment;
mod faults;
mod flaws;
mod follower_server;
mod history;
mod imports;
#[path = "language/main.rs"]
mod language;
mod leader_election;
mod leader_server;
mod log_replication;
mod paper;
mod properties;
mod random_walk;
mod readers;
mod reasons;
mod reference;
mod released;
mod scenarios;
mod sentences;
mod session;
mod why_not;
