//! Cuts files into lines, and removes what other programs have wrapped around them.

use formats::utf16::Transcoder;

use crate::time::Timestamp;

/// The rest of a longer line is ignored.
const MAX_LINE_BYTES: usize = 4_000;

/// Cuts a file that arrives in parts.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(super) struct Splitter {
    /// The line that has no end yet.
    rest: Vec<u8>,
    /// The number of complete lines.
    pub(super) count: u64,
    transcoder: Transcoder,
}

impl Splitter {
    /// Calls `each` with the lines that this part completes, and their numbers.
    pub(super) fn push(&mut self, part: &[u8], each: &mut impl FnMut(&[u8], u64)) {
        let part = self.transcoder.push(part);
        let mut begin = 0;
        for end in memchr::memchr_iter(b'\n', &part) {
            self.count += 1;
            if self.rest.is_empty() {
                records(&part[begin..end], self.count, each);
            } else {
                self.rest.extend_from_slice(&part[begin..end]);
                records(&std::mem::take(&mut self.rest), self.count, each);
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
            records(&std::mem::take(&mut self.rest), self.count, each);
        }
    }
}

/// Some tools glue JSON objects together, and some end a line with a carriage return.
fn records(line: &[u8], number: u64, each: &mut impl FnMut(&[u8], u64)) {
    let mut begin = 0;
    let is_end = |at: &usize| line[*at] == b'\r' || line[at + 1..].starts_with(b"{\"");
    for end in memchr::memchr2_iter(b'}', b'\r', line).filter(is_end).map(|at| at + 1).chain([line.len()]) {
        each(&line[begin..end.min(begin + MAX_LINE_BYTES)], number);
        begin = end;
    }
}

/// A line without colors, and without the escapes of Docker's or journald's JSON around it.
pub(super) fn plain(line: &[u8]) -> String {
    let line = String::from_utf8_lossy(line);
    let mut parts = line.trim().trim_start_matches('\u{feff}').split('\x1b');
    let first = parts.next().unwrap_or_default().to_owned();
    let line = parts.fold(first, |line, part| line + part.split_once('m').map_or(part, |(_, rest)| rest));
    if !["\"log\":\"", "\"MESSAGE\":\""].iter().any(|field| line.contains(field)) {
        return line;
    }
    line.replace("\\\"", "\"").replace("\\n", " ").replace("\\t", "\t")
}

/// The time of a line whose known words begin at `words`, and the host, pod or file that its prefix names.
pub(super) fn time_and_host(line: &str, words: usize) -> Option<(Timestamp, &str)> {
    let mut all = Timestamp::all_in(line).peekable();
    let (begin, end, first) = *all.peek()?;
    // A tool may have put its time before the program's, which is closer to the event, unless it says less.
    let precision = |stamp: &Timestamp| (stamp.slack == 0, stamp.zone.is_some());
    let best = all
        .map(|(begin, _, stamp)| (begin, stamp))
        .take_while(|(begin, _)| *begin < words)
        .max_by_key(|(_, stamp)| precision(stamp));
    let host = in_syslog(&line[end..]).or_else(|| in_prefix(&line[..begin.min(words)]));
    Some((best.map_or(first, |(_, stamp)| stamp), host.unwrap_or_default()))
}

/// ` storage-1 etcd[1161]: `
fn in_syslog(after_time: &str) -> Option<&str> {
    let mut words = after_time.strip_prefix(' ')?.split(' ');
    let (host, program) = (words.next()?, words.next()?);
    let is_level = host.bytes().all(|byte| byte.is_ascii_uppercase()) || matches!(host, "stderr" | "stdout");
    (is_name(host) && !is_level && program.ends_with(':') && !program.contains(['{', '"'])).then_some(host)
}

/// `[pod/etcd-1/etcd] ` of kubectl, `etcd-1  | ` of Docker Compose, `etcd-1.log:12:` of grep, or a name and a space.
fn in_prefix(prefix: &str) -> Option<&str> {
    if let Some((_, pod)) = prefix.split_once("[pod/") {
        return pod.split('/').next();
    }
    let name = prefix.split([' ', '\t', '|', ':']).next().filter(|name| name.len() < prefix.len())?;
    // An editor's search begins with “Line 12:”, and grep in one file with the number.
    let is_number = name == "Line" || name.bytes().all(|byte| byte.is_ascii_digit());
    (is_name(name) && !is_number && !crate::time::is_date_word(name)).then_some(name)
}

fn is_name(word: &str) -> bool {
    !word.is_empty() && word.chars().all(|c| c.is_alphanumeric() || "-_./".contains(c))
}
