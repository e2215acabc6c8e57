//! Tracks which servers were deliberately cut off from the network. The state of the links isn't enough to tell. For example, if
//! two of three servers are cut off, the third has no working links either, although it wasn't cut off itself.

use raft::{ServerId, ServerSet};
use sim::{Action, ClusterAction, LinkAction, Links, World};

/// The servers that an action cut off from all other servers, and that are still isolated.
#[derive(Clone, Default, Debug)]
pub struct CutOffs {
    servers: ServerSet,
    /// The links that were cut for a reason other than isolating one of `servers`. Each link is a (sender, receiver) pair.
    other_cuts: Vec<(ServerId, ServerId)>,
}

impl CutOffs {
    /// Whether `server` is cut off.
    #[must_use]
    pub fn contains(&self, server: ServerId) -> bool {
        self.servers.contains(server)
    }

    /// The links to heal in order to reconnect `server`: the links that worked before it was cut off, except links to other
    /// servers that are still cut off.
    #[must_use]
    pub fn links_to_heal(&self, server: ServerId) -> Vec<Links> {
        let own = ServerSet::from_iter([server]);
        let others = Links::ALL.to.difference(self.servers.without(server));
        let receivers: ServerSet =
            others.iter().filter(|to| !self.other_cuts.contains(&(server, *to))).collect();
        let senders: ServerSet =
            others.iter().filter(|from| !self.other_cuts.contains(&(*from, server))).collect();
        if receivers == senders {
            return vec![Links { from: own, to: receivers, both_ways: true }];
        }
        let both = [
            Links { from: own, to: receivers, both_ways: false },
            Links { from: senders, to: own, both_ways: false },
        ];
        both.into_iter().filter(|links| links.from != links.to).collect()
    }

    pub(crate) fn note(&mut self, action: &Action, world: &World) {
        match action {
            Action::Links(links, LinkAction::Cut)
                if links.from.len() == 1 && links.to == Links::ALL.to && links.both_ways =>
            {
                self.servers = self.servers.union(links.from);
            }
            Action::Links(_, LinkAction::Cut | LinkAction::Heal)
            | Action::Cluster(ClusterAction::Partition(_)) => {}
            _ => return,
        }
        for (from, to) in Links::ALL.iter().filter(|(from, to)| !world.link(*from, *to).cut) {
            self.servers = self.servers.without(from).without(to);
        }
        let is_other_cut = |&(from, to): &(ServerId, ServerId)| {
            let is_hidden = self.contains(from) || self.contains(to);
            if is_hidden { self.other_cuts.contains(&(from, to)) } else { world.link(from, to).cut }
        };
        self.other_cuts = Links::ALL.iter().filter(is_other_cut).collect();
    }
}
