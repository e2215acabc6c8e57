//! The whole cluster, its members and its timers.

mod command;

use crate::features::prelude::*;

pub use command::Command;

/// This feature has no state.
#[derive(Default)]
pub struct State;

impl Feature for State {}
