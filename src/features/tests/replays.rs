//! Tests the replay that follows a run in which a Raft rule was switched off, both in lessons and in free play. The replay repeats the
//! visitor's actions with the rule switched on. It must name each action, and stop where the rule changes a server's decision.

use lessons::Lesson;
use raft::{Duration, Flaw};
use scenario::{Scenario, Symbol};
use sim::{Action, ServerAction, Setting};

use super::inventing::{path, play, read_until, tap};
use super::last_seat::{at_task, enabled, press, shown, wait};
use super::{update, visit};
use crate::features::lesson::Command::{Back, Next};
use crate::features::prelude::*;
use crate::features::{Page, evidence_card, lesson, stage, time};

fn with_replay() -> impl Iterator<Item = &'static Lesson> {
    path().filter(|lesson| lesson.text().contains("\nagain "))
}

/// Returns the text shown at a replay's turning point, which is where the restored Raft rule changes a server's decision. Also checks that
/// the picture highlights that server, and any entry that the text mentions.
fn turning_words(page: &Page, name: &str) -> String {
    let (sentence, named) = (&page.player.turning_point().expect(name).sentence, page.player.named());
    let words = format!("{}. {}", sentence.headline, sentence.detail);
    assert!(!page.player.is_playing() && !sentence.detail.is_empty(), "{name}: {words}");
    assert!(named.servers.contains(sentence.server.expect(name)), "{name}: {words}");
    assert!(!sentence.headline.contains("entry") || named.entries.len() == 1, "{name}: {words}");
    words
}

/// Checks that the replay of a task stops where the restored Raft rule takes effect, whether the reader plays, skips ahead or steps back.
/// Also checks that the replay names each of the reader's actions by the label of its button.
fn check_replay(page: &mut Page) {
    let name = page.player.lesson().expect("it is open");
    assert!(!page.player.is_playing(), "{name}: success pauses: {}", shown(page));
    let expected = match name {
        "election-silence" => "stops waiting",
        "election-tie" => "was still waiting",
        "log-turned-away" => "it is a different entry",
        "safety-lost-ticket" => "could erase that entry",
        "safety-four-copies" => "does not commit entry 2",
        "disk-two-leaders" => "already voted for S1",
        "disk-old-leader" => "S1 is out of date",
        "client-charged-twice" => "the same serial number",
        "read-new-leader" => "adds an empty entry",
        "membership-shop-grows" => "a majority of each list",
        _ => panic!("name the decision of {name}"),
    };
    let task = page.player.whole_scenario().expect(name).clone();
    for commands in [[Next, Next], [Back, Next]] {
        for command in commands {
            update(page, command);
        }
        wait(page, 120);
        let words = turning_words(page, name);
        assert!(words.contains(expected), "{name}: {words}");
    }
    let moves = page.player.replayed_moves().expect(name);
    let is_button = |words: &&str| task.all_buttons().any(|(label, _)| label.as_str() == *words);
    assert!(!moves.is_empty() && moves.iter().all(is_button), "{name}: {moves:?}");
    assert_eq!(
        page.player.shows(Symbol::Serials),
        name == "client-charged-twice",
        "the number that it speaks of is in sight"
    );
    tap(page, Next);
    update(page, Back);
    assert!(page.player.turning_point().is_some(), "{name}");
    read_until(page, |player| !player.has_next_step());
    assert_eq!(page.player.run.failures(), [], "{name}");
}

#[test]
#[ignore = "slow"]
fn the_replay_of_each_solution_stops_where_its_rule_acts() {
    for lesson in with_replay() {
        let mut page = at_task(lesson.name);
        tap(&mut page, lesson::Command::ShowMe);
        read_until(&mut page, |player| player.replay_offer().is_some());
        check_replay(&mut page);
    }
}

#[test]
#[ignore = "slow"]
fn what_a_replay_says_is_true_of_every_way_to_solve_its_task() {
    let mut solved = 0;
    for lesson in with_replay() {
        for reader in 0..12 {
            let mut page = play(lesson, 10, |turn, page| {
                let (buttons, dice) = (enabled(page), lessons::hash(&format!("{turn} {reader} dice")) >> 20);
                buttons.get(dice as usize % buttons.len().max(1)).cloned()
            });
            if page.player.has_reached_goals() {
                solved += 1;
                check_replay(&mut page);
            }
        }
    }
    assert!(5 <= solved, "{solved}");
}

#[test]
fn the_replay_of_a_tie_stops_at_a_vote_also_if_an_election_came_between_the_crashes() {
    let mut page = at_task("election-tie");
    for label in ["Crash S1", "Crash S2", "Ana buys"] {
        press(&mut page, &[label]);
        wait(&mut page, 30);
    }
    check_replay(&mut page);
}

#[test]
fn a_rule_that_changes_no_decision_has_no_stop() {
    let mut page = visit("");
    let text = "servers 3\nflaw vote-twice\nstart\nsay Elect S1.\ngoal S1 leads\nsolution\ntimeout S1\nuntil S1 leads\n\
        again flaw vote-twice off\nsay Again.\nwait 100ms\nsay The same.";
    update(&mut page, lesson::Command::OpenText(text.to_owned()));
    read_until(&mut page, Player::is_hands_on_task);
    page.act(Action::Server(ServerId::new(1), ServerAction::TimeOut));
    page.change(|player| player.set_playing(true));
    wait(&mut page, 10);
    tap(&mut page, Next);
    assert!(page.player.is_replaying_moves() && shown(&page).contains("The same."), "{}", shown(&page));
}

/// Returns a page in free play with the deliberate bug `flaw` turned on. The visitor has already exposed the bug, by performing the actions
/// from its *Catch the bug* solution.
fn caught(flaw: Flaw) -> Page {
    let mut scenario = Scenario::parse(catch::Level::of(flaw).solution).unwrap();
    scenario.setup.set(Setting::Flaw(flaw, true));
    let mut run = Experiment::bare(scenario.setup.clone()).unwrap();
    let mut script = Experiment::unchecked(scenario).unwrap();
    script.finish(|_| {});
    for timed in script.history().actions(script.branch().id()).unwrap() {
        while run.moment().events < timed.moment.events && run.step() {}
        run.rest_until(timed.moment.at);
        run.act(timed.action).unwrap();
    }
    run.run_until(script.world().now(), u64::MAX);
    let mut page = visit("at=playground/");
    page.change(|player| player.begin(run));
    page
}

fn decision_without(flaw: Flaw) -> &'static str {
    match flaw {
        Flaw::VoteTwice => "its vote to disk",
        Flaw::ForgetTerm => "its term to disk",
        Flaw::SkipElectionRestriction => "log is behind",
        Flaw::CompareLogByIndexOnly => "log is behind",
        Flaw::CommitOldTerm => "a majority isn't enough",
        Flaw::CommitWithoutQuorum => "waits until a majority",
        Flaw::SkipConsistencyCheck => "a different entry",
        Flaw::TruncateOnStaleAppend => "S3 keeps its later entries",
        Flaw::CommitPastLastNewEntry => "S3 commits only",
        Flaw::TrustStaleAcknowledgement => "S1 ignores an answer",
        Flaw::AcknowledgeBeforeDurable => "S2 waits for its disk",
        Flaw::LeaderCountsUnsyncedSelf => "S1 does not count",
        Flaw::ChangeMembershipBeforeOwnCommit => "refuses to add S4",
        Flaw::ChangeTwoServersAtOnce => "a majority of each list",
        Flaw::NoSessions => "the same serial number",
        Flaw::ReadWithoutQuorum => "Am I still your leader?",
        Flaw::ReadBeforeOwnCommit => "an entry of its own term",
        Flaw::SnapshotGoesBack => "ignores S1's snapshot",
        Flaw::SnapshotForgetsSessions => "saves the sessions",
        Flaw::NoLeaderStickiness => "ignores S2's vote request",
        Flaw::NoPreVoteReply => "already in term 2",
        Flaw::ReuseSessionId => "a new id",
        Flaw::ClearVoteOnHeartbeat => "S2 keeps its vote",
        Flaw::RestartTimerOnAnyMessage => "stops waiting",
        Flaw::LeaderDropsUncommitted => "S1 keeps all",
    }
}

fn watch(page: &mut Page, command: impl Into<Command>) {
    update(page, command);
    for _ in 0..120 {
        wait(page, page.player.is_moving().into());
    }
}

#[test]
#[ignore = "slow"]
fn in_free_play_the_replay_of_each_flaw_stops_where_its_rule_acts_and_then_at_its_end() {
    for flaw in Flaw::ALL {
        let (mut page, name) = (caught(flaw), flaw.name());
        let end = page.player.world().now();
        watch(&mut page, evidence_card::Command::WithoutFlaws);
        let words = turning_words(&page, name);
        assert!(words.contains(decision_without(flaw)), "{name}: {words}");
        assert!(shown(&page).contains("With the rule, S") && shown(&page).contains("Play on"), "{name}");
        watch(&mut page, time::Command::Play);
        assert!(page.player.is_at_end_of_rerun() && end <= page.player.world().now(), "{name}");
        assert!(page.player.run.judges().violations().is_empty(), "{name}");
    }
}

#[test]
fn a_rule_that_the_moves_never_needed_has_no_stop_in_free_play() {
    let mut page = visit("at=playground/&seed=7");
    page.act(Action::Set(Setting::Flaw(Flaw::SkipElectionRestriction, true)));
    update(&mut page, stage::Command::Send);
    wait(&mut page, 5);
    watch(&mut page, evidence_card::Command::WithoutFlaws);
    assert!(page.player.is_at_end_of_rerun());
}

#[test]
fn a_replay_from_details_offers_to_compare_the_branches() {
    let mut page = visit("at=playground/&seed=7");
    let first = page.player.run.branch().id();
    update(&mut page, crate::features::look::Command::Open(Tab::World));
    page.act(Action::Set(Setting::Flaw(Flaw::SkipElectionRestriction, true)));
    update(&mut page, stage::Command::Send);
    wait(&mut page, 5);
    update(&mut page, evidence_card::Command::WithoutFlaws);
    assert_eq!(page.player.notices.list()[0].other_branch, Some(first));
}

/// Returns a page that has just begun to replay a network split, a long pause and a request.
fn replay_of_lone_commit() -> Page {
    let mut page = visit("at=playground/&seed=7");
    page.act(Action::Set(Setting::Flaw(Flaw::CommitWithoutQuorum, true)));
    let side = page.player.smaller_side();
    update(&mut page, stage::Command::Split(side));
    page.change(|player| player.run.run_until(player.world().now() + Duration::from_millis(5_000), u64::MAX));
    update(&mut page, time::Command::Pause);
    update(&mut page, stage::Command::Send);
    update(&mut page, evidence_card::Command::WithoutFlaws);
    wait(&mut page, 2);
    page
}

#[test]
fn each_tap_is_one_move_and_a_long_pause_passes_quickly() {
    let mut page = replay_of_lone_commit();
    assert_eq!(page.player.latest_moves().unwrap(), "Split the network");
    wait(&mut page, 4);
    assert_eq!(page.player.latest_moves().unwrap(), "Split the network → Send x←8");
    assert!(turning_words(&page, "it stops").contains("does not commit"));
}

#[test]
fn the_visitor_can_skip_to_each_stop_of_a_replay_or_take_over() {
    let mut page = replay_of_lone_commit();
    for is_last in [false, true] {
        let stop = page.player.turning_moment().unwrap();
        watch(&mut page, time::Command::GoTo(stop));
        assert_eq!(
            (page.player.turning_point().is_none(), page.player.is_at_end_of_rerun()),
            (is_last, is_last)
        );
    }
    let mut page = replay_of_lone_commit();
    update(&mut page, stage::Command::HealAll);
    assert_eq!((page.player.turning_moment(), page.player.latest_moves()), (None, None));
}
