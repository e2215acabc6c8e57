//! Reads round trips from a table with a heading. It has a row for each pair of sites, or it is a matrix.

use super::cell::{self, is_blank};
use super::layout::{Layout, Row, is_site, split};
use super::{Pair, QUESTION, Reader, check_limit, remarks};
use crate::meaning::{self, Meaning, Unclear};
use crate::ping::{Line, quoted};
use crate::place::Place;

/// Hardly any network has a shorter round trip, in microseconds.
const SHORTEST: u64 = 50;

pub(super) struct Table<'a> {
    /// The lines above the heading.
    pub(super) captions: &'a [Line<'a>],
    pub(super) heading: Row<'a>,
    pub(super) rows: Vec<Row<'a>>,
    layout: Layout,
    has_decimal_commas: bool,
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
        let mut meaning = Meaning::default();
        for line in reader.captions() {
            meaning = reader.with_caption(meaning, line)?;
        }
        for &caption in self.captions {
            meaning = reader.with_caption(meaning, caption)?;
            if Meaning::of_text(caption.1).is_ok_and(|said| !Meaning::default().is_changed_by(said)) {
                reader.note([quoted(caption), "ignored, because it is above the table".to_owned()]);
            }
        }
        let pairs = match self.layout {
            Layout::Pairs { ends, time: Some(time) } => self.read_pairs(ends, time, meaning, reader)?,
            Layout::Pairs { time: None, .. } => {
                return Err(format!(
                    "{} doesn't say which column has the round trips. Call that column avg",
                    quoted(self.heading.line)
                ));
            }
            Layout::Matrix { has_corner } => self.read_matrix(has_corner, meaning, reader)?,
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
        of_captions: Meaning,
        reader: &mut Reader<'_>,
    ) -> Result<Vec<Pair>, String> {
        let meaning = self.column_meaning(ends, time, of_captions)?;
        let is_spelled_out = meaning.has_unit() && meaning.has_direction();
        if !(is_spelled_out || meaning::is_plain_title(self.heading.cell(time)) || reader.has_answer()) {
            return Err(format!("we don't understand the title of {}. {QUESTION}", self.column_name(time)));
        }
        reader.note([format!("the column “{}”", self.heading.cell(time)), meaning.describe()]);
        reader.check_comment(meaning, self.heading.line)?;
        // What a row has beyond the heading belongs to its last note, or else is a note without a title.
        let width = self.heading.cells.len();
        let last_column = if remarks::is_title(self.heading.cell(width - 1)) { width - 1 } else { width };
        let mut pairs = Vec::new();
        for row in self.rows.iter().filter(|row| !has_units(row, ends, time)) {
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
            let others = (0..=last_column).filter(|column| !ends.contains(column) && *column != time);
            let notes = others.map(|column| (self.heading.cell(column), row.text(column, last_column)));
            let meaning = reader.with_row(meaning, notes, row.line)?;
            let time = self.read_time(row, time, meaning, reader)?;
            pairs.push(Pair { ends: names.map(Place::named), time });
        }
        Ok(pairs)
    }

    /// What the heading says about the column with the times.
    fn column_meaning(&self, ends: [usize; 2], time: usize, of_captions: Meaning) -> Result<Meaning, String> {
        if meaning::is_other_measure(self.heading.cell(time)) {
            return Err(format!(
                "{} has no round trips. Add a column with them, and call it rtt_ms",
                self.column_name(time)
            ));
        }
        let is_empty = |column: &usize| self.rows.iter().all(|row| is_blank(row.cell(*column)));
        let others = (0..self.heading.cells.len()).filter(|column| !ends.contains(column) && *column != time);
        let others = others.filter(|column| !meaning::is_other_measure(self.heading.cell(*column)));
        let (empty, filled): (Vec<usize>, Vec<usize>) = others.partition(is_empty);
        // Spaces divide `rtt in us` into three titles, of which two have no cells.
        let is_spaced = self.heading.separator.is_none();
        let rest_of_title = empty.iter().copied().filter(|_| is_spaced);
        let titles = [time].into_iter().chain(rest_of_title).map(|column| self.heading.cell(column));
        let units = self.rows.iter().filter(|row| has_units(row, ends, time)).map(|row| row.cell(time));
        let title: Vec<&str> = titles.chain(units).collect();
        let meaning = Meaning::of_title(&title.join(" ")).and_then(|said| said.and(of_captions));
        let meaning = meaning.map_err(|_| Unclear::error(&self.column_name(time)))?;
        for column in filled.into_iter().chain(empty) {
            let said = Meaning::of_text(self.heading.cell(column)).unwrap_or_default();
            let has_flags = self
                .rows
                .iter()
                .any(|row| is_flag(row.cell(column), said.is_one_way() != meaning.is_one_way()));
            // Beside `min_us`, a column `avg` is hardly in ms.
            if meaning.is_changed_by(meaning.or(said)) || said.has_direction() && has_flags {
                return Err(Unclear::error(&self.column_name(column)));
            }
        }
        Ok(meaning)
    }

    /// *the column “rtt” in line 1*
    pub(super) fn column_name(&self, column: usize) -> String {
        format!("the column “{}” in {}", self.heading.cell(column), quoted(self.heading.line))
    }

    pub(super) fn read_time(
        &self,
        row: &Row<'_>,
        column: usize,
        meaning: Meaning,
        reader: &mut Reader<'_>,
    ) -> Result<u64, String> {
        let cell = row.cell(column);
        let error =
            |fault: &str| format!("{} has {fault}. Write it in ms, such as 1200 or 0.5", quoted(row.line));
        if cell.is_empty() {
            return Err(error("no round trip"));
        }
        let time = reader.time(cell, meaning);
        let time = time.ok_or_else(|| error(&format!("“{cell}” instead of a round trip")))?;
        if self.has_decimal_commas && cell::may_group_thousands(cell) {
            return Err(error(&format!(
                "“{cell}”, whose point may group thousands, because other cells have a decimal comma"
            )));
        }
        if meaning.has_small_unit()
            && cell::may_group_thousands(cell)
            && (row.separator == Some(';') || time < SHORTEST)
        {
            return Err(format!(
                "{} has “{cell}”, whose point may group thousands. Write a whole number",
                quoted(row.line)
            ));
        }
        check_limit(row.line, time)?;
        Ok(time)
    }

    pub(super) fn misfit(&self, row: &Row<'_>) -> String {
        format!(
            "{} doesn't fit the heading in line {}. Write one cell for each column, with commas between the cells and a point in a decimal number",
            quoted(row.line),
            self.heading.line.0
        )
    }
}

/// Whether a row is a second heading, with the units: `,,µs`.
fn has_units(row: &Row<'_>, ends: [usize; 2], time: usize) -> bool {
    ends.iter().all(|end| is_blank(row.cell(*end)))
        && cell::is_text(row.cell(time))
        && meaning::is_statement(row.cell(time))
}

/// Whether a cell has this truth value.
fn is_flag(cell: &str, value: bool) -> bool {
    let words =
        if value { ["true", "yes", "y", "1", "x", "✓"] } else { ["false", "no", "n", "0", "f", "✗"] };
    words.contains(&&*cell.to_lowercase())
}

/// Whether a row or a column only sums up the others. If so, the report says that it was left out.
pub(super) fn skips_summary(name: &str, reader: &mut Reader<'_>) -> bool {
    let is_summary = cell::is_summary(name) && !reader.is_known(&Place::named(name));
    if is_summary {
        reader.note([
            name.to_owned(),
            "ignored: it looks like a summary. If it is a site, name the members".to_owned(),
        ]);
    }
    is_summary
}
