//! Decides what only all rows together show: which number of a pair is the term, and whether `11` is one entry or two.

use language::tr;

use super::LogsError;
use super::row::{Entry, Form, Row, hole};
use super::token::{Kind, count};

/// What the two numbers of a pair can be.
#[derive(Clone, Copy)]
enum Reading {
    IndexAndTerm,
    TermAndIndex,
    /// `3.1` is the first entry of term 3.
    WithinTerm,
    /// A spreadsheet writes `3.0`.
    Decimal,
}

impl Reading {
    fn term_and_index(self, entry: &Entry<'_>) -> (u64, u64) {
        let (first, second) = (entry.token.value(), entry.other.unwrap_or(0));
        match (self, entry.form) {
            (Reading::IndexAndTerm, Form::Pair(_)) => (second, first),
            _ => (first, second),
        }
    }

    /// The place of the first entry that doesn't fit, if indexes begin at `start`.
    fn misfit(self, row: &Row<'_>, start: u64) -> Option<usize> {
        row.entries.iter().enumerate().position(|(place, entry)| {
            let ((term, index), is_dotted) = (self.term_and_index(entry), entry.form == Form::Pair("."));
            let within = row.entries[..=place].iter().filter(|other| other.token.value() == term).count();
            term == 0
                || match self {
                    Reading::WithinTerm => !is_dotted || index != within as u64,
                    Reading::Decimal => !is_dotted || index != 0,
                    _ => index != start + place as u64,
                }
        })
    }

    fn terms(self, row: &Row<'_>) -> Vec<u64> {
        row.entries.iter().map(|entry| self.term_and_index(entry).0).collect()
    }
}

/// The log of each row. Pairs may change `start`, the index of the first entry.
pub(super) fn terms(rows: &[Row<'_>], start: &mut u64, is_link: bool) -> Result<Vec<Vec<u64>>, LogsError> {
    let is_repeated =
        |form: Form<'_>| rows.iter().any(|row| row.entries.get(1).is_some_and(|entry| entry.form == form));
    // `[1,2]` is a whole log, unless another log has several such pairs.
    let whole = |row: &Row<'_>| match row.entries[..] {
        [Entry { form: form @ Form::Pair(sign), token, other: Some(other), .. }] if !is_repeated(form) => {
            let is_nested = sign == "("
                && row.tokens.iter().any(|token| token.is("["))
                && 1 < count(row.tokens, Kind::Open);
            ("([{<".contains(sign) && !is_nested || is_repeated(Form::Chained))
                .then(|| vec![token.value(), other])
        }
        _ => None,
    };
    let paired: Vec<&Row<'_>> = rows
        .iter()
        .filter(|row| row.entries.iter().any(|entry| entry.other.is_some()) && whole(row).is_none())
        .collect();
    // Alone, `1-3` may also be a range, and beside single terms `1.3` may be two entries.
    let has_bare = rows.iter().flat_map(|row| &row.entries).any(|entry| entry.form == Form::Bare);
    let is_doubtful =
        |form: Form<'_>| matches!(form, Form::Pair(sign) if sign == "-" || has_bare) && !is_repeated(form);
    if let Some(row) = paired.iter().find(|row| is_doubtful(row.entries[0].form)) {
        return Err(row.unclear());
    }
    let reading = reading(&paired, start)?;
    let mut logs: Vec<Vec<u64>> =
        rows.iter().map(|row| whole(row).unwrap_or_else(|| reading.terms(row))).collect();
    split_digits(rows, &mut logs, is_link)?;
    Ok(logs)
}

pub(super) fn zero_term() -> String {
    tr!("Terms begin at 1. If entry 0 is only a placeholder, leave it out. Otherwise, add 1 to each term.")
}

fn reading(rows: &[&Row<'_>], start: &mut u64) -> Result<Reading, LogsError> {
    let all = [Reading::IndexAndTerm, Reading::TermAndIndex, Reading::WithinTerm, Reading::Decimal];
    let Some(first) = rows.first() else { return Ok(all[0]) };
    // `(0, 0)` and `{index: 1, term: 0}` have term 0, however they are read.
    let has_zero_term = |entry: &&Entry<'_>| all.iter().all(|reading| reading.term_and_index(entry).0 == 0);
    if let Some(entry) = rows.iter().flat_map(|row| &row.entries).find(has_zero_term) {
        return Err(entry.token.error(zero_term()));
    }
    let fitting = |start: &dyn Fn(Reading) -> u64| -> Vec<(Reading, u64)> {
        let all = all.into_iter().map(|reading| (reading, start(reading)));
        all.filter(|(reading, start)| rows.iter().all(|row| reading.misfit(row, *start).is_none())).collect()
    };
    let mut fits = fitting(&|_| *start);
    if fits.is_empty() {
        fits = fitting(&|reading| reading.term_and_index(&first.entries[0]).1);
    }
    if let Some(&(reading, index)) = fits.first() {
        *start = index;
        return match rows
            .iter()
            .find(|row| fits.iter().any(|(other, _)| other.terms(row) != reading.terms(row)))
        {
            None => Ok(reading),
            Some(row) => Err(row.tokens[0].error(tr!(
                "We can't tell which number in these pairs is the term. Write only the term of each entry: S1: 1 1 2"
            ))),
        };
    }
    let mut furthest = first.tokens[0];
    for reading in all {
        let index = |entry: &Entry<'_>| reading.term_and_index(entry).1;
        let Some((row, place)) = rows.iter().find_map(|row| Some((row, reading.misfit(row, *start)?))) else {
            continue;
        };
        let ascends =
            rows.iter().all(|row| row.entries.windows(2).all(|pair| index(&pair[0]) < index(&pair[1])));
        if ascends
            && rows.iter().any(|row| index(&row.entries[0]) == *start)
            && *start + (place as u64) < index(&row.entries[place])
        {
            return Err(hole(&row.entries[place].token, *start as usize + place));
        }
        if furthest.line < row.tokens[0].line {
            furthest = row.tokens[0];
        }
    }
    Err(furthest.error(tr!(
        "Neither number in these pairs looks like an index. Write only the term of each entry: S1: 1 1 2"
    )))
}

/// Without spaces, each digit is an entry. Two digits may also be a term.
fn split_digits(rows: &[Row<'_>], logs: &mut [Vec<u64>], is_link: bool) -> Result<(), LogsError> {
    let digits = |row: &Row<'_>| match row.entries[..] {
        [Entry { form: Form::Bare | Form::Boxed, token, other: None, .. }]
            if !row.tokens.iter().any(|token| token.is("t")) =>
        {
            token.text.bytes().map(|digit| u64::from(digit - b'0')).collect()
        }
        _ => Vec::new(),
    };
    let has_runs = rows.iter().any(|row| 2 < digits(row).len());
    let has_high_terms = rows.iter().zip(&*logs).any(|(row, log)| {
        let digits = digits(row);
        let is_term = digits.is_empty() || digits.len() == 2 && !digits.is_sorted() && !has_runs;
        Some(9) < row.term || is_term && log.iter().any(|term| 9 < *term)
    });
    for (row, log) in rows.iter().zip(logs) {
        match digits(row)[..] {
            [] | [_] | [0, _] => {}
            [_, _] if !has_runs && (is_link || has_high_terms || row.entries[0].form == Form::Boxed) => {}
            [first, second] if has_runs == has_high_terms => {
                let (apart, term) = (format!("{first} {second}"), format!("t{}", log[0]));
                return Err(row.entries[0]
                    .token
                    .error(tr!("“{}” can be two entries or one. Write “{apart}” or “{term}”.", log[0])));
            }
            ref digits => *log = digits.to_vec(),
        }
    }
    Ok(())
}
