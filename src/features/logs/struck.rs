//! The entries that a log has just lost. They stand after its end, struck out.

use std::ops::RangeInclusive;

use player::marks::Deleted;
use player::names::label;
use raft::Term;

use crate::features::prelude::*;
use crate::features::shared::classes::term_class;

/// What a row has lost.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Struck {
    pub(super) indexes: RangeInclusive<u64>,
    /// The term and the words of the entries that have room.
    pub(crate) shown: Vec<(Term, String)>,
    description: String,
}

/// The letters of *+2*.
const MORE: usize = 3;
/// Those of *t2*, with the gaps.
const TERM: usize = 5;

impl Struck {
    /// What a server has lost since the step before, in about `room` letters.
    pub(super) fn marked(host: &Host, player: &Player, room: usize) -> Option<Struck> {
        let Deleted { from, entries } = player.marks(&player.run)?.deleted(host)?;
        let labels = entries.iter().map(|entry| (entry.term, label(entry, None, player.names())));
        Some(Struck::new(from.0..=entries.last()?.index.0, labels.collect(), room))
    }

    /// For entries with these terms and labels, in about `room` letters. Those without a short label go by their terms.
    pub(super) fn new(indexes: RangeInclusive<u64>, entries: Vec<(Term, String)>, room: usize) -> Struck {
        let describe = |(term, label): &(Term, String)| {
            if label.is_empty() { tr!("term {term}") } else { label.clone() }
        };
        let described: Vec<String> = entries.iter().map(describe).collect();
        let what = tr!("{}: {}", range(&indexes), described.join(translated(", ")));
        let is_alone = entries.len() == 1;
        let room_for_one = if is_alone { room } else { room - MORE };
        let words = |(term, label): (Term, String)| match language::width(&label) {
            0 if is_alone => (term, tr!("term {term}")),
            0 => (term, term.to_string()),
            width if width > room_for_one => (term, format!("t{term}")),
            width if is_alone && width + TERM < room => (term, format!("{label} t{term}")),
            _ => (term, label),
        };
        let mut struck = Struck {
            indexes,
            shown: entries.into_iter().map(words).collect(),
            description: tr!("deleted {}", what),
        };
        while struck.shown.len() > 1 && struck.letters() > room {
            struck.shown.pop();
        }
        struck
    }

    fn left_out(&self) -> usize {
        self.indexes.clone().count().saturating_sub(self.shown.len())
    }

    /// Its width, with a letter for each gap.
    pub(super) fn letters(&self) -> usize {
        let shown: usize = self
            .shown
            .iter()
            .map(|(_, words)| language::width(words).max(2) + 1 + words.matches(['←', '→']).count())
            .sum();
        shown + if self.left_out() > 0 { MORE } else { 0 }
    }

    /// For screen readers.
    pub(super) fn in_words(&self) -> String {
        self.description.clone()
    }

    pub(super) fn draw(&self) -> Html {
        html! {
            <>
                for (term, words) in &self.shown { <del class={term_class(*term)}>{ words }</del> }
                if self.left_out() > 0 { <span>{ format!("+{}", self.left_out()) }</span> }
            </>
        }
    }
}

fn range(indexes: &RangeInclusive<u64>) -> String {
    let (index, last) = indexes.clone().into_inner();
    if index == last { tr!("entry {index}") } else { tr!("entries {index}–{last}") }
}
