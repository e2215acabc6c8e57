//! The layout of the stage.

use raft::{ServerId, ServerSet};

use crate::text::thousandths;
use crate::ui::point::Vector;

/// Cosine and sine of the angle between neighbours on a ring of 1 to 9.
///
/// This is a table because the functions would need more bytes than everything that is drawn with them.
const TURNS: [(f64, f64); 9] = [
    (1.0, 0.0),
    (-1.0, 0.0),
    (-0.5, 0.866_025_4),
    (0.0, 1.0),
    (0.309_017, 0.951_056_5),
    (0.5, 0.866_025_4),
    (0.623_489_8, 0.781_831_5),
    (std::f64::consts::FRAC_1_SQRT_2, std::f64::consts::FRAC_1_SQRT_2),
    (0.766_044_4, 0.642_787_6),
];

/// The positions of the servers: clockwise on a ring, starting at the top.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Ring {
    pub(super) servers: ServerSet,
    /// The radius of a server.
    pub(crate) body: f64,
    radius: f64,
}

/// How far a label extends beyond its server.
const LABEL: f64 = 52.0;
/// Half the width of a label.
const LABEL_HALF_WIDTH: f64 = 74.0;

impl Ring {
    pub(crate) fn new(servers: ServerSet) -> Ring {
        let (body, radius) = match servers.len() {
            0 | 1 => (52.0, 0.0),
            2 => (46.0, 130.0),
            3 => (44.0, 160.0),
            4 | 5 => (40.0, 190.0),
            6 | 7 => (37.0, 212.0),
            _ => (33.0, 226.0),
        };
        Ring { servers, body, radius }
    }

    /// The position of a server.
    pub(crate) fn place(self, server: ServerId) -> Vector {
        let (cos, sin) = TURNS[(self.servers.len().clamp(1, 9) - 1) as usize];
        let mut unit = Vector { x: 0.0, y: -1.0 };
        for _ in self.servers.iter().take_while(|other| *other < server) {
            unit = Vector { x: unit.x * cos - unit.y * sin, y: unit.x * sin + unit.y * cos };
        }
        Vector { x: self.radius * unit.x, y: self.radius * unit.y }
    }

    /// Whether the label of a server is above it, away from the centre.
    pub(crate) fn label_above(self, server: ServerId) -> bool {
        self.place(server).y < 1.0
    }

    /// The centre of a server's label, with half its width and height.
    pub(super) fn label(self, server: ServerId) -> (Vector, Vector) {
        let away = if self.label_above(server) { -self.body - 33.0 } else { self.body + 33.0 };
        (self.place(server).plus(Vector { x: 0.0, y: away }, 1.0), Vector { x: 50.0, y: 17.0 })
    }

    /// Where messages between clients and this server start and end: beside it, because its label is above
    /// or below.
    pub(crate) fn client(self, server: ServerId) -> Vector {
        self.place(server).plus(Vector { x: self.side(server), y: 0.0 }, self.body + 92.0)
    }

    /// The side of a server that is away from the centre: -1 for left, 1 for right.
    pub(super) fn side(self, server: ServerId) -> f64 {
        if self.place(server).x < -1.0 { -1.0 } else { 1.0 }
    }

    /// The visible area: left, top, width, height.
    pub(crate) fn view_box(self) -> [f64; 4] {
        let places = || self.servers.iter().map(|server| (server, self.place(server)));
        let reach = places().map(|(_, p)| p.x.abs()).fold(0.0, f64::max) + LABEL_HALF_WIDTH;
        let top = places().map(|(n, p)| p.y - self.edge(self.label_above(n)));
        let bottom = places().map(|(n, p)| p.y + self.edge(!self.label_above(n)));
        let (top, bottom) = (top.fold(0.0, f64::min), bottom.fold(0.0, f64::max));
        let reach = reach.max(self.body + LABEL_HALF_WIDTH);
        [-reach, top, 2.0 * reach, bottom - top]
    }

    /// An area larger than what can be visible.
    pub(super) fn pad(self) -> [f64; 4] {
        let [left, top, width, height] = self.view_box();
        [left - width, top - height, 3.0 * width, 3.0 * height]
    }

    fn edge(self, has_label: bool) -> f64 {
        self.body + if has_label { LABEL } else { 12.0 }
    }
}

/// The path of a message between two points.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Trajectory {
    pub(super) start: Vector,
    pub(super) end: Vector,
    /// The direction as a unit vector.
    pub(crate) heading: Vector,
}

impl Trajectory {
    /// The path between two points, shortened at both ends, and a little to the right so that messages in
    /// both directions can pass.
    pub(crate) fn new(from: Vector, to: Vector, leave_from: f64, leave_to: f64) -> Trajectory {
        let heading = to.minus(from).unit();
        let aside = heading.turned();
        let start = from.plus(heading, leave_from).plus(aside, ASIDE);
        let end = to.plus(heading, -leave_to).plus(aside, ASIDE);
        Trajectory { start, end, heading }
    }

    /// The point after this part of the path, in thousandths.
    pub(crate) fn at(self, thousandths: u64) -> Vector {
        self.start.towards(self.end, thousandths as f64 / 1_000.0)
    }
}

const ASIDE: f64 = 11.0;

/// Moves a drawing from the origin to a point.
pub(crate) fn translate(point: Vector) -> String {
    format!("translate({point})")
}

/// Turns a drawing that points to the right towards a direction of length 1.
pub(crate) fn turn(heading: Vector) -> String {
    let (cos, sin) = (thousandths(heading.x), thousandths(heading.y));
    format!("matrix({cos} {sin} {} {cos} 0 0)", thousandths(-heading.y))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ui::point::px;

    fn ring(servers: u8) -> Ring {
        Ring::new(ServerSet::first(servers))
    }

    fn distance(a: Vector, b: Vector) -> f64 {
        a.distance(b)
    }

    #[test]
    fn coordinates_have_one_decimal() {
        let texts = [0.0, 1.0, -0.04, -0.06, 12.34, -200.96].map(|value| px(value).to_string());
        assert_eq!(texts, ["0", "1", "0", "-0.1", "12.3", "-201"]);
        assert_eq!(turn(Vector { x: 0.0, y: -1.0 }), "matrix(0.000 -1.000 1.000 0.000 0 0)");
    }

    #[test]
    fn the_ring_closes() {
        for servers in 1..=9 {
            let (ring, id) = (ring(servers), ServerId::new);
            let gap = distance(ring.place(id(servers)), ring.place(id(1)));
            let first = distance(ring.place(id(1)), ring.place(id(if servers == 1 { 1 } else { 2 })));
            assert!((gap - first).abs() < 0.1, "{servers}: {gap} and {first}");
        }
    }

    /// The rectangles that a server and its label take up.
    fn boxes(ring: Ring, server: ServerId) -> [[f64; 4]; 2] {
        let (place, r) = (ring.place(server), ring.body + 7.0);
        let (middle, half) = ring.label(server);
        let label = [middle.x - half.x, middle.y - half.y, middle.x + half.x, middle.y + half.y];
        [[place.x - r, place.y - r, place.x + r, place.y + r], label]
    }

    #[test]
    fn everything_is_visible_and_nothing_overlaps() {
        let apart = |a: [f64; 4], b: [f64; 4]| a[2] < b[0] || b[2] < a[0] || a[3] < b[1] || b[3] < a[1];
        for servers in 1..=9 {
            let ring = ring(servers);
            let [left, top, width, height] = ring.view_box();
            for one in 1..=servers {
                for [x1, y1, x2, y2] in boxes(ring, ServerId::new(one)) {
                    assert!(left <= x1 && x2 <= left + width && top <= y1 && y2 <= top + height);
                }
                for other in one + 1..=servers {
                    for a in boxes(ring, ServerId::new(one)) {
                        for b in boxes(ring, ServerId::new(other)) {
                            assert!(apart(a, b), "S{one} and S{other} of {servers}");
                        }
                    }
                }
            }
        }
    }

    #[test]
    fn servers_are_in_the_order_of_their_numbers() {
        let ids = [2, 5, 9].map(ServerId::new);
        let ring = Ring::new(ids.into_iter().collect());
        let whole = self::ring(3);
        assert_eq!(ids.map(|id| ring.place(id)), [1, 2, 3].map(|n| whole.place(ServerId::new(n))));
    }

    #[test]
    fn messages_in_opposite_directions_do_not_overlap() {
        let (a, b) = (Vector { x: 0.0, y: 0.0 }, Vector { x: 100.0, y: 0.0 });
        let there = Trajectory::new(a, b, 40.0, 40.0).at(500);
        let back = Trajectory::new(b, a, 40.0, 40.0).at(500);
        assert_eq!((there, back), (Vector { x: 50.0, y: ASIDE }, Vector { x: 50.0, y: -ASIDE }));
    }
}
