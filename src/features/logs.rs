//! The table of logs.

mod command;
mod copies;
pub(crate) mod panel;
mod table;

use crate::features::prelude::*;

use panel::Logs;
use table::Table;

pub use command::Command;

/// The state of this feature: only the visible range.
pub type State = LogView;

/// The visible part of the logs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LogView {
    /// The first visible index; `None` while the view stays at the end.
    pub from: Option<u64>,
    /// The number of columns that fit.
    pub capacity: u64,
}

impl Default for LogView {
    fn default() -> LogView {
        LogView { from: None, capacity: 8 }
    }
}

impl Feature for State {
    fn begin_run(&mut self) {
        *self = State::default();
    }
}

pub(super) const PANEL: PanelEntry = PanelEntry {
    name: "logs",
    shows: "log and state machine of each server",
    control: crate::control::button("open-logs", "Logs", "Logs").help("Show the logs of all servers"),
    pane: Pane::new(Follows::Events, |cx, on| {
        let table = Rc::new(Table::new(&cx.for_feature(), cx.extent));
        let entry = LazyFeature::of_cell(cx.player).map(|card| cx.feature_view(card, on)).unwrap_or_default();
        html! { <Logs {table} {entry} {on} /> }.into()
    }),
};
