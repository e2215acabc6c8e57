//! The raw record of a run: the events of each step, and the state of the world after that step.

use experiment::Experiment;
use raft::{Reason, ServerId};
use sim::{Action, Event, EventKind, Moment, World};

pub(super) struct Step {
    pub moment: Moment,
    pub events: Vec<Event>,
    pub world: World,
    /// How many violations of Raft's properties have been found so far.
    pub violations: usize,
}

impl Step {
    fn at_cursor(run: &Experiment, events: &[Event]) -> Step {
        let violations = run.judges().violations().len();
        Step { moment: run.moment(), events: events.to_vec(), world: run.world().clone(), violations }
    }

    pub(super) fn kinds(&self) -> impl Iterator<Item = &EventKind> {
        self.events.iter().map(|event| &event.kind)
    }

    pub(super) fn reasons(&self) -> impl Iterator<Item = (ServerId, Reason)> {
        self.kinds().filter_map(|kind| match *kind {
            EventKind::Explained { server, reason } => Some((server, reason)),
            _ => None,
        })
    }

    pub(super) fn action(&self) -> Option<&Action> {
        if let Some(EventKind::Acted(action)) = self.kinds().next() { Some(action) } else { None }
    }
}

/// Replays a run from its very start up to its cursor. The step at index *n* is the step whose `moment.events` is *n*, so the step at index
/// 0 is the initial state and has no events. `look` is called after each step.
pub(super) fn record(run: &Experiment, look: &mut dyn FnMut(&Experiment)) -> Vec<Step> {
    let mut copy = run.clone();
    copy.seek(Moment { events: 0, at: raft::Time::ZERO });
    let mut steps = vec![Step::at_cursor(&copy, &[])];
    while copy.moment().events < run.moment().events {
        copy.step();
        steps.push(Step::at_cursor(&copy, copy.happened()));
        look(&copy);
    }
    steps
}
