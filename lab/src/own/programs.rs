//! Runs the programs of the servers as processes.

use std::collections::VecDeque;
use std::time::Duration;

use guests::Programs;
use raft::{ServerId, Time};
use serde_json::Value;

use crate::machine::{Launch, Machine, Output, Processes};

/// How long a program may take for its first line or turn, and for a later turn.
const STARTS_WITHIN: Duration = Duration::from_secs(30);
const ANSWERS_WITHIN: Duration = Duration::from_secs(10);
/// How soon it notices Ctrl-C.
const NOTICES_WITHIN: Duration = Duration::from_millis(200);
/// The most that a program may write in a turn.
const MAX_LINES: usize = 10_000;
/// The longest line.
const MAX_LINE_BYTES: usize = 16 << 20;
/// How many of its last lines are shown if it fails.
const SHOWN: usize = 8;

/// The servers of a cluster.
pub(super) struct ServerProcesses<'a> {
    launch: &'a Launch,
    machine: &'a dyn Machine,
    processes: Box<dyn Processes + 'a>,
    running: Vec<Option<Process>>,
    /// The lines that were not read yet.
    lines: VecDeque<ProcessLine>,
    /// In real time, what servers have written while another one started.
    kept: VecDeque<ProcessLine>,
    begun: Duration,
    is_simulated: bool,
}

struct Process {
    number: u32,
    /// What it has written since its last whole line, to standard output and to standard error.
    parts: [Vec<u8>; 2],
    /// Its last lines.
    last: VecDeque<String>,
    /// Whether it has had a turn. In the first one, an adapter loads the program.
    has_begun: bool,
}

/// A line that a process has written, or the end of its output.
struct ProcessLine {
    server: ServerId,
    number: u32,
    line: Option<String>,
    is_error: bool,
}

impl<'a> ServerProcesses<'a> {
    pub(super) fn new(launch: &'a Launch, machine: &'a dyn Machine) -> ServerProcesses<'a> {
        let (processes, begun) = (machine.processes(), machine.now());
        let (running, lines, kept) = (Vec::new(), VecDeque::new(), VecDeque::new());
        ServerProcesses { launch, machine, processes, running, lines, kept, begun, is_simulated: true }
    }

    /// The next line of any process that still runs.
    fn next(&mut self, within: Duration) -> Option<ProcessLine> {
        let end = self.machine.now() + within;
        loop {
            while let Some(said) = self.lines.pop_front() {
                let Some(process) = self.process_of(&said) else { continue };
                if let Some(line) = &said.line {
                    if process.last.len() == SHOWN {
                        process.last.pop_front();
                    }
                    process.last.push_back(line.chars().take(200).collect());
                }
                return Some(said);
            }
            let left = end.saturating_sub(self.machine.now());
            match self.processes.next(left.min(NOTICES_WITHIN)) {
                Some(output) => self.split(&output),
                None if left <= NOTICES_WITHIN || self.machine.is_interrupted() => return None,
                None => {}
            }
        }
    }

    /// The process that has written a line, if it still runs.
    fn process_of(&mut self, said: &ProcessLine) -> Option<&mut Process> {
        let process = self.running.get_mut(slot(said.server))?.as_mut();
        process.filter(|process| process.number == said.number)
    }

    /// Splits what a process has written into lines.
    fn split(&mut self, output: &Output) {
        let &Output { process: number, is_error, ref bytes } = output;
        let running = (1..).map(ServerId::new).zip(&mut self.running);
        let mut known = running.filter_map(|(server, process)| Some((server, process.as_mut()?)));
        let Some((server, process)) = known.find(|(_, process)| process.number == number) else { return };
        let part = &mut process.parts[usize::from(is_error)];
        let mut say = |line| self.lines.push_back(ProcessLine { server, number, line, is_error });
        for piece in bytes.split_inclusive(|byte| *byte == b'\n') {
            part.extend(piece);
            if piece.ends_with(b"\n") || MAX_LINE_BYTES < part.len() {
                say(Some(text(part)));
            }
        }
        if bytes.is_empty() {
            if !part.is_empty() {
                say(Some(text(part)));
            }
            say(None);
        }
    }

    /// The next line that this process writes to its standard output.
    fn line_of(&mut self, server: ServerId, within: Duration) -> Result<String, String> {
        loop {
            match self.next(within) {
                Some(ProcessLine { server: who, line: Some(line), is_error: false, .. }) if who == server => {
                    return Ok(line);
                }
                Some(ProcessLine { server: who, line: None, is_error: false, number }) if who == server => {
                    // What it wrote to standard error may still be on its way.
                    while self.next(Duration::from_millis(100)).is_some() {}
                    let how = format!("ended: {}", self.processes.status(number));
                    return Err(self.trouble(server, &how));
                }
                Some(said) if !self.is_simulated => self.kept.push_back(said),
                Some(_) => {}
                None => {
                    let how = format!("has not finished its turn within {} s", within.as_secs());
                    return Err(self.trouble(server, &how));
                }
            }
        }
    }

    /// What is wrong with a process, with its last lines.
    fn trouble(&self, server: ServerId, what: &str) -> String {
        let last = self.running[slot(server)].iter().flat_map(|process| &process.last);
        last.fold(format!("the program {what}. Its last lines:"), |text, line| text + "\n" + line)
    }

    fn stop_all(&mut self) {
        (1..=self.running.len() as u8).for_each(|number| self.stop(ServerId::new(number)));
    }

    fn write(&mut self, server: ServerId, line: &str) {
        if let Some(process) = &self.running[slot(server)] {
            self.processes.write(process.number, &format!("{line}\n"));
        }
    }
}

impl Programs for ServerProcesses<'_> {
    fn begin_run(&mut self) {
        self.stop_all();
        *self = ServerProcesses::new(self.launch, self.machine);
    }

    fn start(&mut self, server: ServerId, first: &str) -> Result<bool, String> {
        self.stop(server);
        let started = self.processes.start(self.launch);
        let number = started.map_err(|why| format!("can't start `{}`: {why}", self.launch.words[0]))?;
        self.running.resize_with(self.running.len().max(slot(server) + 1), || None);
        self.running[slot(server)] =
            Some(Process { number, parts: Default::default(), last: VecDeque::new(), has_begun: false });
        self.write(server, first);
        let mut early = Vec::new();
        loop {
            let line = self.line_of(server, STARTS_WITHIN)?;
            early.push(ProcessLine { server, number, line: Some(line.clone()), is_error: false });
            let Ok(Value::Object(fields)) = serde_json::from_str(&line) else { continue };
            // A plain Maelstrom program answers `init` first.
            if fields.contains_key("wait") || fields.contains_key("body") {
                self.is_simulated = fields.contains_key("wait");
                if !self.is_simulated {
                    // It may have sent messages before.
                    self.kept.extend(early);
                }
                return Ok(self.is_simulated);
            }
        }
    }

    fn tell(&mut self, server: ServerId, line: &str) -> Result<Vec<String>, String> {
        if self.machine.is_interrupted() {
            return Err("the run was interrupted".to_owned());
        }
        self.write(server, line);
        let mut lines = Vec::new();
        if !self.is_simulated {
            return Ok(lines);
        }
        let process = self.running[slot(server)].as_mut();
        let has_begun = process.is_some_and(|process| std::mem::replace(&mut process.has_begun, true));
        while lines.len() < MAX_LINES {
            let line = self.line_of(server, if has_begun { ANSWERS_WITHIN } else { STARTS_WITHIN })?;
            let is_last = line.starts_with("{\"wait\"");
            lines.push(line);
            if is_last {
                return Ok(lines);
            }
        }
        Err(self.trouble(server, &format!("has written {MAX_LINES} lines in one turn")))
    }

    fn stop(&mut self, server: ServerId) {
        if let Some(process) = self.running.get_mut(slot(server)).and_then(Option::take) {
            self.processes.kill(process.number);
        }
    }

    fn hear(&mut self, until: Time) -> Option<(Time, ServerId, Result<String, String>)> {
        let end = self.begun + Duration::from_micros(until.as_micros());
        loop {
            let left = end.saturating_sub(self.machine.now());
            let said = match self.kept.pop_front() {
                Some(said) if self.process_of(&said).is_none() => continue,
                Some(said) => said,
                None => self.next(left)?,
            };
            let ProcessLine { server, line, is_error, .. } = said;
            let heard = match line {
                // As in Maelstrom, this is a log, even if it looks like a message.
                Some(line) if is_error => Ok(format!("stderr: {line}")),
                Some(line) => Ok(line),
                None if is_error => continue,
                None => Err(self.trouble(server, "has ended")),
            };
            let now = Time::from_micros((self.machine.now() - self.begun).as_micros() as u64);
            return Some((now.min(until), server, heard));
        }
    }
}

impl Drop for ServerProcesses<'_> {
    fn drop(&mut self) {
        self.stop_all();
    }
}

/// Takes a line without its end.
fn text(line: &mut Vec<u8>) -> String {
    let text = String::from_utf8_lossy(line).trim_end().to_owned();
    line.clear();
    text
}

fn slot(server: ServerId) -> usize {
    usize::from(server.number()) - 1
}
