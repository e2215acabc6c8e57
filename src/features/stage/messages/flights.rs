//! Where the messages are drawn. A message slides along its link to the nearest free place, never over a server. Without
//! room for its words, it is a dot.

use player::traffic::{is_heartbeat, is_routine};
use raft::{Body, Message};
use sim::{Flight, MessageId, Packet};

use super::message::{self, MessageView};
use super::wording::{self, Kind, Wording};
use crate::features::prelude::*;
use crate::features::shared::pace::SteadyPace;
use crate::features::shared::refusal;
use crate::features::stage::focus::StepFocus;
use crate::features::stage::geometry::{Plate, Space, Trajectory};
use crate::features::stage::inputs::{LOST_AFTER, Routine, StageInputs, is_singled_out, progress, visible};
use crate::ui::Movement;
use crate::ui::point::{Rect, Vector, vector};

/// More words can't be read at a glance.
const MAX_WORDED: usize = 4;
/// Words keep to this part of their way, in thousandths, because the ends are crowded.
const MIDDLE: [u64; 2] = [300, 800];
/// The size of a dot, with its margin.
const DOT: Vector = vector(16.0, 16.0);
/// What its margin adds to the size of a plate.
const MARGIN: Vector = vector(4.0, 4.0);

/// Where a message is.
#[derive(Clone, PartialEq)]
pub(crate) struct Placement {
    pub(crate) way: Trajectory,
    /// Its position, or where it starts if the browser moves it.
    pub(crate) position: Vector,
    /// How much of its way lies behind it there, in thousandths.
    pub(crate) behind: u64,
    /// If the browser moves it: some times of the document timeline, each with the part of the way that lies behind it then.
    schedule: Vec<(f64, u64)>,
}

impl Placement {
    fn still(way: Trajectory, behind: u64) -> Placement {
        Placement { way, position: way.at(behind), behind, schedule: Vec::new() }
    }

    /// The movement of a drawing that has this transform after each part of the way.
    pub(crate) fn movement(&self, transform: impl Fn(u64) -> String) -> Option<Movement> {
        let places = self.schedule.iter().map(|(at, part)| (*at, transform(*part).into()));
        (!self.schedule.is_empty()).then(|| Movement(places.collect()))
    }
}

/// A message on its way. It waits at both ends of its free stretch, and has its true speed in between.
struct Glide<'a> {
    flight: &'a Flight,
    way: Trajectory,
    stretch: [u64; 2],
    size: Vector,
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

    fn area(&self, time: Time) -> Rect {
        Rect::new(self.way.at(self.behind(time)), self.size)
    }

    /// Whether it will touch another one.
    fn meets(&self, other: &Glide<'_>, now: Time) -> bool {
        let left = self.flight.arrives.min(other.flight.arrives).since(now).as_micros();
        let mut times = (0..=4).map(|quarter| now + Duration::from_micros(left * quarter / 4));
        times.any(|time| self.area(time).overlaps(other.area(time)))
    }

    fn placement(&self, pace: Option<SteadyPace>, now: Time) -> Placement {
        let Some(pace) = pace else { return Placement::still(self.way, self.behind(now)) };
        let [from, to] = self.stretch;
        let time =
            |part| pace.moment_ms(self.flight.sent.as_micros() + self.duration_us() * part / self.reach());
        let pieces = if self.way.is_straight() { 1 } else { 8 };
        let moves =
            (0..=pieces).map(|piece| from + (to - from) * piece / pieces).map(|part| (time(part), part));
        // At its end it stays until the program notices. An animation that began later would cost a frame.
        let end = (time(self.reach().max(to)) + 1_000.0, to);
        let schedule = [(time(0), from)].into_iter().chain(moves).chain([end]).collect();
        Placement { schedule, ..Placement::still(self.way, from) }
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
        let wording = wording::of(&flight.packet, inputs.run, !inputs.player.has_taught_entries());
        // Four times the same words would leave none for a reply.
        let is_repeated =
            is_arranged && 2 <= ranked.iter().filter(|(_, (.., other))| other.words == wording.words).count();
        let rank = (
            inputs.selection != Some(Selected::Message(id)),
            !focus.has(&flight.packet),
            flight.waits,
            is_arranged && wording.kind != Kind::No,
            is_arranged && wording.kind == Kind::Heartbeat && !focus.has_heartbeats,
            is_repeated,
        );
        ranked.insert(ranked.partition_point(|(other, _)| *other <= rank), (rank, (id, flight, wording)));
    }
    ranked.into_iter().map(|(_, message)| message).collect()
}

/// Whether a message is a gray dot, so that the eye finds the entries and the votes: a heartbeat, whatever goes to a crashed
/// server, and what the step isn't about.
fn is_quiet(id: MessageId, flight: &Flight, focus: &StepFocus, inputs: StageInputs<'_>) -> bool {
    let (world, packet) = (inputs.run.world(), &flight.packet);
    let is_in_vain = matches!(packet, Packet::Raft(message) if world.server(message.to).is_none());
    let is_routine = is_routine(packet, world) && !focus.has_heartbeats;
    (is_routine || is_in_vain || is_overtaken_no(packet, world) || !focus.has(packet))
        && !flight.waits
        && !is_singled_out(id, flight, inputs)
}

/// Whether it says that two logs don't match, which are equal by now.
fn is_overtaken_no(packet: &Packet, world: &World) -> bool {
    let Packet::Raft(Message { from, to, body: Body::AppendEntriesReply(reply), .. }) = packet else {
        return false;
    };
    let end = |server| world.host(server).map(|host| host.log().end());
    matches!(reply.outcome, raft::AppendOutcome::Mismatch { .. }) && end(*from) == end(*to)
}

/// The texts that a message can have, the longest first.
fn texts(flight: &Flight, wording: &Wording, focus: &StepFocus, inputs: StageInputs<'_>) -> Vec<Vec<String>> {
    if let Some(reason) = refusal::behind(&flight.packet, flight.sent, inputs.run)
        .filter(|_| inputs.marks().is_some() && flight.held.is_none())
    {
        return wording::forms_of_no(refusal::because(reason, inputs.player));
    }
    // A reader who is the server knows that the message waits for them.
    let second = if flight.held.is_some() && inputs.player.you().is_none() {
        Some(tr!("held"))
    } else if flight.waits {
        Some(tr!("waiting"))
    } else if let Some((_, term)) = &wording.entry {
        let has_older = matches!(&flight.packet, Packet::Raft(Message { body: Body::AppendEntries(request), .. })
            if request.entries.iter().any(|entry| entry.term != *term));
        (!inputs.is_plain && !has_older).then(|| tr!("term {term}"))
    } else {
        wording::check(&flight.packet, &focus.entries)
    };
    let first = || wording.entry.as_ref().map_or(&wording.words, |(label, _)| label).clone();
    let whole = second.map(|second| vec![first(), second]);
    whole.into_iter().chain([vec![first()]]).chain(wording.short.clone().map(|short| vec![short])).collect()
}

/// Places the visible messages.
pub(crate) fn place(
    space: &mut Space,
    focus: &StepFocus,
    inputs: StageInputs<'_>,
) -> Vec<(MessageView, Placement)> {
    let (world, layout, bare) = (inputs.run.world(), space.layout, Space::new(space.layout));
    // At a step of a lesson, messages make room for each other. Otherwise they keep their course, so that nothing jumps,
    // not even when time stops.
    let is_arranged = inputs.reduced_motion
        || inputs.is_figure_step
        || inputs.player.is_at_step() && !inputs.player.is_free();
    let (mut placed, mut glides, mut worded) = (Vec::new(), Vec::<Glide<'_>>::new(), 0);
    for (id, flight, wording) in by_rank(focus, is_arranged, inputs) {
        let (from, to) = (flight.packet.from(), flight.packet.to());
        if !layout.has(from) || !layout.has(to) {
            continue;
        }
        let (way, wanted) = (layout.way(from, to), progress(world.now(), inputs, id, flight));
        let is_quiet = is_quiet(id, flight, focus, inputs);
        let texts = if worded < MAX_WORDED && !is_quiet {
            texts(flight, &wording, focus, inputs)
        } else {
            Vec::new()
        };
        let glides_on = !is_arranged && !flight.waits && flight.held.is_none();
        let mut fit = |plate: Option<Plate>, beside: Option<ServerId>| {
            let size = plate.as_ref().map_or(DOT, |plate| plate.size + MARGIN);
            let [first, last] = if plate.is_some() && !flight.waits { MIDDLE } else { [0, 1_000] };
            let placement = match (beside, glides_on) {
                (Some(server), _) => Placement {
                    position: space.beside(server, size, &|_| true)?,
                    ..Placement::still(way, 1_000)
                },
                (None, true) => {
                    // A dot passes below labels.
                    let [start, end] = if plate.is_some() { &*space } else { &bare }.stretch(way, size)?;
                    let last = if flight.doomed { last.min(LOST_AFTER) } else { last };
                    // Where several leave one server, some begin further along.
                    let glide = |first: u64| Glide {
                        flight,
                        way,
                        stretch: [first.min(last), last].map(|part| part.clamp(start, end)),
                        size,
                    };
                    let is_alone = |glide: &Glide<'_>| {
                        plate.is_none() || !glides.iter().any(|other| glide.meets(other, world.now()))
                    };
                    let glide = [first, 500, 700].map(glide).into_iter().find(is_alone)?;
                    let placement = glide.placement(inputs.pace, world.now());
                    glides.extend(plate.is_some().then_some(glide));
                    placement
                }
                (None, false) => {
                    Placement::still(way, space.take_along(way, size, wanted.clamp(first, last))?)
                }
            };
            Some((plate, placement))
        };
        // The links of a learner's servers are short, and as a dot their snapshot would look like any message.
        let snapshot = match &flight.packet {
            Packet::Raft(Message { from: name, to, body: Body::InstallSnapshot(_), .. })
                if inputs.routine == Routine::Worded =>
            {
                Some((Some(Plate::new(vec![wording.words.clone(), tr!("from {name}")], layout)), Some(*to)))
            }
            _ => None,
        };
        let plates = texts.into_iter().map(|lines| (Some(Plate::new(lines, layout)), None));
        let found =
            plates.chain(snapshot).chain([(None, None)]).find_map(|(plate, beside)| fit(plate, beside));
        if found.is_none() && !is_singled_out(id, flight, inputs) && bare.along(way, DOT, wanted).is_none() {
            continue;
        }
        // A link is so crowded that dots lie on each other.
        let crowded = || Placement::still(way, bare.along(way, DOT, wanted).unwrap_or(500));
        let (plate, placement) = found.unwrap_or_else(|| (None, crowded()));
        worded += usize::from(plate.is_some());
        let message = message::view(id, flight, wording, plate, is_quiet, inputs);
        // In the order of sending, but heartbeats pass below the others.
        let order = |message: &MessageView| (!is_heartbeat(&message.flight.packet), message.id);
        let place = placed.partition_point(|(other, _): &(MessageView, _)| order(other) < order(&message));
        placed.insert(place, (message, placement));
    }
    // The marks of lost messages keep off these words: where they stand, or all along their way.
    for glide in glides {
        let [from, to] =
            if inputs.player.is_moving() { glide.stretch } else { [glide.behind(world.now()); 2] };
        for part in [from, from.midpoint(to), to] {
            space.reserve(Rect::new(glide.way.at(part), glide.size));
        }
    }
    placed
}
