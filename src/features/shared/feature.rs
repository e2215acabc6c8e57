//! What happens to every feature.

use experiment::Experiment;
use player::{Player, PlayerEvent};
use yew::{Callback, Html};

use super::context::ViewContext;
use super::pane::Drawing;
use super::screen::Screen;
use crate::features::Command;

/// What a feature remembers. The page calls these hooks for all features, and each implements those that it needs.
#[allow(unused_variables, reason = "a hook does nothing by default")]
pub(crate) trait Feature {
    /// Another run has begun, about which nothing is known yet.
    fn begin_run(&mut self) {}

    /// The player tells what has happened.
    fn on_event(&mut self, event: &PlayerEvent, player: &mut Player, screen: &mut Screen) {}

    /// Playback has come to the next event.
    fn on_step(&mut self, run: &Experiment) {}

    /// This much wall-clock time has passed.
    fn tick(&mut self, elapsed_us: u64, player: &mut Player, screen: &mut Screen) {}

    /// Anything may have changed: the run, the open panel, the open dialog.
    fn sync(&mut self, player: &Player, screen: &mut Screen) {}

    /// Whether it needs frames to finish its work.
    fn is_busy(&self) -> bool {
        false
    }

    /// Adds the visitor's preferences, one per line. Defaults are left out.
    fn preferences(&self, player: &Player, screen: &Screen, lines: &mut Vec<String>) {}

    /// Restores a preference of an earlier visit. False if the line is not one of its own.
    fn restore_preference(&mut self, line: &str, player: &mut Player, screen: &mut Screen) -> bool {
        false
    }

    /// What a feature in a part shows. The page calls the views of the other features by name.
    fn view(&self, cx: &ViewContext, on: &Callback<Command>) -> Html {
        Html::default()
    }

    /// Its view as a panel.
    fn drawing(&self, cx: &ViewContext, on: &Callback<Command>) -> Drawing {
        self.view(cx, on).into()
    }
}
