//! What there is to tell about a replay with the rule. The code that finds it, and its words, are in a part.

pub(crate) mod compare;
mod moves;
mod words;

use experiment::Experiment;
use raft::{LogIndex, ServerSet, Time};
use scenario::{Scenario, Sentence};
use sim::{BranchId, Moment};

/// The visitor's moves, and the first decision that the rule changes.
pub(crate) struct Replay {
    /// Each with its time in the replay.
    pub(crate) moves: Vec<(Time, String)>,
    pub(crate) turning_point: Option<TurningPoint>,
}

/// The first decision that a server makes only with the rule.
pub struct TurningPoint {
    pub(crate) moment: Moment,
    /// What the server does, and why.
    pub sentence: Sentence,
    /// The servers and the entry that the picture points out.
    pub(crate) servers: ServerSet,
    pub(crate) entry: Option<LogIndex>,
}

/// A replay in free play, where it is a stretch of a branch.
pub(crate) struct Rerun {
    pub(crate) branch: BranchId,
    pub(crate) start: Moment,
    pub(crate) end: Moment,
    pub(crate) replay: Replay,
}

crate::linked! {
    static COMPARE: fn(&Scenario, &Experiment) -> Option<Replay> = compare::task;
    fn comparer();
    pub(crate) fn link();
}

impl Replay {
    /// For the replay of a task, which is at its first step.
    pub(crate) fn of(task: &Scenario, run: &Experiment) -> Option<Replay> {
        comparer()?(task, run)
    }
}

impl Rerun {
    /// The virtual time between the moves or stops before and after a time, in microseconds.
    pub(crate) fn pause_us(&self, now: Time) -> u64 {
        let (mut from, mut to) = (self.start.at, self.end.at);
        let turn = self.replay.turning_point.as_ref().map(|point| point.moment.at);
        for at in self.replay.moves.iter().map(|(at, _)| *at).chain(turn) {
            if at <= now { from = from.max(at) } else { to = to.min(at) }
        }
        to.since(from).as_micros()
    }
}
