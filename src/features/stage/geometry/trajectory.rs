//! The path of a message. The path is straight if the servers form a ring, and an arc if they form a row or a column. A path from a client
//! bends to avoid other servers and clients.

use crate::ui::point::{Rect, Vector};

/// A quadratic curve.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Trajectory {
    pub(crate) start: Vector,
    pub(crate) end: Vector,
    /// How far the control point is to the right of the path's midpoint, as a fraction of the distance from `start` to `end`.
    bend: f64,
}

impl Trajectory {
    /// The straight line between two points, shortened at both ends.
    pub(crate) fn between(from: Vector, to: Vector, margin: f64) -> Trajectory {
        let inset = (to - from).unit() * margin;
        Trajectory { start: from + inset, end: to - inset, bend: 0.0 }
    }

    /// An arc whose midpoint is displaced by `bulge`, perpendicular to the straight line.
    pub(crate) fn arc(start: Vector, end: Vector, bulge: Vector) -> Trajectory {
        let straight = Trajectory { start, end, bend: 0.0 };
        if start == end {
            return straight;
        }
        Trajectory { bend: 2.0 * bulge.dot(straight.heading().turned()) / straight.length(), ..straight }
    }

    /// Finds a path from `start` to `end` that avoids obstacles. `room` returns the distance between a point and the obstacles. The result
    /// is the least bent path that keeps enough distance everywhere. If no path does, it is the path that keeps the most distance.
    pub(crate) fn around(start: Vector, end: Vector, room: impl Fn(Vector) -> f64) -> Trajectory {
        const ENOUGH: f64 = 12.0;
        const BEND_STEP: f64 = 0.05;
        let mut best = (f64::MIN, Trajectory { start, end, bend: 0.0 });
        for bend in (0..=14).flat_map(|step| [-BEND_STEP, BEND_STEP].map(|side| side * f64::from(step))) {
            let way = Trajectory { start, end, bend };
            let least = (1..16).map(|step| room(way.at(step * 1_000 / 16))).fold(f64::MAX, f64::min);
            if ENOUGH <= least {
                return way;
            } else if best.0 < least {
                best = (least, way);
            }
        }
        best.1
    }

    /// Shortens the path so that it ends where it enters the given circle.
    pub(crate) fn outside(self, center: Vector, radius: f64) -> Trajectory {
        let last = (1..=100)
            .rev()
            .map(|percent| 10 * percent)
            .find(|part| self.at(*part).distance(center) >= radius)
            .unwrap_or(1_000);
        Trajectory { end: self.at(last), bend: self.bend * last as f64 / 1_000.0, ..self }
    }

    pub(crate) fn reversed(self) -> Trajectory {
        Trajectory { start: self.end, end: self.start, bend: -self.bend }
    }

    /// Shortens a straight path slightly and shifts it to the right, so that arrows in opposite directions don't overlap. A curve is
    /// unchanged.
    pub(crate) fn lane(self) -> Trajectory {
        const INSET: f64 = 12.0;
        const OFFSET: f64 = 8.0;
        if !self.is_straight() {
            return self;
        }
        Trajectory::between(self.start, self.end, INSET).shifted(OFFSET)
    }

    /// Shifts a straight path to its right by `offset`. A curve is unchanged.
    pub(crate) fn shifted(self, offset: f64) -> Trajectory {
        let aside = self.heading().turned() * if self.is_straight() { offset } else { 0.0 };
        Trajectory { start: self.start + aside, end: self.end + aside, ..self }
    }

    pub(crate) fn is_straight(self) -> bool {
        self.bend == 0.0
    }

    pub(crate) fn length(self) -> f64 {
        self.start.distance(self.end)
    }

    /// The direction from the path's start to its end, as a unit vector.
    pub(crate) fn heading(self) -> Vector {
        (self.end - self.start).unit()
    }

    pub(crate) fn control(self) -> Vector {
        self.start.towards(self.end, 0.5) + self.heading().turned() * (self.bend * self.length())
    }

    /// The point at a given progress along the path, where 0 `thousandths` is the start and 1,000 is the end.
    pub(crate) fn at(self, thousandths: u64) -> Vector {
        let part = thousandths as f64 / 1_000.0;
        if self.is_straight() {
            return self.start.towards(self.end, part);
        }
        let control = self.control();
        self.start.towards(control, part).towards(control.towards(self.end, part), part)
    }

    /// Points along the path, including both ends.
    pub(crate) fn points(self) -> impl Iterator<Item = Vector> {
        const PIECES: u64 = 25;
        (0..PIECES + 1).map(move |piece| self.at(piece * 1_000 / PIECES))
    }

    /// Whether the path stays at least `margin` away from an area.
    pub(crate) fn avoids(self, area: Rect, margin: f64) -> bool {
        self.points().all(|point| margin <= area.distance(point))
    }

    /// The path as the `d` attribute of an SVG `<path>`.
    pub(crate) fn path(self) -> String {
        format!("M{}Q{} {}", self.start, self.control(), self.end)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ui::point::ORIGIN;

    const END: Vector = Vector { x: 400.0, y: 0.0 };

    #[test]
    fn arrows_in_opposite_directions_do_not_overlap() {
        let there = Trajectory::between(ORIGIN, END, 40.0);
        let middles = [there, there.reversed()].map(|way| way.lane().at(500));
        assert_eq!(middles, [8.0, -8.0].map(|y| Vector { x: 200.0, y }));
    }

    #[test]
    fn a_wire_bends_only_around_what_is_in_its_way() {
        let beside =
            |y| Trajectory::around(ORIGIN, END, move |at| at.distance(Vector { x: 200.0, y }) - 50.0);
        assert!(beside(100.0).is_straight());
        let bent = beside(10.0);
        assert!((-70.0..-50.0).contains(&bent.at(500).y), "{bent:?}");
        assert!(bent.reversed().at(250).distance(bent.at(750)) < 0.001);
    }
}
