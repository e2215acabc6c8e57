//! Positions the messages in flight. Each message is shifted along its link to the nearest free position, and never covers a server. If its
//! label doesn't fit, the message is drawn as a dot.

use sim::{Flight, MessageId};

use super::message::{self, Look, MessageView};
use crate::features::prelude::*;
use crate::features::shared::pace::SteadyPace;
use crate::features::stage::geometry::{Plate, Space, Trajectory};
use crate::features::stage::inputs::{LOST_AFTER, StageInputs, is_singled_out, progress, visible};
use crate::ui::Movement;
use crate::ui::point::{Rect, Vector, vector};

/// A labeled message stays between these two positions, given in thousandths of its path. The ends of a path are too crowded for labels.
const MIDDLE: [u64; 2] = [300, 800];
/// The size of a dot, with its margin.
const DOT: Vector = vector(20.0, 20.0);

/// Where a message is.
#[derive(Clone, PartialEq)]
pub(crate) struct Placement {
    pub(crate) way: Trajectory,
    /// The message's position, or its starting position if the browser animates it.
    pub(crate) position: Vector,
    /// The keyframes, if the browser animates the message. Each is a time on the document timeline, and the distance traveled by then in
    /// thousandths of the path.
    schedule: Vec<(f64, u64)>,
}

impl Placement {
    fn still(way: Trajectory, behind: u64) -> Placement {
        Placement { way, position: way.at(behind), schedule: Vec::new() }
    }

    /// The animation for the message, if it moves. `transform` gives the CSS transform for a position on the path, in thousandths.
    pub(crate) fn movement(&self, transform: impl Fn(u64) -> String) -> Option<Movement> {
        let places = self.schedule.iter().map(|(at, part)| (*at, transform(*part).into()));
        (!self.schedule.is_empty()).then(|| Movement(places.collect()))
    }
}

/// A moving message. It is only drawn within `stretch`, the unobstructed section of its path. The drawing waits at the start of that
/// section until the simulated message gets there, moves at the true speed, and then waits at the end of the section.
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

    /// How far along its path the message is drawn at `time`, in thousandths.
    fn behind(&self, time: Time) -> u64 {
        let part = time.since(self.flight.sent).as_micros() * self.reach() / self.duration_us();
        part.min(self.stretch[1]).max(self.stretch[0])
    }

    fn area(&self, time: Time) -> Rect {
        Rect::new(self.way.at(self.behind(time)), self.size)
    }

    /// Whether this message will overlap `other` before either of them arrives.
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
        // Add a final keyframe that holds the message at the end of its path until the app notices the arrival. Starting a second animation
        // to hold the message would cost an animation frame.
        let end = (time(self.reach().max(to)) + 1_000.0, to);
        let schedule = [(time(0), from)].into_iter().chain(moves).chain([end]).collect();
        Placement { schedule, ..Placement::still(self.way, from) }
    }
}

/// Finds places for messages, one after the other.
struct Placer<'a, 'b> {
    inputs: StageInputs<'a>,
    space: &'b mut Space,
    /// A copy of `space` in which no room is reserved for labels. Messages that are drawn as dots use this copy, because dots can pass
    /// underneath labels.
    bare: Space,
    /// The moving messages with labels that have been placed so far.
    glides: Vec<Glide<'a>>,
}

impl<'a> Placer<'a, '_> {
    /// Finds a position for a message with a label of the given size, or for a dot if `label` is `None`.
    fn fit(
        &mut self,
        id: MessageId,
        flight: &'a Flight,
        way: Trajectory,
        label: Option<Vector>,
    ) -> Option<Placement> {
        let now = self.inputs.run.world().now();
        let size = label.unwrap_or(DOT);
        let [first, last] = if label.is_some() && !flight.waits { MIDDLE } else { [0, 1_000] };
        if stands_still(flight, self.inputs) {
            let wanted = progress(now, self.inputs, id, flight).clamp(first, last);
            return Some(Placement::still(way, self.space.take_along(way, size, wanted)?));
        }
        let [start, end] = if label.is_some() { &*self.space } else { &self.bare }.stretch(way, size)?;
        let last = if flight.doomed { last.min(LOST_AFTER) } else { last };
        // If several labeled messages leave one server together, some start further along their paths so that they don't overlap.
        let glide = |first: u64| Glide {
            flight,
            way,
            stretch: [first.min(last), last].map(|part| part.clamp(start, end)),
            size,
        };
        let is_alone =
            |glide: &Glide<'_>| label.is_none() || !self.glides.iter().any(|other| glide.meets(other, now));
        let glide = [first, 500, 700].map(glide).into_iter().find(is_alone)?;
        let placement = glide.placement(self.inputs.motion.pace, now);
        self.glides.extend(label.is_some().then_some(glide));
        Some(placement)
    }
}

fn stands_still(flight: &Flight, inputs: StageInputs<'_>) -> bool {
    inputs.is_arranged() || flight.waits || flight.held.is_some()
}

/// Positions the visible messages, and returns them in the order in which they were sent. The messages in `in_focus` are emphasized, and
/// those in `labels` get a label.
pub(crate) fn place(
    space: &mut Space,
    labels: &[(MessageId, Plate)],
    in_focus: &[MessageId],
    inputs: StageInputs<'_>,
) -> Vec<(MessageView, Placement)> {
    let now = inputs.run.world().now();
    let layout = space.layout;
    let rank = |id: MessageId| labels.iter().position(|(labeled, _)| *labeled == id).unwrap_or(labels.len());
    let mut flights = visible(inputs);
    flights.retain(|(_, flight)| layout.has_way(flight.packet.from(), flight.packet.to()));
    let mut placer = Placer { inputs, space, bare: Space::new(layout), glides: Vec::new() };
    let mut placed: Vec<(MessageView, Placement)> = Vec::new();
    // Place stationary messages first, so that moving messages can avoid them.
    let order = sim::sorted_places(flights.iter().map(|(id, flight)| {
        (rank(*id) + if stands_still(flight, inputs) { 0 } else { labels.len() + 1 }) as u64
    }));
    for (id, flight) in order.map(|index| flights[index]) {
        let way = layout.way(flight.packet.from(), flight.packet.to());
        let stands_out = is_singled_out(id, flight, inputs);
        let with_label = labels.get(rank(id)).and_then(|(_, plate)| {
            let clear = placer.fit(id, flight, way, Some(layout.with_clearance(plate.size)));
            let placement = if clear.is_none() && !inputs.player.is_free() {
                placer.fit(id, flight, way, Some(plate.size))
            } else {
                clear
            };
            Some((Look::Label(plate.clone()), placement?))
        });
        let found = with_label.or_else(|| {
            // On a crowded link, dots may overlap.
            let placement = placer.fit(id, flight, way, None).or_else(|| {
                let part = placer.bare.along(way, DOT, progress(now, inputs, id, flight));
                // If the servers are in a row and the picture has very little height, no position is free. Then use the position that is
                // furthest from the servers.
                let room = |part: &u64| layout.distance(way.at(*part), layout.servers) as u64;
                let roomiest = || (250..=750).step_by(25).max_by_key(room).filter(|_| stands_out);
                Some(Placement::still(way, part.or_else(roomiest)?))
            });
            let is_only_held = inputs.is_read()
                && flight.held.is_some()
                && inputs.marked.selection != Some(Selected::Message(id));
            let look = if stands_out && !is_only_held || flight.waits || in_focus.contains(&id) {
                Look::Dot { heading: way.heading() }
            } else {
                Look::Quiet
            };
            Some((look, placement?))
        });
        if let Some((look, placement)) = found {
            placed.insert(
                placed.partition_point(|(other, _)| other.id < id),
                (message::view(id, flight, look, inputs), placement),
            );
        }
    }
    // Reserve the space of the moving labels, so that the ✕ marks for lost messages are placed elsewhere. During playback, reserve space
    // all along each label's path.
    for glide in placer.glides {
        let [from, to] = if inputs.player.is_moving() { glide.stretch } else { [glide.behind(now); 2] };
        for part in [from, from.midpoint(to), to] {
            placer.space.reserve(Rect::new(glide.way.at(part), glide.size));
        }
    }
    placed
}
