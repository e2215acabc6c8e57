//! Opening links, and choosing a file.

mod command;
mod overlay;

use crate::features::prelude::*;

pub use command::Command;
pub(crate) use overlay::overlay;

/// The state of dragging a file onto the page.
#[derive(Default)]
pub struct State {
    /// Whether a file is being dragged over the page.
    pub(crate) is_dragged: bool,
}

impl Feature for State {}
