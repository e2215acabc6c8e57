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
    /// Its height in relation to its width.
    flatness: f64,
    /// Whether its labels are large enough for a phone and a projector, and so say less.
    pub(super) is_large: bool,
    /// How far a label extends beyond its server.
    label: f64,
    /// How far the labels at its sides move outwards, away from the messages to the next server.
    aside: f64,
}

/// The height of a label, with the last entries or with values; and of a line of notes.
const LABEL: f64 = 52.0;
const NOTES: f64 = 16.0;
/// Half the width of a label.
const LABEL_HALF_WIDTH: f64 = 74.0;

impl Ring {
    pub(crate) fn new(servers: ServerSet) -> Ring {
        let (body, radius, aside) = match servers.len() {
            0 | 1 => (52.0, 0.0, 0.0),
            2 => (46.0, 130.0, 0.0),
            3 => (44.0, 160.0, 0.0),
            4 | 5 => (40.0, 190.0, 24.0),
            6 | 7 => (37.0, 212.0, 48.0),
            _ => (33.0, 226.0, 60.0),
        };
        Ring { servers, body, radius, flatness: 1.0, is_large: false, label: LABEL, aside }
    }

    /// This ring with room for notes beyond the labels.
    pub(super) fn with_notes(self) -> Ring {
        Ring { label: LABEL + NOTES, aside: 1.4 * self.aside, ..self }
    }

    /// This ring with large text, and as narrow as possible.
    pub(super) fn large(self) -> Ring {
        Ring { is_large: true, aside: 0.0, ..self }
    }

    /// A flatter ring, so that servers of the same size leave room for the logs. The notes replace the last entries.
    pub(super) fn flat(self) -> Ring {
        let ring = Ring { label: LABEL + 8.0, is_large: true, ..self };
        // More servers would touch each other.
        if self.servers.len() < 8 { Ring { flatness: 0.7, ..ring.large() } } else { ring }
    }

    /// The position of a server.
    pub(crate) fn position(self, server: ServerId) -> Vector {
        let (cos, sin) = TURNS[(self.servers.len().clamp(1, 9) - 1) as usize];
        let mut unit = Vector { x: 0.0, y: -1.0 };
        for _ in self.servers.iter().take_while(|other| *other < server) {
            unit = Vector { x: unit.x * cos - unit.y * sin, y: unit.x * sin + unit.y * cos };
        }
        Vector { x: self.radius * unit.x, y: self.flatness * self.radius * unit.y }
    }

    /// The point in this direction from the center that lies outside the ring, but before the labels.
    pub(super) fn beyond(self, outward: Vector) -> Vector {
        let margin = if self.flatness < 1.0 { self.body / 2.0 } else { self.body + 14.0 };
        Vector {
            x: outward.x * (self.radius + margin),
            y: outward.y * (self.flatness * self.radius + margin),
        }
    }

    /// How far the middle of a server's label is to the right of the server.
    pub(super) fn shift(self, server: ServerId) -> f64 {
        let across = self.position(server).x / self.radius.max(1.0);
        self.aside * across * across * across
    }

    /// The shift of a server's label for a line with this many characters, limited so that the line stays visible.
    pub(super) fn shift_of(self, server: ServerId, chars: usize) -> f64 {
        let ([left, ..], x) = (self.view_box(), self.position(server).x);
        let max = (-left - chars as f64 * if self.is_large { 5.4 } else { 3.6 }).max(0.0);
        (x + self.shift(server)).max(-max).min(max) - x
    }

    /// Whether the label of a server is above it, away from the center.
    pub(crate) fn label_above(self, server: ServerId) -> bool {
        self.position(server).y < 1.0
    }

    /// The center of a server's label, with half its width and height.
    pub(super) fn label(self, server: ServerId) -> (Vector, Vector) {
        let half = Vector { x: if self.is_large { 60.0 } else { 50.0 }, y: (self.label - 18.0) / 2.0 };
        let away =
            (self.body + self.label - half.y - 2.0) * if self.label_above(server) { -1.0 } else { 1.0 };
        (self.position(server).plus(Vector { x: self.shift(server), y: away }, 1.0), half)
    }

    /// Where messages between clients and this server start and end: beside it, because its label is above
    /// or below.
    pub(crate) fn client(self, server: ServerId) -> Vector {
        self.position(server).plus(Vector { x: self.side(server), y: 0.0 }, self.body + 92.0)
    }

    /// The side of a server that is away from the center: -1 for left, 1 for right.
    pub(super) fn side(self, server: ServerId) -> f64 {
        if self.position(server).x < -1.0 { -1.0 } else { 1.0 }
    }

    /// The visible area: left, top, width, height.
    pub(crate) fn view_box(self) -> [f64; 4] {
        let positions = || self.servers.iter().map(|server| (server, self.position(server)));
        let reach =
            positions().map(|(n, p)| (p.x + self.shift(n)).abs()).fold(0.0, f64::max) + LABEL_HALF_WIDTH;
        let top = positions().map(|(n, p)| p.y - self.edge(self.label_above(n)));
        let bottom = positions().map(|(n, p)| p.y + self.edge(!self.label_above(n)));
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
        self.body + if has_label { self.label } else { 12.0 }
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
            let gap = distance(ring.position(id(servers)), ring.position(id(1)));
            let first = distance(ring.position(id(1)), ring.position(id(if servers == 1 { 1 } else { 2 })));
            assert!((gap - first).abs() < 0.1, "{servers}: {gap} and {first}");
        }
    }

    /// The rectangles that a server and its label take up.
    fn boxes(ring: Ring, server: ServerId) -> [[f64; 4]; 2] {
        let (position, r) = (ring.position(server), ring.body + 7.0);
        let (middle, half) = ring.label(server);
        let label = [middle.x - half.x, middle.y - half.y, middle.x + half.x, middle.y + half.y];
        [[position.x - r, position.y - r, position.x + r, position.y + r], label]
    }

    #[test]
    fn everything_is_visible_and_nothing_overlaps() {
        let apart = |a: [f64; 4], b: [f64; 4]| a[2] < b[0] || b[2] < a[0] || a[3] < b[1] || b[3] < a[1];
        for (servers, ring) in
            (1..=9).flat_map(|servers| [(servers, ring(servers)), (servers, ring(servers).flat())])
        {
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
    fn no_message_between_servers_passes_a_label() {
        /// Half the height of a message.
        const MESSAGE: f64 = 10.0;
        for ring in (3..=9).flat_map(|servers| [ring(servers), ring(servers).with_notes()]) {
            let pairs = || ring.servers.iter().flat_map(|from| ring.servers.iter().map(move |to| (from, to)));
            for (from, to) in pairs().filter(|(from, to)| from != to) {
                let way = Trajectory::new(
                    ring.position(from),
                    ring.position(to),
                    ring.body + 14.0,
                    ring.body + 14.0,
                );
                for (middle, half) in ring.servers.iter().map(|server| ring.label(server)) {
                    let mut positions = (0..=20).map(|part| way.at(50 * part).minus(middle));
                    let is_clear =
                        positions.all(|at| half.x + MESSAGE < at.x.abs() || half.y + MESSAGE < at.y.abs());
                    assert!(is_clear, "{from} to {to} of {}", ring.servers.len());
                }
            }
        }
    }

    #[test]
    fn servers_are_in_the_order_of_their_numbers() {
        let ids = [2, 5, 9].map(ServerId::new);
        let ring = Ring::new(ids.into_iter().collect());
        let whole = self::ring(3);
        assert_eq!(ids.map(|id| ring.position(id)), [1, 2, 3].map(|n| whole.position(ServerId::new(n))));
    }

    #[test]
    fn messages_in_opposite_directions_do_not_overlap() {
        let (a, b) = (Vector { x: 0.0, y: 0.0 }, Vector { x: 100.0, y: 0.0 });
        let there = Trajectory::new(a, b, 40.0, 40.0).at(500);
        let back = Trajectory::new(b, a, 40.0, 40.0).at(500);
        assert_eq!((there, back), (Vector { x: 50.0, y: ASIDE }, Vector { x: 50.0, y: -ASIDE }));
    }
}
