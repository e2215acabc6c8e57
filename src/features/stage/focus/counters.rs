//! Labels with a row of dots. The dots count either a candidate's votes, or the copies of a value that a majority hasn't stored yet.

use raft::Role;

use crate::features::prelude::*;
use crate::features::stage::inputs::StageInputs;
use crate::features::stage::label::{Counter, Label, Tone};
use crate::features::stage::servers::{description, plain};

/// The label that says that a server has the votes of `some` out of `all` voters.
pub(super) fn votes(host: &Host, some: u32, all: u32, is_pre_vote: bool) -> Label {
    let words = if is_pre_vote { tr!("{some} of {all} pre-votes") } else { tr!("{some} of {all} votes") };
    Label {
        counter: Some(Counter { term: host.term(), count: some, total: all }),
        ..Label::at(host.id(), Tone::Neutral, words).or(description::votes(some, is_pre_vote))
    }
}

/// The labels that count the votes of the candidates in `among`. Only the candidates with the highest term get a label. A picture has at
/// most one row of dots, so if there are several such candidates, their labels have only text.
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

/// A candidate's vote count. In a joint configuration, a candidate needs separate majorities of the old and the new voters (§6).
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

/// For beginners, the label that counts the copies of a server's latest value, if that value isn't on a majority yet.
pub(crate) fn copies(inputs: StageInputs<'_>) -> Option<Label> {
    let (world, names) = (inputs.run.world(), inputs.player.names());
    let all = world.hosts().len() as u32;
    let latest = |host: &Host| Some((host.id(), plain::stored(host, inputs).pop()?));
    let values = || world.hosts().iter().filter_map(latest);
    // A client that retries with a new leader leaves its first request in the old leader's log. In a scenario that defines its own names,
    // that leftover entry gets no label if the retry is already on a majority.
    let is_safe_elsewhere = |text: &str| {
        names.are_given() && values().any(|(_, other)| other.safe == Some(true) && other.text == text)
    };
    let unsafe_values =
        values().filter(|(_, value)| value.safe == Some(false) && !is_safe_elsewhere(&value.text));
    let (server, value) =
        unsafe_values.max_by_key(|(server, value)| (value.term, Some(*server) == world.leader()))?;
    let words = match names.key() {
        // The scenario is about a single key, whose value is already drawn next to the server. So the label doesn't repeat the value.
        Some(_) => tr!("saved on {} of {all}", value.copies),
        None => tr!("{} on {} of {all}", value.text, value.copies),
    };
    Some(Label {
        counter: Some(Counter { term: value.term, count: value.copies, total: all }),
        ..Label::at(server, Tone::Neutral, words).or(tr!("{} of {}", value.copies, all))
    })
}
