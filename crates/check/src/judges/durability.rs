//! Checks Durability: "updated on stable storage before responding to RPCs" (Figure 2).

use raft::{
    AppendOutcome, Body, InstallOutcome, LogIndex, Message, Recovered, RequestVote, RequestVoteReply, Server,
    Snapshot, Term, VotePurpose,
};
use sim::World;

use super::witness::{Now, Verdicts};
use crate::Property;

/// Checks a message that a server sends. The term, vote and acknowledged entries in the message must already be on the sender's
/// disk.
pub(super) fn on_send(message: &Message, now: Now, world: &World, verdicts: &mut Verdicts) {
    let Some(host) = world.host(message.from) else {
        return;
    };
    // If the sender has since moved to a later term, its earlier votes and acknowledgements no longer matter.
    let Some(running) = host.server().filter(|server| server.state().current_term() == message.term) else {
        return;
    };
    let (held, term) = (host.disk().held(), message.term);
    if held.current_term < term {
        verdicts.broken(Property::Durability, now, &[], term, &[]);
    }
    let vote = match message.body {
        Body::RequestVote(RequestVote { purpose: VotePurpose::Elect | VotePurpose::Transfer, .. }) => {
            Some(message.from)
        }
        Body::RequestVoteReply(RequestVoteReply { vote_granted: true, pre_vote: false, .. }) => {
            Some(message.to)
        }
        _ => None,
    };
    if let Some(candidate) = vote
        && (held.current_term, held.voted_for) != (term, Some(candidate))
        && held.current_term <= term
    {
        verdicts.broken_between(Property::Durability, now, candidate, term, &[]);
    }
    if let Some(index) = acknowledged(&message.body)
        && !holds(held, index, running)
    {
        verdicts.broken(Property::Durability, now, &[], term, &[index]);
    }
}

/// The index up to which a message acknowledges the log.
fn acknowledged(body: &Body) -> Option<LogIndex> {
    match body {
        Body::AppendEntriesReply(reply) => match reply.outcome {
            AppendOutcome::Matches { match_index } => Some(match_index),
            _ => None,
        },
        Body::InstallSnapshotReply(reply) => match reply.outcome {
            InstallOutcome::Covers { match_index } => Some(match_index),
            _ => None,
        },
        _ => None,
    }
}

/// Whether the disk contents `held` include the server's log up to `index`.
fn holds(held: &Recovered, index: LogIndex, running: &Server) -> bool {
    if index <= base(held) {
        return true;
    }
    let log = running.state().log();
    // The disk may still have entries that are already compacted in memory.
    term_at(held, index).is_some_and(|term| log.term_at(index).is_none_or(|own| own == term))
}

/// The last index that the snapshot on a disk covers.
pub(super) fn base(held: &Recovered) -> LogIndex {
    held.snapshot.as_ref().map_or(LogIndex::ZERO, Snapshot::index)
}

/// The term of the entry at `index` on a disk. The lookup relies on the entries following the snapshot without a gap.
pub(super) fn term_at(held: &Recovered, index: LogIndex) -> Option<Term> {
    let first = held.entries.first()?.index;
    let entry = held.entries.get(index.0.checked_sub(first.0)? as usize)?;
    Some(entry.term)
}
