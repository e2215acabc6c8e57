//! The columns of the table of logs. Each entry has its own column while there is room. After that, old entries share a column.
//!
//! # Invariants
//!
//! - Within one log, all entries of a fold have the same term and the same state, so a fold never hides a difference between logs. Only a
//!   gap does, and its cells claim nothing.

use raft::{LogIndex, Term};

use super::lengths::{Length, width_of};
use crate::features::prelude::*;

/// The space around a range of indexes, which must be wider than its dash.
const RANGE_SPACING: Length = 80;

/// This many of the newest entries get their own columns before old terms get theirs.
const NEWEST: u64 = 5;

/// A column of the table, which covers the indexes `from` to `to`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Column {
    pub(crate) from: u64,
    pub(crate) to: u64,
    /// Whether the column is a *gap*, whose entries differ in ways that there is no room to show.
    pub(crate) is_gap: bool,
    /// The width, in percent of a single entry's column.
    pub(crate) percent: u32,
}

impl Column {
    pub(super) fn single(index: u64) -> Column {
        Column { from: index, to: index, is_gap: false, percent: 100 }
    }

    /// Whether the column has several entries.
    pub(crate) fn is_fold(self) -> bool {
        self.from < self.to
    }

    pub(crate) fn has(self, index: u64) -> bool {
        (self.from..=self.to).contains(&index)
    }

    /// The index or the range above the column.
    pub(super) fn heading(self) -> String {
        match self {
            Column { is_gap: true, .. } => "…".to_owned(),
            Column { from, to, .. } if from < to => format!("{from}–{to}"),
            Column { to, .. } => to.to_string(),
        }
    }
}

/// The total width of the columns, in percent of a single entry's column.
pub(super) fn percent_of(columns: &[Column]) -> u32 {
    columns.iter().map(|column| column.percent).sum()
}

/// A server's log, with the indexes after which its cells look different.
pub(super) struct MarkedLog<'a> {
    pub(super) host: &'a Host,
    /// The last index that the server's snapshot covers.
    pub(super) base: u64,
    /// The commit index, the last index on disk, and the leader's `matchIndex` for this server.
    pub(super) marks: Vec<u64>,
}

impl MarkedLog<'_> {
    pub(super) fn last(&self) -> u64 {
        self.host.log().last_index().0
    }

    pub(super) fn term(&self, index: u64) -> Option<Term> {
        self.host.log().term_at(LogIndex(index))
    }

    /// The indexes after which this log's term or state changes.
    fn boundaries(&self) -> impl Iterator<Item = u64> {
        let entries = || self.host.log().iter();
        let pairs = entries().zip(entries().skip(1));
        let terms = pairs.filter(|(one, next)| one.term != next.term).map(|(one, _)| one.index.0);
        let inner = terms.chain(self.marks.iter().copied());
        inner.filter(|index| (self.base..self.last()).contains(index)).chain([self.base, self.last()])
    }
}

/// What decides where logs may fold.
#[derive(Default, Debug)]
pub(super) struct Outline {
    /// The entries up to this index share one column, because all servers have compacted them.
    pub(super) compacted: u64,
    /// The last index that needs a column.
    pub(super) last: u64,
    /// The indexes that keep their own columns the longest, the most important first.
    pub(super) pinned: Vec<u64>,
    /// The indexes after which some log's term or state changes, in ascending order.
    boundaries: Vec<u64>,
    /// The last index of each log.
    ends: Vec<u64>,
    /// For each log, the first index at which it differs from the most up-to-date log (§5.4.1).
    differences: Vec<u64>,
}

impl Outline {
    /// The outline of these logs, with a column for each of the `pinned` indexes.
    pub(super) fn of(logs: &[MarkedLog<'_>], mut pinned: Vec<u64>) -> Outline {
        let mut boundaries = Vec::new();
        logs.iter().flat_map(MarkedLog::boundaries).for_each(|index| insert(&mut boundaries, index));
        let newest = logs.iter().max_by_key(|log| log.host.log().end());
        let difference = |log: &MarkedLog<'_>| {
            let newest = newest?;
            let mut starts = boundaries.iter().map(|index| index + 1);
            starts.find(|&index| log.base.max(newest.base) < index && log.term(index) != newest.term(index))
        };
        let compacted = logs.iter().map(|log| log.base).min().unwrap_or(0);
        pinned.retain(|index| compacted < *index);
        let ends: Vec<u64> = logs.iter().map(MarkedLog::last).collect();
        Outline {
            compacted,
            last: ends.iter().chain(&pinned).copied().fold(compacted + 1, u64::max),
            differences: logs.iter().filter_map(difference).collect(),
            pinned,
            boundaries,
            ends,
        }
    }

    /// The outline of logs that have no entries yet, with columns up to `last`.
    pub(super) fn empty(last: u64) -> Outline {
        Outline { last, ..Outline::default() }
    }

    /// A column for each index up to `last`, and one for all compacted entries. `unit` is the width of a single entry's column.
    pub(super) fn unfolded(&self, last: u64, unit: Length) -> Vec<Column> {
        let snapshot = (self.compacted > 0).then(|| self.column(1, self.compacted, unit));
        snapshot.into_iter().chain((self.compacted + 1..=last).map(Column::single)).collect()
    }

    /// The columns that fit into `width`. They begin as one gap, from which the most telling columns are split off first. So the oldest
    /// entries are the first to fold, and the first to disappear in a gap.
    pub(super) fn folded(&self, width: Length, unit: Length) -> Vec<Column> {
        let mut cuts = vec![0, self.last];
        let mut split_off = |from: u64, to: u64| {
            let mut wanted = cuts.clone();
            [from - 1, to].into_iter().for_each(|cut| insert(&mut wanted, cut));
            let fits = percent_of(&self.columns(&wanted, unit)) * unit <= 100 * width;
            if fits {
                cuts = wanted;
            }
            fits
        };
        let newest_first = || (self.compacted + 1..=self.last).rev();
        let run_ends = || self.boundaries.iter().rev().copied().filter(|end| *end > 0);
        for index in self.pinned.iter().copied().chain([self.last]) {
            split_off(index, index);
        }
        let newest_runs = run_ends().take_while(|end| self.last <= end + NEWEST);
        for end in self.ends.iter().copied().filter(|end| *end > 0).chain(newest_runs) {
            _ = split_off(self.start_of_run(end), end) || split_off(end, end);
        }
        _ = newest_first().take(NEWEST as usize).all(|index| split_off(index, index));
        if run_ends().all(|end| split_off(self.start_of_run(end), end)) {
            self.differences.iter().for_each(|&index| _ = split_off(index, index));
        }
        _ = newest_first().all(|index| split_off(index, index));
        self.columns(&cuts, unit)
    }

    /// The first index from which nothing changes in any log, up to `index`.
    fn start_of_run(&self, index: u64) -> u64 {
        self.boundaries.iter().rfind(|boundary| **boundary < index).map_or(1, |boundary| boundary + 1)
    }

    /// The columns that end at each of the `cuts` after the first.
    fn columns(&self, cuts: &[u64], unit: Length) -> Vec<Column> {
        cuts.windows(2).map(|pair| self.column(pair[0] + 1, pair[1], unit)).collect()
    }

    fn column(&self, from: u64, to: u64, unit: Length) -> Column {
        let column = Column { from, to, is_gap: from < self.start_of_run(to), percent: 100 };
        if !column.is_fold() {
            return column;
        }
        let width = width_of(&column.heading()) + RANGE_SPACING;
        Column { percent: (100 * width).div_ceil(unit).max(100), ..column }
    }
}

/// Adds a number to an ascending list that doesn't have it yet.
fn insert(list: &mut Vec<u64>, number: u64) {
    if let Err(index) = list.binary_search(&number) {
        list.insert(index, number);
    }
}
