//! The tests of this crate, in one program, because that compiles faster than one for each file.

mod clients;
mod disks;
mod like_etcd;
mod like_hashicorp;
mod replay;
