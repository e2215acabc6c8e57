//! Classifies the messages in flight by whether they are worth watching.

use raft::{AppendOutcome, Body, Message};
use sim::{Endpoint, Flight, Host, Packet, World};

use crate::servers::is_unresponsive;

/// Whether a message is a heartbeat: an AppendEntries without entries (§5.2).
pub fn is_heartbeat(packet: &Packet) -> bool {
    matches!(packet, Packet::Raft(Message { body: Body::AppendEntries(request), .. }) if request.entries.is_empty())
}

/// Whether a message is a successful AppendEntries reply that tells the leader nothing new, like most replies to heartbeats.
pub fn is_routine_reply(packet: &Packet, world: &World) -> bool {
    let Packet::Raft(Message { from, to, body: Body::AppendEntriesReply(reply), .. }) = packet else {
        return false;
    };
    let AppendOutcome::Matches { match_index } = reply.outcome else { return false };
    let leader = world.host(*to).and_then(Host::leading);
    let mut followers = leader.into_iter().flat_map(|(_, leader)| leader.followers());
    followers.any(|(follower, progress)| follower == *from && match_index <= progress.match_index)
}

/// Whether a message is a heartbeat, or the routine reply to one.
pub fn is_routine(packet: &Packet, world: &World) -> bool {
    is_heartbeat(packet) || is_routine_reply(packet, world)
}

/// Whether a message will reach its receiver and be processed there, assuming that the visitor doesn't interfere.
pub(crate) fn will_arrive(flight: &Flight, world: &World) -> bool {
    let is_cut = matches!(&flight.packet, Packet::Raft(message) if world.link(message.from, message.to).cut);
    let listens = match flight.packet.to() {
        Endpoint::Server(to) => !is_unresponsive(world, to),
        Endpoint::Client(_) => true,
    };
    listens && !is_cut && !flight.doomed && flight.held.is_none()
}
