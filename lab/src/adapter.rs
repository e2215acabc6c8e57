//! The `adapter` command: prints or saves a file of `lab/adapters`, which connects a program to `try`.
//!
//! The adapters run inside other people's programs, and most of them write the log from the program's variables. An
//! adapter leaves out what it can't see for certain, so that the log doesn't claim to be complete.

use std::io;

use clap::Args;

use crate::platform::Platform;
use crate::terminal::{Terminal, sanitize};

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
    after_help = "Save it next to your program (docs/own-raft.md):\n  raft-lab adapter python --save raft_lab.py"
)]
pub(crate) struct Options {
    /// The language of your program.
    #[arg(value_parser = ADAPTERS.map(|(name, _)| name))]
    language: String,
    /// Save it in this file instead of printing it. A file with other content is never replaced.
    // With `>`, Windows PowerShell would write UTF-16, which Python and the compilers reject.
    #[arg(long, value_name = "FILE")]
    save: Option<String>,
}

/// Prints or saves an adapter, and returns whether that has worked.
pub(crate) fn run(options: &Options, platform: &dyn Platform, terminal: &mut Terminal<'_>) -> bool {
    let text = ADAPTERS.iter().find(|(name, _)| *name == options.language).map_or("", |(_, text)| text);
    let Some(file) = options.save.as_deref().filter(|file| *file != "-") else {
        terminal.print(text.trim_end());
        return true;
    };
    let saved = save(file, text, platform);
    match &saved {
        Ok(()) => terminal.print(&format!("The adapter is in {}.", sanitize(file))),
        Err(why) => terminal.print_error(&format!("{}: can't save the adapter: {why}", sanitize(file))),
    }
    saved.is_ok()
}

fn save(file: &str, text: &str, platform: &dyn Platform) -> io::Result<()> {
    if !platform.is_file(file) {
        return platform.save(file, text);
    }
    // Git may have changed the line ends.
    if io::read_to_string(platform.open(file)?).is_ok_and(|old| old.lines().eq(text.lines())) {
        return Ok(());
    }
    Err(io::Error::other("this file has other content. Rename or delete it, and try again."))
}
