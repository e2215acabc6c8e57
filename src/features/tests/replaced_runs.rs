//! *Undo* brings back the run that a visitor's button has replaced.

use raft::Flaw;
use sim::Setting;

use super::*;

/// Free play with a crash, and a future after the current moment.
fn played() -> Page {
    let mut page = visit("at=tools/world/&seed=7&paused");
    update(&mut page, server::Command::CrashOne(S2));
    for _ in 0..5 {
        update(&mut page, time::Command::NextEvent);
    }
    update(&mut page, time::Command::PreviousEvent);
    page
}

fn finish(page: &mut Page) {
    while page.player.is_under_way() || page.player.is_opening() {
        update(page, time::Command::Pass(16_667));
    }
}

fn run_of(page: &Page) -> String {
    experiment::Session::of(&page.player.run, Vec::new()).unwrap().to_string()
}

/// Returns whether `commands` have replaced the run.
fn check(commands: &[Command]) -> bool {
    let mut page = played();
    let before = run_of(&page);
    let runs = page.player.runs();
    for command in commands {
        update(&mut page, command.clone());
        finish(&mut page);
    }
    let has_moved_to_lesson = page.player.lesson().is_some() || page.player.practice().is_some();
    if page.player.runs() == runs || has_moved_to_lesson || page.player.scene == Scene::Welcome {
        return false;
    }
    if page.player.is_demonstrating() {
        page.change(Player::end_demonstration);
        assert_eq!(run_of(&page), before, "{commands:?}");
        return true;
    }
    page.change(|player| player.set_playing(false));
    let after = run_of(&page);
    update(&mut page, time::Command::Undo);
    assert_eq!(run_of(&page), before, "{commands:?}");
    assert!(page.player.can_undo() && page.player.scene == Scene::Frame, "{commands:?}");
    update(&mut page, time::Command::Redo);
    assert_eq!(run_of(&page), after, "{commands:?}");
    true
}

#[test]
fn every_button_that_replaces_the_run_can_be_undone() {
    let buttons = all().into_iter().flat_map(|group| group.commands).filter_map(|(command, _)| command);
    let page = played();
    let buttons = buttons.filter(|command| page.availability(command) == Availability::Enabled);
    let replacing = buttons.filter(|command| check(std::slice::from_ref(command))).count();
    assert!(replacing >= 2, "Start again and Run from the top are among them");
}

#[test]
fn every_command_with_a_choice_that_replaces_the_run_can_be_undone() {
    let text = || "title Mine\nservers 3\nelect S1\nsay Done.\n".to_owned();
    let session = visit("seed=3").session().unwrap();
    let all: [Vec<Command>; 11] = [
        vec![world::Command::StartWith(Setting::Flaw(Flaw::VoteTwice, true)).into()],
        vec![cluster::Command::Start(5).into()],
        vec![cluster::Command::Resize(3).into()],
        vec![catch::Command::Open(Flaw::VoteTwice).into()],
        vec![exam::Command::Open("1,1,1".to_owned()).into(), exam::Command::Play(None).into()],
        vec![exam::Command::Open("1,1,1".to_owned()).into(), exam::Command::PlayOn.into()],
        vec![files::Command::OpenFile(Ok(text())).into()],
        vec![files::Command::OpenFile(Ok(session.clone())).into()],
        vec![figure::Command::Reopen(session).into()],
        vec![lesson::Command::OpenText(text()).into()],
        vec![scenarios::Command::Type(text()).into(), scenarios::Command::Run.into()],
    ];
    for commands in all {
        assert!(check(&commands), "{commands:?}");
    }
}

#[test]
fn a_lesson_or_a_call_of_the_host_page_leaves_nothing_to_undo() {
    let mut page = played();
    update(&mut page, lesson::Command::Open("election-first"));
    assert!(!page.player.can_undo_start());
    let mut page = played();
    page.update_for_host(cluster::Command::Start(5), &mut Vec::new());
    assert!(!page.player.can_undo_start());
}
