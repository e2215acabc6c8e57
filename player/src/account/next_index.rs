//! Finds the followers that are behind, so that the table of logs can point at the entry that their leader will send next.

use raft::{LogIndex, Pace, ServerId};
use sim::World;

use super::Account;
use super::episode::repair::open_repair;
use crate::servers::has_entry;

/// A leader's nextIndex for one follower (Figure 2).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NextIndex {
    /// The leader whose variable this is.
    pub leader: ServerId,
    /// The next entry that the leader will send.
    pub index: LogIndex,
    /// Whether the leader and the follower can exchange messages.
    pub is_reached: bool,
    /// Whether the leader is asking the follower about the entry before `index` (§5.3).
    pub is_probing: bool,
    /// Whether another server leads a later term.
    pub is_of_old_leader: bool,
}

impl NextIndex {
    /// A nextIndex without anything that the leader itself can't know.
    pub fn plain(leader: ServerId, index: LogIndex) -> NextIndex {
        NextIndex { leader, index, is_reached: true, is_probing: false, is_of_old_leader: false }
    }
}

impl Account {
    /// The nextIndex for a follower that is behind: its log is being repaired, or it lacks the leader's last entry and is down or cut off.
    /// A follower that only waits for the newest write isn't behind.
    pub fn next_index_of(&self, follower: ServerId, world: &World) -> Option<NextIndex> {
        let repair = self.open_episodes().filter_map(open_repair).find(|repair| repair.follower == follower);
        let leader = world.host(repair.map(|repair| repair.leader).or(world.leader())?)?;
        let is_reached = world.peers(leader.id()).contains(follower);
        if repair.is_none() && (is_reached || has_entry(world.host(follower)?, leader.log().end())) {
            return None;
        }
        let (_, progress) = leader.leading()?.1.followers().find(|(server, _)| *server == follower)?;
        let has_matched = repair.is_some_and(|repair| repair.stored.is_some() || repair.snapshot.is_some());
        let is_searching =
            matches!(progress.pace, Pace::Probe { .. }) && progress.match_index.next() < progress.next_index;
        Some(NextIndex {
            leader: leader.id(),
            index: progress.next_index,
            is_reached,
            is_probing: is_reached && is_searching && !has_matched,
            is_of_old_leader: world.leader() != Some(leader.id()),
        })
    }
}
