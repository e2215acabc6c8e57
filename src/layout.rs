//! The layout of the page, as a function of the state.
//!
//! Each step of each lesson fits a phone, a laptop, a projector and a course page, and the main button keeps its place.
//! `tests/page/layout.mjs` checks this, because a fault in one of 500 steps isn't found by looking.

mod bar;
mod caption;
mod drawer;
mod drawings;
mod guide;
mod playing;
mod timeline;
mod tray;
mod turn;

use crate::features::lesson::desk::deciding;
use crate::features::lesson::question::asks_for_number;
use crate::features::lesson::step::{is_led, live};
use crate::features::opening::overlay;
use crate::features::prelude::*;
use crate::features::time::transport;
use crate::features::{Page, loading, look, notices, server, stage};
use crate::ui::{drawn, style};
pub(crate) use drawings::{Drawings, PaneSlot};

/// The classes of the element around the page. The style sheet can't look for these states itself without slowing down
/// every frame.
pub(crate) fn classes(page: &Page) -> Classes {
    let (cx, player) = (&page.view_context(), &page.player);
    let has_frame = LazyFeature::of_scene(player.scene).is_none();
    let states = [
        (playing::is_calm(cx), "in-calm"),
        (playing::is_free_play(cx) && !playing::is_calm(cx), "in-details"),
        (is_led(player) && !guide::is_brief(cx), "in-lesson"),
        (player.is_presenting, "in-class"),
        (player.spotlight.evidence().is_some(), "with-evidence"),
        (
            player.world().setup().flaws().iter().next().is_some() && !cx.screen.tools.keeps_secret,
            "with-flaw",
        ),
    ];
    classes!("app", states.map(|(holds, class)| (has_frame && holds).then_some(class)).to_vec())
}

/// The page.
pub(crate) fn layout(page: &Page, drawings: &Drawings, on: &Callback<Command>) -> Html {
    let cx = &page.view_context();
    html! {
        <>
            if cx.player.scene.is_list() && cx.screen.location.site.is_none() {
                <div class="top">{ button(look::Command::Show(Scene::Frame), None, on) }</div>
            } else if cx.player.is_presenting && !cx.player.scene.is_list() {
                <div class="end-presenting">{ button(look::Command::EndPresenting, None, on) }</div>
            } else {
                { drawings.show(PaneSlot::Header, cx) }
            }
            { notices::notices(cx.player.notices.list(), on) }
            { match LazyFeature::of_scene(cx.player.scene) {
                Some(list @ LazyFeature::Scenarios) => html! { <div class="all-lessons">{ cx.feature_view(list, on) }</div> },
                Some(feature) => cx.feature_view(feature, on),
                None => frame(cx, drawings, on),
            } }
            { bottom(cx, drawings, on) }
            { overlay(&cx.for_feature(), on) }
            { loading::banner(&cx.for_feature(), on) }
            for dialog in [LazyFeature::Help, LazyFeature::Share, LazyFeature::Embed, LazyFeature::Files] {
                { cx.feature_view_if_loaded(dialog, on).unwrap_or_default() }
            }
        </>
    }
}

/// The one frame for lessons, tasks, free play, presenting and embedding: the guide, the cluster and the logs, and the drawer
/// beside them. The style sheet arranges each box by the room that it has.
fn frame(cx: &ViewContext, drawings: &Drawings, on: &Callback<Command>) -> Html {
    let (player, detail) = (cx.player, cx.screen.detail(cx.player));
    // It is beside the stage, or in the panel on narrow screens. The style sheet decides.
    let compares = cx.screen.tab == Tab::Compare || cx.screen.tools.shows_both_runs;
    let compares = compares && detail == Detail::Tools && player.comparison().is_some();
    let beside = if compares { stage::beside(cx, on) } else { Html::default() };
    let (card, tabs) = (drawings.show(PaneSlot::Card, cx), drawer::tabs(cx));
    let menu = player.selected_server().filter(|_| detail != Detail::Tools);
    let place = menu.map(|server| stage::beside_server(&cx.for_feature(), server));
    let has_card = player.selected_server().is_some() || LazyFeature::of_card(player).is_some();
    let class = classes!(
        "frame",
        (player.scene == Scene::Welcome).then_some("welcome"),
        player.is_presenting.then_some("present"),
        player.has_guests().then_some("guests"),
        (detail == Detail::Values).then_some("for-beginners"),
        player.names().are_given().then_some("with-names"),
        guide::is_brief(cx).then_some("brief"),
        playing::is_free_play(cx).then_some("playing"),
        (guide::is_caption(player) && !guide::is_brief(cx)).then_some("captioned-stage"),
        player.waits_for_answer().then_some("asking"),
        deciding(player).is_some().then_some("deciding"),
        asks_for_number(player).then_some("asks-number"),
        (player.has_entry() && cx.screen.visible(player).shows(Panel::Tab(Tab::Logs)))
            .then_some("with-entries"),
        (5 < player.world().hosts().len()).then_some("crowded"),
        (!tabs.is_empty()).then_some("with-drawer"),
        (has_card && cx.screen.visible(player).shows(Panel::Card)).then_some("with-card"),
        (detail == Detail::Tools).then_some("with-tools"),
    );
    html! {
        <div {class} data-wrong={player.mistaken_guest().map(|(server, _)| server.number().to_string())}>
            <div class="main"><div class="room">
                { guide::guide(cx, on) }
                <div class="scene"><div class="views">
                    <div role="group" class="stage" aria-label={translated("Cluster")}>
                        <h2 class="unseen">{ translated("Cluster") }</h2>
                        if let Some(summary) = summary(cx) {
                            <p class="unseen">{ summary }</p>
                        }
                        { stage::people(player, live(player)) }
                        <div class={classes!("pictures", compares.then_some("compared"))}>
                            { compares.then(|| stage::name_of_shown(player)) }
                            { drawings.show(PaneSlot::Stage, cx) }
                            { beside.clone() }
                            if detail != Detail::Tools && player.selection().is_some() {
                                <div class={classes!("popup", place.is_some().then_some("beside-server"))} ~style={style(place.clone().unwrap_or_default())}>{ card.clone() }</div>
                            }
                        </div>
                        { (player.scene == Scene::Welcome).then(|| turn::narration(player, on)) }
                    </div>
                    if detail == Detail::Tools && tabs.is_empty() {
                        { card.clone() }
                    }
                    if shows_logs(cx) {
                        { drawings.show(PaneSlot::Logs, cx) }
                    }
                </div></div>
            </div></div>
            if !tabs.is_empty() {
                { drawer::drawer(cx, tabs, card, drawings.show(PaneSlot::Panel, cx), beside, on) }
            }
        </div>
    }
}

/// The cluster in words, unless they would answer a question or are too technical.
pub(crate) fn summary(cx: &ViewContext) -> Option<String> {
    let is_plain = cx.screen.detail(cx.player) == Detail::Values;
    (!cx.player.hides_commits() && !is_plain && !cx.player.has_guests())
        .then(|| caption::summary(&cx.player.run))
}

/// A lesson without entries has no use for the logs.
pub(crate) fn shows_logs(cx: &ViewContext) -> bool {
    let has_entries =
        cx.player.expects_entries() || !cx.player.is_presenting && cx.is_task_with(server::Command::Request);
    !cx.player.has_scenario() || cx.screen.detail(cx.player) == Detail::Tools || has_entries
}

/// The timeline and the playback.
fn bottom(cx: &ViewContext, drawings: &Drawings, on: &Callback<Command>) -> Html {
    let shows = |panel| cx.screen.visible(cx.player).shows(panel);
    html! {
        if shows(Panel::Transport) || shows(Panel::Timeline) {
            <div class="bottom">
                <h2 class="unseen">{ translated("Playback") }</h2>
                { drawings.show(PaneSlot::Timeline, cx) }
                if shows(Panel::Transport) {
                    { drawn("transport", transport::state(&cx.for_feature()), transport::transport(&cx.for_feature(), on)) }
                    { (!playing::is_calm(cx)).then(|| transport::now(cx.player)) }
                }
            </div>
        }
    }
}

// It renders without a browser.
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
