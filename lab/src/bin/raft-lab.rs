//! The command line tool, as `cargo install` names it.

use std::process::ExitCode;

fn main() -> ExitCode {
    raft_lab::main()
}
