//! The card of a server: what it knows, or how it has just decided. This part also makes the `Sight` for the picture.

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

/// The open card.
#[derive(Default)]
pub struct State {
    side: Side,
    /// When it was opened.
    opened: Option<Moment>,
    /// The open decision. Finding it takes a replay, so it is kept.
    decision: Option<Decision>,
}

/// What a card shows, where there is no room for all of it.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Side {
    /// The variables.
    #[default]
    Front,
    /// The links. With many servers, a phone has only those from this one.
    Links,
    /// The links. With many servers, a phone has only those to this one.
    IncomingLinks,
    /// The sides of a split that it can join.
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
            let earlier = player.sight.take();
            player.sight = Sight::of_figure(player, earlier);
            return;
        };
        // The moments on the way to the next decision mean nothing.
        if player.is_under_way() && player.shows_decision() {
            return;
        }
        let now = player.run.moment();
        let opened = *self.opened.get_or_insert(now);
        let kept = self.decision.take().filter(|decision| decision.moment == now);
        self.decision =
            if player.shows_decision() { kept.or_else(|| Decision::latest(&player.run)) } else { None };
        // Among the tools, a server stays selected for long, so the whole picture returns as soon as something happens.
        let is_wanted =
            screen.has_inspector(player) || self.decision.is_some() || opened == now && !player.is_playing();
        let is_known = !player.waits_for_answer() && !player.has_guests() && player.has_taught_entries();
        let sight = (is_wanted && is_known).then(|| Sight::of(host, self.decision.as_ref(), opened, player));
        if sight.as_ref() != player.sight.as_deref() {
            player.sight = sight.map(Rc::new);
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

/// What it adds to the server's panel among the tools.
fn in_panel(cx: &ViewContext, host: &Host, decision: Option<&Decision>, on: &Callback<AnyCommand>) -> Html {
    // Usually the row of playback has them.
    let steps = (!cx.screen.panels.shows(Panel::Transport))
        .then(|| cx.visible_buttons([time::Command::PreviousDecision, time::Command::NextDecision], on));
    let body = match decision {
        Some(decision) => Some(decides::body(decision, cx.player)),
        None => links::switches(cx, host.id(), on),
    };
    html! { <div class="inside in-panel">if let Some(steps) = steps { <div class="by-decision">{ steps }</div> }{ body }</div> }
}

/// The heading of a card. On a phone it covers the headline, and so says that instead.
fn heading(title: String, cx: &ViewContext) -> Html {
    let headline = cx.player.sight.as_ref().map_or_else(|| title.clone(), |sight| sight.headline.clone());
    html! { <h2><span class="in-short">{ title }</span><span class="in-full">{ headline }</span></h2> }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
