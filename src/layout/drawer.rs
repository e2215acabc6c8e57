//! The drawer with the tools: its tabs, the card of the selection, and the open panel.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use crate::features::prelude::*;
use crate::features::shared::draw::english;
use crate::features::{look, scenarios};
use crate::ui::memo;

/// The id of the element with the open panel.
const PANEL: &str = "panel";

const CATCH: Command = Command::Scenarios(scenarios::Command::Show(ScenarioTab::Catch));

fn open(tab: Tab) -> Command {
    Command::Look(look::Command::Open(tab))
}

/// The commands of the tabs; none if the drawer is closed or has no panel.
pub(super) fn tabs(cx: &ViewContext) -> Vec<Command> {
    let visible = cx.screen.visible(cx.player);
    let panels = Tab::ALL.iter().filter(|tab| **tab != Tab::Logs && visible.shows(Panel::Tab(**tab)));
    let all = panels.map(|tab| open(*tab)).chain(visible.shows(Panel::Tab(Tab::Scenario)).then_some(CATCH));
    // The open panel is there even if its tab is locked.
    all.filter(|tab| *tab == chosen(cx) || cx.availability(tab) != Availability::Hidden).collect()
}

fn chosen(cx: &ViewContext) -> Command {
    match cx.screen.open_panel() {
        Tab::Scenario if cx.screen.tools.scenario_tab == ScenarioTab::Catch => CATCH,
        tab => open(tab),
    }
}

/// The drawer. `beside` is the cluster on another branch, for screens that have no room for it on the stage.
pub(super) fn drawer(
    cx: &ViewContext,
    tabs: Vec<Command>,
    card: Html,
    panel: Html,
    beside: Html,
    on: &Callback<Command>,
) -> Html {
    let (has_tabs, name) = (1 < tabs.len(), chosen(cx).control().name);
    // Of the tools, only the events are translated.
    let lang = english(!cx.screen.is_open(Tab::Why));
    let name = if lang.is_some() { name } else { translated(name) };
    html! {
        <div class="drawer">
            if has_tabs {
                { memo(list, TabsProps { tabs, chosen: chosen(cx), on: on.clone() }) }
            }
            { card }
            <div class="panel" {lang} id={PANEL} tabindex="-1" role={if has_tabs { "tabpanel" } else { "group" }} aria-label={name}>
                <h2 class="unseen">{ name }</h2>
                { panel }
                if matches!(cx.screen.open_panel(), Tab::Compare | Tab::Scenario) {
                    <div class="narrow">{ beside }</div>
                }
            </div>
        </div>
    }
}

#[derive(PartialEq)]
struct TabsProps {
    tabs: Vec<Command>,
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
        if let Some(neighbor) = neighbor.and_then(|neighbor| neighbor.dyn_into::<HtmlElement>().ok()) {
            event.prevent_default();
            // This only fails for elements that cannot have the focus.
            let _ = neighbor.focus();
            neighbor.click();
        }
    };
    let tab = |command: &Command| {
        let (control, selected) = (command.control(), command == chosen);
        let tabindex = if selected { "0" } else { "-1" };
        html! {
            <button type="button" role="tab" data-control={control.id} {tabindex}
                aria-selected={selected.to_string()} aria-controls={PANEL} onclick={click(command.clone(), on)}>
                { translated(control.label) }
            </button>
        }
    };
    html! {
        <div class="tab-list" role="tablist" aria-label={translated("Panels")} {onkeydown}>
            { for tabs.iter().map(tab) }
        </div>
    }
}
