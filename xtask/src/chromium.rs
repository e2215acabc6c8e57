//! Finds and installs the browser of the tests.
//!
//! The page tests prefer Chromium's headless shell, which opens a page in a third of the time. They also work without it.

use std::env;
use std::fs;

use crate::Result;
use crate::debian;
use crate::run;
use crate::setup::{self, Toolbox};

/// The variable with the path of the browser for the page tests.
const CHROMIUM: &str = "CHROMIUM";
/// The program, and Debian's package.
const SHELL: &str = "chromium-headless-shell";

const ADVICE: &str = "\
The page tests take over twice as long without Chromium's headless shell: 15 minutes more in `.ci/run`, on two cores. To get it:
  on Debian   run `apt-get install chromium-headless-shell` as root, which may upgrade Chromium
  elsewhere   run `npx @puppeteer/browsers install chrome-headless-shell`, and set CHROMIUM to the path that it prints
";

/// Installs Chromium with its driver for `wasm-pack`, and sets CHROMIUM for the page tests.
pub fn ensure(tools: &mut Toolbox) -> Result<()> {
    if !is_installed() {
        debian::install(tools, &["chromium", "chromium-driver"], "Chromium and its driver (chromedriver)")?;
        offer_shell(tools);
    }
    let path = path()
        .ok_or("Chromium was installed but is not on PATH; add it there, or set CHROMIUM to its path.")?;
    tools.set(CHROMIUM, path);
    Ok(())
}

/// Whether Chromium and its driver are installed.
pub fn is_installed() -> bool {
    path().is_some() && run::on_path("chromedriver").is_some()
}

fn path() -> Option<String> {
    let names = [SHELL, "chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];
    let found = || names.iter().find_map(|name| run::on_path(name));
    env::var(CHROMIUM).ok().or_else(|| Some(found()?.to_string_lossy().into_owned()))
}

/// Where Chromium lacks the shell, installs it, or says how to get it. It never upgrades the user's browser for that.
pub fn offer_shell(tools: &Toolbox) {
    let Ok(attempt) = setup::cache().map(|cache| cache.join("tried-headless-shell")) else { return };
    let computer = Computer {
        has_own_choice: env::var_os(CHROMIUM).is_some(),
        has_chromium: is_installed(),
        has_shell: run::on_path(SHELL).is_some(),
        has_tried: attempt.exists(),
    };
    let install = || {
        let _ = attempt.parent().map(fs::create_dir_all);
        let _ = fs::write(&attempt, "");
        debian::is_harmless(tools, SHELL)
            && debian::install(tools, &[SHELL], "Chromium's headless shell").is_ok()
    };
    match computer.offer(debian::can_install) {
        Offer::Nothing => {}
        Offer::Install if install() => {}
        Offer::Install | Offer::Advice => run::print(ADVICE),
    }
}

#[derive(Clone, Copy)]
struct Computer {
    /// The user has set CHROMIUM.
    has_own_choice: bool,
    /// Otherwise `ensure` installs it, and offers the shell then.
    has_chromium: bool,
    has_shell: bool,
    /// An earlier run couldn't install the shell, or the user said no.
    has_tried: bool,
}

#[derive(Debug, PartialEq, Eq)]
enum Offer {
    Nothing,
    Install,
    Advice,
}

impl Computer {
    /// `can_install` is asked last, because it may call sudo.
    fn offer(self, can_install: impl FnOnce() -> bool) -> Offer {
        if self.has_own_choice || self.has_shell || !self.has_chromium {
            Offer::Nothing
        } else if !self.has_tried && can_install() {
            Offer::Install
        } else {
            Offer::Advice
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{Computer, Offer};

    const ONLY_CHROMIUM: Computer =
        Computer { has_own_choice: false, has_chromium: true, has_shell: false, has_tried: false };

    #[test]
    fn a_computer_with_only_chromium_gets_the_shell_or_else_advice() {
        assert_eq!(ONLY_CHROMIUM.offer(|| true), Offer::Install);
        assert_eq!(ONLY_CHROMIUM.offer(|| false), Offer::Advice);
        assert_eq!(Computer { has_tried: true, ..ONLY_CHROMIUM }.offer(|| true), Offer::Advice);
    }

    #[test]
    fn nothing_is_offered_with_the_shell_or_a_chosen_browser_or_before_chromium_is_there() {
        for computer in [
            Computer { has_shell: true, ..ONLY_CHROMIUM },
            Computer { has_own_choice: true, ..ONLY_CHROMIUM },
            Computer { has_chromium: false, ..ONLY_CHROMIUM },
        ] {
            assert_eq!(computer.offer(|| panic!("there is no reason to call sudo")), Offer::Nothing);
        }
    }
}
