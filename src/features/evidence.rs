//! Broken guarantees, and the flaws that break them.

mod card;
mod command;

use crate::features::prelude::*;

pub(crate) use card::evidence;
pub use command::Command;

/// It remembers nothing.
#[derive(Default)]
pub struct State;

impl Feature for State {}
