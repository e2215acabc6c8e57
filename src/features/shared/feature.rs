//! The hooks that the page calls on every feature.

use experiment::Experiment;
use player::{Player, PlayerEvent};
use yew::{Callback, Html};

use super::context::ViewContext;
use super::frame_request::FrameRequest;
use super::pane::Drawing;
use super::screen::Screen;
use crate::features::Command;

/// The hooks of a feature, implemented by its `State`. The page calls them on all features, and each is optional.
#[allow(unused_variables, reason = "a hook does nothing by default")]
pub(crate) trait Feature {
    /// Called when a new run begins, to reset whatever belonged to the previous one.
    fn begin_run(&mut self) {}

    /// Called for each event that the player emits.
    fn on_event(&mut self, event: &PlayerEvent, player: &mut Player, screen: &mut Screen) {}

    /// Called after each step of the simulation during playback, up to thousands of times in a frame.
    fn on_step(&mut self, run: &Experiment) {}

    /// Called in each animation frame, with the wall-clock time since the previous one.
    fn tick(&mut self, elapsed_us: u64, player: &mut Player, screen: &mut Screen) {}

    /// Called after each command and each frame. Anything may have changed: the run, the open panel, the open dialog.
    fn sync(&mut self, player: &mut Player, screen: &mut Screen) {}

    /// Whether the feature needs more animation frames to finish its work.
    fn is_busy(&self) -> bool {
        false
    }

    /// Adds the visitor's preferences, one per line. Defaults are left out.
    fn preferences(&self, player: &Player, screen: &Screen, lines: &mut Vec<String>) {}

    /// Restores a preference from an earlier visit. Returns false if `line` doesn't belong to this feature.
    fn restore_preference(&mut self, line: &str, player: &mut Player, screen: &mut Screen) -> bool {
        false
    }

    /// Returns the visitor's unfinished edits as lines to add to the saved session, so that a reload keeps the edits.
    fn draft(&self) -> Option<&[String]> {
        None
    }

    /// Lets the feature restore the visitor's unfinished edits. `lines` come from a restored session, and the feature removes the lines
    /// that its `draft` method had saved.
    fn claim_draft(&mut self, lines: &mut Vec<String>) {}

    /// What a lazily loaded feature asks the layout to draw outside the feature's own view.
    fn frame_request(&self, cx: &ViewContext) -> Option<FrameRequest<'_>> {
        None
    }

    /// Renders the view of a lazily loaded feature. Features in the main bundle don't need this hook: the page calls their views directly.
    fn view(&self, cx: &ViewContext, on: &Callback<Command>) -> Html {
        Html::default()
    }

    /// Renders a lazily loaded feature as a panel. Override this method if something in the panel moves in every frame.
    fn drawing(&self, cx: &ViewContext, on: &Callback<Command>) -> Drawing {
        self.view(cx, on).into()
    }
}
