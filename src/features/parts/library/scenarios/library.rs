//! Draws the library: the map of the course, a chapter, other lists, and the results of a search.

use lessons::{ASKED, Lesson, Practice, study};

use super::results::results;
use super::way::entry;
use super::{State, chapter, end, map};
use crate::features::prelude::*;
use crate::features::shared::draw::labeled_button;
use crate::features::shared::notes;
use crate::features::{exam, scenarios};
use crate::ui::input_value;

/// The library, with its heading and its search field.
pub(crate) fn library(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let oninput = on.reform(|event: InputEvent| scenarios::Command::Search(input_value(event)).into());
    let words = if cx.state.indexing.is_some() { "" } else { cx.state.search.trim() };
    let page = cx.screen.location.library_page;
    let found = (!words.is_empty()).then(|| lessons::search(words));
    let count = found.as_ref().map(|found| text::lessons(found.len() as u64));
    let (title, about) = match (&count, page) {
        // Don't say “0 lessons”, because the search may still find sections of the manual.
        (Some(_), _) if found.as_ref().is_some_and(Vec::is_empty) => (tr!("Search"), String::new()),
        (Some(count), _) => (tr!("Search"), count.clone()),
        (None, page) => (page.title(), page.about().to_owned()),
    };
    // Some pages, such as a chapter's page or its recap, are stops on a learning path. These pages hide the search field, so that nothing
    // distracts the reader from the page's text and its single button.
    let is_stop = matches!(
        page,
        LibraryPage::Chapter(_) | LibraryPage::Recap(_) | LibraryPage::Paper | LibraryPage::End
    );
    html! {
        <div class={classes!("library", "course", (page == LibraryPage::Search).then_some("searching"))}>
            <div class="course-head">
                <div>
                    if page != LibraryPage::Map {
                        { cx.view.link(Route::Library(LibraryPage::Map), translated("All chapters"), on) }
                    }
                    <h2 tabindex="-1">{ title }</h2>
                    <p>{ about }</p>
                </div>
                if page == LibraryPage::Map && found.is_none() {
                    { map::paths(&cx.view, on) }
                }
                <label class="search" hidden={is_stop}>
                    <span class="unseen">{ translated("Search lessons") }</span>
                    <input type="search" value={cx.state.search.clone()} maxlength="120" autocomplete="off" spellcheck="false"
                        placeholder={translated("Search, or ask a question")} {oninput} />
                </label>
            </div>
            <p class="unseen" data-say="">{ count }</p>
            { match (found, page) {
                (Some(found), _) => results(words, &found, &cx.view, on),
                (None, LibraryPage::Map) => map::map(&cx.view, cx.state.asks_to_reset, on),
                (None, LibraryPage::Chapter(open)) => chapter::opening(open, &cx.view, on),
                (None, LibraryPage::Recap(open)) => chapter::recap(open, &cx.view, on),
                (None, LibraryPage::Recaps) => chapter::recaps(&cx.view),
                (None, LibraryPage::Paper) => chapter::paper(&cx.view, on),
                (None, LibraryPage::End) => end::end(&cx.view, on),
                (None, LibraryPage::Practice) => practice(&cx.view, on),
                (None, LibraryPage::Questions) => common_questions(&cx.view, on),
                (None, LibraryPage::Study) => user_study(&cx.view, on),
                (None, LibraryPage::Search) => Html::default(),
            } }
        </div>
    }
}

fn practice(cx: &ViewContext, on: &Callback<Command>) -> Html {
    html! {
        <ul class="lessons">
            for practice in Practice::ALL {
                <li>{ cx.link(Route::Practice(practice), translated(practice.title()), on) }</li>
            }
            for (_, name, title) in ::exam::PuzzleKind::ALL {
                <li>{ labeled_button(exam::Command::Open(name.to_owned()), title, on) }</li>
            }
        </ul>
    }
}

fn common_questions(cx: &ViewContext, on: &Callback<Command>) -> Html {
    html! {
        <>
            <ul class="lessons">
                for asked in ASKED {
                    <li>{ Lesson::named(asked.lesson).map(|lesson| cx.link(Route::Lesson(lesson), translated(asked.text), on)) }</li>
                }
            </ul>
            <div class="notes">{ notes::answered() }</div>
        </>
    }
}

/// The questions of the Raft user study, and how the reader did.
fn user_study(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let all = study::lessons().count();
    let is_done = study::lessons().all(|lesson| cx.player.progress.has_done(lesson));
    let right = study::lessons().filter(|lesson| cx.player.progress.was_right(lesson)).count();
    html! {
        <>
            <p>
                { translated("In 2013, 45 students answered eight questions after an hour's lecture by Raft's authors. ") }
                { tr!("The lessons below cover {all} of those questions.") }
            </p>
            <ul class="lessons">{ for study::lessons().map(|lesson| entry(lesson, true, cx, on)) }</ul>
            if is_done {
                <p data-say="">
                    { tr!("You answered {right} of {all} correctly. ") }
                    { tr!("{} of the 45 students scored a lower percentage. ", study::surpassed(right, all)) }
                    { translated("They had an hour and wrote their answers in their own words, so this is only a rough comparison.") }
                </p>
            }
        </>
    }
}
