//! The red label at a client whose latest answer the run has proven wrong.

use player::harm::Harm;
use player::names::Names;
use raft::ClientId;

use crate::features::prelude::*;
use crate::features::stage::geometry::figure_of;
use crate::features::stage::inputs::StageInputs;
use crate::features::stage::label::{Anchor, Label, Tone};

/// What is wrong with a client's latest request.
pub(super) fn of(client: ClientId, run: &Experiment) -> Option<Harm> {
    Harm::of(run.chronicle().receipts().rfind(|receipt| figure_of(receipt.client) == client)?, run)
}

fn lines(harm: Harm, run: &Experiment) -> Vec<String> {
    [harm.name()].into_iter().chain(harm.truth(Names(run.scenario()))).collect()
}

/// What a screen reader hears after the answer.
pub(super) fn in_words(client: ClientId, run: &Experiment) -> String {
    let lines = of(client, run).into_iter().flat_map(|harm| lines(harm, run));
    lines.map(|line| translated(", ").to_owned() + &line).collect()
}

/// A label for each client that has come to harm.
pub(crate) fn harm_labels(inputs: StageInputs<'_>) -> Vec<Label> {
    let label = |client: &sim::Client| {
        let harm = of(client.id(), inputs.run).filter(|_| !inputs.sends_taps && inputs.alone.is_none())?;
        let without_sign = |words: String| words.trim_start_matches(Tone::No.sign()).to_owned();
        let whole = lines(harm, inputs.run).join(translated(", "));
        Some(
            Label::new(Anchor::Client(client.id()), Tone::No, without_sign(whole))
                .or(without_sign(harm.name())),
        )
    };
    inputs.run.world().clients().iter().filter_map(label).collect()
}
