//! Describes a replay of the visitor's actions in which a previously missing Raft rule is switched on. The code that analyzes the
//! replay and words the result is in a lazily loaded chunk.

pub(crate) mod compare;
mod moves;
mod words;

use experiment::Experiment;
use raft::{LogIndex, ServerSet, Time};
use scenario::{Scenario, Sentence};
use sim::{BranchId, Moment};

/// The visitor's actions in a replay, and the first decision that changes because the missing Raft rule is switched on.
pub(crate) struct Replay {
    /// The name of each action, with its time in the replay.
    pub(crate) moves: Vec<(Time, String)>,
    pub(crate) turning_point: Option<TurningPoint>,
}

/// The first decision in a replay that a server only makes because the previously missing Raft rule is switched on.
pub struct TurningPoint {
    pub(crate) moment: Moment,
    /// What the server does, and why.
    pub sentence: Sentence,
    /// The servers that the picture highlights, together with `entry`.
    pub(crate) servers: ServerSet,
    pub(crate) entry: Option<LogIndex>,
}

/// A replay of the visitor's actions in free play. Unlike a task's replay, it is a section of a branch rather than a separate run.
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
    /// Analyzes the replay of a task. `run` is the replay, and must be at its first step.
    pub(crate) fn of(task: &Scenario, run: &Experiment) -> Option<Replay> {
        comparer()?(task, run)
    }
}

impl Rerun {
    /// The length of the quiet period around `now`, in virtual microseconds. The replay is divided into such periods at its start, at each
    /// action, at its `TurningPoint` and at its end.
    pub(crate) fn pause_us(&self, now: Time) -> u64 {
        let (mut from, mut to) = (self.start.at, self.end.at);
        let turn = self.replay.turning_point.as_ref().map(|point| point.moment.at);
        for at in self.replay.moves.iter().map(|(at, _)| *at).chain(turn) {
            if at <= now { from = from.max(at) } else { to = to.min(at) }
        }
        to.since(from).as_micros()
    }
}
