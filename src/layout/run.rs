//! What the bar says about the run: its seed, its number of servers and its flaws.

use raft::Flaw;
use sim::Setup;

use crate::control::icon;
use crate::features::prelude::*;
use crate::features::shared::draw::{self, icon, labeled_button};
use crate::features::{cluster, evidence, figure, lesson, look, scenarios};
use crate::ui::menu;

/// The run, with a menu to restart it or to open another one.
pub(super) fn run(cx: &ViewContext, title: Html, on: &Callback<Command>) -> Html {
    let name = html! {
        <>{ title }<small>{ translated("seed ") }<b data-show="seed">{ cx.player.seed() }</b></small>{ icon(icon::DOWN) }</>
    };
    let content = html! {
        <>
            { cx.buttons([cluster::Command::StartAgain, cluster::Command::NewSeed], on) }
            if cx.player.has_scenario() {
                { cx.visible_buttons([Command::from(scenarios::Command::Show(ScenarioTab::Text)), lesson::Command::Leave.into()], on) }
            } else {
                { button(look::Command::Present, None, on) }
            }
            if cx.screen.location.site.is_some() && cx.screen.offers_figure(cx.player) {
                { button(figure::Command::Open, None, on) }
            }
            if cx.screen.location.site.is_some() && cx.player.is_free_play() {
                { labeled_button(look::Command::Show(Scene::Exam), translatable("Draw your own logs"), on) }
            }
            if cx.screen.location.site.is_none() {
                { cx.visible_buttons([scenarios::Command::ShowMap], on) }
            }
        </>
    };
    menu(classes!("run"), name, content)
}

/// The number of servers in free play.
pub(super) fn sizes(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let resize = cluster::Command::Resize;
    let items = (1..=Setup::MAX_SERVERS)
        .map(|size| (if size == 1 { tr!("1 server") } else { tr!("{size} servers") }, resize(size).into()));
    html! {
        if cx.availability(resize(1)) == Availability::Enabled {
            { draw::menu("servers", translatable("Start again with this many servers"), items.collect(), resize(cx.player.world().setup().servers), on) }
        }
    }
}

/// Shown while a flaw is on, because this is not correct Raft. Opens the switch.
pub(super) fn stamp(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let flaws: Vec<Flaw> = cx.player.world().setup().flaws().iter().collect();
    let Some(&first) = flaws.first() else { return Html::default() };
    let control = Command::Evidence(evidence::Command::ShowFlaw(first));
    let more = (1 < flaws.len()).then(|| tr!(" and {} more", flaws.len() - 1));
    let words = html! {
        <>
            <span aria-hidden="true">{ "⚠ " }</span><span class="long">{ translated("modified Raft: ") }</span>
            <b>{ first.name() }{ more }</b>
        </>
    };
    if !cx.player.shows.flaws {
        return html! { <p class="stamp">{ translated("⚠ broken Raft") }</p> };
    }
    if !cx.screen.panels.shows(Panel::Tab(Tab::World)) {
        return html! { <p class="stamp">{ words }</p> };
    }
    html! {
        <button type="button" class="stamp" data-control={control.id()}
            title={translated(control.control().help)} onclick={click(control, on)}>
            { words }
        </button>
    }
}
