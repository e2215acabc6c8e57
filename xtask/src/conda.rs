//! Compiled tools from conda-forge, for people who have conda.

use std::path::Path;
use std::process::Command;

use crate::toolbox::Toolbox;

/// The command that installs a package, such as `go=1.25.10`, in a folder of its own. None without conda.
pub fn install(tools: &Toolbox, package: &str, folder: &Path) -> Option<Command> {
    let mut create =
        Command::new(["micromamba", "mamba", "conda"].into_iter().find_map(|conda| tools.find(conda))?);
    create.args(["create", "--yes", "--override-channels", "--channel", "conda-forge", "--prefix"]);
    create.arg(folder).arg(package);
    Some(create)
}
