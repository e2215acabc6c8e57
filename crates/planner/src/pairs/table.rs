//! Reads round trips from a table with a heading. It has a row for each pair of sites, or it is a matrix.

use std::collections::BTreeSet;

use super::cell::{self, has_word, is_blank, is_name, is_text};
use super::{Pair, Reader, check_limit};
use crate::loose;
use crate::ping::{Line, quoted};
use crate::place::Place;

/// What the columns with the two sites may be called.
const END_TITLES: [&[&str]; 2] =
    [&["from", "src", "source", "origin"], &["to", "dst", "dest", "destination", "target"]];
/// What the column with the round trips may be called, the best first.
const TIME_TITLES: [&str; 10] =
    ["avg", "average", "mean", "median", "p50", "rtt", "latency", "ping", "ms", "time"];

pub(super) struct Table<'a> {
    /// The lines above the heading.
    captions: &'a [Line<'a>],
    heading: Row<'a>,
    rows: Vec<Row<'a>>,
    layout: Layout,
    has_decimal_commas: bool,
}

struct Row<'a> {
    line: Line<'a>,
    separator: Option<char>,
    cells: Vec<String>,
}

#[derive(Clone, Copy)]
enum Layout {
    /// `oslo,rome,38,40,45`, below `from,to,min,avg,max`. The numbers are those of the columns.
    Pairs { ends: [usize; 2], time: Option<usize> },
    /// `oslo,0,40`, below `,oslo,rome`. The corner is the heading's cell above the names of the rows.
    Matrix { has_corner: bool },
}

impl Row<'_> {
    fn cell(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", String::as_str)
    }

    fn has_time(&self) -> bool {
        self.cells.iter().any(|cell| cell::time(cell).is_some())
    }
}

impl<'a> Table<'a> {
    /// The table in these lines. A line that `is_pair` has two sites and a round trip, so it is no heading.
    pub(super) fn find(
        lines: &'a [Line<'a>],
        max_captions: usize,
        is_pair: impl Fn(&str) -> bool,
    ) -> Option<Table<'a>> {
        (0..lines.len().min(max_captions + 1)).find_map(|start| {
            let (captions, lines) = lines.split_at(start);
            let has_separator = |line: &str| cell::separator(line).is_some();
            // `Round trips 2026` looks like a pair, but above CSV it is a caption.
            let is_caption =
                |(_, line): &Line<'_>| !is_pair(line) || !has_separator(line) && has_separator(lines[0].1);
            if is_pair(lines[0].1) || !captions.iter().all(is_caption) {
                return None;
            }
            let mut rows = split(lines);
            let heading = rows.remove(0);
            let layout = Layout::of(&heading, &rows)?;
            let has_decimal_commas =
                rows.iter().flat_map(|row| &row.cells).any(|cell| cell::has_decimal_comma(cell));
            Some(Table { captions, heading, rows, layout, has_decimal_commas })
        })
    }

    pub(super) fn read(&self, reader: &mut Reader<'_>) -> Result<Vec<Pair>, String> {
        for caption in self.captions {
            reader.note([quoted(*caption), "ignored, because it is above the table".to_owned()]);
        }
        let pairs = match self.layout {
            Layout::Pairs { ends, time: Some(time) } => self.read_pairs(ends, time, reader)?,
            Layout::Pairs { time: None, .. } => {
                return Err(format!(
                    "{} doesn't say which column has the round trips. Call that column avg",
                    quoted(self.heading.line)
                ));
            }
            Layout::Matrix { has_corner } => self.read_matrix(has_corner, reader)?,
        };
        if pairs.is_empty() {
            return Err(format!(
                "the table below {} has no round trip. Write each one in ms, such as 40",
                quoted(self.heading.line)
            ));
        }
        Ok(pairs)
    }

    fn read_pairs(
        &self,
        ends: [usize; 2],
        time: usize,
        reader: &mut Reader<'_>,
    ) -> Result<Vec<Pair>, String> {
        let title = self.heading.cell(time);
        let unit = loose::UNITS.iter().find(|(words, _)| has_word(title, words));
        let unit = unit.map_or_else(|| self.stated_unit(""), |(_, unit)| unit);
        if self.heading.cells.len() > 3 {
            reader.note([format!("the column “{title}”"), "the round trips".to_owned()]);
        }
        let mut pairs = Vec::new();
        for row in &self.rows {
            let names = ends.map(|column| row.cell(column));
            if names.iter().any(|name| skips_summary(name, reader)) {
                continue;
            }
            if !names.iter().all(|name| is_site(name)) {
                return Err(format!(
                    "{} doesn't name two sites. Write it like oslo,rome,40, or delete it",
                    quoted(row.line)
                ));
            }
            // An unquoted decimal comma, as in `oslo,rome,40,5`, shifts the cells.
            let mut extra = row.cells.iter().skip(self.heading.cells.len());
            if row.separator == Some(',') && extra.any(|extra| cell::time(extra).is_some()) {
                return Err(self.misfit(row));
            }
            let time = self.read_time(row, time, unit, reader)?;
            pairs.push(Pair { ends: names.map(Place::named), time });
        }
        Ok(pairs)
    }

    fn read_matrix(&self, has_corner: bool, reader: &mut Reader<'_>) -> Result<Vec<Pair>, String> {
        let unit = self.stated_unit(if has_corner { self.heading.cell(0) } else { "" });
        let titles = &self.heading.cells[usize::from(has_corner)..];
        // Each site, with the number of its column.
        let columns: Vec<(usize, Place)> = (1..)
            .zip(titles)
            .filter(|(_, title)| !skips_summary(title, reader))
            .map(|(column, title)| (column, Place::named(title)))
            .collect();
        let mut rows = Vec::new();
        let mut pairs = Vec::new();
        for row in &self.rows {
            let name = row.cell(0).trim_end_matches(':');
            if skips_summary(name, reader) {
                continue;
            }
            let times = row.cells.len().saturating_sub(1);
            // Only spaces don't show which cells are empty.
            let shows_columns = times == titles.len() || times == 0 || row.separator.is_some();
            if !shows_columns || row.cells.iter().skip(1 + titles.len()).any(|extra| !extra.is_empty()) {
                return Err(self.misfit(row));
            }
            if !is_site(name) {
                return Err(format!(
                    "{} doesn't begin with the name of a site. Add the name, or delete the line",
                    quoted(row.line)
                ));
            }
            let from = Place::named(name);
            for (column, to) in columns.iter().filter(|(column, _)| !is_blank(row.cell(*column))) {
                let time = self.read_time(row, *column, unit, reader)?;
                // A zero stands for what wasn't measured, such as the diagonal.
                pairs.extend((time > 0).then(|| Pair { ends: [from.clone(), to.clone()], time }));
            }
            rows.push((row.line, from));
        }
        if !reader.has_named_members && has_both_directions(&pairs) {
            self.check_square(&rows, &columns, &pairs)?;
        }
        Ok(pairs)
    }

    fn read_time(
        &self,
        row: &Row<'_>,
        column: usize,
        unit: &str,
        reader: &mut Reader<'_>,
    ) -> Result<u64, String> {
        let cell = row.cell(column);
        let error =
            |fault: &str| format!("{} has {fault}. Write it in ms, such as 1200 or 0.5", quoted(row.line));
        if cell.is_empty() {
            return Err(error("no round trip"));
        }
        // A cell's own unit counts more than the table's.
        let time = reader.time(&format!("{cell}{unit}")).or_else(|| reader.time(cell));
        let time = time.ok_or_else(|| error(&format!("“{cell}” instead of a round trip")))?;
        if self.has_decimal_commas && cell::may_group_thousands(cell) {
            return Err(error(&format!(
                "“{cell}”, whose point may group thousands, because other cells have a decimal comma"
            )));
        }
        check_limit(row.line, time)?;
        Ok(time)
    }

    /// Refuses a name that only a row or only a column has. It may be mistyped, or no site, but it would become a member.
    fn check_square(
        &self,
        rows: &[(Line<'_>, Place)],
        columns: &[(usize, Place)],
        pairs: &[Pair],
    ) -> Result<(), String> {
        const ADVICE: &str = "Correct its name or delete it, or name the members";
        let is_used = |place: &Place| pairs.iter().any(|pair| pair.ends.contains(place));
        let has_column = |place: &Place| columns.iter().any(|(_, other)| other == place);
        let has_row = |place: &Place| rows.iter().any(|(_, other)| other == place);
        if let Some((line, place)) = rows.iter().find(|(_, place)| !has_column(place) && is_used(place)) {
            return Err(format!("the row “{}” in {} has no column. {ADVICE}", place.name, quoted(*line)));
        }
        if let Some((_, place)) = columns.iter().find(|(_, place)| !has_row(place) && is_used(place)) {
            let heading = quoted(self.heading.line);
            return Err(format!("the column “{}” in {heading} has no row. {ADVICE}", place.name));
        }
        Ok(())
    }

    /// The unit with which a matrix's corner or a caption ends: `RTT (µs)`, `Round trips in seconds`.
    fn stated_unit(&self, corner: &str) -> &'static str {
        let texts = [corner].into_iter().chain(self.captions.iter().map(|(_, caption)| *caption));
        let mut last_words = texts.filter_map(|text| match cell::words(text).collect::<Vec<_>>()[..] {
            // The unit in `Interval: 5 s` belongs to that number.
            [.., before, _] if before.starts_with(|sign: char| sign.is_ascii_digit()) => None,
            ref words => words.last().copied(),
        });
        let unit = last_words.find_map(|word| loose::UNITS.iter().find(|(words, _)| words.contains(&word)));
        unit.map_or("", |(_, unit)| unit)
    }

    fn misfit(&self, row: &Row<'_>) -> String {
        format!(
            "{} doesn't fit the heading in line {}. Write one cell for each column, with commas between the cells and a point in a decimal number",
            quoted(row.line),
            self.heading.line.0
        )
    }
}

impl Layout {
    /// The layout of these rows, if the line above them is their heading.
    fn of(heading: &Row<'_>, rows: &[Row<'_>]) -> Option<Layout> {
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
        match titled_ends(heading, rows).or_else(|| text_columns(rows)) {
            Some(ends) if !names_rows(heading, rows) => Layout::of_pairs(heading, rows, ends),
            _ => Layout::of_matrix(&heading.cells, rows),
        }
    }

    fn of_matrix(titles: &[String], rows: &[Row<'_>]) -> Option<Layout> {
        let first = rows.iter().find(|row| is_site(row.cell(0)) && row.cells.len() > 1)?;
        let has_corner = titles.len() == first.cells.len() || titles[0].is_empty();
        let names = &titles[usize::from(has_corner)..];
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
        let named = TIME_TITLES
            .iter()
            .find_map(|word| others.iter().copied().find(|column| has_word(&titles[*column], &[word])));
        let time = if let [only] = others[..] { Some(only) } else { named };
        let is_heading = time.is_some() || !others.is_empty() && titles.len() == rows[0].cells.len();
        is_heading.then_some(Layout::Pairs { ends, time })
    }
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

/// The first two neighboring columns in which most rows have text.
fn text_columns(rows: &[Row<'_>]) -> Option<[usize; 2]> {
    let has_text =
        |column: usize| 2 * rows.iter().filter(|row| is_text(row.cell(column))).count() > rows.len();
    let mut neighbors = (1..rows.first()?.cells.len()).map(|second| [second - 1, second]);
    neighbors.find(|ends| ends.iter().all(|end| has_text(*end)))
}

/// Splits lines into cells, and drops the empty columns that a spreadsheet leaves.
fn split<'a>(lines: &[Line<'a>]) -> Vec<Row<'a>> {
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

fn is_site(cell: &str) -> bool {
    cell.contains(char::is_alphanumeric) && cell::time(cell).is_none()
}

/// Whether a row or a column only sums up the others. If so, the report says that it was left out.
fn skips_summary(name: &str, reader: &mut Reader<'_>) -> bool {
    let is_summary = cell::is_summary(name) && !reader.is_known(&Place::named(name));
    if is_summary {
        reader.note([
            name.to_owned(),
            "ignored: it looks like a summary. If it is a site, name the members".to_owned(),
        ]);
    }
    is_summary
}

/// Whether a matrix is more than a half without its diagonal. Such a half needs no row for one site, and no column for another.
fn has_both_directions(pairs: &[Pair]) -> bool {
    let all: BTreeSet<_> = pairs.iter().map(|pair| pair.ends.each_ref().map(Place::key)).collect();
    all.iter().any(|[from, to]| all.contains(&[*to, *from]))
}
