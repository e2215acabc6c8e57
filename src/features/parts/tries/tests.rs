//! Tests the twelve items of *Things to try*, as well as eight exercises taken from two worksheets. The tests use only the
//! commands of visible buttons.

use experiment::{Fate, Feat};
use raft::{Flaw, LogIndex};

use super::demonstration::Demonstration;
use super::recipes::Step::{self, *};
use super::recipes::Who::*;
use super::recipes::{DONE, NEW_LEADER, recipe};
use crate::features::prelude::*;
use crate::features::tests::last_seat::shown;
use crate::features::tests::{update, visit};
use crate::features::{Page, cluster, evidence_card, figure, lesson, stage, time, tries};

const FRAME_US: u64 = 100_000;
/// The number of animation frames in three minutes.
const MAX_FRAMES: usize = 1_800;

fn free_play(seed: u64) -> Page {
    visit(&format!("at=playground/&seed={seed}"))
}

fn seeds() -> impl Iterator<Item = Page> {
    (1..=20).map(free_play)
}

fn said(page: &Page) -> String {
    let words = page.player.narration(player::account::words::Voice::Visitor);
    format!("{} {}", words.headline, words.gray_line())
}

#[track_caller]
fn until(page: &mut Page, mut holds: impl FnMut(&mut Page) -> bool) {
    for _ in 0..MAX_FRAMES {
        if holds(page) {
            return;
        }
        update(page, time::Command::Pass(FRAME_US));
    }
    panic!(
        "it says “{}” after {}",
        said(page),
        page.player.actions_as_scenario().unwrap().replace('\n', "; ")
    );
}

#[track_caller]
fn says(page: &mut Page, words: &str) {
    until(page, |page| said(page).contains(words));
}

#[track_caller]
fn press(page: &mut Page, steps: &'static [Step]) {
    let mut hand = Demonstration::new(steps, &page.player);
    until(page, |page| {
        for command in hand.advance(FRAME_US, &page.player) {
            update(page, command);
            assert!(page.player.notices.list().is_empty(), "{} is refused", hand.pressed);
        }
        hand.is_over()
    });
}

fn fates(page: &Page) -> Vec<Fate> {
    page.player.receipts()[1..].iter().map(|receipt| receipt.fate).collect()
}

fn logs(page: &Page) -> Vec<Vec<String>> {
    let log = |host: &Host| host.log().iter().map(|entry| text::entry_label(&entry.command)).collect();
    page.player.world().hosts().iter().map(log).collect()
}

fn check(feat: Feat, words: &str) {
    assert!(super::hints::lesson(feat).is_some());
    for mut page in seeds() {
        assert_eq!(page.view_context().ticks().iter().count(), 0, "seed {}", page.player.seed());
        press(&mut page, recipe(feat));
        says(&mut page, words);
        until(&mut page, |page| page.view_context().ticks().contains(feat));
    }
}

#[test]
fn a_write_is_committed() {
    check(Feat::Commit, "a majority (3 of 5 servers) had stored it");
}

#[test]
fn a_crashed_leader_is_replaced() {
    check(Feat::NewLeader, "without a working leader");
}

#[test]
fn a_split_gives_two_leaders() {
    check(Feat::TwoLeaders, "hasn't heard about the new term and still leads");
}

#[test]
fn the_write_of_the_smaller_side_is_overwritten() {
    check(Feat::Overwritten, "Your write x←8 was overwritten. It was stored only on");
}

#[test]
fn three_candidates_split_the_vote() {
    check(Feat::SplitVote, "is a tie, so it has no winner");
}

#[test]
fn a_candidate_that_has_missed_a_write_cannot_win() {
    check(Feat::CannotWin, "but is shorter");
}

#[test]
fn a_crash_of_all_servers_loses_nothing() {
    check(Feat::CrashAll, "Your write x←8 is committed");
}

#[test]
fn a_returning_server_deposes_the_leader() {
    check(Feat::Deposed, "so it started a new term");
}

#[test]
fn a_repeated_request_runs_twice() {
    check(Feat::RunsTwice, "Your write x←8 ran 2 times");
}

#[test]
#[ignore = "slow"]
fn an_entry_that_a_majority_has_is_replaced() {
    check(Feat::FigureEight, "Your write x←8 reached a majority");
}

#[test]
fn without_the_majority_rule_a_confirmed_write_is_lost() {
    check(Feat::LostWrite, "is now lost");
}

#[test]
fn without_the_check_a_read_is_stale() {
    check(Feat::StaleRead, "answered “x = 7”, but the write x←8 had already completed");
}

#[test]
fn the_first_election_is_on_the_timeline() {
    for mut page in seeds() {
        update(&mut page, time::Command::Scrub(Time::ZERO));
        until(&mut page, |page| page.player.world().now() == Time::ZERO);
        press(&mut page, &[Play]);
        says(&mut page, "for votes in term 1");
    }
}

#[test]
fn start_again_waits_at_the_beginning_and_then_shows_why_an_election_starts() {
    for mut page in seeds() {
        update(&mut page, cluster::Command::StartAgain);
        assert_eq!((page.player.world().now(), page.player.is_playing()), (Time::ZERO, false));
        update(&mut page, time::Command::Play);
        assert_eq!(
            said(&page),
            "The servers just started and have no leader yet. The first server whose timer runs out asks for votes."
        );
        says(&mut page, "won the first election");
    }
}

#[test]
fn followers_learn_of_a_commit_later() {
    let aware = |page: &Page| {
        page.player.world().servers_where(&|host| host.last_commit_index() == LogIndex(2)).len()
    };
    for mut page in seeds() {
        press(&mut page, &[Send]);
        until(&mut page, |page| aware(page) == 1);
        says(&mut page, "Your write x←8 is committed");
        until(&mut page, |page| aware(page) == 5);
    }
}

#[test]
fn a_log_gets_three_terms_while_another_stays_short() {
    const ELECTED: Step = Until(|player| {
        let leader = player.world().leader().and_then(|leader| player.world().host(leader));
        leader.is_some_and(|leader| leader.log().last_term() < leader.term())
    });
    for mut page in seeds() {
        press(&mut page, &[TimeOut, ELECTED, Send, DONE]);
        press(&mut page, &[Crash(First(1)), TimeOut, ELECTED, Send, DONE]);
        let has_three_terms = |host: &Host| {
            host.log().len() == 3 && host.log().iter().is_sorted_by(|one, next| one.term < next.term)
        };
        assert!(
            page.player.world().hosts().iter().any(has_three_terms)
                && logs(&page).iter().any(|log| log.len() == 2)
        );
    }
}

#[test]
fn a_follower_catches_up() {
    for mut page in seeds() {
        press(&mut page, &[Crash(First(1)), Send, Send, Send, DONE, Restart(First(1))]);
        says(&mut page, "stored entries 2–4");
        assert_eq!(logs(&page), [["x←7", "x←8", "x←9", "x←10"]; 5]);
    }
}

#[test]
fn writes_wait_for_a_majority() {
    for mut page in seeds() {
        press(&mut page, &[Crash(First(1)), Crash(First(2)), Crash(First(3)), Send, Send, Send, Send]);
        says(&mut page, "can reach only 2 of 5 servers");
        press(&mut page, &[Restart(First(1))]);
        says(&mut page, "Your write x←11 is committed");
        until(&mut page, |page| fates(page) == [Fate::Done; 4]);
    }
}

#[test]
fn the_last_write_of_a_crashed_leader_stays_in_its_log_until_it_is_overwritten() {
    const ALONE: Step =
        Until(|player| player.world().servers_where(&|host| host.log().len() == 2).len() == 1);
    for mut page in seeds() {
        press(
            &mut page,
            &[Pause, Send, ALONE, CrashLeader, Play, NEW_LEADER, ALONE, Send, DONE, Restart(First(0))],
        );
        says(&mut page, "Your write x←8 was overwritten");
    }
}

#[test]
fn terms_climb_without_a_majority() {
    for mut page in seeds() {
        let term = page.player.world().highest_term().0;
        press(&mut page, &[Crash(First(1)), Crash(First(2)), CrashLeader]);
        until(&mut page, |page| term + 2 <= page.player.world().highest_term().0);
        says(&mut page, "nobody can win an election, and no new write gets through. So far: 3 attempts");
    }
}

#[test]
fn a_write_on_each_side_gives_the_classic_scene() {
    for mut page in seeds() {
        press(&mut page, &[Split, Send, NEW_LEADER, Send, DONE]);
        says(&mut page, "Your write x←8 is still waiting at");
        assert_eq!(logs(&page).iter().filter(|log| **log == ["x←7", "x←8"]).count(), 2);
        press(&mut page, &[Heal]);
        until(&mut page, |page| fates(page) == [Fate::Overwritten, Fate::Done]);
        press(&mut page, &[AskAgain, DONE]);
        until(&mut page, |page| logs(page) == [["x←7", "x←9", "x←8"]; 5]);
    }
}

#[test]
fn a_slow_first_write_after_a_split_still_goes_to_the_old_leader() {
    let mut page = visit("seed=7");
    says(&mut page, "won the first election");
    press(&mut page, &[Split]);
    says(&mut page, "and still leads term 1");
    press(&mut page, &[Send, Send]);
    says(&mut page, "Your write x←1 is still waiting at");
    assert!(said(&page).starts_with("Your write x←2 is committed."));
}

#[test]
fn ten_quick_taps_are_ten_entries_in_order() {
    for mut page in seeds() {
        for _ in 0..10 {
            update(&mut page, stage::Command::Send);
            update(&mut page, time::Command::Pass(FRAME_US));
        }
        says(&mut page, "Your write x←17 is committed");
        assert!(logs(&page).contains(&(7..=17).map(|value| format!("x←{value}")).collect()));
    }
}

#[test]
fn a_read_at_a_new_leader_says_why_it_waits_and_blocks_nothing() {
    let mut page = free_play(7);
    press(&mut page, &[CrashLeader, NEW_LEADER, ReadHere(Second)]);
    says(&mut page, "must first commit a write. Send one.");
    press(&mut page, &[Send]);
    until(&mut page, |page| fates(page) == [Fate::Done; 2]);
}

#[test]
fn a_follower_sends_you_on_and_without_a_leader_refuses() {
    let mut page = free_play(7);
    press(&mut page, &[SendHere(First(1))]);
    says(&mut page, "The request was answered after 63 ms. S4 redirected the request to S3.");
    update(&mut page, cluster::Command::StartAgain);
    update(&mut page, stage::Command::Send);
    says(&mut page, "Your write x←1 was refused by S1");
}

#[test]
fn a_stale_read_is_found_after_more_stranded_writes_than_there_are_clients() {
    let mut page = free_play(7);
    press(&mut page, &[RuleOff(Flaw::ReadWithoutQuorum), Split]);
    (0..35).for_each(|_| _ = update(&mut page, stage::Command::Send));
    press(&mut page, &[NEW_LEADER, Send, DONE, ReadHere(First(0))]);
    until(&mut page, |page| page.player.is_at_harm());
    assert!(page.player.run.judges().violations().is_empty(), "the checker keeps its limits");
    assert!(said(&page).starts_with("S3 answered “x = 7”, but the write x←43 had already completed"));
}

#[test]
#[ignore = "slow"]
fn the_run_pauses_at_the_harm_and_the_replay_with_the_rule_has_none() {
    for mut page in seeds() {
        press(&mut page, recipe(Feat::LostWrite));
        until(&mut page, |page| page.player.is_at_harm());
        update(&mut page, evidence_card::Command::WithoutFlaws);
        until(&mut page, |page| page.player.turning_point().is_some());
        assert!(shown(&page).contains("does not commit entry"));
        update(&mut page, time::Command::Play);
        until(&mut page, |page| page.player.is_at_end_of_rerun());
        assert_eq!((fates(&page), page.player.run.chronicle().harm()), (vec![Fate::Waiting], None));
    }
}

#[test]
fn start_again_switches_the_rules_on_keeps_the_ticks_and_can_be_undone() {
    let mut page = free_play(7);
    press(&mut page, &[RuleOff(Flaw::CommitWithoutQuorum), Send, DONE]);
    let digest = page.player.world().digest();
    let request = page.player.request.text.clone();
    update(&mut page, cluster::Command::StartAgain);
    assert_eq!(page.player.request.text, "set x 1");
    assert!(
        page.player.world().setup().flaws().is_empty() && page.view_context().ticks().contains(Feat::Commit)
    );
    update(&mut page, time::Command::Undo);
    assert_eq!((page.player.world().digest(), page.player.request.text), (digest, request));
}

#[test]
fn show_me_earns_no_tick_and_gives_the_run_back() {
    let mut page = free_play(7);
    press(&mut page, &[Crash(First(1))]);
    let session = page.session();
    for &feat in Feat::ALL {
        update(&mut page, tries::Command::Show(feat));
        assert_eq!(page.session(), session, "a reload has the visitor's own run");
        until(&mut page, |page| {
            page.wants_frames() == page.player.is_at_harm()
                || page.player.run.chronicle().feats().contains(feat)
        });
        assert!(page.player.run.chronicle().feats().contains(feat), "{feat:?} has stalled");
        update(&mut page, tries::Command::Return);
    }
    assert_eq!((page.session(), page.view_context().ticks().iter().count()), (session, 0));
}

#[test]
fn the_site_saves_ticks_and_an_embed_does_not() {
    for site in [Some("/".to_owned()), None] {
        let mut page = free_play(7);
        page.screen.location.site.clone_from(&site);
        press(&mut page, &[Send, DONE]);
        let mut later = player::LearningProgress::default();
        later.add(&page.player.progress.text());
        assert_eq!(later.tried.contains(Feat::Commit), site.is_some());
    }
}

#[test]
fn a_host_page_that_watches_the_first_client_sees_the_visitors_request() {
    for watches_early in [true, false] {
        let mut page = free_play(7);
        let holds = |page: &Page, condition| crate::api::values::holds(condition, page).unwrap();
        assert!(!watches_early || !holds(&page, "C1 waits"));
        press(&mut page, &[Send]);
        assert!(holds(&page, "C1 waits"));
        until(&mut page, |page| holds(page, "C1 answered and leader value x 8"));
    }
}

#[test]
fn a_session_has_only_actions_that_the_locks_allow() {
    let mut page = visit("at=playground/&seed=7&controls=send crash play pause");
    press(&mut page, &[Pause, Send, CrashLeader]);
    let session = experiment::Session::of(&page.player.run, Vec::new()).unwrap();
    assert_eq!(page.screen.allowed.missing_for_session(&session, &page.player), None);
    assert!(page.lock(&tries::Command::Toggle.into()).is_some());
}

#[test]
fn exactly_once_has_no_tick_without_sessions() {
    let mut page = free_play(7);
    assert!(shown(&page).contains("– Exactly Once"));
    press(&mut page, recipe(Feat::RunsTwice));
    says(&mut page, "ran 2 times");
    assert!(shown(&page).contains("✕ Exactly Once") && shown(&page).contains("– Linearizability"));
}

#[test]
fn a_reader_who_changes_a_scenario_gets_the_narrator() {
    let mut page = free_play(7);
    update(
        &mut page,
        lesson::Command::OpenText("servers 5\nelect S1\nsay S1 leads.\nwait 10s\nsay Later.".to_owned()),
    );
    update(&mut page, lesson::Command::Next);
    until(&mut page, |page| page.player.sentence().is_some() && !page.player.is_moving());
    press(&mut page, &[CrashLeader, Play]);
    says(&mut page, "won term 2");
    assert!(shown(&page).contains("won term 2"));
}

#[test]
fn a_server_that_restarts_while_it_is_cut_off_is_not_promised_its_entries() {
    let mut page = free_play(7);
    press(&mut page, &[Pause, CutOff(First(1)), Crash(First(1)), Play, Send, DONE, Restart(First(1))]);
    assert_eq!(said(&page), "S4 is running again. S3 is the leader.");
}

#[test]
#[ignore = "slow"]
fn the_figure_of_each_thing_to_try_has_its_point_in_a_step() {
    let points = |feat| -> &[&str] {
        match feat {
            Feat::Commit => &["appends x←8", "commits x←8"],
            Feat::NewLeader => &["starts an election", "It had the votes of"],
            Feat::TwoLeaders => &["and still leads term"],
            Feat::Overwritten => &["appends x←8", "commits x←9", "so it was never committed"],
            Feat::SplitVote => &["no winner", "the votes are split"],
            Feat::CannotWin => &["but is shorter", "also asked for votes, but couldn't win"],
            Feat::CrashAll => &["erases memory, but not the disk", "won term"],
            Feat::Deposed => &["so it started a new term"],
            Feat::RunsTwice => &["sends x←8 again", "ran 2 times"],
            Feat::FigureEight => &[
                "appends x←9",
                "only counts copies of entries from its own term",
                "x←8 reached a majority, but a leader replaced it",
            ],
            Feat::LostWrite => &["switches off a Raft rule", "is now lost"],
            _ => &["switches off a Raft rule", "but the write x←8 had already completed"],
        }
    };
    for &feat in Feat::ALL {
        for mut page in seeds().take(4) {
            press(&mut page, recipe(feat));
            until(&mut page, |page| page.player.feats().contains(feat));
            page.change(|player| {
                player.run.run_until(player.world().now() + Duration::from_millis(600), u64::MAX)
            });
            update(&mut page, figure::Command::Open);
            let editor = crate::prerender::render(
                page.view_context().feature_view(LazyFeature::Figure, &Callback::noop()),
            );
            let captions: Vec<&str> =
                editor.split("<textarea").skip(1).filter_map(|rest| rest.split(['>', '<']).nth(1)).collect();
            for point in points(feat) {
                assert!(
                    captions.iter().any(|caption| caption.contains(point)),
                    "{feat:?}: no “{point}” in {captions:#?}"
                );
            }
        }
    }
}
