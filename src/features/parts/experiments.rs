//! What many runs measure, the search for a violation, and random faults.

mod command;
mod curves;
mod decision;
pub mod job;
mod panel;
mod task;

use raft::Flaw;
use swarm::Trouble;
use trials::{Question, Survey};

use crate::features::prelude::*;
use crate::features::shared::part::entry;

use decision::PastChances;
use job::Explored;
use task::{Limits, Origin, SearchState};

pub use command::Command;

entry! {
    /// [`job::work`], for a helper that has no panel.
    pub(crate) fn work() -> fn(&str, &dyn Fn() -> bool) -> String, in experiments { |request, is_late| job::work(request, is_late) }
}

/// The state of the Experiments panel. It stays when another run starts, so that a visitor can look at one of its runs.
#[derive(Default)]
pub struct State {
    /// What is measured.
    pub question: Question,
    /// The results so far.
    pub survey: Option<Survey>,
    /// The flaw for the search, if any.
    pub flaw: Option<Flaw>,
    /// How far the search got.
    pub search: SearchState,
    /// What is traced back: the place in `outcomes`.
    pub outcome: usize,
    /// When it was decided.
    pub decision: Option<PastChances>,
    /// How many timeouts, requests and crashes there may be while everything is visited, if the visitor has chosen.
    limits: Option<Limits>,
    /// How far that got, and within which limits.
    explored: Option<(Explored, Limits)>,
    /// Where it began.
    origin: Option<Origin>,
    /// What the helper does at the moment.
    task: Option<Job>,
    /// The task that began last. It may be over.
    latest: Option<Job>,
    /// The number of requests to the helper. It may still answer one that is no longer wanted.
    requests: u64,
    /// How long the current task has taken.
    spent_ms: u64,
    /// Random faults, while they keep coming.
    trouble: Option<Trouble>,
}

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

pub(in crate::features) const PANEL: PanelEntry = PanelEntry {
    name: "experiments",
    shows: "measurements in many runs, and a search for violations",
    tab: "Scenario",
    control: crate::control::button("open-experiments", "Experiments", "Experiments")
        .help("Measure something in many runs, or search for a violation")
        .keys(&["T"]),
    is_wide: true,
    pane: Pane::lazy(Follows::Events, LazyFeature::Experiments),
};
