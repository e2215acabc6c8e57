//! Everything that the stage depends on, and what its parts share.

use player::argument::Argument;
use player::marks::Marks;
use player::servers::needs_leader;
use player::sight::Sight;
use player::traffic::is_routine_reply;
use player::{Changed, Dropped, Highlight};
use raft::ClientId;
use scenario::Symbol;
use sim::{Flight, MessageId};

use super::messages::traffic::Traffic;
use super::{State, Tool};
use crate::features::prelude::*;
use crate::features::shared::pace::SteadyPace;
use crate::features::shared::plan::{LogsPlan, StagePlan};
use crate::platform::keyboard;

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
    /// Whether *Details* is open.
    pub(crate) has_tools: bool,
    /// Whether the words are those of beginners, who know no terms and entries.
    pub(crate) is_plain: bool,
    /// The only server whose state and messages are shown, if the others would give its decision away.
    pub(crate) alone: Option<ServerId>,
    /// What the selected server knows. The rest is quiet.
    pub(crate) sight: Option<&'a Sight>,
    /// Whether this is a step of a figure, which shows a decision with its messages, and no others.
    pub(crate) is_figure_step: bool,
    /// The step before, where the run has no sentences to say that.
    pub(crate) step_before: Option<Moment>,
    /// While the inspector is open, how many pixels it covers at the left.
    pub(crate) inspector: Option<u32>,
    /// The sides that decide the seats, unless those are the current ones.
    pub(crate) seated_by: Option<&'a [ServerSet]>,
    /// Whether servers glide to their seats. To a new size of the picture, they jump.
    pub(crate) glides: bool,
    pub(crate) contents: Contents,
    pub(crate) routine: Routine,
    /// Whether votes, copies and the servers of a side are counted. That could answer an open question.
    pub(crate) has_counts: bool,
    /// Whether slow and lossy links have labels.
    pub(crate) labels_faults: bool,
    pub(crate) has_clients: bool,
    /// The client that sends the visitor's requests, if the visitor can send any.
    pub(crate) visitor: Option<ClientId>,
    /// Whether each tap is a request of *You*, who shows the latest one.
    pub(crate) sends_taps: bool,
    /// Whether a partition has buttons that heal it.
    pub(crate) offers_healing: bool,
    /// Whether each crashed server has a button that restarts it.
    pub(crate) offers_restart: bool,
    pub(crate) links: LinkUse,
    pub(crate) has_timers: bool,
    /// Whether timers are drawn even if a task has made them too long to wait for.
    pub(crate) has_long_timers: bool,
    pub(crate) has_delays: bool,
    /// The region of each server, in a run of a plan.
    pub(crate) sites: &'a [String],
    /// What all steps of the scenario need room for.
    pub(crate) plan: Option<&'a StagePlan>,
    /// The logs, if each server stands at the head of its own.
    pub(crate) rows: Option<&'a LogsPlan>,
    /// The size of the picture in pixels, once the browser has measured it.
    pub(crate) size: Option<(u32, u32)>,
    /// How much the picture is enlarged at least, with its words.
    pub(crate) min_zoom: f64,
}

/// What a server shows besides its name and its role.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Contents {
    Term,
    /// Its latest values as cells, for beginners who see no logs.
    Cells,
    /// Its latest safe value, on the start page.
    SafeValue,
}

/// How heartbeats and their replies are drawn.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Routine {
    /// Heartbeats are dots. What one sees of them is the timer that they reset.
    WithoutReplies,
    Dots,
    /// As any other message, because the visitor has written the servers.
    Worded,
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
    /// It cuts the link, if that can be seen.
    Visible,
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
        let can_send = player.is_free() || player.is_hands_on_task();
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
            has_tools: false,
            is_plain: false,
            alone: player.deciding_alone(),
            sight: None,
            inspector: None,
            is_figure_step: player.is_figure() && player.is_at_step(),
            step_before: None,
            seated_by: None,
            glides: false,
            contents: Contents::Term,
            routine: if player.has_scenario() { Routine::Dots } else { Routine::WithoutReplies },
            has_counts: !player.waits_for_answer(),
            labels_faults: true,
            visitor: (can_send && !player.has_guests() && !player.world().is_replaying())
                .then_some(player.request.client),
            has_clients: true,
            sends_taps: false,
            offers_healing: false,
            has_long_timers: false,
            offers_restart: false,
            links: LinkUse::None,
            has_timers: true,
            has_delays: true,
            sites: &[],
            plan: None,
            rows: None,
            size: None,
            min_zoom: if player.is_presenting { PRESENTED_ZOOM } else { 1.0 },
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
            base.routine
        };
        let sight = player.sight.as_deref();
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
        StageInputs {
            pace: screen.motion.pace,
            reduced_motion: screen.motion.is_reduced,
            tool: state.tool,
            link: state.link,
            dropped: state.dropped(&player.run),
            traffic: is_fast.then_some(&state.traffic),
            changed: has_tools.then(|| player.changed()),
            has_tools,
            is_plain,
            contents,
            routine,
            sight,
            inspector: has_inspector.then_some(state.covered),
            seated_by: Some(&state.seated_by),
            glides: state.glides && !screen.motion.is_reduced,
            labels_faults: !has_guests,
            sends_taps: player.is_free_play()
                && screen.mode(player) == Mode::Playing
                && !cx.view.is_locked(super::Command::Compose)
                || player.replays_taps() && !player.names().are_given(),

            // Otherwise *Heal* is one of the four actions, or a lesson does it.
            offers_healing: has_tools && !has_guests || is_by_hand && !is_plain && !player.has_own_buttons(),
            offers_restart: plays_freely
                && (has_tools || sight.is_none())
                && screen.visible(player).shows(Panel::Caption)
                && screen.allowed.allows("restart"),
            links,
            has_long_timers: has_tools || sight.is_some(),
            has_timers: has_timers(player, screen) || sight.is_some(),
            has_delays: screen.draws(Symbol::Delays, player),
            sites: player.origin.regions(),
            plan: screen.plan.as_ref().map(|plan| &plan.stage),
            rows: rows.map(|plan| &plan.logs),
            size: state.size,
            ..base
        }
    }

    pub(super) fn has_chosen(self, server: ServerId) -> bool {
        match self.tool {
            Some(Tool::Partition(chosen)) => chosen.contains(server),
            Some(Tool::Cut(first)) => first == Some(server),
            None => false,
        }
    }

    /// Whether the timer and the votes of a server are drawn. No other server knows them.
    pub(super) fn shows_inside(self, server: ServerId) -> bool {
        self.sight.is_none_or(|sight| sight.knowledge.server == server)
    }

    /// What has happened since the step before. No single server knows that.
    pub(super) fn marks(self) -> Option<Marks<'a>> {
        match self.step_before {
            _ if self.sight.is_some() || self.traffic.is_some() => None,
            Some(step) => Some(Marks::since(self.run, step)),
            None => self.player.marks(self.run),
        }
    }

    /// The marks of the step. They belong to the player's own run, as an onlooker sees it.
    pub(super) fn argument(self) -> Argument {
        let is_onlooker = self.sight.is_none() && std::ptr::eq(self.run, &self.player.run);
        if is_onlooker { self.player.argument() } else { Argument::default() }
    }

    /// The server whose decision this step of a figure is.
    pub(super) fn decider(self) -> Option<ServerId> {
        let (moment, server) = self.run.last_decision()?;
        (self.is_figure_step && moment == self.run.moment()).then_some(server)
    }

    /// At a step, messages make room for each other. Otherwise they keep their course, so that nothing jumps, not even when time stops.
    pub(super) fn is_arranged(self) -> bool {
        self.reduced_motion || self.is_figure_step || self.player.is_at_step() && !self.player.is_free()
    }

    /// Whether the picture belongs to a sentence that is being read, and not to the tools or to a task.
    pub(super) fn is_read(self) -> bool {
        let player = self.player;
        let is_open_task = player.is_hands_on_task() && !player.has_reached_goals();
        player.is_at_step() && !player.is_free() && !is_open_task && !self.is_figure_step && !self.has_tools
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
        || inputs.routine == Routine::Worded
}

/// Beside its card, a server has only its own messages, and a decision has none but the one that has arrived.
fn is_out_of_sight(flight: &Flight, inputs: StageInputs<'_>) -> bool {
    let Some(sight) = inputs.sight.filter(|_| inputs.inspector.is_some()) else { return false };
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
    if inputs.is_plain && player.is_for_beginners() && is_first && player.world().leader().is_some() {
        return Vec::new();
    }
    let row = |flight: &Flight| (flight.waits, flight.packet.from(), flight.packet.to());
    let mut visible: Vec<(MessageId, &Flight)> = Vec::new();
    let world = inputs.run.world();
    for (id, flight) in world.flights() {
        let flight = world.logged_flight(id).unwrap_or(flight);
        let is_shown = if let Some(you) = inputs.alone {
            flight.packet.to() == sim::Endpoint::Server(you)
        } else if is_out_of_sight(flight, inputs) || is_stray(flight, inputs) {
            false
        } else if flight.waits {
            visible.iter().filter(|(_, other)| row(other) == row(flight)).count() < MAX_ROW_LENGTH
                || inputs.highlight.number(id).is_some()
        } else {
            let is_left_out = inputs.routine == Routine::WithoutReplies
                && !is_singled_out(id, flight, inputs)
                && is_routine_reply(&flight.packet, world);
            !is_left_out && (inputs.traffic.is_none() || flight.held.is_some())
        };
        if is_shown || inputs.selection == Some(Selected::Message(id)) {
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
