//! Python, which runs the examples of `raft-lab`, and Ruff and mypy, which check it.

use std::env;
use std::path::PathBuf;

use crate::Result;
use crate::conda;
use crate::package_manager;
use crate::run;
use crate::setup;
use crate::system::{Package, System};
use crate::toolbox::Toolbox;

/// The variable with the path of Python.
const PYTHON: &str = "PYTHON";
/// Each linter with its version, which conda-forge and PyPI both have.
const LINTERS: [(&str, &str); 2] = [("ruff", "0.16.9"), ("mypy", "2.3.0")];

/// Looks for Python, and sets PYTHON for the tests.
pub fn find(tools: &mut Toolbox) -> bool {
    with_module(tools, "sys").map(|python| tools.set(PYTHON, python)).is_some()
}

/// The path of a Python that runs, and has this module.
fn with_module(tools: &Toolbox, module: &str) -> Option<String> {
    let script = format!("import sys, {module}; assert sys.version_info >= (3, 9); print(sys.executable)");
    let own = env::var(PYTHON).ok();
    let mut names = own.as_deref().into_iter().chain(System::current().pythons().iter().copied());
    names.find_map(|name| run::output_of(tools.command(name).args(["-X", "utf8", "-c", &script])))
}

/// Looks for Ruff and mypy in their pinned versions.
pub fn find_linters(tools: &mut Toolbox) -> Result<bool> {
    Ok(setup::find(tools, &root()?, |tools| {
        LINTERS.iter().all(|(name, version)| tools.has_version(name, version))
    }))
}

/// Installs them from conda-forge, or else from PyPI into a virtual environment.
pub fn install_linters(tools: &Toolbox) -> Result<()> {
    let (root, what, log) = (root()?, "installing ruff and mypy", setup::log("python")?);
    let [ruff, mypy] = LINTERS.map(|(name, version)| format!("{name}=={version}"));
    if let Some(mut install) = conda::install(tools, &ruff, &root) {
        return run::logged(install.arg(mypy), what, &log);
    }
    if with_module(tools, "ensurepip").is_none() {
        package_manager::install(tools, &[Package::Python])?;
    }
    let python = with_module(tools, "ensurepip")
        .ok_or("No Python has the module venv; set PYTHON to one that does.")?;
    run::logged(
        tools.command(&python).args(["-m", "venv"]).arg(&root),
        "making a virtual environment",
        &log,
    )?;
    run::logged(
        tools.with(&root).command("python").args(["-m", "pip", "install", "--no-compile", &ruff, &mypy]),
        what,
        &log,
    )
}

fn root() -> Result<PathBuf> {
    setup::root("ruff-mypy", &LINTERS.map(|(_, version)| version).join("-"))
}
