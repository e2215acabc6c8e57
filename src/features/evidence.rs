//! Broken guarantees, and the flaws (deliberate bugs) that break them.

mod command;

use crate::features::prelude::*;

pub use command::Command;

/// This feature has no state.
#[derive(Default)]
pub struct State;

impl Feature for State {}
