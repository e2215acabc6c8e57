//! The tools for partitioning the network and cutting links. The selected tool determines what clicks in the cluster's picture do.

use player::servers::{all_servers, is_any_cut};
use sim::{ClusterAction, LinkAction, Links};

use crate::features::prelude::*;
use crate::features::stage::{State, Tool};

impl State {
    /// Applies the tool to a server that was clicked, or whose number was pressed.
    pub(crate) fn use_tool(&mut self, server: ServerId, player: &mut Player) {
        match &mut self.tool {
            Some(Tool::Partition(chosen)) if chosen.contains(server) => *chosen = chosen.without(server),
            Some(Tool::Partition(chosen)) => _ = chosen.insert(server),
            Some(Tool::Cut(first)) => match first.take() {
                None => *first = Some(server),
                Some(first) if first == server => {}
                Some(first) => self.toggle_link(first, server, player),
            },
            None => {}
        }
    }

    pub(crate) fn toggle_link(&mut self, one: ServerId, other: ServerId, player: &mut Player) {
        let (low, high) = (one.min(other), one.max(other));
        self.link = Some((low, high));
        toggle_between(low, high, true, player);
    }
}

/// The links between a group and the other servers.
pub(crate) fn around(group: ServerSet, world: &World) -> Links {
    Links { from: group, to: all_servers(world).difference(group), both_ways: true }
}

/// Separates a group from all other servers. Links that are already cut stay cut.
pub(crate) fn partition(group: ServerSet, player: &mut Player) {
    if is_any_cut(player.world()) {
        change_links(around(group, player.world()), LinkAction::Cut, player);
    } else {
        // Servers that are not in the group, or are added later, belong to the other side.
        player.act(sim::Action::Cluster(ClusterAction::Partition(vec![group])));
    }
}

/// Cuts the `crossed` links, which the visitor has drawn a line across. If those links divide the servers into two groups, they are cut
/// with a single partition action.
pub(crate) fn cut_across(crossed: &[(ServerId, ServerId)], player: &mut Player) {
    let all = all_servers(player.world());
    let is_crossed = |one, other| crossed.contains(&(one, other)) || crossed.contains(&(other, one));
    let beyond = |server| -> ServerSet { all.iter().filter(|other| is_crossed(server, *other)).collect() };
    let Some(&(first, _)) = crossed.first() else {
        return;
    };
    let far = beyond(first);
    let near = all.difference(far);
    if near.iter().all(|server| beyond(server) == far) && far.iter().all(|server| beyond(server) == near) {
        return partition(if near.len() < far.len() { near } else { far }, player);
    }
    for from in all.iter() {
        let to: ServerSet = beyond(from).iter().filter(|to| from < *to).collect();
        let links = Links { from: [from].into_iter().collect(), to, both_ways: true };
        if links.iter().any(|(from, to)| !player.world().link(from, to).cut) {
            change_links(links, LinkAction::Cut, player);
        }
    }
}

/// Toggles the link from `from` to `to`, including the reverse direction if `both_ways` is set. If any affected direction is cut, the link
/// is healed. Otherwise it is cut.
pub(crate) fn toggle_between(from: ServerId, to: ServerId, both_ways: bool, player: &mut Player) {
    let [from, to] = [from, to].map(|server| ServerSet::from_iter([server]));
    let links = Links { from, to, both_ways };
    let is_cut = links.iter().any(|(from, to)| player.world().link(from, to).cut);
    change_links(links, if is_cut { LinkAction::Heal } else { LinkAction::Cut }, player);
}

pub(crate) fn change_links(links: Links, action: LinkAction, player: &mut Player) {
    player.act(sim::Action::Links(links, action));
}

#[cfg(test)]
mod tests;
