//! The tests of this crate, in one program, because that compiles faster than one for each file.

mod kinds;
mod limits;
mod mistakes;
mod properties;
mod snapshots;
mod suspicions;
mod take_over;
