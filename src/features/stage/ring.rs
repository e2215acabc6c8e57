//! The layout of the stage.

use raft::{ServerId, ServerSet};
use sim::Endpoint;

use crate::text::thousandths;
use crate::ui::point::{ORIGIN, Vector};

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
    /// Half its width and height.
    radius: Vector,
    /// How far a label extends beyond its server.
    label: f64,
    /// The width of the picture, which may have room beside the servers.
    width: f64,
    /// The size of its words. In a small picture they are larger, so that they stay readable.
    pub(super) letters: f64,
}

/// The radius of a server, and of the plate around it with the arc of its timer.
pub(super) const BODY: f64 = 40.0;
pub(super) const PLATE: f64 = 51.0;
/// How far the middle of the tag with a server's role is from that of the server.
const TAG: f64 = BODY + 5.0;
/// Half the size of such a tag.
pub(super) const TAG_HALF: Vector = Vector { x: 56.0, y: 15.0 };
/// The height of the tag and a label, with values or notes.
const LABEL: f64 = 52.0;
/// The size of words, and that in a small picture or on a projector.
const LETTERS: f64 = 15.0;
pub(super) const LARGE_LETTERS: f64 = 18.0;
/// A narrower picture is that of a phone, whose height is worth using. `www/site/poster.js` has the same limit.
const NARROW_PX: f64 = 420.0;
/// Half the width of a label.
const LABEL_HALF_WIDTH: f64 = 60.0;

impl Ring {
    /// A round ring without labels.
    pub(crate) fn new(servers: ServerSet) -> Ring {
        let radius = match servers.len() {
            0 | 1 => 0.0,
            2 => 150.0,
            3 => 200.0,
            4 | 5 => 190.0,
            6 | 7 => 215.0,
            _ => 270.0,
        };
        Ring { servers, radius: Vector { x: radius, y: radius }, label: 0.0, width: 0.0, letters: LETTERS }
    }

    /// This ring with room for a label beside each server. It is drawn smaller, so its letters are larger.
    pub(super) fn with_labels(self) -> Ring {
        Ring { label: LABEL, letters: LARGE_LETTERS, ..self }
    }

    /// This ring in a picture of this many pixels. Before it is drawn with fewer pixels for a unit than `readable`, it gets
    /// flatter or narrower. On a phone it gets higher.
    pub(super) fn fitted(self, width: f64, height: f64, readable: f64) -> Ring {
        const MAX_STRETCH: f64 = 1.6;
        const MIN_STRETCH: f64 = 0.42;
        let [_, _, whole_width, whole_height] = self.view_box();
        let round = (width / whole_width).min(height / whole_height);
        let margin = Ring { radius: ORIGIN, ..self }.extent();
        let span = self.extent().minus(margin);
        let stretch = |room: f64, span: f64, max: f64| (room / span.max(1.0)).max(MIN_STRETCH).min(max);
        let at = |scale: f64| {
            let x = stretch(width / scale - margin.x, span.x, MAX_STRETCH);
            let y = stretch(height / scale - margin.y, span.y, if width < NARROW_PX { 1.35 } else { 1.0 });
            Ring { radius: Vector { x: (self.radius.x * x).floor(), y: (self.radius.y * y).floor() }, ..self }
        };
        let scales = (0..40).map(|step| readable - 0.02 * f64::from(step)).take_while(|scale| round < *scale);
        let round = (width < NARROW_PX).then_some(round);
        let ring = scales.chain(round).map(at).find(|ring| ring.has_room()).unwrap_or(self);
        let scale = (width / ring.view_box()[2]).min(height / ring.extent().y);
        let width = (ring.extent().y * width / height.max(1.0)).floor().min(3.0 * whole_width);
        let letters = (11.5 / scale).ceil().min(34.0).max(if scale < 0.85 { LARGE_LETTERS } else { LETTERS });
        Ring { width, letters, ..ring }
    }

    pub(super) fn is_large(self) -> bool {
        self.letters == LETTERS && NARROW_PX < self.width
    }

    /// Whether the picture is so small that its servers have room only for their names.
    pub(super) fn is_tiny(self) -> bool {
        20.0 < self.letters
    }

    /// Whether no server and no label touches another.
    fn has_room(self) -> bool {
        let are_clear = |one, other| {
            let ((label, half), (beside, _)) = (self.label(one), self.label(other));
            let is_free = !covers(label, half, self.position(other)) && are_apart(label, beside, half, half);
            2.0 * PLATE + 4.0 <= self.position(one).distance(self.position(other))
                && !covers(self.tag(one), TAG_HALF, self.position(other))
                && (self.label == 0.0 || is_free)
        };
        self.servers.iter().all(|one| self.servers.without(one).iter().all(|other| are_clear(one, other)))
    }

    /// The position of a server.
    pub(crate) fn position(self, server: ServerId) -> Vector {
        let (cos, sin) = TURNS[(self.servers.len().clamp(1, 9) - 1) as usize];
        let mut unit = Vector { x: 0.0, y: -1.0 };
        for _ in self.servers.iter().take_while(|other| *other < server) {
            unit = Vector { x: unit.x * cos - unit.y * sin, y: unit.x * sin + unit.y * cos };
        }
        Vector { x: self.radius.x * unit.x, y: self.radius.y * unit.y }
    }

    /// How far a label of half this width moves to the right of its server, so that it stays visible.
    pub(super) fn shift_of(self, server: ServerId, half_width: f64) -> f64 {
        let ([left, ..], x) = (self.view_box(), self.position(server).x);
        let max = (-left - half_width).max(0.0);
        x.max(-max).min(max) - x
    }

    /// Whether the label of a server is above it, away from the center.
    pub(crate) fn label_above(self, server: ServerId) -> bool {
        self.position(server).y < 1.0
    }

    /// The center of the tag with a server's role.
    pub(super) fn tag(self, server: ServerId) -> Vector {
        self.position(server)
            .plus(Vector { x: 0.0, y: TAG }, if self.label_above(server) { -1.0 } else { 1.0 })
    }

    /// The center of a server's label, with half its width and height.
    pub(super) fn label(self, server: ServerId) -> (Vector, Vector) {
        if self.label == 0.0 {
            return (self.position(server), ORIGIN);
        }
        let half = Vector { x: LABEL_HALF_WIDTH, y: 15.0 };
        let away = (BODY + self.label - half.y - 2.0) * if self.label_above(server) { -1.0 } else { 1.0 };
        (self.position(server).plus(Vector { x: 0.0, y: away }, 1.0), half)
    }

    /// Where messages between clients and this server start and end: beside it, because its label is above
    /// or below.
    pub(crate) fn client(self, server: ServerId) -> Vector {
        self.position(server).plus(Vector { x: self.side(server), y: 0.0 }, BODY + 92.0)
    }

    /// The path of a message, from edge to edge.
    pub(super) fn way(self, from: Endpoint, to: Endpoint) -> Trajectory {
        let end = |end, other| match (end, other) {
            (Endpoint::Server(server), _) => (self.position(server), PLATE),
            (_, Endpoint::Server(server)) => (self.client(server), 0.0),
            // Clients do not send messages to each other.
            _ => (ORIGIN, 0.0),
        };
        let ((from, leave_from), (to, leave_to)) = (end(from, to), end(to, from));
        Trajectory::new(from, to, leave_from, leave_to)
    }

    /// The side of a server that is away from the center: -1 for left, 1 for right.
    pub(super) fn side(self, server: ServerId) -> f64 {
        if self.position(server).x < -1.0 { -1.0 } else { 1.0 }
    }

    /// The visible area: left, top, width, height. A few servers don't get huge.
    pub(crate) fn view_box(self) -> [f64; 4] {
        const MIN_WIDTH: f64 = 340.0;
        let Vector { x: width, y: height } = self.extent();
        let width = width.max(self.width).max(if self.servers.len() < 3 { MIN_WIDTH } else { 0.0 });
        [-width / 2.0, -self.radius.y - self.edge(true), width, height]
    }

    /// The width and the height of the servers with their labels.
    fn extent(self) -> Vector {
        let positions = || self.servers.iter().map(|server| self.position(server));
        let [right, bottom] =
            [|at: Vector| at.x, |at: Vector| at.y].map(|of| positions().map(of).fold(0.0, f64::max));
        let side = if self.label == 0.0 { TAG_HALF.x + 2.0 } else { LABEL_HALF_WIDTH + 4.0 };
        Vector {
            x: 2.0 * (right + side),
            y: self.radius.y + bottom + self.edge(true) + self.edge(1 < self.servers.len()),
        }
    }

    /// An area larger than what can be visible.
    pub(super) fn pad(self) -> [f64; 4] {
        let [left, top, width, height] = self.view_box();
        [left - width, top - height, 3.0 * width, 3.0 * height]
    }

    fn edge(self, has_label: bool) -> f64 {
        if has_label { (TAG + TAG_HALF.y + 2.0).max(BODY + self.label) } else { PLATE + 2.0 }
    }
}

/// Whether a rectangle with this center and half this size covers a part of a server.
pub(super) fn covers(at: Vector, half: Vector, server: Vector) -> bool {
    let away = server.minus(at);
    let beyond = Vector { x: (away.x.abs() - half.x).max(0.0), y: (away.y.abs() - half.y).max(0.0) };
    beyond.distance(ORIGIN) < PLATE - 2.0
}

/// Whether two rectangles of these sizes do not overlap.
pub(super) fn are_apart(one: Vector, other: Vector, half: Vector, other_half: Vector) -> bool {
    let away = one.minus(other);
    half.x + other_half.x <= away.x.abs() || half.y + other_half.y <= away.y.abs()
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

const ASIDE: f64 = 8.0;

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
        let (position, r) = (ring.position(server), 0.7 * PLATE);
        let (middle, half) = ring.label(server);
        let label = [middle.x - half.x, middle.y - half.y, middle.x + half.x, middle.y + half.y];
        [[position.x - r, position.y - r, position.x + r, position.y + r], label]
    }

    #[test]
    fn everything_is_visible_and_nothing_overlaps() {
        let apart = |a: [f64; 4], b: [f64; 4]| a[2] < b[0] || b[2] < a[0] || a[3] < b[1] || b[3] < a[1];
        let sizes = [(900.0, 700.0), (350.0, 130.0), (380.0, 240.0), (200.0, 500.0)];
        let rings = (1..=9).flat_map(|servers| [ring(servers), ring(servers).with_labels()]);
        for ring in rings.flat_map(|ring| sizes.map(|(width, height)| ring.fitted(width, height, 0.8))) {
            let servers = ring.servers.len() as u8;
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
    fn with_three_or_five_servers_no_message_flies_through_a_label() {
        for ring in [3, 5].map(|servers| ring(servers).with_labels()) {
            let pairs = || ring.servers.iter().flat_map(|from| ring.servers.iter().map(move |to| (from, to)));
            for (from, to) in pairs().filter(|(from, to)| from != to) {
                let way = Trajectory::new(ring.position(from), ring.position(to), BODY + 14.0, BODY + 14.0);
                for (middle, half) in ring.servers.iter().map(|server| ring.label(server)) {
                    let mut positions = (0..=20).map(|part| way.at(50 * part).minus(middle));
                    let is_clear = positions.all(|at| half.x < at.x.abs() || half.y < at.y.abs());
                    assert!(is_clear, "{from} to {to} of {}", ring.servers.len());
                }
            }
        }
    }

    #[test]
    fn in_a_low_picture_the_ring_gets_flat_before_its_letters_get_small() {
        let scale = |ring: Ring| 200.0 / ring.view_box()[3];
        assert!(scale(ring(5)) < 0.5 && 0.7 < scale(ring(5).fitted(500.0, 200.0, 0.8)));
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
