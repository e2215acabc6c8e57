//! The frame: the layout shared by the start page, lessons, free play, presenting and embedding. Its children are the areas of one CSS
//! grid, which `www/styles/playground/frame.css` arranges to fit the available space.

use super::board::shows_logs;
use super::drawings::{Drawings, PaneSlot, has_account};
use super::{card, planned, requests, screens, spoken};
use crate::features::lesson::desk::{self, deciding};
use crate::features::prelude::*;
use crate::features::shared::pane::DrawerContents;
use crate::features::shared::plan::{Desk, Plan};
use crate::features::{logs, look, stage};
use crate::ui::style;

/// Renders the frame for the current mode.
pub(super) fn frame(cx: &ViewContext, drawings: &Drawings, on: &Callback<Command>) -> Html {
    let (player, mode) = (cx.player, cx.screen.mode(cx.player));
    let details = screens::of_details(cx);
    // Reserve space for the drawer even before the code that draws it has been downloaded, so that nothing moves when that code loads.
    let has_drawer = details.is_some() && cx.screen.has_drawer(player);
    let drawer = screens::of_drawer(cx);
    // When two runs are compared, the second run appears beside the cluster or, on narrow screens, in the panel. The
    // style sheet decides which.
    let compares = cx.screen.tab == Tab::Compare || requests::shows_both_runs(cx);
    let beside = if compares && player.comparison().is_some() {
        details.map(|details| (details.beside)(cx, on))
    } else {
        None
    };
    let card = drawings.show(PaneSlot::Card, cx);
    let class = classes(cx, mode, has_drawer);
    let (last_entries, after_logs) = if has_drawer {
        let contents = DrawerContents {
            cards: card,
            panel: drawings.show(PaneSlot::Panel, cx),
            signs: drawings.show(PaneSlot::Signs, cx),
            beside: beside.clone().unwrap_or_default(),
        };
        (
            drawings.show(PaneSlot::LastEntries, cx),
            drawer.map(|views| (views.drawer)(cx, contents, on)).unwrap_or_default(),
        )
    } else {
        (Html::default(), html! { if card::shown(cx).is_some() { <div class="popup">{ card }</div> } })
    };
    // Hide the logs while a question asks the reader to decide as a server. A server can't see the other servers' logs, and those logs
    // would give the answer away.
    let has_logs = shows_logs(cx) && deciding(player).is_none();
    let size = match cx.screen.plan_of_frame(player) {
        Some(plan) => planned::lengths_of(plan, cx),
        None => format!("--rows:{};--foot-lines:{}", player.world().hosts().len(), logs::foot_lines(cx)),
    };
    // Prerendering can't set the `style` property, so the sizes go into a `data-style` attribute. `xtask/site/places.mjs` writes a CSS rule
    // for each such attribute.
    let prerendered = (!cfg!(target_arch = "wasm32")).then(|| size.clone());
    let wrong = player.mistaken_guest().map(|(server, _)| server.number().to_string());
    html! {
        <div {class} ~style={style(size)} data-style={prerendered} data-mode={mode.name()} data-wrong={wrong}>
            if player.shows.to_class {
                <div class="end-presenting">{ button(look::Command::EndPresenting, None, on) }</div>
            }
            if !player.presents_lesson() {
                { drawings.show(PaneSlot::Header, cx) }
            }
            <div class="guide">{ screens::guide(cx, mode, on) }</div>
            { toolbar(cx, on) }
            { cluster(cx, drawings.show(PaneSlot::Stage, cx), beside) }
            { card::menu(cx, on) }
            { last_entries }
            if has_logs {
                <div class="board">
                    { drawer.map(|views| (views.fold_logs)(cx, on)).unwrap_or_default() }
                    { drawings.show(PaneSlot::Logs, cx) }
                </div>
            } else {
                // This placeholder works around a limitation in Yew. Yew can't insert the `board` element before an empty component if the
                // same rendering removes that component's next sibling.
                <div hidden=true />
            }
            { after_logs }
            if let Some(playing) = screens::of_playing() {
                { (playing.playback)(cx, drawings.show(PaneSlot::Timeline, cx), drawings.show(PaneSlot::Branches, cx), on) }
            }
            if cx.screen.has_more(player) {
                <div class="more-menu">{ drawings.show(PaneSlot::More, cx) }</div>
            }
            // The *What happened* list comes last, so that keyboard users reach everything else before its many rows.
            if has_account(cx) {
                <div class="account"><h2 class="unseen">{ translated("What happened") }</h2>{ drawings.show(PaneSlot::Account, cx) }</div>
            }
        </div>
    }
}

/// The toolbar, which shows the active network tool. While *Details* is open, the toolbar also has the buttons that
/// aren't in the *More* menu.
fn toolbar(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let has_tools = cx.screen.detail(cx.player) == Detail::Tools;
    let Some(playing) = screens::of_playing().filter(|_| has_tools || cx.screen.plays_by_hand(cx.player))
    else {
        return Html::default();
    };
    let named = has_tools.then(|| (playing.named_controls)(cx, on)).flatten();
    (playing.toolbar)(&cx.for_feature(), cx.screen.has_toolbar(cx.player), named, on)
}

/// The frame's CSS classes, which say what kind of screen this is and which areas it has.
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
    let plan = cx.screen.plan_of_frame(player);
    let desk = plan.and_then(|plan| plan.desk);
    let has_logs = plan.is_some_and(Plan::has_logs) && shows_logs(cx);
    let states = [
        (player.shows.to_class, "present"),
        (player.has_guests(), "guests"),
        (has_desk || desk.is_some() || shows_logs(cx), "with-board"),
        (has_desk, "with-desk"),
        (plan.is_some(), "planned"),
        (has_logs, "with-logs"),
        (plan.is_some_and(|plan| plan.stage.has_shop), "with-shop"),
        (plan.is_some_and(|plan| !has_logs && plan.logs.foot_lines > 0 && !player.has_entry()), "only-foot"),
        (desk == Some(Desk::WithLog), "plans-desk"),
        (desk == Some(Desk::Brief), "plans-brief-desk"),
        (plan.is_some() && (player.has_previous_step() || player.is_playing()), "under-way"),
        (has_account(cx), "with-account"),
        (has_drawer && cx.screen.has_sheet(player), "with-sheet"),
        (has_drawer, "with-drawer"),
        (cx.screen.has_logs_as_tool(player), "logs-as-tool"),
        (logs::is_folded(cx), "with-folded-logs"),
        (cx.screen.has_more(player), "with-more"),
        (player.shows_trace(), "with-trace"),
        (!cx.screen.panels.shows(Panel::Caption), "without-caption"),
        (has_drawer && cx.screen.open_panel() == Tab::Roles, "with-roles"),
        (cx.screen.card(player).is_some() && card::shown(cx) == cx.screen.card(player), "with-card"),
        (player.shows_decision(), "with-decision"),
        (requests::lists_things_to_try(cx), "with-tries"),
        (cx.screen.plays_by_hand(player), "by-hand"),
        (player.has_solution() && !player.has_own_buttons(), "with-taps"),
        (player.inspection.spotlight.evidence().is_some(), "with-evidence"),
    ];
    classes!("frame", kind, detail, states.map(|(holds, class)| holds.then_some(class)).to_vec())
}

/// Renders the picture of the cluster. `beside` is the picture of another branch, during a comparison.
fn cluster(cx: &ViewContext, picture: Html, beside: Option<Html>) -> Html {
    let (class, name) = if beside.is_some() {
        ("pictures compared", stage::name_of_shown(cx.player))
    } else {
        ("pictures", Html::default())
    };
    html! {
        <div class="stage">
            <h2 class="unseen">{ translated("Cluster") }</h2>
            if let Some(summary) = spoken::summary(cx) {
                <p class="unseen">{ summary }</p>
            }
            { stage::people(cx.player) }
            <div {class}>{ name }{ picture }{ beside.unwrap_or_default() }</div>
        </div>
    }
}
