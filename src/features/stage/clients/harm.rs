//! The red note at a client whose latest answer the run has proven wrong.

use player::harm::Harm;
use player::names::Names;
use raft::ClientId;

use crate::features::prelude::*;
use crate::features::stage::geometry::{Plate, Space, figure_of};
use crate::features::stage::inputs::StageInputs;
use crate::ui::point::{Rect, vector};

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

/// The notes, each below or beside its answer. Receipts have their own.
pub(crate) fn notes(space: &mut Space, inputs: StageInputs<'_>) -> Html {
    const GAP: f64 = 2.0;
    let layout = space.layout;
    let note = |client| {
        let harm = of(client, inputs.run).filter(|_| !inputs.has_receipts && inputs.alone.is_none())?;
        let mut lines = lines(harm, inputs.run);
        // Other logs may still have the entry.
        lines.extend(
            inputs.run.world().leader().filter(|_| harm == Harm::Lost).map(|leader| tr!("{leader} lacks it")),
        );
        (1..=lines.len()).rev().find_map(|count| {
            let plate = Plate::new(lines[..count].to_vec(), layout);
            let own = layout.client_area(client);
            let apart = (own.size + plate.size) / 2.0 + vector(GAP, GAP);
            let beside_face =
                layout.client(client) + vector(layout.client_style.face() + plate.size.x / 2.0 + GAP, 0.0);
            let places = [
                own.center + vector(0.0, apart.y),
                beside_face,
                own.center - vector(0.0, apart.y),
                layout.client_words(client).center + vector(apart.x, 0.0),
            ];
            let areas = places.map(|at| Rect::new(at, plate.size).moved_into(layout.view.inflated(-1.0)));
            Some(plate.label("fault harm", space.place(&areas)?))
        })
    };
    layout.clients.iter().filter_map(note).collect()
}
