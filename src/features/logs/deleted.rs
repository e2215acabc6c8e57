//! The entries that were just deleted from a log. They are shown in a separate row below the logs.

use std::ops::RangeInclusive;

use player::marks::Deleted;
use player::names::label;
use raft::{LogIndex, Term};

use crate::features::prelude::*;
use crate::features::shared::classes::term_class;

/// How many characters of server names and entry labels fit into a row on a phone. A longer row shows a range of indexes instead of the
/// labels.
const MAX_LETTERS: usize = 34;

/// A range of entries that one or more servers have deleted from their logs.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Deletion {
    pub(super) servers: ServerSet,
    pub(super) indexes: RangeInclusive<u64>,
    /// The term and the command of each deleted entry. If very many entries were deleted, only the last ones are listed.
    pub(super) entries: Vec<(Term, String)>,
}

/// The row of deleted entries below the logs. It has room for one deletion, and prefers a server that the current step mentions. While the
/// logs show only what one server knows, only that server's own deletion appears, because it can't know about other deletions.
pub(crate) fn deleted_row(player: &Player) -> Option<Deletion> {
    let is_known = |host: &&Host| {
        player
            .inspection
            .sight
            .as_ref()
            .is_none_or(|sight| sight.knowledge.server == host.id() && player.shows_decision())
    };
    let rows = merged(
        player
            .world()
            .hosts()
            .iter()
            .filter(is_known)
            .filter_map(|host| Deletion::marked(host, player))
            .collect(),
    );
    rows.into_iter()
        .max_by_key(|row| (!row.servers.intersection(player.named().servers).is_empty(), row.servers.len()))
}

/// Merges the deletions of servers that have deleted the same entries, so that they share a row.
pub(super) fn merged(all: Vec<Deletion>) -> Vec<Deletion> {
    let mut rows: Vec<Deletion> = Vec::new();
    for deletion in all {
        match rows.iter_mut().find(|row| row.indexes == deletion.indexes && row.entries == deletion.entries) {
            Some(row) => row.servers = row.servers.union(deletion.servers),
            None => rows.push(deletion),
        }
    }
    rows
}

impl Deletion {
    /// The entries that a server has deleted since the previous step.
    pub(super) fn marked(host: &Host, player: &Player) -> Option<Deletion> {
        let Deleted { from, entries } = player.marks(&player.run)?.deleted(host)?;
        Some(Deletion {
            servers: ServerSet::from_iter([host.id()]),
            indexes: from.0..=entries.last()?.index.0,
            entries: entries.iter().map(|entry| (entry.term, label(entry, None, player.names()))).collect(),
        })
    }

    fn range(&self) -> String {
        scenario::entry_range(LogIndex(*self.indexes.start()), LogIndex(*self.indexes.end()))
    }

    /// Describes the deleted entries for screen readers.
    pub(super) fn in_words(&self) -> String {
        let describe = |(term, label): &(Term, String)| {
            if label.is_empty() { tr!("term {term}") } else { label.clone() }
        };
        let described: Vec<String> = self.entries.iter().map(describe).collect();
        tr!("deleted {}", tr!("{}: {}", self.range(), described.join(translated(", "))))
    }

    /// Draws the row of deleted entries. `has_terms` is false for beginners, who haven't learned about terms yet.
    pub(super) fn draw(&self, has_terms: bool) -> Html {
        let cell = |words: String, first: Term, last: Term| {
            let terms = if first == last { tr!("term {}", last) } else { tr!("terms {first}–{last}") };
            html! { <del class={term_class(last)}><b>{ words }</b>if has_terms { { " " }<small>{ terms }</small> }</del> }
        };
        let letters = 4 * self.servers.len() as usize
            + self.entries.iter().map(|(_, label)| language::width(label) + " term 1  ".len()).sum::<usize>();
        let are_single = letters <= MAX_LETTERS && self.entries.iter().all(|(_, label)| !label.is_empty());
        let cells: Html = match self.entries.first().zip(self.entries.last()) {
            Some(((first, _), (last, _))) if !are_single => cell(self.range(), *first, *last),
            _ => self.entries.iter().map(|(term, label)| cell(label.clone(), *term, *term)).collect(),
        };
        let servers: Vec<String> = self.servers.iter().map(|server| server.to_string()).collect();
        html! { <p class="deleted-row"><span>{ "✕ " }{ tr!("Deleted from {}", servers.join(translated(", "))) }</span>{ " " }{ cells }</p> }
    }
}
