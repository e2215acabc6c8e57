//! Builds the page with its program in one file, for `serve` and the first group of tests. Trunk builds the same.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;

use crate::Result;
use crate::needs::{self, Need};
use crate::run;
use crate::running::Running;
use crate::setup::{self, WASM};
use crate::toolbox::Toolbox;

/// The profile of `cargo xtask serve`. The tests in a browser use it too, so that they don't compile the page again.
pub const SERVE_PROFILE: &str = "serve";

/// What wasm-bindgen makes of the program, in the order in which it writes them.
const PROGRAM_FILES: [&str; 2] = ["playground_bg.wasm", "playground.js"];

/// The folder from which `serve` serves the page. It is not dist/, so that tests can run at the same time.
pub fn served_folder(profile: &str) -> PathBuf {
    run::target_directory().join("site").join(profile)
}

/// The command that compiles the page's program.
pub fn compile_command(tools: &Toolbox, profile: &str) -> Command {
    let mut build = tools.cargo();
    build.args(["build", "--locked", "--target", WASM, "--bin", "playground", "--profile", profile]);
    build.args(setup::quick_wasm_options());
    build
}

/// Builds the page into a folder, with these options of `xtask/site.mjs`. All else happens while the program compiles, also installing
/// the `missing` tools that cargo doesn't need. The outer error is about the tools, and the inner one about the sources.
pub fn build(
    tools: &mut Toolbox,
    missing: &[Need],
    profile: &str,
    folder: &Path,
    options: &[&str],
) -> Result<Result<()>> {
    let compiler = Running::start(&mut compile_command(tools, profile), "compiling the page")?;
    needs::install(tools, missing, |need| !need.is_slow())?;
    let for_site = tools.clone();
    thread::scope(|scope| {
        let site = scope.spawn(|| add_site(&for_site, folder, options));
        needs::install(tools, missing, Need::is_slow)?;
        let program = compiler.finish().and_then(|()| add_program(tools, profile, folder));
        Ok(program.and(site.join().expect("it returns its errors")))
    })
}

/// Adds the scripts, the styles and the pages.
pub fn add_site(tools: &Toolbox, folder: &Path, options: &[&str]) -> Result<()> {
    run::step(tools.command("node").arg("xtask/unpacked.mjs").arg(folder), "bundling the scripts")?;
    run::step(tools.command("node").arg("xtask/site.mjs").arg(folder).args(options), "writing the pages")
}

fn add_program(tools: &Toolbox, profile: &str, folder: &Path) -> Result<()> {
    let wasm = run::target_directory()
        .join(WASM)
        .join(if profile == "dev" { "debug" } else { profile })
        .join("playground.wasm");
    let modified = |file: &Path| fs::metadata(file).and_then(|file| file.modified()).ok();
    let is_current = |folder: &Path| modified(&wasm) < modified(&folder.join(PROGRAM_FILES[1]));
    if is_current(folder) {
        return Ok(());
    }
    let served = served_folder(profile);
    if is_current(&served) {
        let copy = |file| fs::copy(served.join(file), folder.join(file)).map(drop);
        let copied = fs::create_dir_all(folder).and_then(|()| PROGRAM_FILES.into_iter().try_for_each(copy));
        return copied.map_err(|error| format!("can't copy the page to {}: {error}.", folder.display()));
    }
    let mut bindgen = tools.command("wasm-bindgen");
    bindgen
        .args(["--target", "web", "--no-typescript", "--out-name", "playground", "--out-dir"])
        .args([folder, &wasm]);
    run::step(&mut bindgen, "running wasm-bindgen")
}
