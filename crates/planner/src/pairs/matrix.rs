//! Reads a table whose rows and columns are sites.

use std::collections::BTreeSet;

use super::cell::{self, is_blank, is_text};
use super::layout::{Row, is_site};
use super::table::{Table, skips_summary};
use super::{Pair, Reader, remarks};
use crate::meaning::{self, Meaning, Unclear};
use crate::ping::{Line, quoted};
use crate::place::Place;

/// What a cell says if its measurement has failed.
const FAILURES: &str = "timeout timed error failed unreachable inf";

impl Table<'_> {
    pub(super) fn read_matrix(
        &self,
        has_corner: bool,
        of_captions: Meaning,
        reader: &mut Reader<'_>,
    ) -> Result<Vec<Pair>, String> {
        let titles = &self.heading.cells[usize::from(has_corner)..];
        let meaning = self.matrix_meaning(has_corner, of_captions, reader)?;
        // Each site, with the number of its column.
        let mut columns: Vec<(usize, Place)> = Vec::new();
        let mut note_columns = Vec::new();
        for (column, title) in (1..).zip(titles) {
            if self.has_notes(column, title, reader) {
                reader.note([format!("the column “{title}”"), "notes, not a site".to_owned()]);
                note_columns.push(column);
            } else if !skips_summary(title, reader) {
                columns.push((column, Place::named(title)));
            }
        }
        let ends_with_notes = note_columns.last() == Some(&titles.len());
        let mut rows = Vec::new();
        let mut pairs = Vec::new();
        for row in self.rows.iter().filter(|row| !self.is_footer(row)) {
            let name = row.cell(0).trim_end_matches(':');
            if skips_summary(name, reader) {
                continue;
            }
            let cells = row.cells.len().saturating_sub(1);
            // Only spaces don't show which cells are empty.
            let shows_columns = cells == titles.len()
                || cells == 0
                || row.separator.is_some()
                || ends_with_notes && cells + 1 >= titles.len();
            let has_extra =
                !ends_with_notes && row.cells.iter().skip(1 + titles.len()).any(|extra| !extra.is_empty());
            let is_shifted = note_columns.iter().any(|column| cell::time(row.cell(*column)).is_some());
            if !shows_columns || has_extra || is_shifted {
                return Err(self.misfit(row));
            }
            if !is_site(name) {
                return Err(format!(
                    "{} doesn't begin with the name of a site. Add the name, or delete the line",
                    quoted(row.line)
                ));
            }
            let notes =
                note_columns.iter().map(|column| (&*titles[column - 1], row.text(*column, titles.len())));
            let meaning = reader.with_row(meaning, notes, row.line)?;
            let from = Place::named(name);
            for (column, to) in columns.iter().filter(|(column, _)| !is_blank(row.cell(*column))) {
                let time = self.read_time(row, *column, meaning, reader)?;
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

    /// Whether a row is a remark about the whole matrix, such as `Unit: µs`.
    fn is_footer(&self, row: &Row<'_>) -> bool {
        let is_one_text = row.cells.iter().skip(1).all(String::is_empty)
            || row.separator.is_none() && self.heading.separator.is_some();
        let names_column = self.heading.cells.iter().any(|title| !title.is_empty() && title == row.cell(0));
        !names_column && !row.has_time() && (is_one_text || meaning::is_statement(row.line.1))
    }

    fn names_row(&self, title: &str) -> bool {
        self.rows.iter().any(|row| row.cell(0) == title)
    }

    /// Whether a column has notes or units. One with an unknown title may also be a site whose measurements have all failed.
    fn has_notes(&self, column: usize, title: &str, reader: &Reader<'_>) -> bool {
        let cells = || self.rows.iter().map(|row| row.cell(column));
        let is_measurement = |cell: &str| cell::time(cell).is_some() || meaning::has_word(cell, FAILURES);
        let has_only_text =
            cells().any(|cell| is_text(cell) && is_site(cell)) && !cells().any(is_measurement);
        let has_all_sites =
            self.rows.iter().all(|row| self.heading.cells.iter().any(|title| title == row.cell(0)));
        let names_site = self.names_row(title) || reader.is_known(&Place::named(title));
        title.is_empty() || !names_site && (remarks::is_title(title) || has_only_text && has_all_sites)
    }

    /// What the corner and the lines around the matrix say about its numbers.
    fn matrix_meaning(
        &self,
        has_corner: bool,
        of_captions: Meaning,
        reader: &mut Reader<'_>,
    ) -> Result<Meaning, String> {
        let (corner, titles) = self.heading.cells.split_at(usize::from(has_corner));
        let corner = corner.first().map(|corner| (self.heading.line.0, &**corner));
        let footers = self.rows.iter().filter(|row| self.is_footer(row)).map(|row| row.line);
        let own: Vec<Line<'_>> = corner.into_iter().chain(footers).collect();
        let meaning = own.iter().try_fold(of_captions, |known, line| reader.with_caption(known, *line))?;
        let mut texts = own.into_iter().chain(self.captions.iter().copied()).chain(reader.captions());
        texts.try_for_each(remarks::check_subject)?;
        reader.check_comment(meaning, self.heading.line)?;

        // `Frankfurt (µs)` would pass for a city. `us` is only a unit if all columns have it, or else all rows.
        let has_us = |name: &str| meaning::has_word(name, "us");
        let is_us_a_unit = titles.iter().all(|title| has_us(title))
            && !self.rows.iter().any(|row| has_us(row.cell(0)))
            || self.rows.iter().all(|row| has_us(row.cell(0))) && !titles.iter().any(|title| has_us(title));
        let has_other_meaning = |name: &str| {
            let is_name = has_us(name) && !is_us_a_unit;
            let is_marked = name.contains(['(', '[', '_']);
            is_marked && !is_name && !Meaning::of_text(name).is_ok_and(|said| !meaning.is_changed_by(said))
        };
        if let Some(column) = titles.iter().position(|title| has_other_meaning(title)) {
            return Err(Unclear::error(&self.column_name(column + usize::from(has_corner))));
        }
        match self.rows.iter().find(|row| has_other_meaning(row.cell(0))) {
            Some(row) => Err(Unclear::error(&format!("“{}” in {}", row.cell(0), quoted(row.line)))),
            None => Ok(meaning),
        }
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
}

/// Whether a matrix is more than a half without its diagonal. Such a half needs no row for one site, and no column for another.
fn has_both_directions(pairs: &[Pair]) -> bool {
    let all: BTreeSet<_> = pairs.iter().map(|pair| pair.ends.each_ref().map(Place::key)).collect();
    all.iter().any(|[from, to]| all.contains(&[*to, *from]))
}
