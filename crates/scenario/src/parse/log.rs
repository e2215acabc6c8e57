//! Parses `trace` lines: the log of another implementation of Raft.

use sim::Setup;
use trace::{LineProblem, Reader};

use super::values;
use super::words::Words;
use crate::{ScenarioError, replayed};

/// The log so far.
#[derive(Default)]
pub(super) struct TraceLines {
    reader: Reader,
    /// The line of the scenario where it begins.
    begins: Option<u32>,
    /// The last line number in the log itself.
    last: u32,
}

impl TraceLines {
    /// An event, after its line number in the log if that isn't the next one.
    pub(super) fn read(&mut self, words: &mut Words<'_>) -> Result<(), ScenarioError> {
        self.begins.get_or_insert(words.line());
        let number = match values::digits(words.peek().text) {
            Some(number) if number <= self.last => {
                return Err(words.wrong(format!("expected a line number above {}", self.last)));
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
        let wrong = |LineProblem { at, problem }| event.after(text.floor_char_boundary(at)).wrong(problem);
        self.reader.push_line(number, text).map_err(wrong)
    }

    /// Adds the trace to the setup. `has_size` tells whether the setup already has the number of servers.
    pub(super) fn finish(mut self, setup: &mut Setup, has_size: bool) -> Option<ScenarioError> {
        let wrong = |problem: String| Some(Words::new(self.begins?, "").wrong(problem));
        self.begins?;
        if has_size {
            self.reader.expect_servers(setup.servers);
        }
        let run = match self.reader.finish() {
            Ok(file) => file.runs.into_iter().next()?,
            Err(problem) => return wrong(problem.to_string()),
        };
        let count = run.servers.len() as u8;
        if has_size && setup.servers != count {
            let names = run.servers.join(", ");
            return wrong(format!("the trace has {count} servers, not {}: {names}", setup.servers));
        }
        (setup.servers, setup.trace) = (count, replayed(&run).trace);
        None
    }
}
