//! The room that is left in the picture. Nothing is placed by hand: each label takes the first free place.

use super::ring::{PLATE, Ring, are_apart, covers, is_within};
use super::trajectory::Trajectory;
use crate::features::prelude::*;
use crate::ui::point::Vector;

/// A picture with its servers, and what was placed in it.
#[derive(Clone, PartialEq)]
pub(super) struct Space {
    pub(super) ring: Ring,
    view_box: [f64; 4],
    servers: Vec<Vector>,
    /// The center of each rectangle, and half its size.
    taken: Vec<(Vector, Vector)>,
}

/// The places along a path that are tried are this many thousandths apart.
const STEP: u64 = 25;

impl Space {
    pub(super) fn new(ring: Ring) -> Space {
        let servers = ring.servers.iter().map(|server| ring.position(server)).collect();
        Space { ring, view_box: ring.view_box(), servers, taken: ring.client_areas().collect() }
    }

    pub(super) fn take(&mut self, at: Vector, half: Vector) {
        self.taken.push((at, half));
    }

    /// Whether a rectangle is within the picture, and covers nothing.
    pub(super) fn is_free(&self, at: Vector, half: Vector) -> bool {
        is_within(self.view_box, at, half)
            && self.servers.iter().all(|server| !covers(at, half, *server))
            && self.taken.iter().all(|(other, size)| are_apart(at, *other, half, *size))
    }

    /// Whether a rectangle on the rim of a server is within the picture, and covers nothing that belongs to another one.
    pub(super) fn is_free_on(&self, server: ServerId, at: Vector, half: Vector) -> bool {
        let own = self.ring.position(server);
        is_within(self.view_box, at, half)
            && self.servers.iter().all(|other| *other == own || !covers(at, half, *other))
            && self.taken.iter().all(|(other, size)| {
                other.y == at.y && other.distance(own) < 2.0 * PLATE || are_apart(at, *other, half, *size)
            })
    }

    /// Takes the first free place around a server, at least `gap` away from it. Messages fly inside the ring, so the
    /// outside comes first.
    pub(super) fn beside(&mut self, server: ServerId, half: Vector, gap: f64) -> Option<Vector> {
        self.around(server, half, gap, 12)
    }

    /// Takes the first free place beside a server that is outside the ring, at least `gap` away from it.
    pub(super) fn outside(&mut self, server: ServerId, half: Vector, gap: f64) -> Option<Vector> {
        self.around(server, half, gap, 6)
    }

    fn around(&mut self, server: ServerId, half: Vector, gap: f64, max_turns: u8) -> Option<Vector> {
        /// Cosine and sine of a 24th of a turn.
        const TURN: Vector = Vector { x: 0.965_925_8, y: 0.258_819 };
        let center = self.ring.position(server);
        let outward = Vector { y: center.y - 1.0, ..center }.unit();
        let mut turn = Vector { x: 1.0, y: 0.0 };
        for _ in 0..=max_turns {
            for (gap, side) in [gap, gap + 22.0].into_iter().flat_map(|gap| [(gap, 1.0), (gap, -1.0)]) {
                let heading = Vector { x: outward.x * turn.x, y: outward.y * turn.x };
                let heading = heading.plus(outward.turned(), side * turn.y);
                let reach = |part: f64, half: f64| half * (1.6 * part).clamp(-1.0, 1.0);
                let beyond = Vector { x: reach(heading.x, half.x), y: reach(heading.y, half.y) };
                let at = center.plus(heading, PLATE + gap).plus(beyond, 1.0);
                if self.is_free(at, half) {
                    self.take(at, half);
                    return Some(at);
                }
            }
            turn = Vector { x: turn.x * TURN.x - turn.y * TURN.y, y: turn.x * TURN.y + turn.y * TURN.x };
        }
        None
    }

    /// The free place on a path that is nearest to the wanted one, in thousandths.
    pub(super) fn along(&self, way: Trajectory, half: Vector, wanted: u64) -> Option<u64> {
        let around =
            (0..=1_000 / STEP).flat_map(|step| [wanted.wrapping_sub(step * STEP), wanted + step * STEP]);
        around.filter(|part| *part <= 1_000).find(|part| self.is_free(way.at(*part), half))
    }

    /// Takes the free place on a path that is nearest to the wanted one, and returns it in thousandths.
    pub(super) fn take_along(&mut self, way: Trajectory, half: Vector, wanted: u64) -> Option<u64> {
        let part = self.along(way, half, wanted)?;
        self.take(way.at(part), half);
        Some(part)
    }

    /// Takes the free place on a path that is nearest to its middle.
    pub(super) fn on(&mut self, way: Trajectory, half: Vector) -> Option<Vector> {
        self.take_along(way, half, 500).map(|part| way.at(part))
    }

    /// The free stretch of a path around its middle, in thousandths.
    pub(super) fn stretch(&self, way: Trajectory, half: Vector) -> Option<[u64; 2]> {
        let middle = self.along(way, half, 500)? / STEP;
        let is_free = |step: &u64| self.is_free(way.at(step * STEP), half);
        let ends = [
            (0..=middle).rev().take_while(is_free).last(),
            (middle..=1_000 / STEP).take_while(is_free).last(),
        ];
        Some(ends.map(|step| step.unwrap_or(middle) * STEP))
    }
}
