//! The inputs for drawing the stage, and the helpers that its modules share.

mod groups;

use player::argument::Argument;
use player::marks::Marks;
use player::servers::needs_leader;
use player::sight::Sight;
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

/// How far a message travels before it is lost, in thousandths of its path.
pub(super) const LOST_AFTER: u64 = 600;

/// The zoom in presentation mode. It enlarges the smallest text to 18 pixels, for a projector.
const PRESENTED_ZOOM: f64 = 1.5;

/// Everything that is needed to draw the stage (the picture of the cluster). The constructors translate the page's mode into settings for
/// the picture.
#[derive(Clone, Copy)]
pub(crate) struct StageInputs<'a> {
    /// The state that the pictures of all branches share: the time, and the open lesson.
    pub(crate) player: &'a Player,
    /// The run that is shown: the player's own run, or the run of another branch.
    pub(crate) run: &'a Experiment,
    pub(crate) reader: Reader,
    /// Whether this picture is one step of a figure (a sequence of static pictures). Such a step shows one decision, and only the messages
    /// that belong to that decision.
    pub(crate) is_figure_step: bool,
    /// The moment of the previous step in a figure (a sequence of static pictures). The moment is passed in because the figure's run has no
    /// steps of its own.
    pub(crate) step_before: Option<Moment>,
    pub(crate) viewpoint: Viewpoint<'a>,
    pub(crate) marked: Marked<'a>,
    pub(crate) motion: Motion<'a>,
    pub(crate) controls: Controls,
    pub(crate) symbols: Symbols<'a>,
    pub(crate) room: Room<'a>,
}

/// Whether election timers are drawn. Beginners in free play or in a task only need the timers while the cluster needs a leader, to see
/// which server will start the next election.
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
    /// The inputs for a player's current state, without any tools.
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
                plan: None,
                rows: None,
                seated_by: None,
            },
        }
    }

    /// The inputs for the picture as the visitor sees it, including the selected tool and the highlights.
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
        let is_at_shown_solution = player.shows_solution() && player.is_at_step();
        let is_by_hand = player.is_hands_on_task() && !is_at_shown_solution;
        let rows = screen.plan_of_frame(player).filter(|plan| state.is_in_rows && plan.has_logs());
        let links = if rows.is_some() {
            // With one row per server, the links are arcs that are too close together to tap. The visitor cuts links from a server's menu
            // instead.
            LinkUse::None
        } else if matches!(state.tool, Some(Tool::Cut(_)))
            || cx.view.is_task_with(super::Command::Cut) && !player.has_own_buttons()
        {
            LinkUse::Offered
        } else if has_tools || state.tool.is_some() || state.link.is_some() {
            LinkUse::Hidden
        } else if screen.plays_by_hand(player) && screen.allowed.allows("cut") {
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
            () if sight.is_some() && !plays_freely => Timers::All,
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
                // The picture doesn't always need its own *Heal* button. In the cases without that button, either *Heal* is one of the four
                // main action buttons, or the lesson heals the partition itself.
                offers_healing: has_tools && !has_guests
                    || is_by_hand && !is_plain && !player.has_own_buttons(),
                offers_restart: plays_freely
                    && screen.visible(player).shows(Panel::Caption)
                    && !player.only_watches()
                    && screen.allowed.allows("restart"),
                links,
                has_menu: screen.menu(player).is_some(),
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
                plan: screen.plan.as_ref().map(|plan| &plan.stage),
                rows: rows.map(|plan| &plan.logs),
                seated_by: Some(&state.seated_by),
                ..base.room
            },
            ..base
        }
    }

    /// Whether the picture's labels use everyday words, for beginners.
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

    /// What one server knows, if the picture shows only that. In free play, the picture shows the truth, and beliefs are labels.
    pub(super) fn limited_sight(self) -> Option<&'a Sight> {
        self.viewpoint.sight.filter(|_| self.is_figure_step || !self.player.is_free())
    }

    /// Whether a server's timer and votes are drawn. They are hidden while the picture shows what another server knows.
    pub(super) fn shows_inside(self, server: ServerId) -> bool {
        self.limited_sight().is_none_or(|sight| sight.knowledge.server == server)
    }

    /// The events since the previous step, which the picture points out. `None` at high playback speeds, and while the picture shows only
    /// what one server knows.
    pub(super) fn marks(self) -> Option<Marks<'a>> {
        match self.step_before {
            _ if self.viewpoint.sight.is_some() || self.motion.traffic.is_some() => None,
            Some(step) => Some(Marks::since(self.run, step)),
            None => self.player.marks(self.run),
        }
    }

    /// The current step's annotations, such as an outline around a group of servers, or a comparison of two terms. There are none in the
    /// picture of another branch, or while the picture shows only what one server knows.
    pub(super) fn argument(self) -> Argument {
        let is_onlooker = self.viewpoint.sight.is_none() && std::ptr::eq(self.run, &self.player.run);
        if is_onlooker { self.player.argument() } else { Argument::default() }
    }

    /// The server whose decision is shown. This is always `None` outside of figures (static pictures of a run).
    pub(super) fn decider(self) -> Option<ServerId> {
        let (moment, server) = self.run.last_decision()?;
        (self.is_figure_step && moment == self.run.moment()).then_some(server)
    }

    /// Whether messages are shifted along their paths so that they don't overlap. This is true at a step of a lesson or a figure, and with
    /// reduced motion. Otherwise, messages keep their normal positions even when playback pauses, so that they don't jump.
    pub(super) fn is_arranged(self) -> bool {
        self.motion.style == MotionStyle::Reduced
            || self.is_figure_step
            || self.player.is_at_step() && !self.player.is_free()
    }

    /// Whether a lesson is stopped at a step, so that the picture illustrates the text that the visitor is reading. This is false
    /// while *Details* is open or a task is unsolved.
    pub(super) fn is_read(self) -> bool {
        let player = self.player;
        let is_open_task = player.is_hands_on_task() && !player.has_reached_goals();
        player.is_at_step() && !player.is_free() && !is_open_task && !self.is_figure_step && !self.has_tools()
    }

    pub(super) fn cuts(self) -> bool {
        matches!(self.marked.tool, Some(Tool::Cut(_)))
    }
}

/// Messages to a paused server wait on their link. At most this many waiting messages are drawn per link. Thousands can accumulate while
/// the page stays open.
const MAX_ROW_LENGTH: usize = 4;

/// Whether a message is emphasized even if it is routine traffic, such as a heartbeat. This is the case if the visitor has selected or held
/// the message, or if an explanation highlights it. All messages are emphasized if the servers run the visitor's own Raft implementation.
pub(super) fn is_singled_out(id: MessageId, flight: &Flight, inputs: StageInputs<'_>) -> bool {
    inputs.marked.selection == Some(Selected::Message(id))
        || inputs.marked.highlight.number(id).is_some()
        || flight.held.is_some()
        || inputs.symbols.routine == Routine::Worded
}

/// Whether a message is hidden because a server's card is open. A lesson then shows only the messages to and from that server. While the
/// card explains a decision, only the message that has just arrived is shown.
fn is_out_of_sight(flight: &Flight, inputs: StageInputs<'_>) -> bool {
    let has_card = inputs.marked.selection.is_some() && !inputs.has_tools() && !inputs.is_figure_step;
    let Some(sight) = inputs.viewpoint.sight.filter(|_| has_card) else {
        return false;
    };
    let own = sim::Endpoint::Server(sight.knowledge.server);
    let is_of_others = flight.packet.from() != own && flight.packet.to() != own;
    inputs.player.shows_decision() || is_of_others && inputs.limited_sight().is_some()
}

/// Whether a message is irrelevant to the server's decision that a figure (a sequence of static pictures) shows. Messages are relevant if
/// the deciding server has just sent them. If that server is a candidate, the RequestVote messages of all candidates are relevant too.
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

/// The visible messages, in the order in which they were sent. At high speeds, moving messages are omitted.
pub(super) fn visible(inputs: StageInputs<'_>) -> Vec<(MessageId, &Flight)> {
    // If the first step of a beginners' lesson already has a leader, show no messages. Any messages in flight are left over from the
    // lesson's setup.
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

/// How far a message has traveled, in thousandths of its path.
pub(super) fn progress(now: Time, inputs: StageInputs<'_>, id: MessageId, flight: &Flight) -> u64 {
    if flight.waits {
        return 1_000;
    }
    if inputs.motion.style == MotionStyle::Reduced {
        // With reduced motion, messages don't move. Spread them over three fixed positions so that they don't overlap.
        return [500, 360, 640][(id.0 % 3) as usize];
    }
    let until = flight.held.unwrap_or(now);
    let all = flight.arrives.since(flight.sent).as_micros().max(1);
    let done = until.since(flight.sent).as_micros().min(all);
    done * if flight.doomed { LOST_AFTER } else { 1_000 } / all
}

/// The handlers that make an SVG shape act as a button. The shape reacts to clicks, and also to Enter and Space unless it is already
/// selected.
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
