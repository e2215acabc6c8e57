//! Finds the students and their codes in a table.

use std::collections::{BTreeMap, BTreeSet};

use super::{ClassRow, names};
use crate::number::{NumberMatch, is_number, spellings_in};
use crate::{Code, Past, Problem, check_with, codes_in, find};

/// The student is in one of this many columns. Codes can be anywhere.
const MAX_COLUMNS: usize = 200;

/// Whether the table says whose code each is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Owners {
    /// Codes match the student numbers in their rows, or the table has nothing but codes.
    Known,
    /// A column has the numbers of the codes, but each in another row.
    Shifted,
    /// The table has students, but not the numbers that the codes were made for.
    Unknown,
}

/// What a row of the table has.
struct RowContent<'a> {
    row_number: usize,
    /// Its cells without codes.
    cells: Vec<&'a str>,
    codes: Vec<Result<Code, Problem>>,
}

/// All codes of a table, and the students who have none.
pub(super) fn rows(
    table: &[Vec<String>],
    past: Past<'_>,
    progress: &mut dyn FnMut(usize, usize),
) -> (Vec<ClassRow>, Owners) {
    let found: Vec<RowContent<'_>> =
        (1..).zip(table).map(|(row_number, cells)| RowContent::read(row_number, cells)).collect();
    let (column, owners) = number_column(&found);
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

    let students: Vec<&RowContent<'_>> =
        found[titles..].iter().filter(|row| !row.codes.is_empty() || is_student(row)).collect();
    let headings = found[..titles].last().map_or(&[][..], |row| &row.cells);
    let cells: Vec<&[&str]> = students.iter().map(|row| &*row.cells).collect();
    let name_columns =
        match column.or_else(|| students.first()?.cells.iter().position(|cell| !cell.is_empty())) {
            Some(numbers) => names::columns(headings, &cells, numbers),
            None => Vec::new(),
        };

    let mut rows = Vec::new();
    for (done, row) in students.iter().enumerate() {
        progress(done, students.len());
        let codes = if row.codes.is_empty() { vec![Err(Problem::NotACode)] } else { row.codes.clone() };
        for code in codes {
            let (student, fit) = row.owner(column, code.as_ref().ok());
            let is_unknown =
                !has_numbers || !row.cells.iter().any(|cell| is_number(cell)) && column.is_none();
            rows.push(ClassRow {
                row_number: row.row_number,
                student: student.to_owned(),
                name: row.name(&name_columns),
                checked: code.as_ref().map_err(Clone::clone).and_then(|code| check_with(code, past)),
                code,
                fit: if is_unknown || student.is_empty() { NumberMatch::Yes } else { fit },
                is_outdated: false,
                is_repeated: false,
            });
        }
    }
    mark_repeated(&mut rows);
    (rows, owners)
}

/// The column with the students' numbers. Forms add columns such as the time, and lists have a running number.
fn number_column(rows: &[RowContent<'_>]) -> (Option<usize>, Owners) {
    if let Some((column, _)) = best_column(rows, RowContent::fits) {
        return (Some(column), Owners::Known);
    }
    let with_codes = || rows.iter().filter(|row| row.codes.iter().any(Result::is_ok));
    let mut in_codes = BTreeSet::new();
    in_codes
        .extend(with_codes().flat_map(|row| &row.codes).flatten().flat_map(|code| code.number.spellings()));
    let fits_any_code = |row: &RowContent<'_>, column: usize| {
        spellings_in(row.cells[column]).iter().any(|spelling| in_codes.contains(spelling))
    };
    // One running number or score can equal a student's number by chance.
    match best_column(rows, fits_any_code).filter(|(_, count)| with_codes().count() <= 2 * count) {
        Some((column, _)) => (Some(column), Owners::Shifted),
        None if with_codes().any(|row| row.student(None).is_some()) => (None, Owners::Unknown),
        None => (None, Owners::Known),
    }
}

/// The first of the columns that fit in the most rows, with the number of those rows.
fn best_column<'a>(
    rows: &[RowContent<'a>],
    fits: impl Fn(&RowContent<'a>, usize) -> bool,
) -> Option<(usize, usize)> {
    let mut counts = [0; MAX_COLUMNS];
    for row in rows {
        (0..row.cells.len()).filter(|column| fits(row, *column)).for_each(|column| counts[column] += 1);
    }
    counts.into_iter().enumerate().rev().max_by_key(|(_, count)| *count).filter(|(_, count)| 0 < *count)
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

    fn name(&self, columns: &[usize]) -> String {
        let parts =
            columns.iter().filter_map(|column| self.cells.get(*column)).filter(|part| !part.is_empty());
        parts.copied().collect::<Vec<_>>().join(" ")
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
