//! What a step is about: the servers and entries that it names, and their messages. Other messages are dots.

use player::servers::all_servers;
use sim::{Endpoint, Packet};

use super::inputs::{StageInputs, visible};
use crate::features::prelude::*;

/// The focus of a step.
#[derive(Clone, PartialEq)]
pub(super) struct StepFocus {
    /// The servers that the step names.
    pub(super) named: ServerSet,
    pub(super) entries: Vec<(ServerSet, u64)>,
    /// The named servers, and those at the other end of their messages.
    pub(super) involved: ServerSet,
    /// Whether it speaks of heartbeats, which are dots otherwise.
    pub(super) has_heartbeats: bool,
    /// How many ends of a message in focus are named.
    named_ends: usize,
}

impl StepFocus {
    pub(super) fn of(inputs: StageInputs<'_>) -> StepFocus {
        let player::Named { servers: named, entries, has_heartbeats } = inputs.player.named();
        let mut focus = StepFocus {
            named,
            entries,
            has_heartbeats,
            involved: all_servers(inputs.run.world()),
            named_ends: 0,
        };
        if !named.is_empty() && inputs.player.narrows_focus() {
            let flights = visible(inputs);
            // *S1 asks the others* names only one end.
            let most = flights.iter().map(|(_, flight)| focus.ends(&flight.packet)).max();
            focus.named_ends = most.unwrap_or(0).max(1);
            let packets = flights.iter().map(|(_, flight)| &flight.packet).filter(|packet| focus.has(packet));
            focus.involved = packets.flat_map(servers).chain(named.iter()).collect();
        }
        focus
    }

    /// Whether a message is in focus.
    pub(super) fn has(&self, packet: &Packet) -> bool {
        let ends = servers(packet).count();
        self.named_ends.min(ends) <= self.ends(packet)
    }

    fn ends(&self, packet: &Packet) -> usize {
        servers(packet).filter(|server| self.named.contains(*server)).count()
    }
}

fn servers(packet: &Packet) -> impl Iterator<Item = ServerId> + use<> {
    [packet.from(), packet.to()].into_iter().filter_map(|end| match end {
        Endpoint::Server(server) => Some(server),
        Endpoint::Client(_) => None,
    })
}
