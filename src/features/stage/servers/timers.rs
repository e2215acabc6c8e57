//! The election timers in the picture: when they are drawn, and how long they are.

use scenario::Symbol;
use sim::Status;

use crate::features::prelude::*;
use crate::features::shared::timer_arc::{Remaining, timeout};
use crate::features::stage::inputs::{StageInputs, Timers};

/// Whether a server's election timeout is very long. Tasks use such timeouts so that no election interferes, and the reader isn't meant to
/// wait for them.
pub(crate) fn is_long(world: &World, host: &Host) -> bool {
    Duration::from_millis(10_000) <= world.setup().of(host.id()).config.election_timeout_min
}

/// The servers whose election timer is drawn, each with the time that remains on its timer.
pub(crate) fn running(inputs: StageInputs<'_>) -> impl Iterator<Item = (&Host, Remaining)> {
    let world = inputs.run.world();
    let matters = move |host: &&Host| {
        inputs.symbols.timers != Timers::None
            && (!inputs.is_plain() || host.status() == Status::Follower)
            && (inputs.symbols.timers == Timers::All || !is_long(world, host))
    };
    world.hosts().iter().filter(matters).filter_map(|host| Some((host, to_scale(world, host)?)))
}

/// A server's remaining time, scaled to the longest timeout in the cluster, so that a shorter wait is drawn as a shorter arc.
pub(super) fn to_scale(world: &World, host: &Host) -> Option<Remaining> {
    const MAX_RATIO: u64 = 3;
    let own = timeout(world, host)?;
    let longest_of = |host: &Host| world.setup().of(host.id()).config.election_timeout_max;
    // Ignore much longer timeouts, which scenarios use to keep a server from campaigning. On their scale, the other arcs would be too short
    // to see.
    let limit_us = MAX_RATIO * longest_of(host).as_micros();
    let longest = world
        .hosts()
        .iter()
        .map(longest_of)
        .filter(|other| other.as_micros() <= limit_us)
        .fold(own.all, Duration::max);
    Some(Remaining { all: longest, ..own })
}

/// The full duration of a server's election timer, as text. `None` unless the current step of a lesson is about timers.
pub(super) fn length(host: &Host, inputs: StageInputs<'_>) -> Option<String> {
    let player = inputs.player;
    let is_told =
        player.is_at_step() && player.shows(Symbol::Timers) && inputs.marks().is_some() && !inputs.is_plain();
    let timer =
        timeout(inputs.run.world(), host).filter(|_| is_told && !is_long(inputs.run.world(), host))?;
    Some(text::millis(timer.all))
}
