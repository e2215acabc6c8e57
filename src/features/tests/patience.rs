//! Long runs and long steps neither block the page nor keep a visitor waiting in silence.

use lessons::{LESSONS, Lesson};

use super::last_seat::shown;
use super::{update, visit};
use crate::features::prelude::*;
use crate::features::{cluster, lesson, server, time};

const FRAME_US: u64 = 50_000;
const MAX_WAIT_US: u64 = 6_000_000;
/// The limit for a step outside a task's solution, including the times at which it stands still.
const MAX_STEP_US: u64 = 20_000_000;

/// Reads a lesson with its solution, and returns the longest playback between two steps, in wall-clock time.
fn longest_wait_us(lesson: &Lesson) -> u64 {
    let mut page = visit(&format!("scenario={}", lesson.name));
    let mut longest = 0;
    for _ in 0..100 {
        let command = match page.screen.mode(&page.player) {
            Mode::Lesson(Phase::Finished | Phase::Solved) => return longest,
            Mode::Lesson(Phase::Task | Phase::Asked) => lesson::Command::ShowMe,
            _ => lesson::Command::Next,
        };
        let is_solution = page.screen.mode(&page.player) == Mode::Lesson(Phase::Task);
        update(&mut page, command);
        let mut waited = 0;
        let mut step_us = 0;
        while page.player.is_moving() && !page.player.is_over() {
            update(&mut page, time::Command::Pass(FRAME_US));
            longest = longest.max(waited + FRAME_US);
            step_us += FRAME_US;
            assert!(is_solution || step_us <= MAX_STEP_US, "{} has a very long step", lesson.name);
            // A solution plays on by itself, and stands still while a sentence is read.
            waited = if page.player.time_passes() == Some(false) { 0 } else { waited + FRAME_US };
        }
    }
    panic!("{} doesn't end", lesson.name);
}

#[test]
fn the_step_after_hundreds_of_entries_comes_within_six_seconds() {
    let wait = longest_wait_us(Lesson::named("snapshot-lagging-server").unwrap());
    assert!((3_000_000..=MAX_WAIT_US).contains(&wait), "{wait}");
}

#[test]
#[ignore = "slow"]
fn no_step_of_any_lesson_keeps_its_reader_waiting_for_more_than_six_seconds() {
    let waits = LESSONS.iter().map(|lesson| (lesson.name, longest_wait_us(lesson)));
    assert_eq!(waits.filter(|(_, wait)| MAX_WAIT_US < *wait).collect::<Vec<_>>(), []);
}

#[test]
fn free_play_says_once_when_its_run_has_become_too_long_to_share() {
    let mut page = visit("seed=1&paused");
    let warnings = |page: &crate::features::Page| shown(page).matches("too long to share").count();
    let server = ServerId::new(1);
    while page.player.run.branch().actions().len() < 4_999 {
        let is_running = page.player.world().host(server).unwrap().server().is_some();
        let action = if is_running { sim::ServerAction::Crash } else { sim::ServerAction::Restart };
        page.player.run.act(sim::Action::Server(server, action)).unwrap();
    }
    page.change(|_| {});
    assert!(warnings(&page) == 0 && page.own_session().is_ok());
    for other in [2, 3] {
        update(&mut page, server::Command::CrashOne(ServerId::new(other)));
        assert!(warnings(&page) == 1 && page.own_session().is_err());
    }
}

#[test]
fn the_statements_of_a_long_request_share_the_events_of_each_frame() {
    let mut page = visit("seed=1&paused");
    let start = page.player.world().now();
    let request = player::HostRequest::read(&"wait 5s\n".repeat(20), true).unwrap();
    update(&mut page, cluster::Command::CarryOut(request));
    let mut events = vec![0, page.player.world().events()];
    while page.player.is_under_way() {
        update(&mut page, time::Command::Pass(FRAME_US));
        events.push(page.player.world().events());
    }
    assert_eq!(page.player.world().now().since(start).as_micros(), 100_000_000);
    let all = page.player.world().events();
    assert!(events.windows(2).all(|pair| pair[1] - pair[0] < all / 3), "{events:?}");
}
