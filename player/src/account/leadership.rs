//! Tracks which servers consider themselves leaders, and which of them a majority can hear.

use raft::{ServerId, ServerSet, Term};
use sim::{Host, Setup, Status, World};

use crate::servers::{index_of, listeners};

/// Who was leading at some moment.
#[derive(Clone, Copy, PartialEq, Default, Debug)]
pub(super) struct Leaders {
    /// For each server, its term if it considers itself the leader, and otherwise `None`.
    terms: [Option<Term>; Setup::MAX_SERVERS as usize],
    /// The leader that a majority hears, with its term.
    pub(super) heard: Option<(ServerId, Term)>,
    /// The servers that can exchange messages with the leader in `heard`.
    pub(super) peers: ServerSet,
}

impl Leaders {
    pub(super) fn of(world: &World) -> Leaders {
        let heard = heard_leader(world);
        let term_as_leader = |host: &Host| host.leading().map(|_| host.term());
        Leaders {
            terms: std::array::from_fn(|index| world.hosts().get(index).and_then(term_as_leader)),
            heard: heard.map(|leader| (leader.id(), leader.term())),
            peers: heard.map_or(ServerSet::EMPTY, |leader| world.peers(leader.id())),
        }
    }

    /// Records that `server` is no longer a leader. Returns the term in which it was the leader, if it was.
    pub(super) fn take_term(&mut self, server: ServerId) -> Option<Term> {
        self.terms[index_of(server)].take()
    }
}

/// The leader whose heartbeats a majority would receive and accept. In contrast, [`World::leader`] can return a leader that is cut off.
pub(super) fn heard_leader(world: &World) -> Option<&Host> {
    let is_heard = |leader: &&Host| {
        let accepting = world.servers_where(&|host| host.term() <= leader.term());
        leader.leading().is_some()
            && !leader.is_paused()
            && leader.membership().is_quorum(listeners(world, leader.id()).intersection(accepting))
    };
    world.hosts().iter().filter(is_heard).max_by_key(|leader| leader.term())
}

/// Whether a running server is a candidate, or has a higher term that would make the leader step down.
pub(super) fn is_challenger(host: &Host, leader: &Host) -> bool {
    let is_active = host.server().is_some() && !host.is_paused();
    is_active && (host.status() == Status::Candidate || host.term() > leader.term())
}
