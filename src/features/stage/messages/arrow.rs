//! The arrow of a message that has a label.

use crate::features::prelude::*;
use crate::features::stage::geometry::Trajectory;
use crate::ui::point::draw_arrow;

pub(crate) fn arrow(class: Option<&'static str>, way: Trajectory) -> Html {
    /// The arrowhead's length, and half its width.
    const HEAD: (f64, f64) = (9.0, 5.5);
    let mut path = way.path();
    draw_arrow(&mut path, [way.at(990), way.end], Some(HEAD));
    html! { <path class={classes!("trail", class)} d={path} /> }
}
