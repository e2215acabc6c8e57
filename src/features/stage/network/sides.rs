//! The sides of a partition, and whether each side can elect a leader and commit entries.

use player::servers::{available, halves, has_quorum, membership, sides};
use raft::Flaw;
use sim::Status;

use crate::features::prelude::*;
use crate::features::stage::inputs::StageInputs;

/// A group of servers that can only reach each other.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct NetworkSide {
    pub(crate) servers: ServerSet,
    /// The number of running voters in this group, and the total number of voters in the cluster.
    votes: (u32, u32),
    /// In a joint configuration, one pair for the old voters and one for the new voters. Each pair holds how many of those voters are
    /// running in this group, and how many there are in total.
    halves: Option<[(u32, u32); 2]>,
    quorum: QuorumStatus,
}

/// Whether one side of a partition can elect a leader and commit entries.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum QuorumStatus {
    /// The group has a majority, so it can elect a leader and commit entries.
    Majority,
    /// The group has a leader, but cannot commit entries.
    LeaderWithoutMajority(ServerId),
    /// The group has a leader but no majority. Because of the deliberate bug `CommitWithoutQuorum`, the leader may commit entries anyway.
    Flawed,
    /// The group has no leader and cannot elect one.
    NoLeader,
}

/// The sides of the partition, or an empty list if the network isn't partitioned.
pub(crate) fn groups(world: &World) -> Vec<NetworkSide> {
    sides(world).into_iter().map(|servers| group(world, servers)).collect()
}

fn group(world: &World, servers: ServerSet) -> NetworkSide {
    let hosts = || world.hosts().iter().filter(move |host| servers.contains(host.id()));
    let available = available(world, servers);
    let leads = hosts().find(|host| host.status() == Status::Leader);
    // Skip servers that were just added, because their configuration is still empty.
    let members = hosts().filter(|host| !host.membership().voters.is_empty());
    let membership = members
        .max_by_key(|host| (host.membership().is_quorum(available), host.term(), host.log().end()))
        .map_or_else(|| membership(world), Host::membership);
    let voters = membership.voters.union(membership.outgoing);
    let quorum = match (has_quorum(world, servers), leads) {
        (true, _) => QuorumStatus::Majority,
        (false, Some(_)) if world.setup().flaws().has(Flaw::CommitWithoutQuorum) => QuorumStatus::Flawed,
        (false, Some(leader)) => QuorumStatus::LeaderWithoutMajority(leader.id()),
        (false, None) => QuorumStatus::NoLeader,
    };
    let halves = halves(available, membership);
    NetworkSide { servers, votes: (available.intersection(voters).len(), voters.len()), halves, quorum }
}

impl NetworkSide {
    /// The number of voters in the group: *2 of 5*.
    fn share(&self) -> String {
        match self.halves {
            Some(halves) => text::halves(halves).join(translated(", ")),
            None => tr!("{} of {}", self.votes.0, self.votes.1),
        }
    }

    fn quorum(&self) -> String {
        match self.quorum {
            QuorumStatus::Majority => tr!("majority"),
            QuorumStatus::LeaderWithoutMajority(leader) => tr!("{leader} can't commit"),
            QuorumStatus::Flawed => tr!("no majority"),
            QuorumStatus::NoLeader => tr!("no leader"),
        }
    }

    /// A description of the group for screen readers. It reveals no more than the picture does.
    pub(crate) fn description(&self, inputs: StageInputs<'_>) -> String {
        let servers = text::servers(self.servers);
        let share = if self.servers.len() == 1 { tr!("cut off: {}", self.share()) } else { self.share() };
        if !inputs.symbols.has_counts {
            tr!("{servers} can reach each other")
        } else if inputs.is_plain() {
            tr!("{servers}: {share}")
        } else {
            tr!("{servers}: {share}, {}", self.quorum())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_side_counts_the_voters_although_a_new_server_knows_no_members_yet() {
        let text = "servers 3\nelect S1\nrequest set x 1\nuntil C1 answered\nadd S4\npartition S1 | S2 S3 S4";
        let mut run = Experiment::new(scenario::Scenario::parse(text).unwrap()).unwrap();
        run.run(Time::from_micros(10_000_000), 10_000, |run| !sides(run.world()).is_empty());
        assert_eq!(
            groups(run.world()).iter().map(NetworkSide::share).collect::<Vec<_>>(),
            ["1 of 4", "2 of 3"]
        );
    }
}
