//! Catch the bug: the visitor writes a test that a broken Raft fails.

mod attempt;
mod command;
pub(crate) mod panel;
mod suite;

use raft::Flaw;

use crate::features::prelude::*;
use crate::features::shared::frame_request::FrameRequest;

pub use command::Command;

/// The open level, and what the visitor's test did.
#[derive(Default)]
pub struct State {
    open: Open,
    /// How many hints are visible.
    hints: usize,
    /// Expert mode: the page says that the servers are broken, but not how.
    is_secret: bool,
    /// The latest attempt at the open level.
    last_attempt: Option<attempt::AttemptResult>,
    /// The check of the tests for all flaws.
    checked: Option<suite::SuiteCheck>,
    /// The student's number for the completion code, as typed.
    number: String,
    /// Whether the words in the scenarios of the levels have their translations.
    is_translated: bool,
}

/// What the panel shows.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
enum Open {
    /// The list of levels.
    #[default]
    Levels,
    /// One level.
    Level(Flaw),
    /// One text with tests for all flaws.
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
        self.check_next_flaw();
    }

    fn is_busy(&self) -> bool {
        self.is_checking()
    }
}
