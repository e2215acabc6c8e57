//! actionlint, which checks the workflows for GitHub.

use std::path::PathBuf;
use std::process::Command;

use crate::Result;
use crate::conda;
use crate::go;
use crate::run;
use crate::setup::{self, Toolbox};

const VERSION: &str = "1.7.12";

/// Installs actionlint unless it is on PATH in its pinned version, and adds it to the PATH of later commands.
pub fn ensure_installed(tools: &mut Toolbox) -> Result<()> {
    if !is_installed(tools)? {
        let what = format!("installing actionlint {VERSION}");
        let mut install = install_command(tools).map_err(|problem| format!("{what} needs Go: {problem}"))?;
        run::logged(&mut install, &what, &setup::log("actionlint")?)?;
    }
    if !has_version(tools.command("actionlint")) {
        tools.prepend_to_path(folder()?.join("bin"));
    }
    Ok(())
}

/// Whether actionlint is on PATH or in the cache, in its pinned version.
pub fn is_installed(tools: &Toolbox) -> Result<bool> {
    Ok(has_version(tools.command("actionlint"))
        || has_version(Command::new(folder()?.join("bin/actionlint"))))
}

/// Unlike the other tools, it prints its version without its name. After `go install`, the version begins with `v`.
fn has_version(mut program: Command) -> bool {
    run::output_of(program.arg("--version"))
        .is_some_and(|output| output.trim_start_matches('v').lines().next() == Some(VERSION))
}

/// The command that installs actionlint in our folder: from conda-forge, or else with Go.
fn install_command(tools: &mut Toolbox) -> Result<Command> {
    if let Some(install) = conda::install(&format!("actionlint={VERSION}"), &folder()?) {
        return Ok(install);
    }
    go::ensure_go(tools)?;
    let mut install = go::command(tools)?;
    install.arg("install").arg(format!("github.com/rhysd/actionlint/cmd/actionlint@v{VERSION}"));
    // Go from conda-forge looks for conda's C compiler, and actionlint needs none.
    install.env("GOBIN", folder()?.join("bin")).env("CGO_ENABLED", "0");
    Ok(install)
}

fn folder() -> Result<PathBuf> {
    Ok(setup::cache()?.join("tools").join(format!("actionlint-{VERSION}")))
}
