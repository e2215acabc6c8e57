//! `cargo xtask record`: records a commit as a release, so that the tests hold all later versions to it.

use std::fs;

use crate::Result;
use crate::run::{self, print};
use crate::toolbox::Toolbox;

/// The commits that were recorded, the oldest first.
const RELEASES: &str = "tests/released/releases.txt";

/// Records a completion code and the moments of each lesson (`player/src/editions/releases.rs`), and then the commit itself.
pub fn record(tools: &Toolbox, revision: &str) -> Result<()> {
    let git = |args: &[&str]| run::output_of(tools.command("git").args(args));
    let commit =
        git(&["rev-parse", "--short=8", "--verify", "--end-of-options", &format!("{revision}^{{commit}}")])
            .ok_or(format!(
            "Git doesn't know the revision `{revision}`; name a commit, or nothing for the latest one."
        ))?;
    let releases =
        fs::read_to_string(RELEASES).map_err(|error| format!("can't read {RELEASES}: {error}."))?;
    if releases.lines().any(|release| commit.starts_with(release)) {
        return Err(format!("The commit {commit} is already in {RELEASES}, and a record never changes."));
    }
    // The lessons of the work tree are played.
    git(&["diff", "--quiet", &commit, "--", "scenarios", "crates/lessons"]).ok_or(format!(
        "The lessons differ from those of {commit}; commit your changes, or check out that commit."
    ))?;
    let mut play = tools.cargo();
    play.args([
        "test",
        "--locked",
        "-p",
        "raft-player",
        "--lib",
        "--",
        "--ignored",
        "by_hand_record_the_lessons",
    ]);
    run::step(play.env("RELEASE", &commit), "playing the lessons")?;
    fs::write(RELEASES, format!("{releases}{commit}\n"))
        .map_err(|error| format!("can't write {RELEASES}: {error}."))?;
    print(&format!("Recorded {commit}. Commit the changes in tests/released."));
    Ok(())
}
