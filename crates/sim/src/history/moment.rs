//! Moments of a history, and the actions applied at them.

use raft::Time;

use crate::{Action, Suspicion, World};

/// A point in a run. It consists of the number of events so far and a time. The time is never later than the next event.
///
/// The time alone is not enough, because several events and actions can share a microsecond.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Moment {
    /// The number of events so far, including actions.
    pub events: u64,
    /// The virtual time. A time before the latest event is treated as the time of that event.
    pub at: Time,
}

impl Suspicion {
    /// The moment right after the server made the decision that this `Suspicion` is about.
    #[must_use]
    pub fn moment(&self) -> Moment {
        Moment { events: self.events, at: self.at }
    }
}

/// An action with the moment at which it was applied.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct TimedAction {
    /// The moment just before the action.
    pub moment: Moment,
    /// The action.
    pub action: Action,
    /// Whether the history's observer, such as a running scenario, requested the action. In a replay, the observer requests the same action
    /// at the same moment.
    pub was_wanted: bool,
}

/// The target of a seek.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Target {
    /// An exact moment, given by its number of events and its time.
    Moment(Moment),
    /// The state after all events and recorded actions up to and including a time.
    Time(Time),
    /// The end of the branch.
    End,
}

impl Moment {
    /// The current moment of a world.
    #[must_use]
    pub fn of(world: &World) -> Moment {
        Moment { events: world.events(), at: world.now() }
    }
}

impl Target {
    /// The target, clamped to `end`.
    pub(super) fn within(self, end: Moment) -> Target {
        match self {
            Target::Moment(moment) if moment < end => self,
            Target::Time(time) if time < end.at => self,
            _ => Target::Moment(end),
        }
    }

    /// Whether the target lies before `moment`.
    pub(super) fn is_before(self, moment: Moment) -> bool {
        match self {
            Target::Moment(target) => target < moment,
            Target::Time(time) => time < moment.at,
            Target::End => false,
        }
    }

    pub(super) fn time(self) -> Time {
        match self {
            Target::Moment(moment) => moment.at,
            Target::Time(time) => time,
            Target::End => Time::ZERO,
        }
    }
}
