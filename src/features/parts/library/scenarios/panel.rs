//! The Scenario panel: the text or *Catch the bug*, and the console.

use super::{State, text};
use crate::features::prelude::*;
use crate::features::scenarios;
use crate::features::shared::context::Slot;
use crate::features::shared::pane::homework_first;

/// The Scenario panel.
pub(crate) fn scenario(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let chosen = cx.screen.scenario_tab;
    html! {
        <div class="scenario">
            if cx.state.kept.is_some() {
                <p class="kept">
                    { translated("Your earlier text is kept.") }
                    { button(scenarios::Command::BringBack, None, on) }
                </p>
            }
            { match chosen {
                ScenarioTab::Text if cx.player.has_open_homework() => homework_first(),
                ScenarioTab::Text => html! { <div key="text">{ text::text(cx, on) }</div> },
                ScenarioTab::Catch => html! { <div key="catch">{ cx.view.slot(Slot::Catch, on) }</div> },
            } }
            { cx.view.slot(Slot::Console, on) }
        </div>
    }
}
