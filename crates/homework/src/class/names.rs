//! Finds the columns with the students' names.

use std::collections::BTreeSet;

/// A heading with one of these, in lower case, is about names. `name` also covers `surname` and `Vorname`.
const HEADINGS: [&str; 8] = ["name", "nom", "naam", "namn", "apellido", "姓", "名", "имя"];
/// A short heading that also has one of these is about the name of something else, as in `Group name` or `Benutzername`.
const OTHER_THINGS: &str = "assignment,class,cours,file,group,quiz,section,teacher,team,tutor,username,user name,benutzer,datei,\
    grupp,kurs,fichier,utilisateur,archivo,curso,grupo,usuario,gebruiker,groep,групп,пользовател,用户,班,组,课";
/// A longer heading is a sentence, such as `Your name as in the class list`.
const MAX_WORDS_IN_LABEL: usize = 4;
/// A longer text is a remark.
const MAX_WORDS: usize = 6;

/// The columns that together give each student's name. `rows` are those of the students, and `numbers` is the column of their
/// numbers.
pub(super) fn columns(headings: &[&str], rows: &[&[&str]], numbers: usize) -> Vec<usize> {
    let width = rows.iter().map(|cells| cells.len()).max().unwrap_or(0);
    let cells_in = |column: usize| rows.iter().filter_map(move |cells| cells.get(column));
    let names_in = |column: usize| cells_in(column).filter(|cell| is_name(cell));
    let is_most = |count: usize| rows.len() < 2 * count;
    let heading = |column: usize| headings.get(column).copied().unwrap_or_default().to_lowercase();
    let is_other_thing = |heading: &str| {
        heading.split_whitespace().count() <= MAX_WORDS_IN_LABEL
            && OTHER_THINGS.split(',').any(|word| heading.contains(word))
    };
    let candidates = (0..width).filter(|column| *column != numbers && !is_other_thing(&heading(*column)));

    // Under its heading, a name can have almost any form, such as `Mara Lind (she/her)`. An address or a code is one word with dots.
    let is_text =
        |cell: &&str| cell.contains(char::is_alphabetic) && (cell.contains(' ') || !cell.contains('.'));
    let headed: Vec<usize> = candidates
        .clone()
        .filter(|column| {
            HEADINGS.iter().any(|word| heading(*column).contains(word)) && cells_in(*column).any(is_text)
        })
        .collect();
    if !headed.is_empty() {
        return headed;
    }
    let with_words = candidates.filter(|column| is_most(names_in(*column).count()));
    // A column such as the group or the status repeats a few words.
    let is_varied = |column: &usize| {
        let mut different = BTreeSet::new();
        is_most(names_in(*column).filter(|name| different.insert(**name)).count())
    };
    let mut varied = with_words.filter(is_varied);
    let Some(first) = varied.next() else { return Vec::new() };
    // The first name and the last name stand side by side.
    [first].into_iter().chain(varied.next().filter(|next| *next == first + 1)).collect()
}

/// Whether a cell without a heading can be a name, and is no number, date, address or long remark.
fn is_name(cell: &str) -> bool {
    cell.contains(char::is_alphabetic)
        && !cell.contains(|sign: char| sign.is_ascii_digit() || "@:/?!=".contains(sign))
        && cell.split_whitespace().count() <= MAX_WORDS
}
