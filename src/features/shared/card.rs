//! The cards that show the details of a server, a message or a log entry. This module also chooses which kind of card to show.

use raft::Term;

use super::classes::term_class;
use crate::features::prelude::*;
use crate::ui::spoken;
use crate::ui::{CardFact, facts};

/// What a tap on a server opens.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ServerCard {
    /// A menu with only one or two buttons, for beginners and for the tasks in the ticket shop lessons. Playback continues.
    Menu,
    /// A card with what the server knows. It opens in the inspector, the area that all cards share.
    Inspector,
    /// A panel with all of the server's state and actions, used while the tools are open.
    Panel,
}

impl Screen {
    /// The kind of card that a tap on a server opens; `None` if cards are hidden.
    pub(crate) fn server_card(&self, player: &Player) -> Option<ServerCard> {
        let kind = match self.detail(player) {
            Detail::Tools => ServerCard::Panel,
            Detail::Values => ServerCard::Menu,
            Detail::Logs if player.names().are_given() && player.is_hands_on_task() => ServerCard::Menu,
            Detail::Logs => ServerCard::Inspector,
        };
        self.visible(player).shows(Panel::Card).then_some(kind)
    }

    /// Whether a server's card shows what the server knows. That view needs the lazily loaded chunk `Part::Inside`.
    pub(crate) fn looks_inside(&self, player: &Player) -> bool {
        match self.server_card(player) {
            Some(ServerCard::Inspector) => true,
            Some(ServerCard::Panel) => !player.has_guests() && !player.world().is_replaying(),
            Some(ServerCard::Menu) | None => false,
        }
    }

    /// Whether the card of a server, a message or an entry is open in the inspector.
    pub(crate) fn has_inspector(&self, player: &Player) -> bool {
        match player.selection() {
            _ if self.detail(player) == Detail::Tools => false,
            Some(Selected::Server(_)) => self.server_card(player) == Some(ServerCard::Inspector),
            Some(Selected::Message(_)) => self.visible(player).shows(Panel::Card),
            None => {
                LazyFeature::of_cell(player).is_some() && self.visible(player).shows(Panel::Tab(Tab::Logs))
            }
        }
    }
}

/// A card for the inspector, the area that shows the details of the selection. On a phone, the card's content and its actions are placed
/// far apart (`www/styles/panels/inspector.css`).
pub(crate) struct InspectorCard {
    pub(crate) class: Classes,
    /// The card's name for screen readers.
    pub(crate) label: String,
    /// The card's heading, and the buttons beside the heading.
    pub(crate) top: Html,
    pub(crate) body: Html,
    pub(crate) actions: Option<Html>,
}

impl InspectorCard {
    pub(crate) fn draw(self) -> Html {
        html! {
            <div role="group" class={classes!("card", self.class)} aria-label={spoken(&self.label)}>
                <div class="card-face"><div class="card-top">{ self.top }</div>{ self.body }</div>
                if let Some(actions) = self.actions { <div class="acts">{ actions }</div> }
            </div>
        }
    }
}

/// Renders a card whose heading has the color of `term`. The most common `actions` go beside the heading, `more` actions go below
/// it, and the `details` come last.
pub(crate) fn card(
    name: &str,
    subtitle: &str,
    term: Term,
    actions: Html,
    more: Html,
    details: Option<Html>,
    close: Html,
) -> Html {
    html! {
        <div role="group" class={classes!("card", term_class(term))} aria-label={spoken(&tr!("{name}, {subtitle}"))}>
            <div class="card-top">
                <h2>{ name }<span>{ subtitle }</span></h2>
                <div class="acts">{ actions }</div>
                { close }
            </div>
            { more }
            if let Some(details) = details {
                <div class="holds" tabindex="0" role="group" aria-label={translated("Details")}>{ details }</div>
            }
        </div>
    }
}

/// A group of facts in a card.
pub(crate) fn section(title: &'static str, list: &[CardFact]) -> Html {
    html! {
        <section>
            if !title.is_empty() {
                <h3>{ translated(title) }</h3>
            }
            { facts(list) }
        </section>
    }
}
