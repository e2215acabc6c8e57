//! The place of a server's menu.

use super::State;
use super::inputs::StageInputs;
use super::picture::ring;
use super::ring::PLATE;
use crate::features::prelude::*;
use crate::ui::point::px;

/// The width of a menu in pixels, as in the style sheet.
const WIDTH: f64 = 232.0;
/// The height of one that is a single row, as in free play. That stands above its server, or else below it.
const ROW: f64 = 48.0;

/// The style that puts a menu beside a server, towards the middle. It stays within the picture, so it covers neither the logs
/// nor the main button. Without room at either side, it goes to the other half of the picture.
pub(crate) fn beside_server(cx: &FeatureContext<State>, server: ServerId) -> Option<String> {
    let Some((width, height)) = cx.state.size.map(|(width, height)| (f64::from(width), f64::from(height)))
    else {
        return None;
    };
    let ring = ring(StageInputs::of(cx));
    let ([left, top, whole_width, whole_height], at) = (ring.view_box(), ring.position(server));
    let scale = (width / whole_width).min(height / whole_height);
    let (x, y) = (
        width / 2.0 + (at.x - left - whole_width / 2.0) * scale,
        0.5 + (at.y - top - whole_height / 2.0) * scale / height.max(1.0),
    );
    let left = if at.x < 1.0 { x + PLATE * scale } else { x - PLATE * scale - WIDTH };
    let within = left.min(width - WIDTH).max(0.0);
    let above = y * height - PLATE * scale - ROW;
    let row = [
        (x - WIDTH / 2.0).min(width - WIDTH).max(0.0),
        if 0.0 <= above { above } else { y * height + PLATE * scale },
    ];
    let y = if within == left { y } else { 1.0 - y.round() };
    Some(format!(
        "--x:{}px;--y:{}%;--row-x:{}px;--row-y:{}px",
        px(within),
        px(100.0 * y),
        px(row[0]),
        px(row[1])
    ))
}
