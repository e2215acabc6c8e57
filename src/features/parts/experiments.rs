//! The Experiments panel: measurements over many runs, the search for a violation, and random faults.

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
use crate::features::shared::frame_request::FrameRequest;
use crate::features::shared::part::entry;

use decision::PastChances;
use job::Explored;
use task::{ExplorationStart, Limits, SearchState};

pub use command::Command;

entry! {
    /// The entry point that lets the background worker call [`job::work`] directly, without a panel.
    pub(crate) fn work() -> fn(&str, &dyn Fn() -> bool) -> String, in experiments { |request, is_late| job::work(request, is_late) }
}

/// The state of the Experiments panel. It is kept when another run starts, so that the visitor can open one of an
/// experiment's runs without losing the results.
#[derive(Default)]
pub struct State {
    /// The experiment that the visitor has chosen to measure.
    pub question: Question,
    /// The measurements so far.
    pub survey: Option<Survey>,
    /// The flaw to enable while searching random runs for a violation, if any.
    pub flaw: Option<Flaw>,
    /// The progress of the search for a violation in random runs.
    pub search: SearchState,
    /// The outcome that the visitor has chosen to analyze, such as "S1 leads". This is an index into the list from `decision::outcomes`.
    pub outcome: usize,
    /// How likely the chosen outcome was at earlier moments of the run.
    pub decision: Option<PastChances>,
    /// The limits of the exhaustive search, if the visitor has chosen them.
    limits: Option<Limits>,
    /// The progress of the exhaustive search, and the limits that it ran with.
    explored: Option<(Explored, Limits)>,
    /// Where the exhaustive search began.
    exploration_start: Option<ExplorationStart>,
    /// The background worker's current task.
    task: Option<Job>,
    /// The most recently started task, which may have finished.
    latest: Option<Job>,
    /// The number of requests sent to the worker, which is also the id of the latest request. Answers to earlier requests are ignored.
    requests: u64,
    /// How long the current task has taken.
    spent_ms: u64,
    /// The generator of random faults, while random faults are switched on.
    faults: Option<Trouble>,
}

/// A task for the background worker.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Job {
    /// Take the measurement that the visitor has chosen, over many runs.
    Measure,
    /// Search random runs for a violation.
    Search,
    /// Find the event that decided an outcome of the run, such as which server leads.
    Decide,
    /// Search all reachable states.
    Explore,
}

pub(in crate::features) const PANEL: PanelEntry = PanelEntry {
    name: "experiments",
    shows: "measurements in many runs, and a search for violations",
    control: crate::control::button(
        "open-experiments",
        translatable("Experiments"),
        translatable("Experiments"),
    )
    .help(translatable("Measure something in many runs, or search for a violation"))
    .keys(&["T"]),
    pane: Pane::lazy(Follows::Events, LazyFeature::Experiments).unless(Player::owes_answer),
};

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        panel::experiments(&cx.for_feature(), on)
    }

    fn frame_request(&self, cx: &ViewContext) -> Option<FrameRequest<'_>> {
        Some(FrameRequest::Chances(self.chances(cx.player)))
    }

    fn begin_run(&mut self) {
        self.faults = None;
    }

    /// Injects the next random fault when it is due. No faults are injected while the visitor is viewing an earlier moment of the run.
    fn tick(&mut self, _: u64, player: &mut Player, _: &mut Screen) {
        if let Some(faults) =
            self.faults.as_mut().filter(|_| player.time_passes().is_some() && player.run.is_at_end())
            && let Some(action) = faults.next(player.world())
        {
            // The fault may be impossible in the current state. In that case, skip it and wait for the next one.
            let _ = player.run.act(action);
        }
    }
}
