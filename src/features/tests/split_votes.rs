//! Staging a split vote in free play: *Crash the leader*, *More*, *Align the election timers*.

use player::account::Election;
use raft::Dice;

use super::*;

fn play(page: &mut Page, frames: u64) {
    for _ in 0..frames {
        update(page, time::Command::Pass(50_000));
    }
}

fn is_split(page: &Page) -> bool {
    let election = page.player.account().and_then(|account| account.open_election()?.election());
    election.and_then(Election::standing_tie).is_some()
}

#[test]
#[ignore = "slow"]
fn three_clicks_split_the_vote_whenever_they_come() {
    for seed in 0..100 {
        let mut dice = Dice::new(seed);
        let mut page =
            visit(&format!("at=playground/&seed={seed}&servers={}", [5, 3, 5, 9][seed as usize % 4]));
        if dice.below(2) == 0 {
            update(&mut page, stage::Command::Send);
        }
        play(&mut page, dice.below(100));
        let leader = page.player.world().leader().unwrap();
        let term = page.player.world().highest_term();
        update(&mut page, server::Command::CrashOne(leader));
        // The visitor opens the menu at once or within two seconds, and then reads it for ten.
        let frames = dice.below(2) * dice.below(40);
        play(&mut page, frames);
        update(&mut page, cluster::Command::MoreToggled(true));
        play(&mut page, 200);
        update(&mut page, cluster::Command::LineUpTimers);
        update(&mut page, cluster::Command::MoreToggled(false));
        for _ in 0..1_000 {
            if is_split(&page) {
                break;
            }
            play(&mut page, 1);
            assert_eq!(page.player.world().leader(), None, "seed {seed}");
        }
        assert!(is_split(&page) && page.player.world().highest_term() == term.next(), "seed {seed}");
    }
}

#[test]
fn the_run_waits_for_the_menu_only_without_a_leader_and_if_it_may_pause() {
    for (query, crashes, waits) in [("", true, true), ("", false, false), ("controls=-pause", true, false)] {
        let mut page = visit(&format!("at=playground/&{query}"));
        let leader = page.player.world().leader().unwrap();
        if crashes {
            update(&mut page, server::Command::CrashOne(leader));
        }
        update(&mut page, cluster::Command::MoreToggled(true));
        assert_eq!(page.player.is_moving(), !waits, "{query} {crashes}");
        update(&mut page, cluster::Command::MoreToggled(false));
        assert!(page.player.is_moving());
    }
}
