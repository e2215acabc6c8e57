//! A watcher that another crate adds to an experiment. Like the built-in watchers, it is part of every keyframe, so going back
//! restores it.

use std::any::Any;
use std::fmt::Debug;
use std::panic::{RefUnwindSafe, UnwindSafe};

use check::Judges;
use raft::ServerId;
use sim::{Event, World};

use crate::{Chronicle, Experiment};

/// An additional watcher. Its state must depend only on the steps that it is shown.
///
/// The bounds keep the auto traits of [`Experiment`].
pub trait Extension: Any + Debug + Send + Sync + UnwindSafe + RefUnwindSafe {
    /// Reads one step. If it returns a server, the step counts as a [decision](Experiment::last_decision) of that server.
    fn observe(&mut self, step: &ObservedStep<'_>) -> Option<ServerId>;

    /// A copy for a keyframe.
    fn duplicate(&self) -> Box<dyn Extension>;
}

/// One step of a run, which the built-in watchers have already seen.
#[non_exhaustive]
pub struct ObservedStep<'a> {
    /// The world after the step.
    pub world: &'a World,
    /// The records of the step.
    pub happened: &'a [Event],
    /// Whether the step is an action of the scenario.
    pub is_scripted: bool,
    /// The judges after the step.
    pub judges: &'a Judges,
    /// The chronicle after the step.
    pub chronicle: &'a Chronicle,
}

impl Clone for Box<dyn Extension> {
    fn clone(&self) -> Self {
        self.duplicate()
    }
}

impl Experiment {
    /// Adds a watcher, or replaces the one that was added before. The run is replayed up to the cursor, so the result doesn't depend
    /// on when this is called.
    pub fn attach(&mut self, extension: Box<dyn Extension>) {
        self.leave();
        self.history.restart_observer(|watchers| watchers.extension = Some(extension));
    }

    /// The added watcher at the cursor, if it has this type.
    #[must_use]
    pub fn extension<E: Extension>(&self) -> Option<&E> {
        let extension: &dyn Any = self.watch().extension.as_deref()?;
        extension.downcast_ref()
    }
}
