//! Checks Leader Append-Only and Log Matching (§5.3).

use raft::{Command, Entry, LogIndex, Term};

use super::witness::{Now, Sighting, Verdicts};
use crate::from_index::FromIndex;
use crate::{Gap, Property};

/// Remembers the entries that any server has written, including entries that were overwritten later.
#[derive(Clone, Debug)]
pub(super) struct Logs {
    /// The first entry that any server wrote at each index.
    first: FromIndex<WitnessedEntry>,
    /// The entries that have the same index as an entry in `first`, but a different term. Sorted by index.
    others: Vec<(LogIndex, WitnessedEntry)>,
}

#[derive(Clone, Debug)]
struct WitnessedEntry {
    term: Term,
    command: Command,
    /// The term of the preceding entry in the log.
    previous_term: Term,
    witness: Sighting,
}

impl Default for Logs {
    fn default() -> Logs {
        Logs { first: FromIndex::new(LogIndex(1)), others: Vec::new() }
    }
}

impl Logs {
    pub(super) fn remembers_from(&self) -> LogIndex {
        self.first.first_index()
    }

    pub(super) fn len(&self) -> usize {
        self.first.len()
    }

    pub(super) fn forget_before(&mut self, index: LogIndex) {
        self.first.forget_before(index);
        let forgotten = self.others.partition_point(|(other, _)| *other < index);
        self.others.drain(..forgotten);
    }

    /// Leader Append-Only: "a leader never overwrites or deletes entries in its log; it only appends
    /// new entries" (Figure 3).
    #[expect(clippy::unused_self, reason = "reads as the others do")]
    pub(super) fn on_truncate(&self, from: LogIndex, leads: Option<Term>, now: Now, verdicts: &mut Verdicts) {
        if let Some(term) = leads {
            verdicts.broken(Property::LeaderAppendOnly, now, &[], term, &[from]);
        }
    }

    /// Checks Log Matching: all entries with the same index and term must have the same command, and their preceding entries must
    /// have the same term. By induction, the logs are then identical up to that index.
    pub(super) fn on_append(
        &mut self,
        entry: &Entry,
        previous_term: Term,
        has_command: bool,
        now: Now,
        verdicts: &mut Verdicts,
    ) {
        let Entry { index, term, ref command } = *entry;
        if index < self.first.first_index() {
            return verdicts.skipped(Gap::UnknownEntries);
        }
        match self.known(index, term) {
            None if !has_command => {}
            None => {
                let command = command.clone();
                self.add(index, WitnessedEntry { term, command, previous_term, witness: now.witness });
            }
            Some(known)
                if known.previous_term == previous_term && (!has_command || known.command == *command) => {}
            Some(known) => verdicts.broken(Property::LogMatching, now, &[known.witness], term, &[index]),
        }
    }

    fn known(&self, index: LogIndex, term: Term) -> Option<&WitnessedEntry> {
        let first = self.first.get(index)?;
        if first.term == term {
            return Some(first);
        }
        let start = self.others.partition_point(|(other, _)| *other < index);
        let mut here = self.others[start..].iter().take_while(|(other, _)| *other == index);
        here.find(|(_, known)| known.term == term).map(|(_, known)| known)
    }

    fn add(&mut self, index: LogIndex, known: WitnessedEntry) {
        if self.first.get(index).is_none() {
            self.first.push_at(index, known);
        } else {
            let position = self.others.partition_point(|(other, _)| *other <= index);
            self.others.insert(position, (index, known));
        }
    }
}
