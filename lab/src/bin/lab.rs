//! The command line tool, as `cargo xtask` starts it.

use std::process::ExitCode;

fn main() -> ExitCode {
    raft_lab::main()
}
