//! Queries about the servers and links of a world.

use raft::{LogIndex, Membership, ServerId, ServerSet, Term};
use scenario::connected_with;
use sim::{Host, Links, World};

pub use scenario::latest_membership as membership;

/// All servers, including crashed ones.
pub fn all_servers(world: &World) -> ServerSet {
    world.hosts().iter().map(Host::id).collect()
}

/// A server's index in an array that has an element for each server.
pub(crate) fn index_of(server: ServerId) -> usize {
    usize::from(server.number()) - 1
}

/// Whether a log has the entry with this term and index. By Log Matching, it then also has all entries before it (§5.3).
pub(crate) fn has_entry(host: &Host, (term, index): (Term, LogIndex)) -> bool {
    index <= host.log().base_index() || host.log().term_at(index) == Some(term)
}

/// The links that are cut, as pairs of sender and receiver.
pub fn cut(world: &World) -> impl Iterator<Item = (ServerId, ServerId)> {
    let all = all_servers(world);
    let links = Links { from: all, to: all, both_ways: false };
    links.iter().filter(|(from, to)| world.link(*from, *to).cut)
}

/// Whether any link is cut.
pub fn is_any_cut(world: &World) -> bool {
    cut(world).next().is_some()
}

/// The configuration that determines whether a server is shown as a member. This is the configuration of the leader that the server
/// follows, or else of the latest leader. Without a leader, the server's own configuration is used, unless the server has missed committed
/// entries. In that case, the committed configuration is used.
pub fn membership_for(host: &Host, world: &World) -> Membership {
    let leaders =
        world.hosts().iter().filter(|other| other.leading().is_some() && other.term() == host.term());
    // With a flaw (a deliberate bug), a term can have two leaders. Prefer the leader that this server voted for.
    let followed = leaders.min_by_key(|leader| host.vote() != Some(leader.id()));
    let leader = followed
        .map(Host::id)
        .or(world.leader())
        .filter(|leader| !world.are_in_two_clusters(host.id(), *leader));
    match leader.and_then(|leader| world.host(leader)) {
        Some(leader) => leader.membership(),
        None => missed_membership(host, world).unwrap_or_else(|| host.membership()),
    }
}

/// If the log of `host` lacks the latest committed entry, returns the cluster's committed configuration. This matters for a removed server
/// that never heard of its removal. Its own configuration would show it as a member again as soon as the leader steps down.
fn missed_membership(host: &Host, world: &World) -> Option<Membership> {
    let others = world.hosts().iter().filter(|other| !world.are_in_two_clusters(host.id(), other.id()));
    let best =
        others.filter_map(Host::server).map(raft::Server::state).max_by_key(|state| state.commit_index())?;
    let is_behind = !has_entry(host, (best.log().term_at(best.commit_index())?, best.commit_index()));
    is_behind.then(|| best.log().membership_at(best.commit_index()))
}

/// For a joint configuration (§6), returns one pair for the old voters and one for the new voters. Each pair is the number of those
/// voters in `servers`, and their total number. Returns `None` for other configurations.
pub fn halves(servers: ServerSet, members: Membership) -> Option<[(u32, u32); 2]> {
    let share = |half: ServerSet| (servers.intersection(half).len(), half.len());
    members.is_joint().then(|| [share(members.outgoing), share(members.voters)])
}

/// The sides of a network partition: the sets of servers that can reach each other. Empty if there is no partition.
pub fn sides(world: &World) -> Vec<ServerSet> {
    let (mut rest, mut sides) = (all_servers(world), Vec::new());
    while let Some(first) = rest.iter().next() {
        let side = connected_with(world, first);
        sides.push(side);
        rest = rest.difference(side);
    }
    if sides.len() < 2 { Vec::new() } else { sides }
}

/// The subset of `servers` that is neither crashed nor paused.
pub fn available(world: &World, servers: ServerSet) -> ServerSet {
    let is_able = |host: &&Host| servers.contains(host.id()) && host.server().is_some() && !host.is_paused();
    world.hosts().iter().filter(is_able).map(Host::id).collect()
}

/// The running, unpaused servers that can receive messages from `sender`, including `sender` itself.
pub(crate) fn listeners(world: &World, sender: ServerId) -> ServerSet {
    available(world, world.servers_where(&|host| host.id() == sender || !world.link(sender, host.id()).cut))
}

/// Whether these servers can elect a leader and commit entries.
pub fn has_quorum(world: &World, servers: ServerSet) -> bool {
    let available = available(world, servers);
    world.hosts().iter().any(|host| available.contains(host.id()) && host.membership().is_quorum(available))
}

/// Whether a majority of the servers are running and can reach each other.
pub(crate) fn can_elect(world: &World) -> bool {
    all_servers(world).iter().any(|server| has_quorum(world, connected_with(world, server)))
}

/// Whether a server is crashed or paused.
pub(crate) fn is_unresponsive(world: &World, server: ServerId) -> bool {
    available(world, [server].into_iter().collect()).is_empty()
}

/// Whether the cluster needs an election: there is no leader, or a partition has separated the latest leader from the majority.
pub fn needs_leader(world: &World) -> bool {
    let is_outnumbered =
        |leader| sides(world).into_iter().any(|side| side.contains(leader) && !has_quorum(world, side));
    world.leader().is_none_or(is_outnumbered)
}

/// Whether all links between a server and the others are cut.
pub fn is_cut_off(world: &World, id: ServerId) -> bool {
    let mut others = world.hosts().iter().map(Host::id).filter(|other| *other != id).peekable();
    others.peek().is_some() && others.all(|other| world.link(id, other).cut && world.link(other, id).cut)
}
