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
    /// How much of a list is drawn.
    pub(crate) extent: Extent,
    /// It comes with the views of free play, so only the guide has it.
    pub(crate) narrator: Option<Narrator>,
    pub(super) page: &'a Page,
}

/// Tells what happens in a run that the visitor has changed.
#[derive(Clone, Copy)]
pub(crate) struct Narrator {
    /// The headline and the gray line.
    pub(crate) words: fn(&ViewContext) -> (String, String),
    /// The announcements of the visitor's action and of its outcome.
    pub(crate) announcements: fn(&ViewContext) -> Html,
}

/// The shared context and one feature's state.
pub(crate) struct FeatureContext<'a, S> {
    pub(crate) state: &'a S,
    pub(crate) player: &'a Player,
    pub(crate) screen: &'a Screen,
    pub(crate) view: ViewContext<'a>,
}

/// Finds a feature's state in the page. `features!` implements it for each `State`.
pub(crate) trait FeatureState {
    fn of(page: &Page) -> &Self;
}

/// A view of one feature that another one embeds without importing it. Only parts do, so the main bundle has none of these.
#[derive(Clone, Copy)]
pub(crate) enum Slot {
    Branches,
    Catch,
    Causes,
    Console,
    DueReviews,
    TaskActions,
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
    /// This context with the state `S`. A feature can only name its own state.
    pub(crate) fn for_feature<S: FeatureState>(&self) -> FeatureContext<'a, S> {
        FeatureContext { state: S::of(self.page), player: self.player, screen: self.screen, view: *self }
    }

    /// The things to try that are ticked off.
    pub(crate) fn ticks(&self) -> experiment::Feats {
        self.page.ticks.all(self.player, self.screen)
    }

    /// Renders another feature's view.
    #[inline(always)]
    pub(crate) fn slot(&self, slot: Slot, on: &Callback<Command>) -> Html {
        slot.draw(self.page, on)
    }

    /// The loading status in place of a view whose part hasn't arrived.
    pub(crate) fn placeholder(&self, on: &Callback<Command>) -> Html {
        self.page.placeholder(on)
    }

    /// The view of a feature in a part, or a placeholder until that has arrived.
    pub(crate) fn feature_view(&self, feature: LazyFeature, on: &Callback<Command>) -> Html {
        self.feature_view_if_loaded(feature, on).unwrap_or_else(|| self.placeholder(on))
    }

    /// The view of a feature in a part; `None` until that has arrived.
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

    /// A command, with the reason if it is not available.
    pub(crate) fn checked(&self, command: impl Into<Command>) -> CheckedCommand {
        self.page.checked(command.into())
    }

    /// A command, with the reason if it is disabled; `None` if it is hidden.
    pub(crate) fn checked_if_visible(&self, command: impl Into<Command>) -> Option<CheckedCommand> {
        let command = command.into();
        match self.availability(&command) {
            Availability::Enabled => Some((command, None)),
            Availability::Disabled(why) => Some((command, Some(why))),
            Availability::Hidden => None,
        }
    }
}
