//! Compiled tools from conda-forge, for people who have conda.

use std::path::Path;
use std::process::Command;

use crate::run;

/// Whether conda, mamba or micromamba is installed.
pub fn is_installed() -> bool {
    program().is_some()
}

fn program() -> Option<&'static str> {
    ["micromamba", "mamba", "conda"].into_iter().find(|conda| run::on_path(conda).is_some())
}

/// The command that installs a package, such as `go=1.25.10`, in a folder of its own. None without conda.
pub fn install(package: &str, folder: &Path) -> Option<Command> {
    let mut create = Command::new(program()?);
    create.args(["create", "--yes", "--override-channels", "--channel", "conda-forge", "--prefix"]);
    create.arg(folder).arg(package);
    Some(create)
}
