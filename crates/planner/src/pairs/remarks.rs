//! Reads what stands beside the numbers: captions, comments, and the columns of units and notes. None of them is ignored if it
//! changes what the numbers mean.

use super::Reader;
use super::cell::{self, is_blank};
use crate::meaning::{self, Meaning, Unclear, has_word};
use crate::ping::{self, Line, quoted};

/// What a column with the unit of each row may be called.
const UNIT_TITLES: &str = "unit units uom scale factor multiplier einheit unité unidad 单位";
/// What a column of free text may be called.
const NOTE_TITLES: &str = "note notes comment comments remark remarks description info notiz bemerkung kommentar remarque \
                           commentaire notas 备注 说明";
/// Below these titles, `us` is the country.
const PLACE_TITLES: &str = "country region geo continent area zone location market";
/// Cells that say that their row has only an extreme of the round trips.
const EXTREMES: [&str; 7] = ["min", "minimum", "max", "maximum", "p90", "p95", "p99"];

/// Whether a title says that its column has units or notes, and no times.
pub(super) fn is_title(title: &str) -> bool {
    (has_word(title, UNIT_TITLES) || has_word(title, NOTE_TITLES))
        && Meaning::of_title(title).is_ok_and(|said| !said.has_unit())
}

/// Refuses a caption that says that the numbers are something else, where no column's title says what they are.
pub(super) fn check_subject(caption: Line<'_>) -> Result<(), String> {
    if meaning::is_about_other_measure(caption.1) {
        return Err(format!(
            "{} says that these numbers aren't round trips. Paste round trips, or delete that text",
            quoted(caption)
        ));
    }
    Ok(())
}

impl Reader<'_> {
    /// Adds what a caption or a comment says about all numbers to what is `known`.
    pub(super) fn with_caption(&mut self, known: Meaning, line: Line<'_>) -> Result<Meaning, String> {
        let unclear = |_| Unclear::error(&quoted(line));
        let said = Meaning::of_text(line.1).map_err(unclear)?;
        let both = known.and(said).map_err(unclear)?;
        if Meaning::default().is_changed_by(said) {
            self.note([quoted(line), said.describe()]);
        }
        Ok(both)
    }

    /// Adds what the other cells of a row, each with its title, and its comment say about its times.
    pub(super) fn with_row<'t>(
        &mut self,
        known: Meaning,
        mut cells: impl Iterator<Item = (&'t str, String)>,
        line: Line<'_>,
    ) -> Result<Meaning, String> {
        let meaning =
            cells.try_fold(known, |known, (title, cell)| self.with_cell(known, title, &cell, line))?;
        self.check_comment(meaning, line)?;
        Ok(meaning)
    }

    /// Adds what a cell beside a row's times says about them. Its column may have no title.
    fn with_cell(
        &mut self,
        known: Meaning,
        title: &str,
        cell: &str,
        line: Line<'_>,
    ) -> Result<Meaning, String> {
        if is_blank(cell) || has_word(title, PLACE_TITLES) || meaning::is_other_measure(title) {
            return Ok(known);
        }
        let column = if title.is_empty() { String::new() } else { format!(" in the column “{title}”") };
        let unclear = |_| Unclear::error(&format!("“{cell}”{column} of {}", quoted(line)));
        let has_units = has_word(title, UNIT_TITLES);
        if !has_units && cell::time(cell).is_some() {
            return Ok(known);
        }
        let said =
            if has_units { Meaning::of_title(cell) } else { Meaning::of_text(cell) }.map_err(unclear)?;
        // Without a title that says so, `us` may also be the country.
        let is_clear =
            if has_units { said.has_unit() } else { !title.is_empty() && !meaning::is_ambiguous_unit(cell) };
        if is_clear && meaning::is_statement(cell) {
            let both = known.and(said).map_err(unclear)?;
            if known.is_changed_by(said) {
                self.note([format!("“{cell}”{column}"), both.describe()]);
            }
            return Ok(both);
        }
        // In a table with several rows for each pair, a cell says what its row has measured.
        let is_other_row = !is_title(title)
            && (EXTREMES.contains(&&*cell.to_lowercase())
                || !cell.contains(' ') && meaning::is_other_measure(cell));
        if has_units || is_other_row || known.is_changed_by(said) { Err(unclear(Unclear)) } else { Ok(known) }
    }

    /// Refuses the comment at the end of a line, if it changes the meaning of that line.
    pub(super) fn check_comment(&self, known: Meaning, line: Line<'_>) -> Result<(), String> {
        let comment = self.comments.iter().find(|comment| comment.line.0 == line.0);
        comment.map_or(Ok(()), |comment| comment.check(known))
    }
}

/// What follows a `#`.
pub(crate) struct Comment<'a> {
    pub(super) line: Line<'a>,
    text: &'a str,
}

impl Comment<'_> {
    /// All comments in a text.
    pub(crate) fn all(text: &str) -> Vec<Comment<'_>> {
        let comments = ping::lines_with_comments(text)
            .filter_map(|line| Some(Comment { line, text: ping::split_comment(line.1).1? }));
        comments.collect()
    }

    /// Whether it has a line of its own, so that it is about all numbers.
    pub(super) fn is_caption(&self) -> bool {
        self.line.1.starts_with('#')
    }

    /// Refuses it, if it doesn't agree with how the numbers are read.
    pub(crate) fn check(&self, known: Meaning) -> Result<(), String> {
        match Meaning::of_text(self.text) {
            Ok(said) if !known.is_changed_by(said) => Ok(()),
            _ => Err(Unclear::error(&format!("the comment in {}", quoted(self.line)))),
        }
    }
}
