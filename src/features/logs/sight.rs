//! The logs as one server knows them: its own, each follower's up to matchIndex, and what a message quotes.

use player::sight::{ComparedCell, Sight};
use player::variables::{EntryId, Value, Variable};
use raft::{LogIndex, Term};

use super::columns::Column;

use crate::features::prelude::*;

/// What the selected server knows of one row.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct KnownLog {
    pub(super) seen_by: ServerId,
    /// Whether that server has followers.
    pub(super) has_indexes: bool,
    /// Whether it is its own, or it has heard that server lately.
    pub(super) is_heard: bool,
    /// The cells after this index are quiet.
    pub(super) clear_to: u64,
    compared: Option<ComparedCell>,
    /// Its entries that the message of the open decision tells of.
    quoted: Vec<EntryId>,
    /// Where nextIndex was, if the open decision has moved it back.
    pub(super) earlier_next: Option<u64>,
    /// matchIndex and nextIndex, each with its name, and whether it has just changed.
    indexes: Vec<(&'static str, String, bool)>,
}

impl KnownLog {
    pub(super) fn of(server: ServerId, sight: &Sight) -> KnownLog {
        let knowledge = &sight.knowledge;
        let is_own = server == knowledge.server;
        let follower = knowledge.follower(server);
        let change = |variable| sight.changes.iter().find(|change| change.variable == variable);
        let index = |name, variable, value: LogIndex| match change(variable).map(|change| change.old) {
            Some(Value::Number(old)) => (name, format!("{old}→{value}"), true),
            _ => (name, value.to_string(), false),
        };
        let indexes = follower.into_iter().flat_map(|log| {
            [
                index("matchIndex ", Variable::MatchIndex(server), log.match_index),
                index(" nextIndex ", Variable::NextIndex(server), log.next_index),
            ]
        });
        let earlier_next =
            change(Variable::NextIndex(server)).and_then(|change| match (change.old, change.new) {
                (Value::Number(old), Value::Number(new)) if old > new => Some(old),
                _ => None,
            });
        let is_sender = sight.message.as_ref().is_some_and(|message| message.from == server);
        KnownLog {
            quoted: if is_sender { sight.quoted.clone() } else { Vec::new() },
            seen_by: knowledge.server,
            has_indexes: !knowledge.followers.is_empty(),
            is_heard: is_own || knowledge.peer(server).is_some(),
            clear_to: if is_own { u64::MAX } else { follower.map_or(0, |log| log.match_index.0) },
            compared: sight.cells.iter().find(|cell| cell.server == server).cloned(),
            earlier_next,
            indexes: indexes.collect(),
        }
    }

    pub(super) fn compared_at(&self, index: u64) -> Option<&ComparedCell> {
        self.compared.as_ref().filter(|cell| cell.index.0 == index)
    }

    /// The term in a column, if the message quotes all of it.
    pub(super) fn quoted_in(&self, column: Column) -> Option<Term> {
        let term_at = |index| self.quoted.iter().find(|entry| entry.index.0 == index).map(|entry| entry.term);
        term_at(column.from).and(term_at(column.to))
    }

    pub(super) fn is_clear(&self, column: Column) -> bool {
        column.to <= self.clear_to || self.quoted_in(column).is_some()
    }

    /// What stands beside the row, unless that is the server's own state machine.
    pub(super) fn margin(&self) -> Option<Html> {
        if self.has_indexes {
            let index = |(name, value, has_changed): &(&'static str, String, bool)| {
                html! { <b class={has_changed.then_some("moved")}><span class="unseen">{ *name }</span>{ value }</b> }
            };
            return Some(html! { <div class="indexes">{ for self.indexes.iter().map(index) }</div> });
        }
        match self.compared.as_ref().filter(|cell| !cell.label.is_empty()) {
            Some(cell) => Some(html! { <b class="compared-as">{ &cell.label }</b> }),
            None => (self.clear_to != u64::MAX).then(Html::default),
        }
    }
}
