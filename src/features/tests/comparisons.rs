use sim::ServerAction;

use super::*;
use crate::features::tests::{page, update};
use crate::features::{branches, time};

const S1: ServerId = ServerId::new(1);

fn press(page: &mut Page, key: &str) {
    let command = page.key(key).expect("the key does something");
    update(page, command);
}

fn play(page: &mut Page, frames: u32, elapsed_us: u64) {
    for _ in 0..frames {
        update(page, time::Command::Pass(elapsed_us));
    }
}

fn scrub(page: &mut Page, ms: u64) {
    update(page, time::Command::Scrub(Time::from_micros(ms * 1_000)));
    while page.player.is_under_way() {
        update(page, time::Command::Pass(16_667));
    }
}

#[test]
fn two_branches_are_compared_at_the_same_time() {
    let mut page = page("load=250&speed=1&seed=3");
    play(&mut page, 180, 16_667);
    press(&mut page, "b");
    assert!(
        page.player.comparison().is_none() && page.player.notices.list().len() == 1,
        "there is one branch only"
    );
    scrub(&mut page, 1_000);
    let first = page.player.run.branch().id();
    page.act(sim::Action::Server(S1, ServerAction::Crash));
    press(&mut page, " ");
    play(&mut page, 60, 16_667);
    press(&mut page, "b");
    assert_eq!(page.screen.tab, Tab::Compare);
    let second = page.player.run.branch().id();
    for ms in [1_500, 1_200, 400, 1_900] {
        scrub(&mut page, ms);
        let compare = page.player.comparison().expect("it stays open");
        assert_eq!((compare.second.world().now(), compare.branches[1]), (page.player.world().now(), first));
        assert!(compare.found.difference.is_some());
        assert!(compare.second.world().server(S1).is_some(), "it has not crashed there");
    }
    update(&mut page, Command::Branches(branches::Command::GoTo(first, None)));
    let compare = page.player.comparison().expect("the same two, the other way round");
    assert_eq!((compare.branches[1], compare.second.world().server(S1).is_none()), (second, true));
    update(&mut page, Command::Branches(branches::Command::Delete(second)));
    assert!(page.player.comparison().is_none());
}

#[test]
fn differences_are_found_during_playback_too() {
    let mut page = page("load=250&speed=1&seed=3");
    play(&mut page, 180, 16_667);
    scrub(&mut page, 1_000);
    page.act(sim::Action::Server(S1, ServerAction::Crash));
    press(&mut page, "b");
    assert!(page.player.comparison().expect("there are two").found.difference.is_none());
    press(&mut page, " ");
    play(&mut page, 60, 16_667);
    assert!(
        page.player.is_playing() && page.player.comparison().expect("it stays").found.difference.is_some()
    );
}
