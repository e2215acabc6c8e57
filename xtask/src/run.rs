//! Runs other programs: to read their output, to show it, or to count test results in it.

use std::env;
use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use crate::Result;
use crate::progress::Activity;
pub use crate::progress::print;
use crate::running::{Output, Running};
use crate::tally::Tally;

/// Prints a line to standard error.
pub fn print_error(line: &str) {
    let _ = writeln!(io::stderr(), "{line}");
}

/// Prints an error, starting with a capital letter.
pub fn report_error(problem: &str) {
    print_error(&format!("error: {}", capitalized(problem)));
}

/// Formats an estimated duration in seconds or minutes.
pub fn format_estimate(time: Duration) -> String {
    match time.as_secs() {
        seconds @ 0..90 => format!("{seconds} s"),
        seconds => format!("{} min", (seconds + 30) / 60),
    }
}

/// Cargo's target directory, as an absolute path.
pub fn target_directory() -> PathBuf {
    let target = env::var_os("CARGO_TARGET_DIR").unwrap_or("target".into());
    env::current_dir().unwrap_or_default().join(target)
}

/// The standard output of a program; `None` if it is missing or fails.
pub fn output_of(command: &mut Command) -> Option<String> {
    let _activity = Activity::begin(&command_line(command));
    let output = command.stdin(Stdio::null()).stderr(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

/// Runs a program and shows its output.
pub fn pass_through(command: &mut Command) -> Result<()> {
    let line = command_line(command);
    let _activity = Activity::begin(&line);
    let status = command.status().map_err(|error| format!("can't start `{line}`: {error}."))?;
    if status.success() { Ok(()) } else { Err(format!("`{line}` failed: {status}.")) }
}

/// Runs a step of a build. It shows only its progress, warnings and errors.
pub fn step(command: &mut Command, what: &str) -> Result<()> {
    Running::start(command, what)?.finish()
}

/// Runs a command that counts as one test.
pub fn check(command: &mut Command) -> Result<Tally> {
    check_output(command, |output| Tally::check(output.is_success))
}

/// Runs a command that prints how many tests passed and failed.
pub fn count(command: &mut Command) -> Result<Tally> {
    check_output(command, |output| Tally::of(&output.text, output.is_success))
}

/// Runs a command, and prints its output only if `judge` finds a failure.
pub fn check_output(command: &mut Command, judge: impl FnOnce(&Output) -> Tally) -> Result<Tally> {
    let line = command_line(command);
    let output = Running::start(command, &line)?.wait();
    let tally = judge(&output);
    if tally.failed > 0 {
        print(&format!("$ {line}\n{}", output.text));
    }
    Ok(tally)
}

/// Runs an installation, with its output in a log file.
pub fn logged(command: &mut Command, what: &str, log: &Path) -> Result<()> {
    let start = Instant::now();
    print(&format!("{what} …"));
    let Output { is_success, text } = Running::start(command, what)?.wait();
    let written = log.parent().map_or(Ok(()), fs::create_dir_all).and_then(|()| fs::write(log, &text));
    if !is_success {
        return Err(format!("{what} failed: {} (Full log: {})", diagnose(&text), log.display()));
    }
    print(&format!("{what}: done in {} s", start.elapsed().as_secs()));
    written.map_err(|error| format!("can't write the log {}: {error}.", log.display()))
}

/// The command as you would type it, without the rest of a long list of files.
fn command_line(command: &Command) -> String {
    const MAX_LENGTH: usize = 80;
    let mut line = Path::new(command.get_program()).file_stem().unwrap_or_default().display().to_string();
    for arg in command.get_args() {
        if MAX_LENGTH < line.len() {
            return line + " …";
        }
        line += &format!(" {}", arg.display());
    }
    line
}

/// The most likely reason for a failed download or installation, in one sentence.
fn diagnose(log: &str) -> String {
    const NETWORK: [&str; 16] = [
        "could not resolve",
        "could not connect",
        "couldn't connect",
        "connection refused",
        "connection timed out",
        "failed to download",
        "failed to fetch",
        "error sending request",
        "network is unreachable",
        "network failure",
        "temporary failure",
        "spurious network error",
        "dns error",
        "timeout was reached",
        "enotfound",
        "econnrefused",
    ];
    let find = |phrases: &[&str]| {
        let has = |line: &str| phrases.iter().any(|phrase| line.to_lowercase().contains(phrase));
        log.lines().map(str::trim).rfind(|line| has(line))
    };
    if find(&["no space left on device"]).is_some() {
        return "the disk is full; free some space and run the command again.".to_owned();
    }
    if let Some(line) = find(&NETWORK) {
        return format!(
            "there is a network problem (“{line}”); check your connection, or HTTPS_PROXY if \
             you use a proxy, and run the command again."
        );
    }
    // npm has a code in its first line, the reason in the next, and advice after that.
    let npm_lines =
        log.lines().filter_map(|line| line.strip_prefix("npm error ").or(line.strip_prefix("npm ERR! ")));
    let is_reason = |line: &&str| {
        line.contains(' ')
            && !["code ", "syscall ", "path ", "errno "].iter().any(|field| line.starts_with(field))
    };
    match npm_lines.map(str::trim).find(is_reason).or(find(&["error"])) {
        Some(line) => format!("“{line}”; fix that and run the command again."),
        None => "the log shows no error; check it and run the command again.".to_owned(),
    }
}

fn capitalized(sentence: &str) -> String {
    let mut chars = sentence.chars();
    chars.next().map_or(String::new(), |first| first.to_uppercase().chain(chars).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_reason_of_npm_is_in_its_first_lines() {
        let log = "npm error code EPERM\nnpm error\nnpm error operation not permitted\nnpm error A complete log of this run can be found in";
        assert!(diagnose(log).starts_with("“operation not permitted”"));
    }

    #[test]
    fn durations_are_shown_in_seconds_or_minutes() {
        let estimate = |seconds| format_estimate(Duration::from_secs(seconds));
        assert_eq!(
            [estimate(5), estimate(89), estimate(90), estimate(140)],
            ["5 s", "89 s", "2 min", "2 min"]
        );
    }

    #[test]
    fn a_failed_download_is_a_network_problem() {
        let log = "    Updating crates.io index\nerror: failed to download from `…`\n\nCaused by:\n  \
                   [6] Could not resolve host: registry.example\n";
        assert!(diagnose(log).starts_with("there is a network problem (“[6] Could not resolve"));
    }

    #[test]
    fn a_command_is_shown_without_its_long_list_of_files() {
        let line = command_line(Command::new("bin/biome.exe").arg("lint").args(["www/site/header.js"; 377]));
        assert!(line.starts_with("biome lint www/") && line.len() < 120, "{line}");
    }

    #[test]
    fn other_errors_are_quoted() {
        assert!(diagnose("warning: x\nerror: rustc 1.96 is required\n").contains("1.96 is required"));
    }
}
