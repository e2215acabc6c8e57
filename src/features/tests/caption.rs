use sim::ServerAction;

use super::*;
use crate::features::shared::options::Options;
use crate::features::{Command, look, server, time};

const S1: raft::ServerId = raft::ServerId::new(1);

/// A page on which the visitor has just crashed S1, so that the caption shows an important event, which has priority over others.
fn crashed() -> Page {
    let mut page = Page::new(
        &Options { autoplay: Some(false), names_panels: true, ..Options::default() },
        1,
        Vec::new(),
    );
    for action in
        [Command::Look(look::Command::Select(S1)), Command::Server(server::Command::Do(ServerAction::Crash))]
    {
        page.update(action, &mut Vec::new());
    }
    page
}

fn update(page: &mut Page, action: impl Into<Command>) -> Option<&str> {
    page.update(action, &mut Vec::new());
    page.player.caption.shown().map(|sentence| &*sentence.headline)
}

/// Plays for `seconds`, and returns the screen reader announcements made in that time.
fn announcements(page: &mut Page, seconds: u64) -> Vec<String> {
    let mut heard = Vec::new();
    for _ in 0..seconds * 60 {
        let before = page.player.caption.announcement_count();
        page.update(Command::Time(time::Command::Pass(16_667)), &mut Vec::new());
        if before < page.player.caption.announcement_count() {
            heard.push(page.player.caption.spoken().to_owned());
        }
    }
    heard
}

#[test]
fn the_election_is_announced_and_then_there_is_a_pause() {
    let load = Some(raft::Duration::from_millis(250));
    let mut page = Page::new(&Options { load, ..Options::default() }, 1, Vec::new());
    page.update(Command::Time(time::Command::SetSpeed(player::Speed::parse("1").unwrap())), &mut Vec::new());
    let heard = announcements(&mut page, 60);
    let words: usize = heard.iter().map(|words| words.split(' ').count()).sum();
    assert!(heard[0].contains("leader") || heard[0].contains("election"), "{heard:?}");
    assert!(words <= 45, "{words} words a minute: {heard:?}");
}

#[test]
fn in_figure_8_the_election_is_announced_and_not_the_dropped_messages() {
    let mut page = Page::new(&Options::default(), 1, Vec::new());
    page.update(Command::Lesson(lesson::Command::Open("log-figure-8")), &mut Vec::new());
    let mut all = Vec::new();
    while page.player.has_next_step() {
        let next = page.next_without_answer();
        page.update(next, &mut Vec::new());
        all.extend(announcements(&mut page, 4));
        all.push(page.player.caption.spoken().to_owned());
    }
    assert!(all.iter().any(|words| words.contains("S5 becomes leader")), "{all:?}");
    assert!(all.iter().all(|words| !words.contains("dropped")), "{all:?}");
}

#[test]
fn every_single_step_is_announced() {
    let mut page = Page::new(&Options { names_panels: true, ..Options::default() }, 1, Vec::new());
    page.update(Command::Lesson(lesson::Command::Open("clock-slow-leader")), &mut Vec::new());
    for step in 0..50 {
        let before = page.player.caption.announcement_count();
        page.update(Command::Time(time::Command::NextEvent), &mut Vec::new());
        assert_eq!(page.player.caption.announcement_count(), before + 1, "step {step}");
        assert_ne!(page.player.caption.spoken(), "", "step {step}");
    }
}

#[test]
fn a_step_shows_the_sentence_of_the_latest_event() {
    let mut page = crashed();
    let caption = page.player.caption.shown().unwrap().headline.clone();
    let start = page.player.world().now();
    update(&mut page, Command::Time(time::Command::To(time::Step::Next(experiment::Landmark::Election))));
    let told = page.player.caption.shown().unwrap().headline.clone();
    assert!(
        start < page.player.world().now() && told.contains("starts an election"),
        "{caption}, then {told}"
    );
}

#[test]
fn going_back_shows_the_sentence_of_that_moment() {
    let mut page = crashed();
    let caption = page.player.caption.shown().unwrap().headline.clone();
    update(&mut page, Command::Server(server::Command::Do(ServerAction::Restart)));
    assert_eq!(update(&mut page, Command::Time(time::Command::PreviousEvent)), Some(&*caption));
    assert_eq!(update(&mut page, Command::Time(time::Command::Beginning)), None);
}
