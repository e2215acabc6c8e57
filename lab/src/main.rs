//! The program `raft-lab`. Its commands are in the library, which the npm package has as WebAssembly.

use std::process::ExitCode;

fn main() -> ExitCode {
    raft_lab::main()
}
