//! What a trace shows about snapshots.

use std::collections::{BTreeMap, BTreeSet};

use raft::{LogIndex, ServerId, Term};

use super::complete::first_states;
use super::slots::{Slot, slot};
use super::{Letter, Report, Says, Seen, SeenLog, SeenRole};

/// Lookup tables for the snapshots that occur in a trace.
#[derive(Debug, Default)]
pub(super) struct TraceSnapshots {
    /// The term of each snapshot's last entry, keyed by that entry's index, or `None` if no line shows the term. The entry is
    /// committed, so its term is the same on all servers.
    pub(super) terms: BTreeMap<LogIndex, Option<Term>>,
    /// The indexes at which servers have committed different entries because of a mistake.
    pub(super) contested: BTreeSet<LogIndex>,
    /// The snapshots that servers have received from their leaders, keyed by server and last index. Each value holds the term of the
    /// snapshot's last entry, and the first report that handles the snapshot (as an index into `Trace::reports`).
    pub(super) received: BTreeMap<(ServerId, LogIndex), (Term, usize)>,
}

impl TraceSnapshots {
    /// Collects the snapshots that `reports` show. For a given report, `handled` returns the message that the server processes in it.
    pub(super) fn of<'a>(
        reports: &[Report],
        handled: impl Fn(&Report) -> Option<&'a Letter>,
    ) -> TraceSnapshots {
        let mut snapshots = TraceSnapshots::default();
        let starts = reports.iter().map(|report| report.after.log_start());
        // If a server logs only its last index, the trace doesn't show where its Raft log starts. So if all entries in the server's first
        // logged state are committed, they may be in a snapshot too.
        let first_ends = first_states(reports).filter_map(|first| match first.after.log {
            Some(SeenLog::Last(last)) if last <= first.after.committed() => Some(last),
            _ => None,
        });
        let starts = starts.chain(first_ends);
        snapshots.terms.extend(starts.filter(|start| LogIndex::ZERO < *start).map(|start| (start, None)));
        if snapshots.terms.is_empty() {
            return snapshots;
        }
        let mut states: Vec<Option<&Seen>> = vec![None; usize::from(ServerId::MAX)];
        for (position, report @ Report { server, after, .. }) in reports.iter().enumerate() {
            match (report.sent(), states[slot(*server)]) {
                (Some(letter), Some(sender)) => snapshots.note_sent(letter, sender),
                (Some(_), None) => {}
                (None, _) => states[slot(*server)] = Some(after),
            }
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

    /// Records the term of the entry that a RequestVote or AppendEntries refers to, if the sender knows that this entry is
    /// committed.
    fn note_sent(&mut self, letter: &Letter, sender: &Seen) {
        let (Says::RequestVote { last_log_index: index, last_log_term: term, pre_vote: false }
        | Says::AppendEntries { prev_log_index: index, prev_log_term: term, .. }) = letter.says
        else {
            return;
        };
        // A candidate or leader never replaces entries in its own log during its term.
        let keeps_entries = matches!(sender.role, Some(SeenRole::Candidate | SeenRole::Leader))
            && sender.term == Some(letter.term);
        if keeps_entries && !letter.partial && index <= sender.committed() {
            self.note_committed(index, term);
        }
    }

    fn note_committed(&mut self, index: LogIndex, term: Term) {
        if let Some(known) = self.terms.get_mut(&index)
            && *known.get_or_insert(term) != term
        {
            self.contested.insert(index);
        }
    }
}
