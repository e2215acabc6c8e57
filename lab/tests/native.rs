//! The tests of this crate, in one program, because that compiles faster than one for each file.

mod adapter;
mod catch;
mod codes;
mod cost;
mod go;
mod incident;
mod lab;
mod logs;
mod own;
mod plan;
mod runs;
mod trace;
