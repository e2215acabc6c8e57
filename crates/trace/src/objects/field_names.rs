//! What a log calls its fields, if not as `docs/trace.md` does.
//!
//! Events are rewritten with the known names before anything else reads them. So their lines can be kept, and opened
//! again without the names.

use std::fmt::Write;

use crate::objects::json;

/// A field mapping: what a log calls the fields, and some of their values.
///
/// ```
/// let names = trace::Names::parse("server=node, currentTerm=raft.epoch, leader=2")?;
/// assert_eq!(names.line(), r#"{"fields":{"server":"node","currentTerm":"raft.epoch","leader":"2"}}"#);
/// assert_eq!(trace::Names::parse(&names.line()), Ok(names));
/// # Ok::<(), String>(())
/// ```
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Names {
    /// The name in `docs/trace.md`, and the one in the log.
    pairs: Vec<(&'static str, String)>,
}

impl Names {
    /// What can have another name: the fields of an event, those in its `args` and `reply`, and values of `event` and
    /// `state`.
    pub const KNOWN: [&'static str; 41] = [
        "server",
        "time",
        "number",
        "event",
        "args",
        "reply",
        "from",
        "to",
        "state",
        "currentTerm",
        "votedFor",
        "commitIndex",
        "log",
        "logStart",
        "members",
        "group",
        "run",
        "servers",
        "args.term",
        "args.candidateId",
        "args.lastLogIndex",
        "args.lastLogTerm",
        "args.leaderId",
        "args.prevLogIndex",
        "args.prevLogTerm",
        "args.entries",
        "args.leaderCommit",
        "args.lastIncludedIndex",
        "args.lastIncludedTerm",
        "args.preVote",
        "reply.term",
        "reply.voteGranted",
        "reply.success",
        "follower",
        "candidate",
        "leader",
        "start",
        "RequestVote",
        "AppendEntries",
        "InstallSnapshot",
        "change",
    ];

    /// Reads names such as `server=node,currentTerm=epoch`, or the line that [`Names::line`] returns.
    ///
    /// # Errors
    ///
    /// If a field is unknown, or has no name.
    pub fn parse(text: &str) -> Result<Names, String> {
        let mut names = Names::default();
        if let Some(fields) = fields_line(text.trim()) {
            let mut problem = Ok(());
            json::written_fields(fields, |_, field, name| {
                let name = json::text(name).unwrap_or_default();
                problem = std::mem::replace(&mut problem, Ok(())).and_then(|()| names.set(field, &name));
            });
            return problem.map(|()| names);
        }
        for pair in text.split(',').filter(|pair| !pair.trim().is_empty()) {
            let (field, name) = pair.split_once('=').unwrap_or((pair, ""));
            names.set(field.trim(), name.trim())?;
        }
        Ok(names)
    }

    /// Sets the name that a field has in the log.
    ///
    /// # Errors
    ///
    /// If the field is unknown, or the name is empty.
    pub fn set(&mut self, field: &str, name: &str) -> Result<(), String> {
        let Some(known) = Names::KNOWN.into_iter().find(|known| is_same(known, field)) else {
            return Err(format!("“{field}” isn't a known field. Known are {}", Names::KNOWN.join(", ")));
        };
        if name.is_empty() {
            return Err(format!("“{known}” needs a name in the log, such as {known}=name"));
        }
        self.pairs.retain(|(field, _)| *field != known);
        self.pairs.push((known, name.to_owned()));
        Ok(())
    }

    /// Whether all fields have the names of `docs/trace.md`.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.pairs.is_empty()
    }

    /// Each field with its name in the log.
    pub fn pairs(&self) -> impl Iterator<Item = (&str, &str)> {
        self.pairs.iter().map(|(field, name)| (*field, &**name))
    }

    /// The header line that declares these names at the top of a log.
    #[must_use]
    pub fn line(&self) -> String {
        let pairs: Vec<String> =
            self.pairs().map(|(field, name)| format!("\"{field}\":{}", quoted(name))).collect();
        format!("{{\"fields\":{{{}}}}}", pairs.join(","))
    }

    /// Adds the names in a header line (see [`Names::line`]). Returns what follows them, if it is one.
    pub(crate) fn add_line<'a>(&mut self, line: &'a str) -> Option<&'a str> {
        let names = fields_line(line).and_then(|_| Names::parse(line).ok())?;
        for (field, name) in names.pairs {
            // It was checked when the line was parsed.
            let _ = self.set(field, &name);
        }
        json::after_object(line)
    }

    /// What the log calls the field `server`, without the objects around it.
    pub(crate) fn server_field(&self) -> &str {
        let name = self.pairs().find(|(field, _)| *field == "server").map_or("server", |(_, name)| name);
        name.rsplit('.').next().unwrap_or(name)
    }

    /// A line whose events have the known names. `None` if it has no event.
    pub(crate) fn translate(&self, line: &str) -> Option<String> {
        let (mut rest, mut text) = (line, String::new());
        let mut has_event = false;
        loop {
            if let Some((before, event, after)) = self.event(rest) {
                text = text + before + &event;
                rest = after;
                has_event = true;
            } else if let Some(after) = json::after_object(rest) {
                text += &rest[..rest.len() - after.len()];
                rest = after;
            } else {
                return has_event.then(|| text + rest);
            }
        }
    }

    /// The first event, and what is around it.
    fn event<'a>(&self, line: &'a str) -> Option<(&'a str, String, &'a str)> {
        line.match_indices('{').take(4).find_map(|(start, _)| {
            let (before, object) = line.split_at(start);
            let mut last = None;
            let is_complete = json::fields(object, |_, value| last = Some(value));
            let server = self.pairs.iter().find(|(field, _)| *field == "server");
            let server =
                server.and_then(|(_, name)| at_path(object, name)).or_else(|| at_path(object, "server"));
            let is_event = is_complete && server.is_some();
            is_event.then(|| (before, self.renamed(object), json::rest(object, last.unwrap_or(object))))
        })
    }

    fn renamed(&self, event: &str) -> String {
        let (mut fields, mut args, mut reply) = (Vec::new(), String::new(), String::new());
        json::written_fields(event, |_, name, value| {
            if !self.pairs.iter().any(|(_, other)| is_same(other, name)) {
                fields.push((name, value));
            }
        });
        // Of two fields with the same name, the last one counts.
        for (field, name) in &self.pairs {
            let Some(value) = at_path(event, name) else { continue };
            let inner = match field.split_once('.') {
                Some(("args", field)) => Some((&mut args, field)),
                Some((_, field)) => Some((&mut reply, field)),
                None => None,
            };
            match inner {
                Some((object, field)) => drop(write!(object, ",\"{field}\":{value}")),
                None => fields.push((field, value)),
            }
        }
        let mut text = String::new();
        for (name, value) in &fields {
            match (self.value(name, value), *name) {
                (Some("change"), _) => {}
                (Some(value), _) => drop(write!(text, ",\"{name}\":\"{value}\"")),
                (None, name) => drop(write!(text, ",\"{name}\":{value}")),
            }
        }
        for (field, added) in [("args", args), ("reply", reply)] {
            if !added.is_empty() {
                let old = fields.iter().rev().find(|(name, _)| is_same(name, field));
                let old = old.and_then(|(_, value)| value.strip_prefix('{')?.strip_suffix('}')).unwrap_or("");
                let all = if old.trim().is_empty() { &added[1..] } else { &format!("{old}{added}") };
                let _ = write!(text, ",\"{field}\":{{{all}}}");
            }
        }
        format!("{{{}}}", text.get(1..).unwrap_or_default())
    }

    /// What a value of `event` or `state` means, if it has another name.
    fn value(&self, field: &str, value: &str) -> Option<&'static str> {
        let meanings = match field {
            _ if is_same(field, "state") => ["follower", "candidate", "leader", "", ""],
            _ if is_same(field, "event") => {
                ["start", "RequestVote", "AppendEntries", "InstallSnapshot", "change"]
            }
            _ => return None,
        };
        let value = json::text(value)?;
        let found = self.pairs.iter().find(|(meaning, name)| meanings.contains(meaning) && *name == value);
        found.map(|(meaning, _)| *meaning)
    }
}

/// The object with the names in a line that has nothing else.
fn fields_line(line: &str) -> Option<&str> {
    let (mut fields, mut count) = (None, 0);
    // Most lines are events, which should cost nothing.
    let is_complete = line.strip_prefix('{')?.trim_start().starts_with("\"fields\"")
        && json::fields(line, |name, value| {
            count += 1;
            fields = Some(value).filter(|value| name == "fields" && value.starts_with('{'));
        });
    fields.filter(|_| is_complete && count == 1)
}

/// The value with this name, or inside nested objects if the name has dots.
fn at_path<'a>(object: &'a str, path: &str) -> Option<&'a str> {
    let (first, rest) = path.split_once('.').unwrap_or((path, ""));
    let (mut whole, mut inner) = (None, None);
    json::written_fields(object, |_, name, value| {
        if is_same(name, path) {
            whole = Some(value);
        } else if is_same(name, first) && value.starts_with('{') {
            inner = at_path(value, rest);
        }
    });
    whole.or(inner)
}

/// Whether two names differ only in their case and in `_`, `-` and spaces.
pub(crate) fn is_same(one: &str, other: &str) -> bool {
    let folded = |name: &str| -> String {
        name.chars().filter(|c| !"_- ".contains(*c)).flat_map(char::to_lowercase).collect()
    };
    !one.is_empty() && folded(one) == folded(other)
}

/// A text as JSON.
fn quoted(text: &str) -> String {
    let mut quoted = String::from("\"");
    for c in text.chars() {
        match c {
            '"' | '\\' => quoted.extend(['\\', c]),
            _ if c < ' ' => drop(write!(quoted, "\\u{:04x}", u32::from(c))),
            _ => quoted.push(c),
        }
    }
    quoted + "\""
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(names: &str, line: &str, expected: &str) {
        let names = Names::parse(names).expect("the names are valid");
        assert_eq!(names.translate(line).as_deref(), Some(expected));
    }

    #[test]
    fn events_get_the_known_names() {
        check(
            "server=node,currentTerm=epoch",
            r#"12:00 {"node":1,"epoch":3,"x":{}}{"node":2} ok"#,
            r#"12:00 {"x":{},"server":1,"currentTerm":3}{"server":2} ok"#,
        );
        check("server=raft.id", r#"{"raft":{"id":"a"}}"#, r#"{"raft":{"id":"a"},"server":"a"}"#);
        check("server=raft.id", r#"{"raft.id":"a"}"#, r#"{"server":"a"}"#);
    }

    #[test]
    fn the_arguments_of_an_rpc_can_be_anywhere_in_the_event() {
        check(
            "args.term=t,args.candidateId=args.me,reply.voteGranted=ok",
            r#"{"server":1,"event":"RequestVote","t":2,"args":{"me":3},"ok":true}"#,
            r#"{"server":1,"event":"RequestVote","args":{"me":3},"args":{"me":3,"term":2,"candidateId":3},"reply":{"voteGranted":true}}"#,
        );
    }

    #[test]
    fn values_can_have_other_names_too() {
        check(
            "state=role,leader=2,RequestVote=vote,change=tick",
            r#"{"server":1,"role":2,"event":"vote"}{"server":2,"role":1,"event":"tick"}"#,
            r#"{"server":1,"event":"RequestVote","state":"leader"}{"server":2,"state":1}"#,
        );
    }

    #[test]
    fn an_unknown_field_is_a_problem() {
        let problem = Names::parse("sever=node").expect_err("it is unknown");
        assert!(problem.starts_with("“sever” isn't a known field. Known are server, time, "), "{problem}");
        assert!(Names::parse("server").is_err() && Names::parse(r#"{"fields":{"server":1}}"#).is_ok());
    }
}
