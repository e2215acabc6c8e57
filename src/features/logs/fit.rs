//! Chooses the form of the cells and the columns of a table of logs, from its contents and the available room. Free play, lessons and
//! figures all use [`fit`].

use raft::{Entry, LogIndex, Term};

use super::columns::{Column, MarkedLog, Outline, percent_of};
use super::lengths::{Length, Room, bold_width_of, command_width_of, width_of};
use crate::features::prelude::*;

/// What a cell adds to the width of its text: the space to the next cell, and a border.
const PADDING: Length = 45;
/// A command may touch the border.
const COMMAND_PADDING: Length = 30;
/// The least and the usual space between two indexes.
const SPACING: Length = 35;
const AIRY_SPACING: Length = 55;
/// The space between the term and the command in one line.
const GAP: Length = 40;
/// The least height of a row with two lines.
const TWO_LINES: Length = 215;
/// Below this width, the word *term* would crowd a cell.
const MIN_WIDE: Length = 560;
/// A column gets no wider than this, however few there are.
const MAX_UNIT: Length = 1_200;
/// The state machines keep their column if at least this many entries fit beside it.
const ENTRIES_BESIDE_STATE: Length = 12;
/// Commands may be shortened to this width, which has room for *x←7*.
const SHORT_COMMAND: Length = 205;
/// No screen has room for the commands of more entries.
const MAX_COMMANDS: u64 = 50;

/// What all cells of a table show. The term is in every form.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Form {
    /// *term 2* above the command.
    Wide,
    /// *term 2* beside the command, in a low row.
    WideLine,
    /// *2* above the command, as in Figure 6 of the paper.
    Paper,
    /// *t2* beside the command, in a low row. Without the letter, the term would seem to be part of the command.
    PaperLine,
    /// Only *2*, as in Figure 7 of the paper.
    Narrow,
}

impl Form {
    /// The value of the table's `data-form` attribute, from which the style sheet shows and hides the parts of each cell.
    pub(super) fn name(self) -> &'static str {
        match self {
            Form::Wide => "wide",
            Form::WideLine => "wide line",
            Form::Paper => "paper",
            Form::PaperLine => "paper line",
            Form::Narrow => "narrow",
        }
    }
}

/// What a table has to show.
#[derive(Default, Debug)]
pub(super) struct Contents {
    pub(super) outline: Outline,
    /// The highest term of any entry. `None` in a lesson that hasn't taught terms yet.
    pub(super) term: Option<Term>,
    /// The width of the longest command, and the width to which commands may be shortened before they are left out.
    pub(super) command: Length,
    pub(super) short_command: Length,
    /// The width of the column of state machines.
    pub(super) state: Length,
    /// Whether empty columns fill the remaining room, so that a new entry moves no cell.
    pub(super) fills: bool,
    /// The word *term* is only written if at least this many columns have room for it.
    pub(super) wide_columns: Length,
}

/// A form, with the room that it needs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Candidate {
    form: Form,
    /// The least width of a column, and the part of it that isn't available to the command.
    unit: Length,
    beside_command: Length,
    /// The least height of a row.
    row: Length,
}

/// The result of [`fit`].
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct Layout {
    pub(crate) form: Form,
    pub(crate) columns: Vec<Column>,
    /// The least width of a single entry's column, and the width that it has in this room.
    pub(super) least_unit: Length,
    pub(super) unit: Length,
    /// The width for the command in a cell.
    pub(super) command: Length,
    /// The width of the column of state machines, or 0 if it has no room.
    pub(super) state: Length,
    /// Whether a prerendered picture may have the same table, whose form `www/site/poster.js` then switches.
    pub(super) may_be_prerendered: bool,
    /// Whether the visitor is dragging the timeline, so that the table will be replaced in the next frame.
    pub(super) is_fleeting: bool,
}

/// Takes the widest form in which each entry has its own column. If not even the narrowest form fits, old columns fold.
pub(super) fn fit(contents: &Contents, room: Room) -> Layout {
    let outline = &contents.outline;
    let (with_commands, narrow) = contents.candidates(room.target);
    let needs = |candidate: &Candidate| contents.width_in(candidate.unit);
    let crowds_entries = room.width < contents.state + needs(&narrow).min(ENTRIES_BESIDE_STATE * narrow.unit);
    let state = if crowds_entries { 0 } else { contents.state };
    let width = room.width - state;

    let fits = |candidate: &Candidate| {
        let is_wide = matches!(candidate.form, Form::Wide | Form::WideLine);
        let least = if is_wide { contents.wide_columns * candidate.unit } else { 0 };
        candidate.row <= room.row && needs(candidate).max(least) <= width
    };
    let chosen = with_commands.into_iter().find(fits).unwrap_or(narrow);
    // Indexes may stand close together to avoid a fold, but not to make room for empty columns or older entries.
    let airy = chosen.unit.max(width_of(&outline.last.max(10).to_string()) + AIRY_SPACING);
    let columns = if fits(&chosen) {
        let spare = if contents.fills { width.saturating_sub(contents.width_in(airy)) / airy } else { 0 };
        // An index with another digit would need a wider column.
        let same_digits = 10_u64.pow(outline.last.ilog10().max(1) + 1) - 1;
        outline.unfolded(same_digits.min(outline.last + u64::from(spare)), chosen.unit)
    } else {
        outline.folded(width, airy)
    };
    let unit = (100 * width / percent_of(&columns)).min(MAX_UNIT.max(airy));
    let command = if chosen.form == Form::Narrow { 0 } else { unit - chosen.beside_command };
    Layout {
        form: chosen.form,
        columns,
        least_unit: airy,
        unit,
        command,
        state,
        may_be_prerendered: false,
        is_fleeting: false,
    }
}

impl Contents {
    /// The contents of these logs, whose cells get their commands from `label`.
    pub(super) fn of(
        outline: Outline,
        logs: &[MarkedLog<'_>],
        label: &dyn Fn(&Entry, &Host) -> String,
    ) -> Contents {
        let indexes = (outline.compacted + 1..=outline.last).take(MAX_COMMANDS as usize);
        let longest = |log: &MarkedLog<'_>| {
            let entries = indexes.clone().filter_map(|index| log.host.log().entry(LogIndex(index)));
            entries.map(|entry| command_width_of(&label(entry, log.host))).max()
        };
        let command = logs.iter().filter_map(longest).max().unwrap_or(0);
        let term = logs.iter().map(|log| log.host.log().last_term()).max();
        Contents { outline, term, ..Contents::default() }.with_command(command)
    }

    /// Makes room for a command of this width.
    pub(super) fn with_command(self, width: Length) -> Contents {
        let command = self.command.max(width);
        Contents { command, short_command: command.min(SHORT_COMMAND), ..self }
    }

    /// Each form with the width and the row height that it needs, the best form first, as in `wide,2400,215;narrow,0,0`.
    pub(super) fn forms_for_prerendering(&self) -> String {
        let (with_commands, _) = self.candidates(0);
        let line =
            |Candidate { form, unit, row, .. }| format!("{},{},{row};", form.name(), self.width_in(unit));
        with_commands.into_iter().map(line).collect::<String>() + "narrow,0,0"
    }

    /// The forms with more than a number, the best first, and the narrow form. `target` is the least width of any column.
    fn candidates(&self, target: Length) -> (Vec<Candidate>, Candidate) {
        let index = self.outline.last.max(10);
        let of_term = |words: fn(Term) -> String| self.term.map_or(0, |term| bold_width_of(&words(term)));
        let number = of_term(|term| term.to_string());
        let short = of_term(|term| format!("t{term}"));
        let long = of_term(|term| tr!("term {term}"));
        let least = target.max(number + PADDING).max(width_of(&index.to_string()) + SPACING);
        let least_wide = MIN_WIDE.max(long + PADDING).max(width_of(&tr!("entry {index}")) + SPACING);
        let candidate = |form, command: Length| {
            let gap = if self.term.is_some() && command > 0 { GAP } else { 0 };
            let (least, beside_command, row) = match form {
                Form::Wide => (least_wide, COMMAND_PADDING, TWO_LINES),
                Form::WideLine => (least_wide, PADDING + long + gap, 0),
                Form::Paper => (least, COMMAND_PADDING, TWO_LINES),
                Form::PaperLine => (least, PADDING + short + gap, 0),
                Form::Narrow => (least, 0, 0),
            };
            Candidate { form, unit: least.max(beside_command + command), beside_command, row }
        };
        let mut candidates =
            vec![candidate(Form::Wide, self.command), candidate(Form::WideLine, self.command)];
        for command in [self.command, self.short_command].into_iter().filter(|command| *command > 0) {
            candidates.extend([Form::Paper, Form::PaperLine].map(|form| candidate(form, command)));
        }
        (candidates, candidate(Form::Narrow, 0))
    }

    /// The width of all entries without folds, if each has a column of the width `unit`.
    fn width_in(&self, unit: Length) -> Length {
        let Outline { compacted, last, .. } = self.outline;
        let snapshot = (percent_of(&self.outline.unfolded(compacted, unit)) * unit).div_ceil(100);
        Length::try_from(last - compacted).unwrap_or(Length::MAX).saturating_mul(unit).min(1 << 30) + snapshot
    }
}

impl Layout {
    /// The key of the cells at this place of a row. A cell normally stays with its entry. But a drag shows other entries in each frame, and
    /// the browser takes far longer to style a new cell than to change its text.
    pub(super) fn key(&self, place: usize) -> u64 {
        if self.is_fleeting { place as u64 } else { self.columns[place].from }
    }

    /// The same layout, with columns that are no wider than necessary. A figure takes only the room that it needs.
    pub(super) fn compact(self, contents: &Contents) -> Layout {
        let spare = self.unit.saturating_sub(self.least_unit);
        Layout {
            unit: self.least_unit,
            command: self.command.saturating_sub(spare).min(contents.command),
            ..self
        }
    }

    /// The width of a cell that spans these columns.
    pub(super) fn width_of(&self, columns: &[Column]) -> Length {
        (percent_of(columns) * self.unit / 100).saturating_sub(PADDING)
    }

    /// The CSS custom properties from which the style sheet computes the widths of the columns.
    pub(super) fn style(&self) -> String {
        format!("--columns:{};--max-unit:{}", percent_of(&self.columns), MAX_UNIT.max(self.least_unit))
    }
}
