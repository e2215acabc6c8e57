use lessons::Practice;

use super::*;
use crate::features::shared::options::Options;
use crate::features::{lesson, time};

fn update(page: &mut Page, action: impl Into<Command>) {
    page.update(action, &mut Vec::new());
}

/// Advances until a question is asked or the scenario ends.
fn advance(page: &mut Page) {
    for _ in 0..100 {
        if !page.player.waits_for_answer() {
            update(page, Command::Lesson(lesson::Command::Next));
        }
        update(page, Command::Time(time::Command::Pass(100_000)));
    }
}

/// Starts a new practice question and answers it. Returns the number of servers in the question's cluster.
fn start_practice(page: &mut Page, answer: impl Fn(&Page) -> lesson::Command) -> u64 {
    update(page, practice::Command::Practice(Practice::Win));
    advance(page);
    assert!(page.player.waits_for_answer());
    let answer = answer(page);
    update(page, answer);
    advance(page);
    assert!(page.player.is_over());
    u64::from(page.player.world().setup().servers)
}

#[test]
fn questions_get_harder_after_right_answers_and_easier_without() {
    let mut page = Page::new(&Options::default(), 1, Vec::new());
    let right = |page: &Page| {
        // Run the scenario separately to find the right answer.
        let scenario = page.player.run.scenario();
        let outcome = experiment::run(scenario, &mut |_, _| {}).expect("it runs");
        lesson::Command::Answer(outcome.questions[0].answer.expect("it is decided"))
    };
    let none = |_: &Page| lesson::Command::ShowMe;
    let servers =
        [start_practice(&mut page, right), start_practice(&mut page, right), start_practice(&mut page, none)];
    assert_eq!(servers, [3, 5, 5]);
    assert_eq!(start_practice(&mut page, none), 5);
    assert_eq!(start_practice(&mut page, none), 3);

    let mut beginner = Page::new(&Options::default(), 1, Vec::new());
    beginner.welcome();
    assert_eq!(start_practice(&mut beginner, right), 3);
}
