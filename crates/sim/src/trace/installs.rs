//! Checks how a server in an imported log installs a snapshot (Figure 13). Comparing that server with the playground's built-in server
//! can't reveal mistakes here, because the built-in server keeps all its entries during a replay.

use raft::{LogIndex, Term};

use super::evidence::TraceEvidence;
use super::slots::Slot;
use super::{Report, Says, Seen};
use crate::Mistake;

impl TraceEvidence {
    /// If a snapshot ends at `index`, returns the term of its last entry. `None` if no line shows that term, or if lines disagree
    /// about it.
    pub(crate) fn snapshot_term(&self, index: LogIndex) -> Option<Term> {
        self.snapshots.terms.get(&index)?.filter(|_| !self.snapshots.contested.contains(&index))
    }

    /// Finds a server that kept entries that it should have discarded. A server that installs a snapshot must "discard the entire
    /// log", unless its log contains the snapshot's last entry (Figure 13, rules 6 and 7).
    ///
    /// Missing lines can't excuse this mistake, because entries with the same index and term always have the same preceding entry
    /// (§5.3).
    pub(crate) fn kept_after_snapshot(&self, position: usize) -> Option<Mistake> {
        let Report { server, after, .. } = &self.trace.reports()[position];
        let index = after.log_start();
        let &(term, received) = self.snapshots.received.get(&(*server, index))?;
        let next = LogIndex(index.0.checked_add(1)?);
        // An entry with term 0 is only a placeholder, so it proves nothing.
        let first @ Slot::Entry(Term(1..)) = after.slot(next) else { return None };
        let before = self.state_before(*server, position);
        let is_new = received <= position && before.is_none_or(|before| before.log_start() < index);
        let followed_other =
            |before: &Seen| before.slot(index).differs_from(term) && before.slot(next) == first;
        let is_older = matches!(first, Slot::Entry(first) if first < term);
        (is_new && (is_older || before.is_some_and(followed_other)))
            .then_some(Mistake::KeptAfterSnapshot { index, term })
    }

    /// Whether the server receives a snapshot in the report at `position`, and already had the snapshot's last entry. In that case,
    /// the server must "retain log entries following it" (Figure 13, rule 6).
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
