//! The integration tests of this crate. They form a single binary, because that compiles faster than one binary per file.

mod clients;
mod disks;
mod like_etcd;
mod like_hashicorp;
mod replay;
