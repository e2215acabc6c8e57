use experiment::Landmark;
use player::SessionSource;
use raft::{Duration, LogIndex, Time};
use sim::{MessageAction, MessageId, ServerAction};

use super::*;
use crate::features::tests::{TestAction, page, update};
use crate::features::{
    Command, branches, cluster, help, look, message, notices, scenarios, server, sessions, stage, time,
};

const S1: ServerId = ServerId::new(1);

fn press(page: &mut Page, key: &str) -> Vec<SideEffect> {
    let action = page.key(key).expect("the key does something");
    update(page, action)
}

fn play(page: &mut Page, frames: u32, elapsed_us: u64) {
    for _ in 0..frames {
        update(page, Command::Time(time::Command::Pass(elapsed_us)));
    }
}

fn with_leader(query: &str) -> Page {
    let mut page = page(query);
    for _ in 0..1_000 {
        if page.player.world().leader().is_some() {
            return page;
        }
        update(&mut page, Command::Time(time::Command::NextEvent));
    }
    panic!("no leader after 1,000 events");
}

#[test]
fn results_do_not_depend_on_the_frame_rate() {
    let (mut fast, mut slow) = (page("load=250&speed=1/20"), page("load=250&speed=1/20"));
    play(&mut fast, 60_000, 1_000);
    play(&mut slow, 1_000, 60_000);
    assert_eq!(fast.player.world().now(), slow.player.world().now());
    assert_eq!(fast.player.world().digest(), slow.player.world().digest());
    assert_eq!(fast.player.run.feed().count(), slow.player.run.feed().count());
}

#[test]
fn the_crashes_of_a_lesson_are_not_shown_as_the_visitors() {
    let mut page = page("scenario=log-figure-8");
    page.change(|player| player.seek(player::Place::At(Time::from_micros(5_000_000))));
    play(&mut page, 10, 16_667);
    let sentences: Vec<_> = page.player.run.feed().latest(true).filter_map(crate::text::sentence).collect();
    assert!(sentences.iter().any(|sentence| sentence.headline.contains("crash")));
    assert!(sentences.iter().all(|sentence| !sentence.detail.contains("You did this")));
}

#[test]
fn only_actions_of_the_visitor_are_shown_as_theirs() {
    let mut page = page("load=250");
    page.act(sim::Action::Server(S1, sim::ServerAction::Crash));
    play(&mut page, 1_000, 16_667);
    let told = page.player.run.feed().latest(true).filter_map(crate::text::sentence).map(|told| told.detail);
    let theirs: Vec<String> = told.filter(|detail| detail.contains("You")).collect();
    assert_eq!(
        theirs,
        [
            "You did this. It keeps the term, vote and log that are on its disk. Its commit index and timers are lost."
        ]
    );
}

#[test]
fn rounding_loses_no_time() {
    let mut page = page("speed=1/1000");
    let start = page.player.world().now();
    play(&mut page, 1_000, 16_667);
    assert_eq!(page.player.world().now().since(start), Duration::from_micros(16_667));
}

#[test]
fn after_an_hour_in_the_background_a_tab_continues_where_it_was() {
    let mut page = page("speed=1");
    let start = page.player.world().now();
    play(&mut page, 1, 3_600_000_000);
    assert_eq!(page.player.world().now().since(start), Duration::from_millis(250));
}

#[test]
fn the_first_election_starts_within_a_second_at_the_default_speed() {
    for seed in 0..20 {
        let mut page = page(&format!("seed={seed}&load=250"));
        play(&mut page, 61, 16_667);
        let caption = page.player.caption.shown().map(|sentence| sentence.headline.clone());
        assert!(caption.as_ref().is_some_and(|c| c.contains("election")), "seed {seed}: {caption:?}");
    }
}

#[test]
fn a_paused_playground_steps_event_by_event() {
    let mut page = page("paused");
    let before = page.player.world().now();
    assert_eq!(update(&mut page, Command::Time(time::Command::Pass(16_667))), []);
    assert_eq!(page.player.world().now(), before);
    update(&mut page, Command::Time(time::Command::NextEvent));
    update(&mut page, Command::Time(time::Command::NextEvent));
    assert_eq!(page.player.world().events(), 2);
    assert!(!page.player.is_playing());
}

#[test]
fn an_unavailable_action_gives_a_notice_that_can_be_dismissed() {
    let mut page = with_leader("");
    let leader = page.player.world().leader().unwrap();
    let (digest, events) = (page.player.world().digest(), page.player.world().events());
    update(&mut page, Command::Look(look::Command::Select(leader)));
    update(&mut page, Command::Server(server::Command::Do(ServerAction::TimeOut)));
    update(&mut page, Command::Server(server::Command::Do(ServerAction::TimeOut)));
    assert_eq!((page.player.world().digest(), page.player.world().events()), (digest, events));
    assert_eq!(page.player.notices.list().len(), 1, "said once");
    assert!(page.player.notices.list()[0].text.contains("election timer"));
    let id = page.player.notices.list()[0].id;
    update(&mut page, Command::Notices(notices::Command::Dismiss(id)));
    assert_eq!(page.player.notices.list(), []);
}

#[test]
fn a_shortcut_without_a_selection_says_what_to_select() {
    for key in ["t", "c", "d"] {
        let mut page = page("");
        press(&mut page, key);
        assert_eq!(page.player.notices.list().len(), 1, "{key}");
    }
}

#[test]
fn a_crashed_leader_is_replaced_and_comes_back() {
    let mut page = with_leader("speed=1");
    let old = page.player.world().leader().unwrap();
    update(&mut page, Command::Look(look::Command::Select(old)));
    press(&mut page, "c");
    assert!(page.player.world().server(old).is_none());
    update(&mut page, Command::Time(time::Command::Play));
    play(&mut page, 120, 16_667);
    let new = page.player.world().leader().expect("two seconds are enough for an election");
    assert_ne!(new, old);
    press(&mut page, "c");
    assert!(page.player.world().server(old).is_some());
    assert_eq!(page.player.run.judges().violations(), []);
}

#[test]
fn a_request_reaches_the_logs_and_the_next_one_differs() {
    let mut page = with_leader("speed=1");
    update(&mut page, Command::Server(server::Command::TypeRequest("set k 7".to_owned())));
    update(&mut page, Command::Stage(stage::Command::Send));
    assert_eq!(page.player.request.text, "set k 8");
    update(&mut page, Command::Time(time::Command::Play));
    play(&mut page, 60, 16_667);
    for host in page.player.world().hosts() {
        let held: Vec<_> = host.key_value().iter().map(|(key, value)| (key.to_string(), value)).collect();
        assert_eq!(held, [("k".to_owned(), 7)], "on {}", host.id());
    }
}

#[test]
fn an_invalid_request_is_not_sent() {
    let mut page = page("");
    update(&mut page, Command::Server(server::Command::TypeRequest("put x".to_owned())));
    assert!(page.player.request.error().is_some());
    update(&mut page, Command::Stage(stage::Command::Send));
    assert_eq!((page.player.notices.list().len(), &*page.player.request.text), (1, "put x"));
    assert_eq!(page.player.world().events(), 0);
}

#[test]
fn playback_pauses_while_the_card_of_a_message_is_open() {
    let mut page = with_leader("");
    update(&mut page, Command::Time(time::Command::Play));
    update(&mut page, Command::Look(look::Command::NextMessage));
    let Some(Selected::Message(first)) = page.player.selection() else { panic!("heartbeats are in flight") };
    assert!(!page.player.is_playing());
    update(&mut page, Command::Look(look::Command::NextMessage));
    assert_ne!(page.player.selection(), Some(Selected::Message(first)));
    assert!(!page.player.is_playing());
    let effects = update(&mut page, Command::Message(message::Command::Do(MessageAction::Drop)));
    assert_eq!(page.player.selection(), None);
    assert!(page.player.is_playing(), "it goes on when the card is gone");
    assert_eq!(effects, [], "the focus goes back, because its message is gone");
}

#[test]
fn a_card_that_was_opened_while_paused_does_not_start_playback() {
    let mut page = with_leader("");
    update(&mut page, Command::Look(look::Command::NextMessage));
    let effects = update(&mut page, Command::Look(look::Command::Close));
    assert!(!page.player.is_playing());
    assert_eq!(effects, [SideEffect::Focus(Focus::Back)]);
}

#[test]
fn the_card_closes_when_its_message_arrives() {
    let mut page = with_leader("");
    update(&mut page, Command::Look(look::Command::NextMessage));
    for _ in 0..200 {
        update(&mut page, Command::Time(time::Command::NextEvent));
    }
    assert_eq!(page.player.selection(), None);
    page.act(sim::Action::Message(MessageId(1), sim::MessageAction::Drop));
    assert_eq!(page.player.notices.list().len(), 1);
}

#[test]
fn start_again_repeats_everything() {
    let mut page = page("seed=9&load=250&speed=1");
    play(&mut page, 100, 16_667);
    let digest = page.player.world().digest();
    update(&mut page, Command::Cluster(cluster::Command::Start(9)));
    assert_eq!(page.player.world().events(), 0);
    assert!(page.player.caption.shown().is_none());
    play(&mut page, 100, 16_667);
    assert_eq!(page.player.world().digest(), digest);
    update(&mut page, Command::Cluster(cluster::Command::Start(10)));
    assert_eq!(
        (page.player.seed(), page.player.world().setup().load_interval),
        (10, Some(Duration::from_millis(250)))
    );
}

#[test]
fn escape_closes_the_help_before_the_card() {
    let mut page = page("");
    update(&mut page, Command::Look(look::Command::Select(S1)));
    update(&mut page, Command::Help(help::Command::Toggle));
    update(&mut page, Command::Look(look::Command::Close));
    assert_eq!(
        (page.screen.has_dialog(help::DIALOG), page.player.selection()),
        (false, Some(Selected::Server(S1)))
    );
    let effects = update(&mut page, Command::Look(look::Command::Close));
    assert_eq!(page.player.selection(), None);
    assert_eq!(effects, [SideEffect::Focus(Focus::Back)]);
}

#[test]
fn time_passes_even_if_all_servers_are_down() {
    let mut page = page("servers=1&speed=1");
    page.act(sim::Action::Server(S1, sim::ServerAction::Crash));
    let before = page.player.world().now();
    play(&mut page, 10, 16_000);
    assert_eq!(page.player.world().now().since(before), Duration::from_millis(160));
    assert_eq!(page.player.world().next_event_at(), None::<Time>);
}

#[test]
fn clusters_of_all_sizes_elect_a_leader_and_commit() {
    for servers in 1..=9 {
        let mut page = page(&format!("servers={servers}&load=250&speed=1"));
        play(&mut page, 180, 16_667);
        let leader = page.player.world().leader().expect("three seconds are enough");
        let committed = page.player.world().server(leader).unwrap().state().commit_index();
        assert!(LogIndex(3) < committed, "{servers} servers committed {committed}");
        assert_eq!(page.player.run.judges().violations(), []);
    }
}

#[test]
fn stepping_back_and_forward_leads_to_the_same_moments() {
    let mut page = page("load=250&paused");
    let here =
        |page: &Page| (page.player.world().digest(), page.player.run.feed().count(), page.player.selection());
    let mut seen = vec![here(&page)];
    for _ in 0..80 {
        press(&mut page, "ArrowRight");
        seen.push(here(&page));
    }
    for was in seen.iter().rev().skip(1) {
        press(&mut page, "ArrowLeft");
        assert_eq!(here(&page), *was);
    }
    press(&mut page, "ArrowLeft");
    assert_eq!(here(&page), seen[0], "before the beginning there is nothing");
    for was in &seen[1..] {
        press(&mut page, "ArrowRight");
        assert_eq!(here(&page), *was);
    }
}

#[test]
fn home_goes_to_the_beginning_and_the_run_replays() {
    let mut page = page("load=250&speed=1");
    let start = page.player.world().now();
    play(&mut page, 100, 16_667);
    let (digest, violations) = (page.player.world().digest(), page.player.run.judges().violations().len());
    press(&mut page, "Home");
    assert_eq!(
        (page.player.world().now(), page.player.world().events(), page.player.is_playing()),
        (start, 0, false)
    );
    assert!(page.player.caption.shown().is_none());
    press(&mut page, " ");
    play(&mut page, 100, 16_667);
    assert_eq!(
        (page.player.world().digest(), page.player.run.judges().violations().len()),
        (digest, violations)
    );
}

#[test]
fn going_through_time_never_starts_playback() {
    let mut page = page("load=250&speed=1");
    play(&mut page, 200, 16_667);
    press(&mut page, " ");
    let past = page.player.run.moment();
    let keys = ["ArrowLeft", "End", "E", "K", "N", "End", "Home", "ArrowRight", "e", "k", "End", "Ctrl+z"];
    for key in keys {
        press(&mut page, key);
        advance(&mut page);
        assert!(!page.player.is_playing(), "{key}");
    }
    for action in [
        time::Command::Beginning,
        time::Command::GoTo(past),
        time::Command::Scrub(past.at),
        time::Command::End,
    ] {
        update(&mut page, Command::from(action.clone()));
        advance(&mut page);
        assert!(!page.player.is_playing(), "{action:?}");
    }
}

#[test]
fn at_the_end_time_passes_only_if_it_did_before() {
    let mut page = with_leader("speed=1&load=250");
    press(&mut page, " ");
    press(&mut page, "End");
    advance(&mut page);
    assert!(page.player.is_playing());
    // Opening a message's card only suspends playback, so the End key resumes it.
    press(&mut page, "m");
    assert!(!page.player.is_playing());
    press(&mut page, "End");
    advance(&mut page);
    assert!(page.player.is_playing());
    press(&mut page, " ");
    press(&mut page, "End");
    advance(&mut page);
    assert!(!page.player.is_playing());
}

#[test]
fn an_action_in_the_past_leads_to_another_future() {
    let mut page = with_leader("");
    let (leader, digest) = (page.player.world().leader().unwrap(), page.player.world().digest());
    press(&mut page, "ArrowLeft");
    update(&mut page, Command::Look(look::Command::Select(leader)));
    press(&mut page, "c");
    let notices: Vec<&str> = page.player.notices.list().iter().map(|notice| &*notice.text).collect();
    assert_eq!(notices, ["The original run is kept as a branch."]);
    press(&mut page, "ArrowRight");
    assert_ne!(page.player.world().digest(), digest);
    assert!(page.player.world().server(leader).is_none());
}

#[test]
fn going_back_closes_the_card_of_a_message_that_was_not_sent_yet() {
    let mut page = with_leader("");
    press(&mut page, "m");
    assert!(matches!(page.player.selection(), Some(Selected::Message(_))));
    press(&mut page, "Home");
    assert_eq!(page.player.selection(), None);
}

fn advance(page: &mut Page) {
    for _ in 0..10_000 {
        if !page.player.is_under_way() {
            return;
        }
        update(page, Command::Time(time::Command::Pass(16_667)));
    }
    panic!("the journey takes too long");
}

fn scrub(page: &mut Page, ms: u64) {
    update(page, Command::Time(time::Command::Scrub(Time::from_micros(1_000 * ms))));
    advance(page);
}

fn branch_names(page: &Page) -> Vec<&str> {
    page.player.run.history().branches().iter().map(sim::Branch::name).collect()
}

fn here(page: &Page) -> (u64, sim::BranchId, u64) {
    (page.player.world().now().as_micros(), page.player.run.branch().id(), page.player.world().digest())
}

#[test]
fn dragging_the_timeline_goes_to_the_last_position_before_each_frame() {
    let mut page = page("load=250&speed=1");
    play(&mut page, 200, 16_667);
    press(&mut page, " ");
    let (end, count) = (here(&page), page.player.run.feed().count());
    for ms in [3_000, 100, 2_000, 1_234] {
        update(&mut page, Command::Time(time::Command::Scrub(Time::from_micros(1_000 * ms))));
        assert_eq!(here(&page), end, "it goes there with the frame");
        assert_eq!(page.player.dragged_to(), Some(Time::from_micros(1_000 * ms)));
    }
    update(&mut page, Command::Time(time::Command::Pass(16_667)));
    assert_eq!((page.player.world().now(), page.player.is_playing()), (Time::from_micros(1_234_000), false));
    for ms in [2_500, 0, 9_999, 700] {
        scrub(&mut page, ms);
    }
    scrub(&mut page, 99_999);
    assert_eq!((here(&page), page.player.run.feed().count()), (end, count), "past the end is the end");
    assert_eq!(page.player.run.history().branches().len(), 1);
}

#[test]
#[ignore = "slow"]
fn dragging_a_long_timeline_takes_only_one_frame() {
    let mut page = page("load=100&speed=10&seed=2");
    play(&mut page, 300, 100_000);
    press(&mut page, " ");
    let end = here(&page);
    for ms in [150_000, 1_000, 299_000, 170_500, 170_400] {
        update(&mut page, Command::Time(time::Command::Scrub(Time::from_micros(1_000 * ms))));
        update(&mut page, Command::Time(time::Command::Pass(16_667)));
        assert_eq!(page.player.world().now(), Time::from_micros(1_000 * ms));
    }
    scrub(&mut page, 9_000_000);
    assert_eq!(here(&page), end);
}

#[test]
fn a_step_uses_the_chosen_size_at_every_speed() {
    for (key, measure) in [("e", Landmark::Election), ("k", Landmark::Commit), ("n", Landmark::Term)] {
        let [slow, fast] = ["1/1000", "10"].map(|speed| {
            let mut page = page(&format!("load=250&speed={speed}"));
            press(&mut page, key);
            advance(&mut page);
            let first = here(&page);
            update(&mut page, Command::Time(time::Command::StepBy(Some(measure))));
            let control = time::Command::forward(page.features.time.step_by);
            for _ in 0..2 {
                update(&mut page, control.clone());
                advance(&mut page);
            }
            let back = key.to_uppercase();
            for _ in 0..2 {
                press(&mut page, &back);
                advance(&mut page);
            }
            (first, here(&page), page.player.notices.list().len())
        });
        assert_eq!(slow, fast, "{key}");
        if measure != Landmark::Term {
            assert_eq!(slow.0, slow.1, "{key}: two forward and two back");
        }
    }
}

#[test]
fn a_search_for_an_event_that_never_comes_ends_with_a_notice() {
    let mut page = with_leader("load=100");
    let before = here(&page);
    press(&mut page, "v");
    assert!(page.player.is_under_way() && page.player.is_moving());
    advance(&mut page);
    assert_eq!(here(&page), before);
    assert_eq!(page.player.notices.list()[0].text, "There is no violation within the next 60 s");
    press(&mut page, "V");
    advance(&mut page);
    assert_eq!(page.player.notices.list()[0].text, "There is no earlier violation");
}

#[test]
fn a_long_jump_can_be_canceled() {
    for key in ["Escape", " "] {
        let mut page = with_leader("load=100");
        let before = page.player.world().now();
        press(&mut page, "v");
        press(&mut page, key);
        assert!(!page.player.is_moving() && before < page.player.world().now(), "{key:?}");
        assert_eq!(page.player.notices.list(), []);
    }
}

#[test]
fn an_action_in_the_past_creates_a_branch_and_undo_leaves_it() {
    let mut page = with_leader("load=250&speed=1");
    press(&mut page, " ");
    play(&mut page, 120, 16_667);
    let (end, first) = (here(&page), page.player.run.branch().id());
    scrub(&mut page, 1_000);
    let past = here(&page);
    let crash = |server| TestAction::World(sim::Action::Server(ServerId::new(server), ServerAction::Crash));
    crash(1).carry_out(&mut page);
    assert_eq!(branch_names(&page), ["the first run", "crash S1 instead"]);
    press(&mut page, " ");
    play(&mut page, 30, 16_667);
    crash(2).carry_out(&mut page);
    let crashed = here(&page);
    assert_eq!(page.player.run.history().branches().len(), 2, "at the end it goes on");
    press(&mut page, " ");
    play(&mut page, 30, 16_667);
    let on_branch = here(&page);

    press(&mut page, "Ctrl+z");
    assert!(page.player.world().server(ServerId::new(2)).is_some());
    assert_eq!(here(&page).1, crashed.1);
    press(&mut page, "Ctrl+z");
    assert_eq!(here(&page), past, "also over branches");
    press(&mut page, "Ctrl+z");
    assert_eq!(page.player.notices.list().last().unwrap().text, "There is nothing to undo");
    press(&mut page, "Ctrl+y");
    assert!(page.player.world().server(ServerId::new(2)).is_some());
    press(&mut page, "Ctrl+Shift+z");
    assert_eq!(here(&page), on_branch);

    update(&mut page, Command::Branches(branches::Command::GoTo(first, None)));
    scrub(&mut page, 99_999);
    assert_eq!(here(&page), end, "the old future is still there");
    press(&mut page, "Ctrl+z");
    crash(3).carry_out(&mut page);
    press(&mut page, "Ctrl+y");
    assert_eq!(page.player.notices.list().last().unwrap().text, "There is nothing to redo");
}

#[test]
fn playback_in_the_past_continues_after_the_end() {
    let mut page = page("load=250&speed=1");
    play(&mut page, 120, 16_667);
    let end = page.player.run.end();
    let mut straight = crate::features::tests::page("load=250&speed=1");
    play(&mut straight, 240, 16_667);
    scrub(&mut page, 500);
    assert!(!page.player.run.is_at_end());
    press(&mut page, " ");
    while page.player.world().now() < straight.player.world().now() {
        play(&mut page, 1, 1_000);
    }
    assert!(end < page.player.run.end() && page.player.run.is_at_end());
    assert_eq!(page.player.world().digest(), straight.player.world().digest());
    press(&mut page, "Home");
    press(&mut page, " ");
    press(&mut page, "End");
    advance(&mut page);
    assert!(page.player.run.is_at_end() && page.player.is_playing(), "it follows the end");
}

#[test]
fn a_branch_can_be_renamed_and_deleted_or_the_reason_is_reported() {
    let mut page = page("load=250&speed=1");
    play(&mut page, 60, 16_667);
    scrub(&mut page, 400);
    page.act(sim::Action::Server(S1, ServerAction::Crash));
    let [first, second] = [0, 1].map(|index| page.player.run.history().branches()[index].id());
    let branch = |action| action;
    update(&mut page, branch(branches::Command::Rename(second, "  without S1 ".to_owned())));
    update(&mut page, branch(branches::Command::Rename(first, " ".to_owned())));
    assert_eq!(branch_names(&page), ["the first run", "without S1"]);
    update(&mut page, branch(branches::Command::Delete(second)));
    assert_eq!(
        page.player.notices.list().last().unwrap().text,
        "Can't delete “without S1”, because it is open. Switch to another branch first"
    );
    update(&mut page, branch(branches::Command::Delete(first)));
    assert_eq!(
        page.player.notices.list().last().unwrap().text,
        "“without S1” branches off from “the first run”. Delete that branch first"
    );
    update(&mut page, branch(branches::Command::GoTo(first, None)));
    update(&mut page, branch(branches::Command::Delete(second)));
    assert_eq!(branch_names(&page), ["the first run"]);
    press(&mut page, "Ctrl+z");
    assert_eq!(page.player.run.branch().id(), first);
}

#[test]
fn the_latest_changes_are_highlighted_until_playback_starts() {
    let mut page = page("load=250");
    press(&mut page, "e");
    advance(&mut page);
    let stands = |page: &Page| {
        let changed = page.player.world().hosts().iter().filter(|host| page.player.changed().server(host));
        changed.map(sim::Host::status).collect::<Vec<_>>()
    };
    assert_eq!(stands(&page), [sim::Status::Candidate]);
    press(&mut page, "k");
    advance(&mut page);
    let leader = page.player.world().leader().unwrap();
    let host = page.player.world().host(leader).unwrap();
    assert!(
        page.player.changed().entry(host, LogIndex(1)) && !page.player.changed().entry(host, LogIndex(99))
    );
    press(&mut page, " ");
    play(&mut page, 1, 16_667);
    assert_eq!(stands(&page), []);
}

#[test]
fn a_shared_lesson_opens_without_its_text() {
    let mut sent = page("scenario=election-first");
    update(&mut sent, Command::Scenarios(scenarios::Command::Show(ScenarioTab::Text)));
    let text = sent.session().expect("it can be told");
    for (source, expected) in [(SessionSource::Link, Tab::Why), (SessionSource::Reload, Tab::Scenario)] {
        let mut other = page("");
        update(&mut other, Command::Sessions(sessions::Command::OpenText(source, Ok(text.clone()))));
        assert_eq!(other.screen.tab, expected, "{source:?}");
    }
}

#[test]
fn no_shortcut_works_behind_an_open_dialog() {
    let mut page = with_leader("");
    press(&mut page, "3");
    press(&mut page, "?");
    for key in ["c", "4", " ", "ArrowRight"] {
        assert_eq!(page.key(key), None, "{key}");
    }
    assert_eq!(press(&mut page, "Escape"), [SideEffect::Focus(Focus::Back)]);
    assert!(
        !page.screen.has_dialog(help::DIALOG) && page.player.selection().is_some(),
        "only the dialog is closed"
    );
}

#[test]
fn the_focus_moves_from_a_message_to_its_receiver() {
    let mut page = with_leader("paused");
    let servers = |page: &Page| {
        let flights: Vec<_> =
            page.player.world().flights().map(|(id, flight)| (id, flight.packet.to())).collect();
        flights.into_iter().find_map(|(id, to)| match to {
            sim::Endpoint::Server(server) => Some((id, server)),
            sim::Endpoint::Client(_) => None,
        })
    };
    let (id, receiver) = servers(&page).expect("heartbeats are in flight");
    update(&mut page, Command::Look(look::Command::SelectMessage(id)));
    while page.player.selection().is_some() {
        update(&mut page, Command::Time(time::Command::NextEvent));
    }
    assert_eq!(page.focus_after_loss(), Focus::On(Selected::Server(receiver)));
    update(&mut page, Command::Time(time::Command::NextEvent));
    assert_eq!(page.focus_after_loss(), Focus::Root);
}

#[test]
fn a_request_gets_its_complaint_when_it_is_sent_and_not_while_it_is_typed() {
    let mut page = Page::new(&Options::default(), 1, Vec::new());
    let mut complains_after = |command: Command| {
        page.update(command, &mut Vec::new());
        page.player.request.complaint().is_some()
    };
    let typing = |text: &str| crate::features::server::Command::TypeRequest(text.to_owned()).into();
    assert!(
        !complains_after(crate::features::stage::Command::Compose.into()) && !complains_after(typing("y"))
    );
    assert!(complains_after(crate::features::stage::Command::Send.into()));
    assert!(!complains_after(typing("y=")));
}
