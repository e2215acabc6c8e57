//! The positions of the servers and the clients, and the paths between them.

use raft::{ClientId, ServerId, ServerSet};
use sim::Endpoint;

use super::clients::{ClientPlace, ClientSet, ClientStyle, figure_of};
use super::lettering::plate_height;
use super::trajectory::Trajectory;
use crate::ui::point::{ORIGIN, Rect, Vector, vector};

pub(super) const MAX_SERVERS: usize = 9;
/// The radius of a server in a tight ring or a row.
pub(crate) const BODY: f64 = 40.0;
/// The least distance between two things that must not touch.
pub(super) const GAP: f64 = 2.0;

/// How the servers are arranged.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Shape {
    /// Clockwise around the origin, starting at the top.
    Ring,
    /// A ring of smaller servers.
    TightRing,
    /// The servers are in a row from left to right, and all have the same size. Messages travel on arcs above the servers.
    Row,
    /// The servers are in a column from top to bottom, and each server is to the left of its own log. Messages travel on arcs to the left
    /// of the servers.
    Column,
}

/// The circles around the center of a server.
pub(crate) struct Radii {
    pub(crate) body: f64,
    pub(crate) timer: f64,
    /// The radius of the outermost circle. This circle is the server's tap target, and is highlighted when the server is selected.
    pub(crate) halo: f64,
}

impl Shape {
    pub(crate) fn is_ring(self) -> bool {
        matches!(self, Shape::Ring | Shape::TightRing)
    }

    /// The radii of a server in this arrangement. The election timer is drawn as the outline of the server's body.
    pub(crate) fn radii(self) -> Radii {
        match self {
            Shape::Ring => Radii { body: 46.5, timer: 48.6, halo: 53.0 },
            Shape::TightRing | Shape::Row | Shape::Column => Radii { body: BODY, timer: 42.0, halo: 45.0 },
        }
    }

    /// How far labels and messages stay from the center of a server.
    pub(crate) fn clearance(self) -> f64 {
        self.radii().halo
    }

    /// Each side of a partition has a background shape, called an island. This is how far the shape extends from the center of a server.
    pub(crate) fn shore(self) -> f64 {
        self.radii().halo + if self == Shape::Ring { 4.0 } else { 1.0 }
    }
}

/// The positions and sizes of the servers and the clients, for a picture of a certain size.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Layout {
    pub(crate) shape: Shape,
    /// The visible area.
    pub(crate) view: Rect,
    /// The font size in SVG units. It is larger in a small picture, so that text stays readable.
    pub(crate) font_size: f64,
    /// Whether the picture is as narrow as a phone.
    pub(crate) is_phone: bool,
    pub(crate) servers: ServerSet,
    /// Each server's index into `centers`. The servers are listed in the order of their IDs.
    pub(super) seats: [u8; MAX_SERVERS],
    /// The center of each position that a server can take.
    pub(super) centers: [Vector; MAX_SERVERS],
    /// The clients that are drawn, from top to bottom.
    pub(crate) clients: ClientSet,
    pub(crate) client_style: ClientStyle,
    /// The area that the clients share.
    pub(crate) column: Rect,
}

impl Layout {
    /// Whether the picture is large enough for longer texts, such as the long form of a client's status.
    pub(crate) fn is_large(&self) -> bool {
        const MAX_FONT_SIZE: f64 = 15.5;
        self.font_size < MAX_FONT_SIZE
    }

    /// Adds extra space at the bottom of the layout. `share` is the height of that space, as a fraction of the picture's width.
    pub(crate) fn with_room_below(mut self, share: f64) -> Layout {
        let extra = share * self.view.size.x;
        self.view.size.y += extra;
        self.view.center.y += extra / 2.0;
        self
    }

    /// How many lines of text fit into a server.
    pub(crate) fn lines(&self) -> usize {
        const MAX_FONT_SIZE_OF_TWO: f64 = 26.0;
        match self.shape {
            Shape::Ring => 3,
            Shape::TightRing | Shape::Row | Shape::Column => {
                1 + usize::from(self.font_size < MAX_FONT_SIZE_OF_TWO)
            }
        }
    }

    /// How far a label stays from servers and other labels. At the smallest font size, this is 6 pixels.
    pub(crate) fn clearance(&self) -> f64 {
        self.font_size / 2.0
    }

    /// The room that a label of this size needs.
    pub(crate) fn with_clearance(&self, size: Vector) -> Vector {
        size + vector(2.0, 2.0) * self.clearance()
    }

    /// The center of a server.
    pub(crate) fn position(&self, server: ServerId) -> Vector {
        self.centers[self.seat(server)]
    }

    pub(crate) fn client(&self, client: ClientId) -> ClientPlace {
        let rank = self.clients.iter().take_while(|other| *other < figure_of(client)).count();
        self.client_style.place(rank, self.clients.len(), self.column, self.font_size)
    }

    pub(crate) fn positions(&self) -> &[Vector] {
        &self.centers[..self.servers.len() as usize]
    }

    /// The distance from a point to the nearest center of these servers.
    pub(crate) fn distance(&self, from: Vector, servers: ServerSet) -> f64 {
        servers.iter().map(|server| self.position(server).distance(from)).fold(f64::MAX, f64::min)
    }

    /// The outward direction at a server, which leads away from the area where messages travel.
    pub(crate) fn away(&self, server: ServerId) -> Vector {
        match self.shape {
            // A single server sits at the origin, where it has no outward direction. The small offset makes the direction point up in that
            // case.
            Shape::Ring | Shape::TightRing => (self.position(server) - vector(0.0, 1.0)).unit(),
            Shape::Row => vector(0.0, 1.0),
            Shape::Column => vector(1.0, 0.0),
        }
    }

    /// Points along the links between neighbors, and along the lines from each server to the center of the ring. A label that covers none
    /// of these points is outside the ring.
    pub(crate) fn points_inside_ring(&self) -> Vec<Vector> {
        let all = if self.shape.is_ring() { self.positions() } else { &[] };
        let lines = (0..all.len()).flat_map(|index| {
            [all[(index + 1) % all.len()], ORIGIN].map(|to| Trajectory::between(all[index], to, 0.0))
        });
        lines.flat_map(Trajectory::points).collect()
    }

    /// The usual place of a label: above or below its server.
    pub(crate) fn label(&self, server: ServerId, size: Vector) -> Rect {
        let offset = (self.shape.clearance() + 1.0 + size.y / 2.0).copysign(self.away(server).y);
        Rect::new(self.position(server) + vector(0.0, offset), size).moved_into(self.view.inflated(-1.0))
    }

    /// The maximum width of a label if every server has a label.
    pub(crate) fn max_label_width(&self) -> f64 {
        match (self.shape, self.positions()) {
            (Shape::Row, [first, second, ..]) => second.x - first.x,
            _ => self.view.size.x,
        }
    }

    /// Half the maximum width of a straight band between the points `from` and `to`. The band must stay clear of every server that isn't in
    /// `group`, including the background shape around that server.
    pub(crate) fn band(&self, from: Vector, to: Vector, group: ServerSet) -> f64 {
        const WATER: f64 = 4.0;
        const MIN_BAND: f64 = 3.0;
        let shore = self.shape.shore();
        let room = |other| self.position(other).distance_to_line(from, to) - shore - WATER;
        self.servers.difference(group).iter().map(room).fold(shore, f64::min).max(MIN_BAND)
    }

    /// Whether a server or a client is drawn in this layout.
    pub(crate) fn has(&self, end: Endpoint) -> bool {
        match end {
            Endpoint::Server(server) => self.servers.contains(server),
            Endpoint::Client(client) => self.clients.iter().any(|other| other == figure_of(client)),
        }
    }

    /// Whether a path can be drawn between two endpoints. In the column layout, only paths between servers are drawn, because a line to or
    /// from a client would cross the logs.
    pub(crate) fn has_way(&self, from: Endpoint, to: Endpoint) -> bool {
        let is_between_servers = matches!((from, to), (Endpoint::Server(_), Endpoint::Server(_)));
        self.has(from) && self.has(to) && (is_between_servers || self.shape != Shape::Column)
    }

    /// The path of a message.
    pub(crate) fn way(&self, from: Endpoint, to: Endpoint) -> Trajectory {
        match (from, to) {
            (Endpoint::Server(from), Endpoint::Server(to)) => self.link(from, to),
            (Endpoint::Client(client), Endpoint::Server(server)) => self.wire(client, server),
            (Endpoint::Server(server), Endpoint::Client(client)) => self.wire(client, server).reversed(),
            // Clients do not send messages to each other.
            (Endpoint::Client(_), Endpoint::Client(_)) => Trajectory::between(ORIGIN, ORIGIN, 0.0),
        }
    }

    /// The path from the rim of one server to the rim of another.
    pub(crate) fn link(&self, from: ServerId, to: ServerId) -> Trajectory {
        /// In the row layout, even the shortest arc between two servers uses this fraction of the height above the servers.
        const MIN_RISE: f64 = 0.5;
        /// The maximum height of an arc, as a fraction of its width.
        const MAX_STEEPNESS: f64 = 0.45;
        let (from, to) = (self.position(from), self.position(to));
        if self.shape.is_ring() {
            return Trajectory::between(from, to, BODY);
        }
        if self.shape == Shape::Column {
            // The arc between the first and the last server is the widest. It takes all the room to the left of the servers.
            let room = -self.view.min().x - BODY - 3.0 * GAP;
            let longest = self.centers[0].distance(self.positions()[self.positions().len() - 1]).max(1.0);
            let bulge = room * (0.35 + 0.65 * from.distance(to) / longest);
            let left = vector(-BODY - GAP, 0.0);
            return Trajectory::arc(from + left, to + left, vector(-bulge, 0.0));
        }
        let headroom = -self.view.min().y - BODY - GAP;
        // Leave room for a label on the highest arc, if the picture is tall enough.
        let room = (headroom - plate_height(self.font_size) / 2.0 - 2.0 * GAP).max(headroom / 2.0);
        let (width, widest) = (from.distance(to), (-2.0 * self.centers[0].x).max(1.0));
        let rise = room * (MIN_RISE + (1.0 - MIN_RISE) * width / widest);
        let top = vector(0.0, -BODY - GAP);
        Trajectory::arc(from + top, to + top, vector(0.0, -rise.min(MAX_STEEPNESS * width)))
    }

    /// The path of a message, shortened so that the receiver doesn't hide the arrowhead.
    pub(crate) fn arrow(&self, from: Endpoint, to: Endpoint) -> Trajectory {
        let way = self.way(from, to);
        match to {
            Endpoint::Server(server) => way.outside(self.position(server), self.shape.clearance()),
            Endpoint::Client(client) => way.outside(way.end, self.client(client).radius + 2.0 * GAP),
        }
    }

    /// The path of an arrow, shifted sideways so that an arrow in the opposite direction fits next to it.
    pub(crate) fn lane(&self, from: ServerId, to: ServerId) -> Trajectory {
        const OFFSET: f64 = 6.0;
        self.arrow(Endpoint::Server(from), Endpoint::Server(to)).shifted(OFFSET)
    }

    /// The path from a client to a server. It avoids the other servers and clients, and stays within the picture.
    pub(crate) fn wire(&self, client: ClientId, server: ServerId) -> Trajectory {
        let place = self.client(client);
        let start =
            if place.radius > 0.0 { place.face } else { vector(self.column.max().x, place.area.center.y) };
        let (end, clearance) = (self.position(server), self.shape.clearance());
        let own_words = place.words.inflated(-GAP);
        Trajectory::around(start, end, |at| {
            let inside = self.view.size.y / 2.0 - (at.y - self.view.center.y).abs();
            // A path that leaves the picture or crosses the client's own text gets the lowest score, because that is worse than passing
            // behind a server.
            if inside < 0.0 || own_words.distance(at) <= 0.0 {
                return f64::MIN;
            }
            let others = self.positions().iter().filter(|other| **other != end);
            let neighbors = self.clients.iter().filter(|other| *other != figure_of(client));
            let to_clients = neighbors.map(|other| self.client(other).area.distance(at));
            others.map(|other| at.distance(*other) - clearance).chain(to_clients).fold(inside, f64::min)
        })
    }
}
