//! Keeps the lines of a run, so that a scenario can contain them and they can be read again.

use sim::{LogLine, Trace};

use crate::objects::json::{self, JsonError};
use crate::runs::event_lines::EventLines;

/// The text of each event, by its ordinal, as long as a run may fit into a scenario.
pub(crate) struct KeptLines {
    lines: Vec<LogLine>,
    /// How many bytes still fit.
    bytes_left: usize,
    /// The last line that was dropped.
    dropped: Option<u32>,
}

impl Default for KeptLines {
    fn default() -> KeptLines {
        KeptLines { lines: Vec::new(), bytes_left: KeptLines::MAX, dropped: None }
    }
}

impl KeptLines {
    /// A session has at most 1 MB, and also contains what was done by hand.
    const MAX: usize = 700_000;
    /// A line of a scenario has at most 32 KB.
    const MAX_LINE: usize = 32_000;
    /// What a scenario adds to each line.
    const VERB: usize = "trace    \n".len();

    /// Notes that another run may begin, which has room of its own.
    pub(crate) fn expect_run(&mut self) {
        self.bytes_left += KeptLines::MAX;
    }

    pub(crate) fn add(&mut self, number: u32, line: &str) {
        let text = &line[line.find('{').unwrap_or_default()..];
        let fits = text.len() <= KeptLines::MAX_LINE && text.len() + KeptLines::VERB <= self.bytes_left;
        if !fits {
            *self = KeptLines { lines: Vec::new(), bytes_left: 0, dropped: Some(number) };
            return;
        }
        self.bytes_left -= text.len() + KeptLines::VERB;
        // Between the values of an object, a line end is only a space.
        let has_controls = text.bytes().any(|byte| byte < b' ');
        let text = if has_controls { &text.replace(|c| c < ' ', " ") } else { text };
        self.lines.push(LogLine { number, text: text.trim_end().into() });
    }

    /// Only these lines, which are in order.
    pub(crate) fn part(&self, numbers: &[u32]) -> KeptLines {
        let find = |number: &u32| self.lines.binary_search_by_key(number, |line| line.number).ok();
        let dropped = self.dropped.filter(|dropped| numbers.first() <= Some(dropped));
        KeptLines {
            lines: numbers.iter().filter_map(find).map(|position| self.lines[position].clone()).collect(),
            bytes_left: KeptLines::MAX,
            dropped,
        }
    }

    /// The trace with its lines, unless they are too long for a scenario.
    pub(crate) fn add_to(self, trace: Trace, event_lines: &EventLines) -> Trace {
        let line_of = |event: &LogLine| event_lines.line(event.number);
        let join = |events: &[LogLine]| LogLine {
            number: line_of(&events[0]),
            text: events.iter().map(|event| &*event.text).collect::<String>().into(),
        };
        let lines: Vec<LogLine> =
            self.lines.chunk_by(|one, next| line_of(one) == line_of(next)).map(join).collect();
        let bytes: usize = lines.iter().map(|line| line.text.len() + KeptLines::VERB).sum();
        let fits = bytes <= KeptLines::MAX && lines.iter().all(|line| line.text.len() <= KeptLines::MAX_LINE);
        if self.dropped.is_none() && fits { trace.with_lines(lines) } else { trace }
    }
}

/// The error for a line that can't be a part of a trace.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LineProblem {
    /// The byte where the problem is.
    pub at: usize,
    /// What is wrong there, or what could stand there.
    pub problem: String,
}

/// Why a line has no event.
pub(crate) fn no_event(text: &str) -> LineProblem {
    let start = text.find('{').unwrap_or_default();
    if text.starts_with('{') && !text.trim_end().ends_with('}') {
        return LineProblem { at: text.len(), problem: "the JSON object is not complete".to_owned() };
    }
    match json::syntax_error(&text[start..]).filter(|error| text.starts_with('{') && !error.is_cut) {
        Some(JsonError { what, column, .. }) => {
            LineProblem { at: column.saturating_sub(1), problem: format!("this is not valid JSON: {what}") }
        }
        None => LineProblem {
            at: 0,
            problem: "expected an event: a JSON object with at least a server, such as \
                      {\"server\":1,\"state\":\"leader\",\"currentTerm\":1}"
                .to_owned(),
        },
    }
}

#[cfg(test)]
mod tests {
    use crate::reread;

    #[test]
    fn the_lines_of_a_trace_give_the_same_trace_again() {
        let log = "\n12:01 [s1] {\"server\":1, \"currentTerm\":1} \n\n{\"server\":3}\n{\"server\":2}";
        let first = &crate::read(log.as_bytes()).expect("it has events").runs[0];
        let lines = first.trace.lines().expect("it is short");
        let numbers: Vec<u32> = lines.iter().map(|line| line.number).collect();
        assert_eq!(numbers, [2, 4, 5]);
        assert_eq!(&*lines[0].text, "{\"server\":1, \"currentTerm\":1}");

        assert_eq!(reread(&first.trace).as_ref(), Some(first));
    }

    #[test]
    #[ignore = "slow"]
    fn a_trace_keeps_no_lines_that_are_too_long_for_a_scenario() {
        let is_kept =
            |log: String| crate::read(log.as_bytes()).expect("it has events").runs[0].trace.lines().is_some();
        let event = "{\"server\":1}\n";
        assert!(is_kept(event.repeat(30_000)));
        assert!(!is_kept(event.repeat(40_000)));
        assert!(!is_kept(format!("{event}{{\"server\":1,\"log\":[{}1]}}", "1,".repeat(20_000))));
    }
}
