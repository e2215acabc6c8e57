//! The read-only contexts that a feature gets for rendering, and for checking its commands.

use player::Player;
use yew::{Callback, Html};

use super::classes::Extent;
use super::screen::Screen;
use crate::features::shared::availability::{Availability, CheckedCommand};
use crate::features::{Command, LazyFeature, Page};

/// The context that all features share: the player, the screen, and which commands are available.
#[derive(Clone, Copy)]
pub(crate) struct ViewContext<'a> {
    pub(crate) player: &'a Player,
    pub(crate) screen: &'a Screen,
    /// Whether lists are rendered in full, or only their visible rows.
    pub(crate) extent: Extent,
    /// The functions that describe the run in words. They are lazily loaded together with the views of free play. So this field is only
    /// `Some` in the context that renders the guide (the text and buttons beside the cluster picture).
    pub(crate) narrator: Option<Narrator>,
    pub(super) page: &'a Page,
}

/// The functions that describe what happens in a run that the visitor has changed.
#[derive(Clone, Copy)]
pub(crate) struct Narrator {
    /// Returns the headline, and the line of gray text that goes with it.
    pub(crate) words: fn(&ViewContext) -> (String, String),
    /// Renders the screen reader announcements for the visitor's action and its outcome.
    pub(crate) announcements: fn(&ViewContext) -> Html,
}

/// The shared context and one feature's state.
pub(crate) struct FeatureContext<'a, S> {
    pub(crate) state: &'a S,
    pub(crate) player: &'a Player,
    pub(crate) screen: &'a Screen,
    pub(crate) view: ViewContext<'a>,
}

/// Gives access to one feature's state within the `Page`. The `features!` macro implements this trait for each feature's `State`.
pub(crate) trait FeatureState {
    fn of(page: &Page) -> &Self;
}

/// A view that belongs to one feature, and that another feature can embed without importing it. Only lazily loaded features use slots, so
/// the main bundle doesn't contain the code for slots.
#[derive(Clone, Copy)]
pub(crate) enum Slot {
    Branches,
    Catch,
    Causes,
    Console,
    DueReviews,
    ServerActions,
    Symbols,
}

impl Page {
    pub(crate) fn view_context(&self) -> ViewContext<'_> {
        ViewContext {
            player: &self.player,
            screen: &self.screen,
            extent: Extent::Whole,
            narrator: None,
            page: self,
        }
    }
}

impl<'a> ViewContext<'a> {
    /// Combines this context with the feature state `S`. A feature may only ask for its own state.
    pub(crate) fn for_feature<S: FeatureState>(&self) -> FeatureContext<'a, S> {
        FeatureContext { state: S::of(self.page), player: self.player, screen: self.screen, view: *self }
    }

    /// The items on the “things to try” checklist that the visitor has completed.
    pub(crate) fn ticks(&self) -> experiment::Feats {
        self.page.ticks.all(self.player, self.screen)
    }

    /// Renders another feature's view.
    #[inline(always)]
    pub(crate) fn slot(&self, slot: Slot, on: &Callback<Command>) -> Html {
        slot.draw(self.page, on)
    }

    /// Renders the loading status, as a placeholder for a view whose code hasn't loaded.
    pub(crate) fn placeholder(&self, on: &Callback<Command>) -> Html {
        self.page.placeholder(on)
    }

    /// Renders the view of a lazily loaded feature, or a placeholder until the feature has loaded.
    pub(crate) fn feature_view(&self, feature: LazyFeature, on: &Callback<Command>) -> Html {
        self.feature_view_if_loaded(feature, on).unwrap_or_else(|| self.placeholder(on))
    }

    /// Renders the view of a lazily loaded feature; `None` until the feature has loaded.
    pub(crate) fn feature_view_if_loaded(
        &self,
        feature: LazyFeature,
        on: &Callback<Command>,
    ) -> Option<Html> {
        Some(self.page.features.loaded(feature)?.view(self, on))
    }

    /// Whether a command is available at the moment.
    pub(crate) fn availability(&self, command: impl Into<Command>) -> Availability {
        self.page.availability(&command.into())
    }

    /// Whether the host page has locked a command.
    pub(crate) fn is_locked(&self, command: impl Into<Command>) -> bool {
        self.page.lock(&command.into()).is_some()
    }

    /// Pairs `command` with the reason why it is unavailable, if there is one.
    pub(crate) fn checked(&self, command: impl Into<Command>) -> CheckedCommand {
        self.page.checked(command.into())
    }

    /// Pairs `command` with the reason why it is disabled, if there is one. Returns `None` if the command is hidden.
    pub(crate) fn checked_if_visible(&self, command: impl Into<Command>) -> Option<CheckedCommand> {
        let command = command.into();
        match self.availability(&command) {
            Availability::Enabled => Some((command, None)),
            Availability::Disabled(why) => Some((command, Some(why))),
            Availability::Hidden => None,
        }
    }
}
