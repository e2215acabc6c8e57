//! Forwards `run`, `swarm`, `trace` and the other commands of `lab/` to that program. It is built in release mode,
//! because it runs long experiments.

use std::env;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use crate::Result;
use crate::run;
use crate::setup::{self, WASM};
use crate::system;
use crate::toolbox::Toolbox;

/// The variable with the path of a lab program that is already built. The tests set it.
pub const BUILT: &str = "BUILT_LAB";

/// Builds the lab program and runs `args` with it in the folder `caller`, so that relative file names work. Input,
/// output and exit status are those of the lab program.
pub fn forward(tools: &Toolbox, caller: &Path, args: &[&str]) -> Result<ExitCode> {
    let mut lab = tools.command(&program(tools)?);
    system::exec(lab.current_dir(caller).args(args))
        .map_err(|error| format!("can't start the lab program: {error}."))
}

/// The path of the lab program. Unless [`BUILT`] names one, it is built.
pub fn program(tools: &Toolbox) -> Result<String> {
    if let Ok(program) = env::var(BUILT) {
        return Ok(program);
    }
    let program = run::target_directory().join("release/raft-lab").with_extension(env::consts::EXE_EXTENSION);
    let mut cargo = tools.cargo();
    cargo.args(["build", "--release", "--package", "raft-lab"]);
    // The first build takes a while, so it shows its progress.
    cargo.args(program.exists().then_some("--quiet"));
    run::pass_through(&mut cargo)?;
    Ok(program.to_string_lossy().into_owned())
}

/// Builds the lab program for Node.js, as the npm package has it, and returns its folder. For tests, it reuses the crates
/// that `wasm-pack test` has compiled.
pub fn build_for_node(tools: &Toolbox, for_release: bool) -> Result<PathBuf> {
    let mut cargo = tools.cargo();
    cargo.args([
        "rustc",
        "--locked",
        "--package",
        "raft-lab",
        "--lib",
        "--crate-type",
        "cdylib",
        "--target",
        WASM,
    ]);
    cargo.args(setup::quick_wasm_options());
    let cargo = if for_release { cargo.arg("--profile=page") } else { setup::with_clippy(&mut cargo) };
    run::step(cargo, "compiling raft-lab for Node.js")?;
    let built = run::target_directory().join(WASM).join(if for_release { "page" } else { "debug" });
    let folder = run::target_directory().join("raft-lab");
    let mut bindgen = tools.command("wasm-bindgen");
    bindgen.args(["--target", "experimental-nodejs-module", "--no-typescript", "--remove-name-section"]);
    bindgen.args(["--out-name", "command", "--out-dir"]).args([&folder, &built.join("raft_lab.wasm")]);
    run::pass_through(&mut bindgen)?;
    Ok(folder)
}
