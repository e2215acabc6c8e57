//! An observer that another crate adds to an experiment. Like the built-in observers, it is stored in every keyframe (a
//! periodic copy of the state), so going back in time restores it.

use std::any::Any;
use std::fmt::Debug;
use std::panic::{RefUnwindSafe, UnwindSafe};

use check::Judges;
use raft::ServerId;
use sim::{Event, World};

use crate::Chronicle;

/// An additional observer of each step. Its state must depend only on the steps that are passed to `observe`.
///
/// The trait bounds ensure that [`Experiment`](crate::Experiment) keeps its auto traits, such as `Send` and `Sync`.
pub trait Extension: Any + Debug + Send + Sync + UnwindSafe + RefUnwindSafe {
    /// Observes one step. If this method returns a server, the step counts as a [decision](crate::Experiment::last_decision) of
    /// that server.
    fn observe(&mut self, step: &ObservedStep<'_>) -> Option<ServerId>;

    /// Clones the extension, so that it can be stored in a keyframe.
    fn duplicate(&self) -> Box<dyn Extension>;
}

/// One step of a run, which the built-in observers have already seen.
pub struct ObservedStep<'a> {
    /// The world after the step.
    pub world: &'a World,
    /// The events that the step produced.
    pub happened: &'a [Event],
    /// Whether the step is an action of the scenario.
    pub is_scripted: bool,
    /// The property checkers, in their state after the step.
    pub judges: &'a Judges,
    /// The outcomes of requests and elections, up to and including this step.
    pub chronicle: &'a Chronicle,
}

impl Clone for Box<dyn Extension> {
    fn clone(&self) -> Self {
        self.duplicate()
    }
}
