//! Tests for the lessons in which the reader breaks a Raft rule or acts as one of the servers. They cover the replay of a task, and the
//! extra runs that show the consequences of a wrong answer. They also check properties that every core lesson (`Path::Core`) must have.

mod fair_tasks;

use lessons::{LESSONS, Lesson, Path};
use scenario::{QuizAnswer, Scenario, Statement};

use super::last_seat::{at_task, enabled, has_sentence, offer, people, press, shown, wait};
use super::{update, visit, words_of};
use crate::features::lesson::Command::{Answer, Back, Next, StartOver};
use crate::features::prelude::*;
use crate::features::{Page, lesson};

const A: QuizAnswer = QuizAnswer::Choice(0);
const B: QuizAnswer = QuizAnswer::Choice(1);

/// The core lessons (`Path::Core`), except for the introductory story about a ticket shop and the final challenge.
pub(super) fn path() -> impl Iterator<Item = &'static Lesson> {
    Path::Core.among(LESSONS).filter(|lesson| !lesson.is_story() && lesson.next().is_some())
}

pub(crate) fn tap(page: &mut Page, command: lesson::Command) {
    update(page, command);
    wait(page, 30);
}

pub(crate) fn read_until(page: &mut Page, is_there: impl Fn(&Player) -> bool) {
    for _ in 0..30 {
        if is_there(&page.player) {
            return;
        }
        let next = page.next_without_answer();
        update(page, next);
        wait(page, 30);
    }
    panic!("{:?} doesn't get there", page.player.lesson());
}

fn at_question(query: &str) -> Page {
    let mut page = visit(&format!("scenario={query}"));
    read_until(&mut page, Player::waits_for_answer);
    page
}

#[test]
fn a_wrong_vote_really_loses_the_ticket_and_then_the_question_returns() {
    let mut page = at_question("safety-you-vote");
    let (before, text) = (page.player.world().digest(), shown(&page));
    assert!(
        text.contains("S2: “Vote for me in term 2. My log ends with entry 1 from term 1.”")
            && text.contains("You (S3) ")
            && text.contains(" in term 1"),
        "{text}"
    );
    tap(&mut page, Answer(A));
    assert_eq!(people(&page), "Ana ticket, ✕ lost Ben ticket");
    assert!(shown(&page).contains("Answer again") && !page.player.progress.has_any());
    tap(&mut page, Next);
    assert!(page.player.waits_for_answer() && page.player.world().digest() == before);
    tap(&mut page, Answer(B));
    assert!(
        shown(&page).contains("Right:")
            && has_sentence(&page, words_of("safety-you-vote", "reply right:", 0))
    );
}

#[test]
fn a_wrong_answer_that_plays_on_is_missed_and_homework_keeps_it() {
    let mut page = at_question("safety-you-vote-longer&for=4711");
    for command in [Answer(A), Back, Answer(B)] {
        tap(&mut page, command);
    }
    read_until(&mut page, |player| !player.has_next_step());
    assert!(!page.player.progress.was_right(Lesson::named("safety-you-vote-longer").unwrap()));
    let (_, code) = page.player.completion_code().expect("it is over");
    assert_eq!(homework::check(&code.parse().expect(code)).expect(code).replies.len(), 1);
    assert_eq!(page.player.first_answers(), (0, 1));
}

#[test]
fn the_readers_own_moves_fail_with_the_rule_on() {
    let mut page = at_task("safety-lost-ticket&for=4711");
    let time_out = |page: &Page| {
        let behind = page.player.world().hosts().iter().min_by_key(|host| host.log().last_index());
        format!("{} asks for votes", behind.expect("there are servers").id())
    };
    let behind = time_out(&page);
    press(&mut page, &["Power outage", &behind, "Ben buys"]);
    assert_eq!(people(&page), "Ana ticket, ✕ lost Ben ticket");
    let code = page.player.completion_code().expect("it is solved").1.to_owned();
    assert_eq!(homework::check(&code.parse().expect(&code)).expect(&code).task, Some(homework::Task::Solved));
    tap(&mut page, Next);
    assert_eq!(page.player.replayed_moves().expect("it has stopped"), ["Power outage", &behind]);
    let text = shown(&page);
    assert!(text.contains("refuses to") && text.contains("could erase that entry"), "{text}");
    read_until(&mut page, |player| !player.has_next_step());
    assert!(page.player.is_replaying_moves() && !people(&page).contains("Ben ticket"));
    assert!(shown(&page).contains("You now know") && page.player.completion_code().unwrap().1 == code);
}

#[test]
fn a_failed_try_says_what_happened_and_one_tap_starts_again() {
    let mut page = at_task("safety-lost-ticket");
    let dead_end = words_of("safety-lost-ticket", "never S2 leads and S3 entry 2 term 1:", 0);
    assert!(!has_sentence(&page, dead_end));
    press(&mut page, &["Power outage", "S2 asks for votes"]);
    assert!(has_sentence(&page, dead_end));
    tap(&mut page, StartOver);
    assert!(page.player.is_at_task() && !page.player.has_diverged());
}

/// Opens a lesson's task, and runs the command that `pick` chooses for each turn. Stops early if the task is solved or has failed.
pub(super) fn play(lesson: &Lesson, turns: usize, pick: impl Fn(usize, &Page) -> Option<Command>) -> Page {
    let mut page = at_task(lesson.name);
    for turn in 0..turns {
        if page.player.has_reached_goals() || page.player.has_diverged() {
            break;
        }
        if let Some(command) = pick(turn, &page) {
            update(&mut page, command);
        }
        wait(&mut page, 10);
    }
    page
}

#[test]
fn no_task_is_solved_from_left_to_right_or_with_the_first_button_that_works() {
    for lesson in path().filter(|lesson| lesson.is_task()) {
        let in_order =
            play(lesson, 6, |turn, page| Some(offer(page.player.task_buttons().get(turn)?.0.clone())));
        let first = play(lesson, 8, |_, page| enabled(page).into_iter().next());
        assert!(!in_order.player.has_reached_goals() && !first.player.has_reached_goals(), "{}", lesson.name);
    }
}

#[test]
fn a_reader_who_is_halfway_stays_in_a_lesson_whose_words_have_changed() {
    let page = at_task("safety-four-copies");
    let view = vec!["lesson safety-four-copies".to_owned()];
    let text = page.player.run.scenario().to_string();
    for (old, new, stays) in
        [("\nsay ", "\nsay Look: ", true), ("Power outage", "Outage", true), ("50ms", "51ms", false)]
    {
        assert!(text.contains(old), "{text}");
        let run = Experiment::at_first_step(Scenario::parse(&text.replace(old, new)).unwrap()).unwrap();
        let session = experiment::Session::of(&run, view.clone()).unwrap().to_string();
        let mut later = visit("");
        update(
            &mut later,
            crate::features::sessions::Command::OpenText(player::SessionSource::Reload, Ok(session)),
        );
        wait(&mut later, 1);
        assert_eq!(later.player.lesson().is_some(), stays, "{new}");
    }
}

#[test]
fn every_right_answer_on_the_path_has_its_reason_and_every_task_its_dead_ends() {
    for lesson in path() {
        let scenario = Scenario::parse(lesson.text()).expect(lesson.name);
        let questions = experiment::run(&scenario, &mut |_, _| {}).expect(lesson.name).questions;
        assert!(questions.iter().all(|question| question.reason.is_some()), "{}", lesson.name);
        let is_silent = |line: &scenario::Line| matches!(line.statement, Statement::Never(_));
        assert!(!scenario.lines.iter().any(is_silent), "{}", lesson.name);
    }
}

#[test]
#[ignore = "slow"]
fn no_right_answer_of_any_lesson_lacks_a_reason() {
    for lesson in LESSONS.iter().filter(|lesson| lesson.text().contains("\nask ")) {
        let scenario = Scenario::parse(lesson.text()).expect(lesson.name);
        let run = experiment::run(&scenario, &mut |_, _| {}).expect(lesson.name);
        let mut page = visit(&format!("scenario={}", lesson.name));
        for question in run.questions {
            read_until(&mut page, Player::waits_for_answer);
            tap(&mut page, Answer(question.answer.expect(lesson.name)));
            let Page { player, .. } = &page;
            let is_explained = player.reason_of_answer().is_some() && !player.is_for_beginners();
            assert!(!player.is_at_decision() || question.reason.is_some() || is_explained, "{}", lesson.name);
        }
    }
}
