//! Recovery actions that are only safe with an operator's precautions. The swarm takes those, so every guarantee must hold.

use raft::{Change, ServerId};
use sim::{Action, ClusterAction, Host, MessageAction, Packet, ServerAction, Setup, World};

/// Makes a server a witness, if it is the only one and the others are a majority without it.
pub(crate) fn witness(server: ServerId, world: &World) -> Option<Action> {
    let is_safe = |host: &Host| !host.is_witness() && 3 <= host.membership().voters.len();
    world.hosts().iter().all(is_safe).then_some(Action::Server(server, ServerAction::MakeWitness))
}

/// Adds a server with a new name, if a new cluster has fewer than three.
pub(crate) fn next_member(world: &World) -> Option<Action> {
    let (voters, next) = (world.host(world.leader()?)?.membership().voters, world.hosts().len() as u8 + 1);
    let change = Change::AddVoter(ServerId::new(next));
    (voters.len() < 3 && next <= Setup::MAX_SERVERS)
        .then_some(Action::Cluster(ClusterAction::ChangeMembership { via: None, change }))
}

/// Stops the old cluster, starts a new one from the most up-to-date log or a backup of all of it, and erases the other disks.
#[derive(Clone, Debug, Default)]
pub(crate) struct Recovery {
    /// What is left to do once the old cluster has stopped, the last action first.
    rest: Option<Vec<Action>>,
}

impl Recovery {
    pub(crate) fn next(&mut self, world: &World) -> Option<Action> {
        let running = world.hosts().iter().find(|host| host.server().is_some());
        match (&mut self.rest, running) {
            (Some(rest), _) => rest.pop(),
            (None, Some(host)) => Some(Action::Server(host.id(), ServerAction::Crash)),
            (None, None) => self.rest.insert(new_cluster(world)?.into_iter().rev().collect()).pop(),
        }
    }
}

fn new_cluster(world: &World) -> Option<Vec<Action>> {
    use ServerAction::{ForceNewCluster, FreeDisk, Repair, Restore, WipeDisk};
    let best = world.hosts().iter().filter(|host| !host.is_witness()).max_by_key(|host| host.log().end())?;
    let is_complete = world
        .backup()
        .is_some_and(|backup| (backup.meta.last_included_term, backup.index()) == best.log().end());
    let old = world.flights().filter(|(_, flight)| matches!(flight.packet, Packet::Raft(_)));
    let start = [FreeDisk, Repair, if is_complete { Restore } else { ForceNewCluster }];
    let others = world.hosts().iter().map(Host::id).filter(|other| *other != best.id());
    let mut actions: Vec<Action> = old.map(|(id, _)| Action::Message(id, MessageAction::Drop)).collect();
    actions.extend(start.map(|action| Action::Server(best.id(), action)));
    actions.extend(others.map(|other| Action::Server(other, WipeDisk)));
    Some(actions)
}
