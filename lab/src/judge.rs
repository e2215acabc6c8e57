//! The `judge` command. The judge of Write Raft is JavaScript, so `lab/node/judge.mjs` runs it, and this only says where.

use clap::Args;

use crate::terminal::Terminal;

const NEEDS_NODE: &str =
    "The judge needs Node.js. Install the npm package, and run `npx raft-lab judge FILE` (docs/write.md).";
const FOR_RUST: &str = "The judge reads only JavaScript and Python. For a Raft in Rust, run `cargo test` in its project.\n\
                        If you have none, run `raft-lab new my-raft`, and put your code into my-raft/src/main.rs (docs/own-raft-rust.md).";

/// The options of `judge`.
#[derive(Args, Debug, PartialEq, Eq)]
pub(crate) struct Options {
    /// The file, and the options that `npx raft-lab judge --help` lists.
    #[arg(allow_hyphen_values = true)]
    arguments: Vec<String>,
}

/// Names the command that works, and fails.
pub(crate) fn run(options: &Options, terminal: &mut Terminal<'_>) -> bool {
    let is_rust = options.arguments.iter().any(|word| word.ends_with(".rs") || word.ends_with("Cargo.toml"));
    terminal.print_error(if is_rust { FOR_RUST } else { NEEDS_NODE });
    false
}
