//! The Scenario panel. It shows either the scenario text with the console, or the *Catch the bug* exercise.

use super::draft::EDITOR;
use super::{State, text};
use crate::features::prelude::*;
use crate::features::shared::context::Slot;
use crate::features::shared::draft_bar;
use crate::features::shared::draw::overflow_menu;
use crate::features::shared::pane::homework_first;
use crate::features::{console, scenarios};

/// The Scenario panel.
pub(crate) fn scenario(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let chosen = cx.screen.tool_view.scenario_tab;
    html! {
        <div class="scenario">
            if chosen == ScenarioTab::Catch {
                <div key="catch" class="scenario-page">{ cx.view.slot(Slot::Catch, on) }</div>
            } else {
                if !cx.player.has_open_homework() {
                    <div class="draft-bars">
                        { draft_bar::earlier(&cx.view, EDITOR, scenarios::Command::BringBack, on) }
                        if cx.screen.drafts.text(EDITOR).is_some() {
                            { draft_bar::warning(&cx.view, scenarios::Command::SaveText, translatable("Save as a file"), on) }
                        }
                    </div>
                }
                <div key="text" class="scenario-page">
                    { if cx.player.has_open_homework() { homework_first() } else { text::text(cx, on) } }
                </div>
                { cx.view.slot(Slot::Console, on) }
                { actions(cx, on) }
            }
        </div>
    }
}

/// The buttons beside the console.
fn actions(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let has_text = !cx.player.has_open_homework();
    let item = |command: Command, label| cx.view.menu_item(command, label, on);
    let items = [
        item(console::Command::WhatIDid.into(), translatable("Turn my actions into text")),
        item(console::Command::SaveWhatIDid.into(), translatable("Save my actions as a file")),
        item(scenarios::Command::Copy.into(), translatable("Copy the text")).filter(|_| has_text),
        item(scenarios::Command::Revert.into(), translatable("Revert the text")).filter(|_| has_text),
    ];
    html! {
        <div class="scenario-acts" role="group" aria-label={translated("Text")}>
            if has_text {
                { cx.view.button(scenarios::Command::Run, on) }
            }
            { overflow_menu(items) }
        </div>
    }
}
