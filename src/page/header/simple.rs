//! The header for beginners: where they are, and the way to everything else.

use lessons::Lesson;

use crate::features::look;
use crate::features::prelude::*;

/// The header.
pub(crate) fn simple(hall: &Hall, on: &Callback<Command>) -> Html {
    let show = |scene| button(Command::Look(look::Command::Show(scene)), None, on);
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
fn place(player: &Player) -> Html {
    let open = player.current_lesson();
    let Some(place) = lessons::basics().position(|lesson| Some(lesson) == open) else {
        return Html::default();
    };
    let class = |at: usize, lesson: &'static Lesson| match () {
        () if at == place => "here",
        () if player.progress.has_done(lesson) => "past",
        () => "",
    };
    html! {
        <>
            <span class="dots" aria-hidden="true">
                for (at, lesson) in lessons::basics().enumerate() {
                    <i class={class(at, lesson)} />
                }
            </span>
            <small>{ format!("{} of {}", place + 1, lessons::basics().count()) }</small>
        </>
    }
}
