//! The `completions` command: prints a script that completes commands and options in a shell.

use clap::Args;
use clap_complete::Shell;

use crate::terminal::Terminal;

/// The end of the help text.
const AFTER_HELP: &str = "\
Load the script when your shell starts. In ~/.bashrc, for example:
  source <(raft-lab completions bash)";

/// The options of `completions`.
#[derive(Args, Debug, PartialEq, Eq)]
#[command(after_help = AFTER_HELP)]
pub(crate) struct Options {
    /// Your shell.
    shell: Shell,
}

/// Prints the script for the commands of a parser.
pub(crate) fn run(options: &Options, mut parser: clap::Command, terminal: &mut Terminal<'_>) {
    // The generator panics if it can't write, for example to a closed pipe.
    let mut script = Vec::new();
    let name = crate::program_name();
    clap_complete::generate(options.shell, &mut parser, name, &mut script);
    terminal.print(String::from_utf8_lossy(&script).trim_end());
}
