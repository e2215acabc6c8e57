//! Finds out whether some lines are a table, and which of its columns have the sites and the times.

use std::collections::BTreeSet;

use super::cell::{self, is_name, is_text};
use super::remarks;
use crate::meaning::{self, Meaning, has_word};
use crate::ping::{Line, quoted};

/// What the columns with the two sites may be called.
const END_TITLES: [&str; 2] = ["from src source origin", "to dst dest destination target"];
/// What the column with the round trips may be called, the best first.
const TIME_TITLES: [&str; 9] =
    ["avg", "average", "mean", "median", "p50", "rtt roundtrip trip", "latency", "ping", "delay"];

pub(super) struct Row<'a> {
    pub(super) line: Line<'a>,
    pub(super) separator: Option<char>,
    pub(super) cells: Vec<String>,
}

#[derive(Clone, Copy)]
pub(super) enum Layout {
    /// `oslo,rome,38,40,45`, below `from,to,min,avg,max`. The numbers are those of the columns.
    Pairs { ends: [usize; 2], time: Option<usize> },
    /// `oslo,0,40`, below `,oslo,rome`. The corner is the heading's cell above the names of the rows.
    Matrix { has_corner: bool },
}

impl Row<'_> {
    pub(super) fn cell(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", String::as_str)
    }

    /// The text in a column. That in the last one may have separators, which have divided it into several cells.
    pub(super) fn text(&self, column: usize, last_column: usize) -> String {
        let cells = self.cells.iter().skip(column).take(if column == last_column { usize::MAX } else { 1 });
        cells.map(String::as_str).collect::<Vec<_>>().join(" ").trim().to_owned()
    }

    pub(super) fn has_time(&self) -> bool {
        self.cells.iter().any(|cell| cell::time(cell).is_some())
    }
}

impl Layout {
    /// The layout of these rows, if the line above them is their heading.
    pub(super) fn of(heading: &Row<'_>, rows: &[Row<'_>]) -> Option<Layout> {
        let (first, below) = rows.split_first()?;
        // `Round trips`, above `from,to,avg`
        let first_is_heading = first.cells.len() > 1
            && !first.has_time()
            && (first.separator != heading.separator
                || titled_ends(first, below).is_some()
                || names_rows(first, below));
        if heading.cells.len() < 2 || first_is_heading {
            return None;
        }
        match titled_ends(heading, rows).or_else(|| text_columns(heading, rows)) {
            Some(ends) if !names_rows(heading, rows) => Layout::of_pairs(heading, rows, ends),
            _ => Layout::of_matrix(&heading.cells, rows),
        }
    }

    fn of_matrix(titles: &[String], rows: &[Row<'_>]) -> Option<Layout> {
        let first = rows.iter().find(|row| is_site(row.cell(0)) && row.cells.len() > 1)?;
        // Only some rows may have a note, so the length of a row then doesn't tell.
        let has_corner = if titles.iter().skip(1).any(|title| title.is_empty() || remarks::is_title(title)) {
            rows.iter().all(|row| row.cell(0) != titles[0]) || titles[0].is_empty()
        } else {
            titles.len() == first.cells.len() || titles[0].is_empty()
        };
        let names: Vec<&String> =
            titles[usize::from(has_corner)..].iter().filter(|title| !title.is_empty()).collect();
        (names.len() > 1 && names.iter().all(|name| is_name(name))).then_some(Layout::Matrix { has_corner })
    }

    fn of_pairs(heading: &Row<'_>, rows: &[Row<'_>], ends: [usize; 2]) -> Option<Layout> {
        let titles = &heading.cells;
        // `oslo,rome,n/a` is a row with a mistake, because other rows have its sites.
        let is_site_below = |title: &str| {
            let mut others = rows.iter().filter(|row| row.cells != *titles);
            !title.is_empty() && others.any(|row| ends.iter().any(|end| row.cell(*end) == title))
        };
        if heading.has_time() || ends.iter().any(|end| is_site_below(heading.cell(*end))) {
            return None;
        }
        let others: Vec<usize> = (0..titles.len())
            .filter(|column| !ends.contains(column) && !titles[*column].is_empty())
            .collect();
        let time = if let [only] = others[..] { Some(only) } else { time_column(heading, rows, &others) };
        let is_heading = time.is_some() || !others.is_empty() && titles.len() == rows[0].cells.len();
        is_heading.then_some(Layout::Pairs { ends, time })
    }
}

/// The best of these columns for the round trips. One-way times only count if no column has round trips.
fn time_column(heading: &Row<'_>, rows: &[Row<'_>], columns: &[usize]) -> Option<usize> {
    let may_be_time = |column: &usize| {
        !meaning::is_other_measure(heading.cell(*column)) && !remarks::is_title(heading.cell(*column))
    };
    let has_times = |column: &usize| rows.iter().any(|row| cell::time(row.cell(*column)).is_some());
    let said = |column: &usize| Meaning::of_title(heading.cell(*column)).unwrap_or_default();
    let candidates: Vec<usize> = columns.iter().copied().filter(may_be_time).filter(has_times).collect();
    let (one_way, others): (Vec<usize>, Vec<usize>) =
        candidates.iter().partition(|column| said(column).is_one_way());
    let titled = |columns: &[usize], titles: &[&str]| {
        titles
            .iter()
            .find_map(|words| columns.iter().copied().find(|column| has_word(heading.cell(*column), words)))
    };
    let only = if let [only] = candidates[..] { Some(only) } else { None };
    titled(&others, &TIME_TITLES)
        .or_else(|| titled(&one_way, &TIME_TITLES))
        .or(one_way.first().copied())
        .or_else(|| titled(&others, &["ms", "time"]))
        .or(only)
}

/// Whether several titles are also the names of rows, as in a matrix.
fn names_rows(heading: &Row<'_>, rows: &[Row<'_>]) -> bool {
    let names_row = |title: &&String| is_text(title) && rows.iter().any(|row| row.cell(0) == *title);
    heading.cells.iter().skip(1).filter(names_row).count() > 1
}

/// The columns `from` and `to`.
fn titled_ends(heading: &Row<'_>, rows: &[Row<'_>]) -> Option<[usize; 2]> {
    let [from, to] = END_TITLES.map(|words| heading.cells.iter().position(|title| has_word(title, words)));
    let ends = [from?, to?];
    let have_sites = rows.iter().any(|row| ends.iter().all(|end| is_text(row.cell(*end))));
    // The corner of a matrix may be `from/to`.
    (from != to && have_sites).then_some(ends)
}

/// The first two neighboring columns in which most rows have text, other than notes.
fn text_columns(heading: &Row<'_>, rows: &[Row<'_>]) -> Option<[usize; 2]> {
    let has_text =
        |column: usize| 2 * rows.iter().filter(|row| is_text(row.cell(column))).count() > rows.len();
    let mut neighbors = (1..rows.first()?.cells.len()).map(|second| [second - 1, second]);
    neighbors.find(|ends| ends.iter().all(|end| has_text(*end) && !remarks::is_title(heading.cell(*end))))
}

/// Splits lines into cells, and drops the empty columns that a spreadsheet leaves.
pub(super) fn split<'a>(lines: &[Line<'a>]) -> Vec<Row<'a>> {
    let usual = lines.first().and_then(|(_, first)| cell::separator(first));
    let row = |&line: &Line<'a>| {
        let separator = usual.filter(|usual| line.1.contains(*usual)).or_else(|| cell::separator(line.1));
        Row { line, separator, cells: cell::cells(line.1, separator) }
    };
    let mut rows: Vec<Row<'a>> = lines.iter().map(row).collect();
    let cells = rows.iter().flat_map(|row| row.cells.iter().enumerate());
    let filled: BTreeSet<usize> =
        cells.filter(|(_, cell)| !cell.is_empty()).map(|(column, _)| column).collect();
    for row in &mut rows {
        row.cells = filled.range(..row.cells.len()).map(|column| row.cells[*column].clone()).collect();
    }
    rows
}

/// The error for lines that look like a table, but have no layout that we know.
pub(super) fn unknown_layout(lines: &[Line<'_>]) -> Option<String> {
    let mut rows = split(lines);
    // `London: 240 ms` is no row of a table.
    rows.retain(|row| row.cells.len() > 1 && !row.cell(0).ends_with(':'));
    let (heading, below) = rows.split_first()?;
    let has_columns =
        heading.separator.is_some() && heading.cells.len() > 2 || below.iter().any(Row::has_time);
    (has_columns && heading.cells.iter().any(|title| is_name(title))).then(|| {
        format!(
            "we can't read the table that begins in {}. Write two sites and their round trip in each row, such as oslo,rome,40, or a matrix with the names of the sites in its first row and column",
            quoted(heading.line)
        )
    })
}

pub(super) fn is_site(cell: &str) -> bool {
    cell.contains(char::is_alphanumeric) && cell::time(cell).is_none()
}
