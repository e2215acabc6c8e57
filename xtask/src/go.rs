//! Go, which builds the servers that `raft-lab try` is tested with.

use std::env;
use std::path::Path;
use std::process::Command;

use crate::Result;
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
    if let Some(root) = Path::new(&env::var("GO").unwrap_or_default()).ancestors().nth(2) {
        *tools = tools.with(root);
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
    setup::download(
        tools,
        &format!("go={VERSION}"),
        &format!("https://go.dev/dl/go{VERSION}.{archive}"),
        &setup::root("go", VERSION)?,
    )
}

/// Its gofmt, which isn't always on PATH.
pub fn gofmt(tools: &Toolbox) -> Command {
    let root = run::output_of(tools.command("go").args(["env", "GOROOT"])).unwrap_or_default();
    tools.with(Path::new(&root)).command("gofmt")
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
