//! The positions of the clients: in a column beside the servers, in a strip below them, or, in the ticket shop lessons, around the seat
//! that is for sale.

use raft::ClientId;
use sim::{Client, World};

use super::lettering::plate_height;
use crate::ui::point::{Rect, Vector, vector};

/// The radius of a client's portrait in a column.
const FACE: f64 = 29.0;
/// The height of a client's name and status, in em.
const CLIENT_WORDS: f64 = 2.9;

/// The client whose portrait represents `client` in the picture. Most clients have their own portrait. Clients that send a request only
/// once, without retrying, all share the portrait of the visitor's client.
pub(crate) fn figure_of(client: ClientId) -> ClientId {
    if Client::is_one_shot(client) { World::VISITOR } else { client }
}

/// A set of clients, with one bit per client ID.
#[derive(Clone, Copy, PartialEq, Default, Debug)]
pub(crate) struct ClientSet(u16);

impl ClientSet {
    pub(crate) fn insert(&mut self, client: ClientId) {
        self.0 |= 1_u16.checked_shl(figure_of(client).0).unwrap_or(0);
    }

    pub(crate) fn len(self) -> u32 {
        self.0.count_ones()
    }

    pub(crate) fn iter(self) -> impl Iterator<Item = ClientId> {
        (0..u16::BITS).filter(move |number| self.0 & 1 << number != 0).map(ClientId)
    }
}

/// How much detail each client is drawn with. If the clients form a column, the style depends on the height that is available per client.
#[derive(Clone, Copy, PartialEq, Debug)]
#[expect(clippy::large_enum_variant, reason = "a layout has one style, and is `Copy`")]
pub(crate) enum ClientStyle {
    /// A portrait, with the name and the status below it.
    Figure,
    /// The client's name and status, without a portrait.
    Words,
    /// Only the name.
    Name,
    /// The clients stand side by side, each with the name and the status beside a small portrait.
    Strip,
    /// The layout of the lessons about a ticket shop, in which the clients are drawn as customers who want to buy the same seat.
    Shop(Shop),
}

impl ClientStyle {
    /// The height of a client in a column.
    pub(super) fn height(self, font_size: f64) -> f64 {
        match self {
            ClientStyle::Name => plate_height(font_size),
            _ => 2.0 * self.face() + CLIENT_WORDS * font_size,
        }
    }

    /// The radius of a portrait in a column.
    pub(super) fn face(self) -> f64 {
        if self == ClientStyle::Figure { FACE } else { 0.0 }
    }
}

/// The positions of a client's portrait, name and status.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct ClientPlace {
    /// The client's bounding box.
    pub(crate) area: Rect,
    /// The center of the portrait. Without a portrait, this is the top of the text.
    pub(crate) face: Vector,
    /// The radius of the portrait, or 0 if there is no portrait.
    pub(crate) radius: f64,
    /// The area for the client's name and status.
    pub(crate) words: Rect,
    /// The center of the client's name. `status` is the center of the status text.
    pub(crate) name: Vector,
    pub(crate) status: Vector,
}

/// The layout for the lessons about a ticket shop, in which two clients (`buyers`) want to buy the same seat. Holds the positions of the
/// clients, their tickets and the seat. `shop.rs` computes these positions.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Shop {
    pub(crate) seat: Vector,
    pub(crate) tickets: [Vector; 2],
    pub(super) buyers: [ClientPlace; 2],
    /// The scale factor for drawing the tickets. Likewise, `seat_unit` is the scale factor for the seat, and `disk_unit` is the one for the
    /// servers' disks. `disk_unit` is 0 if no disks are drawn.
    pub(crate) unit: f64,
    pub(crate) seat_unit: f64,
    pub(crate) disk_unit: f64,
    /// Whether space is so tight that a client's status text and the client's ticket share one position. Only one of the two can then be
    /// shown.
    pub(crate) is_tight: bool,
    /// Whether the servers in the lower half of the ring have their disks below them instead of beside them.
    pub(super) has_disks_below: bool,
}

impl ClientStyle {
    /// Lays out one of the `count` clients in the area `shared`. `rank` is the client's index, from 0, and `em` is the font size.
    pub(super) fn place(self, rank: usize, count: u32, shared: Rect, em: f64) -> ClientPlace {
        let each = shared.size / f64::from(count.max(1));
        let corner = shared.min() + each * rank as f64;
        match self {
            ClientStyle::Shop(shop) => shop.buyers[rank.min(1)],
            ClientStyle::Strip => {
                let radius = 1.15 * em;
                let face = vector(corner.x + radius, shared.center.y);
                let width = (each.x - 2.0 * radius).min(7.5 * em);
                let words = Rect::new(face + vector(radius + width / 2.0, 0.0), vector(width, 2.4 * em));
                let area =
                    Rect::new(words.center - vector(radius, 0.0), words.size + vector(2.0 * radius, 0.0));
                let line = vector(0.0, 0.62 * em);
                ClientPlace {
                    area,
                    face,
                    radius,
                    words,
                    name: words.center - line,
                    status: words.center + line,
                }
            }
            style => {
                let size = vector(shared.size.x, style.height(em));
                let area = Rect::new(vector(shared.center.x, corner.y + each.y / 2.0), size);
                let radius = style.face();
                let face = vector(area.center.x, area.min().y + radius);
                let words = Rect::new(area.center + vector(0.0, radius), size - vector(0.0, 2.0 * radius));
                let below = |lines: f64| face + vector(0.0, radius + lines * em);
                ClientPlace { area, face, radius, words, name: below(0.75), status: below(2.15) }
            }
        }
    }
}
