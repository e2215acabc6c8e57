//! Combines all integration tests of this crate into one binary, which compiles faster than one binary per file.
#![cfg(not(target_arch = "wasm32"))]

mod causes;
mod evidence;
mod experiment;
mod gaps;
mod operations;
mod properties;
mod questions;
mod recovery;
mod reference;
mod remarks;
mod running;
mod space_time;
mod statement_run;
mod why_not;
mod without;
