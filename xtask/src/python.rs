//! Ruff and mypy, which check Python.

use std::path::PathBuf;
use std::process::Command;

use crate::Result;
use crate::conda;
use crate::debian;
use crate::run;
use crate::setup::{self, Toolbox};

/// Each tool with its version, which conda-forge and PyPI both have.
const TOOLS: [(&str, &str); 2] = [("ruff", "0.16.9"), ("mypy", "2.3.0")];

/// Installs Ruff and mypy unless they are on PATH in their pinned versions, and adds them to the PATH of later commands.
pub fn ensure_linters(tools: &mut Toolbox) -> Result<()> {
    if !has_linters(tools) {
        tools.prepend_to_path(folder()?.join("bin"));
    }
    if !has_linters(tools) {
        run::logged(&mut install_command(tools)?, "installing ruff and mypy", &setup::log("python")?)?;
    }
    Ok(())
}

fn has_linters(tools: &Toolbox) -> bool {
    TOOLS.iter().all(|(name, version)| setup::has_version(tools.command(name), version))
}

/// The command that installs the tools in our folder: from conda-forge, or else from PyPI into a virtual environment.
fn install_command(tools: &Toolbox) -> Result<Command> {
    let [ruff, mypy] = TOOLS.map(|(name, version)| format!("{name}=={version}"));
    if let Some(mut install) = conda::install(&ruff, &folder()?) {
        install.arg(mypy);
        return Ok(install);
    }
    if run::output_of(tools.command("python3").args(["-c", "import ensurepip"])).is_none() {
        debian::install(tools, &["python3-venv"], "Python with venv, for ruff and mypy,")?;
    }
    let script = "python3 -m venv \"$1\" && \"$1/bin/pip\" install --no-compile \"$2\" \"$3\"";
    let mut shell = tools.command("sh");
    shell.args(["-c", script, "sh"]).arg(folder()?).args([ruff, mypy]);
    Ok(shell)
}

fn folder() -> Result<PathBuf> {
    let name = TOOLS.map(|(name, version)| format!("{name}-{version}")).join("-");
    Ok(setup::cache()?.join("tools").join(name))
}
