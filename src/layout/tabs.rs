//! Navigation between the tools: four tabs, and a menu with the other tools. A narrow layout has only the menu, which then lists all tools.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use crate::control::icon;
use crate::features::prelude::*;
use crate::features::shared::draw;
use crate::features::{look, scenarios};
use crate::ui::{memo, menu};

/// The id of the element that contains the open tool's panel.
pub(super) const PANEL: &str = "panel";

/// The command that opens *Catch the bug*, which is a page inside the scenario panel.
const CATCH: Command = Command::Scenarios(scenarios::Command::Show(ScenarioTab::Catch));

const fn open(tab: Tab) -> Command {
    Command::Look(look::Command::Open(tab))
}

/// Each tool: its panel, the command that opens it, and its purpose.
const TOOLS: [(Tab, Command, &str); 12] = [
    (Tab::Why, open(Tab::Why), translatable("Read the story of this run")),
    (Tab::SpaceTime, open(Tab::SpaceTime), translatable("See who sent what, and when")),
    (Tab::FigureTwo, open(Tab::FigureTwo), translatable("See which rule a server follows")),
    (Tab::World, open(Tab::World), translatable("Change timing, options and bugs")),
    (Tab::WhyNot, open(Tab::WhyNot), translatable("Ask why something hasn't happened")),
    (Tab::Clients, open(Tab::Clients), translatable("Check requests and their answers")),
    (Tab::Cluster, open(Tab::Cluster), translatable("Add and remove servers")),
    (Tab::Roles, open(Tab::Roles), translatable("Watch servers change their roles")),
    (Tab::Scenario, open(Tab::Scenario), translatable("Script a run, or type a statement")),
    (Tab::Compare, open(Tab::Compare), translatable("Compare two versions of this run")),
    (Tab::Experiments, open(Tab::Experiments), translatable("Measure thousands of runs")),
    (Tab::Scenario, CATCH, translatable("Write a test that a broken Raft fails")),
];

/// The number of tools at the start of `TOOLS` that get their own tab.
const MAIN_TOOLS: usize = 4;

/// A tool that the visitor may open.
#[derive(PartialEq)]
pub(super) struct Tool {
    command: Command,
    purpose: &'static str,
    place: Place,
}

#[derive(Clone, Copy, PartialEq)]
enum Place {
    /// A tab, however wide the layout is.
    Tab,
    /// A tab in a wide layout, and a menu item in a narrow layout.
    TabOrMenu,
    Menu,
}

/// The tools that the drawer offers. If there are only a few, each gets a tab instead of a menu item. A tool that the host page has listed
/// by name always gets a tab.
pub(super) fn tools(cx: &ViewContext) -> Vec<Tool> {
    let visible = cx.screen.visible(cx.player);
    let chosen = chosen(cx);
    let mut tools = Vec::new();
    for (index, (tab, command, purpose)) in TOOLS.into_iter().enumerate() {
        // Always list the tool that is currently open, even if the command that opens it is hidden from the visitor.
        let is_allowed = || command == chosen || cx.availability(&command) != Availability::Hidden;
        if visible.shows(Panel::Tab(tab)) && is_allowed() {
            let place = match index {
                _ if cx.screen.allowed.names(command.id()) => Place::Tab,
                ..MAIN_TOOLS => Place::TabOrMenu,
                _ => Place::Menu,
            };
            tools.push(Tool { command, purpose, place });
        }
    }
    if tools.len() <= MAIN_TOOLS && !cx.screen.has_sheet(cx.player) {
        tools.iter_mut().for_each(|tool| tool.place = Place::Tab);
    }
    tools
}

/// The currently open tool, identified by the command that opens it.
pub(super) fn chosen(cx: &ViewContext) -> Command {
    match cx.screen.open_panel() {
        Tab::Scenario if cx.screen.tool_view.scenario_tab == ScenarioTab::Catch => CATCH,
        tab => open(tab),
    }
}

/// The row of tabs, unless there is only one tool.
pub(super) fn tabs(cx: &ViewContext, tools: Vec<Tool>, on: &Callback<Command>) -> Html {
    let has_logs = cx.screen.has_sheet(cx.player) && cx.screen.panels.shows(Panel::Tab(Tab::Logs));
    let logs = (has_logs && !cx.is_locked(open(Tab::Logs))).then(|| cx.screen.has_logs_as_tool(cx.player));
    html! {
        if 1 < tools.len() {
            { memo(draw_row, Row { tools, chosen: chosen(cx), logs, on: on.clone() }) }
        }
    }
}

#[derive(PartialEq)]
struct Row {
    tools: Vec<Tool>,
    chosen: Command,
    /// Whether the open tool is the log table. `None` if the log table isn't offered as a tool; only phones offer it as one.
    logs: Option<bool>,
    on: Callback<Command>,
}

fn name(command: &Command) -> &'static str {
    translated(command.control().label)
}

fn draw_row(row: &Row) -> Html {
    let tabs: Vec<&Tool> = row.tools.iter().filter(|tool| tool.place != Place::Menu).collect();
    let selected = tabs.iter().position(|tool| tool.command == row.chosen);
    let tab = |(index, Tool { command, place, .. }): (usize, &&Tool)| {
        let tabindex = if index == selected.unwrap_or(0) { "0" } else { "-1" };
        html! {
            <button type="button" role="tab" class={(*place == Place::TabOrMenu).then_some("if-wide")} data-control={command.id()} {tabindex}
                aria-selected={(selected == Some(index)).to_string()} aria-controls={PANEL} onclick={click(command, &row.on)}>
                { name(command) }
            </button>
        }
    };
    html! {
        <div class="tabs">
            if !tabs.is_empty() {
                <div class="tab-list" role="tablist" aria-label={translated("Tools")} onkeydown={move_between_tabs}>
                    { for tabs.iter().enumerate().map(tab) }
                </div>
            }
            if row.tools.iter().any(|tool| tool.place != Place::Tab) {
                { draw_menu(row, selected.is_none()) }
            }
        </div>
    }
}

/// Renders the menu of tools. If the open tool is in the menu, the menu shows that tool's name and so acts as the last tab.
fn draw_menu(row: &Row, has_chosen: bool) -> Html {
    let Row { tools, chosen, logs, .. } = row;
    let count = tools.iter().filter(|tool| tool.place == Place::Menu).count();
    let current = if *logs == Some(true) { &open(Tab::Logs) } else { chosen };
    let item = |command: &Command, purpose: &'static str, is_narrow_only: bool| {
        html! {
            <button type="button" class={is_narrow_only.then_some("if-narrow")} data-opens={command.id()}
                aria-current={(command == current).then_some("true")}
                data-control={(!is_narrow_only).then(|| command.id())} onclick={click(command, &row.on)}>
                <span>{ name(command) }</span>{ " " }<small>{ translated(purpose) }</small>
            </button>
        }
    };
    let summary = html! {
        <>
            <span class="if-wide">{ if has_chosen { name(chosen).to_owned() } else { tr!("{count} more") } }</span>
            <span class="if-narrow">{ name(current) }</span>
            { draw::icon(icon::DOWN) }
        </>
    };
    let items = html! {
        <>
            if logs.is_some() {
                { item(&open(Tab::Logs), translatable("See each server's log"), true) }
            }
            for tool in tools.iter().filter(|tool| tool.place != Place::Tab) {
                { item(&tool.command, tool.purpose, tool.place == Place::TabOrMenu) }
            }
        </>
    };
    menu(
        classes!("of-items", has_chosen.then_some("has-chosen"), (count == 0).then_some("if-narrow")),
        summary,
        items,
    )
}

fn move_between_tabs(event: KeyboardEvent) {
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
}
