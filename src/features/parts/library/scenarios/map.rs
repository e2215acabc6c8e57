//! The map of the course: where to continue, and a card for each chapter.

use lessons::{Chapter, LESSONS, Lesson, chapters};
use player::LearningProgress;

use super::LibraryPage;
use crate::features::prelude::*;
use crate::features::shared::context::Slot;
use crate::features::shared::draw::labeled_button;
use crate::features::{lesson, look, opening, practice, scenarios};

/// The number of chapters, and of finished lessons.
pub(super) fn summary(progress: &LearningProgress) -> String {
    let (chapters, lessons) = (chapters().count(), LESSONS.len());
    match progress.count_done(LESSONS) {
        0 => format!("{chapters} chapters · {lessons} lessons"),
        done => format!("{chapters} chapters · {done} of {lessons} lessons done"),
    }
}

/// The map, below the heading and the search.
pub(super) fn map(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let progress = &cx.player.progress;
    let others = [LibraryPage::Practice, LibraryPage::Questions, LibraryPage::Study];
    html! {
        <>
            { cx.slot(Slot::DueReviews, on) }
            { progress.next().map(|lesson| resume(lesson, cx.player, on)) }
            <ol class="chapters" aria-label="Chapters">
                { for chapters().map(|chapter| chapter_card(chapter, progress, on)) }
            </ol>
            <ul class="chapters others" aria-label="More ways to learn">
                for page in others {
                    <li>{ page_button(page, on) }<p>{ page.about() }</p></li>
                }
            </ul>
            { for_experts(&cx.screen.address, on) }
            if progress.has_any() || progress.reviews.is_off {
                { progress_controls(progress, on) }
            }
        </>
    }
}

/// The lesson to go on with, and the main button.
pub(super) fn resume(lesson: &'static Lesson, player: &Player, on: &Callback<Command>) -> Html {
    let progress = &player.progress;
    let (why, verb) = match () {
        () if progress.left() == Some(lesson) => ("The lesson you left", "Continue"),
        () if progress.has_any() => ("Next", "Start"),
        () => ("Start here", "Start"),
    };
    let position = lesson.chapter().map(|chapter| {
        let number = chapter.lessons.iter().take_while(|other| *other != lesson).count() + 1;
        format!(" · {}, lesson {number} of {}", chapter.title(), chapter.lessons.len())
    });
    let open = open_or_resume(lesson, player);
    html! {
        <div class="resume">
            <p><small>{ why }{ position }</small><b>{ lesson.title() }</b></p>
            <button type="button" data-control={open.id()} data-lesson={lesson.name}
                aria-label={format!("{verb}: {}", lesson.title())} onclick={click(open, on)}>{ verb }</button>
        </div>
    }
}

/// The command that leads into a lesson. If it is unfinished and still open behind the library, it returns to its step.
pub(super) fn open_or_resume(lesson: &'static Lesson, player: &Player) -> Command {
    let is_open = player.scene == Scene::Lessons && player.current_lesson() == Some(lesson);
    if is_open && player.has_next_step() && !player.is_free() {
        look::Command::Show(Scene::Simple).into()
    } else {
        lesson::Command::Open(lesson.name).into()
    }
}

fn chapter_card(chapter: Chapter, progress: &LearningProgress, on: &Callback<Command>) -> Html {
    let (done, all) = (progress.count_done(chapter.lessons), chapter.lessons.len());
    let count = if done == 0 { format!("{all} lessons") } else { format!("{done} of {all} done") };
    html! {
        <li class={(done == all).then_some("done")}>
            <small>{ format!("Chapter {}", chapter.number) }{ chapter.sections().map(|sections| format!(" · {sections}")) }</small>
            { page_button(LibraryPage::Chapter(chapter), on) }
            <p>{ chapter.about() }</p>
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

fn page_button(page: LibraryPage, on: &Callback<Command>) -> Html {
    labeled_button(scenarios::Command::ShowPage(page), page.title(), on)
}

/// Links for visitors who already know Raft.
fn for_experts(address: &str, on: &Callback<Command>) -> Html {
    html! {
        <div class="also">
            <p>{ "Do you know Raft already?" }</p>
            { labeled_button(scenarios::Command::Show(ScenarioTab::Catch), "Catch the bug", on) }
            { labeled_button(opening::Command::PickFile, "Open logs", on) }
            if !address.is_empty() {
                <a href={format!("{address}?write")}>{ "Write Raft" }</a>
            }
        </div>
    }
}

/// The buttons to review, save, open and reset progress.
fn progress_controls(progress: &LearningProgress, on: &Callback<Command>) -> Html {
    let is_off = progress.reviews.is_off;
    let reminders =
        if is_off { "Turn on questions from last time" } else { "Turn off questions from last time" };
    html! {
        <div class="progress">
            { button(practice::Command::AskAgain, None, on) }
            { labeled_button(lesson::Command::RemindMe(is_off), reminders, on) }
            <p>{ "Your progress stays in this browser." }</p>
            { button(scenarios::Command::SaveProgress, None, on) }
            { button(opening::Command::PickFile, None, on) }
            { button(scenarios::Command::ForgetProgress, None, on) }
        </div>
    }
}
