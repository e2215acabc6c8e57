//! Cuts files into lines, and removes what other programs have wrapped around them.

use formats::utf16::Transcoder;

use super::json;
use super::unwrap::{self, Columns, Compactor};

/// Cuts a file that arrives in parts.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(super) struct Splitter {
    /// The line that has no end yet.
    rest: Vec<u8>,
    /// The number of complete lines.
    pub(super) count: u64,
    transcoder: Transcoder,
    compactor: Compactor,
    /// Whether a line with text has come.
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
        self.compactor.finish(&mut |record, number| unwrapped(record, number, each));
    }

    fn line(&mut self, line: &[u8], each: &mut impl FnMut(&[u8], u64)) {
        if !self.has_begun && !line.trim_ascii().is_empty() {
            self.has_begun = true;
            if let Some((columns, is_header)) = Columns::of(line) {
                self.columns = Some(columns);
                if is_header {
                    return;
                }
            }
        }
        let each = &mut |record: &[u8], number| unwrapped(record, number, each);
        match self.columns.as_ref().and_then(|columns| columns.line(line)) {
            Some(line) => each(line.as_bytes(), self.count),
            None if self.compactor.take(line, self.count, each) => {}
            None => records(line, self.count, each),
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
