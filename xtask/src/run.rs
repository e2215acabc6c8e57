//! Runs other programs: to read their output, to show it, or to count test results in it.

use std::env;
use std::ffi::OsStr;
use std::fs::{self, File};
use std::io::{self, BufRead, BufReader, IsTerminal, Read, Write};
use std::mem;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::{Arc, Mutex, PoisonError, mpsc};
use std::thread;
use std::time::{Duration, Instant};

use crate::Result;
use crate::tally::Tally;

/// Prints a line. Unlike `println!`, it doesn't panic when the output is closed (`… | head`).
pub fn print(line: &str) {
    let _ = writeln!(io::stdout(), "{line}");
}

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

/// The first program with this name on PATH.
pub fn on_path(program: &str) -> Option<PathBuf> {
    let path = env::var_os("PATH")?;
    env::split_paths(&path).map(|folder| folder.join(program)).find(|file| file.is_file())
}

/// The standard output of a program; `None` if it is missing or fails.
pub fn output_of(command: &mut Command) -> Option<String> {
    let output = command.stdin(Stdio::null()).stderr(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

/// Starts a program in the background, without output. The step that needs its result reports errors.
pub fn spawn_silently(mut command: Command) -> Option<Child> {
    command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null()).spawn().ok()
}

/// Copies a command with its arguments and variables, to run it only on the cores that others leave idle.
pub fn with_low_priority(command: Command) -> Command {
    if on_path("nice").is_none() {
        return command;
    }
    let mut nice = Command::new("nice");
    nice.args(["-n", "15"]).arg(command.get_program()).args(command.get_args());
    nice.envs(command.get_envs().filter_map(|(name, value)| Some((name, value?))));
    nice
}

/// Runs a program and shows its output.
pub fn pass_through(command: &mut Command) -> Result<()> {
    let status = command.status().map_err(|error| cannot_start(command, &error))?;
    if status.success() { Ok(()) } else { Err(format!("`{}` failed: {status}.", command_line(command))) }
}

/// Runs a command that counts as one test.
pub fn check(command: &mut Command) -> Result<Tally> {
    let (status, _) = counted(command, io::stdout())?;
    Ok(Tally::check(status.success()))
}

/// Runs a program, copies what it prints to `output`, and counts the test results in it.
pub fn counted(command: &mut Command, output: impl Write + Send + 'static) -> Result<(ExitStatus, Tally)> {
    tee(command, output, Tally::read)
}

/// Runs a program, copies what it prints to `output`, and collects what `read` finds in its lines.
pub fn tee<T: Default + Send + 'static>(
    command: &mut Command,
    mut output: impl Write + Send + 'static,
    read: impl Fn(&mut T, &str) + Send + 'static,
) -> Result<(ExitStatus, T)> {
    let _ = writeln!(output, "$ {}", command_line(command));
    // In a pipe, cargo prints no colors unless told to.
    if io::stdout().is_terminal() {
        command.env("CARGO_TERM_COLOR", "always");
    }
    let found = Arc::new(Mutex::new(T::default()));
    let sink = Arc::clone(&found);
    let status = read_lines(command, move |line| {
        let _ = output.write_all(line).and_then(|()| output.flush());
        let line = strip_colors(&String::from_utf8_lossy(line));
        read(&mut sink.lock().unwrap_or_else(PoisonError::into_inner), line.trim());
    })?;
    let found = mem::take(&mut *found.lock().unwrap_or_else(PoisonError::into_inner));
    Ok((status, found))
}

/// The line without color codes.
pub fn strip_colors(line: &str) -> String {
    let mut plain = String::with_capacity(line.len());
    let mut rest = line.chars();
    while let Some(character) = rest.next() {
        if character == '\x1b' {
            rest.by_ref().find(char::is_ascii_alphabetic);
        } else {
            plain.push(character);
        }
    }
    plain
}

/// Runs a long program with its output in a log file. The terminal shows only the latest line.
pub fn logged(command: &mut Command, what: &str, log: &Path) -> Result<()> {
    let cannot_write = |error: io::Error| format!("can't write the log {}: {error}.", log.display());
    if let Some(folder) = log.parent() {
        fs::create_dir_all(folder).map_err(cannot_write)?;
    }
    let mut file = File::create(log).map_err(cannot_write)?;
    let start = Instant::now();
    let is_terminal = io::stdout().is_terminal();
    print(&format!("{what} …"));
    let status = read_lines(command, move |line| {
        let _ = file.write_all(line);
        if is_terminal {
            show_progress(&String::from_utf8_lossy(line));
        }
    })?;
    if is_terminal {
        show_progress("");
    }
    if !status.success() {
        return Err(explain_failure(what, log));
    }
    print(&format!("{what}: done in {} s", start.elapsed().as_secs()));
    Ok(())
}

/// Passes each line of a program's output and errors to `sink`, in order.
fn read_lines(command: &mut Command, mut sink: impl FnMut(&[u8]) + Send + 'static) -> Result<ExitStatus> {
    let no_pipe = |error: io::Error| format!("can't open a pipe: {error}.");
    let (reader, writer) = io::pipe().map_err(no_pipe)?;
    command.stdin(Stdio::null()).stdout(writer.try_clone().map_err(no_pipe)?).stderr(writer);
    let spawned = command.spawn();
    // Close the command's copies of the pipe, or the reader never reaches the end.
    command.stdout(Stdio::null()).stderr(Stdio::null());
    let mut child = spawned.map_err(|error| cannot_start(command, &error))?;

    let (all_read, wait_for_all_read) = mpsc::channel();
    thread::spawn(move || {
        let mut lines = BufReader::new(reader);
        let mut line = Vec::new();
        while lines.read_until(b'\n', &mut line).is_ok_and(|length| length > 0) {
            sink(&line);
            line.clear();
        }
        let _ = all_read.send(());
    });
    let status =
        child.wait().map_err(|error| format!("can't wait for `{}`: {error}.", command_line(command)))?;
    // A leftover browser may keep the pipe open, so don't wait forever.
    let _ = wait_for_all_read.recv_timeout(Duration::from_secs(5));
    Ok(status)
}

fn show_progress(line: &str) {
    let line: String = line.trim().chars().take(76).collect();
    let mut output = io::stdout().lock();
    let _ = write!(output, "\r\x1b[K{line}").and_then(|()| output.flush());
}

fn cannot_start(command: &Command, error: &io::Error) -> String {
    format!("can't start `{}`: {error}.", command.get_program().display())
}

/// The command as you would type it.
fn command_line(command: &Command) -> String {
    let program = Path::new(command.get_program()).file_name().unwrap_or(OsStr::new("?"));
    let args = std::iter::once(program).chain(command.get_args());
    args.map(|arg| arg.to_string_lossy().into_owned()).collect::<Vec<_>>().join(" ")
}

fn explain_failure(what: &str, log: &Path) -> String {
    let mut text = String::new();
    // If the log can't be read, the text is empty and the error is a general one.
    let _ = File::open(log).and_then(|mut file| file.read_to_string(&mut text));
    format!("{what} failed: {} (Full log: {})", diagnose(&text), log.display())
}

/// The error for a missing C compiler.
pub const NO_COMPILER: &str = "Rust needs a C compiler (cc) for linking; run `apt-get install \
     build-essential` as root, then run this command again.";

/// The most likely reason for a failed download or installation, in one sentence.
pub fn diagnose(log: &str) -> String {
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
    if find(&["no c compiler", "linker `cc` not found"]).is_some() {
        return NO_COMPILER.to_owned();
    }
    if find(&["no space left on device"]).is_some() {
        return "the disk is full; free some space and run the command again.".to_owned();
    }
    if let Some(line) = find(&NETWORK) {
        return format!(
            "there is a network problem (“{line}”); check your connection, or HTTPS_PROXY if \
             you use a proxy, and run the command again."
        );
    }
    match find(&["error"]) {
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
    use super::{diagnose, format_estimate};
    use std::time::Duration;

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
    fn a_missing_compiler_is_reported_even_if_other_errors_follow() {
        let log = "error: linker `cc` not found\nerror: could not compile `serde`\n";
        assert!(diagnose(log).contains("build-essential"));
    }

    #[test]
    fn other_errors_are_quoted() {
        assert!(diagnose("warning: x\nerror: rustc 1.96 is required\n").contains("1.96 is required"));
    }
}
