//! Reads what other programs put before a line: colors, times, hosts and programs.

use crate::time::Timestamp;

/// A line without colors.
pub(super) fn plain(line: &[u8]) -> String {
    let line = String::from_utf8_lossy(line);
    let mut parts = line.trim().trim_start_matches('\u{feff}').split('\x1b');
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |line, part| line + part.split_once('m').map_or(part, |(_, rest)| rest))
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

/// The program that the system log names for a line, and what it has written.
pub(super) fn from_syslog(line: &str) -> Option<(&str, &str)> {
    let (_, end, _) = Timestamp::all_in(line).next()?;
    let rest = &line[end + in_syslog(&line[end..])?.len() + 2..];
    let (program, written) = rest.split_once(' ').unwrap_or((rest, ""));
    Some((program.split(['[', ':']).next()?, written))
}

pub(super) fn program(line: &str) -> Option<&str> {
    from_syslog(line).map(|(program, _)| program)
}

/// Without a time after it, only a bar shows that a word is a prefix, or Docker Compose's words for an exit.
pub(super) fn host_without_time(line: &str) -> Option<&str> {
    let (name, rest) = line.split_once(' ').filter(|(name, _)| 1 < name.len() && is_name(name))?;
    ["| ", "exited with code "].iter().any(|mark| rest.trim_start().starts_with(mark)).then_some(name)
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

pub(super) fn is_name(word: &str) -> bool {
    !word.is_empty() && word.chars().all(|c| c.is_alphanumeric() || "-_./".contains(c))
}
