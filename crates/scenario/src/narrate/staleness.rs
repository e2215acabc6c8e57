//! Works out why a server ignored an out-of-date message. The server itself records `Reason::IgnoredStaleReply` in all cases,
//! although an old term is only one of the possible causes.

use language::translated;
use raft::{AppendOutcome, Body, Reason, Rule};
use sim::{Event, EventKind, Packet, World};

use super::{Sentence, Source};

/// What makes a message out of date, in a [`Reason::IgnoredStaleReply`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Staleness {
    /// The message is from an earlier term (§5.1).
    OldTerm,
    /// The message answers a vote request, but the server is no longer counting those votes (§5.2).
    LateVote,
    /// The message rejects an AppendEntries, but the leader has already retried or has received a newer reply (§5.3).
    LateRefusal,
    /// The server is no longer waiting for the message. No rule of the paper covers this case.
    Unawaited,
}

impl Staleness {
    /// If the event `step[place]` says that a server ignored an out-of-date message, returns why the message was out of date.
    /// `world` is the state after the step.
    #[must_use]
    pub fn of(step: &[Event], place: usize, world: &World) -> Option<Staleness> {
        let EventKind::Explained { server, reason: Reason::IgnoredStaleReply { from, term } } =
            step.get(place)?.kind
        else {
            return None;
        };
        let host = world.host(server)?;
        // Find the term that the server had when it received the message. A server that resumes from a pause processes many
        // messages in one step, so its term may have risen later in the same step.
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

    /// The rule that makes the server ignore the message, if there is one.
    #[must_use]
    pub fn rule(self) -> Option<Rule> {
        match self {
            Staleness::OldTerm => Some(Rule::StaleTerms),
            Staleness::LateVote => Some(Rule::Candidates2),
            Staleness::LateRefusal => Some(Rule::Leaders3),
            Staleness::Unawaited => None,
        }
    }

    /// Updates `sentence`: its detail gives the specific reason why the message was ignored, and its source cites the matching rule.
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
