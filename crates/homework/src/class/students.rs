//! Finds the rows that belong together, without comparing each row with all others.

use std::collections::BTreeMap;

use super::ClassRow;
use crate::number::{Spelling, spellings_in};

/// What identifies the student of a row.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Key<'a> {
    /// The number that a code has confirmed.
    Number(String),
    /// The cell of a row without such a number.
    Cell(&'a str),
    /// A spelling of a confirmed number.
    OfNumber(Spelling),
    /// A spelling in such a cell.
    InCell(Spelling),
}

/// The rows of each student, who may have several spellings.
pub(super) fn students(rows: &[ClassRow]) -> Vec<Vec<&ClassRow>> {
    let mut students: Vec<Vec<&ClassRow>> = Vec::new();
    let mut known: BTreeMap<Key<'_>, usize> = BTreeMap::new();
    for row in rows {
        type Kind<'a> = fn(Spelling) -> Key<'a>;
        let (exact, spellings, own, other): (_, _, Kind<'_>, Kind<'_>) = match row.number() {
            Some(number) => (Key::Number(number.to_string()), number.spellings(), Key::OfNumber, Key::InCell),
            None => (Key::Cell(&row.student), spellings_in(&row.student), Key::InCell, Key::OfNumber),
        };
        let by_spelling = spellings.iter().filter_map(|spelling| known.get(&other(spelling.clone())));
        let student = by_spelling.chain(known.get(&exact)).min().copied().unwrap_or(students.len());
        if student == students.len() {
            students.push(Vec::new());
        }
        students[student].push(row);
        for key in spellings.into_iter().map(own).chain([exact]) {
            known.entry(key).or_insert(student);
        }
    }
    students
}

/// For each [`Code::content`](crate::Code::content), the numbers of the rows that have it.
pub(super) fn rows_by_content(rows: &[ClassRow]) -> BTreeMap<String, Vec<usize>> {
    let mut found: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    for row in rows {
        let Ok(code) = &row.code else { continue };
        let numbers = found.entry(code.content()).or_default();
        if numbers.last() != Some(&row.row_number) {
            numbers.push(row.row_number);
        }
    }
    found
}
