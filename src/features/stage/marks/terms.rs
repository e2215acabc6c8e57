//! A comparison of the current terms of two servers. It is drawn next to the link between the servers, with a line to each server.

use player::argument::{Comparison, Side};

use crate::features::prelude::*;
use crate::features::shared::classes::term_class;
use crate::features::stage::geometry::{BASELINE, Plate, Shape, Space, Trajectory};
use crate::ui::point::{Rect, Vector, px, translate, vector};

/// `SIGN` is the width of the comparison operator. `DISTANCES` are the distances from the link at which the comparison may be placed. Both
/// are in em.
const SIGN: f64 = 1.9;
const DISTANCES: [f64; 3] = [1.5, 3.0, 4.5];
/// The font size of the comparison operator, in em. In *Present*, a larger operator would be bigger than the question.
const SIGN_FONT: f64 = 1.5;

/// Draws a comparison of two servers' terms as two layers. The first layer has the lines to the servers. The second layer has the two terms
/// with the operator between them. Returns `None` if the comparison is between log entries, or doesn't fit.
pub(super) fn draw(comparison: &Comparison, space: &mut Space) -> Option<(Html, Html)> {
    let layout = space.layout;
    let em = layout.font_size;
    let [first, second] = &comparison.sides;
    if first.index.is_some() {
        return None;
    }
    let is_reversed = layout.position(second.server).x < layout.position(first.server).x;
    let sides = if is_reversed { [second, first] } else { [first, second] };
    let plates = sides.map(|side| Plate::line(format!("{} {}", side.server, side.words), layout));
    let row = vector(plates[0].size.x + SIGN * em + plates[1].size.x, plates[0].size.y);
    let label = comparison
        .label
        .as_ref()
        .filter(|_| !layout.is_phone && layout.shape != Shape::Column)
        .map(|words| Plate::line(words, layout));
    let below = label.as_ref().map_or(vector(0.0, 0.0), |label| label.size);
    let size = vector(row.x.max(below.x), row.y + below.y);
    let center = space.place(&places(sides, size, space))? - vector(0.0, below.y / 2.0);
    let centers = [
        center - vector((row.x - plates[0].size.x) / 2.0, 0.0),
        center + vector((row.x - plates[1].size.x) / 2.0, 0.0),
    ];
    let line = |index: usize| {
        let way = Trajectory::between(layout.position(sides[index].server), centers[index], 0.0);
        html! { <path class="of-value named" d={way.path()} /> }
    };
    let term = |index: usize| {
        let class = classes!("plate", "compared", term_class(sides[index].term));
        html! { <g {class} transform={translate(centers[index])}>{ plates[index].draw() }</g> }
    };
    let sign = centers[0] + vector((plates[0].size.x + SIGN * em) / 2.0, SIGN_FONT * BASELINE * em);
    // In the column layout, omit the lines to the servers, because they would cross the logs. Each term's label names its server anyway.
    let lines = if layout.shape == Shape::Column { 0..0 } else { 0..2 };
    let drawing = html! {
        <g>
            { term(0) }{ term(1) }
            <text class="relation" x={px(sign.x)} y={px(sign.y)} font-size={px(SIGN_FONT * em)}>{ comparison.relation.sign(is_reversed) }</text>
            { label.map(|label| label.label("notes", center + vector(0.0, row.y))) }
        </g>
    };
    Some((html! { <g>{ for lines.map(line) }</g> }, drawing))
}

fn places(sides: [&Side; 2], size: Vector, space: &Space) -> Vec<Rect> {
    let layout = space.layout;
    let [one, other] = sides.map(|side| layout.position(side.server));
    if layout.shape == Shape::Column {
        let downward = if one.y < other.y { 1.0 } else { -1.0 };
        let gaps = [(0, downward), (1, -downward), (0, -downward), (1, downward)];
        let in_gaps =
            gaps.into_iter().flat_map(|(index, side)| layout.places_in_gap(sides[index].server, side, size));
        return in_gaps.chain(layout.places_below_rows(size)).collect();
    }
    let middle = one.towards(other, 0.5);
    let across = (other - one).turned();
    let outward = if across.dot(middle) < 0.0 { across * -1.0 } else { across };
    let reach = ((outward.x * size.x).abs() + (outward.y * size.y).abs()) / 2.0;
    let at = |side: f64, distance: f64| {
        Rect::new(middle + outward * (side * (reach + distance * layout.font_size)), size)
            .moved_into(layout.view.inflated(-1.0))
    };
    let beside_link = [1.0, -1.0].into_iter().flat_map(|side| DISTANCES.map(|distance| at(side, distance)));
    let beside_servers =
        sides.iter().flat_map(|side| space.around(side.server, size, Space::BESIDE, &|_| true));
    beside_link.chain([Rect::new(middle, size)]).chain(beside_servers).collect()
}
