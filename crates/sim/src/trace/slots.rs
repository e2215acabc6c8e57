//! Looks up what a trace (another implementation's logged run) shows about individual entries of a server's Raft log.

use raft::{LogIndex, ServerId, Term};

use super::{Letter, Says, Seen, SeenLog, Sent};

/// What a trace shows at one index of a log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Slot {
    Entry(Term),
    /// The log ends before this index.
    Empty,
    Unknown,
}

impl Slot {
    /// Whether the trace shows for certain that the log has no entry of `term` at this index.
    pub(super) fn differs_from(self, term: Term) -> bool {
        self != Slot::Unknown && self != Slot::Entry(term)
    }
}

impl Letter {
    /// Whether this message is a pre-vote request or reply. A server sends these without entering the term that they carry.
    pub(super) fn is_pre_vote(&self) -> bool {
        matches!(self.says, Says::RequestVote { pre_vote: true, .. } | Says::Vote { pre_vote: true, .. })
    }

    /// Whether this is an AppendEntries or InstallSnapshot request that covers the leader's log at least up to `index`.
    pub(super) fn reaches(&self, index: LogIndex) -> bool {
        let last = match &self.says {
            Says::AppendEntries { prev_log_index, entries, .. } => {
                prev_log_index.0.saturating_add(entries.count())
            }
            Says::InstallSnapshot { last_included_index, .. } => last_included_index.0,
            _ => return false,
        };
        !self.partial && index.0 <= last
    }
}

impl Sent {
    pub(super) fn count(&self) -> u64 {
        match self {
            Sent::Count(count) => u64::from(*count),
            Sent::Terms(terms) => terms.len() as u64,
        }
    }
}

impl SeenLog {
    pub(super) fn last_index(&self) -> LogIndex {
        let (after, terms) = self.entries();
        LogIndex(after.saturating_add(terms.len() as u64))
    }

    /// The part of the Raft log whose terms the trace lists. Returns the index just before that part, and the terms of its entries.
    fn entries(&self) -> (u64, &[Term]) {
        match self {
            SeenLog::Last(last) => (last.0, &[]),
            SeenLog::Terms(terms) => (0, terms),
            SeenLog::Rest { after, terms } => (after.0, terms),
        }
    }

    fn slot(&self, index: LogIndex) -> Slot {
        if index == LogIndex::ZERO {
            return Slot::Entry(Term::ZERO);
        }
        if self.last_index() < index {
            return Slot::Empty;
        }
        let (after, terms) = self.entries();
        let offset = (index.0 - 1).checked_sub(after);
        offset.and_then(|offset| terms.get(offset as usize)).map_or(Slot::Unknown, |term| Slot::Entry(*term))
    }
}

impl Seen {
    /// The last entry in the snapshot, or 0 if none is shown.
    pub(crate) fn log_start(&self) -> LogIndex {
        if let Some(SeenLog::Rest { after, .. }) = self.log { after } else { LogIndex::ZERO }
    }

    /// The last index that the server knows to be committed. This also considers the snapshot, because the commit index may lag
    /// behind the snapshot after a restart.
    pub(super) fn committed(&self) -> LogIndex {
        self.commit.unwrap_or_default().max(self.log_start())
    }

    /// Whether `later` has the same log as this state, except that a snapshot may have replaced more of the entries.
    pub(super) fn has_same_entries(&self, later: &Seen) -> bool {
        let (Some(old), Some(new)) = (&self.log, &later.log) else { return false };
        let ((old_start, old_terms), (new_start, new_terms)) = (old.entries(), new.entries());
        let kept = || old_terms.get(usize::try_from(new_start.checked_sub(old_start)?).ok()?..);
        old == new || kept() == Some(new_terms)
    }

    pub(super) fn slot(&self, index: LogIndex) -> Slot {
        self.log.as_ref().map_or(Slot::Unknown, |log| log.slot(index))
    }

    /// Whether the entry at `index + 1` may have been compacted into a snapshot.
    pub(super) fn may_have_replaced(&self, index: LogIndex) -> bool {
        match &self.log {
            Some(SeenLog::Terms(_)) => false,
            Some(SeenLog::Rest { after, .. }) => index < *after,
            Some(SeenLog::Last(_)) | None => self.commit.is_none_or(|commit| index < commit),
        }
    }

    /// Whether this state's log certainly lacks one of the entries that `request` carries.
    pub(super) fn contradicts(&self, request: &Letter) -> bool {
        let Says::AppendEntries { prev_log_index, entries, .. } = &request.says else { return false };
        let slot = |offset: u64| self.slot(LogIndex(prev_log_index.0.saturating_add(offset)));
        match entries {
            Sent::Count(count) => slot(u64::from(*count)) == Slot::Empty,
            Sent::Terms(terms) => {
                (1..).zip(terms.iter()).any(|(offset, term)| slot(offset).differs_from(*term))
            }
        }
    }

    /// Whether this state's log has an entry at `index`, and the log of `later` ends before `index`.
    pub(super) fn loses(&self, later: &Seen, index: LogIndex) -> bool {
        self.log.is_some() && self.slot(index) != Slot::Empty && later.slot(index) == Slot::Empty
    }

    /// Whether this state's log has an entry at `index`, and the log of `later` has no entry or a different entry there.
    pub(super) fn loses_or_replaces(&self, later: &Seen, index: LogIndex) -> bool {
        self.loses(later, index)
            || matches!(self.slot(index), Slot::Entry(term) if later.slot(index).differs_from(term))
    }

    /// Whether this state's log has an entry that is missing or replaced in the log of the state `later`.
    pub(super) fn lost_entries(&self, later: &Seen) -> bool {
        let (Some(old), Some(new)) = (&self.log, &later.log) else { return false };
        let is_other = |(index, term): (u64, &Term)| new.slot(LogIndex(index)).differs_from(*term);
        let (after, terms) = old.entries();
        new.last_index() < old.last_index() || (after + 1..).zip(terms).any(is_other)
    }
}

/// A server's index in a list with one item per server.
pub(crate) fn slot(server: ServerId) -> usize {
    usize::from(server.number()) - 1
}
