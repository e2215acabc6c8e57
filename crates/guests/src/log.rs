//! Collects what the servers log, and what happens around them, as a trace (`docs/trace.md`).

use std::fmt::Write;

use raft::{ClientId, ServerId, Time};
use scenario::Instruction;
use serde_json::{Map, Value, json};
use sim::{Action, Answer, ClusterAction, EventKind};

use crate::names::{self, GuestNames};
use crate::roles::Roles;

/// The log of a run.
#[derive(Clone, Debug, Default)]
pub(crate) struct GuestLog {
    /// The lines, each with its time and the server that has written it.
    lines: Vec<(Time, Option<ServerId>, Map<String, Value>)>,
    /// The lines of servers that log plainly, each after those of `lines` that came before it.
    plain: String,
    /// What the servers call each other in their logs.
    pub(crate) names: GuestNames,
    pub(crate) roles: Roles,
    /// The number of events that the servers have logged.
    events: u64,
    /// When the first event was logged.
    began: Time,
    /// Events that only follow from the messages, for servers that log nothing.
    inferred: String,
    /// The number of events that can't be read. They keep their numbers, so the log doesn't claim to be complete.
    damaged: u64,
    /// What is wrong with the first line that looks like an event, but is none.
    pub(crate) parse_error: Option<String>,
}

impl GuestLog {
    /// Adds a line that a server has written. Its clock may be wrong, but the order of the lines is right.
    pub(crate) fn add_line(&mut self, now: Time, server: ServerId, line: &str) {
        let Some(mut event) = event(line) else { return self.skip(server, line) };
        event.retain(|key, _| !["time", "number"].iter().any(|own| key.eq_ignore_ascii_case(own)));
        if !self.has_events() {
            self.began = now;
        }
        self.events += 1;
        event.insert("number".to_owned(), (self.events + self.damaged).into());
        self.names.note_logged(server, &event);
        self.roles.note_event(server, &event);
        self.lines.push((now, Some(server), event));
    }

    /// Adds an event that needs nothing but its time and its number.
    pub(crate) fn add_plain(&mut self, now: Time, event: &str) {
        if !self.has_events() {
            self.began = now;
        }
        self.events += 1;
        self.plain.extend(self.lines.drain(..).map(|(at, _, line)| timed(at, line)));
        let (micros, number) = (now.as_micros(), self.events);
        let _ = write!(
            self.plain,
            "{{\"time\":\"{}.{:03}\",\"number\":{number},",
            micros / 1_000,
            micros % 1_000
        );
        self.plain.extend([&event[1..], "\n"]);
    }

    /// Notes a line without an event, if it seems to be meant as one.
    fn skip(&mut self, server: ServerId, line: &str) {
        let plain = line.replace('\'', "\"").replace('_', "").to_lowercase();
        if !plain.contains("\"currentterm\":") {
            return;
        }
        let has_server = plain.contains("\"server\":");
        self.damaged += u64::from(has_server);
        let why = if has_server { "isn't valid JSON" } else { "has no field “server”" };
        let start: String = line.chars().take(80).collect();
        self.parse_error.get_or_insert_with(|| format!("{server} logs an event that {why}: {start}"));
    }

    /// Adds that a server starts.
    pub(crate) fn add_start(&mut self, now: Time, server: ServerId) {
        if let Value::Object(event) = json!({ "server": server.to_string(), "event": "start" }) {
            self.inferred += &timed(now, event);
        }
    }

    /// Adds what the messages tell: a server has replied to a request of another one.
    pub(crate) fn add_reply(
        &mut self,
        now: Time,
        server: ServerId,
        caller: ServerId,
        request: &str,
        reply: &str,
    ) {
        let body = |text: &str| serde_json::from_str::<Value>(text).map(|mut message| message["body"].take());
        let (Ok(mut request), Ok(reply)) = (body(request), body(reply)) else { return };
        names::set_caller(&mut request, caller);
        let event = json!({ "server": server.to_string(), "event": request["type"], "args": request, "reply": reply });
        if let Value::Object(event) = event {
            self.inferred += &timed(now, event);
        }
    }

    /// Adds a fault, or a client's call or answer.
    pub(crate) fn add_world_event(&mut self, now: Time, kind: &EventKind) {
        let client = |client: u32, serial: u64, done: String| json!({ "client": client, "number": serial, "done": done });
        let mut line = match kind {
            EventKind::Acted(Action::Cluster(ClusterAction::Request { .. })) => return,
            EventKind::Acted(action) => json!({ "done": Instruction::from(action).to_string() }),
            EventKind::Called { client: who, serial, operation }
            | EventKind::GaveUp { client: who, serial, operation }
            | EventKind::Returned { client: who, serial, operation, .. } => {
                client(who.0, *serial, operation.to_string())
            }
            _ => return,
        };
        match kind {
            EventKind::GaveUp { .. } => line["answer"] = "none".into(),
            EventKind::Returned { answer: Answer::Accepted, .. } => line["answer"] = true.into(),
            EventKind::Returned { answer: Answer::Refused, .. } => line["answer"] = false.into(),
            EventKind::Returned { answer: Answer::Done { value }, .. } => line["answer"] = json!(value),
            _ => {}
        }
        if let Value::Object(line) = line {
            self.inferred += &timed(now, line.clone());
            self.lines.push((now, None, line));
        }
    }

    /// Adds that a client sends a request, for the first time or again. The reader of traces skips this line.
    pub(crate) fn add_attempt(&mut self, now: Time, client: ClientId, serial: u64, to: ServerId) {
        if let Value::Object(line) = json!({ "client": client.0, "number": serial, "asks": to.number() }) {
            self.lines.push((now, None, line));
        }
    }

    /// Whether the servers log what they do.
    pub(crate) fn has_events(&self) -> bool {
        0 < self.events
    }

    /// When the log begins.
    pub(crate) fn began(&self) -> Time {
        self.began
    }

    /// The whole log as a run with this name.
    pub(crate) fn finish(&self, run: &str, servers: u8) -> String {
        let mut text = format!("{}\n", json!({ "run": run, "servers": servers }));
        if !self.has_events() {
            return text + &self.inferred;
        }
        text += &self.plain;
        for (at, server, mut line) in self.lines.iter().cloned() {
            if let Some(server) = server {
                self.names.unify(server, &mut line);
            }
            text += &timed(at, line);
        }
        text
    }
}

/// The event in a line. As in a file, there may be text around it.
fn event(line: &str) -> Option<Map<String, Value>> {
    line.match_indices('{').take(4).find_map(|(start, _)| {
        let mut objects =
            serde_json::Deserializer::from_str(&line[start..]).into_iter::<Map<String, Value>>();
        objects.next()?.ok().filter(|event| event.keys().any(|key| key.eq_ignore_ascii_case("server")))
    })
}

/// A line with its time.
fn timed(now: Time, mut line: Map<String, Value>) -> String {
    line.insert("time".to_owned(), millis(now).into());
    Value::Object(line).to_string() + "\n"
}

/// The reader takes milliseconds, and writing them as a text keeps them exact.
fn millis(time: Time) -> String {
    format!("{}.{:03}", time.as_micros() / 1_000, time.as_micros() % 1_000)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn plain_events_keep_their_place_among_the_faults() {
        let mut log = GuestLog::default();
        let crash = EventKind::Acted(Action::Server(ServerId::new(1), sim::ServerAction::Crash));
        for _ in 0..2 {
            log.add_plain(Time::from_micros(1_500), r#"{"server":1}"#);
            log.add_world_event(Time::from_micros(1_500), &crash);
        }
        let expected = r#"{"run":"a","servers":1}
{"time":"1.500","number":1,"server":1}
{"done":"crash S1","time":"1.500"}
{"time":"1.500","number":2,"server":1}
{"done":"crash S1","time":"1.500"}
"#;
        assert_eq!(log.finish("a", 1), expected);
    }

    #[test]
    fn an_event_that_cannot_be_read_is_named_and_leaves_a_gap() {
        let (mut log, server) = (GuestLog::default(), ServerId::new(1));
        for line in [
            "[{n1}] {\"server\":0,\"currentTerm\":1} (end)",
            "debug: {'term': 1}",
            "{'server': 0, 'current_term': 2}",
            "{\"server\":0}",
        ] {
            log.add_line(Time::ZERO, server, line);
        }
        let why = "S1 logs an event that isn't valid JSON: {'server': 0, 'current_term': 2}";
        assert_eq!(log.parse_error.as_deref(), Some(why));
        let expected = r#"{"run":"a","servers":1}
{"currentTerm":1,"number":1,"server":"S1","time":"0.000"}
{"number":3,"server":"S1","time":"0.000"}
"#;
        assert_eq!(log.finish("a", 1), expected);
    }
}
