//! Parses a line that matches a pattern.

use std::ops::Range;

use crate::clue::{Clue, ClueKind, LinkError};
use crate::time::{Millis, go_duration};

/// The part that a line plays in a shutdown.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Step {
    /// An operator or a supervisor tells the process to stop.
    Request,
    /// The process says that it has finished its shutdown.
    Completion,
    /// A supervisor says that the process has ended without an error.
    CleanExit,
    /// systemd has started the process.
    Start,
}

/// The implementations of Raft whose logs are read.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Library {
    Etcd,
    Hashicorp,
    Tikv,
    Cockroach,
    /// Any program. Only its errors are read.
    Other,
}

/// What a line calls a server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Mention<'a> {
    /// Its ID, or its address, which has a colon.
    Id(&'a str),
    Name(&'a str),
    /// An ID of etcd, which its other lines write in hexadecimal.
    Decimal(u64),
}

/// A substring to look for, and the handler that parses a line with it.
pub(super) type Pattern = (&'static str, fn(&mut Hit<'_>) -> Option<()>);

/// A line that matches a pattern, and what is parsed from it.
pub(super) struct Hit<'a> {
    pub(super) line: &'a str,
    /// The text before the match, and after it.
    pub(super) before: &'a str,
    pub(super) after: &'a str,
    pub(super) library: Library,
    /// The region or range, if a server is in many Raft groups.
    pub(super) region: Option<u64>,
    /// What the line calls the server that wrote it.
    pub(super) own: Vec<Mention<'a>>,
    pub(super) clues: Vec<Clue<Mention<'a>>>,
    /// Two words for one server.
    pub(super) aliases: Vec<(String, Mention<'a>)>,
    pub(super) step: Option<Step>,
}

impl<'a> Hit<'a> {
    pub(super) fn new(line: &'a str, words: Range<usize>, library: Library) -> Hit<'a> {
        let (own, clues, aliases) = Default::default();
        let (before, after) = (&line[..words.start], &line[words.end..]);
        Hit { line, before, after, library, region: None, own, clues, aliases, step: None }
    }

    /// Adds a clue about the server itself.
    pub(super) fn add(&mut self, kind: ClueKind, term: Option<u64>) -> Option<()> {
        self.clues.push(Clue { kind, other: None, term });
        Some(())
    }

    /// Adds a clue about another server.
    pub(super) fn add_about(&mut self, kind: ClueKind, other: &'a str, term: Option<u64>) -> Option<()> {
        (!matches!(other, "" | "0") && !is_wildcard(other))
            .then(|| self.clues.push(Clue { kind, other: Some(Mention::Id(other)), term }))
    }

    /// The value of a field in any of the forms `"a":"b"`, `"a": 5`, `a=b`, `a="b c"`, `[a=b]` and `["a b"=c]`.
    pub(super) fn field(&self, name: &str) -> Option<&'a str> {
        field(self.line, name)
    }

    pub(super) fn number(&self, name: &str) -> Option<u64> {
        number(self.field(name)?)
    }

    pub(super) fn duration(&self, name: &str) -> Option<Millis> {
        go_duration(self.field(name)?)
    }

    /// The word that follows `words` in the text after the match.
    pub(super) fn behind(&self, words: &str) -> Option<&'a str> {
        Some(word(self.after.split_once(words)?.1))
    }
}

pub(super) fn field<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    text.match_indices(name).find_map(|(at, _)| {
        let is_whole = !text[..at].ends_with(|c: char| c.is_alphanumeric() || "-_".contains(c));
        let rest = &text[at + name.len()..];
        let value = ["\": ", "\":", "\"=", "="].iter().find_map(|separator| rest.strip_prefix(separator));
        value.filter(|_| is_whole).map(|value| match value.as_bytes() {
            [b'"', ..] => quoted(&value[1..]),
            [b'{', ..] => value.split_inclusive('}').next().unwrap_or_default(),
            _ => word(value),
        })
    })
}

/// A text up to its first quotation mark that isn't escaped.
fn quoted(text: &str) -> &str {
    let end = text.match_indices('"').find(|(at, _)| !text[..*at].ends_with('\\'));
    &text[..end.map_or(text.len(), |(at, _)| at)]
}

/// Each server that listens on all its interfaces has such an address.
pub(super) fn is_wildcard(address: &str) -> bool {
    ["[::]:", "0.0.0.0:", ":"].iter().any(|host| address.starts_with(host))
}

/// A name up to its first dot, unless it ends with an IP address there.
pub(super) fn short(name: &str) -> &str {
    let parts: Vec<&str> = name.splitn(5, '.').collect();
    let is_number = |part: &&str| part.parse::<u8>().is_ok();
    let is_address = parts[0].ends_with(|c: char| c.is_ascii_digit())
        && parts.get(1..4).is_some_and(|rest| rest.iter().all(is_number));
    &name[..if is_address {
        parts[..4].iter().map(|part| part.len()).sum::<usize>() + 3
    } else {
        parts[0].len()
    }]
}

/// The word at the beginning of a text: a number, an ID, an address or a name.
pub(super) fn word(text: &str) -> &str {
    let text = text.trim_start_matches(['"', '‹']);
    // An IPv6 address is in brackets.
    let host = if text.starts_with('[') { text.find("]:").map_or(0, |end| end + 1) } else { 0 };
    let is_end = |c: char| !c.is_alphanumeric() && !"-_.:".contains(c);
    let end = text[host..].find(is_end).map_or(text.len(), |end| host + end);
    text[..end].trim_end_matches([':', '.'])
}

pub(super) fn number(text: &str) -> Option<u64> {
    word(text).parse().ok().filter(|number| *number < u64::MAX / 2)
}

/// What an error of Go's network library means. A server that gives up a connection itself proves nothing.
pub(super) fn link_error(error: &str) -> Option<LinkError> {
    let has = |words: &[&str]| words.iter().any(|words| error.contains(words));
    Some(match () {
        () if has(&["canceled", "use of closed", "transport shutdown", "permanently removed"]) => {
            return None;
        }
        () if has(&["refused"]) => LinkError::Refused,
        () if has(&["timeout", "deadline", "timed out"]) => LinkError::Timeout,
        () if has(&["EOF", "reset by peer"]) && !has(&["dial"]) => LinkError::Closed,
        () => LinkError::Other,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_field_is_read_in_every_form_and_only_by_its_whole_name() {
        for line in [r#"{"term":"5"}"#, r#"{"term": 5}"#, "last-term=4 term=5", r#"[msg_term=4] ["term"=5]"#]
        {
            assert_eq!(field(line, "term"), Some("5"), "{line}");
        }
        assert_eq!(field("from=[fd00::1]:8300 leader=", "from"), Some("[fd00::1]:8300"));
    }
}
