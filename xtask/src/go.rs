//! Go, which builds the servers that `raft-lab try` is tested with.

use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::Result;
use crate::conda;
use crate::run;
use crate::setup::{self, Toolbox};

/// The version to install if no recent Go is on PATH.
const VERSION: &str = "1.25.10";
/// The oldest usable Go is 1.21.
const MIN_MINOR_VERSION: u32 = 21;
const BROKEN: &str = "Go doesn't work; install it from https://go.dev and set GO to its path.";

/// Installs Go unless a recent one is on PATH. The tests find it on PATH and in GO. Debian's is often too old.
pub fn ensure_go(tools: &mut Toolbox) -> Result<()> {
    if program(tools)?.is_none() {
        let what = format!("downloading Go {VERSION}");
        run::logged(&mut download(tools)?, &what, &setup::log("go")?)?;
    }
    let program = program(tools)?.ok_or(BROKEN)?;
    if let Some(folder) = Path::new(&program).parent().filter(|folder| folder.is_absolute()) {
        tools.prepend_to_path(folder.to_owned());
    }
    tools.set("GO", program);
    Ok(())
}

/// The `go` command that `ensure_go` has found or installed.
pub fn command(tools: &Toolbox) -> Result<Command> {
    Ok(tools.command(&program(tools)?.ok_or(BROKEN)?))
}

/// The command that installs Go in our folder: from conda-forge, or else from go.dev.
fn download(tools: &Toolbox) -> Result<Command> {
    let folder = folder()?;
    if let Some(install) = conda::install(&format!("go={VERSION}"), &folder) {
        return Ok(install);
    }
    let system = if cfg!(target_os = "macos") { "darwin" } else { "linux" };
    let machine = if cfg!(target_arch = "aarch64") { "arm64" } else { "amd64" };
    let archive = format!("https://go.dev/dl/go{VERSION}.{system}-{machine}.tar.gz");
    let mut shell = tools.command("sh");
    shell.args(["-c", "mkdir -p \"$1\" && curl -fsSL \"$2\" | tar -xz -C \"$1\" --strip-components 1", "sh"]);
    shell.arg(folder).arg(archive);
    Ok(shell)
}

/// Whether Go is installed in a version that the tests can use.
pub fn has_go(tools: &Toolbox) -> Result<bool> {
    Ok(program(tools)?.is_some())
}

/// A Go that is recent enough: the user's, or our own.
fn program(tools: &Toolbox) -> Result<Option<String>> {
    let users = env::var("GO").unwrap_or("go".to_owned());
    let own = folder()?.join("bin/go").to_string_lossy().into_owned();
    let is_recent = |program: &String| {
        let version = run::output_of(tools.command(program).arg("version"));
        version.and_then(|output| minor(&output)).is_some_and(|minor| MIN_MINOR_VERSION <= minor)
    };
    Ok([users, own].into_iter().find(is_recent))
}

fn folder() -> Result<PathBuf> {
    Ok(setup::cache()?.join("tools").join(format!("go-{VERSION}")))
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
