//! Converts the learner's *Write Raft* code between browser storage (see `www/write/storage/saved-code.js`) and the lines of a progress
//! file (see `docs/write-internals.md`).

use std::collections::BTreeSet;

use serde_json::{Map, Value};

/// The storage key for code. In homework, the key is followed by a space and the student's number.
const KEY: &str = "raft-playground write";
/// The prefix of a code line in a progress file.
pub(super) const PREFIX: &str = "write ";

/// Parses the stored JSON into tasks by name. Invalid JSON yields no tasks.
pub(super) fn tasks(stored: &str) -> Map<String, Value> {
    // JavaScript writes an unpaired surrogate as an escape such as `\ud83d`, which `serde_json` rejects. Replace such escapes, so that
    // one broken character doesn't lose all the other code.
    let pieces: Vec<String> = stored.split(r"\\").map(|piece| piece.replace(r"\ud", r"\uf")).collect();
    match serde_json::from_str(&pieces.join(r"\\")) {
        Ok(Value::Object(tasks)) => tasks,
        _ => Map::new(),
    }
}

/// Converts the value stored under `key` to lines of a progress file. Returns an empty string if `key` isn't a key for code.
pub(super) fn lines(key: &str, stored: &str) -> String {
    let Some(student) = key.strip_prefix(KEY).map(|rest| rest.strip_prefix(' ')) else {
        return String::new();
    };
    let line = |(name, task): (String, Value)| {
        let kept = ["text", "savedAt", "solved", "others"].map(|field| (field, task[field].clone()));
        let fields = [("task", name.into()), ("for", student.into())].into_iter().chain(kept);
        let fields =
            fields.filter(|(_, value)| !value.is_null()).map(|(name, value)| (name.to_owned(), value));
        format!("{PREFIX}{}\n", Value::Object(fields.collect()))
    };
    tasks(stored).into_iter().map(line).collect()
}

/// Parses a line, without its prefix, into the task's storage key, name and content. Returns `None` if the line is damaged.
pub(super) fn read(line: &str) -> Option<(String, String, Value)> {
    let task = Value::Object(tasks(line));
    let key = task["for"].as_str().map_or(KEY.to_owned(), |student| format!("{KEY} {student}"));
    Some((key, task["task"].as_str()?.to_owned(), task))
}

/// Merges a task from a file into the stored task `own`, and returns how many versions of the code were new. The most recently saved
/// version becomes the current one, and all others are kept as earlier versions.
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

/// A sort key that determines which copy of a task is newer. If the save times are equal, the texts break the tie, so that both
/// browsers pick the same copy.
fn rank(task: &Value) -> (bool, Option<u64>, Option<&str>, Option<&str>) {
    (task["text"].is_string(), task["savedAt"].as_u64(), task["text"].as_str(), task["solved"].as_str())
}

/// All nonempty versions of a task's code.
pub(super) fn texts(task: &Value) -> impl Iterator<Item = &str> {
    let all = task["text"].as_str().into_iter().chain(list(&task["others"])).chain(task["solved"].as_str());
    all.filter(|text| !text.is_empty())
}

fn list(texts: &Value) -> impl Iterator<Item = &str> {
    texts.as_array().into_iter().flatten().filter_map(Value::as_str)
}
