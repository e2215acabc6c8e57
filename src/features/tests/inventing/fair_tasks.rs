//! Tests that tasks are fair. The right idea must solve a task however slowly the reader acts, and hints may only mention buttons
//! that the task has.

use lessons::{LESSONS, Lesson, Path};
use scenario::{Condition, Scenario, Statement};

use crate::features::prelude::*;
use crate::features::shared::controls::groups;
use crate::features::tests::last_seat::{at_task, offer, wait};
use crate::features::tests::update;
use crate::features::{Page, time};

/// Other sensible sequences of moves for a task, besides its own solution. Each move is a button's label, or a condition that the
/// reader waits for.
const OTHER_ORDERS: &[(&str, &str)] = &[
    ("story-3-majority", "Ben buys; Ana buys"),
    ("story-5-log", "Restart S3; Ana cancels; C1 answered; Ben buys"),
    ("election-tie", "Crash S1; Crash S2; Ana buys"),
    ("disk-two-leaders", "Reboot S3; S2 asks for votes; Ben buys; Ana buys"),
    ("disk-old-leader", "Reboot S3; Crash S2; Reboot S3; Reconnect S1"),
    ("client-charged-twice", "Lose answers; Ana pays"),
    ("membership-shop-grows", "Cut off S1, S2; S2 asks for votes; Ben buys; Add S4, S5; Ana buys"),
    ("last-challenge", "Restart S5; S4 asks for votes; Ben asks again"),
    ("last-challenge", "S4 asks for votes; Restart S5; Ben asks again"),
];

enum Move {
    Tap(String),
    Watch(Condition),
}

/// Converts a task's solution to the moves that a reader would make. A button can perform several actions, so each action in the solution
/// becomes a tap on the button whose first action matches it.
fn solution(task: &Scenario) -> Vec<Move> {
    let as_move = |line: &scenario::Line| {
        if let Statement::Until { condition, .. } = &line.statement {
            return Some(Move::Watch(condition.clone()));
        }
        let (label, _) = task.all_buttons().find(|(_, actions)| actions[0] == line.statement)?;
        Some(Move::Tap(label.to_string()))
    };
    task.lines[task.solution()..].iter().filter_map(as_move).collect()
}

/// Plays for up to two minutes, until `is_seen` returns true or the task is over.
fn watch(page: &mut Page, is_seen: impl Fn(&Page) -> bool) {
    for _ in 0..480 {
        if is_seen(page) || page.player.has_reached_goals() || page.player.has_diverged() {
            return;
        }
        update(page, time::Command::Pass(250_000));
    }
}

/// Plays `moves` with a wait of `pause` seconds before each tap. Returns why the task wasn't solved, or `None` if it was.
fn loss(lesson: &Lesson, moves: &[Move], pause: u64) -> Option<String> {
    let mut page = at_task(lesson.name);
    for next in moves {
        match next {
            Move::Watch(condition) => watch(&mut page, |page| page.player.run.holds(condition)),
            Move::Tap(label) => {
                let button = page.player.task_buttons().into_iter().find(|(_, words)| words == label);
                let command = offer(button.expect(label).0);
                wait(&mut page, pause);
                watch(&mut page, |page| page.availability(&command) == Availability::Enabled);
                update(&mut page, command);
            }
        }
        if page.player.has_reached_goals() || page.player.has_diverged() {
            break;
        }
    }
    watch(&mut page, |_| false);
    let Page { player, .. } = &page;
    (!player.has_reached_goals()).then(|| format!("{:?} at {:?}", player.dead_end(), player.world().now()))
}

fn check_pauses(pauses: &[u64]) {
    let mut lost = Vec::new();
    for lesson in Path::Core.among(LESSONS).filter(|lesson| lesson.is_task()) {
        let mut orders =
            vec![("the solution", solution(&Scenario::parse(lesson.text()).expect(lesson.name)))];
        for (_, order) in OTHER_ORDERS.iter().filter(|(name, _)| *name == lesson.name) {
            let read = |words: &str| {
                Condition::parse(words).map_or_else(|_| Move::Tap(words.to_owned()), Move::Watch)
            };
            orders.push((order, order.split("; ").map(read).collect()));
        }
        for (order, moves) in orders {
            for &pause in pauses {
                let why = loss(lesson, &moves, pause);
                lost.extend(why.map(|why| format!("{}, {order}, pauses of {pause} s: {why}", lesson.name)));
            }
        }
    }
    assert!(lost.is_empty(), "\n{}", lost.join("\n"));
}

#[test]
#[ignore = "slow"]
fn a_right_idea_wins_however_slowly_it_is_tapped() {
    check_pauses(&[0, 2, 40]);
}

#[test]
#[ignore = "slow"]
fn sweep_a_right_idea_wins_with_a_long_break_before_each_tap() {
    check_pauses(&[1, 5, 15, 900]);
}

#[test]
fn a_hint_names_only_buttons_that_its_task_has() {
    let controls: Vec<_> = groups().into_iter().flat_map(|(_, controls)| controls).collect();
    let mut missing = Vec::new();
    for lesson in LESSONS.iter().filter(|lesson| lesson.is_task()) {
        let page = at_task(lesson.name);
        let ids = page.view_context().controls_of_task().expect(lesson.name);
        let mut known = vec!["Ana Ben Raft Pre-Vote T-shirt".to_owned(), "Start over".to_owned()];
        known.extend(page.player.task_buttons().into_iter().map(|(_, label)| label));
        let offered = controls.iter().filter(|control| ids.contains(&control.id));
        known.extend(offered.map(|control| control.label.to_owned()));
        let hints = lesson.text().lines().filter_map(|line| line.strip_prefix("hint "));
        for sentence in hints.flat_map(|hint| hint.split(['.', '?'])) {
            // After the first word of a sentence, a capitalized word must be a server, a name or part of a button's label.
            let words = sentence.trim().split([' ', ',', ':', '\'', '“', '”']).skip(1);
            for word in words.filter(|word| word.starts_with(char::is_uppercase)) {
                if !word.ends_with(char::is_numeric) && !known.iter().any(|label| label.contains(word)) {
                    missing.push(format!("{}: {word}", lesson.name));
                }
            }
        }
    }
    assert!(missing.is_empty(), "{missing:#?}");
}
