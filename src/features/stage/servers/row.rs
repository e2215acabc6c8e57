//! Tells the layout where the servers are while they stand in a row.

use crate::features::prelude::*;
use crate::features::stage::geometry::Shape;
use crate::features::stage::inputs::StageInputs;
use crate::features::stage::{State, picture};

/// How far each server is from the left edge, in pixels, if the servers stand in a row.
pub(crate) fn places_in_row(cx: &FeatureContext<State>) -> Option<Vec<(ServerId, i32)>> {
    let (width, height) = cx.state.measured?;
    let layout = Some(picture::layout(StageInputs::of(cx))).filter(|layout| layout.shape == Shape::Row)?;
    let view = layout.view;
    let width = f64::from(width);
    let scale = (width / view.size.x).min(f64::from(height) / view.size.y);
    let left = |server| (layout.position(server).x - view.min().x - view.size.x / 2.0) * scale + width / 2.0;
    Some(layout.servers.iter().map(|server| (server, left(server) as i32)).collect())
}
