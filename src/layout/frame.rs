//! The one frame for the start page, lessons, free play, presenting and embedding. Its children are the areas of one grid, which
//! `www/styles/playground/frame.css` arranges by the room that it has.

use player::{Callout, Target};
use scenario::Symbol;

use super::drawings::{Drawings, PaneSlot, has_account};
use super::requests;
use super::{screens, spoken};
use crate::features::lesson::desk::{self, deciding};
use crate::features::lesson::step::{live, mentions};
use crate::features::prelude::*;
use crate::features::{logs, look, server, stage};
use crate::ui::style;

/// The frame for where the visitor is.
pub(super) fn frame(cx: &ViewContext, drawings: &Drawings, on: &Callback<Command>) -> Html {
    let (player, mode) = (cx.player, cx.screen.mode(cx.player));
    let details = screens::of_details(cx);
    let tabs = details.map_or_else(Vec::new, |details| (details.tabs)(cx));
    // It is beside the stage, or in the panel on narrow screens. The style sheet decides.
    let compares = cx.screen.tab == Tab::Compare || requests::shows_both_runs(cx);
    let beside = if compares && player.comparison().is_some() {
        details.map(|details| (details.beside)(cx, on))
    } else {
        None
    };
    let (card, entry) = (drawings.show(PaneSlot::Card, cx), drawings.show(PaneSlot::Entry, cx));
    let class = classes(cx, mode, !tabs.is_empty());
    let (popup, after_logs) = if let Some(details) = details
        && !tabs.is_empty()
    {
        let (cards, panel) = (html! { <>{ card }{ entry }</> }, drawings.show(PaneSlot::Panel, cx));
        (Html::default(), (details.drawer)(cx, tabs, cards, panel, beside.clone().unwrap_or_default(), on))
    } else {
        (popup(cx, card), entry)
    };
    // A server doesn't see the other logs, and they would give its decision away.
    let has_logs = shows_logs(cx) && deciding(player).is_none();
    let deleted_rows = if has_logs { logs::deleted_rows(cx).len() } else { 0 };
    let size = format!(
        "--rows:{};--foot-lines:{}",
        player.world().hosts().len() + deleted_rows,
        logs::foot_lines(cx)
    );
    // A prerendered frame has no style property. `xtask/site/places.mjs` writes a rule for each such attribute.
    let prerendered = (!cfg!(target_arch = "wasm32")).then(|| size.clone());
    let wrong = player.mistaken_guest().map(|(server, _)| server.number().to_string());
    html! {
        <div {class} ~style={style(size)} data-style={prerendered} data-mode={mode.name()} data-wrong={wrong}>
            if player.is_presenting {
                <div class="end-presenting">{ button(look::Command::EndPresenting, None, on) }</div>
            } else {
                { drawings.show(PaneSlot::Header, cx) }
            }
            <div class="guide">{ screens::guide(cx, mode, on) }</div>
            if let Some(details) = details {
                { (details.toolbar)(&cx.for_feature(), mode == Mode::Playing, on) }
            }
            { cluster(cx, drawings.show(PaneSlot::Stage, cx), beside) }
            { popup }
            if has_logs {
                <div class="board">{ drawings.show(PaneSlot::Logs, cx) }</div>
            } else {
                // Yew can't insert the board before an empty component whose next sibling goes away in the same frame.
                <div hidden=true />
            }
            { after_logs }
            if let Some(playing) = screens::of_playing() {
                { (playing.playback)(cx, drawings.show(PaneSlot::Timeline, cx), on) }
            }
            if cx.screen.plays_by_hand(player) {
                <div class="more-menu">{ drawings.show(PaneSlot::More, cx) }</div>
            }
            // It comes last, so that the keyboard reaches all else before its many rows.
            if has_account(cx) {
                <div class="account">{ drawings.show(PaneSlot::Account, cx) }</div>
            }
        </div>
    }
}

/// The kind of screen, and the areas that it has.
fn classes(cx: &ViewContext, mode: Mode, has_drawer: bool) -> Classes {
    let player = cx.player;
    let (kind, has_desk) = match mode {
        Mode::Welcome => ("welcome", false),
        Mode::Playing => ("playing", false),
        Mode::Watching => ("watching", false),
        Mode::Trying | Mode::Lesson(_) => ("led", desk::is_shown(player)),
    };
    let detail = match cx.screen.detail(player) {
        Detail::Values => Some("for-beginners"),
        Detail::Logs => None,
        Detail::Tools => Some("with-tools"),
    };
    let has_inspector = cx.screen.has_inspector(player);
    let question =
        player.waits_for_answer().then(|| if has_desk { Subject::Logs } else { subject_of_question(player) });
    let states = [
        (player.is_presenting, "present"),
        (player.has_guests(), "guests"),
        (has_desk || shows_logs(cx), "with-board"),
        (has_desk, "with-desk"),
        (!has_desk && has_only_foot(cx), "only-foot"),
        (question == Some(Subject::Logs), "about-logs"),
        (question == Some(Subject::Both), "about-both"),
        (has_account(cx), "with-account"),
        (has_drawer && cx.screen.has_sheet(player), "with-sheet"),
        (has_drawer && matches!(cx.screen.open_panel(), Tab::World | Tab::Cluster), "with-cluster-tools"),
        (has_drawer, "with-drawer"),
        (has_drawer && cx.screen.open_panel() == Tab::Roles, "with-roles"),
        (has_card(cx), "with-card"),
        (has_inspector, "with-inspector"),
        (has_inspector && player.selection().is_some() && !player.shows_decision(), "with-card-actions"),
        (player.shows_decision(), "with-decision"),
        (requests::lists_things_to_try(cx), "with-tries"),
        (cx.screen.plays_by_hand(player), "by-hand"),
        (player.has_solution() && !player.has_own_buttons(), "with-taps"),
        (player.spotlight.evidence().is_some(), "with-evidence"),
    ];
    classes!("frame", kind, detail, states.map(|(holds, class)| holds.then_some(class)).to_vec())
}

/// What a question needs on a screen that has no room for a full ring above the logs.
#[derive(Clone, Copy, PartialEq)]
enum Subject {
    Cluster,
    Logs,
    /// A row of servers above the logs, or else only the cluster.
    Both,
}

fn subject_of_question(player: &Player) -> Subject {
    let named = player.named();
    let is_on_ring = |callout: &Callout| matches!(callout.target, Target::One(_) | Target::Message { .. });
    let names_cell = !named.entries.is_empty() || !named.variables.is_empty();
    let names_logs = has_table(player) || names_cell || named.says("log,entr,index,snapshot");
    let hosts = player.world().hosts();
    // Logs that differ decide elections and repairs, even if the question doesn't say so.
    let logs_differ = hosts.windows(2).any(|pair| pair[0].log().end() != pair[1].log().end());
    if names_logs && !named.callouts.iter().any(is_on_ring) {
        Subject::Logs
    } else if names_logs || logs_differ {
        Subject::Both
    } else {
        Subject::Cluster
    }
}

/// Whether a `show` line has put a table below the logs.
fn has_table(player: &Player) -> bool {
    [Symbol::Disks, Symbol::Majorities, Symbol::Serials].into_iter().any(|table| player.shows(table))
}

/// Whether the current step of a lesson has a use for the rows of logs without an entry.
fn needs_empty_rows(player: &Player) -> bool {
    let names_logs = mentions(player, &[" log", "index", "lastapplied"]);
    // In a task, the picture must not move when the reader adds the first entry.
    let has_use = names_logs || player.is_hands_on_task();
    has_use && player.expects_entries() || names_logs && mentions(player, &["empty"])
}

/// Whether the step has a table or a list of members, whose place is below the logs.
fn has_foot(cx: &ViewContext) -> bool {
    has_table(cx.player) || 1 < logs::foot_lines(cx) && cx.player.expects_entries()
}

/// Whether the place of the logs has only that table, because the logs are empty.
fn has_only_foot(cx: &ViewContext) -> bool {
    let player = cx.player;
    let is_lesson =
        matches!(cx.screen.mode(player), Mode::Lesson(_)) && cx.screen.detail(player) != Detail::Tools;
    let is_empty = !player.has_entry() && logs::deleted_rows(cx).is_empty();
    is_lesson && is_empty && !needs_empty_rows(player) && has_foot(cx)
}

/// Empty logs are hidden in most steps of a lesson, in a learner's election, and in free play before its first request.
pub(crate) fn shows_logs(cx: &ViewContext) -> bool {
    let player = cx.player;
    let waits_for_entry = player.has_guests()
        || cx.screen.plays_by_hand(player)
            && !player.shows.host_panels
            && player.run.chronicle().receipts().next().is_none();
    let has_use = match cx.screen.mode(player) {
        _ if !player.has_scenario() || cx.screen.detail(player) == Detail::Tools => true,
        Mode::Lesson(_) if !player.shows.host_panels => {
            player.has_entry() || needs_empty_rows(player) || has_foot(cx)
        }
        _ => player.expects_entries(),
    };
    has_use
        && (!waits_for_entry || player.has_entry())
        && cx.screen.visible(player).shows(Panel::Tab(Tab::Logs))
}

/// The picture, and `beside` it that of another branch.
fn cluster(cx: &ViewContext, picture: Html, beside: Option<Html>) -> Html {
    let (class, name) = if beside.is_some() {
        ("pictures compared", stage::name_of_shown(cx.player))
    } else {
        ("pictures", Html::default())
    };
    html! {
        <div role="group" class="stage" aria-label={translated("Cluster")}>
            <h2 class="unseen">{ translated("Cluster") }</h2>
            if let Some(summary) = spoken::summary(cx) {
                <p class="unseen">{ summary }</p>
            }
            { stage::people(cx.player, live(cx.player)) }
            <div {class}>{ name }{ picture }{ beside.unwrap_or_default() }</div>
        </div>
    }
}

fn has_card(cx: &ViewContext) -> bool {
    let is_wanted = cx.player.selection().is_some() || cx.screen.detail(cx.player) == Detail::Tools;
    let exists = cx.player.selected_server().is_some() || LazyFeature::of_card(cx.player).is_some();
    is_wanted && exists && cx.screen.visible(cx.player).shows(Panel::Card)
}

/// The card of the selection, if there is no drawer for it. A server's menu takes a free place beside its server if there is
/// one; `inspector.css` and `tray.css` in `www/styles/panels` place the rest.
fn popup(cx: &ViewContext, card: Html) -> Html {
    if !has_card(cx) {
        return Html::default();
    }
    let (class, place) = match cx.player.selected_server() {
        _ if cx.screen.has_inspector(cx.player) => ("inspector", String::new()),
        Some(id) if cx.screen.detail(cx.player) != Detail::Tools => {
            match stage::beside_server(&cx.for_feature(), id) {
                Some(place) if server::has_short_menu(cx, id) => ("popup server-menu beside-server", place),
                Some(_) | None => ("popup server-menu", String::new()),
            }
        }
        Some(_) | None => ("popup", String::new()),
    };
    html! { <div {class} ~style={style(place)}>{ card }</div> }
}
