//! Describes a path through the model in words.

use language::{tr, translated};
use raft::{Body, Reason, ServerId, Time};
use sim::{Event, EventKind};

use crate::cluster::ClusterState;
use crate::interner::{FirstReached, Move, StateInterner};

/// The steps that lead to the last state.
pub(crate) fn path(steps: &[Option<FirstReached>]) -> Vec<FirstReached> {
    let mut path = Vec::new();
    let mut last = steps.last();
    while let Some(Some(step)) = last {
        path.push(*step);
        last = steps.get(step.from as usize);
    }
    path.reverse();
    path
}

/// Describes each step of a path.
pub(crate) fn describe(
    interner: &mut StateInterner,
    beginning: &ClusterState,
    path: &[FirstReached],
) -> Vec<String> {
    let mut hosts = beginning.hosts.clone();
    let mut story = Vec::new();
    for &FirstReached { server, action, .. } in path {
        let position = usize::from(server);
        let effect = interner.effect(hosts[position], action);
        hosts[position] = effect.host;
        let id = ServerId::new(server + 1);
        story.push(tr!("{}. {}", describe_move(interner, id, action), because(id, &effect.reasons)));
    }
    story
}

fn describe_move(interner: &StateInterner, id: ServerId, action: Move) -> String {
    let number = match action {
        Move::Campaign => return tr!("{id} times out"),
        Move::Heartbeat => return tr!("{id}'s heartbeat timer expires"),
        Move::Propose(number) => return tr!("{id} receives command {number}"),
        Move::Sync => return tr!("{id}'s disk completes its oldest write"),
        Move::Restart => return tr!("{id} crashes and restarts"),
        Move::Start => return tr!("{id} starts again"),
        Move::Receive(number) => number,
    };
    let message = interner.message(number);
    let name = match message.body {
        Body::RequestVote(_) => "RequestVote",
        Body::RequestVoteReply(_) => translated("the answer to RequestVote"),
        Body::AppendEntries(_) => "AppendEntries",
        Body::AppendEntriesReply(_) => translated("the answer to AppendEntries"),
        _ => translated("a message"),
    };
    tr!("{id} gets {name} of term {} from {}", message.term, message.from)
}

fn because(server: ServerId, reasons: &[Reason]) -> String {
    let sentence = |reason: &Reason| {
        let kind = EventKind::Explained { server, reason: *reason };
        scenario::narrate(&Event { at: Time::ZERO, step: 0, kind })
    };
    let headlines: Vec<String> =
        reasons.iter().filter_map(sentence).map(|sentence| sentence.headline).collect();
    headlines.join(translated("; "))
}
