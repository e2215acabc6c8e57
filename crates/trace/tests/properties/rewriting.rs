//! Writes the same run down in other ways: behind a snapshot, with other names, and with several events in a line.

use std::collections::BTreeMap;

use raft::Dice;
use serde_json::{Value, json};

/// The fields whose value is a server, or a list of them.
const SERVERS: [&str; 7] = ["server", "from", "to", "votedFor", "candidateId", "leaderId", "members"];
const INDEXES: [&str; 6] =
    ["lastLogIndex", "prevLogIndex", "leaderCommit", "commitIndex", "lastIncludedIndex", "logStart"];
const TERMS: [&str; 6] = ["term", "currentTerm", "lastLogTerm", "prevLogTerm", "lastIncludedTerm", "log"];

/// Names for the servers 1 to 9. In most of them, the order differs from that of the numbers.
const NAMES: [&str; 7] = [
    "8 7 6 5 4 3 2 1 0",
    "erin carol alice bob frank dave ivan heidi grace",
    "S3 S1 S2 S6 S4 S5 S9 S8 S7",
    "10.0.0.9:70 10.0.0.10:70 10.0.0.2:70 10.0.1.2:70 10.0.0.2:71 10.0.0.1:70 10.0.0.3:70 10.0.0.4:70 10.0.0.5:70",
    "8e9e05c52164694d 91bc3c398fb3c146 fd422379fda50e48 ab12 1f6fd35e3327767a 4f2c c0ffee 12ab 9d",
    "-17 2041 -933 255 -4 77 1000000 -2 3",
    "db node-1 7 10.0.0.1 none eu_west_1 Zürich a.b x9y",
];

/// One way to write a run down.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Notation {
    /// How many entries of earlier terms a snapshot has replaced before the run.
    pub(crate) shift: u64,
    /// Whether each list begins with a dummy entry that has the term of the snapshot.
    pub(crate) has_dummy: bool,
    pub(crate) names: Option<&'static str>,
    pub(crate) events_per_line: usize,
}

impl Notation {
    pub(crate) const PLAIN: Notation =
        Notation { shift: 0, has_dummy: false, names: None, events_per_line: 1 };

    pub(crate) fn random(dice: &mut Dice) -> Notation {
        let shift = [0, 1, 40, 5_000_000_000][dice.below(4) as usize];
        Notation {
            shift,
            has_dummy: 0 < shift && dice.below(2) == 0,
            names: NAMES.get(dice.below(NAMES.len() as u64 + 1) as usize).copied(),
            events_per_line: [1, 2, 7, usize::MAX][dice.below(4) as usize],
        }
    }

    /// The text of a run, without its first `skipped` events.
    pub(crate) fn write(self, run: &[Value], skipped: usize) -> String {
        let mut events = run.to_vec();
        if 0 < self.shift {
            shift(&mut events, self.shift, self.has_dummy);
        }
        if self.names.is_some() {
            for event in &mut events {
                change(event, &SERVERS, &|server| json!(self.name(server)));
            }
        }
        let texts: Vec<String> = events[skipped..].iter().map(Value::to_string).collect();
        texts.chunks(self.events_per_line).map(|line| line.concat() + "\n").collect()
    }

    /// What a server is called, by its number in the run.
    pub(crate) fn name(self, server: u64) -> String {
        let name = self.names.and_then(|names| names.split(' ').nth(server as usize - 1));
        name.map_or(server.to_string(), str::to_owned)
    }
}

/// Lets the run begin after a snapshot with this many entries, the last of which has term 2.
fn shift(events: &mut [Value], entries: u64, has_dummy: bool) {
    const SNAPSHOT_TERM: u64 = 2;
    // The latest term that each server has had or accepted at each index.
    let mut terms = BTreeMap::new();
    for event in events {
        event["logStart"] = json!(event["logStart"].as_u64().unwrap_or(0));
        change(event, &INDEXES, &|index| json!(index + entries));
        change(event, &TERMS, &|term| json!(term + SNAPSHOT_TERM));
        let (server, start) = (number(&event["server"]), number(&event["logStart"]));
        let terms = terms.entry(server).or_insert_with(|| BTreeMap::from([(entries, json!(SNAPSHOT_TERM))]));
        let args = &event["args"];
        if args["lastIncludedIndex"] == start {
            terms.insert(start, args["lastIncludedTerm"].clone());
        }
        if let Some(sent) = args["entries"].as_array()
            && event["reply"]["success"] == true
        {
            terms.extend(
                (number(&args["prevLogIndex"]) + 1..).zip(sent.iter().map(|entry| entry["term"].clone())),
            );
        }
        let list = event["log"].as_array_mut().expect("it is a list");
        terms.extend((start + 1..).zip(list.iter().cloned()));
        if has_dummy {
            // Only a leader can append an entry and take a snapshot of it in one event.
            let dummy = terms.get(&start).unwrap_or(&event["currentTerm"]).clone();
            event["log"].as_array_mut().expect("it is a list").insert(0, dummy);
        }
    }
}

fn number(value: &Value) -> u64 {
    value.as_u64().expect("it is a number")
}

/// Replaces the numbers in these fields, at any depth.
fn change(value: &mut Value, fields: &[&str], new: &dyn Fn(u64) -> Value) {
    match value {
        Value::Object(object) => {
            for (name, value) in object {
                if fields.contains(&&**name) {
                    change_numbers(value, new)
                } else {
                    change(value, fields, new)
                }
            }
        }
        Value::Array(items) => items.iter_mut().for_each(|item| change(item, fields, new)),
        _ => {}
    }
}

fn change_numbers(value: &mut Value, new: &dyn Fn(u64) -> Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(|item| change_numbers(item, new)),
        Value::Number(_) => *value = new(number(value)),
        _ => {}
    }
}
