//! Homework, as `www/homework/student-work.js` stores it, and as lines of a file (`docs/sessions.md`).

use homework::{Code, SavedAnswers};
use serde_json::{Value, json};

/// What the storage key of a homework begins with. Its lessons follow.
const KEY: &str = "raft-playground homework ";
/// What a line of a file begins with.
pub(super) const PREFIX: &str = "homework ";

/// What a file has done to the homework in this browser.
#[derive(Default)]
pub(super) struct Merged {
    /// The number of students' homeworks to which it has added codes or answers.
    pub(super) added: usize,
    /// Whether it has first answers that contradict those in this browser, and were left out.
    pub(super) has_conflict: bool,
}

/// A stored homework. A text that isn't one counts as a homework without students.
pub(super) fn parse(stored: &str) -> Value {
    match serde_json::from_str::<Value>(stored) {
        Ok(homework) if homework["students"].is_array() => homework,
        _ => json!({ "here": null, "students": [] }),
    }
}

/// The line for what is stored under a key; none if that isn't a homework that somebody has begun.
pub(super) fn line(key: &str, stored: &str) -> Option<String> {
    let lessons = key.strip_prefix(KEY)?;
    let homework = parse(stored);
    let is_begun = !list(&homework["students"]).is_empty();
    is_begun.then(|| format!("{PREFIX}{}\n", json!({ "lessons": lessons, "stored": homework })))
}

/// The storage key and the homework in a line, after its prefix. `None` if it is damaged.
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

/// Adds the homework of a file to the stored one, which comes from [`parse`].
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

/// Takes a student's work from a file as far as it continues the work in this browser. A first answer is never replaced, or a
/// student could try again elsewhere and bring the better result back.
fn merge_student(ours: &mut Value, theirs: &Value, merged: &mut Merged) {
    let our_codes = list(&ours["codes"]);
    let their_codes = list(&theirs["codes"]);
    let our_answers = SavedAnswers::read(text(&ours["answers"]));
    let their_answers = SavedAnswers::read(text(&theirs["answers"]));
    merged.has_conflict |= our_codes.iter().zip(their_codes).any(|(our, their)| our != their);
    // The answers belong to the first lesson without a code.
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
