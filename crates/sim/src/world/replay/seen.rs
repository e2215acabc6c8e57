//! When a trace (the event log of another Raft implementation) is replayed, a built-in server runs alongside each logged server. This
//! module merges the state that the trace reports with the state of the built-in server.

use raft::{
    Body, Command, Entries, Entry, Log, LogIndex, Observed, ObservedRole, Reason, Role, Server, ServerId,
    ServerSet, Term,
};

use super::{OwnDecision, TraceReplay};
use crate::{Packet, Seen, SeenLog, SeenRole};

/// The parts of a server's state before an event that are needed to find mistakes. The full log is left out, because copying a long
/// log for every event would be too slow.
pub(super) struct BeforeEvent {
    pub(super) term: Term,
    pub(super) voted_for: Option<ServerId>,
    /// Whether the server may have heard from a leader since it last started an election.
    pub(super) hears_leader: bool,
    pub(super) leads: bool,
    pub(super) follows: bool,
    pub(super) last_index: LogIndex,
    /// A copy of the log's last entries, which the event may delete. The first field is the index just before those entries, and the second
    /// field has their terms.
    tail: (LogIndex, Vec<Term>),
}

impl BeforeEvent {
    /// Captures the state of `server` before an event. `message` is the message that the server is about to receive, if any.
    pub(super) fn new(server: &Server, message: Option<&Packet>, hears_leader: bool) -> BeforeEvent {
        let (state, log) = (server.state(), server.state().log());
        let from = match message {
            Some(Packet::Raft(raft::Message { body: Body::AppendEntries(request), .. })) => {
                request.prev_log_index.max(log.base_index())
            }
            _ => log.last_index(),
        };
        let terms = (from.0 + 1..=log.last_index().0).map_while(|index| log.term_at(LogIndex(index)));
        BeforeEvent {
            term: state.current_term(),
            voted_for: state.voted_for(),
            hears_leader,
            leads: server.is_leader(),
            follows: matches!(server.role(), Role::Follower(_)),
            last_index: log.last_index(),
            tail: (from, terms.collect()),
        }
    }

    /// The term that the entry at `index` had before the event, if the entry existed. `raft` is the built-in server's log after the
    /// event.
    pub(super) fn term_at(&self, index: LogIndex, raft: &Log) -> Option<Term> {
        match index.0.checked_sub(self.tail.0.0 + 1) {
            Some(offset) => self.tail.1.get(offset as usize).copied(),
            None => raft.term_at(index).filter(|_| index <= self.last_index),
        }
    }
}

/// The server state that a report in the trace describes. Fields that the report lacks are taken from `raft`, the built-in server that
/// replays the trace.
pub(super) fn observed(
    replay: &TraceReplay,
    before: &BeforeEvent,
    raft: &Server,
    decided: Option<&OwnDecision>,
    seen: &Seen,
) -> Observed {
    let state = raft.state();
    let term = seen.term.unwrap_or(state.current_term());
    let known_vote = state.voted_for().filter(|_| term == state.current_term());
    let (keeps, entries) = seen_log(replay, before, state.log(), decided, seen, term);
    let role = match (seen.role, raft.role()) {
        // The built-in server may win an election slightly before the trace shows the win. Keep treating the server as the leader.
        (Some(SeenRole::Candidate), Role::Leader(_)) if term == state.current_term() => voters(raft),
        (Some(SeenRole::Leader), _) | (None, Role::Leader(_)) => voters(raft),
        (Some(SeenRole::Candidate), _) | (None, Role::Candidate(_)) => ObservedRole::Candidate,
        (Some(SeenRole::Follower), _) | (None, Role::Follower(_)) => ObservedRole::Follower,
    };
    // The server in the trace may advance its commit index later than the built-in server that replays the trace, so keep the higher index.
    let commit_index = seen.commit.map_or(state.commit_index(), |index| index.max(state.commit_index()));
    Observed { role, term, voted_for: seen.voted_for.unwrap_or(known_vote), keeps, entries, commit_index }
}

fn voters(server: &Server) -> ObservedRole {
    ObservedRole::Leader(match server.role() {
        Role::Candidate(candidate) => candidate.granted(),
        _ => ServerSet::EMPTY,
    })
}

/// Compares the reported log with `raft`, the built-in server's log. Returns the index of the last entry that both logs share, and
/// the reported entries after that index.
fn seen_log(
    replay: &TraceReplay,
    before: &BeforeEvent,
    raft: &Log,
    decided: Option<&OwnDecision>,
    seen: &Seen,
    term: Term,
) -> (LogIndex, Entries) {
    let last = raft.last_index();
    if let Some(SeenLog::Last(index)) = seen.log
        && index != last
        && let Some(OwnDecision {
            reason: Reason::RefusedMismatch { .. },
            request: Body::AppendEntries(request),
        }) = decided
        && index.0 == request.prev_log_index.0 + request.entries.len() as u64
        && request.prev_log_index <= last
    {
        // The server in the trace accepted these entries, although the built-in server that replays the trace refused them.
        return (request.prev_log_index, request.entries.clone());
    }
    match &seen.log {
        None => (last, entries(last, &[])),
        Some(SeenLog::Last(index)) if *index <= last => (*index, entries(*index, &[])),
        Some(SeenLog::Last(index)) => {
            let guess = replay.evidence.snapshot_term(*index).unwrap_or(term);
            let term_at = |index| before.term_at(LogIndex(index), raft).unwrap_or(guess);
            let terms: Vec<Term> = (last.0 + 1..=index.0.min(replay.extent.end().0)).map(term_at).collect();
            (last, entries(last, &terms))
        }
        Some(SeenLog::Terms(terms)) => {
            let same = raft.iter().zip(terms.iter()).take_while(|(entry, term)| entry.term == **term).count();
            let keeps = LogIndex(raft.base_index().0 + same as u64);
            (keeps, entries(keeps, &terms[same..]))
        }
        Some(SeenLog::Rest { after, terms }) => {
            let after = *after.min(replay.extent.end());
            let same = (after.0 + 1..)
                .zip(terms.iter())
                .take_while(|(index, term)| raft.term_at(LogIndex(*index)) == Some(**term))
                .count();
            if after <= last {
                let keeps = LogIndex(after.0 + same as u64);
                return (keeps, entries(keeps, &terms[same..]));
            }
            // The trace doesn't show the terms of the entries in the snapshot, so guess them.
            let guess = replay.evidence.snapshot_term(after).or(terms.first().copied()).unwrap_or(term);
            let missing = vec![guess; (after.0 - last.0) as usize];
            (last, entries(last, &[&missing, &terms[..]].concat()))
        }
    }
}

/// Builds entries with these terms, starting at index `after + 1`. Their commands are unknown, because a trace doesn't include them.
pub(super) fn entries(after: LogIndex, terms: &[Term]) -> Entries {
    let entry = |(index, term): (u64, &Term)| Entry {
        index: LogIndex(index),
        term: *term,
        command: Command::Unknown,
    };
    (after.0 + 1..).zip(terms).map(entry).collect()
}
