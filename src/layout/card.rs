//! The menu and the card of the selection. There is at most one card. It is in the *Details* drawer if that is open, and otherwise in a place
//! that `www/styles/panels/card.css` chooses.

use crate::control::icon;
use crate::effect::selector_of;
use crate::features::prelude::*;
use crate::features::shared::action_menu::ActionMenu;
use crate::features::shared::draw;
use crate::features::{look, message, server};
use crate::ui::announcement::{Due, announcement};
use crate::ui::{Popover, spoken};

/// The feature that draws the open card.
pub(super) fn shown(cx: &ViewContext) -> Option<LazyFeature> {
    let player = cx.player;
    let screen = cx.screen;
    // Someone who steps through decisions with a tool open wants to watch the tool, and the headline describes each decision.
    let card = screen.card(player).filter(|_| !(player.shows_decision() && screen.has_drawer(player)));
    let has_evidence = screen.detail(player) == Detail::Tools && screen.panels.shows(Panel::Card);
    card.or(LazyFeature::of_evidence(player).filter(|_| has_evidence))
}

pub(super) const PANE: Pane = Pane::new(Follows::Time, |cx, on| {
    html! { if let Some(card) = shown(cx) { <div class="tray">{ cx.feature_view(card, on) }</div> } }.into()
});

/// The open menu. Screen readers also hear that the run waits for a menu or a card.
pub(super) fn menu(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let player = cx.player;
    let menu = cx.screen.menu(player).and_then(|selected| {
        let menu = match player.selected_flight() {
            Some((_, flight)) => message::menu(cx, flight, on),
            None => server::menu(cx, player.selected_host()?, on),
        };
        Some(draw_menu(menu, selected, on))
    });
    let waits =
        if player.is_held() { translated("The simulation is paused while this is open.") } else { "" };
    html! { <>{ menu.unwrap_or_default() }{ announcement(player, "waiting", Due::WhenChanged, waits) }</> }
}

fn draw_menu(menu: ActionMenu, selected: Selected, on: &Callback<Command>) -> Html {
    let ActionMenu { title: name, subtitle, note, items, to_card } = menu;
    let anchor = selector_of(selected);
    let label = spoken(&tr!("{name}, {subtitle}"));
    html! {
        // With a new element for each selection, `www/element/manners.js` can tell a click that moved the menu from a click beside it.
        <Popover key={anchor.clone()} anchor={anchor.clone()} avoids="[data-server] .body, .log-grid, .headline" class="action-menu" {label}>
            <h2>{ name }{ " " }<span>{ subtitle }</span></h2>
            if !note.is_empty() { <p>{ note }</p> }
            <div class="acts">{ items }</div>
            if let Some(label) = to_card {
                <button type="button" class="to-card" onclick={click(look::Command::OpenCard, on)}>
                    { label }{ draw::icon(icon::FORWARD) }
                </button>
            }
            { button(look::Command::Close, None, on) }
        </Popover>
    }
}
