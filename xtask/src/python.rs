//! Python, which runs the examples of `raft-lab`, and the tools that are written in it.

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

/// Programs that are installed together, each with a version that conda-forge and PyPI both have.
pub type Programs = &'static [(&'static str, &'static str)];
pub const LINTERS: Programs = &[("ruff", "0.16.9"), ("mypy", "2.3.0")];
pub const SITE_BUILDERS: Programs = &[("mkdocs", "1.6.1"), ("sphinx-build", "7.4.7")];

/// Looks for Python, and sets PYTHON for the tests.
pub fn find(tools: &mut Toolbox) -> bool {
    with_module(tools, "sys").map(|python| tools.set(PYTHON, python)).is_some()
}

/// The path of a Python that runs, and has this module.
fn with_module(tools: &Toolbox, module: &str) -> Option<String> {
    let script = format!("import sys, {module}; assert sys.version_info >= (3, 9); print(sys.executable)");
    let own = env::var(PYTHON).ok();
    let mut names = own.as_deref().into_iter().chain(System::current().pythons().iter().copied());
    names.find_map(|name| tools.output_of_any(name, &["-X", "utf8", "-c", &script]))
}

/// Looks for these programs in their pinned versions.
pub fn find_programs(tools: &mut Toolbox, programs: Programs) -> Result<bool> {
    Ok(setup::find(tools, &root(programs)?, |tools| {
        programs.iter().all(|(name, version)| tools.has_version(name, version))
    }))
}

/// Installs them from conda-forge, or else from PyPI into a virtual environment.
pub fn install_programs(tools: &Toolbox, programs: Programs, what: &str) -> Result<()> {
    let (root, log) = (root(programs)?, setup::log("python")?);
    // The package of sphinx-build is sphinx.
    let pinned = Vec::from_iter(
        programs.iter().map(|(name, version)| format!("{}=={version}", name.trim_end_matches("-build"))),
    );
    if let Some(mut install) = conda::install(tools, &pinned[0], &root) {
        return run::logged(install.args(&pinned[1..]), what, &log);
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
        tools.with(&root).command("python").args(["-m", "pip", "install", "--no-compile"]).args(pinned),
        what,
        &log,
    )
}

fn root(programs: Programs) -> Result<PathBuf> {
    let (names, versions): (Vec<_>, Vec<_>) = programs.iter().copied().unzip();
    setup::root(&names.join("-"), &versions.join("-"))
}
