//! Checks Commit Quorum: a committed entry is on the disks of a majority (§5.3), or of both majorities in a
//! joint configuration (§6).

use raft::{LogIndex, ServerId, ServerSet, Term};
use sim::World;

use super::durability::{base, term_at};
use super::known_servers::KnownServers;
use super::witness::{Now, Verdicts};
use crate::{Gap, Property};

/// Checks that each committed entry is on a majority of disks (Commit Quorum). If an action such as `WipeDisk` removed a server's data, the
/// entries that the server lost don't count as a violation. `forgiven` pairs each such server with a term: the server may have lost entries
/// of that term and earlier terms.
#[derive(Clone, Default, Debug)]
pub(super) struct Quorum {
    forgiven: Vec<(ServerId, Term)>,
}

impl Quorum {
    /// Checks that a quorum of disks holds the entry that a leader has just committed.
    pub(super) fn on_commit(
        &self,
        index: LogIndex,
        term: Term,
        now: Now,
        known_servers: &KnownServers,
        world: &World,
        verdicts: &mut Verdicts,
    ) {
        let leader = now.witness.server;
        let Some(running) = world.server(leader) else {
            return;
        };
        // Use the configuration that applied at the moment of the commit. `world` shows the state at the end of the step, and by
        // then the leader may have appended the next configuration.
        let last = known_servers.server(leader).log.next_index().previous();
        let membership = running.state().log().membership_at(last);
        let holders: ServerSet =
            membership.all().iter().filter(|server| holds(world, *server, index, term)).collect();
        if membership.is_quorum(holders) {
            return;
        }
        let others = membership.all().difference(holders);
        let excused: ServerSet = others.iter().filter(|server| self.is_forgiven(*server, term)).collect();
        if membership.is_quorum(holders.union(excused)) {
            excused.iter().for_each(|server| verdicts.skipped(Gap::LostData(server)));
        } else {
            verdicts.broken(Property::CommitQuorum, now, &[], term, &[index]);
        }
    }

    /// Records that `server` may have lost entries from terms up to and including `term`.
    pub(super) fn forgive(&mut self, server: ServerId, term: Term) {
        self.forgiven.retain(|(known, _)| *known != server);
        self.forgiven.push((server, term));
    }

    fn is_forgiven(&self, server: ServerId, term: Term) -> bool {
        self.forgiven.iter().any(|(known, until)| *known == server && term <= *until)
    }
}

fn holds(world: &World, server: ServerId, index: LogIndex, term: Term) -> bool {
    let held = world.host(server).map(|host| host.disk().held());
    held.is_some_and(|held| index <= base(held) || term_at(held, index) == Some(term))
}
