//! A task never becomes impossible in silence, and it never reports a dead end while it can still be solved.
//!
//! A reader makes random moves at a random pace. If a `never` line has fired, the page shows its text with *Undo*, and a
//! bounded search must then find no solution. If none has fired, the search must find one.
//!
//! `LESSONS=log-figure` checks only the matching lessons.

mod play;
mod search;
mod task;

use std::collections::BTreeSet;
use std::env;

use raft::Duration;
use scenario::{Line, Scenario, Statement};

use play::Move;
use search::solve;
use task::Task;

/// The dead ends that are rules of their task, so the goal may still be within reach. Each has its lesson, its condition, and
/// the words in which the lesson tells the reader the rule.
const RULES: &[(&str, &str, &str)] = &[
    ("client-charged-twice", "C1 answered 50", "Ana pays once but is charged twice"),
    ("election-tie", "not majority is running", "Crash two servers"),
    ("read-new-leader", "S2 said served-read", "leave Ben waiting for his answer"),
    ("safety-lost-ticket", "C2 answered 1", "Cause an outage, and then sell"),
    ("safety-two-halves", "S3 entry 2 term 3", "Ben's onto S5 only"),
];

/// The pauses between two moves. A lesson plays at 1/50 of real time, so the reader thinks for 0.25 to 25 seconds.
const PAUSES_MS: [u64; 4] = [5, 40, 150, 500];
/// After the last move, its consequences have this long to arrive.
const LAST_PAUSE: Duration = Duration::from_millis(1_000);
const MAX_MOVES: usize = 8;

/// The names and texts of the lessons that have a task.
fn tasks() -> Vec<(String, String)> {
    let wanted = env::var("LESSONS").unwrap_or_default();
    let mut lessons = crate::scenarios::scenarios("scenarios");
    lessons.retain(|(name, text)| name.contains(&wanted) && text.contains("\ngoal "));
    lessons
}

/// The scenario without its dead ends, apart from those that are rules.
fn with_rules_only(name: &str, mut scenario: Scenario) -> Scenario {
    let is_kept = |line: &Line| match &line.statement {
        Statement::DeadEnd(condition, _) => {
            RULES.iter().any(|(lesson, rule, _)| *lesson == name && *rule == condition.to_string())
        }
        _ => true,
    };
    scenario.lines.retain(is_kept);
    scenario
}

/// Some of the likely moves, each followed by a pause. The sequence ends early if the task is solved or has failed.
fn random_moves(task: &Task, seed: u64) -> Vec<Move> {
    let mut rolls = 0;
    let mut roll = |sides: usize| {
        rolls += 1;
        (lessons::hash(&format!("{seed} {rolls} dice")) >> 20) as usize % sides
    };
    let mut play = task.start.clone();
    let mut moves = Vec::new();
    for _ in 0..=roll(MAX_MOVES) {
        let enabled: Vec<&Move> = task.likely.iter().filter(|next| play.allows(next)).collect();
        if enabled.is_empty() || play.is_over() {
            break;
        }
        let action = enabled[roll(enabled.len())].clone();
        let pause = PAUSES_MS[roll(PAUSES_MS.len())];
        for next in [action, Move::Wait(Duration::from_millis(pause))] {
            play.make(&next);
            moves.push(next);
        }
    }
    moves
}

fn in_words(moves: &[Move]) -> String {
    moves.iter().map(Move::to_string).collect::<Vec<_>>().join(", ")
}

/// What is wrong with the dead ends of a lesson, with the shortest sequences first.
fn problems(name: &str, text: &str, sequences: u64) -> Vec<String> {
    let scenario = Scenario::parse(text).expect(name);
    let task = Task::new(&scenario);
    let unguarded = Task::new(&with_rules_only(name, scenario));
    let single_moves = task.offered.iter().map(|only| vec![only.clone()]);
    let mut all: Vec<Vec<Move>> = (0..sequences).map(|seed| random_moves(&task, seed)).collect();
    all.extend(single_moves.take(sequences as usize));
    all.push(Vec::new());
    all.sort_by_key(Vec::len);

    let mut checked = BTreeSet::new();
    let mut found = Vec::new();
    for mut moves in all {
        moves.push(Move::Wait(LAST_PAUSE));
        let play = task.start.after(&moves);
        if !checked.insert((play.broken_line(), play.summary())) {
            continue;
        }
        let moves_in_words = in_words(&moves);
        if let Some(line) = play.broken_line() {
            if let Some(solution) = solve(&unguarded, unguarded.start.after(&moves)) {
                let solution = in_words(&solution);
                found.push(format!(
                    "{name}:{line}: false alarm after [{moves_in_words}]; [{solution}] solves it"
                ));
            }
        } else if solve(&task, play).is_none() {
            found.push(format!("{name}: silent dead end after [{moves_in_words}]"));
        }
    }
    found
}

fn check(sequences: u64) {
    let found: Vec<String> =
        tasks().iter().flat_map(|(name, text)| problems(name, text, sequences)).collect();
    assert!(found.is_empty(), "\n{}", found.join("\n"));
}

#[test]
#[ignore = "slow"]
fn a_task_reports_a_dead_end_exactly_when_it_can_no_longer_be_solved() {
    check(2);
}

#[test]
#[ignore = "slow"]
fn sweep_a_task_reports_a_dead_end_exactly_when_it_can_no_longer_be_solved() {
    check(200);
}

#[test]
fn a_dead_end_that_is_a_rule_is_stated_in_its_task() {
    let lessons = crate::scenarios::scenarios("scenarios");
    for (name, condition, words) in RULES {
        let (_, text) = lessons.iter().find(|(lesson, _)| lesson == name).expect(name);
        let (task, _) = text.split_once("\nsolution\n").expect(name);
        let sentence = task.lines().rfind(|line| line.starts_with("say ")).expect(name);
        assert!(sentence.contains(words) && task.contains(&format!(" {condition}: ")), "{name}: {condition}");
    }
}

/// Only a task with `name` lines limits the reader to a few buttons. No search can cover all that is possible in the others.
#[test]
fn the_last_hint_of_a_task_with_unrestricted_actions_mentions_start_over() {
    for (name, text) in tasks().iter().filter(|(_, text)| !text.contains("\nname ")) {
        let hint = text.lines().rfind(|line| line.starts_with("hint "));
        assert!(hint.is_some_and(|hint| hint.contains("Start over")), "{name}");
    }
}
