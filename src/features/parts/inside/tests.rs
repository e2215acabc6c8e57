use experiment::Fate;
use player::servers::{cut, sides};
use raft::Term;

use super::Command::{Join, Switch, Visit};
use super::*;
use crate::features::look::Command::{Close, OpenCard, Select, Tap};
use crate::features::server::Command::{
    CrashOne, CutOffOne as CutOff, Do, ReconnectOne as Reconnect, Request, RestartOne, TimeOutOne,
};
use crate::features::tests::{texts, update, visit};
use crate::features::time::Command::{NextDecision, NextEvent, Pause, Play, PreviousDecision};
use crate::features::{Page, cluster, lesson, logs, look, stage, time};

const S1: ServerId = ServerId::new(1);
const S2: ServerId = ServerId::new(2);
const S3: ServerId = ServerId::new(3);
const S4: ServerId = ServerId::new(4);

/// A page in free play, in the state that a visitor to the site sees first. With seed 7, S3 is the leader.
fn free_play(query: &str) -> Page {
    let mut page = visit(query);
    page.welcome();
    update(&mut page, look::Command::Play);
    page
}

fn pass(page: &mut Page, tenths: u32) {
    (0..tenths).for_each(|_| _ = update(page, time::Command::Pass(100_000)));
}

fn until(page: &mut Page, holds: impl Fn(&Player) -> bool) {
    for _ in 0..3_000 {
        if holds(&page.player) {
            return;
        }
        pass(page, 1);
    }
    panic!("it never happens");
}

/// Lets 1.5 s pass, as a slow visitor would, then runs the command and checks that no notice appears.
fn tap(page: &mut Page, command: impl Into<AnyCommand>) {
    pass(page, 15);
    update(page, command);
    assert!(page.player.notices.list().is_empty(), "{}", page.player.notices.list()[0].text);
}

fn in_menu(page: &mut Page, server: ServerId, command: impl Into<AnyCommand>) {
    tap(page, Tap(server));
    tap(page, command);
}

fn card(page: &Page) -> String {
    texts(page.view_context().feature_view(LazyFeature::Inside, &Callback::noop())).join(" ")
}

fn leader(page: &Page) -> ServerId {
    page.player.world().leader().unwrap()
}

#[test]
fn a_card_holds_time_until_it_closes_and_a_pause_stays() {
    let mut page = free_play("seed=7");
    let closers: [AnyCommand; 4] =
        [Close.into(), look::Command::Deselect.into(), stage::Command::Send.into(), CrashOne(S2).into()];
    for closer in closers {
        update(&mut page, Tap(S1));
        update(&mut page, Tap(S2));
        update(&mut page, OpenCard);
        update(&mut page, Request);
        update(&mut page, Switch(S2, S1));
        assert!(!page.player.is_playing() && card(&page).starts_with("S2, follower"));
        update(&mut page, &closer);
        assert!(page.player.is_playing() && page.player.inspection.sight.is_none(), "{closer:?}");
    }
    update(&mut page, Pause);
    in_menu(&mut page, S2, RestartOne(S2));
    assert!(!page.player.is_playing());
}

#[test]
fn time_runs_on_without_a_card_or_a_pause_and_after_the_key_of_a_fault() {
    for query in ["controls=-pause", "panels=-card"] {
        let mut page = free_play(query);
        update(&mut page, Tap(S1));
        assert!(page.player.is_playing(), "{query}");
    }
    let mut page = free_play("seed=7");
    for key in ["2", "c", "c"] {
        let command = page.key(key).unwrap();
        tap(&mut page, command);
    }
    assert!(page.player.is_playing() && page.player.selected_host().unwrap().server().is_some());
}

#[test]
fn a_leader_sees_in_a_followers_log_what_was_confirmed_even_after_the_disk_is_wiped() {
    let mut page = free_play("seed=7");
    update(&mut page, CrashOne(S1));
    page.act(sim::Action::Server(S1, sim::ServerAction::WipeDisk));
    let logs = |page: &Page| texts(logs::draw(&page.view_context(), &Callback::noop())).join(" ");
    update(&mut page, Select(S3));
    assert!(
        logs(&page).contains("S1 term 1 x←7 S1: entry 1, term 1, set x to 7, not known to be committed"),
        "{}",
        logs(&page)
    );
    update(&mut page, Select(S2));
    assert_eq!(logs(&page).matches("committed, unknown to S2").count(), 3);
}

#[test]
fn an_election_takes_at_most_twelve_steps_each_is_new_and_they_go_back_the_same_way() {
    for seed in 1..=10 {
        let mut page = free_play(&format!("seed={seed}"));
        let candidate = page.player.next_to_time_out();
        update(&mut page, TimeOutOne(candidate));
        let mut cards = Vec::new();
        while page.player.world().leader() != Some(candidate) {
            update(&mut page, NextDecision);
            assert!(!cards.contains(&card(&page)) && cards.len() < 12, "{cards:#?}");
            cards.push(card(&page));
        }
        assert!(cards.pop().unwrap().contains("Yes: I lead term"));
        for earlier in cards.into_iter().rev() {
            update(&mut page, PreviousDecision);
            assert_eq!(card(&page), earlier);
        }
        update(&mut page, Play);
        assert_eq!(page.player.selection(), None);
    }
}

#[test]
fn step_says_so_if_no_decision_comes_and_stays_where_it_is() {
    let mut page = free_play("seed=7");
    update(&mut page, PreviousDecision);
    let before = (page.player.run.moment(), page.player.run.end(), card(&page));
    (0..5).for_each(|_| _ = update(&mut page, NextDecision));
    assert!(page.player.notices.list()[0].text.starts_with("No decisions are pending"));
    assert_eq!((page.player.run.moment(), page.player.run.end(), card(&page)), before);
}

#[test]
fn a_step_that_finds_no_decision_in_a_scenario_never_shows_another_moment() {
    for servers in [3, 5, 9] {
        let mut page = free_play("seed=7");
        let text = format!("servers {servers}\nelect S1\nwait 100s\ncrash S1");
        update(&mut page, crate::features::lesson::Command::OpenText(text));
        for _ in 0..40 {
            update(&mut page, NextDecision);
            assert!(!page.player.is_under_way(), "{servers} servers");
        }
        assert!(page.player.notices.list().iter().any(|notice| notice.text.starts_with("No decisions")));
    }
}

#[test]
fn the_arrows_go_by_decision_only_with_a_card_and_within_the_released_locks() {
    for (query, with_card) in [
        ("seed=7", Some(NextDecision)),
        ("controls=next-event,choose-server", Some(NextEvent)),
        ("controls=-next-event", None),
    ] {
        let mut page = free_play(query);
        assert_eq!(page.key("ArrowRight"), with_card.as_ref().map(|_| NextEvent.into()), "{query}");
        update(&mut page, Select(S1));
        assert_eq!(page.lock(&NextDecision.into()).is_none(), with_card == Some(NextDecision), "{query}");
        assert_eq!(page.key("ArrowRight"), with_card.map(Into::into), "{query}");
    }
}

#[test]
fn reconnect_undoes_only_that_servers_cut_off_in_any_order() {
    for order in [[S1, S2], [S2, S1]] {
        let mut page = free_play("seed=7");
        update(&mut page, Switch(S1, S4));
        update(&mut page, Switch(S2, S1));
        for command in [CutOff(S1), CutOff(S2), Reconnect(order[0])] {
            update(&mut page, command);
        }
        assert!(sides(page.player.world()).contains(&ServerSet::from_iter([order[1]])));
        update(&mut page, Reconnect(order[1]));
        assert_eq!(Vec::from_iter(cut(page.player.world())), [(S1, S4), (S2, S1)]);
    }
}

#[test]
fn a_slow_hand_crashes_the_leader_and_two_others_before_a_new_leader_wins() {
    for seed in 1..=12 {
        let mut page = free_play(&format!("seed={seed}"));
        let old = leader(&page);
        tap(&mut page, CrashOne(old));
        ServerSet::first(5)
            .without(old)
            .iter()
            .take(2)
            .for_each(|server| in_menu(&mut page, server, CrashOne(server)));
        until(&mut page, |player| player.world().highest_term() >= Term(5));
        assert_eq!(page.player.run.chronicle().elections().win.unwrap().1, old);
    }
}

#[test]
fn a_slow_hand_chooses_the_sides_of_a_split_before_a_timer_runs_out() {
    for seed in 1..=12 {
        let mut page = free_play(&format!("seed={seed}"));
        let term = page.player.world().highest_term();
        let followers = Vec::from_iter(ServerSet::first(5).without(leader(&page)).iter());
        in_menu(&mut page, followers[0], CutOff(followers[0]));
        in_menu(&mut page, followers[2], OpenCard);
        tap(&mut page, Join(followers[2], ServerSet::from_iter([followers[0]])));
        assert!(sides(page.player.world()).contains(&ServerSet::from_iter([followers[0], followers[2]])));
        assert_eq!(page.player.world().highest_term(), term);
    }
}

#[test]
fn of_six_writes_under_three_leaders_a_slow_hand_loses_exactly_those_of_the_first() {
    for seed in 1..=6 {
        let mut page = free_play(&format!("seed={seed}"));
        update(&mut page, cluster::Command::Resize(3));
        let commit_one = |page: &mut Page| {
            until(page, |player| {
                player.world().leader().is_some_and(|leader| player.world().reaches_majority(leader))
            });
            in_menu(page, leader(page), Request);
            until(page, |player| player.receipts().last().unwrap().fate == Fate::Done);
        };
        until(&mut page, |player| player.world().leader().is_some());
        let first = leader(&page);
        in_menu(&mut page, first, CutOff(first));
        (0..3).for_each(|_| in_menu(&mut page, first, Request));
        commit_one(&mut page);
        let second = leader(&page);
        assert_eq!(page.player.choice_of_leader(), Some(second));
        in_menu(&mut page, second, CutOff(second));
        in_menu(&mut page, first, Reconnect(first));
        commit_one(&mut page);
        in_menu(&mut page, second, Reconnect(second));
        commit_one(&mut page);
        let fates: Vec<Fate> = page.player.receipts().iter().map(|receipt| receipt.fate).collect();
        assert!(
            fates.ends_with(&[[Fate::Overwritten; 3], [Fate::Done; 3]].concat()),
            "seed {seed}: {fates:?}"
        );
    }
}

#[test]
fn a_lessons_card_has_only_what_its_reader_has_met_and_nothing_while_a_question_is_open() {
    let mut early = visit("scenario=election-tie");
    update(&mut early, look::Command::Select(S1));
    assert!(card(&early).contains("term") && !card(&early).contains("commit"), "{}", card(&early));

    let mut page = visit("scenario=log-figure-8");
    update(&mut page, Select(S1));
    assert!(card(&page).contains("commitIndex") && page.player.inspection.sight.is_some());
    while !page.player.waits_for_answer() {
        update(&mut page, lesson::Command::Next);
    }
    assert!(
        !card(&page).contains("commitIndex")
            && !card(&page).contains("Link")
            && page.player.inspection.sight.is_none()
    );
}

#[test]
fn read_takes_a_key_alone() {
    let mut page = free_play("seed=7");
    update(&mut page, stage::Command::Compose);
    update(&mut page, crate::features::server::Command::TypeRequest("x".to_owned()));
    update(&mut page, stage::Command::Read);
    assert!(page.player.receipts().last().unwrap().operation.is_read());
}

#[test]
fn a_card_says_that_the_disk_is_full_and_offers_only_the_opposite() {
    let mut page = free_play("seed=7");
    update(&mut page, Select(S1));
    for (action, is_full) in [(sim::ServerAction::FillDisk, true), (sim::ServerAction::FreeDisk, false)] {
        update(&mut page, Do(action));
        let says = ["disk full", "Free disk", "Fill disk"].map(|words| card(&page).contains(words));
        assert_eq!(says, [is_full, is_full, !is_full]);
    }
}

#[test]
fn the_run_waits_for_a_menu_which_changes_no_view_and_closes_after_a_choice_or_a_second_tap() {
    let mut page = free_play("seed=7");
    let closers: [AnyCommand; 6] = [
        Tap(S2).into(),
        Close.into(),
        Request.into(),
        TimeOutOne(S2).into(),
        CutOff(S2).into(),
        CrashOne(S2).into(),
    ];
    for closer in closers {
        update(&mut page, Tap(S1));
        update(&mut page, Tap(S2));
        assert_eq!(page.screen.menu(&page.player), Some(Selected::Server(S2)));
        assert!(
            !page.player.is_playing()
                && page.player.inspection.sight.is_none()
                && page.screen.card(&page.player).is_none()
        );
        update(&mut page, &closer);
        assert!(page.player.is_playing() && page.player.selection().is_none(), "{closer:?}");
    }
}

#[test]
fn two_clicks_say_why_a_server_refused_its_vote_even_after_the_next_election() {
    for seed in 1..=8 {
        let mut page = free_play(&format!("seed={seed}"));
        let followers = Vec::from_iter(ServerSet::first(5).without(leader(&page)).iter());
        let behind = followers[0];
        let voter = followers[1];
        update(&mut page, CrashOne(behind));
        update(&mut page, stage::Command::Send);
        until(&mut page, |player| player.receipts().last().unwrap().fate == Fate::Done);
        update(&mut page, RestartOne(behind));
        update(&mut page, TimeOutOne(behind));
        until(&mut page, |player| {
            player
                .world()
                .leader()
                .is_some_and(|leader| player.world().host(leader).unwrap().term() > Term(2))
        });
        in_menu(&mut page, voter, OpenCard);
        let is_refusal =
            |response: &&experiment::Response| response.server == voter && response.asker == behind;
        let refusal = *page.player.run.recent().responses().iter().rfind(is_refusal).unwrap();
        assert!(matches!(refusal.reason, raft::Reason::RefusedVote { .. }));
        assert!(card(&page).contains(&text::reason(voter, refusal.reason).detail), "{}", card(&page));
        update(&mut page, Visit(refusal.moment));
        until(&mut page, |player| !player.is_under_way());
        assert!(
            card(&page).starts_with(&format!("{voter} decides")) && card(&page).contains("No: "),
            "{}",
            card(&page)
        );
    }
}

#[test]
fn a_buttons_target_stays_under_the_pointer_until_a_press() {
    use crate::features::server::{ActionButton::Crash, Command::PointAt, target};
    let aimed = |page: &Page| target(&page.view_context().for_feature(), Crash).unwrap();
    let mut stayed = 0;
    for seed in 1..=8 {
        let mut page = free_play(&format!("seed={seed}"));
        update(&mut page, PointAt(Some(Crash)));
        let old = aimed(&page);
        assert_eq!(old, leader(&page));
        update(&mut page, CrashOne(old));
        let next = aimed(&page);
        assert_ne!(next, old);
        until(&mut page, |player| player.world().leader().is_some());
        assert_eq!(aimed(&page), next);
        stayed += u32::from(next != leader(&page));
        update(&mut page, PointAt(None));
        assert_eq!(aimed(&page), leader(&page));
    }
    assert!(stayed > 0);
}

#[test]
fn presenting_free_play_changes_the_meaning_of_no_key() {
    let keys = crate::features::shared::keys::with_keys().into_iter().flat_map(|(_, control)| control.keys);
    let keys: Vec<&&str> = keys.filter(|key| !["P", "Escape"].contains(key)).collect();
    let mut page = free_play("seed=7");
    let meanings = |page: &Page| keys.iter().map(|key| page.key(key)).collect::<Vec<_>>();
    let usual = meanings(&page);
    update(&mut page, look::Command::Present);
    assert_eq!(meanings(&page), usual);
}

#[test]
fn start_again_has_no_future_that_an_action_would_leave_behind() {
    let mut page = free_play("seed=7");
    update(&mut page, cluster::Command::StartAgain);
    assert!(page.player.run.is_at_end() && page.player.world().now() == Time::ZERO);
    tap(&mut page, TimeOutOne(S2));
    assert_eq!(page.player.run.history().branches().len(), 1);
}
