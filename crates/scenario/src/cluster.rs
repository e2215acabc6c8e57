//! Questions about the cluster as a whole.

use raft::{Membership, ServerId, ServerSet};
use sim::{Host, World};

/// The leader's configuration. If there is no leader, the configuration of the server with the most up-to-date log.
#[must_use]
pub fn latest_membership(world: &World) -> Membership {
    let leader = world.leader().and_then(|leader| world.host(leader));
    let latest = || world.hosts().iter().max_by_key(|host| host.log().end());
    leader.or_else(latest).map(Host::membership).unwrap_or_default()
}

/// All servers that are connected to `first`, directly or through other servers.
#[must_use]
pub fn connected_with(world: &World, first: ServerId) -> ServerSet {
    let mut reached: ServerSet = [first].into_iter().collect();
    loop {
        let linked = |server: &ServerId| {
            reached.iter().any(|other| {
                other == *server || !world.link(other, *server).cut || !world.link(*server, other).cut
            })
        };
        let more: ServerSet = world.hosts().iter().map(Host::id).filter(linked).collect();
        if more == reached {
            return reached;
        }
        reached = more;
    }
}
