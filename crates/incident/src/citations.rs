//! The lines that every view quotes: a few right below the headline, and the other errors after the findings.

use crate::model::{Complaint, Incident, InsightKind, Quote, Severity};
use crate::read::ClusterLogs;

/// So many lines are right below the headline.
const KEY_LINES: usize = 3;
/// Two more aren't worth a list of their own.
const MAX_KEY_LINES: usize = KEY_LINES + 2;

/// A line that is quoted, which may stand for many.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Citation<'a> {
    /// The whole line, or without the logs, its template.
    pub text: &'a str,
    /// Where it is, if the logs are there.
    pub quote: Option<Quote<'a>>,
    /// The errors that it stands for. A line that proves the headline may be none.
    pub complaint: Option<&'a Complaint>,
    /// *a.log:12, error, 3 times, a, first at 10:05:00*
    pub note: String,
}

impl Incident {
    /// The lines for right below the headline of an insight, and all other errors. Without the logs, no line is quoted, so
    /// that invented names hide the real ones.
    #[must_use]
    pub fn citations<'a>(&'a self, insight: usize, logs: Option<&'a ClusterLogs>) -> [Vec<Citation<'a>>; 2] {
        let shown = &self.insights[insight];
        let cite = |line: usize, complaint: Option<&'a Complaint>| {
            let quote = logs.and_then(|logs| logs.quote(line));
            let text = quote.map(|quote| quote.text).or(complaint.map(|one| &*one.message))?;
            let place = quote.map(|quote| format!("{}:{}", quote.file, quote.number));
            let note: Vec<String> =
                place.into_iter().chain(complaint.map(|one| self.occurrences(one))).collect();
            Some(Citation { text, quote, complaint, note: note.join(", ") })
        };
        let mut all: Vec<Citation<'a>> =
            self.ranked.iter().filter_map(|one| cite(one.lines[0], Some(one))).collect();
        let own =
            shown.key_line.and_then(|line| self.ranked.iter().position(|one| one.lines.contains(&line)));
        let key = shown.key_line.and_then(|line| cite(line, own.map(|index| &self.ranked[index])));
        // The errors are ranked for the worst insight.
        let is_short = self.ranked.len() < MAX_KEY_LINES;
        let has_errors = insight == self.worst()
            && (InsightKind::Planned < shown.kind || is_short || !self.complaints.is_empty());
        let mut number = if has_errors { KEY_LINES } else { 0 };
        if let Some(key) = key {
            if let Some(index) = own {
                all.remove(index);
            }
            let is_fatal =
                |one: &Citation<'_>| one.complaint.is_some_and(|one| one.severity == Severity::Fatal);
            let index = match () {
                () if !has_errors || is_fatal(&key) => 0,
                () if shown.names_cause => usize::from(all.first().is_some_and(is_fatal)),
                () => own.unwrap_or(all.len()).min(KEY_LINES - 1),
            };
            all.insert(index, key);
            number = number.max(1);
        }
        let rest = all.split_off(if has_errors && all.len() <= MAX_KEY_LINES { all.len() } else { number });
        [all, rest]
    }
}
