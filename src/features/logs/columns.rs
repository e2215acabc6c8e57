//! Lays out the columns of the log table. An entry that is currently of interest gets a wide column, and other entries get narrow ones. A
//! long run of entries collapses into a single column, called a fold.
//!
//! # Invariants
//!
//! - Within one log, all entries of a column have the same state. They also have the same term, unless all logs agree on these
//!   entries. A fold therefore never hides a difference between logs.

use raft::{Command, Entry, LogIndex, Term};

use crate::features::prelude::*;
use crate::features::shared::plan::LogsPlan;

/// A column of the log table. It covers either one log index, or a range of indexes that are collapsed together (a fold).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Column {
    pub(crate) from: u64,
    pub(crate) to: u64,
    /// Whether the column is wide enough for its cells to show their commands.
    pub(crate) is_wide: bool,
    /// Whether this wide column is reduced to the minimum width that can show a command.
    pub(crate) is_tight: bool,
}

/// The width of a wide column or a fold, as a number of narrow columns.
pub(super) const WIDE: u64 = 3;

impl Column {
    pub(super) fn single(index: u64) -> Column {
        Column { from: index, to: index, is_wide: false, is_tight: false }
    }

    /// The distinct terms of a server's entries in this column, oldest first.
    pub(super) fn terms(self, host: &Host) -> Vec<Term> {
        let mut terms: Vec<Term> =
            (self.from..=self.to).filter_map(|index| host.log().term_at(LogIndex(index))).collect();
        terms.dedup();
        terms
    }

    pub(crate) fn is_fold(self) -> bool {
        self.from < self.to
    }

    pub(crate) fn has(self, index: u64) -> bool {
        (self.from..=self.to).contains(&index)
    }

    /// The CSS class that sets the column's width.
    pub(super) fn class(self) -> &'static str {
        match self {
            Column { is_tight: true, .. } => "wide tight",
            Column { is_wide: true, .. } => "wide",
            _ if self.is_fold() => "folded",
            _ => "slim",
        }
    }

    /// The column's width, as a number of narrow columns.
    pub(crate) fn width(self) -> u64 {
        if self.is_wide || self.is_fold() { WIDE - u64::from(self.is_tight) } else { 1 }
    }
}

/// The total width of the columns, as a number of narrow columns.
pub(crate) fn width_of(columns: &[Column]) -> u64 {
    columns.iter().map(|column| column.width()).sum()
}

/// A server's log, with the indexes after which its cells look different, such as the commit index. A collapsed column must not span such a
/// boundary.
pub(super) struct MarkedLog<'a> {
    pub(super) host: &'a Host,
    /// The last index that the server's snapshot covers.
    pub(super) base: u64,
    /// The log indexes after which the cells of this log change their appearance. These are the commit index, the last index on disk, and
    /// the leader's `matchIndex` and `nextIndex - 1` for this server.
    pub(super) marks: Vec<u64>,
}

impl MarkedLog<'_> {
    fn entry(&self, index: u64) -> Option<&Entry> {
        self.host.log().entry(LogIndex(index)).filter(|_| self.base < index)
    }

    fn term(&self, index: u64) -> Option<Term> {
        self.entry(index).map(|entry| entry.term)
    }

    fn changes_after(&self, index: u64) -> bool {
        self.base == index || self.host.log().last_index().0 == index || self.marks.contains(&index)
    }
}

/// The requirements that `columns` has to meet when it lays out the table.
pub(super) struct Wanted {
    /// The last index that needs a column, even if no log is that long.
    pub(super) last: u64,
    /// The log indexes that always get a wide column.
    pub(super) focus: Vec<u64>,
    /// The log indexes that always get a column of their own, most important first. Their columns are made wide as long as there is room.
    pub(super) single: Vec<u64>,
    /// More log indexes that always get a column of their own. Unlike the columns for `single`, these columns stay narrow even if there is
    /// spare room.
    pub(super) narrow: Vec<u64>,
    /// The available width, as a number of narrow columns.
    pub(super) room: u64,
    /// Whether `focus` has so many indexes that their wide columns must shrink to the smallest width that can still show an entry's
    /// command.
    pub(super) is_tight: bool,
}

/// Lays out the columns for these logs. Runs of similar entries collapse into one column.
pub(super) fn columns(
    logs: &[MarkedLog<'_>],
    Wanted { last, focus, single, narrow, room, is_tight }: &Wanted,
) -> Vec<Column> {
    let shared_base = logs.iter().map(|log| log.base).min().unwrap_or(0);
    let is_wide = |index| focus.contains(&index) || has_rival_commands(logs, index);
    let is_open = |column: &Column| {
        column.is_wide
            || !column.is_fold() && (single.contains(&column.from) || narrow.contains(&column.from))
    };
    let mut columns = Vec::from_iter((0 < shared_base).then_some(Column {
        from: 1,
        to: shared_base,
        is_wide: false,
        is_tight: false,
    }));
    for index in shared_base + 1..=*last {
        let next =
            Column { from: index, to: index, is_wide: is_wide(index), is_tight: *is_tight && is_wide(index) };
        let is_alike =
            |log: &MarkedLog<'_>| !log.changes_after(index - 1) && log.term(index - 1) == log.term(index);
        match columns.last_mut() {
            Some(before) if !is_open(before) && !is_open(&next) && logs.iter().all(is_alike) => {
                before.to = index
            }
            _ => columns.push(next),
        }
    }
    // If the table is too wide, merge the oldest columns on which all logs agree.
    let is_agreed = |column: &Column| {
        !is_open(column)
            && logs
                .iter()
                .all(|log| log.term(column.to).is_some() && log.term(column.to) == logs[0].term(column.to))
    };
    let (mut excess, mut merged) = (width_of(&columns).saturating_sub(*room), Vec::<Column>::new());
    for column in columns {
        let can_merge = |before: &Column| {
            is_agreed(before) && is_agreed(&column) && !logs.iter().any(|log| log.changes_after(before.to))
        };
        match merged.last_mut() {
            Some(before) if 0 < excess && can_merge(before) => {
                excess = (excess + WIDE).saturating_sub(before.width() + column.width());
                before.to = column.to;
            }
            _ => merged.push(column),
        }
    }
    let mut spare = room.saturating_sub(width_of(&merged));
    for index in single {
        if let Some(column) = merged.iter_mut().find(|column| column.has(*index) && column.width() == 1)
            && WIDE - 1 <= spare
        {
            (column.is_wide, spare) = (true, spare - (WIDE - 1));
        }
    }
    merged
}

/// Whether two logs have different commands at the same index and term. This can only happen if a deliberate bug is switched on (§5.3).
fn has_rival_commands(logs: &[MarkedLog<'_>], index: u64) -> bool {
    let entries =
        || logs.iter().filter_map(|log| log.entry(index)).filter(|entry| entry.command != Command::Unknown);
    let is_rival = |one: &Entry, other: &Entry| one.term == other.term && one.command != other.command;
    entries().enumerate().any(|(place, one)| entries().take(place).any(|other| is_rival(one, other)))
}

/// The columns that were planned for the whole lesson. Returns `None` if none were planned, or if the reader has added so many entries that
/// they no longer fit.
pub(super) fn planned(plan: &LogsPlan, last: u64) -> Option<Vec<Column>> {
    let column = |(index, width): (u64, &u64)| Column {
        is_wide: *width > 1,
        is_tight: *width == WIDE - 1,
        ..Column::single(index)
    };
    (last <= plan.widths.len() as u64 && !plan.widths.is_empty())
        .then(|| (1..).zip(&plan.widths).map(column).collect())
}
