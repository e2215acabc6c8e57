//! Where the servers and the clients stand. Lengths are in the units of the picture, in which a server always has one size.

use raft::{ClientId, ServerId, ServerSet};
use sim::Endpoint;

use super::trajectory::Trajectory;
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

/// The servers stand clockwise on a ring around the origin, starting at the top. The clients stand in a column left of it.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Ring {
    pub(super) servers: ServerSet,
    /// A bit for each client, by its number.
    clients: u16,
    /// Half its width and height.
    radius: Vector,
    /// Whether each server has room for a label on its outer side.
    has_labels: bool,
    /// The distance between the ring and the column, where the picture has room to spare.
    gap: f64,
    /// The width and the height of the picture.
    size: Vector,
    /// The size of its words. In a small picture they are larger, so that they stay readable.
    pub(super) letters: f64,
}

/// The radius of a follower, of a server with another role, and of the plate around either.
pub(super) const BODY: f64 = 40.0;
pub(super) const LARGE_BODY: f64 = 50.0;
pub(super) const PLATE: f64 = 51.0;
/// The radius of a client.
const FACE: f64 = 29.0;
/// Half the width of a label.
const LABEL_HALF_WIDTH: f64 = 60.0;
/// Pixels for a unit: in a large picture, and on a phone. A follower's radius is then 50 and 26 pixels.
const LARGE_SCALE: f64 = 1.25;
const SMALL_SCALE: f64 = 0.65;

impl Ring {
    /// A ring that is yet to be fitted to a picture.
    pub(super) fn new(servers: ServerSet) -> Ring {
        Ring { servers, clients: 0, radius: ORIGIN, has_labels: false, gap: 0.0, size: ORIGIN, letters: 15.0 }
    }

    /// This ring with room for a label beside each server.
    pub(super) fn with_labels(self) -> Ring {
        Ring { has_labels: true, ..self }
    }

    /// This ring with a place for each of these clients.
    pub(super) fn with_clients(self, clients: impl Iterator<Item = ClientId>) -> Ring {
        let bits = clients.filter_map(|client| 1_u16.checked_shl(client.0));
        Ring { clients: bits.fold(0, |all, bit| all | bit), ..self }
    }

    /// This ring in a picture of this many pixels. The servers are as large as they can be while a message fits between
    /// them. In a smaller picture the ring gets flat or narrow, and only then do they shrink, and at last the clients leave.
    pub(super) fn fitted(self, width: f64, height: f64) -> Ring {
        let scales = |from: f64, until: f64| {
            (0..)
                .map(move |step| from - 0.025 * f64::from(step))
                .take_while(move |scale| until - 0.01 < *scale)
        };
        let link = if self.servers.len() <= 5 { 76.0 } else { 48.0 };
        let roomy = scales(LARGE_SCALE, SMALL_SCALE).filter(|scale| *scale < (width / 520.0).max(0.66));
        let tries = roomy.map(|scale| (self, scale, 1.3, link));
        let crowded = |ring, until| scales(SMALL_SCALE, until).map(move |scale| (ring, scale, 4.0, 4.0));
        let alone = Ring { clients: 0, ..self };
        let at = |ring: Ring, scale, stretch| {
            ring.filling(Vector { x: width / scale, y: height / scale }, scale, stretch)
        };
        let found = tries.chain(crowded(self, 0.45)).chain(crowded(alone, 0.2)).find_map(
            |(ring, scale, stretch, link)| Some(at(ring, scale, stretch)).filter(|ring| ring.has_room(link)),
        );
        found.unwrap_or_else(|| alone.filling(Vector { x: 800.0, y: 700.0 }, 0.2, 1.3))
    }

    /// This ring as large as a picture of this size allows, but no flatter or narrower than `max_stretch`.
    fn filling(self, size: Vector, scale: f64, max_stretch: f64) -> Ring {
        const MAX_RADIUS: f64 = 300.0;
        let letters = ((7.5 + 6.5 * scale).max(12.0) / scale * 10.0).ceil().min(340.0) / 10.0;
        let point = Ring { radius: ORIGIN, gap: 0.0, size, letters, ..self };
        let room = size.minus(point.extent());
        let span = Ring { radius: Vector { x: 1.0, y: 1.0 }, ..point }.extent().minus(point.extent());
        let [x, y] = [(room.x, span.x), (room.y, span.y)]
            .map(|(room, span)| (room / span.max(0.01)).clamp(0.0, MAX_RADIUS));
        let radius = Vector { x: x.min(y * max_stretch).floor(), y: y.min(x * max_stretch).floor() };
        let gap =
            if self.clients == 0 { 0.0 } else { (room.x - radius.x * span.x).clamp(0.0, 150.0).floor() };
        Ring { radius, gap, ..point }
    }

    /// Whether all is visible, no label touches another, and the servers are at least `link` apart.
    fn has_room(self, link: f64) -> bool {
        let are_clear = |one, other| {
            let ((label, half), (beside, _)) = (self.label(one), self.label(other));
            let is_free = !covers(label, half, self.position(other)) && are_apart(label, beside, half, half);
            2.0 * PLATE + link <= self.position(one).distance(self.position(other))
                && (!self.has_labels || is_free)
        };
        let spare = self.size.minus(self.extent());
        -0.1 < spare.x.min(spare.y)
            && self
                .servers
                .iter()
                .all(|one| self.servers.without(one).iter().all(|other| are_clear(one, other)))
    }

    /// Whether there is room for longer words.
    pub(super) fn is_large(self) -> bool {
        self.letters < 15.5
    }

    /// How many lines of text fit into a server.
    pub(super) fn lines(self) -> usize {
        1 + usize::from(self.letters < 27.0) + usize::from(self.letters < 20.5)
    }

    /// The position of a server.
    pub(super) fn position(self, server: ServerId) -> Vector {
        let (cos, sin) = TURNS[(self.servers.len().clamp(1, 9) - 1) as usize];
        let mut unit = Vector { x: 0.0, y: if self.servers.len() == 1 { 0.0 } else { -1.0 } };
        for _ in self.servers.iter().take_while(|other| *other < server) {
            unit = Vector { x: unit.x * cos - unit.y * sin, y: unit.x * sin + unit.y * cos };
        }
        Vector { x: self.radius.x * unit.x, y: self.radius.y * unit.y }
    }

    fn positions(self) -> impl Iterator<Item = Vector> {
        self.servers.iter().map(move |server| self.position(server))
    }

    /// How far a label of half this width moves to the right of its server, so that it stays visible.
    pub(super) fn shift_of(self, server: ServerId, half_width: f64) -> f64 {
        let ([left, _, width, _], x) = (self.view_box(), self.position(server).x);
        x.min(left + width - half_width).max(left + half_width) - x
    }

    /// The direction from a server to its label, which is away from the center: -1 for up, 1 for down.
    pub(super) fn outward(self, server: ServerId) -> f64 {
        if self.position(server).y < 1.0 { -1.0 } else { 1.0 }
    }

    /// The center of a server's label, with half its width and height.
    pub(super) fn label(self, server: ServerId) -> (Vector, Vector) {
        if !self.has_labels {
            return (self.position(server), ORIGIN);
        }
        let half = Vector { x: LABEL_HALF_WIDTH, y: self.label_height() / 2.0 };
        (self.position(server).plus(Vector { x: 0.0, y: PLATE + 1.0 + half.y }, self.outward(server)), half)
    }

    fn label_height(self) -> f64 {
        if self.has_labels { 1.2 * self.letters + 8.0 } else { 0.0 }
    }

    /// The side of a server that is away from the center: -1 for left, 1 for right.
    pub(super) fn side(self, server: ServerId) -> f64 {
        if self.position(server).x < -1.0 { -1.0 } else { 1.0 }
    }

    // ── Clients ──

    /// The clients that have a place, from the top.
    pub(super) fn clients(self) -> impl Iterator<Item = ClientId> {
        (0..u16::BITS).filter(move |number| self.clients & 1 << number != 0).map(ClientId)
    }

    /// The width of a client's name and status.
    pub(super) fn column(self) -> f64 {
        if self.clients == 0 { 0.0 } else { (6.3 * self.letters).max(125.0) }
    }

    /// The radius of each client, and the height of the words below it. In a crowd there is no room for any.
    pub(super) fn client_size(self) -> (f64, f64) {
        let (each, words) =
            ((self.view_box()[3] - 4.0) / f64::from(self.clients.count_ones().max(1)), 2.9 * self.letters);
        if 2.0 * FACE + words <= each { (FACE, words) } else { (FACE.min(each / 2.0 - 2.0), 0.0) }
    }

    /// The position of a client. The column is centered on the leftmost server, as far as the picture allows.
    pub(super) fn client(self, client: ClientId) -> Vector {
        let ([_, top, _, height], (face, words)) = (self.view_box(), self.client_size());
        let leftmost = self.positions().reduce(|one, other| if other.x < one.x - 1.0 { other } else { one });
        let others = f64::from(self.clients.count_ones().max(1) - 1);
        let step =
            (2.0 * face + words + self.letters).min((height - 2.0 * face - words - 4.0) / others.max(1.0));
        let first = (leftmost.map_or(0.0, |at| at.y) - others * step / 2.0)
            .min(top + height - face - words - others * step - 2.0)
            .max(top + face + 2.0);
        let above = self.clients().take_while(|other| *other < client).count() as f64;
        Vector { x: -self.half_width() - self.gap - self.column() / 2.0, y: first + above * step }
    }

    /// What the clients take up: the center of each face and of the words below it, with half the size.
    pub(super) fn client_areas(self) -> impl Iterator<Item = (Vector, Vector)> {
        let (face, words) = self.client_size();
        self.clients().map(move |client| self.client(client)).flat_map(move |at| {
            let below = Vector { x: at.x, y: at.y + face + words / 2.0 };
            [
                (at, Vector { x: face, y: face }),
                (below, Vector { x: self.column() / 2.0 - 8.0, y: words / 2.0 }),
            ]
        })
    }

    // ── Ways ──

    /// Whether a server or a client has a place.
    pub(super) fn has(self, end: Endpoint) -> bool {
        match end {
            Endpoint::Server(server) => self.servers.contains(server),
            Endpoint::Client(client) => self.clients().any(|other| other == client),
        }
    }

    /// The path of a message.
    pub(super) fn way(self, from: Endpoint, to: Endpoint) -> Trajectory {
        match (from, to) {
            (Endpoint::Server(from), Endpoint::Server(to)) => {
                Trajectory::between(self.position(from), self.position(to), BODY)
            }
            (Endpoint::Client(client), Endpoint::Server(server)) => self.wire(client, server),
            (Endpoint::Server(server), Endpoint::Client(client)) => self.wire(client, server).reversed(),
            // Clients do not send messages to each other.
            (Endpoint::Client(_), Endpoint::Client(_)) => Trajectory::between(ORIGIN, ORIGIN, 0.0),
        }
    }

    /// From a client to a server, past the other servers and within the picture.
    pub(super) fn wire(self, client: ClientId, server: ServerId) -> Trajectory {
        let others: Vec<Vector> = self.servers.without(server).iter().map(|id| self.position(id)).collect();
        let [_, top, _, height] = self.view_box();
        Trajectory::around(self.client(client), self.position(server), |at| {
            let inside = (at.y - top).min(top + height - at.y);
            others.iter().map(|other| at.distance(*other) - PLATE).fold(inside, f64::min)
        })
    }

    // ── The picture ──

    /// The visible area: left, top, width, height.
    pub(super) fn view_box(self) -> [f64; 4] {
        let (extent, top) = (self.extent(), self.positions().next().map_or(0.0, |first| first.y));
        let spare = self.size.minus(extent);
        let [x, y] = [spare.x, spare.y].map(|spare| spare.max(0.0));
        [self.half_width() - extent.x - x / 2.0, top - self.edge() - y / 2.0, extent.x + x, extent.y + y]
    }

    /// Half the width of the servers with their labels.
    fn half_width(self) -> f64 {
        self.positions().map(|at| at.x).fold(0.0, f64::max)
            + if self.has_labels { LABEL_HALF_WIDTH + 4.0 } else { PLATE + 7.0 }
    }

    /// The width and the height of all that has a place.
    fn extent(self) -> Vector {
        let (top, bottom) =
            self.positions().fold((0.0, 0.0), |(top, bottom), at| (at.y.min(top), at.y.max(bottom)));
        let below = if 1 < self.servers.len() { self.edge() } else { PLATE + 3.0 };
        Vector {
            x: self.column() + self.gap + 2.0 * self.half_width(),
            y: bottom - top + self.edge() + below,
        }
    }

    /// From the middle of the topmost server to the edge.
    fn edge(self) -> f64 {
        PLATE + 3.0 + self.label_height()
    }

    /// An area larger than what can be visible.
    pub(super) fn pad(self) -> [f64; 4] {
        let [left, top, width, height] = self.view_box();
        [left - width, top - height, 3.0 * width, 3.0 * height]
    }
}

/// Whether a rectangle with this center and half this size lies within an area.
pub(super) fn is_within([left, top, width, height]: [f64; 4], at: Vector, half: Vector) -> bool {
    left <= at.x - half.x
        && at.x + half.x <= left + width
        && top <= at.y - half.y
        && at.y + half.y <= top + height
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

/// Moves a drawing from the origin to a point.
pub(super) fn translate(point: Vector) -> String {
    format!("translate({point})")
}

#[cfg(test)]
mod tests;
