//! The map of the course: where to continue, and a card for each chapter.

use lessons::{Chapter, LESSONS, Lesson, chapters};
use player::{Audience, LearningProgress};

use crate::features::prelude::*;
use crate::features::shared::context::Slot;
use crate::features::shared::draw::labeled_button;
use crate::features::shared::route::{PAGES, page_href};
use crate::features::{lesson, opening, practice, scenarios};

/// The number of chapters, and of finished lessons.
pub(super) fn summary(progress: &LearningProgress) -> String {
    let (chapters, lessons) = (chapters().count(), LESSONS.len());
    match progress.count_done(LESSONS) {
        0 => tr!("{chapters} chapters · {lessons} lessons"),
        done => tr!("{chapters} chapters · {done} of {lessons} lessons done"),
    }
}

/// The map, below the heading and the search.
pub(super) fn map(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let progress = &cx.player.progress;
    let others = [LibraryPage::Practice, LibraryPage::Questions, LibraryPage::Study];
    html! {
        <>
            { cx.slot(Slot::DueReviews, on) }
            { progress.next().map(|lesson| resume(lesson, cx, on)) }
            <ol class="chapters" aria-label={translated("Chapters")}>
                { for chapters().map(|chapter| chapter_card(chapter, cx, on)) }
            </ol>
            <ul class="chapters others" aria-label={translated("More ways to learn")}>
                for page in others {
                    <li>{ page_link(page, cx, on) }<p>{ page.about() }</p></li>
                }
                if let Some(root) = cx.screen.root() {
                    for (path, title, about) in PAGES {
                        <li><a href={page_href(path, root, &cx.screen.location.address)}>{ translated(title) }</a><p>{ translated(about) }</p></li>
                    }
                }
            </ul>
            { for_experts(cx, on) }
            if progress.has_any() || progress.reviews.is_off {
                { progress_controls(progress, on) }
            }
            { cx.translation() }
        </>
    }
}

/// The lesson to go on with, and the main button.
pub(super) fn resume(lesson: &'static Lesson, cx: &ViewContext, on: &Callback<Command>) -> Html {
    let progress = &cx.player.progress;
    let (why, verb) = match () {
        () if progress.left() == Some(lesson) => (translated("The lesson you left"), translated("Continue")),
        () if progress.has_any() => (translated("Next"), translated("Start")),
        () => (translated("Start here"), translated("Start")),
    };
    let position = lesson.chapter().map(|chapter| {
        let number = chapter.lessons.iter().take_while(|other| *other != lesson).count() + 1;
        tr!(" · {}, lesson {number} of {}", translated(chapter.title()), chapter.lessons.len())
    });
    let words = html! { <>{ verb }<span class="unseen">{ translated(": ") }{ lesson_line(lesson.title()) }</span></> };
    html! {
        <div class="resume">
            <p><small>{ why }{ position }</small><b>{ lesson_line(lesson.title()) }</b></p>
            { cx.link(Route::Lesson(lesson), words, on) }
        </div>
    }
}

fn chapter_card(chapter: Chapter, cx: &ViewContext, on: &Callback<Command>) -> Html {
    let progress = &cx.player.progress;
    let (done, all) = (progress.count_done(chapter.lessons), chapter.lessons.len());
    let count = if done == 0 { tr!("{all} lessons") } else { tr!("{done} of {all} done") };
    html! {
        <li class={(done == all).then_some("done")}>
            <small>{ tr!("Chapter {}", chapter.number) }{ chapter.sections().map(|sections| format!(" · {sections}")) }</small>
            { page_link(LibraryPage::Chapter(chapter), cx, on) }
            <p>{ translated(chapter.about()) }</p>
            <small class="tally">{ count }</small>
            { bar(chapter, progress) }
        </li>
    }
}

/// A segment for each lesson of a chapter, filled if it is finished, and dark if it was left.
pub(super) fn bar(chapter: Chapter, progress: &LearningProgress) -> Html {
    let left = progress.left();
    html! {
        <span class="segments" aria-hidden="true">
            for lesson in chapter.lessons {
                <i class={classes!(progress.has_done(lesson).then_some("full"), (left == Some(lesson)).then_some("begun"))} />
            }
        </span>
    }
}

fn page_link(page: LibraryPage, cx: &ViewContext, on: &Callback<Command>) -> Html {
    cx.link(Route::Library(page), page.title(), on)
}

/// Links for visitors who already know Raft.
fn for_experts(cx: &ViewContext, on: &Callback<Command>) -> Html {
    html! {
        <div class="also">
            <p>{ translated("Do you know Raft already?") }</p>
            { cx.link(Route::Catch, translated("Catch the bug"), on) }
            { cx.link(Route::Scene(Scene::For(Audience::Implementers)), translated("Test your own Raft"), on) }
        </div>
    }
}

/// The buttons to review, save, open and reset progress.
fn progress_controls(progress: &LearningProgress, on: &Callback<Command>) -> Html {
    let is_off = progress.reviews.is_off;
    let reminders = if is_off {
        translatable("Turn on questions from last time")
    } else {
        translatable("Turn off questions from last time")
    };
    html! {
        <div class="progress">
            { button(practice::Command::AskAgain, None, on) }
            { labeled_button(lesson::Command::RemindMe(is_off), reminders, on) }
            <p>{ translated("Your progress stays in this browser.") }</p>
            { button(scenarios::Command::SaveProgress, None, on) }
            { button(opening::Command::PickFile, None, on) }
            { button(scenarios::Command::ForgetProgress, None, on) }
        </div>
    }
}
