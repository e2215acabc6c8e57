//! Why a server ignores a message. The record has one reason for all cases, but only one of them is about terms.

use language::translated;
use raft::{AppendOutcome, Body, Reason, Rule};
use sim::{Event, EventKind, Packet, World};

use super::{Sentence, Source};

/// What makes a message out of date, in a [`Reason::IgnoredStaleReply`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Staleness {
    /// It is from an earlier term (§5.1).
    OldTerm,
    /// It answers a request for votes that the server no longer counts (§5.2).
    LateVote,
    /// It refuses entries that the leader no longer offers (§5.3).
    LateRefusal,
    /// The server no longer waits for it. No rule speaks of that.
    Unawaited,
}

impl Staleness {
    /// That of the event at a place in a step, if a server ignores a message there. `world` is the one after the step.
    #[must_use]
    pub fn of(step: &[Event], place: usize, world: &World) -> Option<Staleness> {
        let EventKind::Explained { server, reason: Reason::IgnoredStaleReply { from, term } } =
            step.get(place)?.kind
        else {
            return None;
        };
        let host = world.host(server)?;
        // A server that resumes reads many messages in one step.
        let term_then = step[place..].iter().find_map(|event| match event.kind {
            EventKind::Explained { reason: Reason::HigherTerm { old, .. }, .. } => Some(old),
            _ => None,
        });
        let body = step[..place].iter().rev().find_map(|event| match &event.kind {
            EventKind::Arrived { packet: Packet::Raft(message), .. } if message.from == from => {
                Some(&message.body)
            }
            _ => None,
        });
        let is_follower = host
            .leading()
            .is_some_and(|(_, leader)| leader.followers().any(|(follower, _)| follower == from));
        Some(match body {
            _ if term < term_then.unwrap_or(host.term()) => Staleness::OldTerm,
            Some(Body::RequestVoteReply(_)) => Staleness::LateVote,
            Some(Body::AppendEntriesReply(reply))
                if is_follower && matches!(reply.outcome, AppendOutcome::Mismatch { .. }) =>
            {
                Staleness::LateRefusal
            }
            _ => Staleness::Unawaited,
        })
    }

    /// The rule that explains it.
    #[must_use]
    pub fn rule(self) -> Option<Rule> {
        match self {
            Staleness::OldTerm => Some(Rule::StaleTerms),
            Staleness::LateVote => Some(Rule::Candidates2),
            Staleness::LateRefusal => Some(Rule::Leaders3),
            Staleness::Unawaited => None,
        }
    }

    /// Gives the sentence about the ignored message its reason and its rule.
    #[must_use]
    pub fn explain(self, sentence: Sentence) -> Sentence {
        let detail = match self {
            Staleness::OldTerm => translated("The message is from an earlier term."),
            Staleness::LateVote => {
                translated("The answer is late: the server is no longer counting these votes.")
            }
            Staleness::LateRefusal => {
                translated("It has already retried after this refusal, or has received a newer answer.")
            }
            Staleness::Unawaited => translated("It is no longer waiting for this message."),
        };
        let source = self.rule().map(|rule| Source { section: rule.section(), rule: rule.name() });
        Sentence { detail: detail.to_owned(), source, ..sentence }
    }
}
