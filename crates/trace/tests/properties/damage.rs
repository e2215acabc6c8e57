//! Takes away what a log may lack: lines, fields, files or the beginning. It also repeats lines and makes times coarse.

use std::collections::BTreeMap;

use raft::Dice;

type Damage = fn(&mut Vec<String>, &mut Dice);

/// Each kind of damage.
pub(crate) const KINDS: [(&str, Damage); 8] = [
    ("without some lines", without_lines),
    ("without one or two lines", without_few_lines),
    ("without its beginning", without_beginning),
    ("without its end", without_end),
    ("without a file", without_file),
    ("without some fields", without_fields),
    ("with repeated lines", with_repeated_lines),
    ("with coarse times", with_coarse_times),
];

/// Takes away a few things, and tells which.
pub(crate) fn some(lines: &mut Vec<String>, dice: &mut Dice) -> Vec<&'static str> {
    let mut whats = Vec::new();
    if dice.below(4) == 0 {
        without_kind(lines, dice);
        whats.push("without a kind of event");
    }
    for _ in 0..=dice.below(2) {
        let (what, damage) = KINDS[dice.below(KINDS.len() as u64) as usize];
        if 1 < lines.len() {
            damage(lines, dice);
            whats.push(what);
        }
    }
    whats
}

fn without_lines(lines: &mut Vec<String>, dice: &mut Dice) {
    let share = 1 + dice.below(60);
    lines.retain(|_| share <= dice.below(100));
}

fn without_few_lines(lines: &mut Vec<String>, dice: &mut Dice) {
    let first = dice.below(lines.len() as u64) as usize;
    lines.remove(first);
    // Often, lines that belong together are near each other.
    if dice.below(2) == 0 && !lines.is_empty() {
        let second = (first + dice.below(12) as usize).min(lines.len() - 1);
        lines.remove(second);
    }
}

fn without_beginning(lines: &mut Vec<String>, dice: &mut Dice) {
    let count = dice.below(lines.len() as u64) as usize;
    lines.drain(..count);
}

fn without_end(lines: &mut Vec<String>, dice: &mut Dice) {
    lines.truncate(1 + dice.below(lines.len() as u64) as usize);
}

/// Each server may have written a file of its own.
fn without_file(lines: &mut Vec<String>, dice: &mut Dice) {
    for _ in 0..=dice.below(2) {
        let server = format!("{{\"server\":{},", 1 + dice.below(5));
        lines.retain(|line| !line.starts_with(&server));
    }
}

/// A program that doesn't call the logging function everywhere. The numbers don't show that.
fn without_kind(lines: &mut Vec<String>, dice: &mut Dice) {
    const KINDS: [&[&str]; 6] = [
        &["\"RequestVote\""],
        &["\"AppendEntries\""],
        &["\"from\":"],
        &["\"AppendEntries\"", "\"from\":"],
        &["\"entries\":[]"],
        &["\"start\""],
    ];
    let kind = KINDS[dice.below(KINDS.len() as u64) as usize];
    lines.retain(|line| !kind.iter().all(|part| line.contains(part)));
    let mut last = BTreeMap::new();
    for line in lines {
        let Some((start, rest)) = line.split_once(",\"number\":") else { continue };
        let end = rest.find([',', '}']).expect("the object ends");
        let count = last.entry(start.split(',').next().expect("the server").to_owned()).or_insert(0);
        *count += 1;
        *line = format!("{start},\"number\":{count}{}", &rest[end..]);
    }
}

/// A program that doesn't log a field, or not with every event.
#[expect(clippy::ptr_arg, reason = "it is a kind of damage")]
fn without_fields(lines: &mut Vec<String>, dice: &mut Dice) {
    const FIELDS: [&str; 19] = [
        "state",
        "currentTerm",
        "votedFor",
        "log",
        "commitIndex",
        "reply",
        "from",
        "event",
        "time",
        "entries",
        "leaderCommit",
        "prevLogIndex",
        "prevLogTerm",
        "lastLogIndex",
        "lastLogTerm",
        "term",
        "logStart",
        "members",
        "number",
    ];
    for _ in 0..=dice.below(3) {
        let field = FIELDS[dice.below(FIELDS.len() as u64) as usize];
        // A program that never logs the members has always the same ones (docs/trace.md).
        let always = field != "members" && dice.below(2) == 0;
        for line in lines.iter_mut() {
            if always || dice.below(3) == 0 {
                *line = without_field(line, field);
            }
        }
    }
}

pub(crate) fn without_field(line: &str, field: &str) -> String {
    let mut line = line.to_owned();
    while let Some(start) = line.find(&format!(",\"{field}\":")) {
        let value = start + field.len() + 4;
        let mut depth = 0;
        let end = line[value..].find(|letter| {
            match letter {
                '[' | '{' => depth += 1,
                ']' | '}' => depth -= 1,
                _ => {}
            }
            depth < 0 || depth == 0 && letter == ','
        });
        line.replace_range(start..value + end.expect("the object ends"), "");
    }
    line
}

/// Some collectors deliver a line twice.
fn with_repeated_lines(lines: &mut Vec<String>, dice: &mut Dice) {
    for _ in 0..1 + dice.below(30) {
        let place = dice.below(lines.len() as u64) as usize;
        lines.insert(place, lines[place].clone());
    }
}

#[expect(clippy::ptr_arg, reason = "it is a kind of damage")]
fn with_coarse_times(lines: &mut Vec<String>, dice: &mut Dice) {
    let step = [1, 10, 100, 1_000][dice.below(4) as usize];
    for line in lines.iter_mut() {
        let Some((start, rest)) = line.split_once("\"time\":") else { continue };
        let end = rest.find(',').expect("more fields follow");
        let millis: u64 = rest[..end].split('.').next().and_then(|text| text.parse().ok()).expect("a time");
        *line = format!("{start}\"time\":{}{}", millis / step * step, &rest[end..]);
    }
}
