//! Cuts files into lines, and removes what other programs have wrapped around them.

use std::borrow::Cow;

use crate::wall::Timestamp;

/// The rest of a longer line is ignored.
const LONGEST: usize = 4_000;

/// Cuts a file that arrives in parts.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(super) struct Splitter {
    /// The line that has no end yet.
    rest: Vec<u8>,
    /// The number of complete lines.
    pub(super) count: u64,
    /// PowerShell saves the output of a command as UTF-16. Known after the first part.
    is_wide: Option<bool>,
}

impl Splitter {
    /// Calls `each` with the lines that this part completes, and their numbers.
    pub(super) fn push(&mut self, part: &[u8], each: &mut impl FnMut(&[u8], u64)) {
        let is_wide = *self.is_wide.get_or_insert(matches!(part, [0xff, 0xfe, ..] | [0xfe, 0xff, ..]));
        // All words that matter are ASCII.
        let narrow = || part.iter().copied().filter(|byte| matches!(byte, 1..=127)).collect();
        let part = if is_wide { Cow::Owned(narrow()) } else { Cow::Borrowed(part) };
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

    /// The same for a last line without an end.
    pub(super) fn finish(&mut self, each: &mut impl FnMut(&[u8], u64)) {
        if !self.rest.is_empty() {
            self.push(b"\n", each);
        }
    }
}

/// Some tools glue JSON objects together, and some end a line with a carriage return.
fn records(line: &[u8], number: u64, each: &mut impl FnMut(&[u8], u64)) {
    let mut begin = 0;
    let is_end = |at: &usize| line[*at] == b'\r' || line[at + 1..].starts_with(b"{\"");
    for end in memchr::memchr2_iter(b'}', b'\r', line).filter(is_end).map(|at| at + 1).chain([line.len()]) {
        each(&line[begin..end.min(begin + LONGEST)], number);
        begin = end;
    }
}

/// The files in a tar archive, if it is one.
pub(super) fn untarred(mut rest: &[u8]) -> Option<Vec<(String, &[u8])>> {
    let mut files = Vec::new();
    while let Some((header, after)) =
        rest.split_at_checked(512).filter(|(header, _)| header[257..].starts_with(b"ustar"))
    {
        let text = |field: &[u8]| String::from_utf8_lossy(field).trim_matches(['\0', ' ']).to_owned();
        let size = usize::from_str_radix(&text(&header[124..136]), 8).ok()?.min(after.len());
        if matches!(header[156], b'0' | 0) {
            files.push((text(&header[..100]), &after[..size]));
        }
        rest = after.get(size.next_multiple_of(512)..).unwrap_or_default();
    }
    (!files.is_empty()).then_some(files)
}

/// What to do with a file that is packed in another way than with gzip or tar.
#[must_use]
pub fn other_packing(name: &str, file: &[u8]) -> Option<String> {
    let marks: [(&[u8], &str); 4] =
        [(b"\xfd7zXZ", "xz"), (b"\x28\xb5\x2f\xfd", "zstd"), (b"BZh91AY", "bzip2"), (b"PK\x03\x04", "zip")];
    // Office documents are zip archives, too.
    let (_, tool) = marks
        .into_iter()
        .find(|(mark, tool)| file.starts_with(mark) && (*tool != "zip" || name.ends_with(".zip")))?;
    Some(format!("it is packed with {tool}. Unpack it first; only gzip and tar are read"))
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
    let says = |stamp: &Timestamp| (stamp.slack == 0, stamp.zone.is_some());
    let best = all
        .map(|(begin, _, stamp)| (begin, stamp))
        .take_while(|(begin, _)| *begin < words)
        .max_by_key(|(_, stamp)| says(stamp));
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
    (is_name(name) && !is_number).then_some(name)
}

fn is_name(word: &str) -> bool {
    !word.is_empty() && word.chars().all(|c| c.is_alphanumeric() || "-_./".contains(c))
}
