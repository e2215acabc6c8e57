//! The actions that stand at their servers: *Restart* at one that has crashed, and the invitation of the start page.

use super::inputs::{StageInputs, press_handlers};
use super::plate::Plate;
use super::ring::translate;
use super::space::Space;
use crate::features::prelude::*;
use crate::features::server;
use crate::ui::point::{Vector, px};

/// A button beside a server.
#[derive(Clone, PartialEq)]
pub(super) struct Offer {
    command: Command,
    class: &'static str,
    plate: Plate,
    at: Vector,
}

/// The buttons that find room. A server's menu has the same actions.
pub(super) fn place(space: &mut Space, inputs: StageInputs<'_>) -> Vec<Offer> {
    let world = inputs.run.world();
    let crashed =
        world.hosts().iter().filter(|host| inputs.offers_restart && host.server().is_none()).map(Host::id);
    let restart = |id| (id, server::Command::RestartOne(id), "restart", tr!("Restart {}", id));
    let crash = |id| (id, server::Command::CrashOne(id), "invites", tr!("Crash the leader"));
    let invitation = world.leader().filter(|_| inputs.player.scene == Scene::Welcome).map(crash);
    let place = |(server, command, class, words): (_, server::Command, _, String)| {
        let mut plate = Plate::line(words, space.ring);
        plate.half.y += 5.0;
        let at = space.beside(server, plate.half, 4.0)?;
        Some(Offer { command: command.into(), class, plate, at })
    };
    invitation.into_iter().chain(crashed.map(restart)).filter_map(place).collect()
}

/// A button, whose target is large enough for a finger.
pub(super) fn draw(
    Offer { command, class, plate, at }: &Offer,
    letters: f64,
    on: &Callback<Command>,
) -> Html {
    let (onclick, onkeydown) = press_handlers(on, command.clone(), false);
    let (x, y) = (plate.half.x, 1.9 * letters);
    html! {
        <g class={classes!("plate", "action", *class)} role="button" tabindex="0" transform={translate(*at)} {onclick} {onkeydown}>
            <rect class="hit" x={px(-x)} y={px(-y)} width={px(2.0 * x)} height={px(2.0 * y)} />
            { plate.draw() }
        </g>
    }
}
