//! The header for beginners: where they are, and the way to everything else.

use crate::features::lesson::step::dots;
use crate::features::prelude::*;
use crate::features::{lesson, look, share};

/// The header.
pub(crate) fn simple(hall: &Hall, on: &Callback<Command>) -> Html {
    let show = |scene| button(look::Command::Show(scene), None, on);
    let title = hall.scenario_title().filter(|_| hall.scene == Scene::Simple);
    html! {
        <div class={classes!("top", "simple", title.map(|_| "named"))}>
            if hall.screen.has_address {
                { show(Scene::Welcome) }
            }
            if let Some(title) = title {
                <b class="played">{ title }</b>
                { place(hall) }
            }
            <span class="grow" />
            if title.is_some() && hall.student().is_none() {
                { hall.button(look::Command::Present, on) }
            }
            if hall.scene == Scene::Simple && hall.screen.has_address {
                { hall.button(share::Command::Open, on) }
            }
            if hall.scene == Scene::Simple && hall.screen.tools.plays_plan {
                { show(Scene::Plan) }
            } else if hall.scene == Scene::Simple && hall.screen.tools.has_incident {
                { show(Scene::Incident) }
            } else if hall.scene != Scene::Lessons && hall.screen.has_address {
                { show(Scene::Lessons) }
            }
            { show(Scene::Full) }
        </div>
    }
}

/// The lessons for beginners as squares, if one of them is open. A host page that locks the others has its own order.
fn place(hall: &Hall) -> Option<Html> {
    let basics: Vec<_> = lessons::basics().collect();
    let here = basics.iter().position(|lesson| Some(*lesson) == hall.current_lesson())?;
    let has_others = !hall.is_locked(lesson::Command::Open(basics[here].name));
    has_others.then(|| dots(here + 1, basics.len(), |place| hall.progress.has_done(basics[place - 1])))
}
