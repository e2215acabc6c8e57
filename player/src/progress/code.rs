//! The code of *Write Raft*, as `www/write/storage/saved-code.js` stores it, and as lines of a file (`docs/write-internals.md`).

use std::collections::BTreeSet;

use serde_json::{Map, Value};

/// The storage key. In homework, a space and the student's number follow.
const KEY: &str = "raft-playground write";
/// What a line of a file begins with.
pub(super) const PREFIX: &str = "write ";

/// The stored tasks, by their names.
pub(super) fn tasks(stored: &str) -> Map<String, Value> {
    // JavaScript writes half a character as `\ud83d`, which isn't valid here, and must not cost all the other code.
    let pieces: Vec<String> = stored.split(r"\\").map(|piece| piece.replace(r"\ud", r"\uf")).collect();
    match serde_json::from_str(&pieces.join(r"\\")) {
        Ok(Value::Object(tasks)) => tasks,
        _ => Map::new(),
    }
}

/// The lines for what is stored under a key; none if that isn't code.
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

/// The storage key, the name and the content of the task in a line, after its prefix. `None` if it is damaged.
pub(super) fn read(line: &str) -> Option<(String, String, Value)> {
    let task = Value::Object(tasks(line));
    let key = task["for"].as_str().map_or(KEY.to_owned(), |student| format!("{KEY} {student}"));
    Some((key, task["task"].as_str()?.to_owned(), task))
}

/// Adds a task of a file to the stored one, and returns the number of new texts. The newer text is the current one, and
/// all others become earlier versions.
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

/// Texts decide if the times are the same, so that both browsers decide alike.
fn rank(task: &Value) -> (bool, Option<u64>, Option<&str>, Option<&str>) {
    (task["text"].is_string(), task["savedAt"].as_u64(), task["text"].as_str(), task["solved"].as_str())
}

/// All versions of a task.
pub(super) fn texts(task: &Value) -> impl Iterator<Item = &str> {
    let all = task["text"].as_str().into_iter().chain(list(&task["others"])).chain(task["solved"].as_str());
    all.filter(|text| !text.is_empty())
}

fn list(texts: &Value) -> impl Iterator<Item = &str> {
    texts.as_array().into_iter().flatten().filter_map(Value::as_str)
}
