//! The course map, which is drawn as a river that flows past each chapter.

use lessons::{Chapter, LESSONS, Lesson, Path, Stop, chapters};
use player::Audience;

use super::way;
use crate::features::prelude::*;
use crate::features::shared::art;
use crate::features::shared::context::Slot;
use crate::features::shared::draft_bar::risk_in_words;
use crate::features::shared::draw::labeled_button;
use crate::features::shared::route::{PAGES, page_href};
use crate::features::{lesson, opening, practice, scenarios};

/// The learning path that the course map shows. For a newcomer, this is `Path::Story` (the introductory ticket shop lessons), because the
/// start page sends newcomers there. Once the reader has chosen a path or gone beyond those lessons, it is the path that is saved in the
/// reader's progress.
fn shown_path(cx: &ViewContext) -> Path {
    let progress = &cx.player.progress;
    let has_read_more = LESSONS.iter().any(|lesson| !lesson.is_story() && progress.has_done(lesson));
    let is_in_story = progress.next().is_some_and(Lesson::is_story) && !has_read_more;
    if is_in_story && !progress.has_chosen_path { Path::Story } else { progress.path }
}

/// Draws the buttons for choosing a learning path.
pub(super) fn paths(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let shown = shown_path(cx);
    let choice = |path: Path| {
        let command = Command::from(scenarios::Command::ChoosePath(path));
        let about = match path.among(LESSONS).filter(|lesson| !lesson.is_story()).count() {
            0 => tr!("the story"),
            more => tr!("+ {more} lessons"),
        };
        html! {
            <button type="button" data-control={command.id()} aria-pressed={(path == shown).to_string()} onclick={click(command, on)}>
                <b>{ tr!("{} minutes", path.minutes()) }</b>{ " " }<small>{ about }</small>
            </button>
        }
    };
    html! {
        <div class="paths" role="group" aria-labelledby="how-long">
            <p id="how-long">{ translated("How much time do you have?") }</p>
            { for Path::ALL.map(choice) }
        </div>
    }
}

/// Draws the course map, which is below the library's heading and search field.
pub(super) fn map(cx: &ViewContext, asks_to_reset: bool, on: &Callback<Command>) -> Html {
    let path = shown_path(cx);
    let others = [LibraryPage::Recaps, LibraryPage::Practice, LibraryPage::Questions, LibraryPage::Study];
    html! {
        <>
            { cx.slot(Slot::DueReviews, on) }
            { way::resume(cx, on) }
            <ol class="river" aria-label={translated("Chapters")}>
                { for chapters().map(|chapter| station(chapter, path, cx, on)) }
            </ol>
            <ul class="others" aria-label={translated("More ways to learn")}>
                for page in others {
                    <li>{ page_link(page, cx, on) }<p>{ page.about() }</p></li>
                }
                <li>{ way::exam(cx, on) }<p>{ translated("Can these logs occur? Who can win an election? Which entries are safe?") }</p></li>
                if let Some(root) = cx.screen.root() {
                    for (path, title, about) in PAGES {
                        <li><a href={page_href(path, root, &cx.screen.location.address)}>{ translated(title) }</a><p>{ translated(about) }</p></li>
                    }
                }
            </ul>
            { for_experts(cx, on) }
            { progress_controls(cx, asks_to_reset, on) }
            { cx.translation() }
        </>
    }
}

/// Draws a chapter on the map, with its main lessons. Those on `path` stand out.
fn station(chapter: Chapter, path: Path, cx: &ViewContext, on: &Callback<Command>) -> Html {
    let progress = &cx.player.progress;
    let (main, optional) = chapter.main_and_optional();
    let ends_path = path.among(LESSONS).last().and_then(Lesson::chapter) == Some(chapter);
    let is_here = progress.next().map_or(ends_path, |next| chapter.lessons.contains(next));
    let item = |lesson: &'static Lesson| {
        let about = lesson.preview().filter(|_| optional.contains(lesson) && !lesson.repeats_path());
        let class = classes!(
            progress.has_done(lesson).then_some("done"),
            path.has(Stop::Lesson(lesson)).then_some("on-path")
        );
        html! { <li {class}><div>{ way::lesson_link(lesson, cx, on) }{ about.map(|about| html! { <small>{ about }</small> }) }</div></li> }
    };
    let list = |lessons: &[&'static Lesson]| html! { <ul>{ for lessons.iter().copied().map(item) }</ul> };
    html! {
        <li aria-current={is_here.then_some("step")}>
            <div class="bank">
                { art::picture(chapter) }
                if is_here {
                    <span class="here">{ art::raft() }<span>{ translated("You are here") }</span></span>
                }
            </div>
            <div class="station">
                <h3><span aria-hidden="true">{ chapter.number }</span>{ page_link(LibraryPage::Chapter(chapter), cx, on) }</h3>
                <p>{ translated(chapter.about()) }</p>
                { list(&Vec::from_iter(main)) }
                { way::optional(&Vec::from_iter(optional), &list) }
                if chapter.next().is_none() {
                    <p class="mouth">{ page_link(LibraryPage::End, cx, on) }</p>
                }
            </div>
        </li>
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

/// The buttons to review, save, load and reset progress.
fn progress_controls(cx: &ViewContext, asks_to_reset: bool, on: &Callback<Command>) -> Html {
    let is_off = cx.player.progress.reviews.is_off;
    let has_progress = cx.player.progress.has_begun() || is_off;
    let reminders = if is_off {
        translatable("Turn on questions from last time")
    } else {
        translatable("Turn off questions from last time")
    };
    let storage = match (&cx.screen.location.site, cx.screen.drafts.risk()) {
        (None, _) => translated("This page doesn't store your progress. Save it to a file before you leave."),
        (Some(_), Some(risk)) => risk_in_words(risk),
        (Some(_), None) => translated("Your progress stays in this browser."),
    };
    html! {
        <div class="progress">
            if has_progress {
                { cx.visible_buttons([practice::Command::AskAgain], on) }
                { labeled_button(lesson::Command::RemindMe(is_off), reminders, on) }
            }
            <p>{ storage }</p>
            { button(scenarios::Command::SaveProgress, None, on) }
            if !cx.is_locked(opening::Command::PickFile) {
                { button(scenarios::Command::LoadProgress, None, on) }
            }
            if has_progress {
                { button(scenarios::Command::AskToReset, None, on) }
            }
            if has_progress && asks_to_reset {
                { reset_question(on) }
            }
        </div>
    }
}

/// Asks the visitor to confirm a reset. `www/element/manners.js` prevents the second click of a double click from confirming it.
fn reset_question(on: &Callback<Command>) -> Html {
    html! {
        <div class="reset" role="group" aria-labelledby="reset-question">
            <p id="reset-question">
                { translated("Delete your progress in lessons, review questions and Things to try? This can't be undone. You keep your code, tests and homework.") }
            </p>
            { button(scenarios::Command::CancelReset, None, on) }
            { button(scenarios::Command::ConfirmReset, None, on) }
        </div>
    }
}
