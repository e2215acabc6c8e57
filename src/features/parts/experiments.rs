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
    /// [`job::work`], for the background worker, which has no panel.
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
    /// The outcome to trace back, as an index into `outcomes`.
    pub outcome: usize,
    /// How likely that outcome was at earlier moments.
    pub decision: Option<PastChances>,
    /// The limits of the exhaustive search, if the visitor has chosen them.
    limits: Option<Limits>,
    /// How far the exhaustive search got, and within which limits.
    explored: Option<(Explored, Limits)>,
    /// Where the exhaustive search began.
    exploration_start: Option<ExplorationStart>,
    /// The background worker's current task.
    task: Option<Job>,
    /// The task that began last. It may be over.
    latest: Option<Job>,
    /// The number of requests to the worker. It may still answer one that is no longer wanted.
    requests: u64,
    /// How long the current task has taken.
    spent_ms: u64,
    /// Random faults, while they keep coming.
    faults: Option<Trouble>,
}

/// A task for the background worker.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Job {
    /// Measure something in many runs.
    Measure,
    /// Search random runs for a violation.
    Search,
    /// Find out when an outcome was decided.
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

    /// Does the next random fault when its time has come. In the past, it waits.
    fn tick(&mut self, _: u64, player: &mut Player, _: &mut Screen) {
        if let Some(faults) =
            self.faults.as_mut().filter(|_| player.time_passes().is_some() && player.run.is_at_end())
            && let Some(action) = faults.next(player.world())
        {
            // It may be impossible at the moment. Then the next one follows.
            let _ = player.run.act(action);
        }
    }
}
