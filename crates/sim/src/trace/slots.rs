//! Single entries of a log, as far as the trace shows them.

use raft::{LogIndex, ServerId, Term};

use super::{Letter, Says, Seen, SeenLog, Sent};

/// What a trace shows at one index of a log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Slot {
    Entry(Term),
    /// The log ends before it.
    Empty,
    Unknown,
}

impl Slot {
    /// Whether it certainly isn't an entry of this term.
    pub(super) fn differs_from(self, term: Term) -> bool {
        self != Slot::Unknown && self != Slot::Entry(term)
    }
}

impl Letter {
    /// Whether this is a Pre-Vote or its reply, which a server sends without entering the term.
    pub(super) fn is_pre_vote(&self) -> bool {
        matches!(self.says, Says::RequestVote { pre_vote: true, .. } | Says::Vote { pre_vote: true, .. })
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

    /// The entries with known terms, and the index before them.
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
    /// Whether nothing has happened to this server yet.
    pub(super) fn is_blank(&self) -> bool {
        self.term == Some(Term::ZERO)
            && self.log.as_ref().is_some_and(|log| log.last_index() == LogIndex::ZERO)
    }

    /// Whether nothing is left out.
    pub(super) fn is_whole(&self) -> bool {
        self.role.is_some()
            && self.term.is_some()
            && self.voted_for.is_some()
            && matches!(self.log, Some(SeenLog::Terms(_)))
            && self.commit.is_some()
    }

    pub(super) fn slot(&self, index: LogIndex) -> Slot {
        self.log.as_ref().map_or(Slot::Unknown, |log| log.slot(index))
    }

    /// Whether a snapshot may have replaced the entry after this index.
    pub(super) fn may_have_replaced(&self, index: LogIndex) -> bool {
        match &self.log {
            Some(SeenLog::Terms(_)) => false,
            Some(SeenLog::Rest { after, .. }) => index < *after,
            Some(SeenLog::Last(_)) | None => self.commit.is_none_or(|commit| index < commit),
        }
    }

    /// Whether this log lacks entries that a request has brought.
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

    /// Whether a later log lacks an entry of this one.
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
