//! A property test of the course's records. Random readers answer, search, skip, reload, load a file and return on later days. After each
//! action, the page must agree with a model that is written from `docs/guide.md`.

use std::collections::{BTreeMap, BTreeSet};

use lessons::{LESSONS, Lesson, Path, chapters};
use player::{LearningProgress, QuizStage, ReviewItem, SessionSource};
use raft::Dice;
use scenario::QuizAnswer;

use super::last_seat::{enabled, has_sentence, shown, wait};
use super::{update, visit};
use crate::features::prelude::*;
use crate::features::{Page, lesson, practice, scenarios, sessions};

/// What readers find with the search: lessons on and off the paths, with detours, several questions or a task.
const FOUND: [&str; 8] = [
    "basics-1-crash",
    "basics-2-majority",
    "election-you-terms",
    "log-you-sell",
    "log-three-indexes",
    "safety-you-vote",
    "story-4-leader",
    "election-silence",
];

/// A reader stays this many days at most, so the model needs no interval beyond six days.
const LAST_DAY: u32 = 12;

/// What the guide promises.
#[derive(Default)]
struct Model {
    day: u32,
    path: Path,
    done: BTreeSet<&'static str>,
    shown: BTreeSet<&'static str>,
    opened: Option<&'static Lesson>,
    /// For each question, the day on which it returns, and how many right answers in a row it has had.
    questions: BTreeMap<(&'static str, usize), (u32, u32)>,
}

impl Model {
    fn is_unfinished(&self, lesson: &Lesson) -> bool {
        !self.done.contains(lesson.name) && !self.shown.contains(lesson.name)
    }

    fn next(&self) -> Option<&'static Lesson> {
        self.opened.into_iter().chain(self.path.among(LESSONS)).find(|lesson| self.is_unfinished(lesson))
    }

    fn answer(&mut self, question: (&'static str, usize), is_right: bool) {
        let (days, streak) = match self.questions.get(&question) {
            _ if !is_right => (1, 0),
            None => (6, 2),
            Some((due, _)) if self.day < *due => return,
            Some((_, 0)) => (1, 1),
            Some((_, 1)) => (6, 2),
            Some(_) => (LAST_DAY, 3),
        };
        self.questions.insert(question, (self.day + days, streak));
    }
}

struct Reader {
    page: Page,
    storage: BTreeMap<String, String>,
    dice: Dice,
    model: Model,
    /// The questions of the open lesson that have had their first answer.
    answered: Vec<usize>,
    /// What the reader has done, for the message of a failure.
    log: Vec<String>,
}

impl Reader {
    fn stored(&self, key: &str) -> &str {
        self.storage.get(key).map_or("", String::as_str)
    }

    /// Starts the page from the storage, as `App` does.
    fn arrive(&mut self) {
        let mut page = visit("");
        page.screen.location.site = Some("/".to_owned());
        page.restore_preferences(self.stored(LearningProgress::PREFERENCES));
        page.player.progress.reviews.today = 20_000 + self.model.day;
        page.player.progress.follow(self.stored(LearningProgress::KEY));
        page.welcome();
        self.page = page;
    }

    fn act(&mut self, command: impl Into<Command>) {
        for effect in update(&mut self.page, command) {
            let (key, text) = match effect {
                SideEffect::SaveProgress => (LearningProgress::KEY, self.page.player.progress.text()),
                SideEffect::SavePreferences(text) => (LearningProgress::PREFERENCES, text),
                _ => continue,
            };
            self.storage.insert(key.to_owned(), text);
        }
    }

    fn watch(&mut self, seconds: u64) {
        for _ in 0..4 * seconds {
            if self.page.player.is_moving() {
                self.act(crate::features::time::Command::Pass(250_000));
            }
        }
    }

    fn reload(&mut self) {
        self.log.push("reload".to_owned());
        let session = self.page.own_session().unwrap();
        self.arrive();
        self.act(sessions::Command::OpenText(SessionSource::Reload, Ok(session)));
    }

    fn open(&mut self, lesson: &'static Lesson) {
        self.log.push(format!("open {}", lesson.name));
        self.act(Route::Scene(Scene::Welcome).command());
        self.act(Route::Lesson(lesson).command());
        self.answered.clear();
        if self.model.is_unfinished(lesson) {
            self.model.opened = Some(lesson);
        }
        for _ in 0..[2, 5, 40, 40][self.dice.below(4) as usize] {
            if !self.take_step(lesson) {
                break;
            }
        }
    }

    /// Returns false at the end of the lesson.
    fn take_step(&mut self, lesson: &'static Lesson) -> bool {
        match self.page.screen.mode(&self.page.player) {
            Mode::Lesson(Phase::Asked) => self.answer(),
            Mode::Lesson(Phase::Task) if lesson.is_story() && self.dice.below(8) != 0 => {
                enabled(&self.page).into_iter().take(1).for_each(|command| self.act(command));
                self.watch(8);
            }
            Mode::Lesson(Phase::Task | Phase::Failed) => {
                self.log.push("show the solution".to_owned());
                self.model.shown.insert(lesson.name);
                self.act(lesson::Command::ShowMe);
                return false;
            }
            _ => {
                self.act(lesson::Command::Next);
                self.watch(30);
            }
        }
        let is_over =
            matches!(self.page.screen.mode(&self.page.player), Mode::Lesson(Phase::Finished | Phase::Solved));
        if is_over {
            self.model.done.insert(lesson.name);
        } else if self.dice.below(12) == 0 {
            self.reload();
        }
        !is_over
    }

    /// Answers the open question, and reads on until the verdict.
    fn answer(&mut self) {
        let player = &self.page.player;
        let lesson = player.current_lesson().expect("it is a lesson");
        let line = player.open_question().unwrap().line;
        let questions = experiment::run(player.run.scenario(), &mut |_, _| {}).unwrap().questions;
        let index = questions.iter().position(|question| question.line == line).unwrap();
        let question = &questions[index];
        let is_first = !self.answered.contains(&index);
        let is_right = !is_first || self.dice.below(2) == 0;
        let others = [
            QuizAnswer::Choice(0),
            QuizAnswer::Choice(1),
            QuizAnswer::Yes,
            QuizAnswer::No,
            QuizAnswer::Number(98),
            QuizAnswer::None,
        ];
        let wrong =
            others.into_iter().find(|other| question.accepts(*other) && Some(*other) != question.answer);
        self.log.push(format!("answer {index} of {}: {is_right}", lesson.name));
        self.act(
            (if is_right { question.answer } else { wrong })
                .map_or(lesson::Command::ShowMe, lesson::Command::Answer),
        );
        if is_first {
            self.answered.push(index);
            self.model.answer((lesson.name, index), is_right);
        }
        let is_judged = |page: &Page| {
            page.player.is_at_end_of_detour()
                || page.player.quiz().is_some_and(|quiz| quiz.stage == QuizStage::Decided)
        };
        if !self.page.player.is_on_detour() && self.dice.below(6) == 0 {
            self.reload();
        }
        while !is_judged(&self.page) {
            self.act(lesson::Command::Next);
        }
        let verdict = shown(&self.page);
        assert!(
            is_right && verdict.contains("Right:") || wrong.is_none() || verdict.contains("Not quite"),
            "{verdict}"
        );
    }

    fn review(&mut self) {
        self.log.push("review".to_owned());
        self.act(Route::Scene(Scene::Welcome).command());
        for due in self.page.player.progress.reviews.due() {
            self.act(practice::Command::Review);
            let ReviewItem::Question(lesson, index) = due else { panic!("these readers don't practice") };
            let question = self.page.player.open_question().expect("a review opens at its question");
            let asked =
                self.page.player.run.scenario().questions().position(|other| other.line == question.line);
            assert_eq!((self.page.player.current_lesson(), asked), (Some(lesson), Some(index)));
            assert!(shown(&self.page).contains("Review question"));
            let is_reloaded = self.dice.below(6) == 0;
            if is_reloaded {
                self.reload();
            }
            self.answered.clear();
            self.answer();
            // A reload ends the round.
            if self.page.player.reviews_left() == 0 {
                break;
            }
        }
    }

    /// Saves a progress file, and loads it in a browser without any progress.
    fn change_browser(&mut self) {
        self.log.push("load a file".to_owned());
        let file = self.page.player.progress.file(&self.storage, None);
        self.storage.clear();
        self.arrive();
        let mut write =
            |key: &str, text: &str| self.storage.insert(key.to_owned(), text.to_owned()).is_none();
        self.page.player.progress.load(&file, &BTreeMap::new(), &mut write).unwrap();
    }

    fn do_something(&mut self) {
        match self.dice.below(12) {
            0..=3 => self.model.next().into_iter().for_each(|next| self.open(next)),
            4..=6 => {
                let found = FOUND[self.dice.below(FOUND.len() as u64) as usize];
                self.open(Lesson::named(found).unwrap());
            }
            7 => {
                self.model.path = Path::ALL[self.dice.below(3) as usize];
                self.act(scenarios::Command::ChoosePath(self.model.path));
            }
            8 => self.change_browser(),
            9 => self.review(),
            _ => {
                self.model.day = LAST_DAY.min(self.model.day + [1, 1, 5][self.dice.below(3) as usize]);
                self.log.push(format!("return on day {}", self.model.day));
                self.arrive();
            }
        }
    }

    fn check_reviews(&self) {
        let Reader { page, model, log, .. } = self;
        let mut days: Vec<u32> =
            model.questions.values().map(|(due, _)| *due).filter(|due| *due <= model.day).collect();
        days.sort_unstable();
        days.truncate(5);
        let day_of = |question| match question {
            ReviewItem::Question(lesson, index) => model.questions[&(lesson.name, index)].0,
            ReviewItem::Practice(_) => panic!("these readers don't practice"),
        };
        assert_eq!(
            page.player.progress.reviews.due().into_iter().map(day_of).collect::<Vec<_>>(),
            days,
            "{log:?}"
        );
    }

    fn check_map(&mut self) {
        self.act(Route::Library(LibraryPage::Map).command());
        let Reader { page, model, log, .. } = self;
        let map = shown(page);
        for lesson in LESSONS {
            let has_tick = map.contains(&format!("\n{}\n(finished)\n", lesson.title()));
            assert_eq!(has_tick, model.done.contains(lesson.name), "{}: {log:?}", lesson.name);
        }
        let next = model.next().map_or("What you have learned", Lesson::title);
        let label = if model.opened.is_some() { "Continue" } else { "Start the story" };
        assert!(map.contains(&format!("lessons done\n{next}\n{label}")), "{next}: {log:?}");
    }

    fn check_last_page(&mut self) {
        self.act(Route::Library(LibraryPage::End).command());
        let Reader { page, model, log, .. } = self;
        let text = shown(page);
        for chapter in chapters() {
            let taught: Vec<&Lesson> = Path::Core.among(chapter.lessons).collect();
            let has_skill =
                !taught.is_empty() && taught.iter().all(|lesson| model.done.contains(lesson.name));
            assert_eq!(text.contains(chapter.notes().skill), has_skill, "{}: {log:?}", chapter.title());
            for lesson in taught.into_iter().filter(|_| !has_skill) {
                assert_eq!(
                    text.contains(&lesson.known()),
                    model.done.contains(lesson.name),
                    "{}: {log:?}",
                    lesson.name
                );
            }
        }
        let is_finished = model.path.among(LESSONS).all(|lesson| !model.is_unfinished(lesson));
        assert_eq!(text.contains("You still have lessons to finish."), !is_finished, "{log:?}");
        assert!(!text.contains("your solution"), "{log:?}");
    }
}

fn check_readers(seeds: std::ops::Range<u64>) {
    for seed in seeds {
        let mut reader = Reader {
            page: visit(""),
            storage: BTreeMap::new(),
            dice: Dice::keyed(seed, &[]),
            model: Model::default(),
            answered: Vec::new(),
            log: vec![format!("seed {seed}")],
        };
        reader.arrive();
        for _ in 0..24 {
            reader.do_something();
            reader.check_reviews();
            reader.check_map();
            reader.check_last_page();
        }
    }
}

#[test]
#[ignore = "slow"]
fn the_ticks_continue_the_reviews_and_the_last_page_follow_what_a_reader_did() {
    check_readers(0..2);
}

#[test]
#[ignore = "slow"]
fn sweep_the_ticks_continue_the_reviews_and_the_last_page_follow_what_a_reader_did() {
    check_readers(2..60);
}

#[test]
#[ignore = "slow"]
fn sweep_each_review_opens_at_its_question_after_its_premise_and_ends_with_its_answer() {
    for lesson in LESSONS {
        for index in 0..lesson.questions() {
            let mut page = visit("");
            page.player.progress.add(&format!("review {} {index} 0 0 0 250", lesson.name));
            update(&mut page, practice::Command::Review);
            assert!(page.player.waits_for_answer(), "{} {index}", lesson.name);
            let premise = lesson::step::premise(&page.player).map(str::to_owned);
            assert!(premise.is_none_or(|premise| has_sentence(&page, &premise)), "{} {index}", lesson.name);
            update(&mut page, lesson::Command::ShowMe);
            wait(&mut page, 15);
            assert_eq!(
                page.screen.mode(&page.player),
                Mode::Lesson(Phase::Finished),
                "{} {index}",
                lesson.name
            );
            assert!(shown(&page).contains("The answer"), "{} {index}", lesson.name);
            assert!(!page.player.progress.has_any(), "{} {index}", lesson.name);
        }
    }
}
