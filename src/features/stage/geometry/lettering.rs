//! The room that words need in the picture.

use crate::ui::point::{Vector, vector};

/// The height of a line on a plate, in em.
const LINE_HEIGHT: f64 = 1.2;
/// Between the words of a plate and its edge.
pub(super) const PADDING: Vector = vector(8.0, 5.0);

/// The height of a plate.
pub(super) fn plate_height(font_size: f64) -> f64 {
    LINE_HEIGHT * font_size + 2.0 * PADDING.y
}
