//! Labels the picture of the cluster to show how the selected server learned what it knows. If a message caused the server's decision, that
//! message gets a label. Otherwise, the labels show what the server has heard from the other servers, such as heartbeats.

use player::knowledge::Peer;
use player::sight::Sight;
use player::traffic::is_routine;
use player::variables::Variable;
use raft::Message;
use sim::{Packet, Status};

use super::{StageFocus, counters, messages};
use crate::features::prelude::*;
use crate::features::stage::inputs::{StageInputs, visible};
use crate::features::stage::label::{Anchor, Label, Tone};
use crate::features::stage::messages::wording;

pub(super) fn focus(sight: &Sight, inputs: StageInputs<'_>) -> StageFocus {
    let world = inputs.run.world();
    let own = sight.knowledge.server;
    let mut flights = visible(inputs);
    flights.retain(|(_, flight)| !is_routine(&flight.packet, world));
    let mut labels = Vec::from_iter(sight.message.as_ref().map(|message| arrived(message, sight, inputs)));
    // The card that explains a decision already shows the vote count.
    if inputs.symbols.has_counts && !inputs.player.shows_decision() {
        labels.extend(counters::of_candidates(ServerSet::from_iter([own]), world));
    }
    labels.extend(flights.iter().map(|(id, flight)| messages::in_flight(*id, flight, inputs)));
    // Add an arrow from each server that the selected server has heard from. During playback, the moving messages already show this.
    if sight.message.is_none() && !inputs.player.shows_decision() && !inputs.player.is_playing() {
        let busy = labels.iter().fold(ServerSet::EMPTY, |busy, label| busy.union(label.anchor.servers()));
        labels.extend(
            sight
                .knowledge
                .heard
                .iter()
                .filter(|peer| !busy.contains(peer.id))
                .map(|peer| heard(peer, own, world)),
        );
    }
    StageFocus { messages: flights.iter().map(|(id, _)| *id).collect(), labels, ..StageFocus::default() }
}

fn heard(peer: &Peer, listener: ServerId, world: &World) -> Label {
    let words = match peer.role {
        _ if world.link(peer.id, listener).cut || world.server(peer.id).is_none() => tr!("heard earlier"),
        Some(Status::Leader) => tr!("heartbeats"),
        Some(Status::Candidate) => tr!("asked"),
        _ => tr!("answered"),
    };
    Label::new(Anchor::between(peer.id, listener), Tone::Neutral, text::capitalize(&words))
}

fn arrived(message: &Message, sight: &Sight, inputs: StageInputs<'_>) -> Label {
    let wording = wording::of(&Packet::Raft(message.clone()), inputs.run, false);
    let has_confirmed =
        sight.changes.iter().any(|change| change.variable == Variable::MatchIndex(message.from));
    let words = if has_confirmed { tr!("Stored") } else { wording.words };
    Label::new(Anchor::between(message.from, message.to), wording.kind.tone(), words).or(wording.short)
}
