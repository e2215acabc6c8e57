//! Tests which `Mode` the page is in, and the keys and buttons that depend on the mode.

use super::{texts, update};
use crate::features::prelude::*;
use crate::features::shared::classes::Extent;
use crate::features::shared::options::Options;
use crate::features::{Page, lesson, look, time};
use crate::layout::{Drawings, layout};

fn page(query: &str) -> Page {
    Page::new(&Options::parse(query).0, 1, Vec::new())
}

fn mode(page: &Page) -> Mode {
    page.screen.mode(&page.player)
}

/// The phases that a lesson goes through. If the lesson opens with a question, the simulated reader picks that question's first choice. For
/// all other questions and tasks, the reader asks to be shown the answer.
fn phases(name: &str) -> Vec<Phase> {
    let (mut page, mut all) = (page(&format!("scenario={name}")), Vec::new());
    while all.last() != Some(&Phase::Finished) {
        let Mode::Lesson(phase) = mode(&page) else { panic!("{name} is no lesson after {all:?}") };
        let command: Command = match phase {
            Phase::Asked if all.is_empty() => lesson::Command::Answer(scenario::QuizAnswer::Choice(0)).into(),
            Phase::Asked | Phase::Task => lesson::Command::ShowMe.into(),
            Phase::Solved => lesson::Command::Next.into(),
            _ if page.player.is_moving() => time::Command::Pass(100_000).into(),
            _ => lesson::Command::Next.into(),
        };
        update(&mut page, command);
        all.push(phase);
        assert!(all.len() < 10_000, "{name} doesn't end");
    }
    all.dedup();
    all
}

#[test]
fn a_wrong_decision_plays_on_and_its_question_returns() {
    use Phase::{Answered, Asked, Detour, Refuted};
    assert_eq!(phases("log-you-append")[..5], [Asked, Detour, Refuted, Asked, Answered]);
}

#[test]
fn a_solved_task_is_replayed_before_its_lesson_is_finished() {
    use Phase::{Finished, Reading, Replaying, Solved, Task};
    assert_eq!(phases("safety-lost-ticket"), [Reading, Task, Reading, Solved, Replaying, Finished]);
}

#[test]
fn the_panels_of_a_host_page_decide_between_playing_and_watching() {
    for query in ["", "panels=all", "present"] {
        assert_eq!(mode(&page(query)), Mode::Playing, "{query}");
    }
    for query in ["panels=caption+transport", "panels=-card", "scenario=log-figure-8&panels=logs"] {
        assert_eq!(mode(&page(query)), Mode::Watching, "{query}");
    }
}

#[test]
fn presented_free_play_has_its_four_buttons() {
    let (page, on) = (page("present"), Callback::noop());
    let all = texts(layout(&page, &Drawings::new(&page, Extent::Whole, &on), &on));
    for label in ["Send a request", "Time out S1", "Crash S1", "Split the network"] {
        assert!(all.iter().any(|text| text == label), "{label}");
    }
}

#[test]
fn the_arrows_go_by_steps_only_on_the_site_with_the_tools_closed() {
    let mut page = page("scenario=log-figure-8");
    let by_steps = |page: &Page| {
        ["ArrowRight", "ArrowLeft"].map(|key| page.key(key))
            == [lesson::Command::Next, lesson::Command::Back].map(|command| Some(command.into()))
    };
    assert!(!by_steps(&page), "in a host page");
    page.screen.location.site = Some("/".to_owned());
    assert!(by_steps(&page));
    update(&mut page, look::Command::ShowTools);
    assert!(!by_steps(&page), "with the tools");
}
