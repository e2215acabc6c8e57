//! The lines that show where messages go.

use super::flights::Placement;
use super::trajectory::Trajectory;
use crate::features::prelude::*;
use crate::text::thousandths;
use crate::ui::moving;
use crate::ui::point::px;

/// The link of a message: solid behind it, and dotted ahead. `class` has the term of an entry.
pub(super) fn trail((placement, class): &(Placement, Classes)) -> Html {
    let line = format!("M0 0H{}", px(placement.way.length()));
    let behind = |part: u64| format!("scale({},1)", thousandths(part as f64 / 1_000.0));
    html! {
        <g class={classes!("trail", class.clone())} transform={placement.way.transform()}>
            <path class="rest" d={line.clone()} />
            { moving(0, behind(placement.behind), placement.movement(behind), html! { <path d={line} /> }) }
        </g>
    }
}

/// A straight arrow.
pub(super) fn arrow(class: &'static str, way: Trajectory) -> Html {
    let length = px(way.length());
    html! {
        <g class={classes!("trail", class)} transform={way.transform()}>
            <path class="rest" d={format!("M0 0H{length}")} />
            <path d={format!("M{length} 0m-9 -5.5l9 5.5l-9 5.5")} />
        </g>
    }
}
