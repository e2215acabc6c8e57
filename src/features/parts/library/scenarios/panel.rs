//! The Scenario panel: lessons, text and console.

use super::{State, library, text};
use crate::features::prelude::*;
use crate::features::scenarios;
use crate::features::shared::room::Inset;

/// The panel.
pub(crate) fn scenario(room: &Room<State>, on: &Callback<Command>) -> Html {
    let chosen = room.screen.tools.scenario_tab;
    html! {
        <div class="scenario">
            <h2 class="unseen">{ "Lessons and scenarios" }</h2>
            if room.own.kept.is_some() {
                <p class="kept">
                    { "Your earlier text is kept." }
                    { button(scenarios::Command::BringBack, None, on) }
                </p>
            }
            { match chosen {
                ScenarioTab::Library => html! { <div key="library">{ library::library(room, on) }</div> },
                ScenarioTab::Text => html! { <div key="text">{ text::text(room, on) }</div> },
                ScenarioTab::Catch => html! { <div key="catch">{ room.inset(Inset::Catch, on) }</div> },
            } }
            { room.inset(Inset::Console, on) }
        </div>
    }
}
