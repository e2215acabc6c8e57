//! The labels whose text the author of a scenario wrote in a `# focus` comment.

use player::traffic::is_routine;
use player::{Callout, Named, Target};
use sim::Endpoint;

use crate::features::prelude::*;
use crate::features::stage::inputs::{StageInputs, visible};
use crate::features::stage::label::{Anchor, Label, Tone};

/// The labels that the author wrote for a step, in the order of the `# focus` comments.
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

/// The `Tone` of a label that the author wrote, and the label's text in the reader's language.
pub(super) fn words(callout: &Callout) -> (Tone, String) {
    (Tone::of(callout.label.sign), lesson_line(&callout.label.words))
}

/// Chooses where to attach a label about a message between the endpoints `from` and `to`. The first choice is a held message. The second
/// choice is the latest message that isn't routine (heartbeats are routine). If neither exists, the label is attached to an arrow between
/// the two endpoints.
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
