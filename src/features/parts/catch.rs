//! The *Catch the bug* game, in which the visitor writes a test (a scenario with expectations) that passes on correct Raft and
//! fails on a flawed Raft.

mod attempt;
mod command;
pub(crate) mod panel;
mod suite;

use raft::Flaw;

use crate::features::prelude::*;
use crate::features::shared::frame_request::FrameRequest;

pub use command::Command;

/// The state of *Catch the bug*: the open level, and the results of the visitor's tests.
#[derive(Default)]
pub struct State {
    open: Open,
    /// How many hints are visible.
    hints: usize,
    /// Expert mode: the page says that the servers are broken, but not how.
    is_secret: bool,
    /// The latest attempt at the open level.
    last_attempt: Option<attempt::AttemptResult>,
    /// The progress and results of running the visitor's test suite against every flaw.
    checked: Option<suite::SuiteCheck>,
    /// The student number that the visitor has typed. It goes into the completion code, which a student submits as homework.
    number: String,
    /// Whether `attempt::translate_scenarios` has been called to register the translations for the levels' scenarios.
    is_translated: bool,
}

/// What the panel shows.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
enum Open {
    /// The list of levels.
    #[default]
    Levels,
    /// The level for this flaw.
    Level(Flaw),
    /// The editor for a single test suite that covers all flaws.
    All,
}

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        panel::catch(&cx.for_feature(), on)
    }

    fn sync(&mut self, player: &mut Player, _: &mut Screen) {
        if !std::mem::replace(&mut self.is_translated, true) {
            attempt::translate_scenarios();
        }
        player.shows.flaws = !self.keeps_secret(player);
    }

    fn frame_request(&self, cx: &ViewContext) -> Option<FrameRequest<'_>> {
        self.shows_both_runs(cx.player, cx.screen).then_some(FrameRequest::Room)
    }

    fn tick(&mut self, _: u64, _: &mut Player, _: &mut Screen) {
        self.continue_check();
    }

    fn is_busy(&self) -> bool {
        self.is_checking()
    }
}
