//! Checks logs that were set by hand, and detects combinations that no run of Raft can produce.

use raft::{Command, LogIndex, ServerId, ServerSet, Term};
use sim::{Host, World};

/// The reason why no run of Raft can produce the servers' logs, even though no two of the logs contradict each other.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unreachable {
    /// The entries of a term start at different indexes in two logs. This is impossible, because a single leader creates all
    /// entries of a term and appends them to the end of its log (§5.3).
    Beginnings {
        /// The term whose entries start at different indexes.
        term: Term,
        /// The two servers, each with the index of its first entry from this term.
        entries: [(ServerId, LogIndex); 2],
    },
    /// A term has entries, but its leader could not have been elected. Too many servers had logs that were more up-to-date than
    /// the leader's log, so no majority could have voted for it (§5.4.1).
    Election {
        /// The term whose leader could not have been elected.
        term: Term,
        /// The index of the first entry from this term.
        first: LogIndex,
        /// The servers that could have voted for the leader of this term.
        voters: ServerSet,
    },
}

/// What the servers' logs reveal about the entries of one term.
struct TermEntries<'a> {
    term: Term,
    first: (ServerId, usize),
    /// The longest log that the leader of this term is known to have had, as the term of each entry.
    log: &'a [Term],
}

/// A sort key that orders logs by how up-to-date they are (§5.4.1).
fn rank(log: &[Term]) -> (Option<&Term>, usize) {
    (log.last(), log.len())
}

impl Unreachable {
    /// Finds a reason why no run of Raft can produce the logs in `world`.
    ///
    /// An exhaustive search of all runs of small clusters gives the same results, with one exception. If some term has no entries on
    /// any server, this function accepts some unreachable logs.
    ///
    /// Clusters with snapshots, flaws (deliberate bugs) or membership changes are not checked, and the result is `None`.
    #[must_use]
    pub fn find(world: &World) -> Option<Unreachable> {
        let hosts = world.hosts();
        let membership = hosts.first()?.membership();
        let is_plain = |host: &Host| {
            let log = host.log();
            let changes = log.iter().any(|entry| matches!(entry.command, Command::Configure(_)));
            log.base_index() == LogIndex::ZERO && host.membership() == membership && !changes
        };
        if !world.setup().flaws().is_empty() || membership.is_joint() || !hosts.iter().all(is_plain) {
            return None;
        }
        let logs: Vec<Vec<Term>> =
            hosts.iter().map(|host| host.log().iter().map(|entry| entry.term).collect()).collect();
        let mut groups: Vec<TermEntries<'_>> = Vec::new();
        for (host, log) in hosts.iter().zip(&logs) {
            let mut end = 0;
            for entries in log.chunk_by(|one, next| one == next) {
                let (term, first) = (entries[0], end);
                end += entries.len();
                match groups.iter_mut().find(|group| group.term == term) {
                    None => groups.push(TermEntries { term, first: (host.id(), first), log: &log[..end] }),
                    Some(group) if group.first.1 != first => {
                        let entries = [group.first, (host.id(), first)]
                            .map(|(server, at)| (server, LogIndex(at as u64 + 1)));
                        return Some(Unreachable::Beginnings { term, entries });
                    }
                    Some(group) if group.log.len() < end => group.log = &log[..end],
                    Some(_) => {}
                }
            }
        }
        let impossible = groups.iter().filter_map(|group| {
            let (term, before) = (group.term, &group.log[..group.first.1]);
            let could_vote = |host: &Host, log: &[Term]| {
                // A server whose log is too up-to-date to vote for this leader may have voted before it received its newer entries. Those
                // entries could come from the leader of this term or of a later term. If no log has entries from one of those terms, the
                // log of that term's leader is unknown, so assume that it contained the newer entries.
                let mut later = (term.0..=host.term().0).map(Term);
                let is_from_later = |other: Term| match groups.iter().find(|group| group.term == other) {
                    Some(group) => group.log.starts_with(log),
                    None => true,
                };
                term <= host.term() && (rank(log) <= rank(before) || later.any(is_from_later))
            };
            let voters = hosts.iter().zip(&logs).filter(|(host, log)| could_vote(host, log));
            let voters: ServerSet = voters.map(|(host, _)| host.id()).collect();
            let first = LogIndex(group.first.1 as u64 + 1);
            (!membership.is_quorum(voters)).then_some((term, Unreachable::Election { term, first, voters }))
        });
        impossible.min_by_key(|(term, _)| *term).map(|(_, election)| election)
    }
}

#[cfg(test)]
mod tests {
    use raft::{Dice, Duration, Term};
    use sim::{Action, LinkAction, Links, PlacedState, ServerAction, Setup, World};

    use super::*;

    /// Gives each server one of `logs`, puts all servers in `term`, and returns the reason why that state is unreachable, if any.
    fn found(term: u64, logs: &[&[u64]]) -> Option<Unreachable> {
        let mut world =
            World::new(Setup { servers: logs.len() as u8, ..Setup::default() }).expect("it is valid");
        for (server, log) in (1..).map(ServerId::new).zip(logs) {
            let log = log.iter().copied().map(Term).collect();
            let state = PlacedState { term: Term(term), log, ..PlacedState::default() };
            let place = Action::Server(server, ServerAction::SetState(state));
            world.act(place, &mut Vec::new()).expect("it is possible");
        }
        Unreachable::find(&world)
    }

    #[test]
    fn the_leader_of_a_term_needs_a_majority_whose_logs_were_not_newer() {
        let unreachable = found(2, &[&[1, 1, 1, 1], &[1, 1, 1, 1], &[1, 1, 2]]);
        let voters = [ServerId::new(3)].into_iter().collect();
        assert_eq!(unreachable, Some(Unreachable::Election { term: Term(2), first: LogIndex(3), voters }));
        assert_eq!(found(2, &[&[1, 1, 1, 1], &[1, 1], &[1, 1, 2]]), None);
        assert_eq!(
            found(3, &[&[1, 1, 1, 1], &[1, 1, 1, 1], &[1, 1, 2]]),
            None,
            "the leader of term 3 can have sent them"
        );
        let figure_8b: &[&[u64]] = &[&[1, 2], &[1, 2], &[1], &[1], &[1, 3]];
        assert_eq!(found(3, figure_8b), None);
    }

    #[test]
    fn no_state_that_a_run_reaches_is_called_unreachable() {
        for seed in 0..60 {
            let servers = [3, 4, 5][seed as usize % 3];
            let load_interval = Some(Duration::from_millis(20));
            let mut world =
                World::new(Setup { servers, seed, load_interval, ..Setup::default() }).expect("it is valid");
            let mut dice = Dice::new(seed);
            for _ in 0..500 {
                let server = ServerId::new(dice.below(servers.into()) as u8 + 1);
                let some = ServerSet::first(servers).iter().filter(|_| dice.below(2) == 0).collect();
                let all = ServerSet::first(servers);
                let action = match dice.below(60) {
                    0 => Action::Server(server, ServerAction::Crash),
                    1..5 => Action::Server(server, ServerAction::Restart),
                    5 => Action::Server(server, ServerAction::Campaign),
                    6 => Action::Links(Links { from: some, to: all, both_ways: true }, LinkAction::Cut),
                    7 => Action::Links(Links::ALL, LinkAction::Heal),
                    _ => {
                        world.step(&mut Vec::new());
                        continue;
                    }
                };
                // Ignore errors: some random actions are impossible, such as restarting a server that is already running.
                let _ = world.act(action, &mut Vec::new());
                assert_eq!(Unreachable::find(&world), None, "seed {seed}, event {}", world.events());
            }
        }
    }

    #[test]
    fn the_entries_of_a_term_begin_in_one_place() {
        let first = |server, index| (ServerId::new(server), LogIndex(index));
        let expected = Unreachable::Beginnings { term: Term(2), entries: [first(1, 3), first(2, 2)] };
        assert_eq!(found(2, &[&[1, 1, 2], &[1, 2], &[1]]), Some(expected));
    }
}
