//! Finds the columns with the students' names.

use std::collections::BTreeSet;

/// A heading with one of these, in lower case, is about names. `name` also covers `surname` and `Vorname`.
const HEADINGS: [&str; 8] = ["name", "nom", "naam", "namn", "apellido", "姓", "名", "имя"];
/// A longer text is a remark.
const MAX_WORDS: usize = 6;

/// The columns that together give each student's name. `rows` are those of the students, and `numbers` is the column of their
/// numbers.
pub(super) fn columns(headings: &[&str], rows: &[&[&str]], numbers: usize) -> Vec<usize> {
    let width = rows.iter().map(|cells| cells.len()).max().unwrap_or(0);
    let names_in =
        |column: usize| rows.iter().filter_map(move |cells| cells.get(column)).filter(|cell| is_name(cell));
    let is_most = |count: usize| rows.len() < 2 * count;
    let with_words: Vec<usize> =
        (0..width).filter(|column| *column != numbers && is_most(names_in(*column).count())).collect();

    let has_heading = |column: &usize| {
        let heading = headings.get(*column).copied().unwrap_or_default().to_lowercase();
        HEADINGS.iter().any(|word| heading.contains(word))
    };
    if with_words.iter().any(has_heading) {
        return with_words.into_iter().filter(has_heading).collect();
    }
    // A column such as the group or the status repeats a few words.
    let is_varied = |column: &usize| {
        let mut different = BTreeSet::new();
        is_most(names_in(*column).filter(|name| different.insert(**name)).count())
    };
    let mut varied = with_words.into_iter().filter(is_varied);
    let Some(first) = varied.next() else { return Vec::new() };
    // The first name and the last name stand side by side.
    [first].into_iter().chain(varied.next().filter(|next| *next == first + 1)).collect()
}

/// Whether a cell can be a name, and is no number, date, address or long remark.
fn is_name(cell: &str) -> bool {
    cell.contains(char::is_alphabetic)
        && !cell.contains(|sign: char| sign.is_ascii_digit() || "@:/?!=".contains(sign))
        && cell.split_whitespace().count() <= MAX_WORDS
}
