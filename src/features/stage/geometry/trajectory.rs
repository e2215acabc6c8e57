//! The path of a message: straight between two servers, and bent where a client's wire has to pass others.

use crate::text::thousandths;
use crate::ui::point::Vector;

/// A quadratic curve.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) struct Trajectory {
    pub(super) start: Vector,
    pub(super) end: Vector,
    /// How far its control point is to the right of its middle, as a part of its length.
    bend: f64,
}

impl Trajectory {
    /// The straight line between two points, shortened at both ends.
    pub(super) fn between(from: Vector, to: Vector, margin: f64) -> Trajectory {
        let heading = to.minus(from).unit();
        Trajectory { start: from.plus(heading, margin), end: to.plus(heading, -margin), bend: 0.0 }
    }

    /// The path with the least bend that has enough `room` at each of its points, or else the roomiest.
    pub(super) fn around(start: Vector, end: Vector, room: impl Fn(Vector) -> f64) -> Trajectory {
        const ENOUGH: f64 = 12.0;
        let mut best = (f64::MIN, Trajectory { start, end, bend: 0.0 });
        for bend in (0..=14).flat_map(|step| [0.05, -0.05].map(|side| side * f64::from(step))) {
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

    pub(super) fn reversed(self) -> Trajectory {
        Trajectory { start: self.end, end: self.start, bend: -self.bend }
    }

    /// A little shorter and to the right, so that arrows in both directions can pass.
    pub(super) fn lane(self) -> Trajectory {
        let Trajectory { start, end, .. } = Trajectory::between(self.start, self.end, 12.0);
        let aside = |at: Vector| at.plus(self.heading().turned(), 8.0);
        Trajectory { start: aside(start), end: aside(end), ..self }
    }

    pub(super) fn is_straight(self) -> bool {
        self.bend == 0.0
    }

    pub(super) fn length(self) -> f64 {
        self.start.distance(self.end)
    }

    /// The direction from its start to its end, as a unit vector.
    pub(super) fn heading(self) -> Vector {
        self.end.minus(self.start).unit()
    }

    fn control(self) -> Vector {
        self.start.towards(self.end, 0.5).plus(self.heading().turned(), self.bend * self.length())
    }

    /// The point after this part of the path, in thousandths.
    pub(super) fn at(self, thousandths: u64) -> Vector {
        let part = thousandths as f64 / 1_000.0;
        if self.is_straight() {
            return self.start.towards(self.end, part);
        }
        let control = self.control();
        self.start.towards(control, part).towards(control.towards(self.end, part), part)
    }

    /// As the data of an SVG path.
    pub(super) fn path(self) -> String {
        format!("M{}Q{} {}", self.start, self.control(), self.end)
    }

    /// The transform that lays a drawing, which runs from the origin to the right, along a straight path.
    pub(super) fn transform(self) -> String {
        let Vector { x, y } = self.heading();
        let (cos, sin) = (thousandths(x), thousandths(y));
        format!("matrix({cos} {sin} {} {cos} {})", thousandths(-y), self.start)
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
