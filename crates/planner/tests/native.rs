//! The tests of this crate, as one program.

mod meanings;
mod pasted;
mod placements;
mod plans;
mod real_etcd;
mod real_hashicorp;
mod tables;
