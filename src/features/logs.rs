//! The table of logs.

mod cells;
mod columns;
mod command;
mod copies;
mod counts;
mod deleted;
mod fit;
mod foot;
mod lengths;
mod marks;
mod matches;
pub(crate) mod panel;
mod plan;
mod pointers;
mod probes;
mod reasons;
mod roster;
mod row;
mod sight;
mod steps;
pub(crate) mod still;
mod subject;
mod table;

use crate::features::prelude::*;

use panel::Logs;
use table::Table;

pub use command::Command;
pub(crate) use counts::{foot_lines, link_counts};
pub use lengths::Room;
pub(crate) use plan::{include, needs_two_lines};
pub(crate) use steps::link_steps;

/// The state of this feature.
pub type State = LogView;

/// The view state of the logs panel: how large it is, and whether it is collapsed.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct LogView {
    /// The room for the table, once the browser has measured it.
    pub room: Option<Room>,
    /// Whether the visitor has collapsed the logs to one row, in layouts that show the logs above the tools. `None` until the visitor
    /// collapses or expands them.
    pub fold: Option<bool>,
}

impl Feature for State {}

pub(super) const PANEL: PanelEntry = PanelEntry {
    name: "logs",
    shows: "log and state machine of each server",
    control: crate::control::button("open-logs", "Logs", "Logs").help("Show the logs of all servers"),
    pane: Pane::new(Follows::Events, |cx, on| draw(cx, on).into()),
};

/// Whether the logs are collapsed to one row. This only applies to layouts that show the logs above the tools. Until the visitor makes a
/// choice, the logs collapse automatically for the Scenario and Experiments tabs, which need the most space.
pub(crate) fn is_folded(cx: &ViewContext) -> bool {
    let player = cx.player;
    let screen = cx.screen;
    let gives_way = screen.has_sheet(player) && matches!(screen.tab, Tab::Scenario | Tab::Experiments);
    screen.has_drawer(player)
        && !screen.has_logs_as_tool(player)
        && cx.for_feature::<State>().state.fold.unwrap_or(gives_way)
}

/// Draws the logs of all servers at the current moment.
pub(crate) fn draw(cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
    let mut table = Table::new(&cx.for_feature());
    if is_folded(cx) {
        let shown = cx.player.world().leader().or(table.rows.first().map(|row| row.server));
        for row in table.rows.iter_mut().filter_map(Rc::get_mut) {
            row.is_folded_away = Some(row.server) != shown;
        }
    }
    html! { <Logs table={Rc::new(table)} {on} /> }
}

/// Lists the highlighted entries and the markers (such as commitIndex) in the logs, for the test that records what every picture shows.
#[cfg(test)]
pub(crate) fn emphasized(cx: &ViewContext) -> Vec<String> {
    let table = Table::new(&cx.for_feature());
    let mut all = Vec::new();
    for row in table.rows.iter().filter(|row| !row.named.is_empty()) {
        all.push(format!("{} {:?}", row.server, row.named));
    }
    all.extend(table.pointers.iter().map(|pointer| format!("{} ▲ {}", pointer.server, pointer.words)));
    all
}
