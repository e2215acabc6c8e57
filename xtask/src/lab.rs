//! `run`, `swarm`, `experiment`, `explore`, `trace`, `incident`, `plan` and `check-codes`, which are commands of `lab/`. It is built in release mode,
//! because it runs long experiments.

use std::io;
use std::path::Path;
use std::process::{Command, ExitCode};

use crate::Result;
use crate::run;
use crate::setup::Toolbox;

/// Builds the lab program and runs `words` with it in the folder `caller`, so that relative file names work. Input,
/// output and exit status are those of the lab program.
pub fn obey(tools: &Toolbox, caller: &Path, words: &[&str]) -> Result<ExitCode> {
    let mut lab = build(tools)?;
    hand_over(lab.current_dir(caller).args(words))
        .map_err(|why| format!("can't start the lab program: {why}."))
}

/// Replaces this program, so that the shell waits for what the other one prints after Ctrl-C.
#[cfg(unix)]
fn hand_over(program: &mut Command) -> io::Result<ExitCode> {
    Err(std::os::unix::process::CommandExt::exec(program))
}

#[cfg(not(unix))]
fn hand_over(program: &mut Command) -> io::Result<ExitCode> {
    let code = program.status()?.code().and_then(|code| u8::try_from(code).ok());
    Ok(code.map_or(ExitCode::FAILURE, ExitCode::from))
}

/// Builds the lab program.
pub fn build(tools: &Toolbox) -> Result<Command> {
    let target = std::path::absolute(run::target_directory())
        .map_err(|why| format!("can't find {}: {why}.", run::target_directory().display()))?;
    let program = target.join("release").join("lab");
    let mut cargo = tools.cargo();
    cargo.args(["build", "--release", "--package", "raft-lab", "--target-dir"]).arg(&target);
    // The first build takes a while, so it shows its progress.
    cargo.args(program.exists().then_some("--quiet"));
    run::pass_through(&mut cargo)?;
    Ok(tools.command(&program.to_string_lossy()))
}
