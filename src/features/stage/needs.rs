//! Determines what the picture needs room for, and fits a ring or a row to those requirements.

use player::servers::all_servers;

use super::clients;
use super::geometry::{Layout, Needs};
use super::inputs::{Contents, StageInputs};
use crate::features::prelude::*;
use crate::ui::point::Vector;

pub(super) fn needs(inputs: StageInputs<'_>) -> Needs {
    let has_values = inputs.room.plan.is_none_or(|plan| plan.has_values);
    let planned = inputs.room.plan.map_or(ServerSet::EMPTY, |plan| plan.servers);
    let needs = Needs {
        // Only reserve room for permanent labels. Other labels come and go, and the servers must not move each time.
        has_labels: inputs.symbols.contents == Contents::Cells && has_values
            || !inputs.symbols.sites.is_empty(),
        min_zoom: inputs.room.min_zoom,
        ..Needs::of(all_servers(inputs.run.world()).union(planned))
    };
    if inputs.symbols.has_clients { clients::with_clients(needs, inputs) } else { needs }
}

/// The layout of the servers that fits a picture whose size is `pixels`. If the inspector (the area for cards) is open, the layout fits
/// into the space beside it.
pub(super) fn fitted(inputs: StageInputs<'_>, pixels: Vector) -> Layout {
    let needs = needs(inputs);
    let Some(covered @ 1..) = inputs.room.inspector else { return needs.fit(pixels) };
    let keeps_clients =
        inputs.player.selected_flight().is_some_and(|(_, flight)| flight.packet.client().is_some());
    Needs { keeps_clients, ..needs }.fit_beside(covered.into(), pixels)
}
