//! The drawer with the tools: its tabs, the card of the selection, and the open panel.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use crate::features::prelude::*;
use crate::features::{look, scenarios};
use crate::ui::memo;

/// The id of the element with the open panel.
const PANEL: &str = "panel";

const CATCH: Command = Command::Scenarios(scenarios::Command::Show(ScenarioTab::Catch));

fn open(tab: Tab) -> Command {
    Command::Look(look::Command::Open(tab))
}

/// The tabs with their panels.
const GROUPS: [(&str, &[Option<Tab>]); 5] = [
    (translatable("Events"), &[Some(Tab::Why), Some(Tab::WhyNot)]),
    (translatable("Messages"), &[Some(Tab::SpaceTime), Some(Tab::Clients)]),
    (translatable("Cluster"), &[Some(Tab::World), Some(Tab::Cluster)]),
    // *Catch the bug* is a page of the scenario's panel.
    (translatable("Rules"), &[Some(Tab::FigureTwo), Some(Tab::Roles), None]),
    (translatable("Lab"), &[Some(Tab::Scenario), Some(Tab::Experiments), Some(Tab::Compare)]),
];

/// A tab, with the commands that open its panels.
pub(super) type Group = (&'static str, Vec<Command>);

/// A tab with only this panel.
fn own_tab(panel: &Command) -> Group {
    (panel.control().label, vec![panel.clone()])
}

/// The tabs; none if the drawer is closed or has no panel. A few panels have a tab each.
pub(super) fn tabs(cx: &ViewContext) -> Vec<Group> {
    let visible = cx.screen.visible(cx.player);
    let group = |(name, panels): (&'static str, &[Option<Tab>])| {
        let shown = panels.iter().filter(|tab| visible.shows(Panel::Tab(tab.unwrap_or(Tab::Scenario))));
        // The open panel is there even if its tab is locked.
        let is_allowed = |tab: &Command| *tab == chosen(cx) || cx.availability(tab) != Availability::Hidden;
        (name, shown.map(|tab| tab.map_or(CATCH, open)).filter(is_allowed).collect::<Vec<_>>())
    };
    let groups: Vec<Group> = GROUPS.into_iter().map(group).filter(|(_, panels)| !panels.is_empty()).collect();
    let all = || groups.iter().flat_map(|(_, panels)| panels);
    if all().count() < GROUPS.len() {
        return all().map(own_tab).collect();
    }
    groups
}

fn chosen(cx: &ViewContext) -> Command {
    match cx.screen.open_panel() {
        Tab::Scenario if cx.screen.scenario_tab == ScenarioTab::Catch => CATCH,
        tab => open(tab),
    }
}

/// The drawer. `beside` is the cluster on another branch, for screens that have no room for it on the stage.
pub(super) fn drawer(
    cx: &ViewContext,
    tabs: Vec<Group>,
    card: Html,
    panel: Html,
    beside: Html,
    on: &Callback<Command>,
) -> Html {
    let (has_tabs, name) = (1 < tabs.len(), translated(chosen(cx).control().name));
    html! {
        <div class="drawer">
            if has_tabs {
                { memo(lists, TabsProps { tabs, chosen: chosen(cx), on: on.clone() }) }
            }
            { card }
            <div class="panel" id={PANEL} tabindex="-1" role={if has_tabs { "tabpanel" } else { "group" }} aria-label={name}>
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
    tabs: Vec<Group>,
    chosen: Command,
    on: Callback<Command>,
}

/// The tabs, and below them the panels of the chosen one.
fn lists(TabsProps { tabs, chosen, on }: &TabsProps) -> Html {
    let group = tabs.iter().find(|(_, panels)| 1 < panels.len() && panels.contains(chosen));
    let panels = group.map(|(name, panels)| {
        let tabs: Vec<Group> = panels.iter().map(own_tab).collect();
        list("tab-list inner", name, &tabs, chosen, on)
    });
    html! { <div class="tabs">{ list("tab-list", translatable("Panels"), tabs, chosen, on) }{ panels }</div> }
}

/// A list of tabs. The arrow keys move between them.
fn list(
    class: &'static str,
    name: &'static str,
    tabs: &[Group],
    chosen: &Command,
    on: &Callback<Command>,
) -> Html {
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
    let tab = |(name, panels): &Group| {
        let selected = panels.contains(chosen);
        let (command, tabindex) = if selected { (chosen, "0") } else { (&panels[0], "-1") };
        let ids: Vec<&str> = panels.iter().map(Command::id).collect();
        // Each control is there once.
        let id = (!selected || panels.len() == 1).then(|| command.id());
        html! {
            <button type="button" role="tab" data-control={id} data-panels={ids.join(" ")} {tabindex}
                aria-selected={selected.to_string()} aria-controls={PANEL} onclick={click(command.clone(), on)}>
                { translated(name) }
            </button>
        }
    };
    html! { <div {class} role="tablist" aria-label={translated(name)} {onkeydown}>{ for tabs.iter().map(tab) }</div> }
}
