//! Gives servers the names that they have in real logs: an address that changes, or a number here and a name there.

use std::collections::BTreeMap;

use raft::Dice;

/// The fields whose value is a server.
const FIELDS: [&str; 6] = ["server", "from", "to", "votedFor", "candidateId", "leaderId"];

/// Replaces each number of a server. The function gets the field and the number.
fn renamed(line: &str, name: impl Fn(&str, &str) -> String) -> String {
    changed(line, &FIELDS, name)
}

/// Replaces the numbers in these fields.
fn changed(line: &str, fields: &[&str], name: impl Fn(&str, &str) -> String) -> String {
    let mut line = line.to_owned();
    for field in fields {
        let start = format!("\"{field}\":");
        let mut parts = line.split(&start);
        let mut text = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let digits = part.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(part.len());
            let (number, rest) = part.split_at(digits);
            text += &start;
            if !number.is_empty() {
                text += &name(field, number);
            }
            text += rest;
        }
        line = text;
    }
    line
}

/// Servers get a new port whenever they restart.
pub(crate) fn with_new_addresses(lines: &[String]) -> Vec<String> {
    let mut starts: BTreeMap<String, u32> = BTreeMap::new();
    let change = |line: &String| {
        if line.contains("\"event\":\"start\"") {
            let server = line.split("\"server\":").nth(1).and_then(|rest| rest.split(',').next());
            *starts.entry(server.unwrap_or_default().to_owned()).or_default() += 1;
        }
        renamed(line, |_, number| {
            format!("\"10.0.0.{number}:{}\"", 5_000 + starts.get(number).copied().unwrap_or(1))
        })
    };
    lines.iter().map(change).collect()
}

/// Some events have the name of their server, and the others its number.
pub(crate) fn with_mixed_names(lines: &[String], dice: &mut Dice) -> Vec<String> {
    let change = |line: &String| {
        let is_named = dice.below(3) == 0;
        renamed(line, |field, number| {
            if is_named && field == "server" { format!("\"node-{number}\"") } else { number.to_owned() }
        })
    };
    lines.iter().map(change).collect()
}

/// Servers log their own names, and call each other by number.
pub(crate) fn with_own_names(lines: &[String]) -> Vec<String> {
    const NAMES: [&str; 9] = ["alice", "bob", "carol", "dave", "erin", "frank", "grace", "heidi", "ivan"];
    let change = |field: &str, number: &str| {
        let place = number.parse::<usize>().ok().filter(|_| field == "server");
        place.map_or(number.to_owned(), |place| format!("\"{}\"", NAMES[place - 1]))
    };
    lines.iter().map(|line| renamed(line, change)).collect()
}

/// The first entry has index 0, and the one before it is -1.
pub(crate) fn with_indexes_from_0(lines: &[String]) -> Vec<String> {
    const INDEXES: [&str; 6] =
        ["lastLogIndex", "prevLogIndex", "leaderCommit", "commitIndex", "lastIncludedIndex", "logStart"];
    let change = |_: &str, number: &str| {
        let index: i64 = number.parse().expect("it has only digits");
        (index - 1).to_string()
    };
    lines.iter().map(|line| changed(line, &INDEXES, change)).collect()
}
