//! The layout for a lesson on a small screen or in a small embed: one row per server, with the server to the left of its own log.
//!
//! The logs are a separate table underneath the picture. `www/styles/panels/planned.css` uses the same lengths as this file, so that the
//! table's rows line up with the servers.

use super::clients::ClientStyle;
use super::fit::Needs;
use super::layout::{BODY, Layout, Shape};
use crate::features::prelude::*;
use crate::ui::point::{Rect, Vector, px, vector};

/// `HEAD_PX` is the space above the first row, for the log indexes. `TAIL_PX` is the space below the last row, for markers such as
/// commitIndex. Both are in pixels.
const HEAD_PX: f64 = 16.0;
const TAIL_PX: f64 = 12.0;
/// `SERVERS_PX` is the distance from the left edge to the centers of the servers. `CELLS_PX` is the distance from the left edge to the
/// first cell of each log.
const SERVERS_PX: f64 = 55.0;
const CELLS_PX: f64 = 88.0;
const MAX_RADIUS_PX: f64 = 27.0;
/// The vertical gap between two logs. The gap is high enough for a label.
const GAP_PX: f64 = 26.0;
const MIN_LABEL_PX: f64 = 15.0;
const CELL_PX: (f64, f64) = (20.0, 44.0);

impl Needs {
    /// Lays out the servers from top to bottom. Below them is a gap, and then a strip for the clients.
    pub(crate) fn rows(self, pixels: Vector, gap_px: f64, strip_px: f64) -> Layout {
        let pitch = (pixels.y - HEAD_PX - TAIL_PX - gap_px - strip_px) / f64::from(self.servers.len().max(1));
        let radius_px = (pitch / 2.0 - 2.0).clamp(1.0, MAX_RADIUS_PX);
        let scale = radius_px / BODY;
        let mut layout = self.scaled(Shape::Column, pixels, radius_px);
        layout.view.center = (pixels / 2.0 - vector(SERVERS_PX, 0.0)) / scale;
        for (row, center) in layout.centers.iter_mut().enumerate() {
            center.y = (HEAD_PX + (row as f64 + 0.5) * pitch) / scale;
        }
        let strip = vector(pixels.x - 2.0 * (SERVERS_PX - MAX_RADIUS_PX), strip_px) / scale;
        layout.column = Rect::new(vector(layout.view.center.x, layout.view.max().y - strip.y / 2.0), strip);
        (layout.clients, layout.client_style) = (self.clients, ClientStyle::Strip);
        layout
    }
}

/// The height in pixels of a picture whose rows are `pitch` pixels apart, not counting the clients and the panel of facts below the rows.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn height_of_rows(servers: u32, pitch: u32) -> u32 {
    (HEAD_PX + TAIL_PX) as u32 + servers * pitch
}

impl Layout {
    /// The number of SVG units per pixel in the column layout.
    fn unit_of_rows(&self) -> f64 {
        -self.view.min().x / SERVERS_PX
    }

    /// The distance between two rows.
    pub(crate) fn pitch(&self) -> f64 {
        self.centers[1].y - self.centers[0].y
    }

    /// The area of a server's log cells, including the empty ones. No label may lie there, because it would look like an entry.
    pub(crate) fn cells(&self, server: ServerId) -> Rect {
        let unit = self.unit_of_rows();
        let left = (CELLS_PX - SERVERS_PX) * unit;
        let width = self.view.max().x - left;
        Rect::new(
            vector(left + width / 2.0, self.position(server).y),
            vector(width, self.pitch() - self.gap()),
        )
    }

    /// The height of the gap between two logs.
    fn gap(&self) -> f64 {
        let unit = self.unit_of_rows();
        self.pitch() - (self.pitch() / unit - GAP_PX).clamp(CELL_PX.0, CELL_PX.1) * unit
    }

    /// The height of the highest label. A label gives up its padding to fit between two logs.
    pub(super) fn max_plate_height(&self) -> f64 {
        let unit = self.unit_of_rows();
        (self.gap() - unit).max(MIN_LABEL_PX * unit)
    }

    /// The strip below a server's log cells. Labels can use this strip unless markers such as commitIndex are drawn there.
    pub(crate) fn below_cells(&self, server: ServerId) -> Rect {
        let cells = self.cells(server);
        Rect::new(cells.center + vector(0.0, self.pitch() / 2.0), vector(cells.size.x, self.gap()))
    }

    /// The area at the bottom of the log table. It begins half a row below the `last` server, and is `height_px` pixels high.
    pub(crate) fn below_rows(&self, last: ServerId, height_px: f64) -> Rect {
        let size = vector(self.view.size.x, height_px * self.unit_of_rows());
        Rect::new(vector(self.view.center.x, self.position(last).y + (self.pitch() + size.y) / 2.0), size)
    }

    /// The possible positions for a label below a server's log (`side` is 1) or above it (`side` is −1), from left to right.
    pub(crate) fn places_in_gap(&self, server: ServerId, side: f64, size: Vector) -> Vec<Rect> {
        const STEPS: u32 = 16;
        const MARGIN: f64 = 8.0;
        let cells = self.cells(server);
        let height = size.y + (self.gap() - size.y).clamp(1.0, MARGIN);
        let first =
            vector(cells.min().x + size.x / 2.0, cells.center.y + side * (cells.size.y + height) / 2.0);
        let step = (cells.size.x - size.x - MARGIN) / f64::from(STEPS);
        (0..=STEPS).map(|index| Rect::new(first + vector(f64::from(index) * step, 0.0), size)).collect()
    }

    /// The possible positions for a label below the last log. There is room even if the rows are too close together for a label.
    pub(crate) fn places_below_rows(&self, size: Vector) -> Vec<Rect> {
        self.servers.iter().last().map(|last| self.places_in_gap(last, 1.0, size)).unwrap_or_default()
    }

    /// The path from the rim of the server at `center` through the gap to its label.
    pub(crate) fn line_to_label(&self, center: Vector, label: Rect) -> String {
        let corner = vector(BODY, label.center.y);
        format!("M{}L{corner}H{}", center + (corner - center).unit() * BODY, px(label.min().x))
    }
}
