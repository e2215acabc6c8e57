//! Node.js and its packages.

use std::env;
use std::fs;

use crate::Result;
use crate::download;
use crate::package_manager;
use crate::run;
use crate::setup;
use crate::system::{Package, System};
use crate::toolbox::Toolbox;

/// The oldest version that we accept, and test. Ubuntu 24.04 has 18.19.
pub const OLDEST: &str = "18.19.0";
/// The last two groups of tests need this one. Those in between lack functions that the oldest has.
pub const RECENT: &str = "20.15.0";
/// The version that we install.
const VERSION: &str = "22.21.1";

/// Looks for a Node.js that is at least [`OLDEST`] or [`RECENT`], and has npm.
pub fn find(tools: &mut Toolbox, least: &str) -> Result<bool> {
    Ok(setup::find(tools, &setup::root("node", VERSION)?, |tools| {
        tools.find("npm").is_some()
            && run::output_of(tools.command("node").arg("--version"))
                .is_some_and(|version| fits(&version, least))
    }))
}

/// Installs it in our own folder, or else with the package manager.
pub fn install(tools: &Toolbox) -> Result<()> {
    download(tools, VERSION).or_else(|problem| {
        run::print(&problem);
        package_manager::install(tools, &[Package::Node])
    })
}

/// Installs a version in our own folder. NODEJS_ORG_MIRROR names another server, as it does for node-gyp.
pub fn download(tools: &Toolbox, version: &str) -> Result<()> {
    let server = env::var("NODEJS_ORG_MIRROR").unwrap_or("https://nodejs.org/dist".to_owned());
    let [archive, _] = System::current().archives(env::consts::ARCH);
    let url = format!("{}/v{version}/node-v{version}-{archive}", server.trim_end_matches('/'));
    download::install(tools, &format!("nodejs={version}"), &url, &setup::root("node", version)?)
}

/// These tools, but with the oldest Node.js.
pub fn with_oldest(tools: &Toolbox) -> Result<Toolbox> {
    Ok(tools.with(&setup::root("node", OLDEST)?))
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
    /// Installs them.
    pub fn install(self, tools: &Toolbox, what: &str) -> Result<()> {
        let mut npm = tools.command("npm");
        // `npm install git+https://…` builds the page, too, and passes on its own settings. Its script must not run again.
        npm.args(["ci", "--include=dev", "--no-global", "--ignore-scripts"]).current_dir(self.folder());
        run::logged(&mut npm, what, &setup::log("npm")?)?;
        fs::write(self.stamp(), self.lock()?)
            .map_err(|error| format!("can't write {}: {error}.", self.stamp()))
    }

    /// Whether they are installed in the versions of the lock file.
    pub fn are_installed(self) -> Result<bool> {
        let wanted = self.lock()?;
        Ok(fs::read(self.stamp()).is_ok_and(|installed| installed == wanted))
    }

    /// The folder of their `package.json`.
    pub fn folder(self) -> &'static str {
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

fn fits(version: &str, least: &str) -> bool {
    let numbers = |version: &str| {
        Vec::from_iter(
            version.trim_start_matches('v').split('.').map(|number| number.parse().unwrap_or(0_u32)),
        )
    };
    (numbers(least)..vec![19]).contains(&numbers(version)) || numbers(RECENT) <= numbers(version)
}

#[cfg(test)]
mod tests {
    use super::{OLDEST, RECENT, fits};

    #[test]
    fn only_versions_that_have_all_functions_of_the_oldest_are_accepted() {
        assert!(["v18.19.1", "v20.20.2", "v24.0.0"].into_iter().all(|version| fits(version, OLDEST)));
        assert!(!fits("v18.19.1", RECENT));
        assert!(
            !["v12.22.9", "v18.9.0", "v19.9.0", "v20.0.0", ""]
                .into_iter()
                .any(|version| fits(version, OLDEST))
        );
    }
}
