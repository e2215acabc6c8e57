//! Cuts files into lines, and removes what other programs have wrapped around them.

use formats::utf16::Transcoder;

use super::unwrap::{self, Columns, Compactor};
use super::{complaint, json};

/// The heading of a table is among this many lines with text. Spreadsheets put a title or `sep=,` above it.
const MAX_HEAD_LINES: usize = 20;

/// Cuts a file that arrives in parts.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(super) struct Splitter {
    /// The line that has no end yet.
    rest: Vec<u8>,
    /// The number of complete lines.
    pub(super) count: u64,
    transcoder: Transcoder,
    compactor: Compactor,
    /// The first lines with their numbers, while the heading of a table may still come.
    head: Vec<(Vec<u8>, u64)>,
    /// Whether it is known which columns the file has, if any.
    has_begun: bool,
    columns: Option<Columns>,
    /// The byte that ends a line besides a newline, once that is known.
    end: Option<u8>,
}

impl Splitter {
    /// Calls `each` with the lines that this part completes, and their numbers.
    pub(super) fn push(&mut self, part: &[u8], each: &mut impl FnMut(&[u8], u64)) {
        let part = self.transcoder.push(part);
        let mut begin = 0;
        if self.end.is_none() {
            // In other files, a carriage return belongs to a newline or to a progress bar.
            let [returns, newlines] =
                [b'\r', b'\n'].map(|byte| memchr::memchr_iter(byte, &part).take(100).count());
            self.end = if 2 * newlines + 1 < returns { Some(b'\r') } else { (0 < newlines).then_some(b'\n') };
        }
        for end in memchr::memchr2_iter(b'\n', self.end.unwrap_or(b'\n'), &part) {
            self.count += 1;
            if self.rest.is_empty() {
                self.line(&part[begin..end], each);
            } else {
                self.rest.extend_from_slice(&part[begin..end]);
                let line = std::mem::take(&mut self.rest);
                self.line(&line, each);
            }
            begin = end + 1;
        }
        self.rest.extend_from_slice(&part[begin..]);
    }

    /// Calls `each` with the last line, if it has no newline.
    pub(super) fn finish(&mut self, each: &mut impl FnMut(&[u8], u64)) {
        self.rest.extend(self.transcoder.finish());
        if !self.rest.is_empty() {
            self.count += 1;
            let line = std::mem::take(&mut self.rest);
            self.line(&line, each);
        }
        self.begin(each);
        self.compactor.finish(&mut |record, number| unwrapped(record, number, each));
    }

    fn line(&mut self, line: &[u8], each: &mut impl FnMut(&[u8], u64)) {
        if self.has_begun {
            return self.row(line, self.count, each);
        }
        if line.trim_ascii().is_empty() {
            return;
        }
        self.columns = Columns::of_heading(line, self.head.is_empty());
        if self.columns.is_some() {
            // A title is no line of the log.
            self.head.retain(|(line, _)| complaint::level(line).is_some());
        } else {
            self.head.push((line.to_vec(), self.count));
        }
        if self.columns.is_some() || self.head.len() == MAX_HEAD_LINES {
            self.begin(each);
        }
    }

    /// Calls `each` with the lines that have waited for a heading.
    fn begin(&mut self, each: &mut impl FnMut(&[u8], u64)) {
        let head = std::mem::take(&mut self.head);
        let named = self.columns.take();
        self.columns = head.first().filter(|_| named.is_none()).and_then(|(first, _)| Columns::of_row(first));
        head.iter().for_each(|(line, number)| self.row(line, *number, each));
        self.columns = named.or(self.columns.take());
        self.has_begun = true;
    }

    fn row(&mut self, line: &[u8], number: u64, each: &mut impl FnMut(&[u8], u64)) {
        let each = &mut |record: &[u8], number| unwrapped(record, number, each);
        match self.columns.as_ref().and_then(|columns| columns.line(line)) {
            Some(line) => each(line.as_bytes(), number),
            None if self.compactor.take(line, number, each) => {}
            None => records(line, number, each),
        }
    }
}

fn unwrapped(record: &[u8], number: u64, each: &mut impl FnMut(&[u8], u64)) {
    let inner = unwrap::shipped(record);
    let line = inner.as_ref().map_or(record, |inner| inner.as_bytes());
    let ordered = json::in_order(line);
    let line = ordered.as_ref().map_or(line, |ordered| ordered.as_bytes());
    each(line, number);
}

/// Some tools glue JSON objects together, and some end a line with a carriage return.
fn records(line: &[u8], number: u64, each: &mut impl FnMut(&[u8], u64)) {
    let mut begin = 0;
    let is_end = |at: &usize| line[*at] == b'\r' || line[at + 1..].starts_with(b"{\"");
    for end in memchr::memchr2_iter(b'}', b'\r', line).filter(is_end).map(|at| at + 1).chain([line.len()]) {
        each(&line[begin..end], number);
        begin = end;
    }
}
