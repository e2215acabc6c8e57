//! Finds lessons, and sections of the manual, for a question in the asker's words.
//!
//! `terms` reads English and Chinese with the help of `synonyms.txt`, and `index` ranks what it has read. Besides its whole
//! text, a lesson is found by its lines in `subjects.txt` (other words for its subject) and `symptoms.txt` (what a student
//! might ask about it). Those lines aren't in the lesson's file, because only the search reads them.

mod asked;
mod index;
mod manual;
mod terms;
#[cfg(test)]
mod tests;

use std::cell::RefCell;

use language::{lesson_line, translated};

use crate::{Chapter, LESSONS, Lesson, translated_known};
pub use asked::{ASKED, AskedQuestion};
use index::{Document, Index};
pub use manual::{Manual, Section};

const SUBJECTS: &str = include_str!("search/subjects.txt");
const SYMPTOMS: &str = include_str!("search/symptoms.txt");

/// More would push the manual's results out of sight.
const MAX_RESULTS: usize = 8;

thread_local! {
    /// The index of the lessons, with the language whose translations it has. It may lack the later lessons.
    static INDEX: RefCell<Option<(&'static str, Index)>> = const { RefCell::new(None) };
}

/// The few lessons that fit a word, a question or a lesson's name, the best first. An empty phrase finds all lessons.
#[must_use]
pub fn search(phrase: &str) -> Vec<&'static Lesson> {
    let phrase = phrase.trim();
    if phrase.is_empty() {
        return LESSONS.iter().collect();
    }
    while !prepare_search() {}
    let ranked =
        INDEX.with_borrow(|index| index.as_ref().map(|(_, index)| index.find(phrase)).unwrap_or_default());
    let named = Lesson::named(phrase);
    let others = ranked.into_iter().map(|at| &LESSONS[at]).filter(|lesson| Some(*lesson) != named);
    let found: Vec<_> = named.into_iter().chain(others).take(MAX_RESULTS).collect();
    if !found.is_empty() {
        return found;
    }
    // The first letters of a question, or its first words, have no term yet.
    LESSONS.iter().filter(|lesson| lesson.fits(phrase)).take(MAX_RESULTS).collect()
}

/// Adds the next lesson to the index. Returns whether the index is complete. Otherwise [`search`] would have to complete it, which takes
/// too long for one frame.
pub fn prepare_search() -> bool {
    INDEX.with_borrow_mut(|index| {
        index.take_if(|(tag, _)| *tag != language::tag());
        let (_, index) = index.get_or_insert_with(|| (language::tag(), Index::new()));
        LESSONS.get(index.document_count()).inspect(|lesson| add_lesson(index, lesson)).is_none()
    })
}

/// Whether a search is for a place to enter logs of one's own.
#[must_use]
pub fn asks_for_own_logs(phrase: &str) -> bool {
    let phrase = phrase.to_lowercase();
    let has = |words: &[&str]| words.iter().any(|word| phrase.contains(word));
    let wishes = [
        "enter", " own", "draw", "paste", "custom", "given", "these", "occur", "possible", "输入", "自己",
        "画", "给定", "可能",
    ];
    has(&["log", "日志"]) && has(&wishes)
}

fn add_lesson(index: &mut Index, lesson: &Lesson) {
    let title = lesson_line(lesson.title());
    let sentences: Vec<String> = sentences(lesson.text()).map(in_both_languages).collect();
    let known = [lesson.known(), translated_known(lesson.text())];
    let fields = &[
        (3, &*[lesson.title(), &title].join("\n")),
        (6, lesson.subject()),
        // A whole question has incidental words, so it counts less than the subject.
        (4, lesson.symptoms()),
        (2, &[in_both_languages(lesson.about()), known.join("\n"), lesson.questions_of_others()].join("\n")),
        (1, &[lesson.name, lesson.topic].join("\n")),
    ];
    index.add(&Document { title: &title, fields, body: &sentences.join("\n") });
}

/// What the steps of a lesson say.
fn sentences(text: &str) -> impl Iterator<Item = &str> {
    text.lines().filter_map(|line| match line.trim_start().split_once(' ')? {
        ("say" | "ask" | "hint" | "label", sentence) => Some(sentence),
        ("choice" | "reply", rest) => Some(rest.split_once(": ")?.1),
        _ => None,
    })
}

/// A line and its translation, if it has one: Chinese questions are full of English words.
fn in_both_languages(line: &str) -> String {
    let shown = lesson_line(line);
    if shown == line { shown } else { [line, &shown].join("\n") }
}

impl Lesson {
    /// Whether its name, title, description, chapter, subject or one of the questions that it answers contains a phrase.
    #[must_use]
    pub fn fits(&self, words: &str) -> bool {
        let [chapter, about] = [Chapter::title, Chapter::about].map(|text| self.chapter().map_or("", text));
        let own = [self.title(), self.about()].map(in_both_languages).join("\n");
        let (name, asked) = (self.name.replace('-', " "), self.questions_of_others());
        [
            &own,
            self.name,
            &name,
            self.subject(),
            &asked,
            self.topic,
            translated(chapter),
            about,
            translated(about),
        ]
        .join("\n")
        .to_ascii_lowercase()
        .contains(&words.trim().to_ascii_lowercase())
    }

    /// The questions that it answers.
    pub fn answers(&self) -> impl Iterator<Item = &'static AskedQuestion> {
        ASKED.iter().filter(|asked| asked.lesson == self.name)
    }

    fn questions_of_others(&self) -> String {
        self.answers().flat_map(|asked| [asked.text, translated(asked.text)]).collect::<Vec<_>>().join("\n")
    }

    /// The usual other words for its subject.
    fn subject(&self) -> &'static str {
        self.line_in(SUBJECTS)
    }

    /// The questions and symptoms that a student might type to find it.
    fn symptoms(&self) -> &'static str {
        self.line_in(SYMPTOMS)
    }

    /// What follows its name in a data file.
    fn line_in(&self, file: &'static str) -> &'static str {
        file.lines().find_map(|line| line.strip_prefix(self.name)?.strip_prefix(": ")).unwrap_or_default()
    }
}
