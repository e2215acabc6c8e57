//! The routes of the site, each with its URL path and its title.
//!
//! `www/site/routes.txt` lists the routes for `cargo xtask`, which writes a page for each route, so that the URLs work on any static host.
//!
//! # Invariants
//!
//! - People bookmark these URLs, so none may change or disappear.

use language::{lesson_line, translatable, translated};
use lessons::{Lesson, Practice, Stop};
use player::{Audience, Scene};

use super::library_page::LibraryPage;
use crate::features::Tab;

/// A page of the site that has its own URL.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Route {
    /// The start page, or another page that doesn't show the simulated cluster. The library's pages use `Library` instead.
    Scene(Scene),
    /// A page of the library, such as the map of the lessons or a list of lessons.
    Library(LibraryPage),
    /// A lesson.
    Lesson(&'static Lesson),
    /// Practice questions of one kind.
    Practice(Practice),
    /// A cluster without a lesson.
    Playground,
    /// The playground with a panel open.
    Tool(Tab),
    /// The playground with *Catch the bug* open.
    Catch,
    /// The start page with the help open. Pages that have no help of their own link here.
    Help,
}

/// The path and the title of each route whose path is fixed. The titles of the library's pages are empty here, because
/// `LibraryPage::title` provides them.
const NAMED: [(Route, &str, &str); 18] = [
    (Route::Scene(Scene::Welcome), "", ""),
    (Route::Library(LibraryPage::Map), "learn/", ""),
    (Route::Library(LibraryPage::Paper), "paper/", ""),
    (Route::Library(LibraryPage::Recaps), "recap/", ""),
    (Route::Library(LibraryPage::End), "finish/", ""),
    (Route::Library(LibraryPage::Practice), "practice/", ""),
    (Route::Library(LibraryPage::Questions), "questions/", ""),
    (Route::Library(LibraryPage::Study), "study/", ""),
    (Route::Library(LibraryPage::Search), "search/", ""),
    (Route::Scene(Scene::Exam), "exam/", translatable("Draw your own logs")),
    (Route::Playground, "playground/", translatable("Playground")),
    (Route::Catch, "tools/catch/", translatable("Catch the bug")),
    (Route::Scene(Scene::For(Audience::Implementers)), "test/", translatable("Test your Raft")),
    (Route::Scene(Scene::For(Audience::Operators)), "cluster/", translatable("Your cluster")),
    (Route::Scene(Scene::Incident), "cluster/logs/", translatable("Your logs")),
    (Route::Scene(Scene::Plan), "cluster/plan/", translatable("Plan a cluster")),
    (Route::Scene(Scene::For(Audience::Lecturers)), "teach/", translatable("Teach")),
    (Route::Help, "help/", translatable("Help")),
];

/// The text-only pages (`xtask/site/manual.mjs`), each with its path, title and description. The single-file build and the npm
/// package don't include these pages.
pub(crate) const PAGES: [(&str, &str, &str); 3] = [
    ("glossary/", translatable("Glossary"), translatable("Raft's vocabulary in plain language.")),
    ("paxos/", translatable("Raft and Paxos"), translatable("Similarities and differences.")),
    ("manual/", translatable("Manual"), translatable("Guides for teachers, developers and operators.")),
];

/// The URL of a text-only page, such as the manual. `root` is the site's folder for the current language. `address` is the playground's
/// URL, which is unknown while the site is being built.
///
/// A translation lives in a subfolder of the site and has no manual, so its links to the manual go up to the top folder.
pub(crate) fn page_href(path: &str, root: &str, address: &str) -> String {
    let (folder, up) = match address.rsplit_once('/') {
        _ if language::tag() == "en" || matches!(path, "glossary/" | "paxos/") => (root, ""),
        Some((top, _)) => (top, "/"),
        None => (root, "../"),
    };
    format!("{folder}{up}{path}")
}

impl From<Stop> for Route {
    fn from(stop: Stop) -> Route {
        Route::Library(match stop {
            Stop::Lesson(lesson) => return Route::Lesson(lesson),
            Stop::Opening(chapter) => LibraryPage::Chapter(chapter),
            Stop::Recap(chapter) => LibraryPage::Recap(chapter),
            Stop::Paper => LibraryPage::Paper,
            Stop::End => LibraryPage::End,
        })
    }
}

impl Route {
    /// All routes of the site.
    pub fn all() -> Vec<Route> {
        let mut all = Vec::from(NAMED.map(|(route, ..)| route));
        all.extend(
            Stop::all().into_iter().filter(|stop| !matches!(stop, Stop::Paper | Stop::End)).map(Route::from),
        );
        all.extend(Practice::ALL.map(Route::Practice));
        all.extend(Tab::ALL.iter().filter(|tab| **tab != Tab::Logs).map(|tab| Route::Tool(*tab)));
        all
    }

    /// Finds the route with this path. The trailing `/` is optional.
    pub fn parse(path: &str) -> Option<Route> {
        Route::all()
            .into_iter()
            .find(|route| route.path().trim_end_matches('/') == path.trim_end_matches('/'))
    }

    /// The route's URL path, relative to the top folder of the site.
    pub fn path(self) -> String {
        let (folder, name) = match self {
            Route::Library(LibraryPage::Chapter(chapter)) => ("chapter", chapter.name()),
            Route::Library(LibraryPage::Recap(chapter)) => ("recap", chapter.name()),
            Route::Lesson(lesson) => ("learn", lesson.name.to_owned()),
            Route::Practice(practice) => ("practice", practice.name().to_owned()),
            Route::Tool(tab) => ("tools", tab.name().to_owned()),
            _ => return self.named().0.to_owned(),
        };
        format!("{folder}/{name}/")
    }

    /// The text of a link to this route.
    pub(crate) fn name(self) -> String {
        match self {
            Route::Library(page) => page.title(),
            Route::Lesson(lesson) => lesson_line(lesson.title()),
            Route::Practice(practice) => translated(practice.title()).to_owned(),
            Route::Tool(tab) => translated(tab.entry().control.name).to_owned(),
            _ => translated(self.named().1).to_owned(),
        }
    }

    /// The title of the browser tab for this route.
    pub fn title(self) -> String {
        Route::titled(&self.name())
    }

    /// The title of the browser tab for a page with this name.
    pub(crate) fn titled(title: &str) -> String {
        format!("{title}{}Raft Playground", if title.is_empty() { "" } else { " · " })
    }

    fn named(self) -> (&'static str, &'static str) {
        NAMED
            .into_iter()
            .find(|(route, ..)| *route == self)
            .map_or(("", ""), |(_, path, title)| (path, title))
    }
}
