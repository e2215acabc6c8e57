//! Reads a line: an event of a server, or the beginning of a run.

use std::borrow::Cow;

use crate::events::fields::Fields;
use crate::events::{commands, etcd, our_format};
use crate::objects::json::{self, FoldedWord, JsonError};
use crate::runs::draft::Draft;

/// What a line says.
pub(crate) enum LineContent<'a> {
    /// A run begins.
    Run {
        name: String,
        size: Option<u64>,
    },
    /// A run begins, and its servers may have started before.
    Title(&'a str),
    Event(LoggedEvent<'a>),
    /// A fault, or a client's call or answer.
    External(Fields<'a>),
    /// An event without a server.
    NoServer,
}

/// An event, by its format.
pub(crate) enum LoggedEvent<'a> {
    /// Its fields, and the text that begins with its object.
    Own(Fields<'a>, &'a str),
    Etcd(etcd::EtcdEvent<'a>),
}

/// What a text says, and what else is in it.
pub(crate) struct Recognized<'a> {
    pub(crate) what: LineContent<'a>,
    pub(crate) before: &'a str,
    pub(crate) after: &'a str,
}

/// Finds the first part of a trace in a line.
pub(crate) fn read(line: &str) -> Option<Recognized<'_>> {
    let mut without_server = None;
    // Where the last object with a time ends, and that time. It is also the time of an event inside the object.
    let mut outer: Option<(usize, &str)> = None;
    // A log prefix may have braces of its own. More than a few are no prefix.
    for (start, _) in line.match_indices('{').take(4) {
        let (before, object) = line.split_at(start);
        // An event inside an object without a server counts, but one after it is a part of its own.
        if without_server.as_ref().is_some_and(|found: &Recognized<'_>| object.len() <= found.after.len()) {
            break;
        }
        let mut fields = Fields::read(object).unwrap_or_default();
        let after = fields.rest;
        match fields.time {
            Some(time) => outer = Some((line.len() - after.len(), time)),
            None => fields.time = outer.filter(|(end, _)| start < *end).map(|(_, time)| time),
        }
        // etcd/raft has an object where others name the event.
        if let Some(event) = fields.event.and_then(|event| etcd::EtcdEvent::read(event, fields.time)) {
            return Some(Recognized { what: LineContent::Event(LoggedEvent::Etcd(event)), before, after });
        }
        if fields.server.and_then(json::text).is_some() {
            return Some(Recognized {
                what: LineContent::Event(LoggedEvent::Own(fields, object)),
                before,
                after,
            });
        }
        if let Some(name) = fields.run.and_then(json::text) {
            let size = fields.servers.and_then(json::number);
            return Some(Recognized {
                what: LineContent::Run { name: name.into_owned(), size },
                before,
                after,
            });
        }
        if fields.done.is_some() {
            return Some(Recognized { what: LineContent::External(fields), before, after });
        }
        if fields.looks_like_event() {
            without_server.get_or_insert(Recognized { what: LineContent::NoServer, before, after });
        }
    }
    without_server.or_else(|| Some(Recognized { what: announced(line.trim_start())?, before: "", after: "" }))
}

/// The line with this time in its event, if it has an event without one.
pub(crate) fn with_time(line: &str, time: &str) -> Option<String> {
    let Recognized {
        what: LineContent::Event(LoggedEvent::Own(Fields { time: None, .. }, _)), before, ..
    } = read(line)?
    else {
        return None;
    };
    Some(format!("{before}{{\"time\":{time},{}", &line[before.len() + 1..]))
}

/// What is wrong with the first object in this text that looks like an event, but isn't valid JSON. `server_field` is what
/// the log calls the field `server`.
pub(crate) fn syntax_error(line: &str, server_field: &str) -> Option<JsonError> {
    let mut rest = line;
    let (object, error) = loop {
        let object = &rest[rest.find('{')?..];
        let has_name = object[1..].trim_start().starts_with(['"', '\'']);
        if has_name && let Some(error) = json::syntax_error(object) {
            break (object, error);
        }
        rest = json::after_object(object)?;
    };
    // An event that is cut off may lack its server, and etcd/raft calls it `nid`.
    let words = [server_field, "Server", "\"nid\"", "\"args\"", "\"currentTerm\""];
    if !words.iter().any(|word| object.contains(word)) {
        return None;
    }
    let before = line.chars().count() - object.chars().count();
    Some(JsonError { column: before + error.column, ..error })
}

impl LoggedEvent<'_> {
    /// Adds the event to a run.
    pub(crate) fn add_to(&self, draft: &mut Draft, line: u32) {
        draft.line = line;
        draft.event_count += 1;
        match self {
            LoggedEvent::Own(fields, object) => {
                let position = draft.reports.len();
                our_format::take(draft, line, fields);
                if let Some(report) = draft.reports.get(position)
                    && let Err(unclear) = commands::take(&mut draft.commands, report, object, fields)
                {
                    draft.remark(unclear);
                }
            }
            LoggedEvent::Etcd(event) => etcd::take(draft, line, event),
        }
    }

    /// Whether servers have left a run, and it names more new ones than the run can still take.
    pub(crate) fn overfills(&self, draft: &Draft) -> bool {
        draft.servers.some_have_left() && {
            let mut alone = Draft::default();
            self.add_to(&mut alone, draft.line);
            draft.servers.are_too_many_with(&alone.servers)
        }
    }

    /// The Raft group that it belongs to, such as `gid 100`, if it says so.
    pub(crate) fn group(&self) -> Option<String> {
        let LoggedEvent::Own(Fields { group: Some((field, value)), .. }, _) = self else { return None };
        json::text(value).map(|value| format!("{field} {value}"))
    }

    /// The server that starts in term 0 here, if one does. etcd/raft always reports term 0 at first.
    pub(crate) fn starts_afresh(&self) -> Option<Cow<'_, str>> {
        let LoggedEvent::Own(fields, _) = self else { return None };
        let event = fields.event.filter(|_| fields.current_term == Some("0")).and_then(json::text)?;
        fields.server.filter(|_| &*FoldedWord::new(&event) == "start").and_then(json::text)
    }
}

/// The test that a test runner announces in this line.
fn announced(line: &str) -> Option<LineContent<'_>> {
    if let Some(name) = line.strip_prefix("=== RUN") {
        return Some(LineContent::Run { name: name.trim().to_owned(), size: None });
    }
    // MIT's course 6.5840 prints `Test (3C): Figure 8 ...` when the servers run.
    let (part, name) = line.strip_prefix("Test (")?.split_once("): ")?;
    (part.len() < 4).then(|| LineContent::Title(name.trim_end_matches([' ', '.'])))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// What a line is: the server of an event, or the name of a run.
    #[track_caller]
    fn check(line: &str, expected: &str) {
        let found = match read(line).map(|found| found.what) {
            Some(LineContent::Event(LoggedEvent::Own(fields, _))) => {
                format!("event of {}", fields.server.unwrap_or_default())
            }
            Some(LineContent::Event(LoggedEvent::Etcd(event))) => format!("event of {}", event.server),
            Some(LineContent::Run { name, size }) => format!("run {name} {size:?}"),
            Some(LineContent::Title(name)) => format!("title {name}"),
            Some(LineContent::External(fields)) => format!("{} around", fields.done.unwrap_or_default()),
            None | Some(LineContent::NoServer) => "nothing".to_owned(),
        };
        assert_eq!(found, expected, "{line}");
    }

    #[test]
    fn an_event_is_an_object_with_a_server() {
        check(r#"{"server":1}"#, "event of 1");
        check(r#"{"Server":"a","more":{}}"#, r#"event of "a""#);
        check(r#"{"tag":"trace","event":{"name":"Ready","nid":"3"}}"#, "event of 3");
        check(r#"{"server":1,"event":{"kind":"tick"}}"#, "event of 1");
        for line in [
            "",
            "{}",
            r#"{"server":null}"#,
            r#"{"server":[1]}"#,
            r#"{"server":1"#,
            "PASS",
            "[1]",
            r#"{"event":{"nid":"3"}}"#,
        ] {
            check(line, "nothing");
        }
    }

    #[test]
    fn text_around_an_event_is_ignored() {
        check(r#"2026/12/20 07:00:00 raft.go:12: {"server":1} (end)"#, "event of 1");
        check(r#"[{S1} {t2}] {"server":1}"#, "event of 1");
    }

    #[test]
    fn runs_are_announced_by_a_line_or_a_test_runner() {
        check(r#"{"run":"TestFigure8","servers":5}"#, "run TestFigure8 Some(5)");
        check("=== RUN   TestFigure8", "run TestFigure8 None");
        check("Test (3C): Figure 8 ...", "title Figure 8");
        check(
            "Test (3A): initial election (reliable network)...",
            "title initial election (reliable network)",
        );
        check("=== NAME  TestFigure8", "nothing");
    }
}
