//! What many runs measure, the search for a violation, and random faults.

mod command;
mod curves;
mod decision;
pub mod job;
mod panel;
mod task;

use crate::features::prelude::*;

pub use command::Command;
pub use task::State;

/// What the helper does.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Job {
    /// It measures.
    Measure,
    /// It searches.
    Search,
    /// It finds out when something was decided.
    Decide,
    /// It visits everything that can happen.
    Explore,
}

pub(super) const PANEL: PanelEntry = PanelEntry {
    name: "experiments",
    shows: "measurements in many runs, and a search for violations",
    control: crate::control::button("open-experiments", "Experiments", "Experiments")
        .help("Measure something in many runs, or search for a violation")
        .keys(&["T"]),
    is_wide: true,
    pane: Pane::new(Follows::Events, |hall, on| panel::experiments(&hall.enter(), on).into()),
};
