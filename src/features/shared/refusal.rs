//! Short labels that say why a server has rejected a request.

use raft::{Body, Message, Reason, Refusal};
use sim::Packet;

use crate::features::prelude::*;

/// A short label for the reason why a request was rejected. `None` if the reason has no label, or if the label uses a concept that
/// the reader hasn't been taught yet.
pub(crate) fn because(reason: Reason, player: &Player) -> Option<String> {
    match reason {
        Reason::RefusedVote { because: Refusal::AlreadyVoted { candidate: vote }, .. } => {
            Some(tr!("voted {vote}"))
        }
        Reason::RefusedVote { because: Refusal::LogBehind { .. }, .. } if player.has_taught_entries() => {
            Some(tr!("log behind"))
        }
        Reason::RefusedVote { because: Refusal::StaleTerm { .. }, .. }
        | Reason::RefusedStaleLeader { .. }
            if player.has_taught_terms() =>
        {
            Some(tr!("old term"))
        }
        Reason::IgnoredCandidate { .. } => Some(tr!("heard a leader")),
        Reason::IgnoredOldSnapshot { .. } => Some(tr!("old snapshot")),
        _ => None,
    }
}

/// Finds the reason why a `RequestVote` reply denies the vote. The reply itself carries no reason, so this looks up the sender's most
/// recent refusal in the run.
pub(crate) fn behind(packet: &Packet, sent: Time, run: &Experiment) -> Option<Reason> {
    let Packet::Raft(Message { from, to, body: Body::RequestVoteReply(reply), .. }) = packet else {
        return None;
    };
    let latest = run.recent().responses().iter().rfind(|response| {
        (response.server, response.asker) == (*from, *to)
            && matches!(response.reason, Reason::RefusedVote { .. } | Reason::IgnoredCandidate { .. })
    })?;
    (!reply.vote_granted && latest.moment.at <= sent).then_some(latest.reason)
}
