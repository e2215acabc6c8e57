//! What happens to every feature.

use experiment::Experiment;
use player::{Cue, Player};
use yew::{Callback, Html};

use super::pane::Drawing;
use super::room::Hall;
use super::screen::Screen;
use crate::features::Command;

/// What a feature remembers. The page calls these hooks for all features, and each implements those that it needs.
#[allow(unused_variables, reason = "a hook does nothing by default")]
pub(crate) trait Feature {
    /// Another run has begun, about which nothing is known yet.
    fn begin_run(&mut self) {}

    /// The player tells what has happened.
    fn hear(&mut self, cue: &Cue, player: &mut Player, screen: &mut Screen) {}

    /// Playback has come to the next event.
    fn see(&mut self, run: &Experiment) {}

    /// This much wall-clock time has passed.
    fn pass(&mut self, elapsed_us: u64, player: &mut Player, screen: &mut Screen) {}

    /// Anything may have changed: the run, the open panel, the open dialog.
    fn follow(&mut self, player: &Player, screen: &mut Screen) {}

    /// Whether it needs frames to finish its work.
    fn is_busy(&self) -> bool {
        false
    }

    /// Adds the visitor's preferences, one per line. Defaults are left out.
    fn habits(&self, player: &Player, screen: &Screen, lines: &mut Vec<String>) {}

    /// Restores a preference of an earlier visit. False if the line is not one of its own.
    fn resume(&mut self, line: &str, player: &mut Player, screen: &mut Screen) -> bool {
        false
    }

    /// What a feature in a part shows. The page calls the views of the other features by name.
    fn view(&self, hall: &Hall, on: &Callback<Command>) -> Html {
        Html::default()
    }

    /// Its view as a panel.
    fn drawing(&self, hall: &Hall, on: &Callback<Command>) -> Drawing {
        self.view(hall, on).into()
    }
}
