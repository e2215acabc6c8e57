//! The program `raft-lab`. Its commands are in the library, which the npm package has as WebAssembly.

use std::process::ExitCode;
use std::{panic, thread};

/// What the main thread has on Linux and macOS. On Windows, it has only 1 MB.
const STACK_BYTES: usize = 8 << 20;

fn main() -> ExitCode {
    let command = thread::Builder::new().stack_size(STACK_BYTES).spawn(raft_lab::main);
    command.expect("a thread can start").join().unwrap_or_else(|panic| panic::resume_unwind(panic))
}
