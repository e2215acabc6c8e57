//! Playing, and moving through time.

mod command;
pub(crate) mod timeline;
pub(crate) mod transport;

use experiment::Landmark;

use crate::features::prelude::*;

pub use command::{Command, Step};

/// How the visitor steps through time.
#[derive(Default)]
pub struct State {
    /// The step size; `None` is one event.
    pub step_by: Option<Landmark>,
    /// Whether the visitor has chosen a step size. If not, the step buttons move from one server decision to the next.
    has_chosen_size: bool,
}

impl Feature for State {}
