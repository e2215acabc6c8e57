//! The tests of this crate, as one program.

mod plans;
mod real_etcd;
