//! The list of things to try. One hint is open at a time.

use experiment::Feat;

use super::hints;
use crate::control::icon;
use crate::features::prelude::*;
use crate::features::shared::draw::{self, switch};
use crate::features::shared::things_to_try::{next_try, title};
use crate::features::{evidence, tries};

pub(super) fn list(chosen: Option<Feat>, cx: &ViewContext, on: &Callback<Command>) -> Html {
    let open = chosen.or_else(|| next_try(None, cx)).unwrap_or(Feat::Commit);
    let items = |needs_flaw: bool| {
        let feats = Feat::ALL.iter().filter(|feat| hints::rule(**feat).is_some() == needs_flaw);
        html! { <ul>{ for feats.map(|feat| item(*feat, *feat == open, cx, on)) }</ul> }
    };
    let close = on.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.prevent_default();
            close.emit(tries::Command::Toggle.into());
        }
    };
    html! {
        <div class="tries" role="group" aria-label={translated("Things to try")} {onkeydown}>
            <button type="button" aria-label={translated("Close")} onclick={click(tries::Command::Toggle, on)}>{ draw::icon(icon::CLOSE) }</button>
            { items(false) }
            <h2>{ translated("Only with a rule switched off") }</h2>
            { items(true) }
            if cx.screen.location.site.is_some() {
                <h2>{ translated("Start from other logs") }</h2>
                { cx.link(Route::Scene(Scene::Exam), Route::Scene(Scene::Exam).name(), on) }
            }
        </div>
    }
}

fn item(feat: Feat, is_open: bool, cx: &ViewContext, on: &Callback<Command>) -> Html {
    let is_ticked = cx.ticks().contains(feat);
    let rule = hints::rule(feat).map(|(name, flaw)| {
        let is_on = !cx.player.world().setup().flaws().has(flaw);
        let (command, refusal) = cx.checked(evidence::Command::Switch(flaw, is_on));
        switch(command, is_on, refusal, translated(name).into(), on)
    });
    let lesson = hints::lesson(feat).map(Route::Lesson).filter(|route| !cx.is_locked(route.command()));
    html! {
        <li class={classes!(is_ticked.then_some("ticked"), is_open.then_some("hinted"))} data-try={feat.name()}>
            <button type="button" data-control={is_open.then_some("open-try")} aria-expanded={is_open.to_string()} onclick={click(tries::Command::Choose(feat), on)}>
                <i role="img" aria-label={translated(if is_ticked { "done" } else { "to do" })} />{ translated(title(feat)) }
            </button>
            { rule }
            if is_open {
                <p>{ translated(hints::hint(feat)) }</p>
                <p>{ cx.button(tries::Command::Show(feat), on) }{ lesson.map(|route| cx.link(route, translated("Open its lesson"), on)) }</p>
            }
        </li>
    }
}
