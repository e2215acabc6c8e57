//! Draws the cluster for a figure, which is a captioned sequence of static pictures. Unlike the live picture, a figure has no tools, no
//! selection and no routine messages.

use player::Highlight;
use player::servers::{all_servers, sides};
use player::sight::Sight;
use scenario::Symbol;
use sim::Status;

use super::focus::{self, StageFocus};
use super::geometry::figure_of;
use super::inputs::{
    Contents, Controls, Marked, Reader, Room, Routine, StageInputs, Symbols, Timers, Viewpoint,
};
use super::network::tears;
use super::picture::{background_in, layout, picture, view};
use super::planned;
use crate::features::prelude::*;
use crate::features::shared::plan::StagePlan;

/// The width of a static picture in pixels. Two such pictures fit side by side on a page.
const WIDTH: u32 = 356;

/// The extra information that is needed to draw one moment of a recorded run as a static picture.
pub(crate) struct StillStep {
    /// The moment of the previous step. The picture marks what has happened since then.
    pub(crate) since: Moment,
    pub(crate) sight: Option<Rc<Sight>>,
    pub(crate) has_clients: bool,
}

/// The combined space requirements of all pictures in a figure. Every picture is laid out from them, so each server keeps its position.
#[derive(Clone, Default)]
pub(crate) struct StillPlaces {
    plan: StagePlan,
    height: u32,
}

impl StillPlaces {
    /// Extends the layout so that it has room for everything that the player's current step shows.
    pub(crate) fn include(&mut self, player: &Player) {
        planned::include(&mut self.plan, player);
        self.height = self.height.max(height(player));
    }

    /// Records the current network partition for the layout. The servers on each side are then drawn next to each other, unless that
    /// conflicts with a partition that was recorded earlier.
    pub(crate) fn include_split(&mut self, world: &World) {
        planned::include_split(&mut self.plan, world);
    }
}

/// Whether the picture has the labels of a lesson, which need more room.
fn is_told(player: &Player) -> bool {
    !player.has_taught_terms() || player.lesson().is_some() || player.names().are_given()
}

/// Whether there is neither a leader nor a candidate, so that only an election timeout can lead to a new leader.
fn waits_for_timer(world: &World) -> bool {
    world.hosts().iter().all(|host| matches!(host.status(), Status::Follower | Status::Crashed))
}

fn height(player: &Player) -> u32 {
    match (is_told(player), all_servers(player.world()).len()) {
        (false, ..=3) => 215,
        (false, ..=5) => 250,
        (true, ..=3) if player.has_taught_terms() => 250,
        _ => 310,
    }
}

fn inputs<'a>(player: &'a Player, step: Option<&'a StillStep>, highlight: &'a Highlight) -> StageInputs<'a> {
    let is_plain = !player.has_taught_terms();
    let is_told = is_told(player);
    let has_clients = is_told || step.is_none_or(|step| step.has_clients);
    let has_one_client =
        player.world().clients().iter().all(|client| figure_of(client.id()) == World::VISITOR);
    let usual = StageInputs::at(player);
    let has_timers = player.shows(Symbol::Timers) || step.is_some() && waits_for_timer(player.world());
    let sends_taps = has_clients && has_one_client && !is_told && (player.is_free() || player.replays_taps());
    StageInputs {
        reader: if is_plain { Reader::Beginner } else { Reader::Usual },
        is_figure_step: step.is_some() || usual.is_figure_step,
        step_before: step.map(|step| step.since),
        viewpoint: Viewpoint { sight: step.and_then(|step| step.sight.as_deref()), ..usual.viewpoint },
        marked: Marked { selection: None, highlight, ..usual.marked },
        controls: Controls { sends_taps, ..Controls::default() },
        symbols: Symbols {
            contents: if is_plain { Contents::Cells } else { Contents::Term },
            routine: Routine::WithoutReplies,
            timers: if has_timers { Timers::Usual } else { Timers::None },
            has_clients,
            has_delays: player.shows(Symbol::Delays),
            ..usual.symbols
        },
        room: Room { min_zoom: 1.0, ..usual.room },
        ..usual
    }
}

/// Draws the cluster at the current moment. Also returns the picture's size in pixels, and whether it shows the zigzag line of a partition.
pub(crate) fn still_cluster(
    player: &Player,
    step: Option<&StillStep>,
    places: &StillPlaces,
) -> (Html, (u32, u32), bool) {
    let highlight = Highlight::NOTHING;
    let size = (WIDTH, places.height);
    let mut inputs = inputs(player, step, &highlight);
    inputs.room.size = Some(size);
    inputs.room.plan = Some(&places.plan);
    let layout = layout(inputs);
    let is_of_run = step.is_some_and(|step| step.sight.is_none());
    let of_key_moment = if is_of_run { focus::still::of_key_moment(inputs) } else { None };
    let focus = of_key_moment.unwrap_or_else(|| StageFocus::of(inputs));
    let background = background_in(layout, focus, inputs);
    let view = view(background, inputs).without_noise(is_told(player));
    (picture(&(view, false, Callback::noop())), size, tears::separate(&sides(player.world()), layout))
}
