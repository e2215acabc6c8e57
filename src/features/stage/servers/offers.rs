//! Buttons that are drawn inside the picture, including the *Restart* button next to a crashed server.

use crate::features::prelude::*;
use crate::features::server;
use crate::features::stage::geometry::{Layout, Plate, Shape, Space, rectangle};
use crate::features::stage::inputs::{StageInputs, press_handlers};
use crate::ui::point::{Rect, Vector, translate, vector};

/// A button with its position in the picture.
#[derive(Clone, PartialEq)]
pub(crate) struct Offer {
    pub(crate) command: Command,
    pub(crate) class: &'static str,
    /// The button's name for screen readers, which may be longer than its visible text.
    pub(crate) label: String,
    pub(crate) plate: Plate,
    pub(crate) at: Vector,
}

/// The box and text of a button. The box is taller than a label's, if there is room.
pub(crate) fn plate(words: &str, layout: Layout) -> Plate {
    const EXTRA_HEIGHT: f64 = 10.0;
    let mut plate = Plate::line(words, layout);
    if layout.shape == Shape::Ring {
        plate.size.y += EXTRA_HEIGHT;
    }
    plate
}

/// The *Restart* buttons that fit next to their crashed servers. A server's menu has the same action.
pub(crate) fn place(space: &mut Space, inputs: StageInputs<'_>) -> Vec<Offer> {
    let world = inputs.run.world();
    let offer = |host: &Host| {
        let id = host.id();
        let label = tr!("Restart {}", id);
        let [long, short] = [&label, translated("Restart")].map(|words| plate(words, space.layout));
        let mut forms =
            [&long, &short].into_iter().skip(usize::from(long.size.x > space.layout.max_label_width()));
        let outside = forms.find_map(|plate| Some((plate.clone(), space.outside(id, plate.size)?)));
        let (plate, at) = outside.or_else(|| Some((short.clone(), space.beside(id, short.size)?)))?;
        Some(Offer { command: server::Command::RestartOne(id).into(), class: "restart", label, plate, at })
    };
    world
        .hosts()
        .iter()
        .filter(|host| inputs.controls.offers_restart && host.server().is_none())
        .filter_map(offer)
        .collect()
}

/// Enlarges an area so that it is easy to tap with a finger.
pub(crate) fn target(Rect { center, size }: Rect, layout: Layout) -> Rect {
    /// The minimum size of a tap target, in em. At the smallest font size, this is 44 pixels.
    const TARGET: f64 = 3.7;
    let least = TARGET * layout.font_size;
    Rect::new(center, vector(size.x.max(least), size.y.max(least))).moved_into(layout.view)
}

pub(crate) fn draw(
    Offer { command, class, label, plate, at }: &Offer,
    layout: Layout,
    on: &Callback<Command>,
) -> Html {
    let (onclick, onkeydown) = press_handlers(on, command.clone(), false);
    let target = target(Rect::new(*at, plate.size), layout);
    // The button disappears when it is pressed, so name the element that takes over the keyboard focus.
    let heir = match command {
        Command::Server(server::Command::RestartOne(server)) => {
            Some(format!("[data-server='{}']", server.number()))
        }
        _ => None,
    };
    html! {
        <g class={classes!("plate", "action", *class)} role="button" tabindex="0" aria-label={crate::ui::spoken(label)}
            transform={translate(*at)} data-heir={heir} {onclick} {onkeydown}>
            { rectangle("hit", Rect::new(target.center - *at, target.size), 0.0) }
            { plate.draw() }
        </g>
    }
}
