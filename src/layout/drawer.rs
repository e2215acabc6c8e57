//! The *Details* drawer. It contains the tabs, the selected item's card and the open tool. It also has badges that show which flaws
//! (deliberate bugs) and options are enabled.

use super::tabs::{self, PANEL};
use crate::control::icon;
use crate::features::logs;
use crate::features::prelude::*;
use crate::features::shared::draw;
use crate::features::shared::pane::DrawerContents;

pub(super) fn drawer(cx: &ViewContext, contents: DrawerContents, on: &Callback<Command>) -> Html {
    let tools = tabs::tools(cx);
    let role = if 1 < tools.len() { "tabpanel" } else { "group" };
    let name = translated(tabs::chosen(cx).control().name);
    html! {
        <>
            { tabs::tabs(cx, tools, on) }
            <div class="drawer">
                { contents.cards }
                <div class="panel" id={PANEL} tabindex="-1" {role} aria-label={name}>
                    <h2 class="unseen">{ name }</h2>
                    { contents.panel }
                    if matches!(cx.screen.open_panel(), Tab::Compare | Tab::Scenario) {
                        <div class="narrow">{ contents.beside }</div>
                    }
                </div>
                { contents.signs }
            </div>
        </>
    }
}

/// The heading of the logs, which are shown above the open drawer. The heading is a button that collapses the logs to one row,
/// or expands them again.
pub(super) fn fold_logs(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let is_folded = logs::is_folded(cx);
    let command = Command::from(logs::Command::Fold(!is_folded));
    html! {
        <button type="button" data-control={command.id()} title={translated(command.control().name)}
            aria-expanded={(!is_folded).to_string()} onclick={click(command, on)}>
            { translated("Logs") }{ draw::icon(icon::DOWN) }
        </button>
    }
}
