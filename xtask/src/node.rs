//! Node.js and its packages.

use std::fs;

use crate::Result;
use crate::conda;
use crate::debian;
use crate::run;
use crate::setup::{self, Toolbox};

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
        let Some(mut install) = conda::install(&format!("nodejs={CONDA_VERSION}"), &folder) else {
            return debian::install(tools, &["nodejs", "npm"], "Node.js");
        };
        run::logged(&mut install, "downloading Node.js", &setup::log("node")?)?;
    }
    tools.prepend_to_path(folder.join("bin"));
    Ok(())
}

/// A folder with a `package.json`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Packages {
    /// What the page is built from and with.
    Product,
    /// What the tests and the lints need.
    Tests,
    /// The bundlers and site generators that `test full` embeds a playground with.
    Tools,
}

impl Packages {
    /// Installs them, and Node.js.
    pub fn ensure(self, tools: &mut Toolbox) -> Result<()> {
        ensure_node(tools)?;
        if self.are_installed()? {
            return Ok(());
        }
        if run::output_of(tools.command("npm").arg("--version")).is_none() {
            debian::install(tools, &["npm"], "npm")?;
        }
        let mut npm = tools.command("npm");
        // `npm install git+https://…` builds the page, too, and passes on its own settings. Its script must not run again.
        npm.args(["ci", "--include=dev", "--no-global", "--ignore-scripts"]).current_dir(self.folder());
        let what = format!("installing the npm packages of {}/package.json", self.folder());
        run::logged(&mut npm, &what, &setup::log("npm")?)?;
        fs::write(self.stamp(), self.lock()?)
            .map_err(|error| format!("can't write {}: {error}.", self.stamp()))
    }

    /// Whether they are installed in the versions of the lock file.
    pub fn are_installed(self) -> Result<bool> {
        let wanted = self.lock()?;
        Ok(fs::read(self.stamp()).is_ok_and(|installed| installed == wanted))
    }

    fn folder(self) -> &'static str {
        match self {
            Packages::Product => ".",
            Packages::Tests => "tests",
            Packages::Tools => "tests/tools",
        }
    }

    fn lock(self) -> Result<Vec<u8>> {
        let file = format!("{}/package-lock.json", self.folder());
        fs::read(&file).map_err(|error| format!("can't read {file}: {error}; restore it from Git."))
    }

    /// A copy of the lock file, made after installing, records what is installed. File times don't: git sets them at checkout.
    fn stamp(self) -> String {
        format!("{}/node_modules/.installed-lock.json", self.folder())
    }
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
