//! The `adapter` command: prints a file of `lab/adapters`, which connects a program to `try`.
//!
//! The adapters run inside other people's programs, and most of them write the log from the program's variables. An
//! adapter leaves out what it can't see for certain, so that the log doesn't claim to be complete.

use clap::Args;

use crate::terminal::Terminal;

/// The part of a shell script that unpacks the package `raftlab` for Go, and these other files.
macro_rules! go_files {
    (only $($file:literal),*) => {
        concat!($("unpack ", $file, " <<'END'\n", include_str!(concat!("../adapters/go/", $file)), "END\n"),*)
    };
    ($($file:literal),*) => {
        go_files!(
            only "raftlab/entries.go", "raftlab/events.go", "raftlab/names.go", "raftlab/output.go", "raftlab/recorder.go",
            "raftlab/roles.go", "raftlab/rpcs.go", "raftlab/state.go", "raftlab/values.go", $($file),*
        )
    };
}

/// The adapters, by language.
const ADAPTERS: [(&str, &str); 7] = [
    (
        "go",
        concat!(
            include_str!("../adapters/go/mit/begin.sh"),
            go_files!("mit/applied.go", "mit/main.go", "mit/network.go", "mit/store.go"),
            include_str!("../adapters/go/mit/build.sh"),
        ),
    ),
    ("go-plain", concat!(include_str!("../adapters/go/plain.sh"), go_files!("raftlab/lab.go"))),
    ("python", include_str!("../adapters/raft_lab.py")),
    ("python-raft", include_str!("../adapters/raft.py")),
    ("javascript", include_str!("../adapters/raft_lab.mjs")),
    ("java", include_str!("../adapters/RaftLab.java")),
    ("rust", include_str!("../adapters/raft_lab.rs")),
];

/// The options of `adapter`.
#[derive(Args, Debug, PartialEq, Eq)]
#[command(
    after_help = "Save it next to your program (docs/own-raft.md):\n  raft-lab adapter python > raft_lab.py"
)]
pub(crate) struct Options {
    /// The language of your program.
    #[arg(value_parser = ADAPTERS.map(|(name, _)| name))]
    language: String,
}

/// Prints an adapter.
pub(crate) fn run(options: &Options, terminal: &mut Terminal<'_>) {
    let text = ADAPTERS.iter().find(|(name, _)| *name == options.language).map_or("", |(_, text)| text);
    terminal.print(text.trim_end());
}
