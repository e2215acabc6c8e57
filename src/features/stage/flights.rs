//! Where the messages are drawn. A message slides along its link to the nearest free place, never over a server. Without
//! room for its words, it is a dot.

use player::traffic::is_heartbeat;
use raft::{Body, Message};
use sim::{Endpoint, Flight, MessageId, Packet};

use super::focus::StepFocus;
use super::inputs::{LOST_AFTER, StageInputs, is_background, progress, visible};
use super::message::{self, MessageView};
use super::plate::Plate;
use super::ring::{PLATE, Trajectory, are_apart, translate, turn};
use super::space::Space;
use super::wording::{self, Wording};
use crate::features::prelude::*;
use crate::features::shared::pace::SteadyPace;
use crate::ui::Movement;
use crate::ui::point::{Vector, px};

/// More words can't be read at a glance.
const MAX_WORDED: usize = 4;
/// Words keep to this part of their way, in thousandths, because the ends are crowded.
const MIDDLE: [u64; 2] = [350, 750];
/// Half the size of a dot, with its margin.
const DOT: Vector = Vector { x: 8.0, y: 8.0 };

/// Where a message is.
#[derive(Clone, PartialEq)]
pub(super) struct Placement {
    way: Trajectory,
    /// Its position, or where it starts if the browser moves it.
    pub(super) position: Vector,
    pub(super) movement: Option<Movement>,
    /// How much of its way lies behind it, in thousandths.
    behind: u64,
}

impl Placement {
    fn still(way: Trajectory, behind: u64) -> Placement {
        Placement { way, position: way.at(behind), movement: None, behind }
    }
}

/// A message on its way. It waits at both ends of its free stretch, and has its true speed in between.
struct Glide<'a> {
    flight: &'a Flight,
    way: Trajectory,
    stretch: [u64; 2],
    half: Vector,
}

impl Glide<'_> {
    fn reach(&self) -> u64 {
        if self.flight.doomed { LOST_AFTER } else { 1_000 }
    }

    fn duration_us(&self) -> u64 {
        self.flight.arrives.since(self.flight.sent).as_micros().max(1)
    }

    /// How much of its way lies behind it, in thousandths.
    fn behind(&self, time: Time) -> u64 {
        let part = time.since(self.flight.sent).as_micros() * self.reach() / self.duration_us();
        part.min(self.stretch[1]).max(self.stretch[0])
    }

    fn at(&self, time: Time) -> Vector {
        self.way.at(self.behind(time))
    }

    /// Whether it will touch another one.
    fn meets(&self, other: &Glide<'_>, now: Time) -> bool {
        let left = self.flight.arrives.min(other.flight.arrives).since(now).as_micros();
        let mut times = (0..=4).map(|quarter| now + Duration::from_micros(left * quarter / 4));
        times.any(|time| !are_apart(self.at(time), other.at(time), self.half, other.half))
    }

    fn placement(&self, pace: Option<SteadyPace>, now: Time) -> Placement {
        let Some(pace) = pace else { return Placement::still(self.way, self.behind(now)) };
        let [from, to] = self.stretch;
        let time =
            |part| pace.moment_ms(self.flight.sent.as_micros() + self.duration_us() * part / self.reach());
        // At its end it stays until the program notices. An animation that began later would cost a frame.
        let times = [time(0), time(from), time(to), time(self.reach().max(to)) + 1_000.0];
        let moved = |at: Vector| format!("translate({}px,{}px)", px(at.x), px(at.y)).into();
        let transforms = [from, from, to, to].map(|part| moved(self.way.at(part)));
        Placement { movement: Some(Movement { times, transforms }), ..Placement::still(self.way, from) }
    }
}

/// The visible messages in the order in which they get words. At a step the newest come first; otherwise the oldest keep
/// their words, which would flicker.
fn by_rank<'a>(
    focus: &StepFocus,
    is_arranged: bool,
    inputs: StageInputs<'a>,
) -> Vec<(MessageId, &'a Flight, Wording)> {
    let mut flights = visible(inputs);
    if is_arranged {
        flights.reverse();
    }
    let mut ranked: Vec<(_, (MessageId, &Flight, Wording))> = Vec::new();
    for (id, flight) in flights {
        let wording = wording::of(&flight.packet, inputs.run, inputs.is_plain);
        // Four times the same words would leave none for a reply.
        let is_repeated =
            is_arranged && 2 <= ranked.iter().filter(|(_, (.., other))| other.words == wording.words).count();
        let rank = (
            inputs.selection != Some(Selected::Message(id)),
            !focus.has(&flight.packet),
            flight.waits,
            is_repeated,
        );
        ranked.insert(ranked.partition_point(|(other, _)| *other <= rank), (rank, (id, flight, wording)));
    }
    ranked.into_iter().map(|(_, message)| message).collect()
}

/// Places the visible messages. `has_clients` says that the clients stand in the picture, instead of their messages.
pub(super) fn place(
    space: &mut Space,
    focus: &StepFocus,
    has_clients: bool,
    inputs: StageInputs<'_>,
) -> Vec<(MessageView, Placement)> {
    let (world, ring, bare) = (inputs.run.world(), space.ring, Space::new(space.ring));
    // At a step of a lesson, messages make room for each other. Otherwise they keep their course, so that nothing jumps,
    // not even when time stops.
    let is_arranged = inputs.reduced_motion || inputs.player.is_at_step() && !inputs.player.is_free();
    let names = inputs.player.names();
    let (mut placed, mut glides, mut worded) = (Vec::new(), Vec::<Glide<'_>>::new(), 0);
    for (id, flight, wording) in by_rank(focus, is_arranged, inputs) {
        let (from, to) = (flight.packet.from(), flight.packet.to());
        let (way, wanted) = (ring.way(from, to), progress(world.now(), inputs, id, flight));
        let client = match (from, to) {
            (Endpoint::Client(client), Endpoint::Server(server)) => Some((
                server,
                names.client(client).map_or_else(|| tr!("from a client"), |name| tr!("from {name}")),
            )),
            (Endpoint::Server(server), Endpoint::Client(client)) => Some((
                server,
                names.client(client).map_or_else(|| tr!("to the client"), |name| tr!("to {name}")),
            )),
            _ => None,
        };
        if client.is_some() && has_clients {
            continue;
        }
        // A heartbeat is a quiet dot, so that the eye finds the entries and the votes.
        let is_dot = is_heartbeat(&flight.packet) && !flight.waits && is_background(id, flight, inputs);
        let second = match &client {
            _ if flight.held.is_some() => Some(tr!("held")),
            _ if flight.waits => Some(tr!("waiting")),
            Some((_, whose)) => Some(whose.clone()),
            None => wording::check(&flight.packet, &focus.entries),
        };
        let first = || wording.words.clone();
        let texts = [second.map(|second| vec![first(), second]), Some(vec![first()])];
        let plates = texts
            .into_iter()
            .flatten()
            .filter(|_| worded < MAX_WORDED && !is_dot)
            .map(|lines| Some(Plate::new(lines, ring)));
        let glides_on = !is_arranged && !flight.waits && flight.held.is_none();
        let mut fit = |plate: Option<Plate>, beside: Option<ServerId>| {
            let half = plate.as_ref().map_or(DOT, |plate| plate.half.plus(DOT, 0.25));
            let [first, last] = if plate.is_some() && !flight.waits { MIDDLE } else { [0, 1_000] };
            let placement = match (beside, glides_on) {
                (Some(server), _) => beside_server(server, from, half, space)?,
                (None, true) => {
                    // A dot passes over labels.
                    let [start, end] = if plate.is_some() { &*space } else { &bare }.stretch(way, half)?;
                    let last = if flight.doomed { last.min(LOST_AFTER) } else { last };
                    let glide = Glide {
                        flight,
                        way,
                        stretch: [first, last].map(|part| part.clamp(start, end)),
                        half,
                    };
                    let placement = glide.placement(inputs.pace, world.now());
                    if plate.is_some() && glides.iter().any(|other| glide.meets(other, world.now())) {
                        return None;
                    }
                    glides.extend(plate.is_some().then_some(glide));
                    placement
                }
                (None, false) => {
                    Placement::still(way, space.take_along(way, half, wanted.clamp(first, last))?)
                }
            };
            Some((plate, placement))
        };
        let beside = client.map(|(server, _)| server);
        // The links of a learner's servers are short, and as a dot their snapshot would look like any message.
        let snapshot = match &flight.packet {
            Packet::Raft(Message { from: name, to, body: Body::InstallSnapshot(_), .. })
                if inputs.player.has_guests() =>
            {
                Some((Some(Plate::new(vec![first(), tr!("from {name}")], ring)), Some(*to)))
            }
            _ => None,
        };
        let mut tries = plates.map(|plate| (plate, beside)).chain(snapshot).chain([(None, beside)]);
        let found = tries.find_map(|(plate, beside)| fit(plate, beside));
        // A link is so crowded that dots lie on each other.
        let crowded = || Placement::still(way, bare.along(way, DOT, wanted).unwrap_or(wanted));
        let (plate, placement) = found.unwrap_or_else(|| (None, crowded()));
        worded += usize::from(plate.is_some());
        let mut message = message::view(id, flight, wording, plate, focus.has(&flight.packet), inputs);
        message.is_faint = is_dot;
        // In the order of sending.
        placed.insert(
            placed.partition_point(|(other, _): &(MessageView, _)| other.id < id),
            (message, placement),
        );
    }
    placed
}

/// A message beside a server, with an arrow to it or from it. That is for clients, which have no place in the ring.
fn beside_server(server: ServerId, from: Endpoint, half: Vector, space: &mut Space) -> Option<Placement> {
    let (position, center) = (space.beside(server, half, 22.0)?, space.ring.position(server));
    let heading = position.minus(center).unit();
    let inside = (half.x / heading.x.abs().max(0.001)).min(half.y / heading.y.abs().max(0.001));
    let (near, far) = (center.plus(heading, PLATE), position.plus(heading, -inside));
    let (start, end) = if from == Endpoint::Server(server) { (near, far) } else { (far, near) };
    let way = Trajectory { start, end, heading: end.minus(start).unit() };
    Some(Placement { position, ..Placement::still(way, 1_000) })
}

/// An arrow along a path, which is solid up to `behind` and dotted ahead.
pub(super) fn arrow(class: Classes, way: Trajectory, behind: Html) -> Html {
    let length = px(way.start.distance(way.end));
    html! {
        <g {class} transform={format!("{} {}", translate(way.start), turn(way.heading))}>
            <path class="rest" d={format!("M0 0H{length}")} />
            <path d={format!("M{length} 0m-9 -5.5l9 5.5l-9 5.5")} />
            { behind }
        </g>
    }
}

/// The link of a message.
pub(super) fn draw_way((placement, is_bright): &(Placement, bool)) -> Html {
    let Placement { way, movement, behind, .. } = placement;
    let solid = html! { <path d={format!("M0 0H{}", px(way.start.distance(way.at(*behind))))} /> };
    // Only what the eye follows moves, because each animation costs time in every frame.
    let class = classes!("trail", movement.is_some().then_some("gliding"), (!is_bright).then_some("quiet"));
    arrow(class, *way, solid)
}
