//! The layout for the ticket shop lessons. Each server has a disk next to it. The buyers and their tickets are arranged around the seat
//! that is for sale.
//!
//! Lengths are in the shop's own unit, which is about the height of a letter.

use super::clients::{ClientPlace, ClientStyle, Shop};
use super::fit::{Needs, unit_ring};
use super::layout::{Layout, Shape};
use crate::features::prelude::*;
use crate::ui::point::{ORIGIN, Rect, Vector, vector};

const DISK: Vector = vector(6.0, 4.5);
pub(crate) const TICKET: Vector = vector(6.0, 2.6);
pub(crate) const SEAT: Vector = vector(6.0, 6.8);
/// The space to leave for the arrow between a client's ticket and the seat that is for sale.
const ARROW: f64 = 2.0;
/// The gap between a server and its disk.
const CABLE: f64 = 0.9;
/// The size of the ticket shop's unit of length on a laptop, in SVG units. In a small picture, the unit grows with the font size.
const MIN_UNIT: f64 = 15.5;

/// In the ticket shop lessons, the clients compete to buy one seat. This enum says how the clients are arranged around that seat.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Form {
    /// The clients are above and below the seat, and each client is beside their ticket.
    Wide,
    /// The clients are above and below the seat, in one vertical line with their tickets.
    Narrow,
    /// The clients are to the left and right of the seat, in a strip below the servers.
    Strip,
}

/// Where the disks are drawn for the servers in the lower half of the ring.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Disks {
    None,
    Below,
    Beside,
}

impl Form {
    /// Lays out the ticket shop so that the seat for sale is at the origin. Also returns the shop's bounding box.
    fn shop(self, unit: f64, em: f64, buyers: u32) -> (Shop, Rect) {
        let seat_unit = if self == Form::Strip { 0.64 * unit } else { unit };
        let seat = SEAT * seat_unit;
        let buyer = |side: f64| {
            let (towards, radius) = match self {
                Form::Wide => (vector(0.0, side), 1.95 * unit),
                Form::Narrow => (vector(0.0, side), 1.55 * unit),
                Form::Strip => (vector(side, 0.0), 1.35 * unit),
            };
            let apart = (seat + TICKET * unit) / 2.0 + vector(0.75, 1.0) * (ARROW * unit);
            let mut ticket = vector(towards.x * apart.x, towards.y * apart.y);
            let aside = TICKET * (unit / 2.0) + vector(radius, radius) + vector(0.4, 0.25) * unit;
            let face = match self {
                Form::Wide => ticket - vector(aside.x, 0.0),
                Form::Narrow => ticket + towards * aside.y,
                Form::Strip => {
                    ticket.y -= 0.6 * em;
                    ticket + towards * aside.x
                }
            };
            let name =
                face + vector(0.0, (radius + 0.8 * em) * if self == Form::Narrow { side } else { 1.0 });
            let (status, words) = match self {
                Form::Wide => (
                    name + vector(0.0, 1.3 * em),
                    Rect::new(name + vector(0.0, 0.65 * em), vector(7.0, 2.6) * em),
                ),
                Form::Narrow => (ticket, Rect::new(name, vector(TICKET.x * unit, 1.3 * em))),
                Form::Strip => (ticket, Rect::new(name, vector(3.2, 1.3) * em)),
            };
            let portrait = Rect::new(face, vector(radius, radius) * 2.0);
            let area = portrait.joined(words).joined(Rect::new(ticket, TICKET * unit));
            (ticket, ClientPlace { area, face, radius, words, name, status })
        };
        let [first, second] = [-1.0, 1.0].map(buyer);
        let areas = [first.1.area, second.1.area].into_iter().take(buyers as usize);
        let shop = Shop {
            seat: ORIGIN,
            tickets: [first.0, second.0],
            buyers: [first.1, second.1],
            unit,
            seat_unit,
            disk_unit: 0.0,
            is_tight: self != Form::Wide,
            has_disks_below: false,
        };
        (shop, areas.fold(Rect::new(ORIGIN, seat), Rect::joined))
    }
}

impl Shop {
    fn moved(mut self, by: Vector) -> Shop {
        self.seat = self.seat + by;
        self.tickets = self.tickets.map(|ticket| ticket + by);
        for buyer in &mut self.buyers {
            let ClientPlace { area, face, words, name, status, .. } = buyer;
            for point in [&mut area.center, face, &mut words.center, name, status] {
                *point = *point + by;
            }
        }
        self
    }

    /// The offset from a server's center to the center of its disk. `server` is the server's position, relative to the center of the ring
    /// of servers. The disk is placed outside the ring, where it doesn't block the path between the server and the clients.
    fn offset_of_disk(&self, server: Vector) -> Vector {
        let apart = (DISK / 2.0 + vector(CABLE, CABLE)) * self.disk_unit
            + vector(1.0, 1.0) * Shape::Ring.radii().body;
        if self.has_disks_below && server.y >= 0.0 {
            vector(0.0, apart.y)
        } else {
            vector(if server.x > 0.01 { apart.x } else { -apart.x }, 0.0)
        }
    }

    pub(crate) fn disk(&self, server: ServerId, layout: &Layout) -> Rect {
        let position = layout.position(server);
        Rect::new(position + self.offset_of_disk(position), DISK * self.disk_unit)
    }
}

impl Layout {
    /// In the layout that stacks the servers in a column, replaces the strip of clients below the servers with the ticket shop.
    pub(crate) fn with_shop_in_strip(self) -> Layout {
        let (shop, bounds) = Form::Strip.shop(self.font_size, self.font_size, self.clients.len());
        let shop = shop.moved(self.column.center - bounds.center);
        let column = Rect::new(self.column.center, bounds.size);
        Layout { client_style: ClientStyle::Shop(shop), column, ..self }
    }
}

impl Needs {
    /// The largest layout that has both a ring of servers and the ticket shop, or `None` if the picture is too small.
    pub(crate) fn with_shop(self, pixels: Vector, has_disks: bool) -> Option<Layout> {
        /// If the picture is larger than `FULL_SIZE_PX`, it is laid out at that size and then scaled up together with its text. A single
        /// server has no ring to fill the space, so it uses the smaller `FULL_SIZE_OF_ONE_PX`.
        const FULL_SIZE_PX: Vector = vector(760.0, 480.0);
        const FULL_SIZE_OF_ONE_PX: Vector = vector(460.0, 340.0);
        let full = if self.servers.len() == 1 { FULL_SIZE_OF_ONE_PX } else { FULL_SIZE_PX };
        let zoom = (pixels.x / full.x).min(pixels.y / full.y).max(self.min_zoom);
        let pixels = vector(pixels.x.max(1.0), pixels.y.max(1.0)) / zoom;
        // The arrangements to try, each with the smallest and the largest server radius in pixels.
        let attempts = [
            (Form::Wide, 31, 41),
            (Form::Narrow, 26, 36),
            (Form::Wide, 22, 30),
            (Form::Strip, 19, 30),
            (Form::Wide, 19, 21),
        ];
        let is_high = self.servers.len() <= 3 && pixels.x < 2.0 * pixels.y;
        attempts.into_iter().find_map(|(form, min, max)| {
            let disks = match form {
                _ if !has_disks => Disks::None,
                Form::Wide | Form::Narrow if is_high => Disks::Below,
                _ => Disks::Beside,
            };
            (min..=max).rev().find_map(|radius_px| self.ring_with(form, disks, pixels, f64::from(radius_px)))
        })
    }

    fn ring_with(self, form: Form, disks: Disks, pixels: Vector, radius_px: f64) -> Option<Layout> {
        const MAX_RADIUS: f64 = 215.0;
        const MAX_STRETCH: f64 = 1.9;
        const MIN_DISTANCE: f64 = 150.0;
        let count = self.servers.len() as usize;
        let mut layout = self.scaled(Shape::Ring, pixels, radius_px);
        let em = layout.font_size;
        let unit = if form == Form::Strip { em } else { em.max(MIN_UNIT) };
        let (mut shop, shop_bounds) = form.shop(unit, em, self.clients.len());
        shop.disk_unit = if disks == Disks::None { 0.0 } else { unit * if count == 1 { 1.35 } else { 1.0 } };
        shop.has_disks_below = disks == Disks::Below;

        // The ring runs through the servers' centers, so the cluster is larger than the ring: the servers and their disks stick out.
        let centers = &mut layout.centers[..count];
        let ring = unit_ring(centers);
        let reach = 2.0 * Shape::Ring.shore();
        let extent = |centers: &[Vector], radius: Vector| {
            let with_disk = |center: &Vector| {
                let at = vector(center.x * radius.x, center.y * radius.y);
                let server = Rect::new(at, vector(reach, reach));
                server.joined(Rect::new(at + shop.offset_of_disk(*center), DISK * shop.disk_unit))
            };
            centers.iter().map(with_disk).reduce(Rect::joined).unwrap_or(ring)
        };
        let margin = vector(1.4, 0.8) * em;
        let beside = if form == Form::Strip {
            vector(0.0, shop_bounds.size.y)
        } else {
            vector(shop_bounds.size.x, 0.0)
        };
        let room = layout.view.size - margin - beside;
        let large = vector(MAX_RADIUS, MAX_RADIUS);
        let spare = room - extent(centers, large).size;
        // A ring of one or two servers has a width of 0. `min` discards the infinity or NaN that results from dividing by that width.
        let most = vector(
            (MAX_RADIUS + spare.x / ring.size.x).min(MAX_RADIUS),
            (MAX_RADIUS + spare.y / ring.size.y).min(MAX_RADIUS),
        );
        let radius = vector(most.x.min(most.y * MAX_STRETCH), most.y.min(most.x * MAX_STRETCH));
        let cluster = extent(centers, if count == 1 { ORIGIN } else { radius });
        for center in centers.iter_mut() {
            *center = if count == 1 { ORIGIN } else { vector(center.x * radius.x, center.y * radius.y) };
        }
        let are_apart = centers.windows(2).all(|pair| MIN_DISTANCE <= pair[0].distance(pair[1]));
        let is_within = |size: Vector, room: Vector| size.x <= room.x + 1.0 && size.y <= room.y + 1.0;
        if !are_apart
            || !is_within(cluster.size, room)
            || !is_within(shop_bounds.size, layout.view.size - margin)
            || radius.y < 0.0 && count > 1
        {
            return None;
        }

        let apart = (cluster.size + shop_bounds.size) / 2.0;
        let offset = match form {
            Form::Strip => vector(0.0, apart.y + ((room.y - cluster.size.y) / 2.0).min(2.0 * em)),
            _ => vector(apart.x + ((room.x - cluster.size.x) / 2.0).min(9.0 * em), 0.0),
        };
        layout.column = Rect::new(cluster.center + offset, shop_bounds.size);
        layout.view.center = cluster.joined(layout.column).center;
        layout.clients = self.clients;
        layout.client_style = ClientStyle::Shop(shop.moved(layout.column.center - shop_bounds.center));
        Some(layout)
    }
}
