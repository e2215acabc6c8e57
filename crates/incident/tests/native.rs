//! The tests of this crate, as one program.
//!
//! They read the logs of real clusters, and compare the result with what really happened (`recordings`). Without some
//! lines, files or members, nothing wrong may be said (`law`).
//! `cargo test -p raft-incident by_hand -- --ignored` tries more.

mod forms;
mod law;
mod recordings;
mod remedies;
mod sentences;
