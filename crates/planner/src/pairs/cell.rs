//! Splits a line into cells, and says what a cell holds.

use formats::csv;

use crate::loose::{self, LooseTime};

/// What people and programs write in a cell without a value.
const BLANKS: [&str; 10] = ["", "-", "–", "—", "x", "n/a", "#n/a", "na", "nan", "null"];
/// What a row or a column that sums up the others may be called.
const SUMMARIES: &str = "average averages avg mean median total totals sum overall all min minimum max maximum \
                         mittelwert durchschnitt summe gesamt moyenne promedio 平均 平均值 合计 总计";
/// The words that may stand beside those, as in `Grand Total` or `Avg RTT (ms)`.
const BESIDE_SUMMARIES: &str = "grand row column rtt latency ms";

/// The separator of a row of CSV or Markdown. Beside another separator, a comma is a decimal one.
pub(super) fn separator(line: &str) -> Option<char> {
    csv::SEPARATORS.into_iter().chain(['|']).rfind(|separator| line.trim_end().contains(*separator))
}

/// The cells of a row, or its words if it has no separator.
pub(super) fn cells(line: &str, separator: Option<char>) -> Vec<String> {
    let line = line.trim_end().strip_prefix('|').and_then(|inside| inside.strip_suffix('|')).unwrap_or(line);
    let without_markdown = |cell: &String| cell.trim().trim_matches(['*', '`']).to_owned();
    match separator {
        Some(separator) => csv::cells(line, separator).iter().map(without_markdown).collect(),
        None => spaced_cells(line),
    }
}

/// The words of a line. A unit belongs to the word before it: `RTT (µs)`, `450 us`.
fn spaced_cells(line: &str) -> Vec<String> {
    let mut cells: Vec<String> = Vec::new();
    for word in line.split_whitespace() {
        // A longer word, such as `second`, may begin a note.
        let is_unit =
            word.chars().count() <= 2 && loose::UNITS.iter().any(|(names, _)| names.contains(&word));
        // The first cell may be the number of its row.
        let follows_number = cells.len() > 1
            && cells.last().is_some_and(|last| {
                last.ends_with(|sign: char| sign.is_ascii_digit()) && time(last).is_some()
            });
        match cells.last_mut() {
            Some(last) if word.starts_with(['(', '[']) || is_unit && follows_number => {
                *last += &format!(" {word}")
            }
            _ => cells.push(word.to_owned()),
        }
    }
    cells
}

pub(super) fn time(cell: &str) -> Option<LooseTime> {
    // A cell has only one time, so `12,34` is no list.
    let is_decimal =
        cell.split_once(',').is_some_and(|(_, part)| part.bytes().take_while(u8::is_ascii_digit).count() < 3);
    let mut times = loose::times(&cell.replacen(',', ".", usize::from(is_decimal)))?;
    times.pop().filter(|_| times.is_empty())
}

/// `40,5`
pub(super) fn has_decimal_comma(cell: &str) -> bool {
    cell.contains(',') && time(cell).is_some()
}

/// `1.200`, which is 1200 where the decimal sign is a comma.
pub(super) fn may_group_thousands(cell: &str) -> bool {
    cell.split_once('.').is_some_and(|(whole, part)| {
        !whole.starts_with('0') && part.bytes().take_while(u8::is_ascii_digit).count() == 3
    })
}

pub(super) fn is_blank(cell: &str) -> bool {
    BLANKS.contains(&&*cell.to_lowercase())
}

/// Whether a cell has something other than a time.
pub(super) fn is_text(cell: &str) -> bool {
    !is_blank(cell) && time(cell).is_none()
}

pub(super) fn is_name(text: &str) -> bool {
    text.contains(char::is_alphanumeric) && !text.contains([',', ':', '=']) && loose::times(text).is_none()
}

fn words(cell: &str) -> impl Iterator<Item = &str> {
    cell.split(|sign: char| !sign.is_alphanumeric()).filter(|word| !word.is_empty())
}

pub(super) fn is_summary(cell: &str) -> bool {
    let is_in = |list: &str, word: &str| list.split(' ').any(|known| known == word);
    let cell = cell.to_lowercase();
    words(&cell).any(|word| is_in(SUMMARIES, word))
        && words(&cell).all(|word| is_in(SUMMARIES, word) || is_in(BESIDE_SUMMARIES, word))
}
