//! Converts the learner's *Write Raft* code between browser storage (see `www/write/storage/saved-code.js`) and the lines of a progress
//! file (see `docs/write-internals.md`).

use std::collections::BTreeSet;

use serde_json::{Map, Value};

use super::homework::is_same_student;

/// The key under which the browser stores a learner's Raft code. In homework, the key is followed by a space and the student's number.
const KEY: &str = "raft-playground write";
/// The prefix of each line of a progress file that holds a learner's Raft code.
pub(super) const PREFIX: &str = "write ";

/// Parses the JSON in which a learner's Raft code is stored, and returns the programming tasks by name. Invalid JSON yields no tasks.
pub(super) fn tasks(stored: &str) -> Map<String, Value> {
    // JavaScript writes an unpaired surrogate as an escape such as `\ud83d`, which `serde_json` rejects. Replace such escapes, so that the
    // learner doesn't lose all their saved code because of one broken character.
    let pieces: Vec<String> = stored.split(r"\\").map(|piece| piece.replace(r"\ud", r"\uf")).collect();
    match serde_json::from_str(&pieces.join(r"\\")) {
        Ok(Value::Object(tasks)) => tasks,
        _ => Map::new(),
    }
}

/// Converts the value that the browser stores under `key` to lines of a progress file. Returns an empty string if `key` isn't one of the
/// keys for a learner's Raft code, or if that code is the homework of a student other than `owner`.
pub(super) fn lines(key: &str, stored: &str, owner: Option<&str>) -> String {
    let Some(student) = key.strip_prefix(KEY).map(|rest| rest.strip_prefix(' ')) else {
        return String::new();
    };
    if student.is_some_and(|student| owner.is_none_or(|owner| !is_same_student(student, owner))) {
        return String::new();
    }
    let line = |(name, task): (String, Value)| {
        let kept = ["text", "savedAt", "solved", "others"].map(|field| (field, task[field].clone()));
        let fields = [("task", name.into()), ("for", student.into())].into_iter().chain(kept);
        let fields =
            fields.filter(|(_, value)| !value.is_null()).map(|(name, value)| (name.to_owned(), value));
        format!("{PREFIX}{}\n", Value::Object(fields.collect()))
    };
    tasks(stored).into_iter().map(line).collect()
}

/// Parses a line of a progress file, without its `PREFIX`. Returns the storage key, the name and the content of the programming task in
/// that line, or `None` if the line is damaged.
pub(super) fn read(line: &str) -> Option<(String, String, Value)> {
    let task = Value::Object(tasks(line));
    let key = task["for"].as_str().map_or(KEY.to_owned(), |student| format!("{KEY} {student}"));
    Some((key, task["task"].as_str()?.to_owned(), task))
}

/// Merges two copies of a programming task: `loaded` comes from a progress file, and `own` is stored in the browser. The most recently
/// saved version of the learner's code becomes the current one, and all others are kept as earlier versions. Returns how many versions were
/// new to `own`.
pub(super) fn merge(own: &mut Value, loaded: &Value) -> usize {
    if !own.is_object() {
        *own = Map::new().into();
    }
    let before = own.clone();
    let [newer, older] = if rank(&before) < rank(loaded) { [loaded, &before] } else { [&before, loaded] };
    for field in ["text", "savedAt", "solved"] {
        if let Some(value) = newer.get(field).or(older.get(field)) {
            own[field] = value.clone();
        }
    }
    if own["text"] != before["text"] {
        own["isFromLink"] = true.into();
    }
    let mut seen = BTreeSet::from_iter(newer["text"].as_str());
    let others: Vec<&str> = texts(&before).chain(texts(loaded)).filter(|text| seen.insert(text)).collect();
    own["others"] = others.into();

    let mut seen: BTreeSet<&str> = texts(&before).collect();
    let new: Vec<&str> = texts(loaded).filter(|text| seen.insert(text)).collect();
    own["notRun"] = list(&before["notRun"]).chain(new.iter().copied()).collect();
    new.len()
}

/// A sort key that determines which copy of a programming task is newer. If the save times are equal, the code itself breaks the tie, so
/// that two browsers that merge each other's progress pick the same copy.
fn rank(task: &Value) -> (bool, Option<u64>, Option<&str>, Option<&str>) {
    (task["text"].is_string(), task["savedAt"].as_u64(), task["text"].as_str(), task["solved"].as_str())
}

/// All nonempty versions of the code that the learner has written for a task.
pub(super) fn texts(task: &Value) -> impl Iterator<Item = &str> {
    let all = task["text"].as_str().into_iter().chain(list(&task["others"])).chain(task["solved"].as_str());
    all.filter(|text| !text.is_empty())
}

fn list(texts: &Value) -> impl Iterator<Item = &str> {
    texts.as_array().into_iter().flatten().filter_map(Value::as_str)
}
