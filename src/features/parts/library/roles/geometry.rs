//! The layout of the roles diagram. Each role is a card, and each card has a position (a seat) for every server. The smallest text is
//! [`EM`] units high.

use std::f64::consts::{PI, TAU};

use sim::Status;

use super::change::Arrow;
use crate::ui::point::{Rect, Vector, vector};

pub(super) const EM: f64 = 12.0;
/// At this width or more, the cards are side by side instead of stacked.
const WIDE: f64 = 580.0;
/// The pitch is the distance between the centers of two neighboring servers on a card. It ranges from `MIN_PITCH` to `MAX_PITCH`. At
/// `FULL_PITCH` or more, the word *term* fits in a server's circle.
pub(super) const MIN_PITCH: f64 = 37.0;
pub(super) const FULL_PITCH: f64 = 50.0;
const MAX_PITCH: f64 = 64.0;
const PADDING: f64 = 3.0;

/// The positions of the three role cards, and of the servers on those cards.
pub(super) struct Geometry {
    pub(super) size: Vector,
    pub(super) is_wide: bool,
    /// The width and height that each server can use on a card.
    pub(super) pitch: f64,
    cards: [Rect; 3],
    /// Each server's position, as an offset from the center of a card. A server has the same position on every card.
    seats: Vec<Vector>,
}

/// The points of an arrow, the area for its label, and the CSS class that aligns the label in that area.
pub(super) struct Course {
    pub(super) line: Vec<Vector>,
    pub(super) label: Rect,
    pub(super) side: &'static str,
}

fn rect(left: f64, top: f64, right: f64, bottom: f64) -> Rect {
    Rect::new(vector(left + right, top + bottom) / 2.0, vector(right - left, bottom - top))
}

impl Geometry {
    /// Lays out a diagram that is as wide as `room`. The diagram is taller than `room` only if the servers need more space.
    pub(super) fn new(room: Vector, servers: usize) -> Geometry {
        let is_wide = WIDE <= room.x;
        let (width, heading, top, bottom) = if is_wide {
            ((room.x - 2.0 * 112.0).min(0.7 * room.x) / 3.0, 42.0, 32.0, 42.0)
        } else {
            (room.x - 18.0, 20.0, 18.0, 1.0)
        };
        let inner = width - 2.0 * PADDING;
        // When the cards are stacked, put the servers closer together, because a second row of servers would push the leader's card out of
        // view.
        let narrowest = if is_wide { FULL_PITCH } else { MIN_PITCH };
        let rows = servers.div_ceil(((inner / narrowest) as usize).max(1));
        let least = heading + (rows as f64 * narrowest).max(FULL_PITCH) + PADDING;
        let free = room.y - top - bottom;
        let (height, stride) = if is_wide {
            (free.min(heading + width).max(least), vector((room.x - width) / 2.0, 0.0))
        } else {
            const GAP: f64 = 38.0;
            let extra = ((free - 3.0 * least - 2.0 * GAP) / 5.0).max(0.0);
            let height = least + extra.min(MAX_PITCH - FULL_PITCH);
            (height, vector(0.0, height + GAP + extra.min(GAP / 2.0)))
        };
        let first = rect(0.0, top, width, top + height);
        let cards = [0.0, 1.0, 2.0].map(|index| Rect::new(first.center + stride * index, first.size));
        let floor = vector(inner, height - heading - PADDING);
        let (pitch, seats) = ring(floor, servers).unwrap_or_else(|| grid(floor, servers, rows));
        let seats = seats.into_iter().map(|seat| seat + vector(0.0, (heading - PADDING) / 2.0)).collect();
        Geometry { size: vector(room.x, cards[2].max().y + bottom), is_wide, pitch, cards, seats }
    }

    /// The card for a role. A crashed server is shown on the follower card, because it restarts as a follower.
    pub(super) fn card(&self, role: Status) -> Rect {
        match role {
            Status::Crashed | Status::Follower => self.cards[0],
            Status::Candidate => self.cards[1],
            Status::Leader => self.cards[2],
        }
    }

    pub(super) fn seat(&self, role: Status, index: usize) -> Vector {
        self.card(role).center + self.seats[index]
    }

    /// The position of a server that is moving along an arrow. `part` is its progress, from 0 to 1.
    pub(super) fn on_way(&self, arrow: Arrow, index: usize, part: f64) -> Vector {
        let [from, to] = arrow.ends().map(|role| self.seat(role, index));
        let inside = Rect::new(self.size / 2.0, self.size).inflated(-self.pitch / 2.0);
        let mut way = Vec::from_iter((arrow != Arrow::Start).then_some(from));
        way.extend(self.course(arrow).line.into_iter().map(|point| inside.nearest(point)).chain([to]));
        let eased = part * part * (3.0 - 2.0 * part);
        let mut left = eased * way.windows(2).map(|leg| leg[0].distance(leg[1])).sum::<f64>();
        for leg in way.windows(2) {
            let length = leg[0].distance(leg[1]);
            if left < length {
                return leg[0].towards(leg[1], left / length);
            }
            left -= length;
        }
        to
    }

    pub(super) fn course(&self, arrow: Arrow) -> Course {
        // Leave a gap between an arrow and the cards.
        let cards = self.cards.map(|card| card.inflated(3.0));
        if self.is_wide { across(arrow, cards) } else { down(arrow, cards) }
    }
}

fn course(line: &[(f64, f64)], label: Rect, side: &'static str) -> Course {
    Course { line: line.iter().map(|(x, y)| vector(*x, *y)).collect(), label, side }
}

/// Lays out an arrow for cards that are side by side.
fn across(arrow: Arrow, [follower, candidate, leader]: [Rect; 3]) -> Course {
    let (top, middle, bottom) = (follower.min().y, follower.center.y, follower.max().y);
    let onward = |from: Rect, to: Rect| {
        let (from, to, y) = (from.max().x, to.min().x, middle - 14.0);
        course(&[(from, y), (to, y)], rect(from, top, to, y - 7.0), "at-bottom")
    };
    let [first, second, third] = [follower, candidate, leader].map(|card| card.center.x);
    match arrow {
        Arrow::Start => {
            course(&[(first, 5.0), (first, top)], rect(first + 9.0, 0.0, second - 24.0, top), "at-left")
        }
        Arrow::Campaign => onward(follower, candidate),
        Arrow::Win => onward(candidate, leader),
        Arrow::Retry => {
            let (from, to) = (second - 14.0, second + 14.0);
            course(
                &[(from, top), (from, 5.0), (to, 5.0), (to, top)],
                rect(to + 9.0, 0.0, third, top),
                "at-left",
            )
        }
        Arrow::Concede => {
            let (from, to, y) = (candidate.min().x, follower.max().x, middle + 8.0);
            course(&[(from, y), (to, y)], rect(to, y + 7.0, from, bottom), "at-top")
        }
        Arrow::StepDown => {
            let y = bottom + 25.0;
            course(
                &[(third, bottom), (third, y), (first, y), (first, bottom)],
                rect(first, y - 12.0, third, y + 12.0),
                "on-line",
            )
        }
    }
}

/// Lays out an arrow for cards that are stacked vertically.
fn down(arrow: Arrow, [follower, candidate, leader]: [Rect; 3]) -> Course {
    let (left, right) = (12.0, follower.max().x);
    let (upper, lower) = ([follower.max().y, candidate.min().y], [candidate.max().y, leader.min().y]);
    let straight = |x: f64, [from, to]: [f64; 2], until: f64| {
        course(&[(x, from), (x, to)], rect(x + 8.0, from.min(to), until, from.max(to)), "at-left")
    };
    let (back, again, last) = (0.5 * right, 0.34 * right, 0.71 * right);
    match arrow {
        Arrow::Start => straight(left, [2.0, follower.min().y], right),
        Arrow::Campaign => straight(left, upper, back - 10.0),
        Arrow::Concede => straight(back, [upper[1], upper[0]], right),
        Arrow::Win => straight(left, lower, again - 5.0),
        Arrow::Retry => {
            let ([top, bottom], to) = (lower, again + 16.0);
            let line = [(again, top), (again, top + 24.0), (to, top + 24.0), (to, top)];
            course(&line, rect(to + 7.0, top, last - 2.0, bottom), "at-left")
        }
        Arrow::StepDown => {
            let (x, from, to) = (right + 13.0, leader.center.y, follower.center.y);
            course(
                &[(right, from), (x, from), (x, to), (right, to)],
                rect(last, lower[0], x - 5.0, lower[1]),
                "at-right",
            )
        }
    }
}

/// Arranges the servers in a ring, as in the main cluster view. Returns the space for each server and the servers' positions, or `None` if
/// a ring doesn't fit in an area of size `floor`.
fn ring(floor: Vector, servers: usize) -> Option<(f64, Vec<Vector>)> {
    let (side, sine) = (floor.x.min(floor.y), (PI / servers as f64).sin());
    let largest = side * sine / (1.0 + sine);
    let pitch = FULL_PITCH.midpoint(largest).min(MAX_PITCH);
    let seat = |index| {
        let angle = TAU * index as f64 / servers as f64;
        vector(angle.sin(), -angle.cos()) * (side - pitch) / 2.0
    };
    (2 < servers && FULL_PITCH <= largest).then(|| (pitch, (0..servers).map(seat).collect()))
}

fn grid(floor: Vector, servers: usize, rows: usize) -> (f64, Vec<Vector>) {
    let columns = servers.div_ceil(rows);
    let cell = vector(floor.x / columns as f64, floor.y / rows as f64);
    let seat = |index| {
        vector(cell.x * (index % columns) as f64, cell.y * (index / columns) as f64) + (cell - floor) / 2.0
    };
    (cell.x.min(cell.y).min(MAX_PITCH), (0..servers).map(seat).collect())
}
