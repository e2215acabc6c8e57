//! Describes a path through the model in words.

use std::fmt;

use raft::{Body, Reason, ServerId, Time};
use sim::{Event, EventKind};

use crate::cluster::ClusterState;
use crate::interner::{FirstReached, Move, StateInterner};

/// Describes the steps that lead to the last state.
pub(crate) fn describe(
    interner: &mut StateInterner,
    beginning: &ClusterState,
    steps: &[Option<FirstReached>],
) -> Vec<String> {
    let mut path = Vec::new();
    let mut last = steps.last();
    while let Some(Some(step)) = last {
        path.push(*step);
        last = steps.get(step.from as usize);
    }
    let mut hosts = beginning.hosts.clone();
    let mut story = Vec::new();
    for FirstReached { server, action, .. } in path.into_iter().rev() {
        let position = usize::from(server);
        let effect = interner.effect(hosts[position], action);
        hosts[position] = effect.host;
        let id = ServerId::new(server + 1);
        story.push(format!("{}. {}", MoveDescription { interner, id, action }, because(id, &effect.reasons)));
    }
    story
}

struct MoveDescription<'a> {
    interner: &'a StateInterner,
    id: ServerId,
    action: Move,
}

impl fmt::Display for MoveDescription<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let id = self.id;
        let number = match self.action {
            Move::Campaign => return write!(f, "{id} times out"),
            Move::Heartbeat => return write!(f, "{id}'s heartbeat timer expires"),
            Move::Propose(number) => return write!(f, "{id} receives command {number}"),
            Move::Sync => return write!(f, "{id}'s disk completes its oldest write"),
            Move::Restart => return write!(f, "{id} crashes and restarts"),
            Move::Start => return write!(f, "{id} starts again"),
            Move::Receive(number) => number,
        };
        let message = self.interner.message(number);
        let name = match message.body {
            Body::RequestVote(_) => "RequestVote",
            Body::RequestVoteReply(_) => "the answer to RequestVote",
            Body::AppendEntries(_) => "AppendEntries",
            Body::AppendEntriesReply(_) => "the answer to AppendEntries",
            _ => "a message",
        };
        write!(f, "{id} gets {name} of term {} from {}", message.term, message.from)
    }
}

fn because(server: ServerId, reasons: &[Reason]) -> String {
    let sentence = |reason: &Reason| {
        let kind = EventKind::Explained { server, reason: *reason };
        scenario::narrate(&Event { at: Time::ZERO, step: 0, kind })
    };
    let headlines: Vec<String> =
        reasons.iter().filter_map(sentence).map(|sentence| sentence.headline).collect();
    headlines.join("; ")
}
