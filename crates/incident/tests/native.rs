//! The tests of this crate, as one program.
//!
//! They read the logs of real clusters, and compare the result with what really happened (`recordings`). The headline
//! must name the true cause, and without some lines, files or members, nothing wrong may be said (`properties`), nor with other lines (`noise`, `later`).
//! `cargo test -p raft-incident by_hand -- --ignored` tries more.

mod advice;
mod causes;
mod endings;
mod extent;
mod forms;
mod later;
mod names;
mod noise;
mod observed;
mod omissions;
mod planted;
mod properties;
mod quotes;
mod recordings;
mod remedies;
mod sentences;
mod symptoms;
mod timestamps;
mod written;
