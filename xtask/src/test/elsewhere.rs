//! The parts about other people's computers and programs: other systems, and the oldest Node.js.

use std::fs;
use std::mem;

use super::suites::{self, Runner};
use crate::Result;
use crate::dist::{self, BUILT_PAGE};
use crate::lint;
use crate::node;
use crate::run::{self, check};
use crate::setup;
use crate::tally::Tally;
use crate::toolbox::Toolbox;

/// Rust's targets for Windows and macOS. Clippy needs no linker for them.
pub const TARGETS: [&str; 2] = ["x86_64-pc-windows-gnu", "aarch64-apple-darwin"];
/// What most users of Windows have.
const MSVC: &str = "x86_64-pc-windows-msvc";

/// Lints xtask and `raft-lab`, with their tests, for the other systems, and has cargo plan the build of the tests for MSVC.
pub fn systems(Runner { tools, .. }: &mut Runner) -> Result<Tally> {
    let clippy = ["clippy", "--locked", "-p", "xtask", "-p", "raft-lab", "--all-targets", "--target"];
    let lints =
        TARGETS.map(|target| check(tools.cargo().args(clippy).args([target, "--", "--deny", "warnings"])));
    lints.into_iter().chain([plan_for_msvc(tools)]).sum()
}

/// A warning of cargo itself fails the part `clippy`, and some depend on the target, such as two outputs with one name. Cargo prints
/// them before it compiles, so the build may fail: it has no linker, and usually no standard library.
fn plan_for_msvc(tools: &Toolbox) -> Result<Tally> {
    let mut build = setup::build_tests_command(tools);
    build.args(["--target", MSVC, "--jobs", "1", "--config", &format!("target.{MSVC}.linker='no-linker'")]);
    build.arg("--target-dir").arg(run::target_directory().join("msvc"));
    run::check_output(&mut build, |output| {
        let has_planned = output.text.contains("could not compile");
        Tally::check(has_planned && !output.has_warning())
    })
}

/// With the oldest Node.js, runs the scripts of `dist`, and the lints and tests of the first group.
pub fn oldest_node(runner: &mut Runner) -> Result<Tally> {
    runner.build_shipped()?;
    let (mut tools, folder) =
        (node::with_oldest(&runner.tools)?, run::target_directory().join("oldest-node"));
    // Otherwise Pyodide wouldn't have to run.
    let _ = fs::remove_dir_all("node_modules/.cache");
    dist::pack(&tools, &folder, None)?;
    dist::write_pages(&tools, &folder, None)?;
    tools.set(BUILT_PAGE, folder.to_string_lossy().into_owned());
    let lints = lint::javascript(&mut tools)?;
    let usual = mem::replace(&mut runner.tools, tools);
    runner.is_whole = false;
    let tests = runner.run_node(suites::FIRST_GROUP);
    runner.tools = usual;
    Ok(lints + tests?)
}
