//! Converts homework between browser storage (see `www/homework/student-work.js`) and the lines of a progress file (see
//! `docs/sessions.md`).

use std::collections::BTreeMap;

use homework::{Code, Number, SavedAnswers};
use serde_json::{Value, json};

/// The prefix of an assignment's storage key. The rest of the key lists the assignment's lessons.
const KEY: &str = "raft-playground homework ";
/// The prefix of a homework line in a progress file.
pub(super) const PREFIX: &str = "homework ";

/// The result of merging a progress file into this browser's homework.
#[derive(Default)]
pub(super) struct Merged {
    /// How many assignments gained completion codes or answers from the file. Each student's assignment counts separately.
    pub(super) added: usize,
    /// Whether the file and this browser disagree on a student's first answer to a question. The file's answer is then ignored.
    pub(super) has_conflict: bool,
}

/// Parses a stored assignment. Invalid text yields an assignment without students.
pub(super) fn parse(stored: &str) -> Value {
    match serde_json::from_str::<Value>(stored) {
        Ok(homework) if homework["students"].is_array() => homework,
        _ => json!({ "here": null, "students": [] }),
    }
}

/// The student who is using this browser, unless the assignments disagree about that.
pub(super) fn current_student(stored: &BTreeMap<String, String>) -> Option<String> {
    let assignments = stored.iter().filter(|(key, _)| key.starts_with(KEY));
    let mut present = assignments.filter_map(|(_, text)| parse(text)["here"].as_str().map(str::to_owned));
    let first = present.next()?;
    present.all(|other| is_same_student(&first, &other)).then_some(first)
}

/// Whether two student numbers are spellings of the same number, such as `1001` and `01001`.
pub(super) fn is_same_student(one: &str, other: &str) -> bool {
    let is_in = |number, cell| Number::typed(number).is_some_and(|number| number.is_in(cell));
    one == other || is_in(one, other) || is_in(other, one)
}

/// Converts the value stored under `key` to a line of a progress file, with only the work of `student`. Returns `None` unless the value
/// is an assignment that this student has begun.
pub(super) fn line(key: &str, stored: &str, student: &str) -> Option<String> {
    let lessons = key.strip_prefix(KEY)?;
    let homework = parse(stored);
    let is_own = |number: &Value| is_same_student(text(number), student);
    let students: Vec<&Value> =
        list(&homework["students"]).iter().filter(|work| is_own(&work["number"])).collect();
    let first = &students.first()?["number"];
    let here = if is_own(&homework["here"]) { &homework["here"] } else { first };
    let stored = json!({ "here": here, "students": students });
    Some(format!("{PREFIX}{}\n", json!({ "lessons": lessons, "stored": stored })))
}

/// Parses a line, without its prefix, into a storage key and an assignment. Returns `None` if the line is damaged.
pub(super) fn read(line: &str) -> Option<(String, Value)> {
    let mut fields: Value = serde_json::from_str(line).ok()?;
    let key = format!("{KEY}{}", fields["lessons"].as_str()?);
    let is_whole = |student: &Value| {
        let has_codes = student["codes"].as_array().is_some_and(|codes| codes.iter().all(Value::is_string));
        has_codes && student["answers"].is_string()
    };
    let is_valid = fields["stored"]["students"].as_array()?.iter().all(is_whole);
    is_valid.then(|| (key, fields["stored"].take()))
}

/// Merges an assignment from a file into the stored assignment `own`, which must come from [`parse`].
pub(super) fn merge(own: &mut Value, loaded: &Value, merged: &mut Merged) {
    if own["here"].is_null() {
        own["here"] = loaded["here"].clone();
    }
    let Some(students) = own["students"].as_array_mut() else { return };
    for theirs in list(&loaded["students"]) {
        match students.iter_mut().find(|student| student["number"] == theirs["number"]) {
            Some(ours) => merge_student(ours, theirs, merged),
            None => {
                students.push(theirs.clone());
                merged.added += 1;
            }
        }
    }
}

/// Imports a student's work from a file, but only if that work continues the work in this browser. A student's first answer to a question
/// is never replaced, because the student could otherwise try again in another browser and import the better result.
fn merge_student(ours: &mut Value, theirs: &Value, merged: &mut Merged) {
    let our_codes = list(&ours["codes"]);
    let their_codes = list(&theirs["codes"]);
    let our_answers = SavedAnswers::read(text(&ours["answers"]));
    let their_answers = SavedAnswers::read(text(&theirs["answers"]));
    merged.has_conflict |= our_codes.iter().zip(their_codes).any(|(our, their)| our != their);
    // Each finished lesson has a completion code, which includes the answers to that lesson. The separately saved answers belong to the
    // first lesson that has no completion code yet.
    let Some(later_codes) = their_codes.get(our_codes.len()..) else {
        merged.has_conflict |= !is_in_code(&their_answers, text(&our_codes[their_codes.len()]));
        return;
    };
    let continues_ours = match later_codes.first() {
        Some(code) => is_in_code(&our_answers, text(code)),
        // The file has nothing new.
        None if their_answers.are_part_of(&our_answers) => return,
        None => our_answers.are_part_of(&their_answers),
    };
    if continues_ours {
        let codes = [our_codes, later_codes].concat();
        *ours = theirs.clone();
        ours["codes"] = codes.into();
        merged.added += 1;
    } else {
        merged.has_conflict = true;
    }
}

fn is_in_code(answers: &SavedAnswers, code: &str) -> bool {
    answers.is_empty() || code.parse::<Code>().is_ok_and(|code| code.continues(answers))
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
