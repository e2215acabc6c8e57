//! Notes which servers a file has, and how it begins and ends, so that files of one run can be found.

use std::collections::BTreeMap;

use raft::Time;

use crate::events::recognize::LoggedEvent;
use crate::objects::json;
use crate::order::joined_files::NO_TIME;

/// What decides whether a file belongs to another one.
#[derive(Clone, Default)]
pub(crate) struct FileOutline {
    /// The servers that log events, by name.
    writers: BTreeMap<String, Writer>,
    /// The first and last time.
    pub(crate) span: Option<(Time, Time)>,
}

/// A server that logs events, and its first and last state.
#[derive(Clone)]
struct Writer {
    first: DurableOutline,
    last: DurableOutline,
}

/// The durable state of a server, as far as it is known.
#[derive(Clone, Default)]
struct DurableOutline {
    /// Whether it starts in term 0.
    is_fresh: bool,
    term: Option<u64>,
    /// As it is written.
    vote: Option<String>,
}

impl FileOutline {
    pub(crate) fn note(&mut self, event: &LoggedEvent, at: Time) {
        if at != NO_TIME {
            let (first, last) = self.span.unwrap_or((at, at));
            self.span = Some((first.min(at), last.max(at)));
        }
        let (name, state) = match event {
            LoggedEvent::Etcd(event) => (event.server.clone(), DurableOutline::default()),
            LoggedEvent::Own(fields, _) => {
                let term = fields.current_term.and_then(json::number);
                let vote = fields.voted_for.filter(|vote| !["null", "-1", "\"\""].contains(vote));
                let state = DurableOutline {
                    is_fresh: event.starts_afresh().is_some(),
                    term,
                    vote: vote.map(str::to_owned),
                };
                (fields.server.and_then(json::text).unwrap_or_default(), state)
            }
        };
        match self.writers.get_mut(&*name) {
            Some(writer) if writer.last.term.is_none() || state.term.is_some() => writer.last = state,
            Some(_) => {}
            None => {
                drop(self.writers.insert(name.into_owned(), Writer { first: state.clone(), last: state }))
            }
        }
    }

    pub(crate) fn shares_writers(&self, other: &FileOutline) -> bool {
        self.writers.keys().any(|name| other.writers.contains_key(name))
    }

    /// Whether a file can go on where another one ends: in time, and with the state of each server.
    pub(crate) fn follows(&self, earlier: &FileOutline) -> bool {
        let is_later = match (earlier.span, self.span) {
            (Some((begin, end)), Some((next, last))) => begin <= next && end <= last,
            _ => true,
        };
        is_later
            && self.writers.iter().all(|(name, writer)| {
                earlier.writers.get(name).is_none_or(|before| writer.first.follows(&before.last))
            })
    }

    /// Extends the outline by that of a later file.
    pub(crate) fn add(&mut self, later: &FileOutline) {
        for (name, writer) in &later.writers {
            match self.writers.get_mut(name) {
                Some(known) => known.last = writer.last.clone(),
                None => drop(self.writers.insert(name.clone(), writer.clone())),
            }
        }
        self.span = match (self.span, later.span) {
            (Some((begin, end)), Some((next, last))) => Some((begin.min(next), end.max(last))),
            _ => None,
        };
    }
}

impl DurableOutline {
    fn follows(&self, before: &DurableOutline) -> bool {
        let (Some(term), Some(last)) = (self.term, before.term) else { return true };
        let keeps_vote = || self.vote.is_none() || before.vote.is_none() || self.vote == before.vote;
        self.is_fresh || last < term || last == term && keeps_vote()
    }
}
