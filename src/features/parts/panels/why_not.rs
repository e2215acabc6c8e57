//! The *Why not?* panel, which explains why something hasn't happened, such as why a server isn't the leader.

mod command;
mod panel;
mod question;

use crate::features::prelude::*;

pub use command::Command;

/// The *Why not?* panel. It has no state of its own. The `Player` stores the question, because shared links include it.
#[derive(Default)]
pub struct State;

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        panel::why_not(&cx.for_feature(), on)
    }
}

pub(in crate::features) const PANEL: PanelEntry = PanelEntry {
    name: "why-not",
    shows: "reasons why something has not happened",
    control: crate::control::button("open-why-not", translatable("Why not?"), translatable("Why not?"))
        .help(translatable("Explain why something has not happened"))
        .keys(&["w"]),
    pane: Pane::lazy(Follows::Events, LazyFeature::WhyNot).unless(Player::hides_forecasts),
};
