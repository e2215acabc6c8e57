//! What the replay of a log leaves unchecked, and how that limits the verdict.

use check::{Judges, Unjudged};
use sim::{Event, EventKind, Key, Setup, World};
use trace::Run;

/// How thoroughly a run that was imported from a log file was checked. `Run::remarks` may list further things that weren't checked.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TraceCoverage {
    /// The result to show if the check found no mistake, such as *every decision follows Raft*.
    pub verdict: String,
    /// Whether everything was checked.
    pub is_complete: bool,
    /// One phrase for each thing that wasn't checked, with the reason. For example, a phrase lists the fields that some rules need, but
    /// that no event in the log file has.
    pub unchecked: Vec<String>,
}

impl TraceCoverage {
    /// Computes the coverage of `run`. This can take as long as reading all of the run's reports.
    #[must_use]
    pub fn of(run: &Run) -> TraceCoverage {
        let is_complete = run.trace.has_decisions() && !run.trace.is_partly_checked();
        let mut coverage = TraceCoverage { verdict: run.verdict(), is_complete, unchecked: Vec::new() };
        let fields = run.unlogged();
        if !fields.is_empty() {
            coverage.add(format!("the rules that need fields that no event has: {}", fields.join(", ")));
        }
        if let Some(votes) = unchecked_votes(run) {
            coverage.add(votes);
        }
        for key in unjudged_keys(run) {
            coverage
                .add(format!("the clients' answers about {key}, once too many requests were open at a time"));
        }
        coverage
    }

    /// Adds something that wasn't checked.
    pub fn add(&mut self, unchecked: String) {
        if std::mem::take(&mut self.is_complete) {
            Run::PARTLY_CHECKED.clone_into(&mut self.verdict);
        }
        self.unchecked.push(unchecked);
    }
}

/// Describes the votes for which the candidate's log wasn't compared with the voter's log, if there are any.
fn unchecked_votes(run: &Run) -> Option<String> {
    let votes = run.trace.unchecked_votes();
    let (voter, term) = votes.first()?;
    let others = match votes.len() - 1 {
        0 => String::new(),
        more => format!(" (and {more} more)"),
    };
    Some(run.with_own_names(&format!(
        "the log comparison in the vote of {voter} in term {}{others}, because the voter's entries are all in a \
         snapshot whose term no message shows",
        term.0
    )))
}

/// The keys whose answers were not fully checked for linearizability, because the check reached one of its limits. The result
/// doesn't depend on the servers, so the servers' events are not replayed.
fn unjudged_keys(run: &Run) -> Vec<Key> {
    let surroundings = run.trace.surroundings();
    if surroundings.is_empty() {
        return Vec::new();
    }
    let world = World::new(Setup::default()).expect("the default setup is valid");
    let mut judges = Judges::new(&world);
    for (step, (at, kind)) in (1..).zip(surroundings) {
        if !matches!(kind, EventKind::Acted(_)) {
            judges.observe(&world, &[Event { at: *at, step, kind: kind.clone() }]);
        }
    }
    let is_limit = |why: &Option<Unjudged>| why.is_some_and(|why| why != Unjudged::Broken);
    judges.keys().filter(|(_, why)| is_limit(why)).map(|(key, _)| key).collect()
}
