//! The card for the selected server, which shows what the server knows or how it made its latest decision. This module also computes the
//! `Sight`, which the picture of the cluster uses to show that server's point of view.

mod actions;
mod command;
mod decides;
mod knows;
mod links;

use player::decision::Decision;
use player::sight::Sight;

use crate::features::prelude::*;
use crate::features::{Command as AnyCommand, time};
pub use command::Command;

/// The state of the open server card.
#[derive(Default)]
pub struct State {
    side: Side,
    /// The moment at which the card was opened.
    opened: Option<Moment>,
    /// The decision that the card shows. It is cached, because finding it requires a replay.
    decision: Option<Decision>,
}

/// The part of a server's card that is shown when the screen is too small for the whole card.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Side {
    /// The server's variables.
    #[default]
    Front,
    /// The server's network links. If a phone has no room for both directions, as in a large cluster, only the outgoing links are shown.
    Links,
    /// Like `Links`, but if there is no room for both directions, only the incoming links are shown.
    IncomingLinks,
    /// The sides of a network partition that the server can join.
    Sides,
}

impl Feature for State {
    fn on_event(&mut self, event: &PlayerEvent, _: &mut Player, _: &mut Screen) {
        if let PlayerEvent::Selected | PlayerEvent::RunBegan = event {
            *self = State::default();
        }
    }

    fn sync(&mut self, player: &mut Player, screen: &mut Screen) {
        let Some(host) = player.selected_host().filter(|_| screen.looks_inside(player)) else {
            *self = State::default();
            let earlier = player.inspection.sight.take();
            player.inspection.sight = Sight::of_figure(player, earlier);
            return;
        };
        // While playback is moving to the next decision by a server, don't update the card for the moments in between.
        if player.is_under_way() && player.shows_decision() {
            return;
        }
        let now = player.run.moment();
        let opened = *self.opened.get_or_insert(now);
        let kept = self.decision.take().filter(|decision| decision.moment == now);
        self.decision =
            if player.shows_decision() { kept.or_else(|| Decision::latest(&player.run)) } else { None };
        // Selecting a server makes the picture of the cluster show only what that server knows. When the tool panels are open, a server can
        // stay selected for a long time, so in that layout the picture goes back to normal as soon as something happens.
        let is_wanted =
            screen.has_inspector(player) || self.decision.is_some() || opened == now && !player.is_playing();
        let is_known = !player.waits_for_answer() && !player.has_guests() && player.has_taught_entries();
        let sight = (is_wanted && is_known).then(|| Sight::of(host, self.decision.as_ref(), opened, player));
        if sight.as_ref() != player.inspection.sight.as_deref() {
            player.inspection.sight = sight.map(Rc::new);
        }
    }

    fn view(&self, cx: &ViewContext, on: &Callback<AnyCommand>) -> Html {
        let Some(host) = cx.player.selected_host() else { return Html::default() };
        let decision = self.decision.as_ref().filter(|_| !cx.player.waits_for_answer());
        match decision {
            _ if !cx.screen.has_inspector(cx.player) => in_panel(cx, host, decision, on),
            Some(decision) => decides::card(cx, decision, on),
            None => knows::card(&cx.for_feature(), host, on),
        }
    }
}

/// Draws the selected server's latest decision, or else the switches that cut and heal its links. This content goes inside the server's
/// panel, which replaces the server's card while the tool panels are open.
fn in_panel(cx: &ViewContext, host: &Host, decision: Option<&Decision>, on: &Callback<AnyCommand>) -> Html {
    // These buttons are normally among the playback controls, so only add them here if the playback controls are hidden.
    let steps = (!cx.screen.panels.shows(Panel::Transport))
        .then(|| cx.visible_buttons([time::Command::PreviousDecision, time::Command::NextDecision], on));
    let body = match decision {
        Some(decision) => Some(decides::body(decision, cx.player)),
        None => links::switches(cx, host.id(), on),
    };
    html! { <div class="inside in-panel">if let Some(steps) = steps { <div class="by-decision">{ steps }</div> }{ body }</div> }
}

/// Draws a card's heading. On a phone, the card covers the page's headline, so the heading shows that headline instead of `title`.
fn heading(title: String, cx: &ViewContext) -> Html {
    let headline =
        cx.player.inspection.sight.as_ref().map_or_else(|| title.clone(), |sight| sight.headline.clone());
    html! { <h2><span class="in-short">{ title }</span><span class="in-full">{ headline }</span></h2> }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
