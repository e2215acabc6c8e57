//! The last page of a learning path: the skills that the reader has learned, and suggestions for what to do next.

use lessons::{Chapter, LESSONS, Lesson, Path, chapters};

use super::way;
use crate::features::prelude::*;
use crate::features::scenarios;

pub(super) fn end(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let (player, progress) = (cx.player, &cx.player.progress);
    let is_finished = progress.path.among(LESSONS).all(|lesson| !progress.is_ahead(lesson));
    let longer = Path::ALL.into_iter().filter(|path| progress.path < *path);
    let skill = |chapter: Chapter| {
        let mut lessons: Vec<&Lesson> = progress.path.among(chapter.lessons).collect();
        let is_on_path = !lessons.is_empty();
        lessons.extend(chapter.lessons.iter().filter(|_| !is_on_path));
        let is_learned = lessons.iter().all(|lesson| !progress.is_ahead(lesson));
        (is_on_path || is_learned).then(|| html! {
            <li class={is_learned.then_some("done")}>
                { translated(chapter.notes().skill) }<span class="unseen">{ is_learned.then_some(translated(" (finished)")) }</span>
            </li>
        })
    };
    let summary = match progress.path {
        _ if !is_finished => {
            tr!(
                "This is the last page of the {}-minute learning path. You still have lessons to finish.",
                progress.path.minutes()
            )
        }
        Path::Story => tr!("You know the idea. The longer paths add the rules that make it work."),
        Path::Short => {
            tr!("You know the key rules. The longer path shows what else can go wrong in your shop.")
        }
        Path::Core => {
            tr!(
                "Your shop now runs on all the main ideas of the Raft paper, from the first vote to snapshots and new members."
            )
        }
    };
    let is_beyond_path = |chapter: &Chapter| {
        !chapter.lessons[0].is_basic() && Path::Core.among(chapter.lessons).next().is_none()
    };
    let chapter_link = |chapter: Chapter| {
        cx.link(Route::Library(LibraryPage::Chapter(chapter)), translated(chapter.title()), on)
    };
    let has_replay = player.current_lesson().is_some_and(Lesson::is_task) && player.has_reached_goals();
    let share = has_replay.then(|| action(scenarios::Command::ShareReplay, tr!("Share your replay"), on));
    let is_complete = is_finished && progress.path == Path::Core;
    html! {
        <div class="spread">
            <div class="notes">
                <p class="problem">{ summary }</p>
                <h3>{ if is_finished { translated("What you can do now") } else { translated("What you will be able to do") } }</h3>
                <ul class="skills">{ for chapters().filter_map(skill) }</ul>
            </div>
            if !is_finished {
                { way::onward(Some(progress.next_stop()), cx, on) }
            } else if is_complete {
                <p class="onward">{ share.clone() }{ way::write_link(1, tr!("Write Raft"), cx) }</p>
            } else {
                <p class="onward">
                    { for longer.map(|path| action(scenarios::Command::Extend(path), tr!("Continue with the {}-minute path", path.minutes()), on)) }
                </p>
            }
            <div class="beside-notes">
                <h3>{ translated("Show someone") }</h3>
                if has_replay {
                    <p>{ translated("Share a link so that others can replay your solution to the last challenge.") }</p>
                    if !is_complete {
                        <p>{ share }</p>
                    }
                } else if let Some(challenge) = LESSONS.last() {
                    <p>{ translated("Solve the last challenge to get a replay that you can share.") }</p>
                    <p class="also">{ way::lesson_link(challenge, cx, on) }</p>
                }
                <h3>{ translated("Read on") }</h3>
                <p class="also">{ for chapters().filter(is_beyond_path).map(chapter_link) }</p>
                <h3>{ translated("Build it") }</h3>
                <p>{ translated("In Write Raft, you implement these rules one by one and watch your code run in a cluster.") }</p>
                <p class="also">
                    if !is_complete {
                        { way::write_link(1, tr!("Write Raft"), cx) }
                    }
                    { cx.link(Route::Catch, translated("Catch the bug"), on) }
                    { cx.link(Route::Library(LibraryPage::Recaps), LibraryPage::Recaps.title(), on) }
                </p>
            </div>
        </div>
    }
}

fn action(command: scenarios::Command, words: String, on: &Callback<Command>) -> Html {
    let command = Command::from(command);
    html! { <button type="button" data-control={command.id()} onclick={click(command, on)}>{ words }</button> }
}
