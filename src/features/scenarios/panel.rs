//! The Scenario panel: lessons, text and console.

use super::{ScenarioTab, State, library, text};
use crate::features::prelude::*;
use crate::features::scenarios;
use crate::features::shared::room::Inset;

/// The commands that open its parts, and whether each is the chosen one.
pub(crate) fn parts(room: &Room<State>) -> [(Command, bool); 3] {
    let all = [ScenarioTab::Library, ScenarioTab::Text, ScenarioTab::Catch];
    all.map(|part| (scenarios::Command::Show(part).into(), part == room.own.part))
}

/// The panel.
pub(crate) fn scenario(room: &Room<State>, on: &Callback<Command>) -> Html {
    let chosen = room.own.part;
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
