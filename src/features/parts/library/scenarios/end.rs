//! The last page of a learning path: what this reader has learned, and suggestions for what to do next.

use lessons::{Chapter, LESSONS, Lesson, Path, chapters};
use player::LearningProgress;

use super::way;
use crate::features::prelude::*;
use crate::features::scenarios;

pub(super) fn end(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let (player, progress) = (cx.player, &cx.player.progress);
    let is_finished = progress.path.among(LESSONS).all(|lesson| !progress.is_ahead(lesson));
    let longer = Path::ALL.into_iter().filter(|path| progress.path < *path);
    let shown: Vec<&Lesson> = progress
        .path
        .among(LESSONS)
        .filter(|task| !progress.is_ahead(task) && !progress.has_done(task))
        .collect();
    let learned: Vec<String> = chapters().flat_map(|chapter| learned(chapter, progress)).collect();
    let summary = match progress.path {
        _ if !is_finished => {
            tr!(
                "This is the last page of the {}-minute learning path. You still have lessons to finish.",
                progress.path.minutes()
            )
        }
        path if !shown.is_empty() => {
            tr!("You have reached the end of the {}-minute learning path.", path.minutes())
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
    let has_replay = player.current_lesson() == LESSONS.last()
        && player.is_hands_on_task()
        && player.has_reached_goals()
        && !player.shows_solution();
    let share = has_replay.then(|| action(scenarios::Command::ShareReplay, tr!("Share your replay"), on));
    let is_complete = is_finished && progress.path == Path::Core;
    html! {
        <div class="spread">
            <div class="notes">
                <p class="problem">{ summary }</p>
                if !learned.is_empty() {
                    <h3>{ translated("From the lessons that you finished") }</h3>
                    <ul class="skills">{ for learned.into_iter().map(|words| html! { <li class="done">{ words }</li> }) }</ul>
                }
                if !shown.is_empty() {
                    <h3>{ translated("Tasks that you haven't solved yourself yet") }</h3>
                    <p class="also">{ for shown.into_iter().map(|task| way::lesson_link(task, cx, on)) }</p>
                }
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
                    <p>{ translated("When you solve the last challenge, you get a replay that you can share.") }</p>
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

/// What the reader has learned in a chapter. The chapter's skill takes all its lessons on the longest path, or all its lessons if it is
/// on no path. Until then, each finished one of those lessons counts by itself.
fn learned(chapter: Chapter, progress: &LearningProgress) -> Vec<String> {
    let mut needed: Vec<&Lesson> = Path::Core.among(chapter.lessons).collect();
    if needed.is_empty() {
        needed.extend(chapter.lessons);
    }
    if needed.iter().all(|lesson| progress.has_done(lesson)) {
        return vec![translated(chapter.notes().skill).to_owned()];
    }
    needed
        .into_iter()
        .filter(|lesson| progress.has_done(lesson))
        .map(|lesson| lessons::translated_known(lesson.text()))
        .collect()
}

fn action(command: scenarios::Command, words: String, on: &Callback<Command>) -> Html {
    let command = Command::from(command);
    html! { <button type="button" data-control={command.id()} onclick={click(command, on)}>{ words }</button> }
}
