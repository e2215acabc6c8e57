//! What a trace shows about snapshots (Figure 13). Our own server keeps all entries, so it can't judge them.

use std::collections::BTreeMap;

use raft::{LogIndex, ServerId, Term};

use super::evidence::TraceEvidence;
use super::slots::Slot;
use super::{Letter, Report, Says, Seen};
use crate::Mistake;

/// An index of a trace's snapshots.
#[derive(Debug, Default)]
pub(super) struct TraceSnapshots {
    /// The term of the last entry in a snapshot, by its index. The entry is committed, so it is the same everywhere.
    terms: BTreeMap<LogIndex, Option<Term>>,
    /// The snapshots that a server has got from its leader: the term of the last entry, and the first report.
    received: BTreeMap<(ServerId, LogIndex), (Term, usize)>,
}

impl TraceSnapshots {
    /// `handled` returns the message that a report handles.
    pub(super) fn of<'a>(
        reports: &[Report],
        handled: impl Fn(&Report) -> Option<&'a Letter>,
    ) -> TraceSnapshots {
        let mut snapshots = TraceSnapshots::default();
        let starts = reports.iter().map(|report| report.after.log_start());
        snapshots.terms.extend(starts.filter(|start| LogIndex::ZERO < *start).map(|start| (start, None)));
        if snapshots.terms.is_empty() {
            return snapshots;
        }
        for (position, report @ Report { server, after, .. }) in reports.iter().enumerate() {
            let letter = handled(report).filter(|letter| !letter.partial && after.term == Some(letter.term));
            match letter.map(|letter| &letter.says) {
                Some(&Says::InstallSnapshot { last_included_index: index, last_included_term: term }) => {
                    snapshots.received.entry((*server, index)).or_insert((term, position));
                    snapshots.note_committed(index, term);
                }
                Some(&Says::AppendEntries { prev_log_index, prev_log_term, leader_commit, .. })
                    if prev_log_index <= leader_commit =>
                {
                    snapshots.note_committed(prev_log_index, prev_log_term);
                }
                _ => {}
            }
            if let Slot::Entry(term) = after.slot(after.committed()) {
                snapshots.note_committed(after.committed(), term);
            }
        }
        snapshots
    }

    fn note_committed(&mut self, index: LogIndex, term: Term) {
        if let Some(known) = self.terms.get_mut(&index) {
            known.get_or_insert(term);
        }
    }
}

impl TraceEvidence {
    /// The term of the entry with which a snapshot ends, if any line shows it.
    pub(crate) fn snapshot_term(&self, index: LogIndex) -> Option<Term> {
        *self.snapshots.terms.get(&index)?
    }

    /// "Discard the entire log", unless it has the snapshot's last entry (Figure 13, rules 6 and 7).
    ///
    /// Missing lines can't excuse this: an entry with the same index and term always follows the same entry (§5.3).
    pub(crate) fn kept_after_snapshot(&self, position: usize) -> Option<Mistake> {
        let Report { server, after, .. } = &self.trace.reports()[position];
        let index = after.log_start();
        let &(term, received) = self.snapshots.received.get(&(*server, index))?;
        let next = LogIndex(index.0.checked_add(1)?);
        // Term 0 is that of a placeholder.
        let first @ Slot::Entry(Term(1..)) = after.slot(next) else { return None };
        let before = self.state_before(*server, position);
        let is_new = received <= position && before.is_none_or(|before| before.log_start() < index);
        let followed_other =
            |before: &Seen| before.slot(index).differs_from(term) && before.slot(next) == first;
        let is_older = matches!(first, Slot::Entry(first) if first < term);
        (is_new && (is_older || before.is_some_and(followed_other)))
            .then_some(Mistake::KeptAfterSnapshot { index, term })
    }

    /// Whether a server handles a snapshot whose last entry it had. Then it must "retain log entries following it"
    /// (Figure 13, rule 6).
    pub(super) fn had_snapshot(&self, position: usize) -> bool {
        let report = &self.trace.reports()[position];
        let Some(&Says::InstallSnapshot { last_included_index: index, last_included_term: term }) =
            self.message(report).map(|letter| &letter.says)
        else {
            return false;
        };
        self.state_before(report.server, position)
            .is_some_and(|before| index <= before.log_start() || before.slot(index) == Slot::Entry(term))
    }
}
