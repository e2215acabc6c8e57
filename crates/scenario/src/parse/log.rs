//! Parses `trace` lines: the log of another implementation of Raft.

use std::sync::OnceLock;

use sim::Setup;
use trace::{LineProblem, Reader};

use super::values;
use super::words::Words;
use crate::{Scenario, ScenarioError, replayed};

/// Parses `trace` lines, which hold the log of another Raft implementation. This code is larger than the rest of the scenario parser, so it
/// is behind a trait and can be loaded on demand.
pub(super) trait LogParser {
    /// Parses one event. The event may be preceded by its line number in the original log. If that number is missing, the event is assumed
    /// to be on the line after the previous event.
    fn read(&mut self, words: &mut Words<'_>) -> Result<(), ScenarioError>;

    /// Adds the trace to the setup. `has_size` tells whether the setup already has the number of servers.
    fn finish(self: Box<Self>, setup: &mut Setup, has_size: bool) -> Option<ScenarioError>;
}

static LINKED: OnceLock<fn() -> Box<dyn LogParser>> = OnceLock::new();

/// Creates a parser for `trace` lines. Returns `None` if that parser is loaded on demand and `link_log_reader` hasn't been called yet.
pub(super) fn parser() -> Option<Box<dyn LogParser>> {
    if cfg!(feature = "split") { LINKED.get().map(|new| new()) } else { Some(Box::<TraceLines>::default()) }
}

impl Scenario {
    /// Whether a scenario or a session has `trace` lines.
    #[must_use]
    pub fn has_log(text: &str) -> bool {
        let mut lines = text.trim_start_matches('\u{feff}').split(['\n', '\r']);
        lines.any(|line| Words::new(1, line).peek().text == "trace")
    }

    /// Lets [`Scenario::parse`] read `trace` lines. This call is only needed if the Cargo feature `split` is on.
    pub fn link_log_reader() {
        LINKED.get_or_init(|| || Box::<TraceLines>::default());
    }
}

/// The `trace` lines that have been read so far.
#[derive(Default)]
struct TraceLines {
    reader: Reader,
    /// The number of the scenario's first `trace` line.
    begins: Option<u32>,
    /// The line number, in the original log, of the last event read.
    last: u32,
}

impl LogParser for TraceLines {
    fn read(&mut self, words: &mut Words<'_>) -> Result<(), ScenarioError> {
        self.begins.get_or_insert(words.line());
        let number = match values::digits(words.peek().text) {
            Some(number) if number <= self.last => {
                return Err(words.error(format!("expected a line number above {}", self.last)));
            }
            Some(number) => {
                words.next();
                number
            }
            None => self.last.saturating_add(1),
        };
        self.last = number;
        let event = words.clone();
        let text = words.prose().trim_end();
        let report = |LineProblem { at, problem }| event.after(text.floor_char_boundary(at)).error(problem);
        self.reader.push_line(number, text).map_err(report)
    }

    fn finish(mut self: Box<Self>, setup: &mut Setup, has_size: bool) -> Option<ScenarioError> {
        let report = |problem: String| Some(Words::new(self.begins?, "").error(problem));
        if has_size {
            self.reader.expect_servers(setup.servers);
        }
        let run = match self.reader.finish() {
            Ok(file) => file.runs.into_iter().next()?,
            Err(problem) => return report(problem.to_string()),
        };
        let count = run.servers.len() as u8;
        if has_size && setup.servers != count {
            let names = run.servers.join(", ");
            return report(format!("the trace has {count} servers, not {}: {names}", setup.servers));
        }
        (setup.servers, setup.trace) = (count, replayed(&run).trace);
        None
    }
}
