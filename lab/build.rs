//! Finds the date of the latest commit, which a lecturer compares with that on the page *Check homework*.

use std::path::Path;
use std::process::Command;

fn git(args: &[&str]) -> Option<String> {
    let output = Command::new("git").args(args).output().ok().filter(|output| output.status.success())?;
    Some(String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

fn main() {
    // For a file that doesn't exist, cargo would compile the crate again in every build.
    let commits = git(&["rev-parse", "--git-path", "logs/HEAD"]).filter(|file| Path::new(file).exists());
    println!("cargo::rerun-if-changed={}", commits.as_deref().unwrap_or("build.rs"));
    let date = git(&["log", "-1", "--format=%cs"]);
    println!("cargo::rustc-env=VERSION_DATE={}", date.as_deref().unwrap_or("date unknown"));
}
