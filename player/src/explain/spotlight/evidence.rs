//! Which guarantees are broken, and when.

use check::{Property, Verdict};
use experiment::{Evidence, Experiment, MarkKind};
use sim::Moment;

use super::highlight::Highlight;
use crate::Player;

/// Groups `violations` by guarantee. Returns `(index of the first violation, number of violations)` for each broken guarantee.
pub fn broken(violations: &[Verdict]) -> Vec<(usize, usize)> {
    let mut broken: Vec<(usize, usize)> = Vec::new();
    for (index, verdict) in violations.iter().enumerate() {
        match broken.iter_mut().find(|(first, _)| violations[*first].property == verdict.property) {
            Some((_, count)) => *count += 1,
            None => broken.push((index, 1)),
        }
    }
    broken
}

/// The guarantees that hold up to now but are broken later on this branch, each with the first such moment.
pub fn broken_later(run: &Experiment) -> Vec<(Property, Moment)> {
    let mut later: Vec<(Property, Moment)> = Vec::new();
    let is_broken = |property| run.judges().violations().iter().any(|known| known.property == property);
    for mark in run.timeline().marks().filter(|mark| run.moment() < mark.from) {
        if let MarkKind::Violation(property) = mark.kind
            && !is_broken(property)
            && later.iter().all(|(known, _)| *known != property)
        {
            later.push((property, mark.from));
        }
    }
    later
}

/// The moment of a violation.
pub fn moment_of(verdict: &Verdict) -> Moment {
    Moment { events: verdict.events.last().copied().unwrap_or_default(), at: verdict.at }
}

impl Player {
    /// Returns the moment of a violation, and its index in the run's list of violations. If `index` is `None`, this picks the most recently
    /// broken guarantee and uses its first violation. If there is no such violation yet, returns the moment of the next violation on this
    /// branch, without an index.
    pub fn broken_at(&self, index: Option<usize>) -> Option<(Moment, Option<usize>)> {
        let violations = self.run.judges().violations();
        let index = index.or_else(|| broken(violations).last().map(|(index, _)| *index));
        let known = index.and_then(|index| Some((moment_of(violations.get(index)?), Some(index))));
        let next = || broken_later(&self.run).into_iter().map(|(_, moment)| moment).min();
        known.or_else(|| Some((next()?, None)))
    }
}

/// Highlights the servers that appear in the evidence, and labels them with the numbers of their events.
pub(super) fn highlight(found: &Evidence) -> Highlight {
    let mut highlight = Highlight::default();
    for (witness, number) in found.witnesses.iter().zip(1..) {
        if let Some(server) = witness.server {
            highlight.servers.insert(server);
            highlight.numbers.push((server, number));
        }
    }
    highlight
}
