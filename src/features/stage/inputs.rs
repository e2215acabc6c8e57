//! Everything that the stage depends on, and what its parts share.

mod groups;

use player::argument::Argument;
use player::marks::Marks;
use player::servers::needs_leader;
use player::traffic::is_routine_reply;
use scenario::Symbol;
use sim::{Flight, MessageId};

use super::{State, Tool};
use crate::features::prelude::*;
use crate::platform::keyboard;
pub(crate) use groups::{
    Contents, Controls, LinkUse, Marked, Motion, MotionStyle, Reader, Room, Routine, Symbols, Timers,
    Viewpoint,
};

/// How far a message travels that will be lost, in thousandths of its path.
pub(super) const LOST_AFTER: u64 = 600;

/// For a projector, this makes 18 pixels of the smallest letters.
const PRESENTED_ZOOM: f64 = 1.5;

/// Everything that the stage depends on. What the mode of the page means for the picture is decided here.
#[derive(Clone, Copy)]
pub(crate) struct StageInputs<'a> {
    /// What applies to all pictures: the time, and the open lesson.
    pub(crate) player: &'a Player,
    /// The run that is shown: the player's, or that of another branch.
    pub(crate) run: &'a Experiment,
    pub(crate) reader: Reader,
    /// Whether this is a step of a figure, which shows one decision with its messages, and no other messages.
    pub(crate) is_figure_step: bool,
    /// The moment of the previous step, for a run that has no steps of its own.
    pub(crate) step_before: Option<Moment>,
    pub(crate) viewpoint: Viewpoint<'a>,
    pub(crate) marked: Marked<'a>,
    pub(crate) motion: Motion<'a>,
    pub(crate) controls: Controls,
    pub(crate) symbols: Symbols<'a>,
    pub(crate) room: Room<'a>,
}

/// Whether timers matter now. Beginners who play need them only to see who will ask for votes next.
fn has_timers(player: &Player, screen: &Screen) -> bool {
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
        let can_act = player.is_free() || player.is_hands_on_task();
        let can_send = can_act && !player.has_guests() && !player.world().is_replaying();
        StageInputs {
            player,
            run: &player.run,
            reader: Reader::Usual,
            is_figure_step: player.is_figure() && player.is_at_step(),
            step_before: None,
            viewpoint: Viewpoint { alone: player.deciding_alone(), sight: None },
            marked: Marked {
                selection: player.selection(),
                highlight: player.inspection.spotlight.highlight(),
                tool: None,
                link: None,
                dropped: None,
                changed: None,
            },
            motion: Motion::default(),
            controls: Controls { visitor: can_send.then_some(player.request.client), ..Controls::default() },
            symbols: Symbols {
                contents: Contents::Term,
                routine: if player.has_scenario() { Routine::Dots } else { Routine::WithoutReplies },
                timers: Timers::Usual,
                has_counts: !player.waits_for_answer(),
                labels_faults: true,
                has_clients: true,
                has_delays: true,
                sites: &[],
            },
            room: Room {
                size: None,
                min_zoom: if player.shows.to_class { PRESENTED_ZOOM } else { 1.0 },
                inspector: None,
                plan: None,
                rows: None,
                seated_by: None,
            },
        }
    }

    /// The player's world as the visitor sees it, with the tool and the highlights.
    pub(crate) fn of(cx: &FeatureContext<'a, State>) -> StageInputs<'a> {
        let (state, player, screen) = (cx.state, cx.player, cx.screen);
        let is_fast =
            player.is_playing() && (!player.current_speed().is_readable() || player.is_fast_forwarding());
        let (base, detail) = (StageInputs::at(player), screen.detail(player));
        let (is_plain, has_tools) = (screen.is_plain(player), detail == Detail::Tools);
        let (is_welcome, has_guests) = (player.scene == Scene::Welcome, player.has_guests());
        let plays_freely = player.is_free() && !has_guests && !player.shows_trace();
        let contents = if is_welcome {
            Contents::SafeValue
        } else if is_plain {
            Contents::Cells
        } else {
            Contents::Term
        };
        let routine = if has_guests {
            Routine::Worded
        } else if has_tools {
            Routine::Dots
        } else {
            base.symbols.routine
        };
        let sight = player.inspection.sight.as_deref();
        let has_inspector = screen.has_inspector(player);
        let is_at_shown_solution = player.shows_solution() && player.is_at_step();
        let is_by_hand = player.is_hands_on_task() && !is_at_shown_solution;
        let rows =
            screen.plan_of_frame(player).filter(|plan| state.is_in_rows && plan.has_logs() && !has_inspector);
        let links = if rows.is_some() {
            // The arcs lie too close together for a finger, so a server's card cuts its links.
            LinkUse::None
        } else if matches!(state.tool, Some(Tool::Cut(_)))
            || cx.view.is_task_with(super::Command::Cut) && !player.has_own_buttons()
        {
            LinkUse::Offered
        } else if has_tools || state.tool.is_some() || state.link.is_some() {
            LinkUse::Hidden
        } else if screen.plays_by_hand(player) && screen.allowed.allows("cut") && !has_inspector {
            LinkUse::Visible
        } else {
            LinkUse::None
        };
        let reader = match () {
            () if has_tools => Reader::WithTools,
            () if is_plain => Reader::Beginner,
            () => Reader::Usual,
        };
        let timers = match () {
            () if sight.is_some() => Timers::All,
            () if !has_timers(player, screen) => Timers::None,
            () if has_tools => Timers::All,
            () => Timers::Usual,
        };
        StageInputs {
            reader,
            viewpoint: Viewpoint { sight, ..base.viewpoint },
            marked: Marked {
                tool: state.tool,
                link: state.link,
                dropped: state.dropped(&player.run),
                changed: has_tools.then(|| player.changed()),
                ..base.marked
            },
            motion: Motion {
                style: MotionStyle::of(screen, state.glides),
                pace: screen.motion.pace,
                traffic: is_fast.then_some(&state.traffic),
            },
            controls: Controls {
                sends_taps: player.is_free_play()
                    && screen.mode(player) == Mode::Playing
                    && !cx.view.is_locked(super::Command::Compose)
                    || player.replays_taps() && !player.names().are_given(),
                // Otherwise *Heal* is one of the four actions, or a lesson does it.
                offers_healing: has_tools && !has_guests
                    || is_by_hand && !is_plain && !player.has_own_buttons(),
                offers_restart: plays_freely
                    && (has_tools || sight.is_none())
                    && screen.visible(player).shows(Panel::Caption)
                    && screen.allowed.allows("restart"),
                links,
                ..base.controls
            },
            symbols: Symbols {
                contents,
                routine,
                timers,
                labels_faults: !has_guests,
                has_delays: screen.draws(Symbol::Delays, player),
                sites: player.origin().regions(),
                ..base.symbols
            },
            room: Room {
                size: state.size,
                inspector: has_inspector.then_some(state.covered),
                plan: screen.plan.as_ref().map(|plan| &plan.stage),
                rows: rows.map(|plan| &plan.logs),
                seated_by: Some(&state.seated_by),
                ..base.room
            },
            ..base
        }
    }

    /// Whether the picture uses a beginner's words.
    pub(super) fn is_plain(self) -> bool {
        self.reader == Reader::Beginner
    }

    /// Whether *Details* is open.
    pub(super) fn has_tools(self) -> bool {
        self.reader == Reader::WithTools
    }

    pub(super) fn has_chosen(self, server: ServerId) -> bool {
        match self.marked.tool {
            Some(Tool::Partition(chosen)) => chosen.contains(server),
            Some(Tool::Cut(first)) => first == Some(server),
            None => false,
        }
    }

    /// Whether the timer and the votes of a server are drawn. No other server knows them.
    pub(super) fn shows_inside(self, server: ServerId) -> bool {
        self.viewpoint.sight.is_none_or(|sight| sight.knowledge.server == server)
    }

    /// What has happened since the step before. No single server knows that.
    pub(super) fn marks(self) -> Option<Marks<'a>> {
        match self.step_before {
            _ if self.viewpoint.sight.is_some() || self.motion.traffic.is_some() => None,
            Some(step) => Some(Marks::since(self.run, step)),
            None => self.player.marks(self.run),
        }
    }

    /// The marks of the step. They belong to the player's own run, as an onlooker sees it.
    pub(super) fn argument(self) -> Argument {
        let is_onlooker = self.viewpoint.sight.is_none() && std::ptr::eq(self.run, &self.player.run);
        if is_onlooker { self.player.argument() } else { Argument::default() }
    }

    /// The server whose decision this step of a figure is.
    pub(super) fn decider(self) -> Option<ServerId> {
        let (moment, server) = self.run.last_decision()?;
        (self.is_figure_step && moment == self.run.moment()).then_some(server)
    }

    /// At a step, messages make room for each other. Otherwise they keep their course, so that nothing jumps, not even when time stops.
    pub(super) fn is_arranged(self) -> bool {
        self.motion.style == MotionStyle::Reduced
            || self.is_figure_step
            || self.player.is_at_step() && !self.player.is_free()
    }

    /// Whether the picture belongs to a sentence that is being read, and not to the tools or to a task.
    pub(super) fn is_read(self) -> bool {
        let player = self.player;
        let is_open_task = player.is_hands_on_task() && !player.has_reached_goals();
        player.is_at_step() && !player.is_free() && !is_open_task && !self.is_figure_step && !self.has_tools()
    }

    pub(super) fn cuts(self) -> bool {
        matches!(self.marked.tool, Some(Tool::Cut(_)))
    }
}

/// Messages that wait at a paused server form a row of this length. Thousands come while the page stays open.
const MAX_ROW_LENGTH: usize = 4;

/// Whether a message stands out although it may be routine: the visitor has selected, held or traced it, or has written its sender.
pub(super) fn is_singled_out(id: MessageId, flight: &Flight, inputs: StageInputs<'_>) -> bool {
    inputs.marked.selection == Some(Selected::Message(id))
        || inputs.marked.highlight.number(id).is_some()
        || flight.held.is_some()
        || inputs.symbols.routine == Routine::Worded
}

/// Beside its card, a server has only its own messages, and a decision has none but the one that has arrived.
fn is_out_of_sight(flight: &Flight, inputs: StageInputs<'_>) -> bool {
    let Some(sight) = inputs.viewpoint.sight.filter(|_| inputs.room.inspector.is_some()) else {
        return false;
    };
    let own = sim::Endpoint::Server(sight.knowledge.server);
    inputs.player.shows_decision() || flight.packet.from() != own && flight.packet.to() != own
}

/// Beside a figure's decision, only what it has sent matters, and the requests of rivals in its election.
fn is_stray(flight: &Flight, inputs: StageInputs<'_>) -> bool {
    let Some(decider) = inputs.decider() else { return false };
    let world = inputs.run.world();
    let stands = |server| world.host(server).is_some_and(|host| host.status() == sim::Status::Candidate);
    match &flight.packet {
        sim::Packet::Raft(raft::Message { from, body: raft::Body::RequestVote(_), .. }) => {
            !stands(decider) || !stands(*from)
        }
        packet => packet.from() != sim::Endpoint::Server(decider) || flight.sent < world.now(),
    }
}

/// The visible messages in the order of sending: all of them, or at high speeds only those that do not move.
pub(super) fn visible(inputs: StageInputs<'_>) -> Vec<(MessageId, &Flight)> {
    // A beginner's first picture has no messages of a leader: they are left from setting the lesson up.
    let player = inputs.player;
    let is_first = player.sentence() == Some(0) && player.is_at_step();
    if inputs.is_plain() && player.is_for_beginners() && is_first && player.world().leader().is_some() {
        return Vec::new();
    }
    let row = |flight: &Flight| (flight.waits, flight.packet.from(), flight.packet.to());
    let mut visible: Vec<(MessageId, &Flight)> = Vec::new();
    let world = inputs.run.world();
    for (id, flight) in world.flights() {
        let flight = world.logged_flight(id).unwrap_or(flight);
        let is_shown = if let Some(you) = inputs.viewpoint.alone {
            flight.packet.to() == sim::Endpoint::Server(you)
        } else if is_out_of_sight(flight, inputs) || is_stray(flight, inputs) {
            false
        } else if flight.waits {
            visible.iter().filter(|(_, other)| row(other) == row(flight)).count() < MAX_ROW_LENGTH
                || inputs.marked.highlight.number(id).is_some()
        } else {
            let is_left_out = inputs.symbols.routine == Routine::WithoutReplies
                && !is_singled_out(id, flight, inputs)
                && is_routine_reply(&flight.packet, world);
            !is_left_out && (inputs.motion.traffic.is_none() || flight.held.is_some())
        };
        if is_shown || inputs.marked.selection == Some(Selected::Message(id)) {
            visible.push((id, flight));
        }
    }
    visible
}

/// How far a message has travelled, in thousandths.
pub(super) fn progress(now: Time, inputs: StageInputs<'_>, id: MessageId, flight: &Flight) -> u64 {
    if flight.waits {
        return 1_000;
    }
    if inputs.motion.style == MotionStyle::Reduced {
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
