//! The text and buttons of the start page: what Raft is for, where to begin, and what is happening in the cluster.

use lessons::Path;
use player::Audience;

use super::spoken::narrated;
use crate::control::icon;
use crate::features::lesson::review::due;
use crate::features::prelude::*;
use crate::features::shared::draw;
use crate::features::{server, time};
use crate::words::Looks;

const RAFT: &str = translatable(
    "Raft keeps the same data on several servers, so the data survives when some of them crash.",
);

pub(super) fn guide(cx: &ViewContext, on: &Callback<Command>) -> Html {
    html! {
        <>
            <div class="caption lesson" tabindex="-1">
                <p class="motto">
                    <span>{ translated("Servers crash.") }</span>{ language::gap() }<span>{ translated("Raft keeps the data.") }</span>
                </p>
                <p id="sentence" class="sentence" data-sentence="">{ translated(RAFT) }</p>
            </div>
            <div class="turn" role="group" aria-label={translated("Your turn")} tabindex="-1">
                // This element is rendered even when empty, so that the links keep the DOM positions that they have in
                // the prerendered picture.
                <div class="told">{ due(cx.player, on) }</div>
                { choices(cx, on) }
            </div>
            { narration(cx, on) }
        </>
    }
}

fn choices(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let progress = &cx.player.progress;
    let next = Route::from(progress.next_stop());
    let (learn, about) = match progress.has_begun() {
        true => (translated("Continue"), next.name()),
        false => (translated("Learn Raft"), tr!("a story in {} minutes", Path::Story.minutes())),
    };
    let choice = |route, words, about: &str| html! { <div class="choice">{ cx.link(route, words, on) }<small>{ about }</small></div> };
    let audience = |audience| {
        let route = Route::Scene(Scene::For(audience));
        cx.link(route, translated(route.command().control().label), on)
    };
    html! {
        <>
            { choice(next, learn, &about) }
            { choice(Route::Playground, translated("Let me play"), translated("experiment with this cluster")) }
            <p class="audiences">{ for Audience::ALL.map(audience) }</p>
            { cx.translation() }
        </>
    }
}

/// The caption below the cluster. At first it describes the cluster. Once the visitor has clicked a server, it describes the
/// consequences of that click.
fn caption(cx: &ViewContext) -> String {
    match cx.player.world().leader() {
        Some(leader) if !cx.player.has_changed_run() => {
            tr!("{leader} copies each write to the others. What if {leader} crashes?")
        }
        _ => narrated(cx),
    }
}

/// The *Crash the leader* button. While there is no leader, the button stays in the DOM with `aria-disabled`, so that it keeps its
/// position and the focus.
fn crash_the_leader(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let onclick = cx.player.world().leader().map(|leader| click(server::Command::CrashOne(leader), on));
    html! {
        <button type="button" class="invites" aria-disabled={onclick.is_none().then_some("true")} {onclick}>
            { draw::icon(icon::CRASH) }{ translated("Crash the leader") }
        </button>
    }
}

/// The caption below the cluster, with the *Crash the leader* button and the play/pause button.
fn narration(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let player = cx.player;
    let words = caption(cx);
    html! {
        <>
            <div class="narration">
                <p>{ Looks::of(player.world()).text(&words) }</p>
                { crash_the_leader(cx, on) }
                { button(if player.is_playing() { time::Command::Pause } else { time::Command::Play }, None, on) }
            </div>
            if let Some(narrator) = cx.narrator.filter(|_| player.has_changed_run()) {
                { (narrator.announcements)(cx) }
            }
        </>
    }
}

#[cfg(test)]
mod tests;
