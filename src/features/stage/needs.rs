//! Determines what the picture needs room for.

use player::servers::all_servers;

use super::clients;
use super::geometry::Needs;
use super::inputs::{Contents, StageInputs};
use crate::features::prelude::*;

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
