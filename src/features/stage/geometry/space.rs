//! Tracks the free space in the picture. Every label is placed in the same way: the caller lists the suitable positions, the best first,
//! and [`Space::place`] takes the first free one.

use super::clients::ClientPlace;
use super::layout::{GAP, Layout, Shape};
use super::trajectory::Trajectory;
use crate::features::prelude::*;
use crate::ui::point::{Rect, Vector, vector};

/// A layout, and the areas in it that are already occupied.
#[derive(Clone, PartialEq)]
pub(crate) struct Space {
    pub(crate) layout: Layout,
    taken: Vec<Rect>,
    /// Points along the lines that labels should not cover.
    lines: Rc<[Vector]>,
    /// The corners of the zigzag lines that mark partitions. `lines` has them, too.
    tears: Rc<[Vector]>,
}

/// When a label is placed along a path, this is the distance between the positions that are tried, in thousandths of the path.
const STEP: u64 = 25;

impl Space {
    /// The usual gap between a server and its label.
    pub(crate) const BESIDE: f64 = 6.0;

    /// A space in which only the servers take up room.
    pub(crate) fn without_clients(layout: Layout) -> Space {
        Space { layout, taken: Vec::new(), lines: Rc::new([]), tears: Rc::new([]) }
    }

    pub(crate) fn new(layout: Layout) -> Space {
        let mut space = Space::without_clients(layout);
        for client in layout.clients.iter() {
            let place = layout.client(client);
            space.taken.extend([place.words, Rect::new(place.face, vector(2.0, 2.0) * place.radius)]);
        }
        space
    }

    /// Whether an area is within the picture, and covers nothing.
    fn is_free(&self, area: Rect) -> bool {
        let clearance = self.layout.shape.clearance() - 1.0;
        self.layout.view.contains(area)
            && self.layout.positions().iter().all(|at| clearance <= area.distance(*at))
            && self.taken.iter().all(|other| !other.overlaps(area))
    }

    /// Reserves the first free area in `places`, and returns its center.
    pub(crate) fn place(&mut self, places: &[Rect]) -> Option<Vector> {
        let area = *places.iter().find(|area| self.is_free(**area))?;
        self.taken.push(area);
        Some(area.center)
    }

    /// Marks an area as occupied, so that later labels avoid it.
    pub(crate) fn reserve(&mut self, area: Rect) {
        self.taken.push(area);
    }

    /// Records the lines that labels should not cover. `points` are on the lines that connect clients to servers, and `tears` on the zigzag
    /// lines that mark partitions. This function adds points for the links inside the ring of servers.
    pub(crate) fn set_lines(&mut self, mut points: Vec<Vector>, tears: &[Vector]) {
        points.extend(self.layout.points_inside_ring());
        points.extend(tears);
        self.lines = points.into();
        self.tears = tears.into();
    }

    /// Whether a label in `area` leaves the zigzag lines of partitions visible.
    pub(crate) fn is_off_tears(&self, area: Rect) -> bool {
        self.tears.iter().all(|point| area.distance(*point) > 0.0)
    }

    /// Whether `area` is clear of the lines in the picture that labels should not cover (see `set_lines`).
    pub(crate) fn is_off_lines(&self, area: Rect) -> bool {
        self.lines.iter().all(|point| area.distance(*point) > 0.0)
    }

    // ── At a server ──

    /// Lists the possible positions for a label around a server. Each position is at least `gap` away from the server, and passes the
    /// `suits` check. The first positions are on the side of the server that faces away from the area where messages travel.
    pub(crate) fn around(
        &self,
        server: ServerId,
        size: Vector,
        gap: f64,
        suits: &dyn Fn(Rect) -> bool,
    ) -> Vec<Rect> {
        /// Cosine and sine of a 24th of a turn.
        const TURN: (f64, f64) = (0.965_925_8, 0.258_819);
        const HALF_CIRCLE: usize = 12;
        /// Two positions are tried in each direction. The second is this much further from the server.
        const FURTHER: f64 = 22.0;
        /// If a label lies diagonally from its server, this factor shifts the label so that one of its corners points at the server.
        const TO_CORNER: f64 = 1.6;
        let (layout, center) = (&self.layout, self.layout.position(server));
        let (mut headings, mut places) = ([layout.away(server); 2], Vec::new());
        for _ in 0..=HALF_CIRCLE {
            for gap in [gap, gap + FURTHER] {
                for heading in headings {
                    let near = Rect::new(center + heading * (layout.shape.clearance() + gap), size);
                    let far =
                        near.center + vector(heading.x * size.x, heading.y * size.y) * (TO_CORNER / 2.0);
                    let area = Rect::new(near.nearest(far), size).moved_into(layout.view.inflated(-GAP));
                    if suits(area) {
                        places.push(area);
                    }
                }
            }
            headings = [headings[0].rotated(TURN), headings[1].rotated((TURN.0, -TURN.1))];
        }
        places
    }

    /// Whether a label in `area` clearly belongs to `server`, because no other server and no client is nearer.
    fn belongs_to(&self, server: ServerId, area: Rect) -> bool {
        let layout = &self.layout;
        let gap_to = |server| area.distance(layout.position(server)) - layout.shape.radii().body;
        let own = gap_to(server);
        layout.servers.without(server).iter().all(|other| own + Space::BESIDE < gap_to(other))
            && layout
                .clients
                .iter()
                .all(|client| own < area.distance(layout.client(client).face) - layout.client(client).radius)
    }

    /// Reserves the first free position next to a server, and returns its center.
    pub(crate) fn beside(&mut self, server: ServerId, size: Vector) -> Option<Vector> {
        if self.layout.shape == Shape::Column {
            let places = [1.0, -1.0].map(|side| self.layout.places_in_gap(server, side, size)).concat();
            let clear: Vec<Rect> = places.iter().copied().filter(|area| self.is_off_tears(*area)).collect();
            return self.place(&clear).or_else(|| self.place(&places));
        }
        self.place(&self.around(server, size, Space::BESIDE, &|area| self.belongs_to(server, area)))
    }

    /// Reserves the first free position next to a server. The position must be outside the ring, and must not cover a client's line to a
    /// server or a partition's zigzag line.
    pub(crate) fn outside(&mut self, server: ServerId, size: Vector) -> Option<Vector> {
        self.place(
            &self.around(server, size, GAP, &|area| self.belongs_to(server, area) && self.is_off_lines(area)),
        )
    }

    /// Reserves a free position below, above or next to a client.
    pub(crate) fn beside_client(&mut self, client: raft::ClientId, size: Vector) -> Option<Vector> {
        let layout = self.layout;
        let ClientPlace { area: own, face, radius, words, .. } = layout.client(client);
        let apart = (own.size + size) / 2.0 + vector(GAP, GAP);
        let beside_face = vector(radius + size.x / 2.0 + GAP, 0.0);
        let mut places = [
            own.center + vector(0.0, apart.y),
            own.center - vector(0.0, apart.y),
            face + beside_face,
            words.center + vector(apart.x, 0.0),
            face - beside_face,
        ];
        // In the column layout, the clients are in a strip with no room above or below, so try the sides first.
        if layout.shape == Shape::Column {
            places.reverse();
        }
        self.place(&places.map(|at| Rect::new(at, size).moved_into(layout.view.inflated(-1.0))))
    }

    // ── On a path ──

    /// Finds a free position for a label of this `size` on the path `way`, as close to `wanted` as possible. Both `wanted` and the result
    /// are distances along the path, in thousandths of the path.
    pub(crate) fn along(&self, way: Trajectory, size: Vector, wanted: u64) -> Option<u64> {
        let around =
            (0..=1_000 / STEP).flat_map(|step| [wanted.wrapping_sub(step * STEP), wanted + step * STEP]);
        around.filter(|part| *part <= 1_000).find(|part| self.is_free(Rect::new(way.at(*part), size)))
    }

    /// Like `along`, but also marks the position as occupied.
    pub(crate) fn take_along(&mut self, way: Trajectory, size: Vector, wanted: u64) -> Option<u64> {
        let part = self.along(way, size, wanted)?;
        self.place(&[Rect::new(way.at(part), size)])?;
        Some(part)
    }

    /// Reserves a free position on a path, as close to the middle of the path as possible.
    pub(crate) fn on(&mut self, way: Trajectory, size: Vector) -> Option<Vector> {
        self.take_along(way, size, 500).map(|part| way.at(part))
    }

    /// Finds the section near the middle of the path `way` in which a label of this `size` covers nothing. Returns the start and the end of
    /// that section, in thousandths of the path.
    pub(crate) fn stretch(&self, way: Trajectory, size: Vector) -> Option<[u64; 2]> {
        let middle = self.along(way, size, 500)? / STEP;
        let is_free = |step: &u64| self.is_free(Rect::new(way.at(step * STEP), size));
        let ends = [
            (0..=middle).rev().take_while(is_free).last(),
            (middle..=1_000 / STEP).take_while(is_free).last(),
        ];
        Some(ends.map(|step| step.unwrap_or(middle) * STEP))
    }
}
