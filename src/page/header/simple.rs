//! The header for beginners: where they are, and the way to everything else.

use crate::features::lesson::step::dots;
use crate::features::look;
use crate::features::prelude::*;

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
            if hall.scene != Scene::Lessons && hall.screen.has_address {
                { show(Scene::Lessons) }
            }
            { show(Scene::Full) }
        </div>
    }
}

/// The lessons for beginners as squares, if one of them is open.
fn place(player: &Player) -> Option<Html> {
    let basics: Vec<_> = lessons::basics().collect();
    let here = basics.iter().position(|lesson| Some(*lesson) == player.current_lesson())?;
    Some(dots(here + 1, basics.len(), |place| player.progress.has_done(basics[place - 1])))
}
