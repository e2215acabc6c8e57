//! Runs the programs of the servers as processes.

use std::collections::VecDeque;
use std::time::Duration;

use guests::Programs;
use raft::{ServerId, Time};
use serde_json::Value;

use super::prints::Prints;
use crate::platform::{Launch, Output, Platform, Processes};

/// How long a program may take for its first line, and for its first turn.
pub(super) const START_TIMEOUT: Duration = Duration::from_secs(30);
/// How long a program may take for each later turn.
const TURN_TIMEOUT: Duration = Duration::from_secs(10);
/// How often a wait checks for Ctrl-C.
const POLL_INTERVAL: Duration = Duration::from_millis(200);
/// The maximum number of lines that a program may write in a turn.
const MAX_LINES: usize = 10_000;
/// Longer lines are split.
const MAX_LINE_BYTES: usize = 16 << 20;
/// How many of its last lines are shown if a program fails.
const TAIL_LINES: usize = 8;

/// The servers of a cluster.
pub(super) struct ServerProcesses<'a> {
    launch: &'a Launch,
    platform: &'a dyn Platform,
    processes: Box<dyn Processes + 'a>,
    running: Vec<Option<Process>>,
    /// The lines that were not read yet.
    lines: VecDeque<ProcessLine>,
    /// In real time, what servers have written while another one started.
    deferred: VecDeque<ProcessLine>,
    start_time: Duration,
    is_simulated: bool,
    /// Whether a program has taken too long for a turn in this run.
    pub(super) has_hung: bool,
    /// What the programs have printed in this run.
    pub(super) prints: Prints,
}

struct Process {
    number: u32,
    /// The incomplete last line of standard output, and of standard error.
    partial_lines: [Vec<u8>; 2],
    /// Its last lines.
    tail: VecDeque<String>,
    /// Whether it has had a turn. In the first one, an adapter loads the program.
    has_had_turn: bool,
    /// The mistake that its adapter has reported. It ends the run in the next turn, when the log has the lines before it.
    mistake: Option<String>,
}

/// A line that a process has written, or EOF if `line` is `None`.
struct ProcessLine {
    server: ServerId,
    number: u32,
    line: Option<String>,
    is_stderr: bool,
}

impl<'a> ServerProcesses<'a> {
    pub(super) fn new(launch: &'a Launch, platform: &'a dyn Platform) -> ServerProcesses<'a> {
        let (processes, start_time) = (platform.processes(), platform.now());
        let (running, lines, deferred) = (Vec::new(), VecDeque::new(), VecDeque::new());
        ServerProcesses {
            launch,
            platform,
            processes,
            running,
            lines,
            deferred,
            start_time,
            is_simulated: true,
            has_hung: false,
            prints: Prints::default(),
        }
    }

    /// The next line of any process that still runs. None at the deadline or after Ctrl-C, even if output goes on.
    fn next_line(&mut self, deadline: Duration) -> Option<ProcessLine> {
        loop {
            while let Some(received) = self.lines.pop_front() {
                let Some(process) = self.process_of(&received) else { continue };
                if let Some(line) = &received.line {
                    if process.tail.len() == TAIL_LINES {
                        process.tail.pop_front();
                    }
                    process.tail.push_back(line.chars().take(200).collect());
                    self.prints.add(received.server, line, received.is_stderr);
                }
                return Some(received);
            }
            // What was written in time may be read a moment later.
            if deadline + POLL_INTERVAL < self.platform.now() || self.platform.is_interrupted() {
                return None;
            }
            let remaining = deadline.saturating_sub(self.platform.now());
            match self.processes.receive(remaining.min(POLL_INTERVAL)) {
                Some(output) => self.split(&output),
                None if remaining <= POLL_INTERVAL => return None,
                None => {}
            }
        }
    }

    /// The process that has written a line, if it still runs.
    fn process_of(&mut self, received: &ProcessLine) -> Option<&mut Process> {
        let process = self.running.get_mut(server_index(received.server))?.as_mut();
        process.filter(|process| process.number == received.number)
    }

    /// Splits what a process has written into lines.
    fn split(&mut self, output: &Output) {
        let &Output { process: number, is_stderr, ref bytes } = output;
        let running = (1..).map(ServerId::new).zip(&mut self.running);
        let mut known = running.filter_map(|(server, process)| Some((server, process.as_mut()?)));
        let Some((server, process)) = known.find(|(_, process)| process.number == number) else { return };
        let partial = &mut process.partial_lines[usize::from(is_stderr)];
        let mut push = |line| self.lines.push_back(ProcessLine { server, number, line, is_stderr });
        for chunk in bytes.split_inclusive(|byte| *byte == b'\n') {
            partial.extend(chunk);
            if chunk.ends_with(b"\n") || MAX_LINE_BYTES < partial.len() {
                push(Some(take_line(partial)));
            }
        }
        if bytes.is_empty() {
            if !partial.is_empty() {
                push(Some(take_line(partial)));
            }
            push(None);
        }
    }

    /// The next line that this process writes to its standard output, in a turn that began at `since`.
    fn read_line(&mut self, server: ServerId, since: Duration, timeout: Duration) -> Result<String, String> {
        loop {
            match self.next_line(since + timeout) {
                Some(ProcessLine { server: sender, line: Some(line), is_stderr: false, .. })
                    if sender == server =>
                {
                    return Ok(line);
                }
                Some(ProcessLine { server: sender, line: None, is_stderr: false, number })
                    if sender == server =>
                {
                    // What it wrote to standard error may still be on its way.
                    let deadline = self.platform.now() + POLL_INTERVAL;
                    while self.next_line(deadline).is_some() {}
                    let reason = format!("ended: {}", self.processes.status(number));
                    return Err(self.error_message(server, &reason));
                }
                Some(ProcessLine { is_stderr: true, .. }) if MAX_LINES <= self.deferred.len() => {}
                Some(received) if !self.is_simulated => self.deferred.push_back(received),
                Some(_) => {}
                None => {
                    self.has_hung = true;
                    let reason = format!("has not finished its turn within {} s", timeout.as_secs());
                    return Err(self.error_message(server, &reason));
                }
            }
        }
    }

    /// An error message about a process, with its last lines.
    fn error_message(&self, server: ServerId, what: &str) -> String {
        let tail = self.running[server_index(server)].iter().flat_map(|process| &process.tail);
        // Lines of the protocol would bury an error message.
        let has_words = tail.clone().any(|line| !line.starts_with('{'));
        let tail = tail.filter(|line| !has_words || !line.starts_with('{'));
        tail.fold(format!("the program {what}. Its last lines:"), |text, line| text + "\n" + line)
    }

    fn stop_all(&mut self) {
        (1..=self.running.len() as u8).for_each(|number| self.stop(ServerId::new(number)));
    }

    fn write(&mut self, server: ServerId, line: &str) {
        if let Some(process) = &self.running[server_index(server)] {
            self.processes.write(process.number, &format!("{line}\n"));
        }
    }
}

impl Programs for ServerProcesses<'_> {
    fn begin_run(&mut self) {
        self.stop_all();
        *self = ServerProcesses::new(self.launch, self.platform);
    }

    fn start(&mut self, server: ServerId, first: &str) -> Result<bool, String> {
        self.stop(server);
        let started = self.processes.start(self.launch);
        let number = started.map_err(|why| format!("can't start `{}`: {why}", self.launch.argv[0]))?;
        self.running.resize_with(self.running.len().max(server_index(server) + 1), || None);
        self.running[server_index(server)] = Some(Process {
            number,
            partial_lines: Default::default(),
            tail: VecDeque::new(),
            has_had_turn: false,
            mistake: None,
        });
        self.write(server, first);
        let (mut early, since) = (Vec::new(), self.platform.now());
        while early.len() < MAX_LINES {
            let line = self.read_line(server, since, START_TIMEOUT)?;
            early.push(ProcessLine { server, number, line: Some(line.clone()), is_stderr: false });
            let Ok(Value::Object(fields)) = serde_json::from_str(&line) else { continue };
            // A plain Maelstrom program answers `init` first.
            if fields.contains_key("wait") || fields.contains_key("body") {
                self.is_simulated = fields.contains_key("wait");
                if !self.is_simulated {
                    // It may have sent messages before.
                    self.deferred.extend(early);
                }
                return Ok(self.is_simulated);
            }
        }
        Err(self.error_message(server, &format!("has written {MAX_LINES} lines, and no answer")))
    }

    fn tell(&mut self, server: ServerId, line: &str) -> Result<Vec<String>, String> {
        if self.platform.is_interrupted() {
            return Err("the run was interrupted".to_owned());
        }
        if let Some(Process { mistake: Some(mistake), .. }) = &self.running[server_index(server)] {
            return Err(mistake.clone());
        }
        self.write(server, line);
        let mut lines = Vec::new();
        if !self.is_simulated {
            return Ok(lines);
        }
        let process = self.running[server_index(server)].as_mut();
        let has_had_turn = process.is_some_and(|process| std::mem::replace(&mut process.has_had_turn, true));
        let (since, timeout) = (self.platform.now(), if has_had_turn { TURN_TIMEOUT } else { START_TIMEOUT });
        while lines.len() < MAX_LINES {
            let line = self.read_line(server, since, timeout)?;
            if let Some(mistake) = reported_mistake(&line)
                && let Some(process) = &mut self.running[server_index(server)]
            {
                process.mistake = Some(mistake);
                // The rest of the turn is dropped, or the receiver of a wrong request might be blamed.
                lines.push(r#"{"wait":0}"#.to_owned());
                return Ok(lines);
            }
            let is_last = line.starts_with("{\"wait\"");
            lines.push(line);
            if is_last {
                return Ok(lines);
            }
        }
        Err(self.error_message(server, &format!("has written {MAX_LINES} lines in one turn")))
    }

    fn stop(&mut self, server: ServerId) {
        if let Some(process) = self.running.get_mut(server_index(server)).and_then(Option::take) {
            self.processes.kill(process.number);
        }
    }

    fn hear(&mut self, until: Time) -> Option<(Time, ServerId, Result<String, String>)> {
        let deadline = self.start_time + Duration::from_micros(until.as_micros());
        loop {
            let received = match self.deferred.pop_front() {
                Some(received) if self.process_of(&received).is_none() => continue,
                Some(received) => received,
                None => self.next_line(deadline)?,
            };
            let ProcessLine { server, line, is_stderr, .. } = received;
            let result = match line {
                // As in Maelstrom, this is a log, even if it looks like a message.
                Some(line) if is_stderr => Ok(format!("stderr: {line}")),
                Some(line) => Ok(line),
                None if is_stderr => continue,
                None => Err(self.error_message(server, "has ended")),
            };
            let now = Time::from_micros((self.platform.now() - self.start_time).as_micros() as u64);
            return Some((now.min(until), server, result));
        }
    }
}

impl Drop for ServerProcesses<'_> {
    fn drop(&mut self) {
        self.stop_all();
    }
}

/// The text of a line `{"mistake":"…"}`.
fn reported_mistake(line: &str) -> Option<String> {
    serde_json::from_str(line.strip_prefix(r#"{"mistake":"#)?.strip_suffix('}')?).ok()
}

/// Empties a buffer, and returns its text without trailing whitespace.
fn take_line(line: &mut Vec<u8>) -> String {
    let text = String::from_utf8_lossy(line).trim_end().to_owned();
    line.clear();
    text
}

fn server_index(server: ServerId) -> usize {
    usize::from(server.number()) - 1
}
