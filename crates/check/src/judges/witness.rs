//! Collects the violations, each with the servers and events that prove it.

use raft::{LogIndex, ServerId, Term, Time};

use crate::{Gap, Judges, Misplaced, Property, Verdict};

/// A piece of evidence for a violation: a server, and the number of the event in which that server acted.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Sighting {
    pub(super) server: ServerId,
    pub(super) event: u64,
}

/// The event that is being checked: its time, its number and the server that acts in it.
#[derive(Clone, Copy)]
pub(super) struct Now {
    pub(super) at: Time,
    pub(super) witness: Sighting,
}

/// The violations so far, and the checks that were skipped.
#[derive(Clone, Default, Debug)]
pub(super) struct Verdicts {
    list: Vec<Verdict>,
    gaps: Vec<Gap>,
}

impl Verdicts {
    pub(super) fn list(&self) -> &[Verdict] {
        &self.list
    }

    pub(super) fn gaps(&self) -> &[Gap] {
        &self.gaps
    }

    /// Records a part of the run that isn't fully checked (`gap`). Either a check was skipped, or the checkers dropped data that a later
    /// check may need.
    pub(super) fn skipped(&mut self, gap: Gap) {
        if !self.gaps.contains(&gap) {
            self.gaps.push(gap);
        }
    }

    /// Drops all violations except those about client answers. The other violations may depend on server state that the replay of an
    /// imported log file had to guess. Also clears the list of unchecked parts of the run (`gaps`), because [`Gap::Replay`] covers all of
    /// them.
    pub(super) fn withdraw_guesses(&mut self) {
        self.list.retain(|verdict| verdict.misplaced.is_some());
        self.gaps.clear();
    }

    /// Records a violation of `property` by the server that acts in the current event (`now`). `against` lists the earlier events that
    /// prove the violation.
    pub(super) fn broken(
        &mut self,
        property: Property,
        now: Now,
        against: &[Sighting],
        term: Term,
        indexes: &[LogIndex],
    ) {
        let witnesses = || against.iter().chain([&now.witness]);
        let events = witnesses().map(|witness| witness.event).collect();
        let servers = witnesses().map(|witness| witness.server).collect();
        let indexes = indexes.to_vec();
        self.add(Verdict { property, at: now.at, events, servers, term, indexes, misplaced: None });
    }

    /// Records a violation of `property` that involves two servers: the server that acts in the current event (`now`), and the server `to`.
    pub(super) fn broken_between(
        &mut self,
        property: Property,
        now: Now,
        to: ServerId,
        term: Term,
        indexes: &[LogIndex],
    ) {
        let (events, servers) = (vec![now.witness.event], vec![now.witness.server, to]);
        let indexes = indexes.to_vec();
        self.add(Verdict { property, at: now.at, events, servers, term, indexes, misplaced: None });
    }

    /// Records a linearizability violation: a client got an impossible answer.
    pub(super) fn misplaced(&mut self, misplaced: Misplaced, at: Time, term: Term) {
        let property = Property::Linearizability;
        let mut events = vec![misplaced.called, misplaced.answered];
        if let Some(against) = misplaced.against {
            events.insert(events.partition_point(|event| *event <= against), against);
        }
        let (servers, indexes) = (Vec::new(), Vec::new());
        self.add(Verdict { property, at, events, servers, term, indexes, misplaced: Some(misplaced) });
    }

    fn add(&mut self, verdict: Verdict) {
        let same = self.list.iter().filter(|known| known.property == verdict.property).count();
        if same < Judges::MAX_VIOLATIONS {
            self.list.push(verdict);
        }
    }
}
