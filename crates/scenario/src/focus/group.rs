//! A group of servers, and whether it is a majority.

use raft::{LogIndex, Membership, ServerSet, Term};
use sim::{Host, World};

use super::Actor;
use crate::{connected_with, holders, latest_membership};

/// A group of servers as a `# focus` comment describes it, such as `group has entry 2 of S1 old`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Group {
    /// Which servers are in the group.
    pub members: Members,
    /// The server in an `of` clause, such as `of S1`. If set, that server's log determines which entry `has entry` means, and that
    /// server's configuration determines what counts as a majority.
    pub of: Option<Actor>,
    /// In a joint configuration, whether to count only the old or only the new voters (§6).
    pub half: Option<Half>,
}

/// Which servers are in a group.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Members {
    /// `S1 S2`: the servers that are listed by name.
    Named(Vec<Actor>),
    /// `voted S3`: the servers that voted for S3 in its current term, including S3 itself.
    Voted(Actor),
    /// `side S1`: the running servers on the same side of a partition as S1.
    Side(Actor),
    /// `reaches S1`: the running servers that S1 can exchange messages with, including S1 itself.
    Reached(Actor),
    /// `has entry 2`, optionally followed by `term 3`: the servers that have this entry.
    Holders(u64, Option<Term>),
    /// `voters S1`: the voters in S1's latest configuration.
    Voters(Actor),
    /// `running`: the servers that are neither crashed nor paused.
    Running,
}

/// The old or the new voters of a joint configuration.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Half {
    /// `old`: the voters of the old configuration.
    Old,
    /// `new`: the voters of the new configuration.
    New,
}

/// The servers that are in a group at one moment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Count {
    /// The servers in the group, including non-voters.
    pub servers: ServerSet,
    /// The configuration that decides whether the group is a majority.
    pub among: Membership,
}

impl Count {
    /// The servers in the group that are voters.
    #[must_use]
    pub fn voters(self) -> ServerSet {
        self.servers.intersection(self.among.voters.union(self.among.outgoing))
    }

    /// Whether the group is a majority. A joint configuration requires a majority of both the old and the new voters (§6).
    #[must_use]
    pub fn is_majority(self) -> bool {
        self.among.is_quorum(self.servers)
    }
}

impl Group {
    /// Creates a group without an `of` clause. If `members` refers to one server, as in `voted S3`, that server's configuration is
    /// used to decide whether the group is a majority. Otherwise the leader's configuration is used.
    #[must_use]
    pub fn new(members: Members, half: Option<Half>) -> Group {
        Group { members, of: None, half }
    }

    /// The servers that are currently in the group. `None` if the group is empty, or if it asks for the old voters of a
    /// configuration that isn't joint.
    #[must_use]
    pub fn count(&self, world: &World) -> Option<Count> {
        let viewer = match self.viewer() {
            Some(actor) => Some(actor.host(world)?),
            None => None,
        };
        // A server that was just added knows no voters yet.
        let own = viewer.map(Host::membership).filter(|known| !known.voters.is_empty());
        let known = own.unwrap_or_else(|| latest_membership(world));
        let among = match self.half {
            None => known,
            Some(Half::New) => Membership::of(known.voters),
            Some(Half::Old) if known.is_joint() => Membership::of(known.outgoing),
            Some(Half::Old) => return None,
        };
        let running = world.servers_where(&|host| host.server().is_some() && !host.is_paused());
        let servers = match self.members {
            Members::Named(ref actors) => Actor::servers(actors, world),
            Members::Voted(actor) => {
                let candidate = actor.host(world)?;
                world.servers_where(&|host| {
                    host.term() == candidate.term() && host.vote() == Some(candidate.id())
                })
            }
            Members::Side(actor) => connected_with(world, actor.host(world)?.id()).intersection(running),
            Members::Reached(actor) => {
                let own = actor.host(world)?.id();
                let works =
                    |other| other == own || !world.link(own, other).cut && !world.link(other, own).cut;
                running.iter().filter(|other| works(*other)).collect()
            }
            Members::Holders(index, term) => holders_of(LogIndex(index), term, viewer, world)?,
            Members::Voters(_) => among.voters.union(among.outgoing),
            Members::Running => running,
        };
        (!servers.is_empty()).then_some(Count { servers, among })
    }

    fn viewer(&self) -> Option<Actor> {
        match self.members {
            Members::Voted(actor)
            | Members::Side(actor)
            | Members::Reached(actor)
            | Members::Voters(actor) => self.of.or(Some(actor)),
            Members::Named(_) | Members::Holders(..) | Members::Running => self.of,
        }
    }
}

/// The servers with an intact copy of the entry at `index`. If `term` is `None`, the term comes from the log of `viewer`, or
/// from the leader's log if there is no viewer. If that log has no such entry, the highest term that any log has at `index` is
/// used.
fn holders_of(
    index: LogIndex,
    term: Option<Term>,
    viewer: Option<&Host>,
    world: &World,
) -> Option<ServerSet> {
    let term_in = |host: &Host| host.log().term_at(index);
    let owner = viewer.or_else(|| Actor::Leader.host(world));
    let latest = || world.hosts().iter().filter_map(term_in).max();
    let holders = holders(world, index, term.or_else(|| term_in(owner?)).or_else(latest)?);
    let corrupt = world.servers_where(&|host| host.disk().corrupt() == Some(index));
    Some(holders.on_disk.union(holders.in_memory).difference(corrupt))
}
