//! What one server knows about the other servers. This is what it last learned, even if that is no longer true.
//!
//! # Invariants
//!
//! - A server's knowledge changes only through its own events and its own clock, so this module never reads the state of another server or
//!   of a link.

use experiment::Experiment;
use raft::{LogIndex, ServerId, ServerSet, Term};
use sim::{Host, Setup, Status};

/// The cluster as one server knows it. The server knows nothing about servers that appear in none of these lists.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Knowledge {
    /// The server whose knowledge this is.
    pub server: ServerId,
    /// The servers that this server has heard from in its current term, within the minimum election timeout.
    pub heard: Vec<Peer>,
    /// The servers that this server should have heard from recently, but hasn't. A leader expects to hear from its followers, and a
    /// follower from its leader.
    pub silent: ServerSet,
    /// If this server is a leader, what it knows about each follower's log.
    pub followers: Vec<FollowerLog>,
}

/// What a server knows about another server from that server's messages.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Peer {
    /// The id of the other server.
    pub id: ServerId,
    /// The term in the other server's messages.
    pub term: Term,
    /// The other server's role, if a message revealed it.
    pub role: Option<Status>,
}

/// The volatile state on leaders, for one follower (Figure 2).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FollowerLog {
    /// The id of the follower.
    pub id: ServerId,
    /// The highest index up to which the follower has confirmed that its log matches the leader's.
    pub match_index: LogIndex,
    /// The index of the next entry to send. With pipelining, this index advances before the follower's replies arrive.
    pub next_index: LogIndex,
}

impl Knowledge {
    /// What the server on `host` knows at the run's current moment.
    pub fn of(host: &Host, run: &Experiment) -> Knowledge {
        let others = ServerSet::first(Setup::MAX_SERVERS).without(host.id());
        let heard: Vec<Peer> = others.iter().filter_map(|other| lately_heard(host, other, run)).collect();
        let followers: Vec<FollowerLog> = host
            .leading()
            .into_iter()
            .flat_map(|(_, leader)| leader.followers())
            .map(|(id, progress)| FollowerLog {
                id,
                match_index: progress.match_index,
                next_index: progress.next_index,
            })
            .collect();
        let leader = host.server().and_then(raft::Server::leader).filter(|leader| *leader != host.id());
        let awaited = followers.iter().map(|follower| follower.id).chain(leader);
        let silent = awaited.filter(|id| heard.iter().all(|peer| peer.id != *id)).collect();
        Knowledge { server: host.id(), heard, silent, followers }
    }

    /// What this server knows about the server `id`, if it has heard from that server recently.
    pub fn peer(&self, id: ServerId) -> Option<Peer> {
        self.heard.iter().copied().find(|peer| peer.id == id)
    }

    /// What a leader knows of a follower's log.
    pub fn follower(&self, id: ServerId) -> Option<FollowerLog> {
        self.followers.iter().copied().find(|follower| follower.id == id)
    }
}

fn lately_heard(host: &Host, other: ServerId, run: &Experiment) -> Option<Peer> {
    let server = host.server()?;
    let heard = run.heard(host.id(), other).filter(|heard| heard.term == host.term())?;
    let age = host.local_time(run.world().now()).since(heard.at);
    // Prefer the known leader over the role in the latest message, because a leader's RequestVote can arrive after its first heartbeat.
    let role = if server.leader() == Some(other) { Some(Status::Leader) } else { heard.role };
    (age < server.state().config().election_timeout_min).then_some(Peer { id: other, term: heard.term, role })
}

#[cfg(test)]
mod tests;
