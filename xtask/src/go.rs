//! Go, which builds the servers that `raft-lab try` is tested with.

use std::env;
use std::path::PathBuf;
use std::process::Command;

use crate::Result;
use crate::download;
use crate::run;
use crate::setup;
use crate::system::System;
use crate::toolbox::Toolbox;

/// The version to install if no recent Go is on PATH.
const VERSION: &str = "1.25.10";
/// The oldest usable Go is 1.21.
const MIN_MINOR_VERSION: u32 = 21;

/// Looks for a recent Go: the one in GO, on PATH, or our own. The tests find it on PATH and in GO.
pub fn find(tools: &mut Toolbox) -> Result<bool> {
    let named = env::var("GO").ok().filter(|go| !go.is_empty());
    if let Some(root) = named.and_then(|go| root_of(tools, &go)) {
        *tools = tools.with(&root);
    }
    tools.set("GO", "go".to_owned());
    Ok(setup::find(tools, &setup::root("go", VERSION)?, |tools| {
        Some(MIN_MINOR_VERSION)
            <= run::output_of(tools.command("go").arg("version")).and_then(|output| minor(&output))
    }))
}

/// Installs Go in our own folder. That of a package manager is often too old.
pub fn install(tools: &Toolbox) -> Result<()> {
    let [_, archive] = System::current().archives(env::consts::ARCH);
    download::install(
        tools,
        &format!("go={VERSION}"),
        &format!("https://go.dev/dl/go{VERSION}.{archive}"),
        &setup::root("go", VERSION)?,
    )
}

/// Its gofmt, which isn't always on PATH.
pub fn gofmt(tools: &Toolbox) -> Command {
    tools.with(&root_of(tools, "go").unwrap_or_default()).command("gofmt")
}

/// Where a Go is installed. Its program can be a link or a wrapper with any name, such as `go1.22`.
fn root_of(tools: &Toolbox, go: &str) -> Option<PathBuf> {
    run::output_of(tools.command(go).args(["env", "GOROOT"])).map(PathBuf::from)
}

/// The second number of the version: 25 for `go version go1.25.5 linux/amd64`.
fn minor(output: &str) -> Option<u32> {
    output.split_once("go1.")?.1.split(['.', ' ']).next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::minor;

    #[test]
    fn the_minor_version_is_the_second_number() {
        assert_eq!(minor("go version go1.25.5 linux/amd64"), Some(25));
        assert_eq!(minor("go version go1.26 darwin/arm64"), Some(26));
        assert_eq!(minor("go: not found"), None);
    }
}
