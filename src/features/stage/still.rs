//! The cluster in a figure: the stage without the visitor's tools, selection and routine messages.

use player::Highlight;
use player::servers::sides;
use scenario::Symbol;

use super::geometry::figure_of;
use super::inputs::{Contents, Routine, StageInputs};
use super::network::tears;
use super::picture::{background, layout, picture, view};
use crate::features::prelude::*;
use crate::features::shared::sight::Sight;

/// Two such pictures fit across a page.
const WIDTH: u32 = 356;

/// What a step of a recorded run adds to its moment.
pub(crate) struct StillStep {
    /// The step before. What has happened since is marked.
    pub(crate) since: Moment,
    pub(crate) sight: Option<Rc<Sight>>,
    pub(crate) has_clients: bool,
}

/// The cluster at this moment, its size in pixels, and whether it has the line of a split.
pub(crate) fn still_cluster(player: &Player, step: Option<&StillStep>) -> (Html, (u32, u32), bool) {
    let is_plain = !player.has_taught_terms();
    let highlight = Highlight::NOTHING;
    // A lesson's labels need more room.
    let is_told = is_plain || player.lesson().is_some() || player.names().are_given();
    let height = match (is_told, player.world().hosts().len()) {
        (false, ..=3) => 215,
        (false, ..=5) => 250,
        (true, ..=3) if !is_plain => 250,
        _ => 310,
    };
    let size = (WIDTH, height);
    let has_clients = is_told || step.is_none_or(|step| step.has_clients);
    let has_one_client =
        player.world().clients().iter().all(|client| figure_of(client.id()) == World::VISITOR);
    let usual = StageInputs::at(player);
    let inputs = StageInputs {
        sight: step.and_then(|step| step.sight.as_deref()),
        is_figure_step: step.is_some() || usual.is_figure_step,
        step_before: step.map(|step| step.since),
        sends_taps: has_clients && has_one_client && !is_told && (player.is_free() || player.replays_taps()),
        selection: None,
        highlight: &highlight,
        visitor: None,
        is_plain,
        contents: if is_plain { Contents::Cells } else { Contents::Term },
        routine: Routine::WithoutReplies,
        has_clients,
        labels_sides: is_told && !is_plain,
        has_timers: player.shows(Symbol::Timers),
        has_delays: player.shows(Symbol::Delays),
        size: Some(size),
        min_zoom: 1.0,
        ..usual
    };
    let view = view(background(inputs), inputs).without_noise(is_told);
    (picture(&(view, false, Callback::noop())), size, tears::separate(&sides(player.world()), layout(inputs)))
}
