//! The pages of the library.

use language::{translatable, translated};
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
        translated(match self {
            LibraryPage::Map => translatable("Learn Raft"),
            LibraryPage::Chapter(chapter) => chapter.title(),
            LibraryPage::Practice => translatable("Practice"),
            LibraryPage::Questions => translatable("Questions people ask"),
            LibraryPage::Study => translatable("The Raft user study"),
            LibraryPage::Search => translatable("Search"),
        })
    }

    pub(crate) fn about(self) -> &'static str {
        translated(match self {
            LibraryPage::Map => "",
            LibraryPage::Chapter(chapter) => chapter.about(),
            LibraryPage::Practice => {
                translatable("Each question is about a new cluster, and they get harder.")
            }
            LibraryPage::Questions => translatable("From forums and bug trackers, each with its lesson."),
            LibraryPage::Study => translatable("Compare your answers with those of 45 students."),
            LibraryPage::Search => translatable("Type a word, such as snapshot, or ask a question."),
        })
    }
}
