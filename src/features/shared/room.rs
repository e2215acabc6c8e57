//! What a feature sees while it draws or decides.

use std::ops::Deref;

use player::Player;
use yew::{Callback, Html};

use super::classes::Extent;
use super::screen::Screen;
use crate::features::shared::offer::{Offer, Offered};
use crate::features::{Command, LazyFeature, Page};

/// What all features see: the player, the screen, and which commands are available.
#[derive(Clone, Copy)]
pub(crate) struct Hall<'a> {
    pub(crate) player: &'a Player,
    pub(crate) screen: &'a Screen,
    /// How much of a list is drawn.
    pub(crate) extent: Extent,
    pub(super) page: &'a Page,
}

/// The same, and what one feature remembers.
pub(crate) struct Room<'a, S> {
    pub(crate) own: &'a S,
    hall: Hall<'a>,
}

/// What a feature remembers.
pub(crate) trait Resident {
    fn of(page: &Page) -> &Self;
}

/// What one feature draws inside another.
#[derive(Clone, Copy)]
pub(crate) enum Inset {
    Catch,
    Console,
    Loading,
    Symbols,
}

impl Page {
    pub(crate) fn hall(&self) -> Hall<'_> {
        Hall { player: &self.player, screen: &self.screen, extent: Extent::Whole, page: self }
    }
}

impl<'a, S> Deref for Room<'a, S> {
    type Target = Hall<'a>;

    fn deref(&self) -> &Hall<'a> {
        &self.hall
    }
}

impl Deref for Hall<'_> {
    type Target = Player;

    fn deref(&self) -> &Player {
        self.player
    }
}

impl<'a> Hall<'a> {
    /// The room that a view asks for. A feature can only name its own.
    pub(crate) fn enter<S: Resident>(&self) -> Room<'a, S> {
        Room { own: S::of(self.page), hall: *self }
    }

    pub(crate) fn inset(&self, inset: Inset, on: &Callback<Command>) -> Html {
        inset.draw(self.page, on)
    }

    /// The view of a feature in a part, or a placeholder until that has arrived.
    pub(crate) fn view(&self, feature: LazyFeature, on: &Callback<Command>) -> Html {
        self.view_if_loaded(feature, on).unwrap_or_else(|| self.inset(Inset::Loading, on))
    }

    /// The view of a feature in a part; `None` until that has arrived.
    pub(crate) fn view_if_loaded(&self, feature: LazyFeature, on: &Callback<Command>) -> Option<Html> {
        Some(self.page.features.loaded(feature)?.view(self, on))
    }

    /// Whether a command is available at the moment.
    pub(crate) fn offer(&self, command: impl Into<Command>) -> Offer {
        self.page.offer(&command.into())
    }

    /// Whether the visitor may not do this.
    pub(crate) fn is_locked(&self, command: impl Into<Command>) -> bool {
        self.page.lock(&command.into()).is_some()
    }

    /// A command, with the reason if it is not available.
    pub(crate) fn offered(&self, command: impl Into<Command>) -> Offered {
        self.page.offered(command.into())
    }

    /// The same; `None` if it is not on the page.
    pub(crate) fn offered_if_present(&self, command: impl Into<Command>) -> Option<Offered> {
        let command = command.into();
        match self.offer(&command) {
            Offer::Yes => Some((command, None)),
            Offer::No(why) => Some((command, Some(why))),
            Offer::Absent => None,
        }
    }
}
