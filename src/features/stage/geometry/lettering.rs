//! The dimensions of a plate, the box on which a label's text is drawn.

use crate::ui::point::{Vector, vector};

/// The height of one line of a label's text, in em.
const LINE_HEIGHT: f64 = 1.2;
/// The padding between a plate's text and its edge.
pub(super) const PADDING: Vector = vector(8.0, 5.0);

pub(super) fn plate_height(font_size: f64) -> f64 {
    LINE_HEIGHT * font_size + 2.0 * PADDING.y
}
