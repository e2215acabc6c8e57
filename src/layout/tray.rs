//! The cards of what is selected. They are in the drawer, or else lie on the frame.

use super::screens;
use crate::features::look;
use crate::features::prelude::*;
use crate::features::server::server_card;
use crate::features::shared::pane::answer_first;

pub(super) const PANE: Pane = Pane::new(Follows::Time, |cx, on| {
    let card = match cx.player.selected_server().and_then(|server| cx.player.world().host(server)) {
        Some(_) if cx.player.hides_commits() && cx.screen.detail(cx.player) == Detail::Tools => Some(html! {
            <div class="card"><div class="card-top">{ answer_first() }{ button(look::Command::Close, None, on) }</div></div>
        }),
        Some(host) if cx.screen.plays_by_hand(cx.player) => {
            screens::of_playing().map(|playing| (playing.menu)(cx, host, on))
        }
        Some(host) => {
            let state = screens::of_details(cx).map(|details| (details.server_state)(cx.player, host));
            Some(server_card(&cx.for_feature(), host, state, on))
        }
        None => LazyFeature::of_card(cx.player).map(|card| cx.feature_view(card, on)),
    };
    card.map_or_else(Html::default, |card| html! { <div class="tray">{ card }</div> }).into()
});

/// The card of a cell of the logs.
pub(super) const ENTRY: Pane = Pane::new(Follows::Events, |cx, on| {
    let card = LazyFeature::of_cell(cx.player).map(|card| cx.feature_view(card, on));
    card.map_or_else(Html::default, |card| html! { <div class="entry-tray">{ card }</div> }).into()
});
