//! The end of a lesson: what to remember, and what comes next.

use lessons::{Lesson, Stop};

use crate::features::lesson::{self, step, task};
use crate::features::prelude::*;
use crate::features::shared::draw::labeled_button;
use crate::features::{catch, exam, practice};
use crate::ui::memo;
use crate::words::Explained;

const SOLVED: &str = translatable("✓ You did it. ");
const SHOWN: &str = translatable("That's one solution. The task stays open until you solve it yourself. ");

/// The sentence that says how the task ended: the reader solved it, gave up, or was shown the solution.
pub(super) fn credit(player: &Player) -> &'static str {
    if player.has_given_up_task() {
        translated(task::GIVEN_UP)
    } else if player.shows_solution()
        && player.current_lesson().is_some_and(|task| player.progress.has_done(task))
    {
        translated("That's the lesson's own solution. ")
    } else if player.shows_solution() {
        translated(SHOWN)
    } else {
        translated(SOLVED)
    }
}

/// Renders the lesson's summary ("You now know"), the related links, and the title of what comes next.
pub(super) fn known(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let player = cx.player;
    let known = player.reading().text().map_or_else(String::new, |text| lessons::translated_known(text));
    let heading = player.own_word(scenario::focus::Word::Summary).unwrap_or(translated("You now know"));
    // If the reader solved the task, the caption already says so. A note is needed here only if the reader was shown the solution.
    let has_credit = player.is_hands_on_task() && player.shows_solution();
    let related = task::related(cx).map(|related| related.draw(cx, on));
    let up_next = up_next(cx).map(|title| html! { <span class="hint">{ title }</span> });
    html! {
        <>
            if !known.is_empty() && player.practice().is_none() && !player.is_review() {
                if has_credit {
                    <p class="credit">{ credit(player) }</p>
                }
                { memo(moral, (heading.to_owned(), step::Prose::of(cx, known))) }
            }
            <p class="related">{ related }{ up_next }</p>
            // Only embeds need the translation note here. The site shows it on the start page, on the course map and below each lesson.
            if cx.screen.location.site.is_none() {
                { cx.translation() }
            }
        </>
    }
}

fn moral((heading, text): &(String, step::Prose)) -> Html {
    html! {
        <Explained>
            <p class="known"><b>{ heading }{ translated(": ") }</b>{ text.draw() }</p>
        </Explained>
    }
}

/// The title of the lesson or page that the main button opens.
fn up_next(cx: &ViewContext) -> Option<String> {
    let (_, next) = after(cx, cx.player.current_lesson()?)?;
    Some(translated("Next: ").to_owned() + &Route::from(next).name())
}

/// The label and the destination of the button that continues after a lesson. On the playground's own site, the button follows the reader's
/// learning path. Elsewhere, it opens the next lesson. After the last lesson for beginners, it opens the next unfinished lesson instead.
fn after(cx: &ViewContext, lesson: &'static Lesson) -> Option<(&'static str, Stop)> {
    let (player, progress) = (cx.player, &cx.player.progress);
    let is_on_path =
        cx.screen.location.site.is_some() && !player.shows.to_class && player.student().is_none();
    if player.reviews_left() != 0 {
        return None;
    }
    let (words, stop) = if player.is_review() {
        (translated("Continue the course"), progress.next_stop())
    } else if is_on_path {
        match progress.path.after(Stop::Lesson(lesson))? {
            stop @ Stop::Lesson(_) => (translated("Next lesson"), stop),
            stop @ Stop::End => (translated("Finish"), stop),
            stop @ Stop::Recap(_) => (translated("Finish the chapter"), stop),
            stop @ Stop::Opening(_) => (translated("Next chapter"), stop),
            stop @ Stop::Paper => (translated("Continue"), stop),
        }
    } else if let Some(next) = lesson.next().filter(|next| next.is_basic() || !lesson.is_basic()) {
        (translated("Next lesson"), Stop::Lesson(next))
    } else {
        (translated("More lessons"), Stop::Lesson(progress.next()?))
    };
    (cx.availability(Route::from(stop).command()) != Availability::Hidden).then_some((words, stop))
}

/// The button or link that leads to the next lesson or question, if there is one.
pub(super) fn onward(cx: &ViewContext, on: &Callback<Command>) -> Option<Html> {
    if cx.screen.hands_over(cx.player) {
        return Some(labeled_button(lesson::Command::Next, translatable("Continue"), on));
    }
    if cx.player.reviews_left() != 0 {
        return Some(cx.button(practice::Command::Review, on));
    }
    if cx.screen.route(cx.player) == Route::Catch {
        return Some(cx.button(catch::Command::Play, on));
    }
    if let Some(practice) = cx.player.practice() {
        return Some(labeled_button(
            practice::Command::Practice(practice),
            translatable("Next question"),
            on,
        ));
    }
    match cx.player.current_lesson().and_then(|lesson| after(cx, lesson)) {
        Some((words, next)) => Some(cx.link(next.into(), words, on)),
        None => cx
            .screen
            .location
            .site
            .as_ref()
            .map(|_| cx.link(Route::Library(LibraryPage::Map), translated("More lessons"), on)),
    }
}

/// The buttons at the end of a run that is based on logs that the visitor drew. Such a run shows how those logs could have come about, or
/// what could happen next.
pub(super) fn after_drawn_logs(cx: &ViewContext, on: &Callback<Command>) -> Vec<Html> {
    let play_on = (!cx.is_locked(exam::Command::PlayOn))
        .then(|| labeled_button(exam::Command::PlayOn, translatable("Play on from here"), on));
    let back = cx.link(Route::Scene(Scene::Exam), translated("Back to your logs"), on);
    play_on.into_iter().chain([back]).collect()
}
