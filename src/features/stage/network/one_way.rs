//! Draws a link that is cut in one direction. The working direction is an arrow. The cut direction is a short line that runs beside the
//! arrow and ends in a cross.

use crate::features::prelude::*;
use crate::features::stage::geometry::{Shape, Space};
use crate::features::stage::messages::arrow::arrow;
use crate::ui::point::{Rect, Vector, vector};

/// Half the width of the cross.
const ARM: f64 = 6.0;

/// Draws a link whose direction from `from` to `to` is cut.
pub(super) fn draw(from: ServerId, to: ServerId, space: &mut Space) -> Html {
    let [start, end] = stub(from, to, space);
    space.reserve(Rect::new(end, vector(ARM, ARM) * 2.0));
    let cross =
        [vector(ARM, ARM), vector(ARM, -ARM)].map(|arm| format!("M{}L{}", end - arm, end + arm)).concat();
    html! {
        <>
            { arrow(Some("works"), space.layout.lane(to, from)) }
            <g class="trail no one-way"><path class="rest" d={format!("M{start}L{end}")} /><path d={cross} /></g>
        </>
    }
}

/// The two ends of the short line from the sender to the cross.
fn stub(from: ServerId, to: ServerId, space: &Space) -> [Vector; 2] {
    /// These two constants apply if the servers form a ring. `LENGTH` is the length of the short line, in thousandths of the link's length.
    /// `ASIDE` is the line's sideways distance from the link.
    const LENGTH: u64 = 400;
    const ASIDE: f64 = 12.0;
    /// The offset from the sender to the cross, if the servers form a row or a column. In those layouts, both directions of a link share
    /// one arc, so the cross goes in the notch between two servers.
    const NOTCH: Vector = vector(48.0, -37.0);
    let layout = space.layout;
    if layout.shape == Shape::Row {
        let sender = layout.position(from);
        return [sender, sender + vector(NOTCH.x.copysign(layout.position(to).x - sender.x), NOTCH.y)];
    }
    if layout.shape == Shape::Column {
        let sender = layout.position(from);
        return [sender, sender + vector(NOTCH.y, NOTCH.x.copysign(layout.position(to).y - sender.y))];
    }
    let way = layout.link(from, to).shifted(ASIDE);
    [way.start, way.at(space.along(way, vector(ARM, ARM) * 2.0, LENGTH).unwrap_or(LENGTH))]
}
