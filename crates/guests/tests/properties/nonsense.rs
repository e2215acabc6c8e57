//! Programs that talk nonsense. Each is a correct one whose lines are spoiled, so that the nonsense meets a cluster in any state.

use guests::Programs;
use raft::{Dice, ServerId, Time};
use serde_json::{Value, json};

use crate::students::{Habits, Students};

/// Values that fit nowhere, or only in another place.
const ABSURD: &str = r#"[0, 1, 2, 3, 7, 10, -1, -2, 255, 65536, 200001, 4294967295, 4294967296, 9007199254740993,
    1152921504606846975, 9223372036854775807, -9223372036854775808, 18446744073709551615, 1e300, 0.5, true, false, null,
    "", "-1", "n1", "n2", "n9", "n0", "c1", "ä\u0000\n", "leader", "candidate", "follower", "start", "RequestVote",
    "AppendEntries", "InstallSnapshot", [], [[]], [null], [0, 0, 0], [9, 1, 5], [1152921504606846975], ["n1"],
    [["n1", "n2"], ["n3"]], {}, {"term": 1}, {"name": "Ready"}]"#;

/// Fields that mean something somewhere.
const FIELDS: [&str; 20] = [
    "server",
    "event",
    "from",
    "to",
    "log",
    "logStart",
    "commands",
    "members",
    "commitIndex",
    "currentTerm",
    "votedFor",
    "state",
    "run",
    "servers",
    "done",
    "client",
    "group",
    "preVote",
    "entries",
    "fields",
];

/// Lines that are no JSON, or only look like a part of the protocol.
const GARBAGE: [&str; 8] = [
    "",
    "{",
    "\u{0}\u{1b}[31mä",
    r#"{"server":"#,
    r#"{"wait":"soon"}"#,
    r#"{"disk":7}"#,
    r#"{"dest":"ä","body":{}}"#,
    "=== RUN   TestFigure8",
];

/// A run takes a few thousand turns.
const MAX_TURNS: u64 = 500_000;

/// The servers of a cluster.
pub(crate) struct FuzzedPrograms {
    students: Students,
    dice: Dice,
    absurd: Vec<Value>,
    /// One line in so many is spoiled.
    rarity: u64,
    /// Whether they answer clients at random. That ends most runs early.
    answers_anybody: bool,
    /// The turns of all servers so far.
    pub(crate) turns: u64,
}

impl FuzzedPrograms {
    pub(crate) fn new(seed: u64) -> FuzzedPrograms {
        let mut dice = Dice::keyed(seed, &[4]);
        FuzzedPrograms {
            students: Students::new(Habits::new(seed)),
            absurd: serde_json::from_str(ABSURD).expect("it is a list"),
            rarity: [2, 10, 50, 300][dice.below(4) as usize],
            answers_anybody: dice.below(5) == 0,
            turns: 0,
            dice,
        }
    }

    fn any<'a, T>(dice: &mut Dice, list: &'a [T]) -> &'a T {
        &list[dice.below(list.len() as u64) as usize]
    }

    /// Changes, adds or removes something, somewhere in a value.
    fn corrupt(&mut self, value: &mut Value) {
        let absurd = FuzzedPrograms::any(&mut self.dice, &self.absurd).clone();
        let (how, place) = (self.dice.below(8), self.dice.below(1 << 16) as usize);
        match value {
            Value::Object(fields) if how == 0 => {
                fields.insert((*FuzzedPrograms::any(&mut self.dice, &FIELDS)).to_owned(), absurd);
            }
            Value::Object(fields) if !fields.is_empty() => {
                let name = fields.keys().nth(place % fields.len()).expect("it has so many").clone();
                match how {
                    1 => drop(fields.remove(&name)),
                    2 => fields[&name] = absurd,
                    _ => self.corrupt(&mut fields[&name]),
                }
            }
            Value::Array(items) if 2 < how && !items.is_empty() => {
                let place = place % items.len();
                self.corrupt(&mut items[place]);
            }
            Value::Number(number) if how < 3 => {
                *value = number.as_i64().unwrap_or_default().saturating_add(how as i64 * 2 - 1).into();
            }
            _ => *value = absurd,
        }
    }

    /// What a program writes instead of a line.
    fn instead(&mut self, line: String) -> Vec<String> {
        let Ok(mut value @ Value::Object(_)) = serde_json::from_str(&line) else { return vec![line] };
        // The program must be able to read its disk again.
        if self.dice.below(self.rarity) != 0 || value.get("disk").is_some() {
            return vec![line];
        }
        match self.dice.below(10) {
            0 => vec![(*FuzzedPrograms::any(&mut self.dice, &GARBAGE)).to_owned(), line],
            1 => vec![line.chars().take(self.dice.below(line.len() as u64) as usize).collect(), line],
            2 if self.answers_anybody => {
                let kind = FuzzedPrograms::any(&mut self.dice, &["read_ok", "write_ok", "cas_ok", "error"]);
                let body = json!({ "type": kind, "in_reply_to": self.dice.below(4), "value": 1, "code": 11 });
                let mut answer = json!({ "dest": format!("c{}", self.dice.below(12)), "body": body });
                self.corrupt(&mut answer);
                vec![answer.to_string(), line]
            }
            _ => {
                let to_server = value["dest"].as_str().is_some_and(|to| to.starts_with('n'));
                let is_answer = value.get("dest").is_some() && !to_server;
                if is_answer && !self.answers_anybody {
                    return vec![line];
                }
                self.corrupt(&mut value);
                if to_server && let Some(Value::Object(body)) = value.get_mut("body") {
                    body.insert("spoiled".to_owned(), true.into());
                }
                // Some programs write both.
                let both = to_server || self.dice.below(4) == 0;
                [value.to_string()].into_iter().chain(both.then_some(line)).collect()
            }
        }
    }
}

impl Programs for FuzzedPrograms {
    fn start(&mut self, server: ServerId, first: &str) -> Result<bool, String> {
        self.students.start(server, first)
    }

    fn tell(&mut self, server: ServerId, line: &str) -> Result<Vec<String>, String> {
        self.turns += 1;
        assert!(self.turns < MAX_TURNS, "the run doesn't end");
        // The nonsense is for us. A student only gets the time.
        let time = line.split_once(",\"message\"").filter(|_| line.contains("\"spoiled\""));
        let line = time.map_or_else(|| line.to_owned(), |(time, _)| format!("{time}}}"));
        let lines = self.students.tell(server, &line)?;
        Ok(lines.into_iter().flat_map(|line| self.instead(line)).collect())
    }

    fn stop(&mut self, server: ServerId) {
        self.students.stop(server);
    }

    fn hear(&mut self, _: Time) -> Option<(Time, ServerId, Result<String, String>)> {
        None
    }
}
