//! The tests of this crate, in one program, because that compiles faster than one for each file.

mod levels;
mod rules;
mod suite;
