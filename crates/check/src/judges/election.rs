//! Checks Election Safety: "at most one leader can be elected in a given term" (§5.2).

use raft::Term;
use sim::World;

use super::known_servers::KnownServers;
use super::witness::{Now, Sighting, Verdicts};
use crate::sorted::entry;
use crate::{Gap, Judges, Property};

/// Checks Election Safety by remembering the winner of each election.
#[derive(Clone, Debug)]
pub(super) struct ElectionJudge {
    /// The winner of each term, lowest term first.
    leaders: Vec<(Term, Sighting)>,
    /// The lowest term that is still checked. The winners of earlier terms have been dropped.
    remembers_from: Term,
}

impl ElectionJudge {
    /// Creates a checker and records the current leaders. The events in which these leaders were elected are unknown, so the current
    /// event is recorded instead.
    pub(super) fn of(known_servers: &KnownServers, world: &World) -> ElectionJudge {
        let mut leaders = Vec::new();
        for (server, term) in known_servers.leaders() {
            entry(&mut leaders, term, || Sighting { server, event: world.events() });
        }
        ElectionJudge { leaders, remembers_from: Term::ZERO }
    }

    /// Whether this checker knows the leader of at least one term.
    pub(super) fn has_any(&self) -> bool {
        !self.leaders.is_empty()
    }

    pub(super) fn on_election(&mut self, term: Term, now: Now, verdicts: &mut Verdicts) {
        if term < self.remembers_from {
            return;
        }
        match self.leaders.binary_search_by_key(&term, |(known, _)| *known) {
            Ok(position) => {
                let (_, winner) = self.leaders[position];
                if winner.server != now.witness.server {
                    verdicts.broken(Property::ElectionSafety, now, &[winner], term, &[]);
                }
            }
            Err(position) => self.leaders.insert(position, (term, now.witness)),
        }
        if Judges::MAX_TERMS < self.leaders.len() {
            let (forgotten, _) = self.leaders.remove(0);
            self.remembers_from = forgotten.next();
            verdicts.skipped(Gap::OldTerms);
        }
    }
}
