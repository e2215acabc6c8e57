//! Finds the students and their codes in a table.

use std::collections::{BTreeMap, BTreeSet};

use super::ClassRow;
use crate::number::{NumberMatch, is_number};
use crate::{Code, Past, Problem, check_with, codes_in, find};

/// The student is in one of this many columns. Codes can be anywhere.
const MAX_COLUMNS: usize = 200;

/// What a row of the table has.
struct RowContent<'a> {
    row_number: usize,
    /// Its cells without codes.
    cells: Vec<&'a str>,
    codes: Vec<Result<Code, Problem>>,
}

/// All codes of a table, and the students who have none.
pub(super) fn rows(table: &[Vec<String>], past: Past<'_>) -> Vec<ClassRow> {
    let found: Vec<RowContent<'_>> =
        (1..).zip(table).map(|(row_number, cells)| RowContent::read(row_number, cells)).collect();
    // Forms add columns such as the time, and lists have a running number.
    let mut fits = [0; MAX_COLUMNS];
    for row in &found {
        (0..row.cells.len()).filter(|column| row.fits(*column)).for_each(|column| fits[column] += 1);
    }
    let column = (0..MAX_COLUMNS).rev().max_by_key(|column| fits[*column]).filter(|column| 0 < fits[*column]);
    let mut numbers = found.iter().flat_map(|row| &row.codes).flatten().map(|code| &code.number);
    let first = numbers.next();
    // Without the numbers of the students, no code can belong to another one.
    let has_numbers = column.is_some() || numbers.all(|number| Some(number) == first);

    // Titles come before the first code.
    let start = found.iter().position(|row| !row.codes.is_empty()).unwrap_or(found.len());
    let is_title = |row: &RowContent<'_>| row.student(column).is_some_and(|student| !is_number(student));
    let titles = found[..start].iter().rposition(is_title).map_or(0, |last| last + 1);
    let width = found.get(start).map_or(0, |row| row.cells.len());
    let is_student = |row: &RowContent<'_>| {
        // Below the list, there can be an average or a note.
        let is_note = column.is_some_and(|column| row.cells.get(column).is_none_or(|cell| cell.is_empty()))
            && row.cells.iter().filter(|cell| !cell.is_empty()).count() < 2;
        let is_in_list = start < row.row_number && 1 < width && row.cells.len() == width && !is_note;
        row.student(column).is_some_and(|student| is_in_list || is_number(student))
    };

    let mut rows = Vec::new();
    for mut row in found.into_iter().skip(titles) {
        if row.codes.is_empty() && is_student(&row) {
            row.codes.push(Err(Problem::NotACode));
        }
        for code in std::mem::take(&mut row.codes) {
            let (student, fit) = row.owner(column, code.as_ref().ok());
            let is_unknown =
                !has_numbers || !row.cells.iter().any(|cell| is_number(cell)) && column.is_none();
            rows.push(ClassRow {
                row_number: row.row_number,
                student: student.to_owned(),
                checked: code.as_ref().map_err(Clone::clone).and_then(|code| check_with(code, past)),
                code,
                fit: if is_unknown || student.is_empty() { NumberMatch::Yes } else { fit },
                is_outdated: false,
                is_repeated: false,
            });
        }
    }
    mark_repeated(&mut rows);
    rows
}

/// In a table with names and no numbers, a copied code shows only by being in more than one row.
fn mark_repeated(rows: &mut [ClassRow]) {
    let mut occurrences: BTreeMap<String, usize> = BTreeMap::new();
    for code in rows.iter().flat_map(|row| &row.code) {
        *occurrences.entry(code.to_string()).or_default() += 1;
    }
    for row in rows {
        let Ok(code) = &row.code else { continue };
        let is_owner_unknown = row.fit == NumberMatch::Yes && !code.number.is_in(&row.student);
        row.is_repeated = is_owner_unknown && occurrences[&code.to_string()] > 1;
    }
}

impl<'a> RowContent<'a> {
    fn read(row_number: usize, cells: &'a [String]) -> RowContent<'a> {
        // Platforms split long texts into several cells.
        let (mut codes, mut seen) = (codes_in(&cells.join(" ")), BTreeSet::new());
        codes.retain(|code| seen.insert(format!("{code:?}")));
        let fits = |cell: &str| codes.iter().flatten().any(|code| code.number.is_in(cell));
        // The number can be in the same cell as the code.
        let cell = |cell: &'a String| match find::start(cell.as_bytes()) {
            Some(start) => Some(cell[..start].trim()).filter(|before| fits(before)).unwrap_or_default(),
            // Spreadsheets keep zeros in `="0042"`.
            None => cell.strip_prefix("=\"").and_then(|text| text.strip_suffix('"')).unwrap_or(cell),
        };
        RowContent { row_number, cells: cells.iter().take(MAX_COLUMNS).map(cell).collect(), codes }
    }

    /// Whether a column has the number of a code.
    fn fits(&self, column: usize) -> bool {
        let cell = self.cells.get(column);
        cell.is_some_and(|cell| {
            self.codes.iter().flatten().any(|code| code.number.fit(cell) != NumberMatch::No)
        })
    }

    /// The cell with the student.
    fn student(&self, column: Option<usize>) -> Option<&'a str> {
        let cell = column.and_then(|column| self.cells.get(column)).filter(|cell| !cell.is_empty());
        cell.or_else(|| self.cells.iter().find(|cell| !cell.is_empty())).copied()
    }

    /// The cell with the student of a code, and whether it has the code's number.
    fn owner(&self, column: Option<usize>, code: Option<&Code>) -> (&'a str, NumberMatch) {
        let fit = |cell: &str| code.map_or(NumberMatch::No, |code| code.number.fit(cell));
        let student = self.student(column).unwrap_or_default();
        // In some rows, the number can be in another column.
        let other =
            self.cells.iter().find(|cell| fit(cell) != NumberMatch::No).filter(|_| !is_number(student));
        let student =
            if fit(student) == NumberMatch::No { other.copied().unwrap_or(student) } else { student };
        (student, fit(student))
    }
}
