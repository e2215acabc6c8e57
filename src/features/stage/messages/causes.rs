//! Draws the highlighted chain of causes: the messages that led to an event, as numbered arrows.

use sim::Endpoint;

use crate::features::prelude::*;
use crate::features::stage::geometry::Layout;
use crate::ui::point::{Vector, draw_arrow, translate};

/// Draws an arrow for each message in the chain that has already arrived.
pub(crate) fn draw_chain(arrows: &[(Endpoint, Endpoint, u32)], layout: Layout) -> Html {
    /// The arrowhead's length, and half its width.
    const HEAD: (f64, f64) = (12.0, 6.0);
    let cause = |&(from, to, number): &(Endpoint, Endpoint, u32)| {
        // When two branches are compared, the picture of the other branch may lack some of the servers.
        if from == to || !layout.has(from) || !layout.has(to) {
            return None;
        }
        let way = layout.way(from, to).lane();
        let mut path = way.path();
        draw_arrow(&mut path, [way.at(990), way.end], Some(HEAD));
        let at = layout.view.inflated(-layout.font_size).nearest(way.at(500));
        Some(html! { <><path d={path} />{ badge(at, number) }</> })
    };
    html! { <g class="chain" aria-hidden="true">{ for arrows.iter().filter_map(cause) }</g> }
}

/// Draws a circle with a number in it. The number is a message's position in the chain of causes.
pub(super) fn badge(at: Vector, number: u32) -> Html {
    html! { <g class="lit" transform={translate(at)}><circle r=".75em" /><text y=".35em">{ number }</text></g> }
}
