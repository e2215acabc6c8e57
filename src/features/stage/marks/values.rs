//! Shows each server's value for a key, in large text next to the server.

use player::argument::{Value, Values};

use crate::features::prelude::*;
use crate::features::stage::geometry::{Plate, Space, Trajectory};
use crate::ui::point::{Rect, Vector, px, translate, vector};

/// The font sizes that are tried, as multiples of the usual font size.
const SIZES: [f64; 3] = [1.75, 1.35, 1.0];
/// The gap between a server and its value.
const CABLE: f64 = 12.0;

/// Draws each server's value. Returns two layers: the lines that connect the values to their servers, and the values themselves. All values
/// use the largest font size at which every value fits.
pub(super) fn draw(values: &Values, space: &mut Space, player: &Player) -> (Html, Html) {
    // While a lesson is presented to a class and a question is waiting for an answer, use only the smallest font size, so that the values
    // aren't larger than the question's text.
    let sizes = if player.shows.to_class && player.waits_for_answer() { &SIZES[2..] } else { &SIZES[..] };
    let attempts = sizes.iter().map(|size| (*size, false)).chain([(1.0, true)]);
    let mut best = None;
    for (size, is_short) in attempts {
        let font_size = size * space.layout.font_size;
        let mut room = space.clone();
        let placed: Vec<_> =
            values.all.iter().filter_map(|value| place(value, is_short, font_size, &mut room)).collect();
        let is_complete = placed.len() == values.all.len();
        best = Some((font_size, placed, room));
        if is_complete {
            break;
        }
    }
    let Some((font_size, placed, room)) = best else { return Default::default() };
    *space = room;
    let named = |server| values.named.contains(server).then_some("named");
    let cable = |(server, _, at): &(ServerId, Plate, Vector)| {
        let way = Trajectory::between(space.layout.position(*server), *at, 0.0);
        html! { <path class={classes!("of-value", named(*server))} d={way.path()} /> }
    };
    let plate = |(server, plate, at): &(ServerId, Plate, Vector)| {
        html! { <g class={classes!("plate", "large-value", named(*server))} transform={translate(*at)}>{ plate.draw() }</g> }
    };
    (
        html! { <g>{ for placed.iter().map(cable) }</g> },
        html! { <g font-size={px(font_size)}>{ for placed.iter().map(plate) }</g> },
    )
}

fn place(
    value: &Value,
    is_short: bool,
    font_size: f64,
    space: &mut Space,
) -> Option<(ServerId, Plate, Vector)> {
    let layout = space.layout;
    let words = if is_short { &value.short } else { &value.words };
    let plate = Plate::sized(words, font_size);
    let center = layout.position(value.server);
    // Place the value on the outer side of the ring of servers. The top server has no outer side on the left or right, so use the side that
    // faces away from the clients.
    let outward = if center.x.abs() > 1.0 { center.x } else { -layout.column.center.x };
    let side = if outward > 0.0 { 1.0 } else { -1.0 };
    let aside = vector(side * (layout.shape.clearance() + CABLE + plate.size.x / 2.0), 0.0);
    let level = layout.shape.is_ring().then(|| Rect::new(center + aside, plate.size));
    let at = space.place(level.as_slice()).or_else(|| space.beside(value.server, plate.size))?;
    Some((value.server, plate, at))
}
