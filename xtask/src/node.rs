//! Node.js and its packages.

use std::fs;

use crate::Result;
use crate::conda;
use crate::debian;
use crate::run;
use crate::setup::{self, Toolbox};

const FOLDER: &str = "tests/page";
const LOCK: &str = "tests/page/package-lock.json";
/// A copy of the lock file, made after installing, records what is installed. File times don't: git sets them at
/// checkout.
const STAMP: &str = "tests/page/node_modules/.installed-lock.json";
const MIN_MAJOR_VERSION: u32 = 18;
const CONDA_VERSION: u32 = 22;

/// Makes sure that a recent Node.js is installed.
pub fn ensure_node(tools: &mut Toolbox) -> Result<()> {
    if run::on_path("node").is_none() {
        install_node(tools)?;
    }
    let version = run::output_of(tools.command("node").arg("--version")).unwrap_or_default();
    match major(&version) {
        Some(found) if found >= MIN_MAJOR_VERSION => Ok(()),
        _ => Err(format!(
            "Node.js {MIN_MAJOR_VERSION} or newer is required, but `node --version` prints “{version}”; install a \
             newer version from https://nodejs.org and run this command again."
        )),
    }
}

/// From conda-forge, which needs no root, or else from Debian.
fn install_node(tools: &mut Toolbox) -> Result<()> {
    let folder = setup::cache()?.join("tools").join(format!("node-{CONDA_VERSION}"));
    if !folder.join("bin/node").exists() {
        let Some(mut install) = conda::install(tools, &format!("nodejs={CONDA_VERSION}"), &folder) else {
            return debian::install(tools, &["nodejs", "npm"], "Node.js");
        };
        run::logged(&mut install, "downloading Node.js", &setup::log("node")?)?;
    }
    tools.prepend_to_path(folder.join("bin"));
    Ok(())
}

/// Installs the packages that the build, the page tests and the lints need.
pub fn ensure_packages(tools: &mut Toolbox) -> Result<()> {
    ensure_node(tools)?;
    if has_packages()? {
        return Ok(());
    }
    if run::output_of(tools.command("npm").arg("--version")).is_none() {
        debian::install(tools, &["npm"], "npm")?;
    }
    let mut npm = tools.command("npm");
    // `npm install git+https://…` builds the page, too, and passes on its own settings.
    npm.args(["ci", "--include=dev", "--no-global"])
        .current_dir(FOLDER)
        .env("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1");
    run::logged(&mut npm, "installing npm packages", &setup::log("npm")?)?;
    fs::write(STAMP, lock()?).map_err(|error| format!("can't write {STAMP}: {error}."))
}

/// Whether the npm packages are installed in the versions of the lock file.
pub fn has_packages() -> Result<bool> {
    let wanted = lock()?;
    Ok(fs::read(STAMP).is_ok_and(|installed| installed == wanted))
}

fn lock() -> Result<Vec<u8>> {
    fs::read(LOCK).map_err(|error| format!("can't read {LOCK}: {error}; restore it from Git."))
}

/// The major version: 20 for `v20.1.2`.
fn major(version: &str) -> Option<u32> {
    version.strip_prefix('v')?.split('.').next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::major;

    #[test]
    fn the_major_version_is_the_first_number() {
        assert_eq!(major("v20.20.2"), Some(20));
        assert_eq!(major(""), None);
    }
}
