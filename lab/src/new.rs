//! The `new` command: writes a Cargo project for a Raft in Rust, from `lab/adapters/rust`.

use std::io;

use clap::Args;

use crate::platform::Platform;
use crate::terminal::{Terminal, sanitize};

const FILES: [(&str, &str); 7] = [
    ("Cargo.toml", include_str!("../adapters/rust/Cargo.toml.in")),
    (".gitignore", "/target\n/seed-*.jsonl\n"),
    ("src/main.rs", include_str!("../adapters/rust/src/main.rs")),
    ("src/raft.rs", include_str!("../adapters/rust/src/raft.rs")),
    ("src/process.rs", include_str!("../adapters/rust/src/process.rs")),
    ("src/rules.rs", include_str!("../adapters/rust/src/rules.rs")),
    ("tests/faults.rs", include_str!("../adapters/rust/tests/faults.rs")),
];

/// The options of `new`.
#[derive(Args, Debug, PartialEq, Eq)]
#[command(
    after_help = "You write Figure 2 in src/main.rs, and `cargo test` runs it under faults (docs/own-raft-rust.md)."
)]
pub(crate) struct Options {
    /// The folder for the project, which must not exist yet.
    folder: String,
}

/// Writes the project, and returns whether that has worked.
pub(crate) fn run(options: &Options, platform: &dyn Platform, terminal: &mut Terminal<'_>) -> bool {
    let folder = sanitize(&options.folder);
    let written = write(&options.folder, platform);
    match &written {
        Ok(()) => terminal.print(&format!("Write your Raft in {folder}/src/main.rs, and run `cargo test` in {folder}.")),
        Err(why) => terminal.print_error(&format!(
            "{folder}: can't create the project: {why}. Choose a folder that doesn't exist yet, in one that does."
        )),
    }
    written.is_ok()
}

fn write(folder: &str, platform: &dyn Platform) -> io::Result<()> {
    ["", "/src", "/tests"].iter().try_for_each(|inner| platform.create_dir(&format!("{folder}{inner}")))?;
    FILES.iter().try_for_each(|(name, text)| platform.save(&format!("{folder}/{name}"), text))
}
