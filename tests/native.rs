//! The native tests. They are one program, because that compiles faster than one for each file.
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
mod reasons;
mod reference;
mod released;
mod scenarios;
mod sentences;
mod session;
mod why_not;
