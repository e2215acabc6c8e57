//! Installs programs with the system's package manager, if the user agrees.

use std::io::{self, BufRead, IsTerminal, Write};
use std::process::Command;

use crate::Result;
use crate::progress;
use crate::run;
use crate::setup;
use crate::system::{Package, System};
use crate::toolbox::Toolbox;

/// Installs packages, or returns an error that explains how to install them.
pub fn install(tools: &Toolbox, packages: &[Package]) -> Result<()> {
    let what = Vec::from_iter(packages.iter().map(|package| package.description())).join(", and ");
    offer(tools, &what, System::current().install_commands(packages))
}

/// Installs the headless shell that fits the installed Chromium.
pub fn install_shell(tools: &Toolbox) -> Result<()> {
    let version = run::output_of(&mut command(tools, "dpkg-query --show --showformat=${Version} chromium"));
    offer(
        tools,
        "Chromium's headless shell, which makes the tests faster",
        version.and_then(|version| System::current().shell_commands(&version)),
    )
}

fn offer(tools: &Toolbox, what: &str, commands: Option<Vec<String>>) -> Result<()> {
    let system = System::current();
    let has_manager = |lines: &Vec<String>| {
        let manager = lines[0].split(' ').next().unwrap_or_default();
        run::output_of(tools.command(manager).arg("--version")).is_some()
    };
    let Some(mut lines) = commands.filter(has_manager) else {
        return Err(format!("this computer lacks {what}; install that, and run this command again."));
    };
    let is_root =
        system.is_linux() && run::output_of(&mut command(tools, "id -u")).is_some_and(|id| id == "0");
    let needs_sudo = system.is_linux() && !is_root;
    if needs_sudo {
        lines.iter_mut().for_each(|line| line.insert_str(0, "sudo "));
    }
    let offer = format!("This computer lacks {what}. This installs it:\n    {}\n", lines.join("\n    "));
    let by_hand = format!("{offer}After that, run this command again.");
    if io::stdin().is_terminal() && !is_root {
        // In the terminal, sudo and the installers can ask for a password.
        let works = |line: &String| command(tools, line).status().is_ok_and(|status| status.success());
        let is_done =
            progress::hold(|| agrees(&offer, io::stdin().lock(), io::stderr()) && lines.iter().all(works));
        return if is_done { Ok(()) } else { Err(by_hand) };
    }
    // Without a terminal, only a machine that is set up for it, as in CI, is changed.
    if !(is_root || needs_sudo && run::output_of(&mut command(tools, "sudo -n true")).is_some()) {
        return Err(by_hand);
    }
    for line in &lines {
        run::logged(
            command(tools, line).env("DEBIAN_FRONTEND", "noninteractive"),
            &format!("`{line}`"),
            &setup::log("packages")?,
        )?;
    }
    Ok(())
}

fn command(tools: &Toolbox, line: &str) -> Command {
    let mut words = line.split(' ');
    let mut command = tools.command(words.next().unwrap_or_default());
    command.args(words);
    command
}

fn agrees(offer: &str, mut terminal: impl BufRead, mut output: impl Write) -> bool {
    let _ = write!(output, "{offer}Run that now? [y/N] ").and_then(|()| output.flush());
    let mut answer = String::new();
    terminal.read_line(&mut answer).is_ok() && ["y", "yes"].contains(&answer.trim().to_lowercase().as_str())
}

#[cfg(test)]
mod tests {
    use super::agrees;

    #[test]
    fn the_command_is_shown_first_and_runs_only_on_a_yes() {
        for (answer, expected) in
            [("y\n", true), ("Yes\r\n", true), ("n\n", false), ("\n", false), ("", false)]
        {
            let mut output = Vec::new();
            assert_eq!(agrees("brew install node\n", answer.as_bytes(), &mut output), expected, "{answer:?}");
            assert_eq!(output, b"brew install node\nRun that now? [y/N] ");
        }
    }
}
