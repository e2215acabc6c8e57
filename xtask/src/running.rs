//! A program in the background. Its output is kept, and its latest line is its progress.

use std::io::{self, BufReader, Read};
use std::mem;
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Mutex, mpsc};
use std::thread;
use std::time::Duration;

use crate::Result;
use crate::progress::{Activity, lock, print};

/// It is stopped when it is dropped.
pub struct Running {
    child: Child,
    shared: Arc<Mutex<Shared>>,
    all_read: mpsc::Receiver<()>,
}

#[derive(Default)]
struct Shared {
    text: String,
    activity: Option<Arc<Activity>>,
}

/// How a program has ended.
pub struct Output {
    pub is_success: bool,
    /// Its output and its errors, without colors and empty lines.
    pub text: String,
}

impl Output {
    /// Whether cargo or the compiler has printed a warning.
    pub fn has_warning(&self) -> bool {
        self.text.lines().any(|line| line.starts_with("warning"))
    }
}

impl Running {
    /// Starts a program. `what` it does, such as "compiling the page", appears in the progress.
    pub fn start(command: &mut Command, what: &str) -> Result<Running> {
        Running::spawn(command, what)
            .map_err(|error| format!("can't start `{}`: {error}.", command.get_program().display()))
    }

    fn spawn(command: &mut Command, what: &str) -> io::Result<Running> {
        let (reader, writer) = io::pipe()?;
        command.env("CARGO_TERM_PROGRESS_WHEN", "always").env("CARGO_TERM_PROGRESS_WIDTH", "120");
        let spawned = command.stdin(Stdio::null()).stdout(writer.try_clone()?).stderr(writer).spawn();
        // Close the command's copies of the pipe, or the reader never reaches the end.
        command.stdout(Stdio::null()).stderr(Stdio::null());
        let shared =
            Arc::new(Mutex::new(Shared { text: String::new(), activity: Some(Activity::begin(what)) }));
        let (sink, (is_read, all_read)) = (Arc::clone(&shared), mpsc::channel());
        thread::spawn(move || {
            let mut line = Vec::new();
            for byte in BufReader::new(reader).bytes().map_while(io::Result::ok).chain([b'\n']) {
                match byte {
                    b'\r' | b'\n' => lock(&sink).add(&String::from_utf8_lossy(&mem::take(&mut line))),
                    _ => line.push(byte),
                }
            }
            lock(&sink).activity = None;
            let _ = is_read.send(());
        });
        Ok(Running { child: spawned?, shared, all_read })
    }

    /// Waits for its end.
    pub fn wait(mut self) -> Output {
        let is_success = self.child.wait().is_ok_and(|status| status.success());
        // A leftover browser may keep the pipe open, so don't wait forever.
        let _ = self.all_read.recv_timeout(Duration::from_secs(5));
        Output { is_success, text: mem::take(&mut lock(&self.shared).text) }
    }

    /// Waits for its end, and prints its warnings. The error of a failure has all of its output.
    pub fn finish(self) -> Result<()> {
        let output = self.wait();
        if !output.is_success {
            return Err(format!("The build has failed:\n{}", output.text));
        }
        if output.has_warning() {
            print(&output.text);
        }
        Ok(())
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        let _ = self.child.kill().and_then(|()| self.child.wait());
        lock(&self.shared).activity = None;
    }
}

impl Shared {
    fn add(&mut self, line: &str) {
        let line = strip_colors(line);
        let steps = steps_of_cargo(line.trim());
        if line.trim().is_empty()
            || ["   Compiling ", "    Checking ", " Documenting "].iter().any(|step| line.starts_with(step))
        {
            return;
        }
        if let Some(activity) = &self.activity {
            activity.update(steps.as_deref().unwrap_or(line.trim()));
        }
        if steps.is_none() {
            self.text.extend([&line, "\n"]);
        }
    }
}

/// Reads cargo's progress bar: `Building [=> ] 7/116: syn, serde`.
fn steps_of_cargo(line: &str) -> Option<String> {
    let (_, steps) = line.strip_prefix("Building [")?.split_once("] ")?;
    Some(steps.trim().replacen('/', " of ", 1).replacen(':', ", now", 1))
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_progress_bar_of_cargo_is_the_progress_and_no_part_of_the_output() {
        let mut shared = Shared { activity: Some(Activity::begin("compiling")), ..Shared::default() };
        for line in [
            "warning: unused",
            "\x1b[1m    Building\x1b[0m [==>   ] 7/116: syn, serde   ",
            "   Compiling yew v0.23.0",
            "  ",
        ] {
            shared.add(line);
        }
        assert_eq!(shared.text, "warning: unused\n");
        assert!(crate::progress::current().iter().any(|line| line.ends_with(": 7 of 116, now syn, serde")));
    }
}
