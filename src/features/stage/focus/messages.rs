//! The labels of messages in flight, and of the answers that clients have received.

use experiment::Receipt;
use player::harm::Harm;
use sim::{Endpoint, Flight, MessageId};

use crate::features::prelude::*;
use crate::features::shared::refusal;
use crate::features::stage::clients;
use crate::features::stage::inputs::StageInputs;
use crate::features::stage::label::{Anchor, Label, Tone};
use crate::features::stage::messages::wording;

pub(super) fn in_flight(id: MessageId, flight: &Flight, inputs: StageInputs<'_>) -> Label {
    let packet = &flight.packet;
    let wording = wording::of(packet, inputs.run, !inputs.player.has_taught_entries());
    let words = wording.entry.map_or(wording.words, |(cell, _)| cell);
    // A held message is normally labeled as held or delayed. That note is omitted if the reader acts as one of the servers, because the
    // reader already knows that the message is waiting for their decision.
    let addition = if flight.held.is_some() {
        let words = if inputs.player.is_at_step() { tr!("delayed") } else { tr!("held") };
        inputs.player.you().is_none().then_some(words)
    } else if flight.waits {
        Some(tr!("waiting"))
    } else {
        let reason = refusal::behind(packet, flight.sent, inputs.run).filter(|_| inputs.marks().is_some());
        reason.and_then(|reason| reason_for_label(reason, inputs))
    };
    let anchor = Anchor::Flight { id, from: packet.from(), to: packet.to() };
    with_reason(anchor, wording.kind.tone(), words, addition).or(wording.short)
}

/// The text that says why a server refused a request. `None` if the picture already shows the reason as a comparison of two terms or
/// entries.
pub(super) fn reason_for_label(reason: raft::Reason, inputs: StageInputs<'_>) -> Option<String> {
    refusal::because(reason, inputs.player).filter(|_| inputs.argument().comparison.is_none())
}

/// The label of the request that a client will send right after the current step. It is used if the step's sentence mentions that request.
pub(super) fn upcoming_request(inputs: StageInputs<'_>) -> Option<Label> {
    let (client, server, operation) = clients::upcoming(inputs.player)?;
    let anchor = Anchor::Arrow { from: Endpoint::Client(client), to: Endpoint::Server(server) };
    Some(Label::new(anchor, Tone::Neutral, wording::asked(operation)).or(text::operation(operation)))
}

/// A label with a reason, such as *No: log behind*. A small picture omits the reason.
pub(super) fn with_reason(anchor: Anchor, tone: Tone, words: String, reason: Option<String>) -> Label {
    match reason {
        Some(reason) => Label::new(anchor, tone, tr!("{}: {}", words, reason)).or(words),
        None => Label::new(anchor, tone, words),
    }
}

/// The arrow for an answer that a client has received, labeled with the answer's value.
pub(super) fn answer(receipt: &Receipt, run: &Experiment) -> Option<Label> {
    let (_, answer) = receipt.answer?;
    let wording = wording::of_answer(answer, Some(receipt.operation), run);
    let tone = if Harm::of(receipt, run).is_some() { Tone::No } else { wording.kind.tone() };
    let anchor =
        Anchor::Arrow { from: Endpoint::Server(receipt.server), to: Endpoint::Client(receipt.client) };
    Some(Label::new(anchor, tone, wording.words))
}
