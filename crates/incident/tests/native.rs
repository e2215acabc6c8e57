//! The tests of this crate, as one program.

mod forms;
mod law;
mod recordings;
mod remedies;
mod sentences;
