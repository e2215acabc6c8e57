//! The red label next to a client whose latest answer has turned out to be wrong, such as a lost write or a stale read.

use experiment::Receipt;
use player::harm::Harm;
use player::names::Names;
use raft::ClientId;
use scenario::focus::Keyword;

use crate::features::prelude::*;
use crate::features::stage::geometry::figure_of;
use crate::features::stage::inputs::StageInputs;
use crate::features::stage::label::{Anchor, Label, Tone};

fn latest_request(client: ClientId, run: &Experiment) -> Option<&Receipt> {
    run.chronicle().receipts().rfind(|receipt| figure_of(receipt.client) == client)
}

/// What is wrong with the result of a client's latest request, if anything.
pub(super) fn of(client: ClientId, run: &Experiment) -> Option<Harm> {
    Harm::of(latest_request(client, run)?, run)
}

fn lines(harm: Harm, run: &Experiment) -> Vec<String> {
    [harm.name()].into_iter().chain(harm.truth(Names(run.scenario()))).collect()
}

/// Describes for screen readers what is wrong with the answer that a client got. The text is appended to the answer, and is empty if
/// nothing is wrong.
pub(super) fn in_words(client: ClientId, run: &Experiment) -> String {
    let lines = of(client, run).into_iter().flat_map(|harm| lines(harm, run));
    lines.map(|line| translated(", ").to_owned() + &line).collect()
}

/// Whether the picture should show that a client's answer was wrong.
///
/// A lesson normally shows a wrong answer only until its next step, because a later step may describe a healthy cluster. Lost writes are
/// the exception, because a write can be lost long after it was acknowledged. A later step still shows a lost write if the step has no
/// `# focus` comment, or if its `# focus` comment has the keyword `lost`.
pub(super) fn is_told(client: ClientId, inputs: StageInputs<'_>) -> bool {
    let Some(request) = latest_request(client, inputs.run) else { return false };
    let Some(harm) = Harm::of(request, inputs.run) else { return false };
    let is_old = Some(request.changed) <= inputs.player.step_before(inputs.run);
    if !is_old || !inputs.is_read() {
        return true;
    }
    let named = inputs.player.named();
    matches!(harm, Harm::Lost) && (!named.has_focus || named.has(Keyword::Lost))
}

/// A label for each client whose latest answer has turned out to be wrong.
pub(crate) fn harm_labels(inputs: StageInputs<'_>) -> Vec<Label> {
    // The introductory ticket shop lessons need no label. They draw the seat that is for sale, and that drawing already shows when
    // something has gone wrong.
    let is_story = inputs.is_plain() && inputs.room.plan.is_some_and(|plan| plan.has_shop);
    let label = |client: &sim::Client| {
        let harm = of(client.id(), inputs.run).filter(|_| {
            !inputs.controls.sends_taps
                && inputs.viewpoint.alone.is_none()
                && !is_story
                && is_told(client.id(), inputs)
        })?;
        let without_sign = |words: String| words.trim_start_matches(Tone::No.sign()).to_owned();
        let whole = lines(harm, inputs.run).join(translated(", "));
        Some(
            Label::new(Anchor::Client(client.id()), Tone::No, without_sign(whole))
                .or(without_sign(harm.name())),
        )
    };
    inputs.run.world().clients().iter().filter_map(label).collect()
}
