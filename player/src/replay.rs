//! Describes a replay of the visitor's actions in which a previously missing Raft rule is switched on. The code that analyzes the
//! replay and words the result is in a lazily loaded chunk.

pub(crate) mod compare;
mod moves;
mod words;

use experiment::Experiment;
use raft::{LogIndex, ServerSet, Time};
use scenario::{Scenario, Sentence};
use sim::{BranchId, Moment};

/// Describes a replay of the visitor's actions with a previously disabled Raft rule switched on. It holds the actions, and the first
/// decision that the rule changes.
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
    /// The servers that the picture highlights. The log entry at index `entry` is highlighted too.
    pub(crate) servers: ServerSet,
    pub(crate) entry: Option<LogIndex>,
}

/// A replay of the visitor's actions in free play, with a previously disabled Raft rule switched on. It is a section of a branch in the
/// visitor's own run, whereas the replay of a lesson's task is a separate run.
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
    /// Analyzes the replay of the reader's attempt at the lesson's `task`. `run` is the run that replays the attempt, and must be at its
    /// first step.
    pub(crate) fn of(task: &Scenario, run: &Experiment) -> Option<Replay> {
        comparer()?(task, run)
    }
}

impl Rerun {
    /// The virtual time, in microseconds, between the last notable moment at or before `now` and the next one. The notable moments are the
    /// replay's start, each action, the `TurningPoint` and the replay's end.
    pub(crate) fn pause_us(&self, now: Time) -> u64 {
        let (mut from, mut to) = (self.start.at, self.end.at);
        let turn = self.replay.turning_point.as_ref().map(|point| point.moment.at);
        for at in self.replay.moves.iter().map(|(at, _)| *at).chain(turn) {
            if at <= now { from = from.max(at) } else { to = to.min(at) }
        }
        to.since(from).as_micros()
    }
}
