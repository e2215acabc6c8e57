//! Positions a server's menu next to the server.

use crate::features::prelude::*;
use crate::features::stage::geometry::{Layout, Shape, Space};
use crate::features::stage::inputs::StageInputs;
use crate::features::stage::{State, picture};
use crate::ui::point::{Rect, Vector, px, vector};

/// The size of a menu in pixels, as in the style sheet.
const MENU_PX: Vector = vector(264.0, 48.0);

/// The inline style that positions the top left corner of a server's menu, or `None` if there is no room next to the server.
pub(crate) fn beside_server(cx: &FeatureContext<State>, server: ServerId) -> Option<String> {
    let (width, height) = cx.state.measured?;
    let layout = picture::layout(StageInputs::of(cx));
    // If the servers are arranged in a column, their logs are next to them, and the menu would cover the logs.
    if layout.shape == Shape::Column {
        return None;
    }
    let corner = place(layout, MENU_PX, vector(width.into(), height.into()), server)?.min();
    Some(format!("--x:{}px;--y:{}px", px(corner.x), px(corner.y)))
}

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

/// The area for a server's menu, in pixels. The area is within the picture, covers no server, and preferably faces away from the cluster.
fn place(mut layout: Layout, size: Vector, pixels: Vector, server: ServerId) -> Option<Rect> {
    // The layout may have been prerendered for another size. The browser then scales and centers the picture, so do the same here.
    let scale = (pixels.x / layout.view.size.x).min(pixels.y / layout.view.size.y);
    layout.view.size = pixels / scale;
    let mut space = Space::without_clients(layout);
    let shore = layout.shape.shore();
    let spares_halos = |area: Rect| layout.positions().iter().all(|at| shore - 1.0 <= area.distance(*at));
    let places = space.around(server, size / scale, shore - layout.shape.clearance(), &spares_halos);
    Some(Rect::new((space.place(&places)? - layout.view.min()) * scale, size))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::stage::geometry::Needs;

    #[test]
    fn a_menu_is_inside_the_picture_and_covers_no_server() {
        let mut placed = 0;
        for pixels in
            [vector(346.0, 140.0), vector(378.0, 330.0), vector(700.0, 400.0), vector(1000.0, 760.0)]
        {
            for layout in (1..=9).map(|servers| Needs::of(ServerSet::first(servers)).fit(pixels)) {
                let scale = pixels.x / layout.view.size.x;
                let radius = layout.shape.radii().body * scale;
                for menu in layout.servers.iter().filter_map(|server| place(layout, MENU_PX, pixels, server))
                {
                    assert!(Rect::new(pixels / 2.0, pixels).contains(menu), "{menu} in {pixels}");
                    assert!(
                        layout
                            .positions()
                            .iter()
                            .all(|at| radius < menu.distance((*at - layout.view.min()) * scale))
                    );
                    placed += 1;
                }
            }
        }
        assert!(60 < placed, "{placed}");
    }

    #[test]
    fn each_of_five_servers_has_room_for_its_menu_on_a_laptop_and_none_in_a_low_row() {
        for (pixels, expected) in [(vector(700.0, 440.0), 5), (vector(346.0, 90.0), 0)] {
            let layout = Needs::of(ServerSet::first(5)).fit(pixels);
            assert_eq!(
                layout.servers.iter().filter_map(|server| place(layout, MENU_PX, pixels, server)).count(),
                expected
            );
        }
    }
}
