//! The election timers in the picture: when they are drawn, and the label that explains them once.

use sim::Status;

use super::arc::{Remaining, timeout};
use crate::features::prelude::*;
use crate::features::stage::geometry::{Plate, Shape, Space, Trajectory};
use crate::features::stage::inputs::StageInputs;
use crate::ui::point::Rect;

/// Tasks lengthen timers so that no election spoils them. The reader must not wait for one.
pub(crate) fn is_long(world: &World, host: &Host) -> bool {
    Duration::from_millis(10_000) <= world.setup().of(host.id()).config.election_timeout_min
}

/// The timers that are drawn.
pub(crate) fn running(inputs: StageInputs<'_>) -> impl Iterator<Item = (&Host, Remaining)> {
    let world = inputs.run.world();
    let matters = move |host: &&Host| {
        inputs.has_timers
            && (!inputs.is_plain || host.status() == Status::Follower)
            && (inputs.has_long_timers || !is_long(world, host))
    };
    world.hosts().iter().filter(matters).filter_map(|host| Some((host, timeout(world, host)?)))
}

/// The label for a reader who hasn't met a timer yet, with its pointer, and the server that this points at.
pub(crate) fn explanation(space: &mut Space, inputs: StageInputs<'_>) -> Option<(ServerId, [Html; 2])> {
    let (layout, before) = (space.layout, space.clone());
    // It keeps off the wires that the next requests will have.
    let leader = inputs.run.world().leader();
    let wires: Vec<_> =
        layout.clients.iter().filter_map(|client| Some(layout.wire(client, leader?))).collect();
    // It would rather be short than lie on the links, and in a small picture the messages need that room.
    for (count, may_be_inside) in [(2, false), (1, false), (1, layout.shape == Shape::Ring)] {
        let lines = [tr!("timer"), tr!("if it runs out: election")];
        let plate = Plate::new(lines.into_iter().take(count).collect(), layout);
        for (host, _) in running(inputs) {
            let (server, center) = (host.id(), layout.position(host.id()));
            let suits = |area: Rect| {
                let is_outside = 0.0 <= (area.center - center).dot(layout.away(server));
                (is_outside || may_be_inside)
                    && before.is_clear(Trajectory::between(center, area.center, 0.0))
                    && wires.iter().all(|wire| wire.avoids(area, Space::BESIDE_WIRE))
            };
            if let Some(at) = space.beside(server, plate.size, &suits) {
                let pointer = format!(
                    "M{}L{at}",
                    center + (at - center).unit() * layout.shape.radii(host.status()).timer
                );
                return Some((
                    server,
                    [plate.label("taught", at), html! { <path class="pointer" d={pointer} /> }],
                ));
            }
        }
    }
    None
}
