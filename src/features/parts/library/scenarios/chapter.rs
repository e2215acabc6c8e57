//! The pages between lessons: each chapter's introduction and recap, the page with all recaps, and the introduction to the Raft paper.

use lessons::{Chapter, Effort, Lesson, Stop};
use player::ReviewItem;

use super::way::entry;
use super::{map, way};
use crate::features::prelude::*;
use crate::features::shared::art;
use crate::features::shared::notes;

/// Draws a chapter's introduction: the problem that the chapter solves, and the list of its lessons.
pub(super) fn opening(chapter: Chapter, cx: &ViewContext, on: &Callback<Command>) -> Html {
    let progress = &cx.player.progress;
    // If the chapter isn't on any learning path, `path` is `None` and all its lessons count as main lessons.
    let path = chapter.lessons.iter().filter_map(|lesson| progress.path.at(Stop::Lesson(lesson))).min();
    let is_main = |stop| path.is_none_or(|path| path.has(stop));
    let (main, deeper): (Vec<&Lesson>, Vec<&Lesson>) =
        chapter.lessons.iter().partition(|lesson| is_main(Stop::Lesson(lesson)));
    let next = match main.iter().find(|lesson| progress.is_ahead(lesson)) {
        Some(lesson) => Some(Stop::Lesson(lesson)),
        None => main.last().and_then(|lesson| progress.path.after(Stop::Lesson(lesson))),
    };
    let stops = chapter.lessons.iter().map(Stop::Lesson).chain([Stop::Recap(chapter)]);
    let minutes = stops.filter(|stop| is_main(*stop)).map(Stop::effort).sum::<Effort>().minutes();
    let list = |lessons: &[&'static Lesson]| html! { <ol class="lessons numbered">{ for lessons.iter().map(|lesson| entry(lesson, false, cx, on)) }</ol> };
    let recap = Route::from(Stop::Recap(chapter));
    html! {
        <div class="spread">
            <div class="notes">{ art::picture(chapter) }{ notes::opening(chapter) }</div>
            { way::onward(next, cx, on) }
            <div class="beside-notes">
                <h3>{ tr!("{}, about {minutes} minutes", text::lessons(main.len() as u64)) }</h3>
                { list(&main) }
                if chapter.next().is_some() {
                    <p class="also">{ cx.link(recap, recap.name(), on) }</p>
                }
                { way::optional(&deeper, &list) }
                if cx.screen.root().is_some() {
                    <p class="also">{ translated("Print this page to get the chapter as a handout with pictures. The answers are at the end.") }</p>
                }
            </div>
        </div>
    }
}

/// Draws a chapter's recap: its rules, the questions that the reader got wrong, and links to exercises and further reading.
pub(super) fn recap(chapter: Chapter, cx: &ViewContext, on: &Callback<Command>) -> Html {
    let (missed, exercises) = (missed(chapter, cx, on), chapter.exercises());
    let picture = if chapter.name() == "elections" {
        cx.feature_view(LazyFeature::Roles, on)
    } else {
        art::picture(chapter)
    };
    let optional = match chapter.next() {
        Some(next) if chapter.is_story() => (next, translated(next.title()).to_owned()),
        _ => (chapter, tr!("All lessons of this chapter")),
    };
    html! {
        <div class="spread long-notes">
            // Offer the choice of learning paths here too. A reader who came straight from the start page has skipped the course map, which
            // normally offers this choice.
            <div class="notes">{ picture }{ chapter.is_story().then(|| map::paths(cx, on)) }{ notes::recap(chapter) }</div>
            <div class="beside-notes">
                if !missed.is_empty() {
                    <h3>{ translated("Questions that you missed") }</h3>
                    <ul class="lessons missed">{ for missed }</ul>
                }
                if !exercises.is_empty() && cx.screen.location.site.is_some() {
                    <h3>{ translated("Program these rules in Write Raft") }</h3>
                    <p class="also">{ for exercises.into_iter().map(|number| way::write_link(number, tr!("Exercise {number}"), cx)) }</p>
                }
                <h3>{ translated("If you have more time") }</h3>
                <p class="also">
                    { cx.link(Stop::Opening(optional.0).into(), optional.1, on) }
                    { (chapter.name() == "safety").then(|| way::exam(cx, on)) }
                    { cx.link(Route::Library(LibraryPage::Recaps), LibraryPage::Recaps.title(), on) }
                </p>
            </div>
            { way::onward(cx.player.progress.path.after(Stop::Recap(chapter)), cx, on) }
        </div>
    }
}

fn missed(chapter: Chapter, cx: &ViewContext, on: &Callback<Command>) -> Vec<Html> {
    let mut missed = Vec::new();
    for lesson in chapter.lessons {
        let questions = lesson.text().lines().filter_map(|line| line.strip_prefix("ask "));
        for (index, question) in questions.enumerate() {
            if cx.player.progress.reviews.is_missed(ReviewItem::Question(lesson, index)) {
                let link = cx.link(Route::Lesson(lesson), lesson_line(lesson.title()), on);
                missed.push(html! { <li>{ link }<p>{ lesson_line(question) }</p></li> });
            }
        }
    }
    missed
}

/// The recaps of all chapters.
pub(super) fn recaps(cx: &ViewContext) -> Html {
    html! {
        <div class="notes">
            if cx.screen.root().is_some() {
                <p class="also">{ translated("Print this page to get all the recaps on one sheet.") }</p>
            }
            { notes::recaps("h3") }
        </div>
    }
}

/// Draws the page that introduces the Raft paper.
pub(super) fn paper(cx: &ViewContext, on: &Callback<Command>) -> Html {
    html! {
        <div class="spread long-notes">
            <div class="notes">{ notes::paper() }</div>
            { way::onward(cx.player.progress.path.after(Stop::Paper), cx, on) }
        </div>
    }
}
