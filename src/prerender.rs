//! Prerenders what the site's pages show before the wasm has loaded, or if it never loads. The app's own views render
//! this content in a native build.
//!
//! `cargo xtask dist` runs `src/bin/prerender.rs`, and `xtask/site/places.mjs` inserts the result into the HTML page of each route.

mod lesson;
mod lists;
mod picture;

use std::collections::BTreeMap;
use std::pin::pin;
use std::task::{Context, Poll, Waker};
use std::thread;

use language::translated;
use serde::Serialize;
use yew::prelude::*;

use crate::features::shared::draw::translation;
use crate::features::shared::library_page::LibraryPage;
use crate::features::shared::notes;
use crate::features::shared::route::{PAGES, Route, page_href};
pub use lists::glossary;
pub use picture::start_page;

/// The prerendered content for one route of the site.
#[derive(Serialize)]
pub struct Place {
    /// The page's path, relative to the site's root.
    pub path: String,
    /// The title in the browser tab.
    pub title: String,
    /// The description for search engines and link previews. To avoid spoilers, it says no more about a lesson than the
    /// chapter's list of lessons does.
    pub description: String,
    /// The HTML of the playground as it looks before the wasm has loaded.
    pub picture: String,
    /// The prerendered cluster in several sizes, by decreasing height.
    pub shapes: Vec<picture::Shape>,
    /// The page's static text as HTML, which is readable even if the wasm never loads.
    pub text: String,
}

/// All prerendered content in one language.
#[derive(Serialize)]
pub struct Content {
    /// The prerendered picture of the start page.
    start: String,
    /// The glossary as Markdown.
    glossary: String,
    places: Vec<Place>,
}

/// Prerenders the site once for each translation catalog. The result is keyed by language tag.
pub fn contents(catalogs: Vec<String>) -> BTreeMap<&'static str, Content> {
    let draw = |catalog| {
        language::install(catalog);
        let about = translated(
            "The vocabulary of the Raft consensus algorithm in plain language, with links to the lessons.",
        );
        let note = render(translation("../"));
        let glossary = format!("# {}\n\n{about}\n\n{note}\n\n{}", translated("Glossary"), glossary());
        (language::tag(), Content { start: start_page(), glossary, places: places() })
    };
    // The installed language is thread-local, so each catalog gets its own thread.
    let threads: Vec<_> = catalogs.into_iter().map(|catalog| thread::spawn(move || draw(catalog))).collect();
    threads.into_iter().map(|thread| thread.join().expect("drawing doesn't panic")).collect()
}

/// Prerenders every route that has text to read.
pub fn places() -> Vec<Place> {
    Route::all().into_iter().filter_map(place).collect()
}

fn place(route: Route) -> Option<Place> {
    let site = Site::of(route);
    let (kind, (description, text)) = match route {
        Route::Lesson(lesson) => ("lesson", lesson::page(lesson, &site)),
        Route::Library(LibraryPage::Map) => ("list", lists::map(&site)),
        Route::Library(LibraryPage::Chapter(chapter)) => ("list", lists::chapter(chapter, &site)),
        Route::Library(LibraryPage::Questions) => ("list", lists::questions(&site)),
        Route::Library(page @ LibraryPage::Recap(chapter)) => {
            ("list", lists::notes(page, chapter.about(), notes::recap(chapter), &site))
        }
        Route::Library(page @ LibraryPage::Recaps) => {
            ("list", lists::notes(page, page.about(), notes::recaps("h2"), &site))
        }
        Route::Library(page @ LibraryPage::Paper) => {
            ("list", lists::notes(page, lessons::PAPER.before[0], notes::paper(), &site))
        }
        _ => return None,
    };
    let mut page = picture::visit(route, &site.root);
    Some(Place {
        path: route.path(),
        title: route.title(),
        description,
        picture: picture::first_picture(&page, None),
        shapes: if kind == "lesson" { picture::shapes(&mut page) } else { Vec::new() },
        text: render(
            html! { <section id="text" class={kind} data-path={route.path()} aria-label={translated("As text")} tabindex="-1">{ text }</section> },
        ),
    })
}

/// Builds links to the rest of the site, relative to one page's folder.
struct Site {
    /// The relative path to the site's root, such as `../../`.
    root: String,
}

impl Site {
    fn of(route: Route) -> Site {
        Site { root: "../".repeat(route.path().matches('/').count()) }
    }

    fn link(&self, path: &str, words: impl Into<Html>) -> Html {
        html! { <a href={format!("{}{path}", self.root)}>{ words.into() }</a> }
    }

    /// The *More to read* links at the end of each page's prerendered text.
    fn more(&self) -> Html {
        let lists = [LibraryPage::Map, LibraryPage::Paper, LibraryPage::Recaps, LibraryPage::Questions]
            .map(|page| self.link(&Route::Library(page).path(), page.title()));
        let pages = PAGES.map(
            |(path, title, _)| html! { <a href={page_href(path, &self.root, "")}>{ translated(title) }</a> },
        );
        html! { <nav class="more" aria-label={translated("More to read")}>{ for lists }{ for pages }</nav> }
    }
}

#[derive(PartialEq, Properties)]
struct DocumentProps {
    content: Html,
}

#[component]
fn Document(DocumentProps { content }: &DocumentProps) -> Html {
    content.clone()
}

/// Renders a view to an HTML string.
pub(crate) fn render(content: Html) -> String {
    let renderer = yew::LocalServerRenderer::<Document>::with_props(DocumentProps { content });
    match pin!(renderer.hydratable(false).render()).poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(html) => html,
        Poll::Pending => unreachable!("no view waits for anything"),
    }
}

#[cfg(test)]
mod tests;
