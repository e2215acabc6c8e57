//! Finds the browser of the tests: Chromium, Chrome or Edge.
//!
//! The page tests prefer Chromium's headless shell, which opens a page in a third of the time. They also work without it.

use std::env;
use std::fs;
use std::path::PathBuf;

use crate::Result;
use crate::package_manager;
use crate::run;
use crate::setup;
use crate::system::{self, System};
use crate::toolbox::Toolbox;

/// The variable with the path of the browser for the page tests.
const CHROMIUM: &str = "CHROMIUM";
const SHELL: &str = "chromium-headless-shell";

const ADVICE: &str = "\
These tests take half as long with Chromium's headless shell. To get it, run `npx @puppeteer/browsers install chrome-headless-shell`,
and set CHROMIUM to the path that it prints.";

/// Looks for a browser, and sets CHROMIUM for the tests.
pub fn find(tools: &mut Toolbox) -> Result<bool> {
    let file = |path: PathBuf| {
        if path.is_file() { std::path::absolute(path).ok() } else { tools.find(path.to_str()?) }
    };
    let found = match env::var(CHROMIUM) {
        Ok(own) => Some(
            file(PathBuf::from(&own))
                .ok_or(format!("CHROMIUM is “{own}”, but there is no such file; correct it, or unset it."))?,
        ),
        Err(_) => System::current().browsers(system::folder_in).into_iter().find_map(file),
    };
    Ok(found.map(|path| tools.set(CHROMIUM, path.to_string_lossy().into_owned())).is_some())
}

/// Offers the shell once, and otherwise says how to get it. It never upgrades the user's Chromium for that.
pub fn offer_shell(tools: &mut Toolbox) -> Result<()> {
    if env::var_os(CHROMIUM).is_some() || tools.find(SHELL).is_some() {
        return Ok(());
    }
    let attempt = setup::cache()?.join("tried-headless-shell");
    let _ = fs::create_dir_all(setup::cache()?);
    if fs::File::create_new(attempt).is_err() || package_manager::install_shell(tools).is_err() {
        run::print(ADVICE);
    }
    find(tools).map(drop)
}
