//! Fits the cluster into a picture of a given size. As space gets tighter, first the servers shrink, then the ring gets flat or narrow,
//! then the clients are omitted, and finally the ring becomes a row.

use raft::ServerSet;

use super::clients::{ClientSet, ClientStyle};
use super::layout::{BODY, GAP, Layout, MAX_SERVERS, Shape};
use super::lettering::plate_height;
use crate::ui::point::{ORIGIN, Rect, Vector, vector};

/// The cosine and sine of the angle between neighbors in a ring of 1 to 9 servers.
///
/// The values are precomputed because `sin` and `cos` would add more bytes to the bundle than all the drawing code that uses them.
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

/// How many pixels the server radius [`BODY`] takes up on screen. `LARGE_PX` is for a laptop, `PHONE_PX` for a phone, and `SMALL_PX` for
/// when space is tight. `TAPPABLE_PX` is the smallest radius that a finger can tap.
const LARGE_PX: u32 = 41;
const PHONE_PX: u32 = 26;
const SMALL_PX: u32 = 23;
const TAPPABLE_PX: u32 = 20;
/// A picture that is narrower than this has fewer labels.
const PHONE_WIDTH_PX: f64 = 440.0;
/// In a picture that is less tall than this, the servers form a row instead of a ring.
const MIN_RING_HEIGHT_PX: f64 = 150.0;
/// A larger picture is laid out at this size, and then scaled up together with its text.
const FULL_SIZE_PX: Vector = vector(760.0, 540.0);
/// Used instead of `FULL_SIZE_PX` if the cluster has at most three servers.
const FULL_SIZE_OF_FEW_PX: Vector = vector(660.0, 480.0);
/// `MIN_FONT_PX` is the font size on a phone, and `MAX_FONT_PX` on a laptop. The minimum is slightly above 12, so that text is at least 12
/// pixels even if the size of the picture was rounded up.
const MIN_FONT_PX: f64 = 12.15;
const MAX_FONT_PX: f64 = 14.0;
/// The width of the column of clients, in em. Next to a `Shape::Ring`, the column is at least `MIN_COLUMN` SVG units wide.
const COLUMN: f64 = 6.3;
const MIN_COLUMN: f64 = 125.0;
/// The width that is reserved for a label, in em.
const LABEL_WIDTH: f64 = 6.2;

/// What a layout must have room for. Things that appear or disappear during a lesson step aren't counted. Otherwise the layout would
/// change during the step, and the servers would move.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Needs {
    pub(crate) servers: ServerSet,
    pub(crate) clients: ClientSet,
    /// Whether to reserve a column for clients, because there are some or some may appear.
    pub(crate) has_column: bool,
    /// Whether a lesson refers to the clients. If so, the clients stay in the picture as long as the servers remain large enough to tap.
    pub(crate) keeps_clients: bool,
    /// Whether each server has a label.
    pub(crate) has_labels: bool,
    /// The minimum factor by which the whole picture is scaled up.
    pub(crate) min_zoom: f64,
}

/// The shape and the spacing limits for arranging the servers in a ring.
struct RingStyle {
    shape: Shape,
    /// The maximum ratio of the ring's longer axis to its shorter axis.
    max_stretch: f64,
    /// The least distance between the centers of two servers.
    min_distance: f64,
}

/// A ring in which a message's label fits between any two servers.
const ROOMY: RingStyle = RingStyle { shape: Shape::Ring, max_stretch: 1.3, min_distance: 178.0 };
/// Used instead of `ROOMY` if the cluster has more than five servers. With that many servers, most links run through the middle of the
/// ring.
const CROWDED: RingStyle = RingStyle { min_distance: 148.0, ..ROOMY };
const FLAT: RingStyle = RingStyle { shape: Shape::Ring, max_stretch: 2.2, min_distance: 134.0 };
const TIGHT: RingStyle = RingStyle { shape: Shape::TightRing, max_stretch: 4.0, min_distance: 100.0 };

impl Needs {
    /// The requirements of a picture that has only these servers.
    pub(crate) fn of(servers: ServerSet) -> Needs {
        let clients = ClientSet::default();
        Needs { servers, clients, has_column: false, keeps_clients: false, has_labels: false, min_zoom: 1.0 }
    }

    /// The layout for a picture of this many pixels.
    pub(crate) fn fit(self, pixels: Vector) -> Layout {
        /// The minimum width of a picture, in server radii, so that a small cluster leaves room for labels.
        const MIN_RADII: f64 = 14.5;
        /// Used instead of `MIN_RADII` in presentation mode. For an audience at the back of a room, large servers matter more than room for
        /// labels.
        const MIN_RADII_ENLARGED: f64 = 10.5;
        let is_enlarged = 1.0 < self.min_zoom;
        let full = if self.servers.len() <= 3 { FULL_SIZE_OF_FEW_PX } else { FULL_SIZE_PX };
        let zoom = (pixels.x / full.x).min(pixels.y / full.y).max(self.min_zoom);
        // A hidden picture has no size.
        let pixels = vector(pixels.x.max(1.0), pixels.y.max(1.0)) / zoom;
        let alone = Needs { has_column: false, ..self };
        let min_with_clients = if self.keeps_clients { TAPPABLE_PX } else { SMALL_PX };
        let row = if f64::from(min_with_clients) <= self.widest_in_row(pixels) { self } else { alone };
        if pixels.y < MIN_RING_HEIGHT_PX {
            return row.row(pixels);
        }
        let radii = if is_enlarged { MIN_RADII_ENLARGED } else { MIN_RADII };
        let largest = ((pixels.x / radii) as u32).clamp(PHONE_PX, LARGE_PX);
        let largest_if_short = if is_enlarged { largest } else { PHONE_PX };
        // The smallest server radius to accept for a ring. In a narrow picture, accept servers that are too small to tap, because the
        // alternative, a row, would make them even smaller.
        let smallest = TAPPABLE_PX.min(alone.widest_in_row(pixels) as u32 + 1);
        let attempts = [
            (self, if self.servers.len() <= 5 { &ROOMY } else { &CROWDED }, PHONE_PX, largest),
            (self, &FLAT, PHONE_PX, largest_if_short),
            (self, &TIGHT, min_with_clients, largest_if_short),
            (if self.keeps_clients { row } else { alone }, &TIGHT, smallest, PHONE_PX),
        ];
        for (needs, style, min, max) in attempts {
            for radius_px in (min..max + 1).rev() {
                if let Some(layout) = needs.ring(style, pixels, radius_px.into()) {
                    return layout;
                }
            }
        }
        row.row(pixels)
    }

    /// A layout with its scale and sizes set, but with every position still at the origin.
    pub(super) fn scaled(self, shape: Shape, pixels: Vector, radius_px: f64) -> Layout {
        let scale = radius_px / BODY;
        let growth = (radius_px - f64::from(PHONE_PX)).max(0.0) / f64::from(LARGE_PX - PHONE_PX);
        let font_size = (MIN_FONT_PX + growth * (MAX_FONT_PX - MIN_FONT_PX)) / scale;
        let least = if shape == Shape::Ring { MIN_COLUMN } else { 0.0 };

        let column = if self.has_column { (COLUMN * font_size).max(least) } else { 0.0 };
        Layout {
            shape,
            view: Rect::new(ORIGIN, pixels / scale),
            font_size,
            is_phone: pixels.x < PHONE_WIDTH_PX,
            servers: self.servers,
            seats: std::array::from_fn(|rank| rank as u8),
            centers: [ORIGIN; MAX_SERVERS],
            clients: ClientSet::default(),
            client_style: ClientStyle::Figure,
            column: Rect::new(ORIGIN, vector(column, 0.0)),
        }
    }

    /// The largest ring of this style, if the picture has room for one.
    fn ring(self, style: &RingStyle, pixels: Vector, radius_px: f64) -> Option<Layout> {
        const MAX_RADIUS: f64 = 300.0;
        /// The margin between the edge of the picture and the background shape that is drawn around each side of a partition.
        const MARGIN: f64 = 7.0;
        let mut layout = self.scaled(style.shape, pixels, radius_px);
        let label = vector(LABEL_WIDTH * layout.font_size, plate_height(layout.font_size));
        let mut edge = vector(1.0, 1.0) * (style.shape.shore() + MARGIN);
        if self.has_labels {
            edge = vector(edge.x.max(label.x / 2.0), style.shape.clearance() + label.y + 2.0 * GAP);
        }
        let room = layout.view.size - layout.column.size - edge * 2.0;
        if room.x < 0.0 || room.y < 0.0 {
            return None;
        }
        let bounds = unit_ring(&mut layout.centers[..self.servers.len() as usize]);
        // A ring of one or two servers has a width of 0. `min` discards the infinity or NaN that results from dividing by that width.
        let most = vector((room.x / bounds.size.x).min(MAX_RADIUS), (room.y / bounds.size.y).min(MAX_RADIUS));
        let radius = vector(most.x.min(most.y * style.max_stretch), most.y.min(most.x * style.max_stretch));
        for center in &mut layout.centers {
            *center = vector(center.x * radius.x, center.y * radius.y);
        }
        layout.view.center.y = bounds.center.y * radius.y;
        self.add_clients(&mut layout, bounds.size.x * radius.x + 2.0 * edge.x);

        let are_clear = |one, other| {
            let covers = || {
                let own = layout.label(one, label);
                own.distance(layout.position(other)) < style.shape.clearance()
                    || own.overlaps(layout.label(other, label))
            };
            style.min_distance <= layout.position(one).distance(layout.position(other))
                && !(self.has_labels && covers())
        };
        let has_room = self
            .servers
            .iter()
            .all(|one| self.servers.without(one).iter().all(|other| are_clear(one, other)));
        has_room.then_some(layout)
    }

    /// The largest server radius, in pixels, at which a row fits into the picture's width.
    fn widest_in_row(self, pixels: Vector) -> f64 {
        let column = if self.has_column { COLUMN * MIN_FONT_PX } else { 0.0 };
        radius_in_row((pixels.x - column) / f64::from(self.servers.len().max(1)))
    }

    /// Lays out the servers in a row. Spare height is used first for the servers' permanent labels, then for the arcs on which messages
    /// travel, and then for temporary labels below the row.
    fn row(self, pixels: Vector) -> Layout {
        const MAX_PITCH: f64 = 240.0;
        /// The height of a label, in pixels. `ARCS_PX` is the height that the arcs above the row need if their messages have labels.
        const LABEL_PX: f64 = 22.0;
        const ARCS_PX: f64 = 32.0;
        /// How far a small label on the rim of a server sticks out, in em.
        const TAG: f64 = 0.8;
        let label_px = if self.has_labels { LABEL_PX } else { 0.0 };
        let wanted =
            radius_in_row(pixels.y - label_px - ARCS_PX).max(TAPPABLE_PX.into()).min(PHONE_PX.into());
        let radius_px = wanted.min(radius_in_row(pixels.y)).min(self.widest_in_row(pixels));
        let mut layout = self.scaled(Shape::Row, pixels, radius_px);

        let count = f64::from(self.servers.len().max(1));
        let pitch = ((layout.view.size.x - layout.column.size.x) / count).min(MAX_PITCH);
        for (index, center) in layout.centers.iter_mut().enumerate() {
            center.x = (index as f64 - (count - 1.0) / 2.0) * pitch;
        }
        let spare = layout.view.size.y - seat_in_row();
        let (label, tag) = (plate_height(layout.font_size) + GAP, TAG * layout.font_size);
        let arcs = if self.has_labels { 0.0 } else { ARCS_PX * BODY / radius_px };
        let below = if label + arcs <= spare {
            label.max(spare / 3.0)
        } else if tag + label <= spare {
            tag
        } else {
            0.0
        };
        layout.view.center.y = below - spare / 2.0;
        self.add_clients(&mut layout, count * pitch);
        layout
    }

    /// Puts the column of clients to the left of the servers, level with the leftmost server, and centers clients and servers together in
    /// the picture. `width` is the total width of the servers.
    fn add_clients(self, layout: &mut Layout, width: f64) {
        const MAX_DISTANCE: f64 = 150.0;
        if !self.has_column {
            return;
        }
        let (column, font_size) = (layout.column.size.x, layout.font_size);
        let free = layout.view.size.x - width;
        let distance = (free - column).min(MAX_DISTANCE);
        layout.view.center.x = -(column + distance) / 2.0;

        let count = f64::from(self.clients.len().max(1));
        let most = layout.view.size.y / count;
        let mut styles = [ClientStyle::Figure, ClientStyle::Words, ClientStyle::Name].into_iter();
        let Some(style) = styles.find(|style| style.height(font_size) + GAP <= most) else {
            return;
        };
        let leftmost =
            layout.positions().iter().fold(ORIGIN, |best, at| if at.x < best.x - 1.0 { *at } else { best });
        let height = style.height(font_size);
        let below_face = if style == ClientStyle::Figure { height / 2.0 - style.face() } else { 0.0 };
        // The clients are placed level with the leftmost server, but never below the middle of the picture. That limit matters in a ring of
        // three, where the leftmost server is in the bottom corner.
        let level = if layout.shape == Shape::Row { 0.0 } else { leftmost.y.min(layout.view.center.y) };
        let center = vector(-(width + column) / 2.0 - distance, level + below_face);
        let size = vector(column, count * most.min(height + font_size));
        layout.column = Rect::new(center, size).moved_into(layout.view);
        (layout.clients, layout.client_style) = (self.clients, style);
    }
}

/// Spreads points evenly on a circle of radius 1, and returns their bounding box. A single point stays at the center.
pub(super) fn unit_ring(points: &mut [Vector]) -> Rect {
    if points.len() < 2 {
        return Rect::new(ORIGIN, ORIGIN);
    }
    let (turn, mut next, mut max) = (TURNS[points.len() - 1], vector(0.0, -1.0), ORIGIN);
    for point in points {
        *point = next;
        max = vector(max.x.max(next.x.abs()), max.y.max(next.y));
        next = next.rotated(turn);
    }
    Rect::new(vector(0.0, (max.y - 1.0) / 2.0), vector(2.0 * max.x, max.y + 1.0))
}

/// The width and the height that a server needs in a row.
fn seat_in_row() -> f64 {
    2.0 * (Shape::Row.shore() + GAP)
}

/// The radius, in pixels, of a server whose slot in a row is `pixels` wide.
fn radius_in_row(pixels: f64) -> f64 {
    pixels * BODY / seat_in_row()
}

#[cfg(test)]
mod tests;
