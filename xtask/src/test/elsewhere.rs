//! The parts about other people's computers and programs: other systems, the oldest Node.js, and users of the released crates.

use std::fs;
use std::io;
use std::mem;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::suites::{self, Runner};
use crate::Result;
use crate::dist::{self, BUILT_PAGE};
use crate::lint;
use crate::node;
use crate::record;
use crate::run::{self, check};
use crate::setup;
use crate::system::{self, System};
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

/// Compares the public items of each crate in the latest release with today's.
pub fn public_items(Runner { tools, .. }: &mut Runner) -> Result<Tally> {
    let folder = run::target_directory().join("public-items");
    let sources = released_sources(tools, &folder)?;
    let crates = crates_in(&sources)?;
    let [released, today] = [folder.join("released"), folder.join("today")];
    // cargo-semver-checks would build each crate by itself, and without the lock file.
    for (workspace, target) in [(&*sources, &released), (Path::new("."), &today)] {
        let mut doc = tools.cargo();
        doc.args(["doc", "--locked", "--no-deps", "--lib", "--target-dir"])
            .arg(target)
            .current_dir(workspace);
        doc.args(crates.iter().flat_map(|(package, _)| ["-p", package])).env("RUSTC_BOOTSTRAP", "1");
        doc.env("RUSTDOCFLAGS", "-Zunstable-options --output-format=json --document-private-items --document-hidden-items --cap-lints=allow");
        run::step(&mut doc, "listing the public items")?;
    }
    let compare = |name: &str, old: &Path, new: &Path| {
        let file = format!("doc/{name}.json");
        let mut compare = tools.command("cargo-semver-checks");
        compare.args(["semver-checks", "--release-type", "minor"]);
        compare.arg("--baseline-rustdoc").arg(old.join(&file)).arg("--current-rustdoc").arg(new.join(&file));
        compare
    };
    let planted = folder.join("planted");
    rename_chronicle(&today, &planted)
        .map_err(|error| format!("can't write {}: {error}.", planted.display()))?;
    let planted = run::check_output(&mut compare("experiment", &released, &planted), |output| {
        Tally::check(!output.is_success && output.text.contains("Chronicle"))
    });
    crates.iter().map(|(_, name)| check(&mut compare(name, &released, &today))).chain([planted]).sum()
}

/// Copies the list of the items of `experiment` with another name for one of them. The check has to miss that item.
fn rename_chronicle(from: &Path, to: &Path) -> io::Result<()> {
    let items = fs::read_to_string(from.join("doc/experiment.json"))?;
    fs::create_dir_all(to.join("doc"))?;
    fs::write(to.join("doc/experiment.json"), items.replace("\"Chronicle\"", "\"Renamed\""))
}

fn released_sources(tools: &Toolbox, folder: &Path) -> Result<PathBuf> {
    let commit = record::latest()?;
    let sources = folder.join(&commit);
    let archive = folder.join("released.tar");
    fs::create_dir_all(&sources).map_err(|error| format!("can't make {}: {error}.", sources.display()))?;
    run::output_of(
        tools
            .command("git")
            .args(["-c", "core.autocrlf=false", "archive", &commit, "--output"])
            .arg(&archive),
    )
    .ok_or(format!("This clone lacks the commit {commit}; run `git fetch --unshallow`."))?;
    run::pass_through(
        Command::new(System::current().tar(system::folder_in)).arg("-xf").arg(archive).current_dir(&sources),
    )?;
    Ok(sources)
}

/// Each package in `crates/`, with the name of its library. That of the macro `tr!` has no items to compare.
fn crates_in(workspace: &Path) -> Result<Vec<(String, String)>> {
    let folders = fs::read_dir(workspace.join("crates"))
        .map_err(|error| format!("can't list the released crates: {error}."))?;
    let manifests =
        folders.flatten().filter_map(|folder| fs::read_to_string(folder.path().join("Cargo.toml")).ok());
    let names = |manifest: String| {
        let mut names = manifest
            .lines()
            .filter_map(|line| line.strip_prefix("name = "))
            .map(|name| name.replace('"', ""));
        names.next().zip(names.next())
    };
    let libraries = manifests.filter(|manifest| !manifest.contains("proc-macro = true"));
    libraries.map(names).collect::<Option<_>>().ok_or("A released crate doesn't name its library.".to_owned())
}
