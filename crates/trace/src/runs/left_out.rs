//! Marks the kept lines of a run whose file had more, so that a link to the run doesn't look complete.

use sim::LogLine;

use crate::events::recognize::{self, LineContent};
use crate::{Remark, Run, Unclear};

/// Ends the first line of a run whose file had more than the kept lines. Other text after an event has always been allowed.
pub(crate) const LEFT_OUT: &str = r#" {"leftOut":true}"#;

impl Run {
    /// Adds [`LEFT_OUT`] to the kept lines, if reading them again would lose a note beside the verdict.
    pub(crate) fn mark_left_out(&mut self, has_skipped_lines: bool) {
        let Some(lines @ [first, rest @ ..]) = self.trace.lines() else { return };
        let is_external = |line: &LogLine| {
            recognize::read(&line.text).is_some_and(|found| matches!(found.what, LineContent::External(_)))
        };
        let is_lost = |remark: &Remark| match remark.unclear {
            Unclear::Damaged(_)
            | Unclear::NoServer
            | Unclear::LongLine
            | Unclear::OtherName { .. }
            | Unclear::Continued
            | Unclear::LeftOut => true,
            Unclear::Answers => !lines.iter().any(is_external),
            _ => false,
        };
        if has_skipped_lines || self.remarks.iter().any(is_lost) {
            let marked = LogLine { number: first.number, text: format!("{}{LEFT_OUT}", first.text).into() };
            let lines = [&[marked], rest].concat();
            self.trace = std::mem::take(&mut self.trace).with_lines(lines);
        }
    }
}
