//! The logs and the open panel beside the stage, with their tabs.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use super::drawings::{Drawings, PaneSlot};
use crate::features::prelude::*;
use crate::features::shared::draw::choice;
use crate::features::{look, scenarios};
use crate::ui::memo;

/// With more panels than this, several share a tab.
const MAX_TABS: usize = 5;

/// The id of the element with the open panel.
const PANEL: &str = "panel";

pub(super) fn open(tab: Tab) -> Command {
    Command::Look(look::Command::Open(tab))
}

/// The logs and the open panel below them; on narrow screens only the open panel. Nothing if all of it is hidden.
pub(super) fn side(cx: &ViewContext, drawings: &Drawings, beside: Html, on: &Callback<Command>) -> Html {
    // Wide screens have no tab for the logs, so it comes last.
    let others = Tab::ALL.iter().copied().filter(|tab| *tab != Tab::Logs);
    let all: Vec<Tab> =
        others.chain([Tab::Logs]).filter(|tab| cx.availability(open(*tab)) != Availability::Hidden).collect();

    if all.is_empty() || cx.player.is_large() && !cx.player.has_entry() && !cx.player.has_guests() {
        return Html::default();
    }
    // With few tools there are only the logs.
    let tab =
        Some(cx.screen.tab).filter(|tab| cx.screen.visible(cx.player).has(tab.name())).unwrap_or(Tab::Logs);
    let (panel, is_shared) = (cx.screen.open_panel(), MAX_TABS < all.len());
    let has_panel = panel != Tab::Logs && cx.screen.visible(cx.player).shows(Panel::Tab(panel));
    // The panels in the same tab as this one.
    let with = |one: Tab| {
        all.iter()
            .copied()
            .filter(move |other| *other == one || is_shared && other.entry().tab == one.entry().tab)
    };
    let label =
        |first: Tab| if 1 < with(first).count() { first.entry().tab } else { first.entry().control.label };
    let firsts = all.iter().copied().filter(|one| with(*one).next() == Some(*one));
    let tabs: Vec<_> = firsts.map(|first| (label(first), open(first))).collect();
    let parts: Vec<_> =
        with(panel).filter(|_| has_panel).flat_map(|one| parts(one, one == panel, cx)).collect();
    let (has_tabs, name) = (1 < tabs.len(), panel.entry().control.name);
    html! {
        <div class={classes!("side", tab.entry().is_wide.then_some("wide"), is_shared.then_some("shared-tabs"))} data-tab={open(tab).id()}>
            if has_tabs || 1 < parts.len() {
                <div class="tabs">
                    if has_tabs {
                        { memo(list, TabsProps { tabs, chosen: open(with(tab).next().unwrap_or(tab)), on: on.clone() }) }
                    }
                    if 1 < parts.len() {
                        { memo(row, (parts, on.clone())) }
                    }
                </div>
            }
            { drawings.show(PaneSlot::Logs, cx) }
            if has_panel {
                <div class="panel" id={PANEL} tabindex="-1" role={if has_tabs { "tabpanel" } else { "group" }} aria-label={name}>
                    <h2 class="unseen">{ name }</h2>
                    { drawings.show(PaneSlot::Panel, cx) }
                    if matches!(panel, Tab::Compare | Tab::Scenario) {
                        <div class="narrow">{ beside }</div>
                    }
                </div>
            }
        </div>
    }
}

/// The buttons that lead to a panel or to its parts, and whether each is open.
fn parts(panel: Tab, is_open: bool, cx: &ViewContext) -> Vec<(Command, bool)> {
    match panel {
        Tab::Scenario => [ScenarioTab::Library, ScenarioTab::Text, ScenarioTab::Catch]
            .map(|part| {
                (scenarios::Command::Show(part).into(), is_open && part == cx.screen.tools.scenario_tab)
            })
            .into(),
        _ => vec![(open(panel), is_open)],
    }
}

fn row((parts, on): &(Vec<(Command, bool)>, Callback<Command>)) -> Html {
    html! {
        <div class="words" role="group" aria-label="In this tab">
            { for parts.iter().map(|(part, is_open)| choice(part, *is_open, on)) }
        </div>
    }
}

#[derive(PartialEq)]
struct TabsProps {
    /// The label and the command of each tab.
    tabs: Vec<(&'static str, Command)>,
    chosen: Command,
    on: Callback<Command>,
}

/// A list of tabs. The arrow keys move between them.
fn list(TabsProps { tabs, chosen, on }: &TabsProps) -> Html {
    let onkeydown = |event: KeyboardEvent| {
        let tab = event.target_dyn_into::<HtmlElement>();
        let neighbor = tab.and_then(|tab| match &*event.key() {
            "ArrowRight" => tab.next_element_sibling(),
            "ArrowLeft" => tab.previous_element_sibling(),
            _ => None,
        });
        let neighbor = neighbor.and_then(|neighbor| neighbor.dyn_into::<HtmlElement>().ok());
        // A tab that is hidden by the style sheet is skipped.
        if let Some(neighbor) = neighbor.filter(|neighbor| neighbor.offset_width() != 0) {
            event.prevent_default();
            // This only fails for elements that cannot have the focus.
            let _ = neighbor.focus();
            neighbor.click();
        }
    };
    let current = tabs.iter().position(|(_, tab)| tab == chosen);
    // If the first tab is hidden, another one must be reachable with Tab.
    let stop = |tab: usize| Some(tab) == current || current == Some(0) && tab == 1;
    let tab = |(index, (label, command)): (usize, &(&'static str, Command))| {
        let control = command.control();
        let (tabindex, selected) = (if stop(index) { "0" } else { "-1" }, command == chosen);
        html! {
            <button type="button" role="tab" data-control={control.id} {tabindex}
                aria-selected={selected.to_string()} aria-controls={PANEL} onclick={click(command.clone(), on)}>
                { *label }
            </button>
        }
    };
    html! {
        <div class="tab-list" role="tablist" aria-label="Panels" {onkeydown}>
            { for tabs.iter().enumerate().map(tab) }
        </div>
    }
}
