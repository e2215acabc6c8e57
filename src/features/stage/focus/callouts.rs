//! The labels whose words the author of a scenario has written in a `# focus` comment.

use player::traffic::is_routine;
use player::{Callout, Named, Target};
use sim::Endpoint;

use crate::features::prelude::*;
use crate::features::stage::inputs::{StageInputs, visible};
use crate::features::stage::label::{Anchor, Label, Tone};

/// The labels of a step, in the order of its comments.
pub(super) fn labels(named: &Named, inputs: StageInputs<'_>) -> Vec<Label> {
    let label = |callout: &Callout| {
        let anchor = match callout.target {
            Target::One(Endpoint::Server(server)) => Anchor::Server(server),
            Target::One(Endpoint::Client(client)) => Anchor::Client(client),
            Target::Message { from, to } => message(from, to, inputs),
            Target::Duration(_) | Target::Cluster => return None,
        };
        let (tone, words) = words(callout);
        Some(Label::new(anchor, tone, words))
    };
    named.callouts.iter().filter_map(label).collect()
}

/// Its tone, and its words in the reader's language.
pub(super) fn words(callout: &Callout) -> (Tone, String) {
    (Tone::of(callout.label.sign), lesson_line(&callout.label.words))
}

/// The message on this way that is held, or else the latest one that isn't routine. Without one, an arrow stands for the message.
fn message(from: Endpoint, to: Endpoint, inputs: StageInputs<'_>) -> Anchor {
    let flights = visible(inputs).into_iter().filter(|(_, flight)| {
        let packet = &flight.packet;
        let stands_out = flight.held.is_some() || !is_routine(packet, inputs.run.world());
        packet.from() == from && packet.to() == to && stands_out
    });
    match flights.max_by_key(|(_, flight)| flight.held.is_some()) {
        Some((id, _)) => Anchor::Flight { id, from, to },
        None => Anchor::Arrow { from, to },
    }
}
