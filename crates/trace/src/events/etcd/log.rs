//! The terms of the entries in a log. An event only has the number of entries, but the messages tell the rest.

use std::collections::VecDeque;
use std::sync::Arc;

use raft::{LogIndex, ServerId, Term};
use sim::SeenLog;

/// A log, as far as its terms are known.
#[derive(Clone, PartialEq, Default)]
pub(super) struct EtcdLog {
    /// The first index of each term. Unknown terms are 0, as are those before the first one here.
    terms: VecDeque<(LogIndex, Term)>,
    pub(super) last: LogIndex,
    /// What [`EtcdLog::seen`] returned. Long logs often end in the same way.
    tail: Arc<[Term]>,
}

/// A request that a server handles.
pub(super) struct Request {
    pub(super) from: ServerId,
    pub(super) term: Term,
    pub(super) is_append: bool,
    /// The entry before the new ones.
    pub(super) previous: (LogIndex, Term),
    pub(super) last: LogIndex,
    /// The log of the leader, if the request brings entries from it. Its terms may be unknown.
    pub(super) log: Option<EtcdLog>,
}

impl EtcdLog {
    /// More terms than this don't matter, because only the end of a log changes.
    const MAX_TERMS: usize = 32;
    const MAX_TAIL: u64 = 100;

    pub(super) fn term_at(&self, index: LogIndex) -> Option<Term> {
        let (_, term) = self.terms.iter().rfind(|(first, _)| *first <= index)?;
        Some(*term).filter(|term| index <= self.last && *term != Term::ZERO)
    }

    fn truncate(&mut self, last: LogIndex) {
        self.last = self.last.min(last);
        while self.terms.back().is_some_and(|(first, _)| self.last < *first) {
            self.terms.pop_back();
        }
    }

    /// Adds entries with the same term, up to this index.
    fn append(&mut self, last: LogIndex, term: Term) {
        if self.last < last && self.terms.back().is_none_or(|(_, before)| *before != term) {
            self.terms.push_back((self.last.next(), term));
            if EtcdLog::MAX_TERMS < self.terms.len() {
                self.terms.pop_front();
            }
        }
        self.last = self.last.max(last);
    }

    /// The log now ends here: after a request, or because its server has added entries as the leader of this term.
    /// Returns whether its terms may have changed.
    pub(super) fn advance(&mut self, last: LogIndex, request: Option<Request>, term: Term) -> bool {
        let is_new = self.last != last;
        match request {
            Some(Request { log: Some(log), previous: (previous, before), last: end, .. })
                if end == last && self.term_at(previous).is_none_or(|own| own == before) =>
            {
                self.replace(previous, &log, last);
                return true;
            }
            _ if last < self.last => self.truncate(last),
            _ => self.append(last, term),
        }
        is_new
    }

    /// Replaces everything after `index` by the entries of another log, up to `last`.
    fn replace(&mut self, index: LogIndex, other: &EtcdLog, last: LogIndex) {
        self.truncate(index);
        let ends = other.terms.iter().skip(1).map(|(next, _)| next.previous()).chain([other.last]);
        for ((first, term), end) in other.terms.iter().zip(ends) {
            self.append(first.previous().min(last), Term::ZERO);
            self.append(end.min(last), *term);
        }
        self.append(last, Term::ZERO);
    }

    /// The terms at the end of the log.
    pub(super) fn seen(&mut self) -> SeenLog {
        let first = self.last.0.saturating_sub(EtcdLog::MAX_TAIL);
        let known = (first + 1..=self.last.0).rev().map_while(|index| self.term_at(LogIndex(index)));
        let mut terms: Vec<Term> = known.collect();
        terms.reverse();
        if *self.tail != *terms {
            self.tail = terms.into();
        }
        let terms = Arc::clone(&self.tail);
        match LogIndex(self.last.0 - terms.len() as u64) {
            LogIndex::ZERO => SeenLog::Terms(terms),
            after if after == self.last => SeenLog::Last(after),
            after => SeenLog::Rest { after, terms },
        }
    }
}
