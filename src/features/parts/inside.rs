//! The card for the selected server, which shows what the server knows or how it made its latest decision. This module also computes the
//! `Sight`, which the picture of the cluster uses to show that server's point of view.

mod command;
mod decides;
mod decisions;
mod facts;
mod followers;
mod knows;
mod links;

use player::decision::Decision;
use player::sight::Sight;

use crate::features::Command as AnyCommand;
use crate::features::prelude::*;
pub use command::Command;

/// The state of the open server card.
#[derive(Default)]
pub struct State {
    /// The moment at which the card was opened.
    opened: Option<Moment>,
    /// The decision that the card shows. It is cached, because finding it requires a replay.
    decision: Option<Decision>,
}

impl Feature for State {
    fn on_event(&mut self, event: &PlayerEvent, _: &mut Player, _: &mut Screen) {
        if let PlayerEvent::Selected | PlayerEvent::RunBegan = event {
            *self = State::default();
        }
    }

    fn sync(&mut self, player: &mut Player, screen: &mut Screen) {
        let is_open = screen.looks_inside(player) && screen.card(player) == Some(LazyFeature::Inside);
        let Some(host) = player.selected_host().filter(|_| is_open) else {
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
        // With *Details*, a card can stay open for a long time, so the logs go back to normal as soon as something happens.
        let is_wanted = screen.has_covering_card(player)
            || self.decision.is_some()
            || opened == now && !player.is_playing();
        let is_known =
            !player.waits_for_answer() && player.has_taught_entries() && !player.inspection.is_in_rows;
        let sight = (is_wanted && is_known).then(|| Sight::of(host, self.decision.as_ref(), opened, player));
        if sight.as_ref() != player.inspection.sight.as_deref() {
            player.inspection.sight = sight.map(Rc::new);
        }
    }

    fn view(&self, cx: &ViewContext, on: &Callback<AnyCommand>) -> Html {
        let Some(host) = cx.player.selected_host() else { return Html::default() };
        let decision = self.decision.as_ref().filter(|_| !cx.player.waits_for_answer());
        decision.map_or_else(|| knows::card(cx, host, on), |decision| decides::card(cx, decision, on))
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
