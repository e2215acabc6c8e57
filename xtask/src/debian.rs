//! Tools from Debian's packages, mainly browsers and their drivers.

use std::io::{self, BufRead, IsTerminal, Write};
use std::process::Command;
use std::sync::OnceLock;

use crate::Result;
use crate::run;
use crate::setup::{self, Toolbox};

/// Installs the font that Linux and Android use for Chinese.
pub fn ensure_chinese_font(tools: &Toolbox) -> Result<()> {
    if has_chinese_font() {
        Ok(())
    } else {
        install(tools, &["fonts-noto-cjk", "fontconfig"], "a Chinese font")
    }
}

/// Whether a font has Han characters. Other systems than Linux always have one.
pub fn has_chinese_font() -> bool {
    let fonts = || run::output_of(Command::new("fc-list").arg(":lang=zh"));
    !cfg!(target_os = "linux") || fonts().is_some_and(|fonts| !fonts.is_empty())
}

/// Installs Hugo, which builds a site with a playground in it for the page tests.
pub fn ensure_hugo(tools: &Toolbox) -> Result<()> {
    if has_hugo() { Ok(()) } else { install(tools, &["hugo"], "Hugo") }
}

/// Whether Hugo is installed.
pub fn has_hugo() -> bool {
    run::on_path("hugo").is_some()
}

/// Installs Java with its compiler, which the tests of `raft-lab try` use.
pub fn ensure_java(tools: &Toolbox) -> Result<()> {
    if has_java() { Ok(()) } else { install(tools, &["default-jdk-headless"], "Java's compiler") }
}

/// Whether Java's compiler is installed.
pub fn has_java() -> bool {
    run::on_path("javac").is_some()
}

/// Installs Firefox, WebKit and its driver, and a virtual screen, which WebKit needs.
pub fn ensure_other_browsers(tools: &mut Toolbox) -> Result<()> {
    if !has_firefox() {
        install(tools, &["firefox-esr"], "Firefox")?;
    }
    if !has_webkit() {
        install(tools, &["webkit2gtk-driver", "xvfb", "xauth"], "WebKit and a virtual screen")?;
    }
    setup::ensure_tool(tools, &setup::geckodriver())
}

/// Whether Firefox and WebKit are installed.
pub fn has_other_browsers() -> bool {
    has_firefox() && has_webkit()
}

fn has_firefox() -> bool {
    run::on_path("firefox-esr").or(run::on_path("firefox")).is_some()
}

fn has_webkit() -> bool {
    ["WebKitWebDriver", "xvfb-run", "xauth"].into_iter().all(|program| run::on_path(program).is_some())
}

/// Installs Debian packages, or returns an error that explains how to install them.
pub fn install(tools: &Toolbox, packages: &[&str], what: &str) -> Result<()> {
    let names = packages.join(" ");
    let instructions = format!(
        "{what} can't be found; run `apt-get install {names}` as root, or install it with your system's \
         package manager, and run this command again."
    );
    if !can_install() {
        return Err(instructions);
    }
    let terminal = (!is_root() && io::stdin().is_terminal()).then(|| io::stdin().lock());
    if !is_allowed(&names, terminal, io::stderr()) {
        return Err(instructions);
    }
    let log = setup::log(packages[0])?;
    update(tools)
        .and_then(|()| {
            run::logged(apt(tools).args(INSTALL).args(packages), &format!("installing {what}"), &log)
        })
        .map_err(|problem| format!("{problem} To install it by hand: {instructions}"))
}

const INSTALL: [&str; 3] = ["install", "--yes", "--no-install-recommends"];

/// Whether this system has apt-get, and this user may run it without a password.
pub fn can_install() -> bool {
    run::on_path("apt-get").is_some() && (is_root() || can_sudo())
}

/// Renews the list of packages, once in each run.
fn update(tools: &Toolbox) -> Result<()> {
    static UPDATED: OnceLock<Result<()>> = OnceLock::new();
    let update = || {
        run::logged(apt(tools).arg("update"), "updating Debian's package list", &setup::log("apt-update")?)
    };
    UPDATED.get_or_init(update).clone()
}

/// Whether Debian has this package, and can install it without upgrading or removing another.
pub fn is_harmless(tools: &Toolbox, package: &str) -> bool {
    let simulate = || run::output_of(apt(tools).args(INSTALL).args(["--simulate", package]));
    update(tools).is_ok() && simulate().is_some_and(|steps| only_adds(&steps))
}

/// Reads the output of `apt-get --simulate`. An upgrade has the installed version in brackets, after the name.
fn only_adds(steps: &str) -> bool {
    steps.lines().all(|line| match line.split(' ').collect::<Vec<_>>()[..] {
        ["Inst", _, version, ..] => !version.starts_with('['),
        ["Remv" | "Purg", ..] => false,
        _ => true,
    })
}

/// Names the packages, and asks for permission if there is a terminal to answer in.
fn is_allowed(names: &str, terminal: Option<impl BufRead>, mut output: impl Write) -> bool {
    let _ = writeln!(output, "These system packages will be installed with apt-get: {names}");
    let Some(mut terminal) = terminal else { return true };
    let _ = write!(output, "Continue? [y/N] ").and_then(|()| output.flush());
    let mut answer = String::new();
    terminal.read_line(&mut answer).is_ok() && ["y", "yes"].contains(&answer.trim().to_lowercase().as_str())
}

fn apt(tools: &Toolbox) -> Command {
    let mut command = if is_root() {
        tools.command("apt-get")
    } else {
        let mut sudo = tools.command("sudo");
        sudo.args(["-n", "apt-get"]);
        sudo
    };
    command.env("DEBIAN_FRONTEND", "noninteractive");
    // On a new machine, another apt is often still running; wait for it.
    command.args(["-o", "DPkg::Lock::Timeout=180"]);
    command
}

fn is_root() -> bool {
    run::output_of(Command::new("id").arg("-u")).is_some_and(|id| id == "0")
}

fn can_sudo() -> bool {
    run::output_of(Command::new("sudo").args(["-n", "true"])).is_some()
}

#[cfg(test)]
mod tests {
    use super::{is_allowed, only_adds};

    #[test]
    fn a_package_is_harmless_unless_it_upgrades_or_removes_another() {
        let new = "Reading package lists...\nInst shell (2.0 Debian:12/stable [amd64]) []\nConf shell (2.0 Debian:12/stable [amd64])\n";
        assert!(only_adds(new));
        assert!(!only_adds(&format!("{new}Inst chromium [1.0] (2.0 Debian:12/stable [amd64])\n")));
        assert!(!only_adds(&format!("Remv chromium [1.0]\n{new}")));
    }

    #[test]
    fn packages_are_named_first_and_a_terminal_must_say_yes() {
        let answers =
            [(None, true), (Some("y\n"), true), (Some("n\n"), false), (Some("\n"), false), (Some(""), false)];
        for (answer, expected) in answers {
            let mut output = Vec::new();
            assert_eq!(
                is_allowed("hugo npm", answer.map(str::as_bytes), &mut output),
                expected,
                "{answer:?}"
            );
            let output = String::from_utf8(output).unwrap();
            assert!(output.contains("apt-get: hugo npm\n"), "{output}");
            assert_eq!(output.ends_with("[y/N] "), answer.is_some());
        }
    }
}
