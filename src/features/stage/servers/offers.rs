//! The buttons in the picture, and those of them that stand at servers: *Restart*, and the invitation of the start page.

use crate::features::prelude::*;
use crate::features::server;
use crate::features::stage::geometry::{Layout, Plate, Shape, Space, rectangle, translate};
use crate::features::stage::inputs::{StageInputs, press_handlers};
use crate::ui::point::{Rect, Vector, vector};

/// A button that has its place.
#[derive(Clone, PartialEq)]
pub(crate) struct Offer {
    pub(crate) command: Command,
    pub(crate) class: &'static str,
    /// Its name for screen readers, which may be longer than its words.
    pub(crate) label: String,
    pub(crate) plate: Plate,
    pub(crate) at: Vector,
}

/// The plate of a button. It is higher than that of a label, if there is room.
pub(crate) fn plate(words: &str, layout: Layout) -> Plate {
    const EXTRA_HEIGHT: f64 = 10.0;
    let mut plate = Plate::line(words, layout);
    if layout.shape == Shape::Ring {
        plate.size.y += EXTRA_HEIGHT;
    }
    plate
}

/// The buttons at servers that find room. A server's menu has the same actions.
pub(crate) fn place(space: &mut Space, inputs: StageInputs<'_>) -> Vec<Offer> {
    let world = inputs.run.world();
    let offer = |host: &Host| {
        let id = host.id();
        let (command, class, label, short) = if inputs.offers_restart && host.server().is_none() {
            (server::Command::RestartOne(id), "restart", tr!("Restart {}", id), tr!("Restart"))
        } else if inputs.offers_crash && world.leader() == Some(id) {
            (server::Command::CrashOne(id), "invites", tr!("Crash the leader"), tr!("Crash"))
        } else {
            return None;
        };
        let [long, short] = [&label, &short].map(|words| plate(words, space.layout));
        // The long form says which server it means, so another one may be nearer. Above the receipts it would look like one.
        let suits = |area| !inputs.has_receipts || space.belongs_to(ServerSet::from_iter([id]), area);
        let (plate, at) = if long.size.x <= space.layout.max_label_width()
            && let Some(at) = space.place(&space.around(id, long.size, Space::BESIDE, &suits))
        {
            (long, at)
        } else {
            let at = space.beside(id, short.size, &|_| true)?;
            (short, at)
        };
        Some(Offer { command: command.into(), class, label, plate, at })
    };
    world.hosts().iter().filter_map(offer).collect()
}

/// An area that is large enough for a finger.
pub(crate) fn target(Rect { center, size }: Rect, layout: Layout) -> Rect {
    /// In em. With the smallest letters, this is 44 pixels.
    const TARGET: f64 = 3.7;
    let least = TARGET * layout.font_size;
    Rect::new(center, vector(size.x.max(least), size.y.max(least))).moved_into(layout.view)
}

/// A button.
pub(crate) fn draw(
    Offer { command, class, label, plate, at }: &Offer,
    layout: Layout,
    on: &Callback<Command>,
) -> Html {
    let (onclick, onkeydown) = press_handlers(on, command.clone(), false);
    let target = target(Rect::new(*at, plate.size), layout);
    // It goes away when it is pressed.
    let heir = match command {
        Command::Server(server::Command::RestartOne(server) | server::Command::CrashOne(server)) => {
            Some(format!("[data-server='{}']", server.number()))
        }
        _ => None,
    };
    html! {
        <g class={classes!("plate", "action", *class)} role="button" tabindex="0" aria-label={label.clone()}
            transform={translate(*at)} data-heir={heir} {onclick} {onkeydown}>
            { rectangle("hit", Rect::new(target.center - *at, target.size), 0.0) }
            { plate.draw() }
        </g>
    }
}
