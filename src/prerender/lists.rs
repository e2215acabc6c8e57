//! The course map, the chapters, the common questions and the glossary as text.

use language::{gap, lesson_line, tr, translated};
use lessons::{ASKED, Chapter, Lesson, chapters};
use yew::prelude::*;

use super::Site;
use super::lesson::{Pictures, Transcript};
use crate::features::shared::draw::translation;
use crate::features::shared::library_page::LibraryPage;
use crate::features::shared::notes;
use crate::features::shared::route::Route;
use crate::text::capitalize;
use crate::words::{WORDS, name_of};

/// Returns the search engine description and the HTML text for the course map, which lists all chapters.
pub(super) fn map(site: &Site) -> (String, Html) {
    let description = tr!(
        "Learn the Raft consensus algorithm in 10, 30 or 90 minutes: break a ticket shop, predict what a \
         cluster will do, and see if you were right."
    );
    let text = html! {
        <>
            <h1>{ LibraryPage::Map.title() }</h1>
            <p class="lead">{ &description }</p>
            for chapter in chapters() {
                <h2>{ site.link(&Route::Library(LibraryPage::Chapter(chapter)).path(), translated(chapter.title())) }</h2>
                <p>{ translated(chapter.about()) }</p>
                { lessons(chapter, site) }
            }
            { site.more() }
            { translation(&site.root) }
        </>
    };
    (description, text)
}

/// Returns the search engine description and the HTML text for a chapter. The text prints as a handout, with the answers
/// starting on a new sheet.
pub(super) fn chapter(chapter: Chapter, site: &Site) -> (String, Html) {
    let (mut tasks, mut answers) = (Vec::new(), Vec::new());
    for (number, lesson) in (1..).zip(chapter.lessons) {
        let mut parts = Transcript::of(lesson, site, Pictures::Few).parts.into_iter();
        let title = format!("{number}. {}", lesson_line(lesson.title()));
        tasks
            .push(html! { <article><h2>{ &title }</h2>{ for parts.next().into_iter().flatten() }</article> });
        answers.extend(
            (parts.len() != 0)
                .then(|| html! { <article><h3>{ title }</h3>{ for parts.flatten() }</article> }),
        );
    }
    let text = html! {
        <>
            <p class="above">{ site.link(&Route::Library(LibraryPage::Map).path(), translated("Learn Raft")) }{ tr!(" · Chapter {}", chapter.number) }</p>
            <h1>{ translated(chapter.title()) }</h1>
            { notes::opening(chapter) }
            { lessons(chapter, site) }
            <div class="handout">{ for tasks }<h2 class="answers">{ translated("Answers") }</h2>{ for answers }</div>
            { site.more() }
            { translation(&site.root) }
        </>
    };
    (
        tr!(
            "{} {} short lessons on Raft, each with a cluster that you control.",
            translated(chapter.about()),
            chapter.lessons.len()
        ),
        text,
    )
}

/// Returns the search engine description and the HTML text for a page of notes, such as a chapter's recap.
pub(super) fn notes(page: LibraryPage, about: &'static str, content: Html, site: &Site) -> (String, Html) {
    let text = html! { <><h1>{ page.title() }</h1>{ content }{ site.more() }{ translation(&site.root) }</> };
    (translated(about).to_owned(), text)
}

/// Returns the search engine description and the HTML text for the page *Questions people ask*.
pub(super) fn questions(site: &Site) -> (String, Html) {
    let page = LibraryPage::Questions;
    let text = html! {
        <>
            <h1>{ page.title() }</h1>
            <p class="lead">{ page.about() }</p>
            <ul class="lessons">
                for asked in ASKED {
                    <li>{ Lesson::named(asked.lesson).map(|lesson| site.link(&Route::Lesson(lesson).path(), translated(asked.text))) }</li>
                }
            </ul>
            { notes::answered() }
            { site.more() }
            { translation(&site.root) }
        </>
    };
    (tr!("Questions about Raft. {}", page.about()), text)
}

fn lessons(chapter: Chapter, site: &Site) -> Html {
    html! {
        <ol class="lessons">
            for lesson in chapter.lessons {
                <li>{ site.link(&Route::Lesson(lesson).path(), lesson_line(lesson.title())) }{ " " }<small>{ lesson.preview() }</small></li>
            }
        </ol>
    }
}

/// The entries of `docs/glossary.md`, sorted by English name. A translated entry also shows its English name, and `xtask/site/manual.mjs`
/// sorts the translated entries again.
pub fn glossary() -> String {
    let mut words: Vec<_> = WORDS.iter().collect();
    words.sort_by_key(|word| word.name.to_lowercase());
    let entries = words.into_iter().map(|word| {
        let lesson = word.lesson.and_then(Lesson::named);
        let lesson = lesson.map(|lesson| {
            let link = format!("[{}](../scenarios/{}.raft)", lesson_line(lesson.title()), lesson.name);
            format!("{}{}{link}", gap(), translated("Lesson: "))
        });
        // Capitalize the name unless it already contains a capital letter. Identifiers from the Raft paper must keep their spelling.
        let name =
            if word.name.contains(char::is_uppercase) { word.name.to_owned() } else { capitalize(word.name) };
        let name = if translated(word.name) == word.name { name } else { name_of(word) };
        format!("## {name}\n\n{}{}\n\n", translated(word.meaning), lesson.unwrap_or_default())
    });
    entries.collect()
}
