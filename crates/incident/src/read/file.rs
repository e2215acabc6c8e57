//! Decides which lines of a file are kept.

use std::collections::BTreeMap;

use super::finder::{Finder, Meaning};
use super::line::Reason;
use super::pattern::Mention;
use super::pattern::Step;
use super::{ClusterLogs, RaftGroup, UsefulLine, alarm, complaint, exits, line, prefix, shutdown};
use crate::clue::{Clue, ClueKind};
use crate::model::Severity;
use crate::time::Timestamp;

/// The rest of a longer line is ignored.
pub(super) const MAX_LINE_BYTES: usize = 4_000;
/// Of the errors of one shape, so many are kept, and after that one in so many. The others are only counted.
const MAX_ALIKE: usize = 100;
/// An error that has grown to this size takes no more lines.
const MAX_RECORD_BYTES: usize = 1_000;

/// What is remembered about the file that is being read.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(super) struct FileState {
    /// The previous line and its number. It may turn out to be the last words of a process.
    previous: (Vec<u8>, u64),
    is_previous_kept: bool,
    /// The beginning of the last line with a time, which a panic gets.
    timed: Vec<u8>,
    /// Whether the last request to stop has no time, as in `==> Caught signal`. It gets that of the next line with one.
    has_untimed_request: bool,
    /// The number of lines that aren't empty, and of those that have a zero byte.
    lines: usize,
    binary_lines: usize,
    /// The number of lines below a warning so far.
    ordinary: u32,
    /// For each shape of an error, the number of its lines, and the index of the last one that is kept.
    shapes: BTreeMap<u64, (usize, usize)>,
}

impl ClusterLogs {
    pub(super) fn read_line(&mut self, finder: &Finder, line: &[u8], number: u64) {
        if line.trim_ascii().is_empty() {
            return;
        }
        if self.thin_out() {
            self.file.shapes.clear();
        }
        let is_binary = memchr::memchr(0, line).is_some();
        self.has_text |= !is_binary;
        self.file.lines += 1;
        self.file.binary_lines += usize::from(is_binary);
        self.skipped.long_lines += usize::from(!is_binary && line.trim_ascii_end().len() > MAX_LINE_BYTES);
        let line = &line[..line.len().min(MAX_LINE_BYTES)];
        let level = complaint::level(line).map(|(level, _)| level);
        let is_kept = level.is_none() && self.go_on(finder, line) || self.sift(finder, line, level, number);
        let state = &mut self.file;
        state.ordinary += u32::from(level == Some(Severity::Info));
        state.previous.0.clear();
        state.previous.0.extend_from_slice(line);
        (state.previous.1, state.is_previous_kept) = (number, is_kept);
        let head = &line[..line.len().min(200)];
        if complaint::has_time_of_day(head) {
            state.timed.clear();
            state.timed.extend_from_slice(head);
            if std::mem::take(&mut state.has_untimed_request) {
                self.date_request(&prefix::plain(line));
            }
        }
    }

    /// Gives the last request to stop the time of the line after it. The line before it may be hours older.
    fn date_request(&mut self, next: &str) {
        let is_untimed_request =
            |line: &&mut UsefulLine| line.step == Some(Step::Request) && exits::time(line).is_none();
        if let Some((time, _)) = prefix::time_and_host(next, next.len())
            && let Some(request) = self.lines.iter_mut().rfind(is_untimed_request)
        {
            request.time = time;
        }
    }

    /// A file in which nothing stands out is quoted by its last line.
    pub(super) fn end_file(&mut self, finder: &Finder) {
        let file = self.files.len().saturating_sub(1);
        let first = self.lines.partition_point(|line| self.sources.values[line.source].0 < file);
        let lines = &mut self.lines[first..];
        let is_newest_first = exits::is_newest_first(lines);
        if is_newest_first {
            lines.reverse();
        }
        shutdown::mark_orderly(lines);
        exits::mark_last_words(lines);
        if is_newest_first {
            lines.reverse();
        }
        // Most steps of a shutdown were only needed to judge the exits.
        self.lines.extract_if(first.., |line| line.step.is_some() && line.clues.is_empty()).for_each(drop);
        if first == self.lines.len() && self.has_text {
            self.keep_previous(finder, Reason::EndsFile);
        }
        for line in self.lines[first..].iter_mut().filter(|_| !is_newest_first) {
            line.ordinary = self.file.ordinary - line.ordinary;
        }
        self.ordinary += u64::from(self.file.ordinary);
        self.files_with_info.extend((self.file.ordinary > 0).then_some(file));
        // A crash may leave a few zero bytes in a text file.
        if self.file.lines < 4 * self.file.binary_lines {
            self.note_unread(&self.files[file].clone(), "it isn't text");
        }
        self.file = FileState::default();
    }

    /// Adds a line to the error before it, if it is a part of that.
    fn go_on(&mut self, finder: &Finder, line: &[u8]) -> bool {
        let is_open = |last: &&UsefulLine| {
            self.file.is_previous_kept
                && last.text.len() < MAX_RECORD_BYTES
                && last.alarm().is_some_and(|alarm| Severity::Warning <= alarm.severity)
        };
        let Some(last) = self.lines.last().filter(is_open) else { return false };
        let text = prefix::plain(line);
        let words = complaint::body(&text);
        if !alarm::continues(&last.text, words) || prefix::program(&text) != prefix::program(&last.text) {
            return false;
        }
        let (text, number) = (format!("{} {words}", last.text), last.number);
        let shorter = self.lines.pop();
        if !self.keep(finder, &text, number, Reason::Words) {
            self.lines.extend(shorter);
        }
        true
    }

    /// Keeps a line if it has known words, or those of trouble.
    fn sift(&mut self, finder: &Finder, line: &[u8], level: Option<Severity>, number: u64) -> bool {
        let is_known = finder.find(line).any(|(_, meaning)| match meaning {
            Meaning::Pattern(..) | Meaning::Cause(_) => true,
            Meaning::Step((.., fits)) => fits(&prefix::plain(line)),
            Meaning::Routine => false,
        });
        if !is_known && level < Some(Severity::Warning) && finder.alarms.worst(line).is_none() {
            return false;
        }
        let may_be_exit = level.is_none() && alarm::exit(&String::from_utf8_lossy(line)).is_some();
        if may_be_exit && !self.file.is_previous_kept {
            self.keep_previous(finder, Reason::EndsProcess);
        }
        if is_known || may_be_exit || level == Some(Severity::Fatal) {
            return self.keep(finder, &prefix::plain(line), number, Reason::Words);
        }
        let shape = alarm::shape(line).wrapping_add(level.map_or(0, |level| level as u64 + 1));
        let (count, last) = self.file.shapes.get(&shape).copied().unwrap_or_default();
        if MAX_ALIKE < count && !count.is_multiple_of(MAX_ALIKE) {
            self.lines[last].count += 1;
            self.lines[last].ordinary = self.file.ordinary;
            self.file.shapes.insert(shape, (count + 1, last));
            return false;
        }
        let is_kept = self.keep(finder, &prefix::plain(line), number, Reason::Words);
        if is_kept {
            self.file.shapes.insert(shape, (count + 1, self.lines.len() - 1));
        }
        is_kept
    }

    fn keep_previous(&mut self, finder: &Finder, reason: Reason) {
        let (text, number) = (prefix::plain(&self.file.previous.0), self.file.previous.1);
        if !text.is_empty() {
            self.keep(finder, &text, number, reason);
        }
    }

    fn keep(&mut self, finder: &Finder, text: &str, number: u64, reason: Reason) -> bool {
        let Some((mut hit, origin)) = line::read(finder, text, reason) else { return false };
        let timed = prefix::time_and_host(text, hit.before.len());
        if timed.is_none() {
            self.has_untimed_lines |= !hit.own.is_empty();
            // A fatal line is quoted even without a time.
            let is_fatal = hit.clues.iter().any(|clue| clue.kind == ClueKind::Dies);
            let is_of_raft = hit.clues.iter().any(|clue| !clue.kind.is_remark());
            // For any other reason, the line is read for the second time.
            self.skipped.untimed_lines += usize::from(is_of_raft && !is_fatal && reason == Reason::Words);
            self.file.has_untimed_request |= hit.step == Some(Step::Request);
            line::without_time(&mut hit);
        }
        let mut word = |mention| {
            self.words.number(match mention {
                Mention::Id(id) => (id.to_owned(), false),
                Mention::Name(name) => (name.to_owned(), true),
                Mention::Decimal(id) => (format!("{id:x}"), false),
            })
        };
        for (address, other) in &hit.aliases {
            self.aliases.push((word(Mention::Id(address)), word(*other)));
        }
        if timed.is_none() && hit.clues.is_empty() && hit.step.is_none() {
            return false;
        }
        let own = hit.own.iter().copied().map(&mut word).collect();
        let clue = |&Clue { kind, other, term }| Clue { kind, other: other.map(&mut word), term };
        let clues: Vec<Clue<usize>> = hit.clues.iter().map(clue).collect();
        let before = if timed.is_none() { String::from_utf8_lossy(&self.file.timed) } else { "".into() };
        let (time, host) = timed.unwrap_or_else(|| {
            let (time, host) = prefix::time_and_host(&before, before.len()).unwrap_or((Timestamp::NONE, ""));
            (time, prefix::host_without_time(text).unwrap_or(host))
        });
        let source = self.sources.number((self.files.len() - 1, host.to_owned()));
        let group = RaftGroup { library: hit.library, region: hit.region };
        let is_alarm = clues.iter().any(|clue| matches!(clue.kind, ClueKind::Complains(_)));
        let (shape, text) = (if is_alarm { alarm::shape(text.as_bytes()) } else { 0 }, text.to_owned());
        self.lines.push(UsefulLine {
            source,
            number,
            text,
            shape,
            count: 1,
            ordinary: self.file.ordinary,
            time,
            origin,
            group,
            own,
            clues,
            step: hit.step,
        });
        true
    }
}
