//! Tracks the lessons that the visitor has finished, and their first answers. This data stays in the visitor's browser.
//!
//! The caller supplies the date ([`Reviews::today`]), so that tests can skip days. Unknown lines in the stored text are ignored, so
//! that older versions can open newer progress.

mod code;
mod file;
mod homework;
mod record;
mod review;

pub use record::TestRecord;
pub use review::{ReviewItem, Reviews};

use experiment::{Feat, Feats};
use lessons::{LESSONS, Lesson, Path, Stop};

/// The first line of the progress text in the browser's storage, and of a progress file.
const FIRST_LINE: &str = "raft-progress 1";
const DONE: &str = "done ";
const SHOWN: &str = "shown ";
const TRIED: &str = "tried ";
const PATH: &str = "path ";
const MISSED: &str = " missed";

/// What the visitor has learned.
#[derive(Clone, Default)]
pub struct LearningProgress {
    done: Vec<Done>,
    /// The tasks whose solution the visitor has watched. These tasks don't count as done, but the course continues past them.
    shown: Vec<&'static Lesson>,
    /// The unfinished lesson that was opened most recently. This field is left out of the stored progress text. Otherwise a second browser
    /// tab would overwrite that text whenever it opens a lesson.
    left: Option<&'static Lesson>,
    /// The path through the course that the visitor has chosen.
    pub path: Path,
    /// Whether the visitor has explicitly chosen `path`, even if they chose the default path.
    pub has_chosen_path: bool,
    /// The suggested experiments ("things to try") that the visitor has completed in free play.
    pub tried: Feats,
    /// The test scenarios that the visitor has written in *Catch the bug*, to expose servers with deliberate bugs.
    pub tests: TestRecord,
    /// The schedule for asking questions again.
    pub reviews: Reviews,
    /// The progress text in the browser's storage, as this tab last read or wrote it.
    pub stored: String,
}

/// A finished lesson.
#[derive(Clone, Copy)]
struct Done {
    lesson: &'static Lesson,
    /// Whether the first answer to any of the lesson's questions was wrong or missing.
    missed: bool,
}

impl LearningProgress {
    /// The storage key of the progress.
    pub const KEY: &str = "raft-playground progress";
    /// The storage key of the preferences.
    pub const PREFERENCES: &str = "raft-playground habits";
    /// The prefix of the line that names the unfinished lesson, in the preferences and in a progress file.
    pub const LEFT: &str = "lesson ";

    /// Whether any lesson was read to its end.
    pub fn has_any(&self) -> bool {
        !self.done.is_empty()
    }

    /// Whether the visitor has opened a lesson.
    pub fn has_begun(&self) -> bool {
        self.has_any() || self.left.is_some() || !self.shown.is_empty()
    }

    /// Whether a lesson was read to its end.
    pub fn has_done(&self, lesson: &Lesson) -> bool {
        self.done.iter().any(|done| done.lesson == lesson)
    }

    /// Whether all first answers of a finished lesson were right.
    pub fn was_right(&self, lesson: &Lesson) -> bool {
        self.done.iter().any(|done| done.lesson == lesson && !done.missed)
    }

    /// The lesson that was opened last, unless it is finished or its solution was shown.
    pub fn left(&self) -> Option<&'static Lesson> {
        self.left.filter(|lesson| self.is_ahead(lesson))
    }

    /// Records that a lesson was opened. Returns false if the lesson isn't ahead, or was already the most recently opened one.
    pub fn record_opened(&mut self, lesson: &'static Lesson) -> bool {
        self.is_ahead(lesson) && self.left.replace(lesson) != Some(lesson)
    }

    /// The lesson to continue with: the lesson that the visitor left unfinished, or else the first unfinished lesson of their path. Tasks
    /// whose solution was shown are skipped.
    pub fn next(&self) -> Option<&'static Lesson> {
        self.left.into_iter().chain(self.path.among(LESSONS)).find(|lesson| self.is_ahead(lesson))
    }

    /// Where *Continue* leads: to the next lesson, or to the end of the course.
    pub fn next_stop(&self) -> Stop {
        self.next().map_or(Stop::End, Stop::Lesson)
    }

    /// The progress as text, as it is stored in the browser.
    pub fn text(&self) -> String {
        let missed = |done: &Done| if done.missed { MISSED } else { "" };
        let done = self.done.iter().map(|done| format!("{DONE}{}{}\n", done.lesson.name, missed(done)));
        let shown = self.shown.iter().map(|lesson| format!("{SHOWN}{}\n", lesson.name));
        let tried = self.tried.iter().map(|feat| format!("{TRIED}{}\n", feat.name()));
        let is_chosen = self.has_chosen_path || self.path != Path::default();
        let path = is_chosen.then(|| format!("{PATH}{}\n", self.path.minutes()));
        format!(
            "{FIRST_LINE}\n{}{}{}",
            done.chain(shown).chain(tried).chain(path).collect::<String>(),
            self.reviews.lines(),
            self.tests.lines()
        )
    }

    /// Merges in `stored`, the progress text from the browser's storage, which other tabs may have changed. Keeps the additions and
    /// removals that this tab has made since it last read or wrote that text.
    pub fn follow(&mut self, stored: &str) {
        if stored == self.stored {
            return;
        }
        let (own, known) = (self.text(), std::mem::replace(&mut self.stored, stored.to_owned()));
        let has = |text: &str, line: &str| text.lines().any(|other| other == line);
        let mut text = String::new();
        for (lines, is_own) in [(stored, false), (&own, true)] {
            for line in lines.lines().filter(|line| !has(&known, line) || !is_own && has(&own, line)) {
                text = text + line + "\n";
            }
        }
        self.clear();
        self.add(&text);
    }

    /// The text that an embedded playground should store. It contains the visitor's test scenarios from *Catch the bug*. It also keeps the
    /// lesson results that were already stored, but adds no new results. Returns `None` if the storage needs no change. Call
    /// [`LearningProgress::follow`] first.
    pub fn text_without_new_results(&self) -> Option<String> {
        let results_in = |text: &str| -> String {
            let results = text.lines().skip(1).filter(|line| !line.starts_with(record::PREFIX));
            results.flat_map(|line| [line, "\n"]).collect()
        };
        // After the visitor presses *Reset*, this tab has no lesson results. In that case, remove the results from the storage too.
        let is_reset = results_in(&self.text()).is_empty();
        let results = if is_reset { String::new() } else { results_in(&self.stored) };
        let lines = results + &self.tests.lines();
        let stored_lines = self.stored.split_once('\n').map_or("", |(_, lines)| lines);
        (lines != stored_lines).then(|| format!("{FIRST_LINE}\n{lines}"))
    }

    /// Forgets everything except the visitor's test scenarios from *Catch the bug*, which can be graded homework.
    pub fn forget(&mut self) {
        let tests = std::mem::take(&mut self.tests);
        self.clear();
        self.tests = tests;
        self.left = None;
    }

    /// Clears the part of the progress that is stored in the browser, which is everything that the method `text` writes.
    fn clear(&mut self) {
        let (stored, today) = (std::mem::take(&mut self.stored), self.reviews.today);
        *self = LearningProgress { left: self.left, stored, ..Default::default() };
        self.reviews.today = today;
    }

    /// Adds the progress from a stored text. Lessons that no longer exist are ignored.
    pub fn add(&mut self, text: &str) {
        for line in text.lines() {
            self.tests.add(line);
            self.reviews.add(line);
            for feat in Feat::ALL {
                self.tried.insert_if(*feat, line.trim().strip_prefix(TRIED) == Some(feat.name()));
            }
            let minutes = line.trim().strip_prefix(PATH).and_then(|minutes| minutes.parse().ok());
            if let Some(path) = Path::ALL.into_iter().find(|path| Some(path.minutes()) == minutes) {
                self.path = path;
                self.has_chosen_path = true;
            }
            if let Some(task) = line.trim().strip_prefix(SHOWN).and_then(Lesson::named) {
                self.record_shown(task);
            }
        }
        for line in text.lines().filter_map(|line| line.trim().strip_prefix(DONE)) {
            let name = line.strip_suffix(MISSED).unwrap_or(line);
            if let Some(lesson) = Lesson::named(name) {
                self.finish(lesson, name != line);
                // Progress that was stored by an older version of the playground has no dates, and only one result for all questions of a
                // lesson. Treat that result as yesterday's answer to each question.
                for question in (0..lesson.questions()).map(|index| ReviewItem::Question(lesson, index)) {
                    if !self.reviews.knows(question) {
                        self.reviews.answer(question, name == line, self.reviews.today.saturating_sub(1));
                    }
                }
            }
        }
    }

    /// Records today's answer to a question. A kind of practice is only scheduled for review once the visitor has answered it wrongly.
    pub(crate) fn answered(&mut self, question: ReviewItem, is_right: bool) {
        if !is_right || matches!(question, ReviewItem::Question(..)) || self.reviews.knows(question) {
            self.reviews.answer(question, is_right, self.reviews.today);
        }
    }

    /// Whether a lesson is still to be done, which means that the visitor has neither finished it nor watched its solution.
    pub fn is_ahead(&self, lesson: &Lesson) -> bool {
        !self.has_done(lesson) && !self.shown.contains(&lesson)
    }

    /// Records that the visitor has watched the solution of a task.
    pub(crate) fn record_shown(&mut self, task: &'static Lesson) {
        if self.is_ahead(task) {
            self.shown.push(task);
        }
    }

    /// Marks a lesson as finished, and moves it to the end of `done`, which is ordered by when lessons were finished.
    pub(crate) fn finish(&mut self, lesson: &'static Lesson, missed: bool) {
        self.done.retain(|known| known.lesson != lesson);
        self.done.push(Done { lesson, missed });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn progress_is_restored_from_its_text_and_unknown_lines_do_no_harm() {
        let mut first = LearningProgress::default();
        assert_eq!(first.next(), LESSONS.first());
        first.add(
            "raft-progress 1\ndone basics-2-majority\r\ndone gone\nnonsense\ndone basics-1-crash missed\n",
        );
        assert!(
            first
                .text()
                .starts_with("raft-progress 1\ndone basics-2-majority\ndone basics-1-crash missed\nreview ")
        );
        let name = |lesson: Option<&Lesson>| lesson.map(|lesson| lesson.name);
        assert_eq!(name(first.next()), Some("story-1-one-server"));
        assert!(
            LearningProgress::is_progress_file(&first.text())
                && !LearningProgress::is_progress_file("servers 3")
        );
    }

    #[test]
    fn the_reader_continues_with_the_lesson_that_they_left_or_else_with_the_first_unfinished_one() {
        let figure_8 = Lesson::named("safety-four-copies").unwrap();
        let mut progress = LearningProgress::default();
        assert!(progress.record_opened(figure_8) && !progress.record_opened(figure_8));
        assert_eq!((progress.left(), progress.next()), (Some(figure_8), Some(figure_8)));
        progress.finish(figure_8, false);
        assert_eq!((progress.left(), progress.next()), (None, LESSONS.first()));
    }

    #[test]
    fn a_reader_halfway_along_the_earlier_path_keeps_everything() {
        let mut progress = LearningProgress::default();
        progress
            .add("done story-6-raft\ndone election-first\ndone log-replication missed\ndone log-next-index");
        assert_eq!(
            progress.next(),
            Lesson::named("story-1-one-server"),
            "the first unfinished lesson of the path"
        );
        assert!(
            progress
                .text()
                .contains("done election-first\ndone log-replication missed\ndone log-next-index\n")
        );
        assert!(
            progress.reviews.is_missed(ReviewItem::Question(Lesson::named("log-replication").unwrap(), 0))
        );
    }

    #[test]
    fn a_tab_keeps_its_own_changes_and_takes_over_those_of_another_one() {
        let mut tab = LearningProgress::default();
        tab.follow("raft-progress 1\npath 30\nreview off\ncatch all 0 first\n");
        tab.reviews.is_off = false;
        tab.tests.keep("all", 0, "here");
        tab.follow("raft-progress 1\nshown basics-8-your-turn\nreview off\ncatch all 0 there\n");
        let both = "raft-progress 1\nshown basics-8-your-turn\ncatch all 0 there\ncatch all 0 here\n";
        assert_eq!(tab.text(), both);
    }

    #[test]
    fn an_embedded_playground_stores_written_tests_and_no_results() {
        let mut embedded = LearningProgress::default();
        embedded.add("done election-first missed\npath 30");
        assert_eq!(embedded.text_without_new_results(), None);
        embedded.follow("raft-progress 1\nshown basics-8-your-turn\n");
        assert_eq!(embedded.text_without_new_results(), None);
        embedded.tests.keep("all", 0, "a");
        let with_test = "raft-progress 1\nshown basics-8-your-turn\ncatch all 0 a\n";
        assert_eq!(embedded.text_without_new_results().as_deref(), Some(with_test));
        embedded.forget();
        assert_eq!(embedded.text_without_new_results().as_deref(), Some("raft-progress 1\ncatch all 0 a\n"));
    }

    #[test]
    fn the_path_is_stored_and_continue_follows_it_to_its_end() {
        let mut progress = LearningProgress::default();
        progress.add("path 30\npath 7\ndone election-first");
        let mut reloaded = LearningProgress::default();
        reloaded.add(&progress.text());
        Path::Story.among(LESSONS).for_each(|lesson| reloaded.finish(lesson, false));
        assert_eq!((reloaded.path, reloaded.next()), (Path::Short, Lesson::named("election-you-terms")));
        Path::Short.among(LESSONS).for_each(|lesson| reloaded.finish(lesson, false));
        assert_eq!(reloaded.next_stop(), Stop::End);
    }

    #[test]
    fn progress_without_dates_brings_its_wrong_answers_back_at_once_and_the_others_later() {
        let mut progress = LearningProgress::default();
        progress.reviews.today = 100;
        progress.add("raft-progress 1\ndone basics-1-crash\ndone basics-2-majority missed\n");
        let [right, wrong] =
            [0, 1].map(|index| ReviewItem::Question(lessons::basics().nth(index).unwrap(), 0));
        assert_eq!(progress.reviews.due(), [wrong]);
        let mut moved = LearningProgress::default();
        moved.reviews.today = 105;
        moved.add(&progress.text());
        assert_eq!((moved.text(), moved.reviews.due()), (progress.text(), vec![wrong, right]));
    }
}
