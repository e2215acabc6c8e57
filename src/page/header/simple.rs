//! The header for beginners: where they are, and the way to everything else.

use crate::features::lesson::step::dots;
use crate::features::prelude::*;
use crate::features::{lesson, look, share};

/// The header.
pub(crate) fn simple(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let show = |scene| button(look::Command::Show(scene), None, on);
    let title = cx.player.scenario_title().filter(|_| cx.player.scene == Scene::Simple);
    html! {
        <div class={classes!("top", "simple", title.map(|_| "named"))}>
            if cx.screen.has_address {
                { show(Scene::Welcome) }
            }
            if let Some(title) = title {
                <b class="played">{ title }</b>
                { progress_dots(cx) }
            }
            <span class="grow" />
            if title.is_some() && cx.player.student().is_none() {
                { cx.button(look::Command::Present, on) }
            }
            if cx.player.scene == Scene::Simple && cx.screen.has_address {
                { cx.button(share::Command::Open, on) }
            }
            if cx.player.scene == Scene::Simple && cx.screen.tools.plays_plan {
                { show(Scene::Plan) }
            } else if cx.player.scene == Scene::Simple && cx.screen.tools.has_incident {
                { show(Scene::Incident) }
            } else if cx.player.scene != Scene::Lessons && cx.screen.has_address {
                { show(Scene::Lessons) }
            }
            { show(Scene::Full) }
        </div>
    }
}

/// The lessons for beginners as squares, if one of them is open. A host page that locks the others has its own order.
fn progress_dots(cx: &ViewContext) -> Option<Html> {
    let basics: Vec<_> = lessons::basics().collect();
    let here = basics.iter().position(|lesson| Some(*lesson) == cx.player.current_lesson())?;
    let has_others = !cx.is_locked(lesson::Command::Open(basics[here].name));
    has_others.then(|| dots(here + 1, basics.len(), |number| cx.player.progress.has_done(basics[number - 1])))
}
