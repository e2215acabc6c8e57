//! Shows only what the selected server knows about the logs: its own log, each follower's log up to matchIndex, and any entries that a
//! received message mentions.

use player::sight::{ComparedCell, Sight};
use player::variables::{EntryId, Value, Variable};
use raft::{LogIndex, Term};

use super::columns::Column;
use super::lengths::{Length, bold_width_of};

use crate::features::prelude::*;

/// The width to reserve next to each log when the table shows only what one server knows. This space holds either matchIndex and
/// nextIndex, or the label of a cell that is being compared.
pub(super) const SIGHT_WIDTH: Length = 630;

/// The width of the margin, with room for the longest index and its earlier value.
pub(super) fn margin_width(sight: &Sight) -> Length {
    /// The padding around a changed index, and half of that of the margin.
    const PADDING: Length = 65;
    let indexes = sight.knowledge.followers.iter().flat_map(|log| KnownLog::of(log.id, sight).indexes);
    indexes.map(|(_, text, _)| 2 * (bold_width_of(&text) + PADDING)).fold(SIGHT_WIDTH, Length::max)
}

/// What the selected server knows about the log in one row of the table.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct KnownLog {
    pub(super) seen_by: ServerId,
    /// Whether the selected server is a leader with followers, and so has a matchIndex and a nextIndex for them.
    pub(super) has_indexes: bool,
    /// Whether this row belongs to the selected server itself, or to a server that it has heard from recently.
    pub(super) is_heard: bool,
    /// The selected server knows the contents of this row's log up to this index. Later cells are drawn as unknown.
    pub(super) clear_to: u64,
    compared: Option<ComparedCell>,
    /// The entries mentioned in the message that the selected server has just handled. Empty unless this row's server sent the message.
    quoted: Vec<EntryId>,
    /// This follower's previous nextIndex. It is only set if the leader decreased nextIndex in the decision that is being shown.
    pub(super) earlier_next: Option<u64>,
    /// This follower's matchIndex and nextIndex, each as (name, displayed value, whether the value has just changed).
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

    /// The term to show in `column`, according to the message that the selected server received. A column can cover a range of indexes.
    /// Returns `None` unless the message mentions the entries at both ends of that range.
    pub(super) fn quoted_in(&self, column: Column) -> Option<Term> {
        let term_at = |index| self.quoted.iter().find(|entry| entry.index.0 == index).map(|entry| entry.term);
        term_at(column.from).and(term_at(column.to))
    }

    pub(super) fn is_clear(&self, column: Column) -> bool {
        column.to <= self.clear_to || self.quoted_in(column).is_some()
    }

    /// The content for the margin of this row, where a server's state machine is normally shown. Returns `None` if the margin should keep
    /// showing the state machine, which is only possible in the selected server's own row.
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
