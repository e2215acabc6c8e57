//! What a trace shows about snapshots.

use std::collections::BTreeMap;

use raft::{LogIndex, ServerId, Term};

use super::slots::Slot;
use super::{Letter, Report, Says};

/// An index of a trace's snapshots.
#[derive(Debug, Default)]
pub(super) struct TraceSnapshots {
    /// The term of the last entry in a snapshot, by its index. The entry is committed, so it is the same everywhere.
    pub(super) terms: BTreeMap<LogIndex, Option<Term>>,
    /// The snapshots that a server has got from its leader: the term of the last entry, and the first report.
    pub(super) received: BTreeMap<(ServerId, LogIndex), (Term, usize)>,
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
