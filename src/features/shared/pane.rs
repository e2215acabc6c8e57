//! Panes: regions of the page whose rendering is cached.
//!
//! Views that change in every frame are redrawn when their values differ (`PartialEq`, `ui::memo`). Every other view is a [`Pane`],
//! which declares what it depends on. `page::drawings` redraws a pane a few times a second if that dependency has changed. So there
//! are no dirty flags or counters that someone could forget to update.

use language::{tr, translatable, translated};
use player::{ANSWER_FIRST, Player};
use yew::{Callback, Html, html};

use super::context::ViewContext;
use super::need::Need;
use crate::control::Control;
use crate::features::{Command, LazyFeature};
use crate::ui::Drawn;

/// The message for something that is unavailable to a student until the homework lesson is finished.
pub(crate) const HOMEWORK_FIRST: &str =
    translatable("This could give away an answer. Finish this homework lesson first");

/// A region of the page that is too expensive to draw in every frame.
#[derive(Clone, Copy)]
pub(crate) struct Pane {
    /// What the pane depends on during playback.
    pub(crate) follows: Follows,
    /// Whether showing the pane would reveal the answer to the open question.
    gives_away: fn(&Player) -> bool,
    source: PaneSource,
}

/// What draws a pane.
#[derive(Clone, Copy)]
enum PaneSource {
    Function(fn(&ViewContext, &Callback<Command>) -> Drawing),
    Lazy(LazyFeature),
}

/// What a pane depends on during playback.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Follows {
    /// The pane depends on the current virtual time.
    Time,
    /// The pane can change with each event of the simulation.
    Events,
    /// The pane can change with each action and each line of the scenario. It is also redrawn when the first log entry appears, because
    /// some settings depend on whether an entry exists.
    Actions,
}

/// The cached rendering of a pane.
pub(crate) enum Drawing {
    /// Finished HTML.
    Still(Drawn),
    /// A cached background, with a foreground that is rendered in every frame.
    Moving(Box<dyn Backdrop>),
}

/// The cached background of a drawing whose foreground moves in every frame. The background is the expensive part to draw.
pub(crate) trait Backdrop {
    /// Whether this cached background is still valid for the current moment. If not, it is redrawn immediately.
    fn fits(&self, cx: &ViewContext) -> bool;

    /// Renders the moving foreground for the current moment on top of this cached background.
    fn show(&self, cx: &ViewContext, on: &Callback<Command>) -> Html;
}

impl Pane {
    /// Creates a pane that `draw` renders. The pane stays visible during questions.
    pub(crate) const fn new(follows: Follows, draw: fn(&ViewContext, &Callback<Command>) -> Drawing) -> Pane {
        Pane { follows, gives_away: |_| false, source: PaneSource::Function(draw) }
    }

    /// Creates the pane for the panel of a lazily loaded feature.
    pub(crate) const fn lazy(follows: Follows, feature: LazyFeature) -> Pane {
        Pane { follows, gives_away: |_| false, source: PaneSource::Lazy(feature) }
    }

    pub(crate) fn draw(self, cx: &ViewContext, on: &Callback<Command>) -> Drawing {
        if (self.gives_away)(cx.player) {
            return if cx.player.waits_for_answer() { answer_first() } else { homework_first() }.into();
        }
        match self.source {
            PaneSource::Function(draw) => draw(cx, on),
            PaneSource::Lazy(feature) => match cx.page.features.loaded(feature) {
                Some(state) => state.drawing(cx, on),
                None => cx.placeholder(on).into(),
            },
        }
    }

    /// The download that is needed to draw this pane; `None` if the pane's code is in the main bundle.
    pub(crate) fn need(self) -> Option<Need> {
        if let PaneSource::Lazy(feature) = self.source { Some(feature.need()) } else { None }
    }

    /// Hides the pane while `gives_away` is true, so that it doesn't reveal the answer to a question.
    pub(crate) const fn unless(self, gives_away: fn(&Player) -> bool) -> Pane {
        Pane { gives_away, ..self }
    }
}

impl From<Html> for Drawing {
    fn from(html: Html) -> Drawing {
        Drawing::Still(Drawn::new(html))
    }
}

/// The placeholder for a view that would give away the answer to a question.
pub(crate) fn answer_first() -> Html {
    withheld(ANSWER_FIRST)
}

/// The placeholder for a view that would give away a later answer in homework.
pub(crate) fn homework_first() -> Html {
    withheld(HOMEWORK_FIRST)
}

fn withheld(why: &'static str) -> Html {
    html! { <p class="answer-first">{ tr!("{}.", translated(why)) }</p> }
}

/// Describes a panel beside the cluster picture. Each feature with a panel has a `PANEL` constant of this type.
pub(crate) struct PanelEntry {
    /// The panel's name in settings and in a session.
    pub(crate) name: &'static str,
    /// A description of what the panel shows, for the reference and the Embed dialog.
    pub(crate) shows: &'static str,
    /// The button that opens the panel.
    pub(crate) control: Control,
    pub(crate) pane: Pane,
}

/// The rendered content that the layout passes to the *Details* drawer.
pub(crate) struct DrawerContents {
    pub(crate) cards: Html,
    pub(crate) panel: Html,
    pub(crate) signs: Html,
    /// The cluster on another branch. It goes in the drawer if the layout has no room for it beside the current cluster.
    pub(crate) beside: Html,
}
