//! Finds the warnings and errors of any program, and makes lines that say the same equal.

use super::pattern::field;
use super::prefix;
use crate::model::Severity;
use crate::time::Timestamp;

/// The level is within this many bytes, also after a prefix.
const HEAD_BYTES: usize = 300;
const MAX_MESSAGE_CHARS: usize = 240;

/// The level of a line, and where the word for it ends.
pub(super) fn level(line: &[u8]) -> Option<(Severity, usize)> {
    let head = &line[..line.len().min(HEAD_BYTES)];
    let (mut end, mut previous): (usize, &[u8]) = (0, &[]);
    loop {
        let begin = end + head[end..].iter().position(u8::is_ascii_alphabetic)?;
        end = begin + head[begin..].iter().take_while(|byte| byte.is_ascii_alphabetic()).count();
        let (before, word, after) = (&head[..begin], &head[begin..end], &head[end..]);
        // A color ends with m, and Docker's JSON writes a tab as \t.
        let is_escape = before.contains(&0x1b) && word[0] == b'm' || before.ends_with(b"\\");
        let word = &word[usize::from(is_escape)..];
        let is_level = match word {
            // The banners of Nomad and Vault have their setting.
            _ if before.ends_with(b"Log Level: ") => false,
            [letter] => {
                letter.is_ascii_uppercase() && (is_level_of_etcd(before, after) || is_klog_date(after))
            }
            b"panic" | b"fatal" if after.starts_with(b": ") || after.starts_with(b" error: ") => true,
            b"panicked" if after.starts_with(b" at ") => true,
            _ => {
                matches!(previous, b"level" | b"lvl" | b"severity")
                    || matches!((before, after), ([.., b'['], [b']', ..]) | ([.., b'<'], [b'>', ..]))
                    || word.iter().all(u8::is_ascii_uppercase)
                    || after.starts_with(b"\t")
                    || after.starts_with(b"\\t")
            }
        };
        if is_level {
            match &*word.to_ascii_lowercase() {
                b"w" | b"wrn" | b"warn" | b"warning" => return Some((Severity::Warning, end)),
                b"e" | b"err" | b"erro" | b"error" | b"severe" | b"crit" | b"critical" | b"emer" => {
                    return Some((Severity::Error, end));
                }
                b"c" | b"f" | b"ftl" | b"fata" | b"fatal" | b"panic" | b"panicked"
                    if !is_mention(before, after) =>
                {
                    return Some((Severity::Fatal, end));
                }
                b"i" | b"n" | b"d" | b"inf" | b"info" | b"information" | b"notice" | b"dbg" | b"debug"
                | b"trc" | b"trace" => return Some((Severity::Info, end)),
                _ => {}
            }
        }
        previous = word;
    }
}

/// The word that a text ends with, which is empty after a space.
fn last_word(text: &[u8]) -> &[u8] {
    text.rsplit(u8::is_ascii_whitespace).next().unwrap_or_default()
}

/// Whether a letter is the level in `10:05:00.1 E | raft: `. A cell of a table has no time before it, and no package after it.
fn is_level_of_etcd(before: &[u8], after: &[u8]) -> bool {
    let Some(message) = after.strip_prefix(b" | ").filter(|_| !before.ends_with(b"-")) else { return false };
    has_time_of_day(last_word(before.trim_ascii_end()))
        || !before.starts_with(b"|")
            && message.split(|byte| *byte == b' ').next().is_some_and(|word| word.ends_with(b":"))
}

pub(super) fn has_time_of_day(head: &[u8]) -> bool {
    memchr::memchr_iter(b':', head)
        .any(|at| matches!(head[at..], [_, b'0'..=b'9', _, b':' | b'0'..=b'9', ..]))
}

/// Whether a word such as *FATAL* is only a part of a name, a flag, a setting, a command or a table.
fn is_mention(before: &[u8], after: &[u8]) -> bool {
    let previous = last_word(before.trim_ascii_end());
    matches!(before, [.., b'_' | b'/'] | [.., b'a'..=b'z', b'-' | b'.'])
        || matches!(after, [b'_' | b'=' | b'/', ..])
        || after.trim_ascii().is_empty()
        || matches!(previous, [b'-', b'-', b'a'..=b'z', ..] | [b'-', b'a'..=b'z' | b'A'..=b'Z', ..] | b"grep")
        || matches!(before, [b'|' | b'$' | b'#', b' ', ..]) && !has_time_of_day(before)
}

/// What follows the level in the lines of Kubernetes and CockroachDB: `0304 10:05:00`, perhaps with a year.
pub(super) fn is_klog_date(text: &[u8]) -> bool {
    let digits = text.iter().take_while(|byte| byte.is_ascii_digit()).count();
    matches!((digits, &text[digits..]), (4 | 6 | 8, [b' ', _, _, b':', ..]))
}

/// A line without the prefixes of other programs, and without the time that it begins with.
pub(super) fn body(line: &str) -> &str {
    let line = prefix::from_syslog(line).map_or(line, |(_, written)| written);
    let line =
        prefix::host_without_time(line).and_then(|_| line.split_once("| ")).map_or(line, |(_, rest)| rest);
    let time = Timestamp::all_in(line).next().filter(|(begin, ..)| line[..*begin].split(' ').count() <= 2);
    time.map_or(line, |(_, end, _)| &line[end..]).trim_start_matches([' ', '\t', ']'])
}

/// The `body` of a line, with the name of its logger even if that comes before the time: `[raft] 2026/03/04` in rqlite,
/// `raft2026/03/04` in etcd 3.4, or a field in JSON.
pub(super) fn with_logger(line: &str) -> &str {
    let head = &line[..line.len() - body(line).len()];
    let begin = ["{\"", "[raft", "raft20"].iter().find_map(|start| head.find(start));
    &line[begin.unwrap_or(head.len())..]
}

/// The message of a line and its error.
pub(super) fn said(line: &str) -> String {
    // A level that is a word of the sentence belongs to it.
    let is_apart = |(_, end): &(Severity, usize)| {
        let head = &line[..*end];
        !(head.ends_with("panicked")
            || line[*end..].starts_with([':', ' ']) && ["panic", "fatal"].contains(&body(head)))
    };
    let rest = level(line.as_bytes()).filter(is_apart).map_or_else(|| body(line), |(_, end)| &line[end..]);
    let said = ["msg", "@message", "message"]
        .iter()
        .find_map(|name| field(line, name))
        .filter(|said| !said.is_empty());
    let said = said.unwrap_or_else(|| sentence(rest));
    // HashiCorp's logger puts a bar before each line of a long error.
    let long = line.split_once("error= | ").map(|(_, error)| error);
    let error = long
        .or(field(line, "error"))
        .or(field(line, "err"))
        .filter(|error| !error.is_empty() && !said.contains(error));
    error.map_or(said.to_owned(), |error| format!("{said}: {error}")).replace("\\\"", "\"")
}

/// A message without numbers, IDs, addresses and paths.
pub(super) fn template(text: &str) -> String {
    let is_in_word = |c: char| c.is_alphanumeric() || "-_.:/@%µ".contains(c);
    let mut masked = String::new();
    for part in text.split_inclusive(|c| !is_in_word(c)) {
        let word = part.trim_end_matches(|c| !is_in_word(c) || ".:".contains(c));
        let is_logger = masked.is_empty() && part.ends_with(": ") && !word.contains(char::is_numeric);
        masked += if is_variable(word) && !is_logger { "…" } else { word };
        masked += &part[word.len()..];
    }
    shortened(&masked)
}

/// A long message loses its middle, because the reason comes last.
pub(super) fn shortened(text: &str) -> String {
    let text = text.trim_end();
    if text.chars().count() <= MAX_MESSAGE_CHARS {
        return text.to_owned();
    }
    let half = MAX_MESSAGE_CHARS / 2;
    let (head, tail) =
        (&text[..text.floor_char_boundary(half)], &text[text.floor_char_boundary(text.len() - half)..]);
    format!(
        "{} … {}",
        head.rsplit_once(' ').map_or(head, |(words, _)| words),
        tail.split_once(' ').map_or(tail, |(_, words)| words)
    )
}

/// The words after the level, up to the fields.
fn sentence(rest: &str) -> &str {
    let rest = match rest.split('\t').nth(2) {
        Some(after_caller) if rest.starts_with('\t') => after_caller,
        _ if is_klog_date(rest.as_bytes()) => rest.split_once("] ").map_or(rest, |(_, rest)| rest),
        _ => rest,
    };
    let is_name =
        |name: &str| !name.is_empty() && name.chars().all(|c| c.is_alphabetic() || "-_".contains(c));
    // Loggers set their fields apart. In `[RaftManager id=1]` or `exited, code=killed`, the sentence goes on.
    let has_field = |at: &usize| {
        let is_field = |(name, _): (&str, &str)| is_name(name);
        rest[at + 1..].split_once('=').is_some_and(is_field)
            && rest[..*at].ends_with([':', '"', ' '])
            && rest[..*at].split_whitespace().filter(|word| word.contains(char::is_alphanumeric)).count() > 1
    };
    let fields = rest.match_indices(' ').map(|(at, _)| at).find(has_field).unwrap_or(rest.len());
    rest[..fields].trim_start_matches([' ', ']', '>', '|', ':', '"']).trim_end_matches([' ', '|', ':', '"'])
}

fn is_variable(word: &str) -> bool {
    !["x509", "k3s", "http2", "v2", "v3", "i/o"].contains(&word)
        && word.contains(|c: char| c.is_numeric() || "./@".contains(c))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_letter_or_a_word_in_a_table_a_command_or_a_setting_is_no_level() {
        for line in [
            "| ssh | -- ls -F | lab |",
            "| 13:50:00 | ls -C | lab |",
            "zone | C | up",
            "ps -e | grep etcd",
            "tail -f | less",
            "| kv-a | E | note: none |",
            "| name | FATAL | 0 |",
            "etcd --log-level=fatal --name a",
            "etcd --log-level panic --name a",
            "LOG_LEVEL=FATAL",
            "EXIT_ON_PANIC=1",
            "kernel.panic: 10",
            "grep FATAL etcd.log",
        ] {
            assert_eq!(level(line.as_bytes()), None, "{line}");
        }
        for line in [
            "10:05:00.1 C | no data",
            "C | etcdmain: no data",
            "| 10:05:00 | FATAL | no data |",
            "panic: no data",
        ] {
            assert_eq!(level(line.as_bytes()).map(|(severity, _)| severity), Some(Severity::Fatal), "{line}");
        }
    }

    #[test]
    fn every_form_of_a_line_has_the_same_level_and_message() {
        for line in [
            r#"{"level":"error","ts":"2026-03-04T10:05:00Z","msg":"lost 7a1f","n":5,"error":"open /a/b: EOF"}"#,
            "2026-03-04T10:05:00Z\terror\tembed/a.go:1\tlost 7a1f\t{\"error\": \"open /a/b: EOF\"}",
            "2026-03-04 10:05:00.1 E | lost 7a1f: open /a/b: EOF",
            r#"2026-03-04T10:05:00Z [ERROR] lost 10.0.0.1:80: id=5 error="open a.db: EOF""#,
            r#"Mar 04 10:05:00 a k3s[7]: time="x" level=error msg="lost 7a1f: open /a/b: EOF""#,
            r#"E0304 10:05:00.1 7 a.go:1] "lost 7a1f" err="open /a/b: EOF""#,
        ] {
            assert_eq!(level(line.as_bytes()).map(|(severity, _)| severity), Some(Severity::Error), "{line}");
            assert_eq!(template(&said(line)), "lost …: open …: EOF", "{line}");
        }
        assert_eq!(
            level(b"2026-03-04T10:05:00Z [INFO]  agent: ERROR is a word here"),
            Some((Severity::Info, 26))
        );
    }
}
