//! The pages of the lesson library.

use language::{tr, translatable, translated};
use lessons::Chapter;

/// The page that the library shows while the search field is empty.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum LibraryPage {
    /// The course map, which lists all chapters.
    #[default]
    Map,
    /// A chapter's introduction and its lessons.
    Chapter(Chapter),
    /// A recap of the Raft rules that a chapter teaches.
    Recap(Chapter),
    /// The recaps of all chapters on one page.
    Recaps,
    /// The introduction to the Raft paper.
    Paper,
    /// The last page of a learning path.
    End,
    /// The kinds of practice questions.
    Practice,
    /// The questions that people ask in forums and bug trackers.
    Questions,
    /// The questions of the Raft user study.
    Study,
    /// A page that shows only the search.
    Search,
}

impl LibraryPage {
    /// The page's heading.
    pub(crate) fn title(self) -> String {
        let title = match self {
            LibraryPage::Recap(chapter) => return tr!("Recap: {}", translated(chapter.title())),
            LibraryPage::Recaps => translatable("Raft on one sheet"),
            LibraryPage::Paper => translatable("The paper"),
            LibraryPage::End => translatable("What you have learned"),
            LibraryPage::Map => translatable("Learn Raft"),
            LibraryPage::Chapter(chapter) => chapter.title(),
            LibraryPage::Practice => translatable("Practice"),
            LibraryPage::Questions => translatable("Questions people ask"),
            LibraryPage::Study => translatable("The Raft user study"),
            LibraryPage::Search => translatable("Search"),
        };
        translated(title).to_owned()
    }

    /// The sentence below the page's heading. It is empty for some pages.
    pub(crate) fn about(self) -> &'static str {
        translated(match self {
            LibraryPage::Map
            | LibraryPage::Chapter(_)
            | LibraryPage::Recap(_)
            | LibraryPage::Paper
            | LibraryPage::End => "",
            LibraryPage::Recaps => translatable("Recaps of all chapters, ready to print for an exam."),
            LibraryPage::Practice => translatable("The questions get harder, and each uses a new cluster."),
            LibraryPage::Questions => {
                translatable("Lessons that answer questions from forums and bug trackers.")
            }
            LibraryPage::Study => translatable("Compare your answers with those of 45 students."),
            LibraryPage::Search => translatable("Type a word, such as snapshot, or ask a question."),
        })
    }
}
