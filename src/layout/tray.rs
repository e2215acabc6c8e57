//! The cards for the selected item. They appear in the *Details* drawer if it is open, and otherwise on top of the layout.

use super::{inspector, screens};
use crate::features::look;
use crate::features::prelude::*;
use crate::features::server;
use crate::features::shared::card::ServerCard;
use crate::features::shared::pane::answer_first;

pub(super) const PANE: Pane = Pane::new(Follows::Time, |cx, on| {
    let card = match cx.player.selected_host() {
        Some(_) if cx.player.hides_commits() && cx.screen.detail(cx.player) == Detail::Tools => Some(html! {
            <div class="card"><div class="card-top">{ answer_first() }{ button(look::Command::Close, None, on) }</div></div>
        }),
        Some(host) => match cx.screen.server_card(cx.player) {
            Some(ServerCard::Inspector) => inspector::card(cx, on),
            Some(ServerCard::Panel) => {
                screens::of_details(cx).map(|details| (details.server)(&cx.for_feature(), host, on))
            }
            Some(ServerCard::Menu) | None => Some(server::menu(cx, host, on)),
        },
        None if cx.screen.has_inspector(cx.player) => inspector::card(cx, on),
        None => LazyFeature::of_card(cx.player).map(|card| cx.feature_view(card, on)),
    };
    card.map_or_else(Html::default, |card| html! { <div class="tray">{ card }</div> }).into()
});

/// The card for the selected cell in the logs.
pub(super) const ENTRY: Pane = Pane::new(Follows::Events, |cx, on| {
    let card = LazyFeature::of_cell(cx.player).map(|card| cx.feature_view(card, on));
    card.map_or_else(Html::default, |card| html! { <div class="entry-tray">{ card }</div> }).into()
});
