//! The counter: the votes of a candidate, or the copies of a value that isn't safe yet.

use raft::Role;

use crate::features::prelude::*;
use crate::features::stage::inputs::StageInputs;
use crate::features::stage::label::{Counter, Label, Tone};
use crate::features::stage::servers::{description, plain};

/// So many of all voters have voted for a server.
pub(super) fn votes(host: &Host, some: u32, all: u32, is_pre_vote: bool) -> Label {
    let words = if is_pre_vote { tr!("{some} of {all} pre-votes") } else { tr!("{some} of {all} votes") };
    Label {
        counter: Some(Counter { term: host.term(), count: some, total: all }),
        ..Label::at(host.id(), Tone::Neutral, words).or(description::votes(some, is_pre_vote))
    }
}

/// The votes of the latest term's candidates among these servers. A picture has only one counter, so rivals have plain labels.
pub(super) fn of_candidates(among: ServerSet, world: &World) -> Vec<Label> {
    let candidates = || {
        world
            .hosts()
            .iter()
            .filter(|host| among.contains(host.id()) && host.status() == sim::Status::Candidate)
    };
    let term = candidates().map(Host::term).max();
    let mut labels: Vec<Label> =
        candidates().filter(|host| Some(host.term()) == term).filter_map(of_candidate).collect();
    if labels.len() > 1 {
        labels.iter_mut().for_each(|label| label.counter = None);
    }
    labels
}

/// In a joint configuration, a candidate needs a majority of each half (§6).
fn of_candidate(host: &Host) -> Option<Label> {
    let Role::Candidate(candidate) = host.server()?.role() else { return None };
    let members = host.membership();
    let granted = description::supporters(host.id(), candidate);
    Some(match player::servers::halves(granted, members) {
        Some(halves) => Label::at(host.id(), Tone::Neutral, text::halves(halves).join(translated(", ")))
            .or(description::votes(granted.len(), candidate.is_pre_vote())),
        None => votes(
            host,
            granted.intersection(members.voters).len(),
            members.voters.len(),
            candidate.is_pre_vote(),
        ),
    })
}

/// The latest value of a server that isn't safe yet, as beginners see it.
pub(crate) fn copies(inputs: StageInputs<'_>) -> Option<Label> {
    let (world, names) = (inputs.run.world(), inputs.player.names());
    let all = world.hosts().len() as u32;
    let latest = |host: &Host| Some((host.id(), plain::stored(host, inputs).pop()?));
    let values = || world.hosts().iter().filter_map(latest);
    // A client that asks again leaves its first request behind on the old leader.
    let is_safe_elsewhere = |text: &str| {
        names.are_given() && values().any(|(_, other)| other.safe == Some(true) && other.text == text)
    };
    let unsafe_values =
        values().filter(|(_, value)| value.safe == Some(false) && !is_safe_elsewhere(&value.text));
    let (server, value) =
        unsafe_values.max_by_key(|(server, value)| (value.term, Some(*server) == world.leader()))?;
    let words = match names.key() {
        // The server shows the only value beside it.
        Some(_) => tr!("saved on {} of {all}", value.copies),
        None => tr!("{} on {} of {all}", value.text, value.copies),
    };
    Some(Label {
        counter: Some(Counter { term: value.term, count: value.copies, total: all }),
        ..Label::at(server, Tone::Neutral, words).or(tr!("{} of {}", value.copies, all))
    })
}
