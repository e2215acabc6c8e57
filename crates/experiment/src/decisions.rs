//! Determines which steps count as a server's decision. [`Weight`](scenario::Weight) isn't suitable for this: counting a vote is
//! a minor item in the event list, but it decides an election.

use raft::{Reason, ServerId};
use sim::{Event, EventKind};

/// Whether `reason` describes a decision. A server decides when it refuses something, counts a vote or answers a client. It
/// also decides when it changes its role, its leader or a state variable of Figure 2.
#[must_use]
pub const fn is_decision(reason: &Reason) -> bool {
    !matches!(
        reason,
        Reason::SentHeartbeat { .. }
            | Reason::SentEntries { .. }
            | Reason::SentSnapshot { .. }
            | Reason::MatchedLeader { .. }
            | Reason::StoredSnapshotPart { .. }
            | Reason::IgnoredStaleReply { .. }
    )
}

/// The server that makes a decision in this step, if any. If an action makes several servers decide, returns the last of them.
#[must_use]
pub fn decider(happened: &[Event]) -> Option<ServerId> {
    // A disk write also counts as a decision, because some changes have no `Reason` of their own. One example is appending the
    // entry that opens a client session. With a deliberate bug, even a heartbeat can change the log or the vote.
    let has_written = || happened.iter().any(|event| matches!(event.kind, EventKind::Wrote { .. }));
    happened.iter().rev().find_map(|event| match &event.kind {
        EventKind::Explained { server, reason } if is_decision(reason) || has_written() => Some(*server),
        _ => None,
    })
}
