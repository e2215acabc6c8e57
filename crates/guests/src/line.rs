//! The lines that servers read and write (`docs/own-raft.md`).

use raft::{Body, ClientId, Message, ServerId, Term, Time};
use serde_json::{Map, Value, json};
use sim::{Answer, Key, Operation, Packet};

use crate::names::{self, name};

/// The keys that clients use, the last one after the repair. Maelstrom's are numbers.
const KEYS: [&str; 4] = ["x", "y", "z", "healed"];

/// What Maelstrom runs beside the servers.
const SERVICES: [&str; 4] = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"];

/// A line that a server has written.
#[derive(Clone, Debug)]
pub(crate) enum GuestLine {
    /// It sends a message to a server.
    Message {
        to: ServerId,
        text: String,
        /// What the sender calls itself, if this is a request of Raft.
        caller: Option<String>,
    },
    /// It answers a client.
    Answer { client: ClientId, request: u64, answer: Answer },
    /// It saves its state. It does nothing else until that is done.
    Disk(String),
    /// It has nothing more to do before this time by its own clock.
    Wait(Time),
    /// Something that the user should read.
    Note(String),
    /// An event that can go into the log as it is: see [`Programs::logs_plainly`](crate::Programs::logs_plainly).
    Event(String),
    /// Anything else: its log.
    Log(String),
}

impl GuestLine {
    /// Like [`GuestLine::read`], but it needs no JSON parser for the four most frequent kinds of lines.
    pub(crate) fn read_plain(line: String) -> GuestLine {
        let between = |start, end| line.strip_prefix(start)?.split_once(end)?.0.parse::<u64>().ok();
        if line.starts_with("{\"server\":") {
            GuestLine::Event(line)
        } else if let Some(wait) = between("{\"wait\":", '}') {
            GuestLine::Wait(Time::from_micros(wait))
        } else if let Some(to @ 1..=9) = between("{\"dest\":\"n", '"') {
            GuestLine::Message { to: ServerId::new(to as u8), text: line, caller: None }
        } else if let Some(disk) = between("{\"disk\":\"", '"') {
            GuestLine::Disk(disk.to_string())
        } else {
            GuestLine::read(line)
        }
    }

    pub(crate) fn read(line: String) -> GuestLine {
        let Ok(Value::Object(fields)) = serde_json::from_str(&line) else { return GuestLine::Log(line) };
        if let Some(wait) = fields.get("wait").and_then(Value::as_u64) {
            return GuestLine::Wait(Time::from_micros(wait));
        }
        if let Some(Value::String(disk)) = fields.get("disk") {
            return GuestLine::Disk(disk.clone());
        }
        if let (1, Some(Value::String(note))) = (fields.len(), fields.get("note")) {
            return GuestLine::Note(note.clone());
        }
        let (Some(Value::String(to)), Some(Value::Object(body))) = (fields.get("dest"), fields.get("body"))
        else {
            return GuestLine::Log(line);
        };
        let number = to.get(1..).and_then(|number| number.parse::<u32>().ok());
        match (to.as_bytes().first(), number) {
            (Some(b'n'), Some(number @ 1..=9)) => GuestLine::Message {
                to: ServerId::new(number as u8),
                caller: names::caller(body),
                text: line,
            },
            (Some(b'c'), Some(client)) => match answer(body) {
                Some((request, answer)) => GuestLine::Answer { client: ClientId(client), request, answer },
                None => GuestLine::Log(line),
            },
            _ if SERVICES.contains(&&**to) => GuestLine::Note(format!(
                "Your program sends messages to Maelstrom's service {to}. There are no services here, so it gets no answer."
            )),
            _ => GuestLine::Log(line),
        }
    }
}

/// Parses the answer to a client's request. The answer to `init` gives `None`.
fn answer(body: &Map<String, Value>) -> Option<(u64, Answer)> {
    let request = body.get("in_reply_to")?.as_u64()?;
    let answer = match body.get("type")?.as_str()? {
        "read_ok" => Answer::Done { value: body.get("value").and_then(Value::as_i64) },
        "write_ok" | "cas_ok" => Answer::Accepted,
        "error" => match body.get("code").and_then(Value::as_i64) {
            // There is no such key.
            Some(20) => Answer::Done { value: None },
            // The key has another value, or the server doesn't know this kind of request.
            Some(10 | 22) => Answer::Refused,
            // Maelstrom's other definite errors: the request has had no effect.
            Some(1 | 11 | 12 | 14 | 21 | 30) => Answer::NotLeader { leader: None },
            // The others leave open whether it has had one.
            _ => return None,
        },
        _ => return None,
    };
    Some((request, answer))
}

/// A placeholder packet for a message between servers. The payload stays outside the simulated world.
pub(crate) fn placeholder_packet(from: ServerId, to: ServerId) -> Packet {
    Packet::Raft(Message { from, to, term: Term::ZERO, body: Body::TimeoutNow })
}

/// The first line for a server: Maelstrom's `init`, with the time, a seed and the content of its disk.
pub(crate) fn init(server: ServerId, servers: u8, now: Time, seed: u64, disk: &str) -> String {
    let names: Vec<String> = (1..=servers).map(|number| name(ServerId::new(number))).collect();
    let body = json!({ "type": "init", "msg_id": 0, "node_id": name(server), "node_ids": names });
    // Many languages have no integers above 2^53.
    let (now, seed) = (now.as_micros(), seed % (1 << 53));
    // In this order, adapters need no JSON parser.
    let (to, disk) = (json!(name(server)), json!(disk));
    format!("{{\"src\":\"c0\",\"dest\":{to},\"body\":{body},\"now\":{now},\"seed\":{seed},\"disk\":{disk}}}")
}

/// The line for a server that knows simulated time: what time it is, and the message that arrives, if any.
pub(crate) fn event(now: Time, message: Option<&str>) -> String {
    let now = now.as_micros();
    message.map_or_else(
        || format!("{{\"now\":{now}}}"),
        |message| format!("{{\"now\":{now},\"message\":{message}}}"),
    )
}

/// The time and the message in a line that [`event`] has written.
pub(crate) fn parts_of_event(line: &str) -> Option<(Time, Option<&str>)> {
    let fields = line.strip_prefix("{\"now\":")?.strip_suffix('}')?;
    let (now, message) =
        fields.split_once(",\"message\":").map_or((fields, None), |(now, text)| (now, Some(text)));
    Some((Time::from_micros(now.parse().ok()?), message))
}

/// A number in the body of a message, such as `msg_id`.
pub(crate) fn number(message: &str, field: &str) -> Option<u64> {
    serde_json::from_str::<Value>(message).ok()?["body"][field].as_u64()
}

/// A client's request as a message, with its `msg_id`. In a session, each attempt has the same `serial`.
pub(crate) fn request(
    client: ClientId,
    to: ServerId,
    id: u64,
    serial: Option<u64>,
    operation: Operation,
) -> String {
    let number = |key: Key| KEYS.iter().position(|name| *name == key.name()).unwrap_or_default();
    let mut body = match operation {
        Operation::Get { key } => json!({ "type": "read", "msg_id": id, "key": number(key) }),
        Operation::Set { key, value } | Operation::Add { key, by: value } => {
            json!({ "type": "write", "msg_id": id, "key": number(key), "value": value })
        }
        Operation::Swap { key, expected, value } => {
            json!({ "type": "cas", "msg_id": id, "key": number(key), "from": expected, "to": value })
        }
    };
    if let Some(serial) = serial {
        body["serial"] = serial.into();
        if matches!(operation, Operation::Add { .. }) {
            body["type"] = "add".into();
        }
    }
    json!({ "src": format!("c{}", client.0), "dest": name(to), "body": body }).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(line: &str, expected: &str) {
        assert_eq!(format!("{:?}", GuestLine::read(line.to_owned())), expected);
    }

    #[test]
    fn a_plain_line_means_the_same_without_a_parser() {
        for line in [
            r#"{"wait":1500}"#,
            r#"{"wait":1.5}"#,
            r#"{"dest":"n2","body":{"is":7}}"#,
            r#"{"dest":"n0","body":{"is":7}}"#,
            r#"{"disk":"3"}"#,
        ] {
            check(line, &format!("{:?}", GuestLine::read_plain(line.to_owned())));
        }
    }

    #[test]
    fn a_line_is_a_message_an_answer_a_write_a_wait_or_a_part_of_the_log() {
        let message = r#"{"src":"n1","dest":"n2","body":{"type":"append_entries"}}"#;
        check(message, &format!("Message {{ to: S2, text: {message:?}, caller: None }}"));
        check(
            r#"{"src":"n1","dest":"c3","body":{"type":"read_ok","value":5,"in_reply_to":7}}"#,
            "Answer { client: ClientId(3), request: 7, answer: Done { value: Some(5) } }",
        );
        check(
            r#"{"src":"n1","dest":"c3","body":{"type":"error","code":11,"in_reply_to":7}}"#,
            "Answer { client: ClientId(3), request: 7, answer: NotLeader { leader: None } }",
        );
        for code in ["0", "13", "99", "1000", "null"] {
            let error = format!(
                r#"{{"src":"n1","dest":"c3","body":{{"type":"error","code":{code},"in_reply_to":7}}}}"#
            );
            check(&error, &format!("Log({error:?})"));
        }
        check(r#"{"disk":"abc"}"#, "Disk(\"abc\")");
        check(r#"{"note":"Hello"}"#, "Note(\"Hello\")");
        check(r#"{"wait":1500}"#, "Wait(@1500us)");
        for log in
            ["ready", "{}", r#"{"server":1}"#, r#"{"dest":"n0","body":{}}"#, r#"{"dest":"c1","body":{}}"#]
        {
            check(log, &format!("Log({log:?})"));
        }
    }
}
