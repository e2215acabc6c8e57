//! The pages of the library.

use lessons::Chapter;

/// What the library shows while nothing is searched for.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum LibraryPage {
    /// All chapters.
    #[default]
    Map,
    /// The lessons of a chapter.
    Chapter(Chapter),
    /// The kinds of practice questions.
    Practice,
    /// The questions that people ask in forums and bug trackers.
    Questions,
    /// The questions of the Raft user study.
    Study,
    /// Only the search.
    Search,
}

impl LibraryPage {
    pub(crate) fn title(self) -> &'static str {
        match self {
            LibraryPage::Map => "Learn Raft",
            LibraryPage::Chapter(chapter) => chapter.title(),
            LibraryPage::Practice => "Practice",
            LibraryPage::Questions => "Questions people ask",
            LibraryPage::Study => "The Raft user study",
            LibraryPage::Search => "Search",
        }
    }

    pub(crate) fn about(self) -> &'static str {
        match self {
            LibraryPage::Map => "",
            LibraryPage::Chapter(chapter) => chapter.about(),
            LibraryPage::Practice => "Each question is about a new cluster, and they get harder.",
            LibraryPage::Questions => "From forums and bug trackers, each with its lesson.",
            LibraryPage::Study => "Compare your answers with those of 45 students.",
            LibraryPage::Search => "Type a word, such as snapshot, or ask a question.",
        }
    }
}
