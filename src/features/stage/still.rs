//! The cluster in a figure: the stage without the visitor's tools, selection and routine messages.

use player::Highlight;
use player::servers::sides;
use scenario::Symbol;

use super::inputs::{Contents, Routine, StageInputs};
use super::network::tears;
use super::picture::{background, layout, picture, view};
use crate::features::prelude::*;

/// The cluster at this moment, its size in pixels, and whether it has the line of a split.
pub(crate) fn still_cluster(player: &Player) -> (Html, (u32, u32), bool) {
    let (is_plain, highlight) = (!player.has_taught_terms(), Highlight::NOTHING);
    // A lesson speaks of clients and messages, which need more room.
    let is_told = is_plain || player.lesson().is_some() || player.names().are_given();
    let size = match (is_told, player.world().hosts().len()) {
        (false, ..=5) => (230, 170),
        (false, _) => (230, 230),
        (true, ..=3) if !is_plain => (420, 250),
        (true, _) => (420, 320),
    };
    let inputs = StageInputs {
        selection: None,
        highlight: &highlight,
        visitor: None,
        is_plain,
        contents: if is_plain { Contents::Cells } else { Contents::Term },
        routine: Routine::WithoutReplies,
        has_clients: is_told,
        labels_sides: is_told && !is_plain,
        has_timers: player.shows(Symbol::Timers),
        has_delays: player.shows(Symbol::Delays),
        size: Some(size),
        min_zoom: 1.0,
        ..StageInputs::at(player)
    };
    let view = view(background(inputs), inputs).without_noise(is_told);
    (picture(&(view, false, Callback::noop())), size, tears::separate(&sides(player.world()), layout(inputs)))
}
