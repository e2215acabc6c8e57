//! The election timers in the picture: when they are drawn, and the label that explains them once.

use sim::Status;

use super::arc::{Remaining, timeout};
use super::inputs::StageInputs;
use super::plate::Plate;
use super::ring::PLATE;
use super::space::Space;
use crate::features::prelude::*;
use crate::ui::point::Vector;

/// Tasks lengthen timers so that no election spoils them. The reader must not wait for one.
pub(crate) fn is_long(world: &World, host: &Host) -> bool {
    Duration::from_millis(10_000) <= world.setup().of(host.id()).config.election_timeout_min
}

/// The timers that are drawn.
pub(super) fn running(inputs: StageInputs<'_>) -> impl Iterator<Item = (&Host, Remaining)> {
    let world = inputs.run.world();
    let matters = move |host: &&Host| {
        inputs.has_timers
            && (!inputs.is_plain || host.status() == Status::Follower)
            && (inputs.has_tools || !is_long(world, host))
    };
    world.hosts().iter().filter(matters).filter_map(|host| Some((host, timeout(world, host)?)))
}

/// The label for a reader who hasn't met a timer yet, and the server that it points at.
pub(super) fn explanation(space: &mut Space, inputs: StageInputs<'_>) -> Option<(ServerId, Html)> {
    let servers: Vec<ServerId> = running(inputs).map(|(host, _)| host.id()).collect();
    // It keeps off the wires that the next requests will have.
    let (ring, mut off_wires) = (space.ring, space.clone());
    let wires = inputs
        .run
        .world()
        .leader()
        .into_iter()
        .flat_map(|leader| ring.clients().map(move |client| ring.wire(client, leader)));
    for at in wires.flat_map(|wire| (1..8).map(move |step| wire.at(125 * step))) {
        off_wires.take(at, Vector { x: 6.0, y: 6.0 });
    }
    // It would rather be short than lie on the links.
    let forms =
        [(2, Space::outside as fn(&mut Space, _, _, _) -> _), (1, Space::outside), (1, Space::beside)];
    let mut tries = forms.into_iter().flat_map(|form| servers.iter().map(move |id| (form, *id)));
    tries.find_map(|((count, place), server)| {
        let lines = [tr!("timer"), tr!("if it runs out: election")];
        let plate = Plate::new(lines.into_iter().take(count).collect(), ring);
        let (at, center) = (place(&mut off_wires, server, plate.half, 8.0)?, ring.position(server));
        space.take(at, plate.half);
        let pointer = format!("M{}L{at}", center.plus(at.minus(center).unit(), PLATE));
        Some((server, html! { <><path class="pointer" d={pointer} />{ plate.label("taught", at) }</> }))
    })
}
