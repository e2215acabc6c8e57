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
    /// Whether the visitor has chosen that size. Otherwise the step buttons go by decision.
    has_chosen_size: bool,
}

impl Feature for State {}
