//! Tests the ticket shop lessons as a reader plays them: with their buttons, and with their named clients and values.

use lessons::{LESSONS, Lesson};
use scenario::{Instruction, Statement, Who};

use super::{texts, update, visit, words_of};
use crate::features::prelude::*;
use crate::features::{Page, lesson, look, server, stage, time};
use crate::layout::{Drawings, layout};

/// Opens a lesson and advances to its task.
pub(crate) fn at_task(query: &str) -> Page {
    let mut page = visit(&format!("scenario={query}"));
    while !page.player.is_hands_on_task() {
        let next = page.next_without_answer();
        update(&mut page, next);
        wait(&mut page, 1);
    }
    page
}

pub(super) fn wait(page: &mut Page, seconds: u64) {
    for _ in 0..4 * seconds {
        update(page, time::Command::Pass(250_000));
    }
}

pub(super) fn offer(statements: Vec<Statement>) -> Command {
    server::Command::Offer(statements).into()
}

fn instruction(page: &Page, label: &str) -> Vec<Statement> {
    page.player.task_buttons().into_iter().find(|(_, words)| words == label).expect(label).0
}

/// Presses the buttons with these labels, and plays for 10 seconds after each one.
pub(super) fn press(page: &mut Page, labels: &[&str]) {
    for label in labels {
        let command = offer(instruction(page, label));
        assert_eq!(page.availability(&command), Availability::Enabled, "{label}");
        update(page, command);
        wait(page, 10);
    }
}

pub(super) fn enabled(page: &Page) -> Vec<Command> {
    let commands = page.player.task_buttons().into_iter().map(|(instruction, _)| offer(instruction));
    commands.filter(|command| page.availability(command) == Availability::Enabled).collect()
}

pub(super) fn people(page: &Page) -> String {
    texts(stage::people(&page.player)).join(" ")
}

/// All text on the page, including the text for screen readers.
pub(crate) fn shown(page: &Page) -> String {
    let on = Callback::noop();
    texts(layout(page, &Drawings::new(page, page.view_context().extent, &on), &on)).join("\n")
}

fn story() -> impl Iterator<Item = &'static Lesson> {
    LESSONS.iter().filter(|lesson| lesson.is_story())
}

/// Whether the page shows `sentence`. Whitespace is ignored, because links to the glossary split a sentence into several text nodes.
pub(crate) fn has_sentence(page: &Page, sentence: &str) -> bool {
    let letters = |text: &str| text.replace(char::is_whitespace, "");
    letters(&shown(page)).contains(&letters(sentence))
}

#[test]
fn the_first_task_has_one_button_and_the_sale_stays_on_the_disk_until_it_is_wiped() {
    let mut page = at_task("story-1-one-server");
    assert_eq!((enabled(&page).len(), &*people(&page)), (1, "Ana ticket"));
    press(&mut page, &["Crash"]);
    assert!(shown(&page).contains("S1, crashed, seat: Ana"));
    press(&mut page, &["Restart", "Crash", "Wipe disk"]);
    assert!(shown(&page).contains("S1, crashed, no data"));
    press(&mut page, &["Restart"]);
    assert!(page.player.has_reached_goals() && people(&page) == "Ana ticket, ✕ lost");
}

#[test]
fn a_shared_replay_begins_at_the_task_and_plays_what_the_reader_did() {
    let mut page = at_task("story-6-raft");
    press(&mut page, &["Crash S1", "Ben buys"]);
    assert_eq!(people(&page), "Ana no answer Ben ✕ refused");
    assert!(shown(&page).contains("✕ Ben"), "the log shows that his request had no effect");
    let effects = update(&mut page, crate::features::scenarios::Command::ShareReplay);
    let session = effects
        .into_iter()
        .find_map(|effect| if let SideEffect::Pack(text) = effect { Some(text) } else { None });
    let mut other = visit("");
    let session = Ok(session.expect("a link is made"));
    update(&mut other, crate::features::sessions::Command::OpenText(player::SessionSource::Link, session));
    wait(&mut other, 1);
    assert_eq!(people(&other), "Ana no answer Ben hasn't asked");
    update(&mut other, time::Command::Play);
    wait(&mut other, 30);
    assert_eq!(people(&other), "Ana no answer Ben ✕ refused");
}

#[test]
fn a_seat_that_is_sold_twice_shows_two_tickets_and_no_technical_words() {
    let mut page = at_task("story-2-sold-twice");
    assert_eq!(people(&page), "Ana hasn't asked Ben hasn't asked");
    press(&mut page, &["Cut off S1", "Ana buys", "Ben buys"]);
    assert_eq!(people(&page), "Ana ticket, ✕ lost Ben ticket");
    page.screen.location.site = Some("/".to_owned());
    let shown = shown(&page);
    assert!(shown.contains("You did it"), "{shown}");
    for word in ["wrong on purpose", "Catch this bug", "Linearizability", "term", "client", "cas ", "0→"] {
        assert!(!shown.contains(word), "{word}: {shown}");
    }
}

#[test]
fn a_dead_end_says_what_to_do_differently_and_ticks_what_was_reached() {
    let mut page = at_task("story-2-sold-twice");
    let (_, advice) = words_of("story-2-sold-twice", "never", 0).split_once(": ").unwrap();
    assert!(!has_sentence(&page, advice));
    press(&mut page, &["Ana buys"]);
    assert_eq!(page.player.task_lines()[0].state, player::TaskState::Reached, "Ana has her ticket");
    let shown = shown(&page);
    assert!(has_sentence(&page, advice) && !shown.contains("\nBen buys\n"), "{shown}");
    update(&mut page, lesson::Command::StartOver);
    wait(&mut page, 1);
    press(&mut page, &["Cut off S1", "Ana buys", "Ben buys"]);
    assert!(page.player.has_reached_goals());
}

#[test]
fn a_request_from_the_menu_goes_to_that_server_and_closes_the_menu() {
    let mut page = at_task("story-3-majority");
    let s2 = ServerId::new(2);
    update(&mut page, look::Command::Select(s2));
    assert_eq!(shown(&page).matches("\nAna buys").count(), 2);
    let [Statement::Do(Instruction::Request { client, operation, .. })] = instruction(&page, "Ana buys")[..]
    else {
        panic!("it asks")
    };
    update(
        &mut page,
        offer(vec![Statement::Do(Instruction::Request { client, via: Some(Who::Server(s2)), operation })]),
    );
    assert_eq!((&*people(&page), page.player.selection()), ("Ana waiting for S2 Ben hasn't asked", None));
}

#[test]
fn a_refused_buyer_can_ask_again_and_the_logs_have_the_names() {
    let mut page = at_task("story-5-log");
    press(&mut page, &["Ben buys"]);
    assert_eq!(people(&page), "Ana ticket Ben ✕ refused");
    assert!(shown(&page).contains("S1, leader, seat: Ana") && shown(&page).contains("seat becomes Ben"));
    press(&mut page, &["Ana cancels", "Ben buys", "Restart S3"]);
    assert!(page.player.has_reached_goals() && people(&page) == "Ana seat → free ✓ Ben ticket");
    assert!(!shown(&page).contains("term") && !shown(&page).contains("committed"));
}

#[test]
fn a_request_without_an_answer_takes_effect() {
    let mut page = at_task("story-6-raft");
    press(&mut page, &["Crash S1", "Ben buys"]);
    assert!(page.player.has_reached_goals() && people(&page) == "Ana no answer Ben ✕ refused");
    assert!(shown(&page).contains("S3, seat: Ana"));
}

#[test]
fn a_student_who_presses_the_first_button_that_works_gets_a_completion_code() {
    for lesson in story() {
        let mut page = at_task(&format!("{}&for=4711", lesson.name));
        for _ in 0..20 {
            if let Some(command) = enabled(&page).first().filter(|_| page.player.is_at_task()) {
                update(&mut page, command);
            }
            wait(&mut page, 5);
        }
        let (_, code) = page.player.completion_code().expect(lesson.name);
        let checked = homework::check(&code.parse().expect(code)).expect(code);
        assert_eq!(checked.task, Some(homework::Task::Solved), "{code}");
    }
}

#[test]
fn a_locked_action_has_no_button_and_no_effect() {
    let mut page = at_task("story-6-raft&controls=-crash");
    let command = offer(instruction(&page, "Crash S1"));
    assert_eq!(page.availability(&command), Availability::Hidden);
    update(&mut page, command);
    assert_eq!(page.player.world().leader(), Some(ServerId::new(1)));
}

#[test]
fn the_last_challenge_needs_the_right_leader_and_a_new_entry() {
    let elect = |number| {
        let mut page = at_task("last-challenge");
        update(&mut page, server::Command::TimeOutOne(ServerId::new(number)));
        wait(&mut page, 15);
        page
    };
    assert!(elect(1).player.has_diverged());
    let mut page = elect(4);
    update(&mut page, server::Command::RestartOne(ServerId::new(5)));
    wait(&mut page, 15);
    assert!(!page.player.has_reached_goals());
    press(&mut page, &["Ben asks again"]);
    assert!(page.player.has_reached_goals());
}
