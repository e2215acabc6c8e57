//! Everything that the stage depends on, and what its parts share.

use player::servers::needs_leader;
use player::traffic::is_routine_reply;
use player::{Changed, Dropped, Highlight};
use scenario::Symbol;
use sim::{Flight, MessageId};

use super::traffic::Traffic;
use super::{State, Tool};
use crate::features::prelude::*;
use crate::features::shared::pace::SteadyPace;
use crate::platform::keyboard;

/// How far a message travels that will be lost, in thousandths of its path.
pub(super) const LOST_AFTER: u64 = 600;

/// Everything that the stage depends on.
#[derive(Clone, Copy)]
pub(crate) struct StageInputs<'a> {
    /// What applies to all pictures: the time, and the open lesson.
    pub(crate) player: &'a Player,
    /// The run that is shown: the player's, or that of another branch.
    pub(crate) run: &'a Experiment,
    pub(crate) pace: Option<SteadyPace>,
    pub(crate) reduced_motion: bool,
    pub(crate) selection: Option<Selected>,
    pub(crate) highlight: &'a Highlight,
    pub(crate) tool: Option<Tool>,
    pub(crate) link: Option<(ServerId, ServerId)>,
    /// The message that the visitor has just dropped.
    pub(crate) dropped: Option<&'a Dropped>,
    /// Traffic instead of single messages, at speeds that are too high to follow one.
    pub(crate) traffic: Option<&'a Traffic>,
    /// The changes of the latest step, to be highlighted.
    pub(crate) changed: Option<&'a Changed>,
    /// Whether beginners see the servers.
    pub(crate) is_plain: bool,
    pub(crate) has_tools: bool,
    /// Whether each crashed server has a button that restarts it.
    pub(crate) offers_restart: bool,
    pub(crate) links: LinkUse,
    pub(crate) has_timers: bool,
    /// Whether the reader is yet to meet a timer.
    pub(crate) explains_timers: bool,
    pub(crate) has_delays: bool,
    /// The region of each server, in a run of a plan.
    pub(crate) sites: &'a [String],
    /// The size of the picture in pixels, once the browser has measured it.
    pub(crate) size: Option<(u32, u32)>,
}

/// What a click on a link does.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) enum LinkUse {
    /// Nothing. On a lesson's picture, it would mostly be a slip.
    #[default]
    None,
    /// It cuts the link, which appears under the pointer.
    Hidden,
    /// It cuts the link, and all links are drawn, so that none gives a solution away.
    Offered,
}

/// Whether timers matter now. Beginners who play need them only to see who will ask for votes next.
pub(super) fn has_timers(player: &Player, screen: &Screen) -> bool {
    match screen.detail(player) {
        Detail::Values if player.is_hands_on_task() => {
            player.shows(Symbol::Timers) || 1 < player.world().hosts().len() && needs_leader(player.world())
        }
        Detail::Values if player.is_free() => player.world().leader().is_none(),
        _ => screen.draws(Symbol::Timers, player),
    }
}

impl<'a> StageInputs<'a> {
    /// A player's world, without any tools.
    pub(crate) fn at(player: &'a Player) -> StageInputs<'a> {
        StageInputs {
            player,
            run: &player.run,
            pace: None,
            reduced_motion: false,
            selection: player.selection(),
            highlight: player.spotlight.highlight(),
            tool: None,
            link: None,
            dropped: None,
            traffic: None,
            changed: None,
            is_plain: false,
            has_tools: false,
            offers_restart: false,
            links: LinkUse::None,
            has_timers: true,
            explains_timers: false,
            has_delays: true,
            sites: &[],
            size: None,
        }
    }

    /// The player's world as the visitor sees it, with the tool and the highlights.
    pub(crate) fn of(cx: &FeatureContext<'a, State>) -> StageInputs<'a> {
        let (state, player, screen) = (cx.state, cx.player, cx.screen);
        let is_fast =
            player.is_playing() && (!player.current_speed().is_readable() || player.is_fast_forwarding());
        let (is_plain, has_tools) =
            (screen.detail(player) == Detail::Values, screen.detail(player) == Detail::Tools);
        StageInputs {
            pace: screen.pace,
            reduced_motion: screen.reduced_motion,
            tool: state.tool,
            link: state.link,
            dropped: state.dropped(&player.run),
            traffic: is_fast.then_some(&state.traffic),
            changed: Some(player.changed()),
            is_plain,
            has_tools,
            offers_restart: player.is_free()
                && !player.has_guests()
                && !player.shows_trace()
                && !player.is_presenting
                && screen.visible(player).shows(Panel::Caption)
                && screen.allowed.allows("restart"),
            links: match state.tool {
                Some(Tool::Cut(_)) => LinkUse::Offered,
                _ if cx.view.is_task_with(super::Command::Cut) => LinkUse::Offered,
                tool if has_tools || tool.is_some() || state.link.is_some() => LinkUse::Hidden,
                _ => LinkUse::None,
            },
            has_timers: has_timers(player, screen),
            explains_timers: state.timers_seen_us < super::TIMER_LABEL_US,
            has_delays: screen.draws(Symbol::Delays, player),
            sites: &screen.tools.sites,
            size: state.size,
            ..StageInputs::at(player)
        }
    }

    pub(super) fn has_chosen(self, server: ServerId) -> bool {
        match self.tool {
            Some(Tool::Part(chosen)) => chosen.contains(server),
            Some(Tool::Cut(first)) => first == Some(server),
            None => false,
        }
    }

    pub(super) fn cuts(self) -> bool {
        matches!(self.tool, Some(Tool::Cut(_)))
    }
}

/// Messages that wait at a paused server form a row of this length. Thousands come while the page stays open.
const MAX_ROW_LENGTH: usize = 4;

/// Whether a message stands out although it may be routine: the visitor has selected, held or traced it, or has written its sender.
pub(super) fn is_singled_out(id: MessageId, flight: &Flight, inputs: StageInputs<'_>) -> bool {
    inputs.selection == Some(Selected::Message(id))
        || inputs.highlight.number(id).is_some()
        || flight.held.is_some()
        || inputs.player.has_guests()
}

/// The visible messages in the order of sending: all of them, or at high speeds only those that do not move.
pub(super) fn visible(inputs: StageInputs<'_>) -> Vec<(MessageId, &Flight)> {
    // A beginner's first picture has no messages: they are left from setting the lesson up.
    if inputs.is_plain && inputs.player.sentence() == Some(0) && inputs.player.is_at_step() {
        return Vec::new();
    }
    let row = |flight: &Flight| (flight.waits, flight.packet.from(), flight.packet.to());
    let mut visible: Vec<(MessageId, &Flight)> = Vec::new();
    let world = inputs.run.world();
    for (id, flight) in world.flights() {
        let flight = world.logged_flight(id).unwrap_or(flight);
        let is_shown = match () {
            () if inputs.selection == Some(Selected::Message(id)) => true,
            () if flight.waits => {
                visible.iter().filter(|(_, other)| row(other) == row(flight)).count() < MAX_ROW_LENGTH
                    || inputs.highlight.number(id).is_some()
            }
            // What one sees of a heartbeat is the timer that it resets.
            () if !inputs.player.has_scenario()
                && !inputs.has_tools
                && !is_singled_out(id, flight, inputs)
                && is_routine_reply(&flight.packet, world) =>
            {
                false
            }
            () => inputs.traffic.is_none() || flight.held.is_some(),
        };
        visible.extend(is_shown.then_some((id, flight)));
    }
    visible
}

/// How far a message has travelled, in thousandths.
pub(super) fn progress(now: Time, inputs: StageInputs<'_>, id: MessageId, flight: &Flight) -> u64 {
    if flight.waits {
        return 1_000;
    }
    if inputs.reduced_motion {
        // Messages that do not move are offset, so that they do not overlap.
        return [500, 360, 640][(id.0 % 3) as usize];
    }
    let until = flight.held.unwrap_or(now);
    let all = flight.arrives.since(flight.sent).as_micros().max(1);
    let done = until.since(flight.sent).as_micros().min(all);
    done * if flight.doomed { LOST_AFTER } else { 1_000 } / all
}

/// Makes a shape a button: it reacts to clicks, and to Enter and Space unless it is selected.
pub(super) fn press_handlers(
    on: &Callback<Command>,
    action: Command,
    is_chosen: bool,
) -> (Callback<MouseEvent>, Callback<KeyboardEvent>) {
    let (on_key, by_key) = (on.clone(), action.clone());
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if keyboard::activates(&event, is_chosen) {
            event.prevent_default();
            on_key.emit(by_key.clone());
        }
    });
    (click(action, on), onkeydown)
}
