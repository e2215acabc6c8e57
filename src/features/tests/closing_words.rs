//! What a task of the learning paths says at its end is true however the reader has solved it, and no move from a server's menu leaves
//! the reader stuck in silence.

use std::collections::BTreeSet;

use lessons::{LESSONS, Lesson, Path};
use raft::Dice;
use scenario::Condition;
use sim::ServerAction;

use super::inventing::{read_until, tap};
use super::last_seat::{at_task, enabled, has_sentence, press, shown, wait};
use super::update;
use crate::features::prelude::*;
use crate::features::{Page, lesson, server};

/// Each task, a part of its closing words, and what those words claim.
const CLAIMS: [(&str, &str, &str); 17] = [
    ("story-1-one-server", "S1 is back with an empty disk", "S1 is running and S1 log 0"),
    (
        "story-2-sold-twice",
        "S2 never heard of Ana, and has sold the seat to Ben",
        "S2 leads and S2 value seat 2 and C2 answered 0",
    ),
    ("story-3-majority", "Ben gets the only ticket", "C2 answered 0 and not C1 answered 0"),
    ("story-4-leader", "The last two servers keep holding elections", "no leader and minority is running"),
    ("story-5-log", "S3 has the same log as the others", "logs equal and all value seat 2"),
    (
        "story-6-raft",
        "Ana's request comes before Ben's in the log, so Ben is refused",
        "S2 value seat 1 and C2 answered 1",
    ),
    (
        "election-silence",
        "S2 and S3 are a majority, but they keep waiting for S1",
        "S2 S3 reaches 2 and S2 S3 is follower",
    ),
    ("election-tie", "each server votes for itself", "S3 vote S3 and S4 vote S4 and S5 vote S5"),
    ("log-turned-away", "S1 added entry 3 after a wrong entry 2", "S1 log >= 3 and S1 entry 2 term 1"),
    (
        "safety-lost-ticket",
        "S3 won without Ana's entry, so Ben's entry took its place",
        "S3 entry 2 term > 1 and majority entry 2 term > 1",
    ),
    ("safety-four-copies", "S5 won", "S5 leads and all entry 2 term 3"),
    ("disk-two-leaders", "term 2 had two leaders", "S1 S2 leads term 2 and C1 answered 0 and C2 answered 0"),
    ("disk-old-leader", "S3 forgot term 2, so it obeyed S1", "S3 term 1 and S3 entry 2 term 1"),
    ("client-charged-twice", "The shop charged Ana again", "S1 value bill 100"),
    ("read-new-leader", "S3 can't be sure what is committed", "S3 leads and S3 last term 2"),
    ("membership-shop-grows", "The two majorities shared no server", "S2 S3 leads and S2 voters S1 S2 S3"),
    (
        "last-challenge",
        "so the leader committed it. That also committed Ana's entry",
        "leader commit >= 3 and all value seat 1",
    ),
];

const NO_BUTTON: &str = "so you may be at a dead end";
const NO_MAJORITY: &str = "Too few servers are running to form a majority.";

/// Presses random buttons at a random pace, and undoes each dead end. Returns whether that has solved the task.
fn solves(page: &mut Page, dice: &mut Dice) -> bool {
    for _ in 0..30 {
        let buttons = enabled(page);
        if page.player.has_reached_goals() {
            return true;
        } else if page.player.has_diverged() {
            update(page, lesson::Command::UndoMove);
        } else if !buttons.is_empty() {
            update(page, buttons[dice.below(buttons.len() as u64) as usize].clone());
        }
        for _ in 0..[1, 4, 12][dice.below(3) as usize] {
            wait(page, (!page.player.has_reached_goals()).into());
        }
    }
    false
}

fn check_solutions(readers: std::ops::Range<u64>) -> BTreeSet<&'static str> {
    let mut checked = BTreeSet::new();
    for (name, words, claim) in CLAIMS {
        for reader in readers.clone() {
            let mut page = at_task(name);
            if !solves(&mut page, &mut Dice::keyed(reader, &[])) || !has_sentence(&page, words) {
                continue;
            }
            let player = &page.player;
            let holds = player.run.director().holds(
                &Condition::parse(claim).expect(claim),
                player.world(),
                player.run.judges(),
            );
            assert!(holds && !player.has_own_move(), "{name}, reader {reader}: {}", shown(&page));
            let last = player.world().hosts().iter().map(|host| host.log().last_index().0).max();
            assert!(
                player.named().entries.iter().all(|(_, index)| Some(*index) <= last),
                "{name}, reader {reader}"
            );
            checked.insert(name);
        }
    }
    checked
}

#[test]
fn every_task_of_the_paths_has_a_claim_about_its_closing_words() {
    let tasks: BTreeSet<&str> =
        Path::Core.among(LESSONS).filter(|lesson| lesson.is_task()).map(|lesson| lesson.name).collect();
    assert_eq!(tasks, CLAIMS.map(|(name, ..)| name).into());
    assert!(CLAIMS.iter().all(|(name, words, _)| Lesson::named(name).unwrap().text().contains(words)));
}

#[test]
#[ignore = "slow"]
fn the_closing_words_of_a_task_are_true_of_random_solutions() {
    assert!(check_solutions(0..2).len() > 8);
}

#[test]
#[ignore = "slow"]
fn sweep_the_closing_words_of_each_task_are_true_of_random_solutions() {
    assert_eq!(check_solutions(2..40), CLAIMS.map(|(name, ..)| name).into());
}

#[test]
fn story_5_does_not_say_that_a_server_caught_up_which_had_missed_nothing() {
    let mut page = at_task("story-5-log");
    press(&mut page, &["Restart S3", "Ana cancels", "Ben buys"]);
    assert!(has_sentence(&page, "Now S3 has the same log") && !has_sentence(&page, "that it had missed"));
}

#[test]
fn crashing_a_second_server_from_its_menu_is_announced_until_it_is_undone() {
    let mut page = at_task("story-6-raft");
    tap(&mut page, lesson::Command::Hint);
    update(&mut page, server::Command::CrashOne(ServerId::new(2)));
    assert!(has_sentence(&page, NO_BUTTON));
    update(&mut page, server::Command::CrashOne(ServerId::new(1)));
    assert!(has_sentence(&page, NO_MAJORITY) && !shown(&page).contains("Hint"));
    tap(&mut page, lesson::Command::UndoMove);
    assert!(has_sentence(&page, NO_BUTTON));
    tap(&mut page, lesson::Command::UndoMove);
    update(&mut page, server::Command::CrashOne(ServerId::new(1)));
    assert!(!has_sentence(&page, NO_BUTTON) && shown(&page).contains("Hint"), "a button does the same");
}

#[test]
#[ignore = "slow"]
fn each_move_from_a_menu_is_a_button_or_gets_a_warning_or_a_dead_end() {
    for (name, ..) in CLAIMS {
        for action in [ServerAction::Crash, ServerAction::TimeOut] {
            for server in player::servers::all_servers(at_task(name).player.world()).iter() {
                let mut page = at_task(name);
                let mut with_button = enabled(&page).into_iter().map(|button| {
                    let mut page = at_task(name);
                    update(&mut page, button);
                    page.player
                        .run
                        .history()
                        .actions(page.player.run.branch().id())
                        .unwrap()
                        .pop()
                        .map(|timed| timed.action)
                });
                let action = sim::Action::Server(server, action.clone());
                page.act(action.clone());
                let is_told = page.player.has_diverged()
                    || [NO_BUTTON, NO_MAJORITY].iter().any(|words| has_sentence(&page, words));
                let is_foreseen = !page.player.has_changed_run()
                    || with_button.any(|other| other.as_ref() == Some(&action));
                assert!(is_told || is_foreseen, "{name}: {action:?}");
            }
        }
    }
}

#[test]
fn a_solution_with_a_move_from_a_menu_is_not_told_as_the_lessons_own() {
    let mut page = at_task("disk-old-leader");
    for action in [ServerAction::Crash, ServerAction::Restart] {
        page.act(sim::Action::Server(ServerId::new(3), action));
    }
    press(&mut page, &["Crash S2", "Reboot S3", "Reconnect S1"]);
    assert!(has_sentence(&page, "You found a way of your own.") && !has_sentence(&page, "S3 forgot term 2"));
    tap(&mut page, lesson::Command::Next);
    read_until(&mut page, |player| player.replay_offer().is_some());
    assert!(has_sentence(&page, "S3 forgot term 2") && !has_sentence(&page, "The task stays open"));
    assert!(page.player.progress.has_done(Lesson::named("disk-old-leader").unwrap()));
}

#[test]
fn only_a_task_with_a_button_for_several_candidates_lets_the_reader_choose_one() {
    for (name, has_choice) in [("log-turned-away", false), ("safety-lost-ticket", true)] {
        assert_eq!(has_sentence(&at_task(name), "you choose which server"), has_choice, "{name}");
    }
}

#[test]
fn a_task_does_not_credit_the_reader_with_a_write_of_the_lesson() {
    let lesson = LESSONS.iter().find(|lesson| lesson.title() == "Your turn: three of five are dead").unwrap();
    let mut page = at_task(lesson.name);
    assert!(shown(&page).contains("\nA client\n") && !shown(&page).contains("\nYou\n"), "{}", shown(&page));
    let client = page.player.request.client;
    page.change(|player| player.send_with_retries(None));
    assert!(!page.player.is_request_of_scenario(client));
}
