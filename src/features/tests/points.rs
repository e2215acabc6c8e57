//! Tests that homework points depend only on the student's first answer to each question, and on the tasks that they solved themselves.
//!
//! A simulated student answers, clicks, undoes and reloads at random. The test records what the student did. It compares that record with
//! the page, with the `complete` event that the host page receives, and with the completion code that the student hands in.
//! `docs/homework.md` defines the rules.

use std::collections::BTreeMap;

use homework::{Number, Task, Variant};
use lessons::{LESSONS, Lesson};
use player::{HostRequest, Place, QUESTIONS_FIRST};
use raft::Dice;
use scenario::{QuizAnswer, Statement};
use serde_json::Value;
use sim::{Action, ServerAction};

use super::{texts, update, visit};
use crate::api::events::{HostEvent, HostSnapshot};
use crate::features::lesson::Command::{Answer, Back, Hint, Next, ShowMe, StartOver, TryIt, UndoMove};
use crate::features::prelude::*;
use crate::features::shared::options::Options;
use crate::features::{Page, cluster, lesson, look, server, time};

/// The keys that move through time, select a server, or act on it.
const KEYS: [&str; 19] = [
    " ",
    "ArrowRight",
    "ArrowLeft",
    "Shift+ArrowRight",
    "Home",
    "End",
    "e",
    "l",
    ".",
    "PageDown",
    "PageUp",
    "Ctrl+z",
    "Ctrl+y",
    "1",
    "2",
    "c",
    "t",
    "x",
    "r",
];

struct Student {
    lesson: &'static Lesson,
    number: String,
    variant: Variant,
    dice: Dice,
    page: Page,
    host: HostSnapshot,
    /// What the host page has saved from the latest `answer` event.
    saved: String,
    /// The payload of each `complete` event that was sent to the host page.
    completions: Vec<Value>,
    /// The student's first answer to each question, by the question's line number; `None` for *Show answer*.
    first_answers: BTreeMap<u32, Option<QuizAnswer>>,
    /// Whether the student chose *Show me how* before the lesson was complete.
    has_given_up: bool,
    /// The actions so far, which are printed if the test fails.
    log: Vec<String>,
}

fn open(lesson: &Lesson, number: &str, answers: &str, has_tools: bool) -> Page {
    let panels = if has_tools { "&panels=all" } else { "" };
    let (options, _) = Options::parse(&format!("scenario={}&for={number}&speed=1{panels}", lesson.name));
    Page::new(&Options { answers: Some(answers.to_owned()), ..options }, 1, Vec::new())
}

impl Student {
    fn new(lesson: &'static Lesson, seed: u64) -> Student {
        let number = (4_711 + seed).to_string();
        Student {
            variant: Variant::of(lesson, &Number::read(&number).expect("a number")),
            dice: Dice::keyed(seed, &[lessons::hash(lesson.name)]),
            page: open(lesson, &number, "", seed % 2 == 1),
            lesson,
            number,
            host: HostSnapshot::default(),
            saved: String::new(),
            completions: Vec::new(),
            first_answers: BTreeMap::new(),
            has_given_up: false,
            log: Vec::new(),
        }
    }

    fn pick<T: Clone>(&mut self, items: &[T]) -> T {
        items[self.dice.below(items.len() as u64) as usize].clone()
    }

    fn update(&mut self, command: impl Into<Command>) {
        update(&mut self.page, command);
        for (event, detail) in self.host.diff(&self.page) {
            let detail = || serde_json::from_str::<Value>(&detail).expect("JSON");
            match event {
                HostEvent::Answer => self.saved = detail()["answers"].as_str().expect("a text").to_owned(),
                HostEvent::Complete => self.completions.push(detail()),
                _ => {}
            }
        }
    }

    fn wait(&mut self, frames: u64) {
        for _ in 0..frames {
            if self.page.wants_frames() {
                self.update(time::Command::Pass(100_000));
            }
        }
    }

    /// Carries out a command, unless the page has no such button at the moment.
    fn press(&mut self, command: impl Into<Command>) {
        let command = command.into();
        if self.page.availability(&command) != Availability::Hidden {
            self.log.push(format!("{command:?}"));
            self.update(command);
        }
    }

    /// Gives the right answer, a wrong one, or chooses *Show answer*.
    fn answer(&mut self) {
        let Some(open) = self.page.player.open_question() else { return };
        let question =
            self.variant.questions.iter().find(|question| question.line == open.line).expect("it is asked");
        let wrong = question.replies.iter().map(|(_, answer, _)| Some(*answer));
        let answers: Vec<Option<QuizAnswer>> =
            wrong.chain([question.answer, question.answer, None]).collect();
        let answer = self.pick(&answers);
        self.first_answers.entry(open.line).or_insert(answer);
        self.press(answer.map_or(ShowMe, Answer));
    }

    fn is_at_open_task(&self) -> bool {
        let player = &self.page.player;
        player.is_hands_on_task() && player.is_at_task() && !player.is_trying() && !player.shows_solution()
    }

    fn give_up(&mut self) {
        if self.is_at_open_task() && self.page.player.has_solution() {
            self.has_given_up |= self.completions.is_empty();
            self.press(ShowMe);
        }
    }

    /// Performs the actions of the lesson's solution as if the student had found them, starting from the task's current state.
    fn follow_solution(&mut self) {
        let lines = self.page.player.solution().iter().map(|line| line.statement.clone());
        let moves: Vec<Statement> = lines
            .filter(|statement| {
                use Statement::{Do, Elect, Try, Until, Wait};
                matches!(statement, Do(_) | Try(_) | Elect { .. } | Wait(_) | Until { .. })
            })
            .collect();
        for statement in moves {
            if self.is_at_open_task() {
                self.press(server::Command::Offer(vec![statement]));
                while self.page.player.is_under_way() {
                    self.wait(1);
                }
            }
        }
    }

    /// Reopens the lesson with the answers that the host page has saved. Does nothing once the lesson is complete, because a host
    /// page would then go on to the next lesson.
    fn reload(&mut self) {
        if self.completions.is_empty() {
            self.log.push(format!("reload with {:?}", self.saved));
            self.page = open(self.lesson, &self.number, &self.saved, self.dice.below(2) == 0);
            self.host = HostSnapshot::default();
        }
    }

    fn do_anything(&mut self) {
        let servers: Vec<ServerId> = self.page.player.world().hosts().iter().map(Host::id).collect();
        let server = self.pick(&servers);
        match self.dice.below(20) {
            0..=4 => self.press(Next),
            5..=6 => self.answer(),
            7..=9 => {
                let key = self.pick(&KEYS);
                if let Some(command) = self.page.key(key) {
                    self.press(command);
                }
            }
            10..=11 => {
                let action = self.pick(&[ServerAction::Crash, ServerAction::Restart, ServerAction::TimeOut]);
                self.press(look::Command::ChooseServer(server));
                self.press(server::Command::Do(action));
            }
            12..=13 => {
                let command = self.pick(&[Back, TryIt, Hint, UndoMove, StartOver]);
                self.press(command);
            }
            14 => {
                let open = Command::from(lesson::Command::Open(self.lesson.name));
                let command =
                    self.pick(&[cluster::Command::StartAgain.into(), time::Command::Undo.into(), open]);
                self.press(command);
            }
            15 => self.reload(),
            16 => self.give_up(),
            17 => self.follow_solution(),
            18 => {
                let statement = self.pick(&[format!("crash {server}"), "wait 300ms".to_owned()]);
                self.press(cluster::Command::CarryOut(
                    HostRequest::read(&statement, true).expect("a statement"),
                ));
            }
            _ => {
                let place = self.pick(&["0s", "200ms", "2s"]);
                self.log.push(format!("the host page seeks {place}"));
                let seek = time::Command::Seek(Place::parse(place).expect("a place"));
                self.page.update_for_host(seek, &mut Vec::new());
                self.update(time::Command::Pass(0));
            }
        }
        let frames = self.dice.below(4);
        self.wait(frames);
    }

    /// Goes straight to the end of the lesson. The student tries a task once, and then gives up.
    fn finish(&mut self) {
        let mut has_tried = false;
        for _ in 0..300 {
            if self.page.player.completion_code().is_some() && !self.is_at_open_task() {
                return;
            } else if self.page.player.waits_for_answer() {
                self.answer();
            } else if !self.is_at_open_task() {
                self.press(Next);
            } else if std::mem::replace(&mut has_tried, true) {
                self.give_up();
            } else {
                self.press(StartOver);
                self.follow_solution();
            }
            self.wait(5);
        }
        panic!("the lesson has no end: {self}");
    }

    /// Compares all results with what the student did, and returns the outcome of the task.
    fn check(&self) -> Option<Task> {
        let questions = &self.variant.questions;
        let given: Vec<Option<QuizAnswer>> = self.first_answers.values().copied().collect();
        assert_eq!(given.len(), questions.len(), "a question was skipped: {self}");
        let right =
            questions.iter().zip(&given).filter(|(question, given)| question.answer == **given).count();
        let task =
            self.lesson.is_task().then_some(if self.has_given_up { Task::Shown } else { Task::Solved });
        let points = right + usize::from(task == Some(Task::Solved));
        let most = questions.len() + usize::from(task.is_some());

        let (_, code) = self.page.player.completion_code().expect("the lesson is over");
        let checked = homework::check(&code.parse().expect(code)).expect(code);
        let in_code: Vec<Option<QuizAnswer>> = checked.replies.iter().map(|reply| reply.given).collect();
        assert_eq!((in_code, checked.task, checked.points()), (given, task, points), "{code}: {self}");

        let task_word = task.map(|task| if task == Task::Solved { "solved" } else { "shown" });
        let expected = serde_json::json!({ "code": code, "right": right, "questions": questions.len(), "task": task_word });
        assert!(!self.completions.is_empty(), "{self}");
        self.completions.iter().for_each(|detail| assert_eq!(*detail, expected, "{self}"));

        let shown = texts(lesson::code(&self.page.view_context(), &Callback::noop())).concat();
        assert!(most == 0 || shown.contains(&format!("Points: {points} of {most}")), "{shown}: {self}");
        task
    }
}

impl std::fmt::Display for Student {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Page { player, screen, .. } = &self.page;
        let mut log = self.log.clone();
        log.dedup();
        write!(
            f,
            "{} for {}, now {:?}, after {}",
            self.lesson.name,
            self.number,
            screen.mode(player),
            log.join(", ")
        )
    }
}

/// Runs simulated students, who act at random, through every `stride`th lesson that awards points. Returns the outcomes of the tasks.
fn check_students(stride: usize, seeds: std::ops::Range<u64>) -> Vec<Task> {
    let lessons = LESSONS.iter().filter(|lesson| lesson.questions() != 0 || lesson.is_task()).step_by(stride);
    let mut tasks = Vec::new();
    for (index, lesson) in (0..).zip(lessons) {
        for seed in seeds.clone() {
            let mut student = Student::new(lesson, index + seed);
            for _ in 0..student.dice.below(80) {
                student.do_anything();
            }
            student.finish();
            tasks.extend(student.check());
        }
    }
    tasks
}

#[test]
fn a_random_student_gets_the_points_for_what_they_did_first() {
    check_students(30, 0..1);
}

#[test]
#[ignore = "slow"]
fn in_every_lesson_a_random_student_gets_the_points_for_what_they_did_first() {
    let tasks = check_students(1, 0..2);
    for outcome in [Task::Solved, Task::Shown] {
        assert!(tasks.iter().filter(|task| **task == outcome).count() >= 15, "{tasks:?}");
    }
}

#[test]
#[ignore = "slow"]
fn sweep_many_random_students_get_the_points_for_what_they_did_first() {
    check_students(1, 2..12);
}

fn read_to_question(page: &mut Page) {
    while !page.player.waits_for_answer() {
        update(page, Next);
        update(page, time::Command::Pass(100_000));
    }
}

#[test]
fn a_click_on_the_cluster_leaves_a_students_question_open_and_says_why_nothing_happens() {
    let mut page = visit("scenario=basics-2-majority&for=4711&speed=1");
    read_to_question(&mut page);
    let asked = page.player.run.moment();
    page.act(Action::Server(ServerId::new(1), ServerAction::Crash));
    assert_eq!((page.player.run.moment(), page.player.waits_for_answer()), (asked, true));
    assert_eq!(page.player.notices.list()[0].text, QUESTIONS_FIRST);
}

#[test]
fn show_me_how_is_saved_on_the_click() {
    let mut student = Student::new(Lesson::named("task-new-leader").expect("a lesson"), 0);
    while !student.is_at_open_task() {
        student.press(Next);
        student.wait(5);
    }
    student.give_up();
    assert_eq!(student.saved, "v2;solution");
    student.reload();
    student.finish();
    assert!(!student.page.player.shows_solution(), "the student has solved it by hand");
    assert_eq!(student.check(), Some(Task::Shown));
}

#[test]
fn answers_without_a_mark_reopen_the_variant_of_earlier_releases() {
    let lesson = Lesson::named("election-missing-entry").expect("a lesson");
    // Each student gets their own variant of the lesson. In the variants that earlier releases gave to these student numbers, the right
    // answer was `S1 S4`.
    for number in ["31", "4711", "4712", "9080706"] {
        let mut page = open(lesson, number, "S1 S4", false);
        while page.player.has_next_step() {
            update(&mut page, Next);
            update(&mut page, time::Command::Pass(100_000));
        }
        assert_eq!((page.player.first_answers(), &*page.player.answers_so_far()), ((1, 1), "S1 S4"));
        let (_, code) = page.player.completion_code().expect("the lesson is over");
        assert_eq!(homework::check(&code.parse().expect(code)).expect(code).points(), 1);
    }
}

#[test]
fn students_see_the_choices_in_their_own_order() {
    let first_button = |number: u32| {
        let mut page = visit(&format!("scenario=safety-you-vote&for={number}&speed=1"));
        read_to_question(&mut page);
        lesson::question::labels(&page.player, &page.player.open_question().expect("it waits")).remove(0)
    };
    let labels: Vec<String> = (4_711..4_719).map(first_button).collect();
    assert!(["Vote", "Refuse"].iter().all(|label| labels.iter().any(|first| first == label)), "{labels:?}");
}
