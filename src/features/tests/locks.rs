//! Locked controls cannot be used in any way.

use player::{FileChunk, HostRequest, LOCKED, SessionSource, Speed, StatementResult};
use raft::{ClientId, Flaw, ServerId, Time};
use sim::{BranchId, MessagePattern, Moment, Setting, SettingKind};

use super::*;
use crate::features::shared::controls::groups;
use crate::features::shared::dial::{LinkSelection, WorldSetting};
use crate::features::shared::keys::shortcuts;
use crate::features::shared::options::Options;
use crate::features::*;

const S2: ServerId = ServerId::new(2);

/// Statements, each with the ids of the controls that have the same effect. A statement is locked if all of its controls are locked.
const STATEMENTS: &[(&str, &[&str])] = &[
    ("crash S1", &["crash"]),
    ("crash leader", &["crash"]),
    ("try crash S1", &["crash"]),
    ("crash S1 synced", &["crash-synced"]),
    ("crash S1 torn", &["crash-torn"]),
    ("crash S1 lossy", &["crash-lossy"]),
    ("restart S3", &["restart"]),
    ("pause S1", &["pause-server"]),
    ("resume S1", &["resume-server"]),
    ("wipe S3", &["wipe"]),
    ("state S3 term 4 vote S2 log 1 1 4", &["wipe"]),
    ("compact S1", &["compact"]),
    ("disk S1 full", &["fill-disk"]),
    ("disk S1 free", &["free-disk"]),
    ("force-new-cluster S1", &["force-new-cluster"]),
    ("backup S1", &["back-up"]),
    ("restore S1", &["restore-backup"]),
    ("resign S1", &["resign"]),
    ("prefer S1", &["prefer"]),
    ("prefer S1 off", &["stop-preferring"]),
    ("witness S3", &["witness"]),
    ("clock S1 forward 2s", &["clock-forward"]),
    ("clock S1 back 1ms", &["clock-back"]),
    ("corrupt S1 entry 1", &["corrupt"]),
    ("corrupt S1 snapshot", &["corrupt-snapshot"]),
    ("repair S1", &["repair"]),
    ("truncate S1", &["truncate"]),
    ("timeout S2", &["time-out"]),
    ("campaign S2", &["time-out"]),
    ("elect S2", &["time-out"]),
    ("elect S2 with S3", &["drop"]),
    ("disk S1 5ms..9ms", &["set-disk", "dial"]),
    ("clock S1 110%", &["set-clock", "dial"]),
    ("timers spread", &["spread"]),
    ("follow-raft", &["follow-raft"]),
    ("timers together", &["line-up"]),
    ("cut S1 -> S2", &["cut", "cut-links"]),
    ("cut S1 <-> all", &["cut-off"]),
    ("heal", &["heal-all"]),
    ("heal S1 <-> S2", &["cut", "heal-links"]),
    ("heal S1 <-> all", &["reconnect"]),
    ("partition S1 | S2 S3", &["part"]),
    ("partition minority | majority", &["part"]),
    ("latency 1ms..2ms", &["dial"]),
    ("loss 10%", &["dial"]),
    ("duplication 10%", &["dial"]),
    ("reordering 10%", &["dial"]),
    ("drop S1->S2", &["drop"]),
    ("drop all", &["drop"]),
    ("hold S1->S2", &["hold"]),
    ("release S1->S2", &["release"]),
    ("delay S1->S2 5ms", &["later"]),
    ("duplicate S1->S2", &["twice"]),
    ("deliver S1->S2", &["deliver"]),
    ("intercept drop S1->S2", &["drop"]),
    ("intercept hold S1->S2", &["hold"]),
    ("intercept delay S1->S2 5ms", &["later"]),
    ("intercept off", &["end-rule"]),
    ("request set x 1", &["request", "send", "ask"]),
    ("request C2 S1 add x 1", &["request", "send", "ask"]),
    ("request get x", &["read"]),
    ("give-up C1", &["give-up"]),
    ("add S4", &["add-voter", "promote"]),
    ("add S4 learner", &["add-learner"]),
    ("remove S2", &["remove"]),
    ("demote S2", &["demote"]),
    ("replace S1 S2", &["replace"]),
    ("transfer S2", &["hand-over", "lead"]),
    ("option pre-vote on", &["option"]),
    ("option S2 pre-vote on", &["option"]),
    ("option load-interval 100ms", &["load-on", "dial"]),
    ("option load-interval off", &["load-off", "dial"]),
    ("option heartbeat-interval 40ms", &["dial"]),
    ("flaw vote-twice", &["flaw"]),
    ("flaw S2 vote-twice", &["flaw"]),
    ("wait 10ms", &["play"]),
    ("until a leader within 1s", &["play"]),
    ("at 100s", &["play"]),
];

/// Sets of controls that have the same effect. The effect is available as long as one control in the set is allowed.
const EQUIVALENTS: &[&[&str]] = &[
    &["request", "send", "ask"],
    &["hand-over", "lead"],
    &["add-voter", "promote"],
    &["compare-last", "compare-none"],
    &["next-message", "previous-message"],
    &["witness", "go-to-break", "scrub"],
    &["pick-file", "drop-file"],
];

/// A paused cluster of three servers, with S1 as the leader and S2 selected.
pub(super) fn with_leader(controls: &str) -> Page {
    let (options, notices) = Options::parse(&format!("servers=3&paused&controls={controls}"));
    assert_eq!(notices, [""; 0], "{controls}");
    let mut page = Page::new(&options, 8, Vec::new());
    carry_out(&mut page, "elect S1", true).expect("it is elected");
    page.update_for_host(Command::Look(look::Command::Select(S2)), &mut Vec::new());
    page
}

fn locked(ids: &[&str]) -> Page {
    let ids: Vec<String> = ids.iter().map(|id| format!("-{id}")).collect();
    with_leader(&ids.join("+"))
}

fn carry_out(page: &mut Page, statement: &str, is_author: bool) -> Result<Vec<String>, String> {
    let mut out = Vec::new();
    page.update(
        Command::Cluster(cluster::Command::CarryOut(
            HostRequest::read(statement, is_author).expect(statement),
        )),
        &mut out,
    );
    frames(page, &mut out);
    let answer = |effect| match effect {
        SideEffect::Answer(_, answer) => Some(answer),
        _ => None,
    };
    out.into_iter().find_map(answer).expect("it is answered")
}

fn frames(page: &mut Page, out: &mut Vec<SideEffect>) {
    while page.player.is_under_way() || page.player.percent_opened().is_some() {
        page.update(Command::Time(time::Command::Pass(16_667)), out);
    }
}

/// The session as text, for comparing two states.
fn snapshot(page: &Page) -> String {
    page.session().expect("it can be told")
}

/// Performs an action of the visitor. Returns whether it was rejected because of a lock.
pub(super) fn is_refused(page: &mut Page, action: impl Into<Command>) -> bool {
    let (before, told) = (snapshot(page), page.player.notices.list().last().map_or(0, |notice| notice.id));
    let mut out = Vec::new();
    page.update(action, &mut out);
    frames(page, &mut out);
    let said = page.player.notices.list().last().filter(|notice| told < notice.id);
    let is_refused =
        said.is_some_and(|notice| notice.text.contains("not allow") || notice.text.contains("has locked"));
    assert!(
        !is_refused || snapshot(page) == before && out.is_empty(),
        "it is refused, and yet something is done"
    );
    is_refused
}

fn type_into_console(page: &mut Page, line: &str) -> StatementResult {
    let cursor = line.len();
    page.update(Command::Console(console::Command::Type(line.to_owned(), cursor)), &mut Vec::new());
    page.update(Command::Console(console::Command::CloseWords), &mut Vec::new());
    page.update(Command::Console(console::Command::Enter), &mut Vec::new());
    frames(page, &mut Vec::new());
    page.state::<console::State>().line.answers().next_back().expect("there is an answer").outcome.clone()
}

#[test]
fn a_locked_statement_is_rejected_except_from_the_host_page() {
    for (statement, ids) in STATEMENTS {
        let mut page = locked(ids);
        let before = snapshot(&page);
        let why = format!("{LOCKED}: “{}” is locked", ids[0]);
        assert_eq!(carry_out(&mut page, statement, false), Err(why.clone()), "{statement}: a message");
        let typed = type_into_console(&mut page, statement);
        assert_eq!(typed, StatementResult::Refused(why.clone()), "{statement}: typed");
        assert_eq!(snapshot(&page), before, "{statement}: nothing is done");
        assert_ne!(carry_out(&mut page, statement, true), Err(why.clone()), "{statement}: the author");

        let mut free = with_leader("all");
        assert_ne!(carry_out(&mut free, statement, false), Err(why), "{statement}: not locked");
    }
}

#[test]
fn one_allowed_control_is_enough_for_an_action() {
    for (statement, ids) in STATEMENTS.iter().filter(|(_, ids)| 1 < ids.len()) {
        for kept in *ids {
            let others: Vec<&str> = ids.iter().copied().filter(|id| id != kept).collect();
            let mut page = locked(&others);
            let is_locked = carry_out(&mut page, statement, false).is_err_and(|why| why.contains(LOCKED));
            assert!(!is_locked, "{statement}: {kept}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_locked_action_is_rejected_in_links_files_reloads_and_scenarios() {
    for (statement, ids) in STATEMENTS {
        let text = format!("title Mine\nservers 3\nseed 8\nstart\n{statement}\nsay Done.\n");
        let mut page = locked(ids);
        let file = |text: &str| Command::Files(files::Command::OpenFile(Ok(text.to_owned())));
        assert!(is_refused(&mut page, file(&text)), "{statement}: a file");
        assert!(
            is_refused(&mut page, Command::Lesson(lesson::Command::OpenText(text.clone()))),
            "{statement}: a message"
        );
        page.update(Command::Scenarios(scenarios::Command::Type(text.clone())), &mut Vec::new());
        assert!(
            is_refused(&mut page, Command::Scenarios(scenarios::Command::Run)),
            "{statement}: the text of the panel"
        );

        // Opening a saved session that contains the locked action must be rejected too. This check is skipped if the action isn't possible
        // in this cluster.
        let mut free = with_leader("all");
        carry_out(&mut free, "wait 40ms", true).expect("time goes on");
        let before = free.player.world().events();
        let result = carry_out(&mut free, statement, true);
        let is_deed = !statement.starts_with("wait")
            && !statement.starts_with("at ")
            && !statement.starts_with("until");
        if !is_deed || result.is_err() || free.player.world().events() == before {
            continue;
        }
        let session = snapshot(&free);
        for source in [SessionSource::Link, SessionSource::File, SessionSource::Reload] {
            let open = |source| match source {
                SessionSource::File => Command::from(files::Command::OpenFile(Ok(session.clone()))),
                source => sessions::Command::OpenText(source, Ok(session.clone())).into(),
            };
            assert!(is_refused(&mut locked(ids), open(source)), "{statement}: {source:?}");
            assert!(
                !is_refused(&mut with_leader("all"), open(source)),
                "{statement}: {source:?}, not locked"
            );
        }
        for source in [SessionSource::HostPage, SessionSource::Return] {
            let own = Command::Sessions(sessions::Command::OpenText(source, Ok(session.clone())));
            assert!(!is_refused(&mut locked(ids), own), "{statement}: {source:?}");
        }
    }
}

/// A command for each control that can be locked.
pub(super) fn one_of_each() -> Vec<(&'static str, Command)> {
    let (s1, moment) = (ServerId::new(1), Moment { events: 0, at: Time::ZERO });
    let (name, bytes) = ("a.raft".to_owned(), b"servers 3\n".to_vec());
    let (option, any) = (Setting::PreVote(true), MessagePattern { from: None, to: None, kind: None });
    // For a command that takes a value, such as a server, client, branch or line, one example stands for all values.
    let more: Vec<Command> = vec![
        time::Command::SetSpeed(Speed::default()).into(),
        time::Command::Scrub(Time::ZERO).into(),
        branches::Command::GoTo(BranchId(0), None).into(),
        compare::Command::Compare(BranchId(0)).into(),
        branches::Command::Delete(BranchId(0)).into(),
        cluster::Command::Resize(3).into(),
        cluster::Command::AddVoter(s1).into(),
        cluster::Command::AddLearner(s1).into(),
        cluster::Command::Promote(s1).into(),
        cluster::Command::Demote(s1).into(),
        cluster::Command::Remove(s1).into(),
        cluster::Command::HandOver(s1).into(),
        members::Command::ChooseVoter(s1).into(),
        cluster::Command::GiveUp(ClientId(0)).into(),
        cluster::Command::EndRule(any).into(),
        world::Command::ChooseLinks(LinkSelection::All).into(),
        world::Command::Switch(option).into(),
        world::Command::StartWith(option).into(),
        world::Command::Set(WorldSetting::Of(SettingKind::HeartbeatInterval), None).into(),
        crate::features::tries::Command::Show(experiment::Feat::Commit).into(),
        evidence::Command::Broken(0).into(),
        evidence::Command::Witness(moment).into(),
        evidence::Command::GoToBreak(moment).into(),
        evidence::Command::ShowFlaw(Flaw::VoteTwice).into(),
        evidence::Command::Switch(Flaw::VoteTwice, true).into(),
        lesson::Command::Open("").into(),
        scenarios::Command::ToLine(1).into(),
        catch::Command::Open(Flaw::VoteTwice).into(),
        catch::Command::KeepSecret(true).into(),
        scenarios::Command::ToError(0).into(),
        experiments::Command::OpenTrial(0, 0, 0).into(),
        files::Command::OpenChunk(FileChunk { name, size: 10, from: 0, bytes }).into(),
    ];
    let plain = all().into_iter().flat_map(|group| group.commands).filter_map(|(command, _)| command);
    let all: Vec<Command> = plain.chain(more).collect();
    let find = |control: &Control| {
        let command = all.iter().find(|command| command.id() == control.id);
        (control.id, command.unwrap_or_else(|| panic!("{} is not tested", control.id)).clone())
    };
    groups().into_iter().flat_map(|(_, controls)| controls).map(find).collect()
}

#[test]
fn a_locked_control_has_no_button_no_key_and_no_effect() {
    for (id, command) in one_of_each() {
        let equivalents = EQUIVALENTS.iter().find(|equivalents| equivalents.contains(&id));
        let mut page = locked(equivalents.map_or(&[id][..], |equivalents| equivalents));
        assert_eq!(page.availability(&command), Availability::Hidden, "{id}");
        for key in command.control().keys {
            assert_ne!(page.key(key), Some(command.clone()), "{id}: {key}");
        }
        assert!(is_refused(&mut page, &command), "{id}");
        assert!(!is_refused(&mut with_leader("all"), command), "{id}, not locked");
    }
}

#[test]
fn with_everything_locked_the_visitor_can_still_look_and_close() {
    let mut page = with_leader("none");
    for (id, command) in one_of_each() {
        assert!(is_refused(&mut page, command), "{id}");
    }
    let time = raft::Time::from_micros(1);
    let speed = player::Speed::default();
    for action in [
        Command::Time(time::Command::Scrub(time)),
        Command::Time(time::Command::SetSpeed(speed)),
        Command::Time(time::Command::GoTo(page.player.run.moment())),
        Command::Time(time::Command::Seek(player::Place::End)),
        Command::World(world::Command::Set(WorldSetting::Of(SettingKind::HeartbeatInterval), None)),
        Command::Cluster(cluster::Command::Start(7)),
        Command::Files(files::Command::OpenFile(Ok("servers 3\n".to_owned()))),
    ] {
        assert!(is_refused(&mut page, action.clone()), "{action:?}");
    }
    for key in ["c", "t", " ", "ArrowRight", "Home", "z", "Ctrl+z", ":", "s", "1"] {
        assert_eq!(page.key(key), None, "{key}");
    }
    assert!(!is_refused(&mut page, Command::Look(look::Command::Close)), "closing stays possible");
}

#[test]
fn the_help_does_not_list_locked_controls() {
    let tells = |controls, words: &str| {
        let page = with_leader(controls);
        shortcuts(&page.screen.allowed)
            .into_iter()
            .flat_map(|(_, lines)| lines)
            .any(|line| line.text.contains(words))
    };
    assert!(tells("all", "Crash or restart"));
    assert!(!tells("-crash", "Crash") && tells("-crash", "Restart") && tells("-crash", "Pause"));
    let page = with_leader("none");
    let left = shortcuts(&page.screen.allowed).into_iter().flat_map(|(_, lines)| lines);
    assert_eq!(left.map(|line| line.text).collect::<Vec<_>>(), ["Close, cancel, or leave a text field"]);
}

#[test]
fn a_lesson_in_other_words_may_still_use_locked_controls_but_not_one_with_other_actions() {
    let text = lessons::Lesson::named("election-leader-crash").unwrap().text();
    let refuses = |text: String| is_refused(&mut with_leader("-crash"), lesson::Command::OpenText(text));
    assert!(!refuses(text.replace("\nsay ", "\nsay Look: ").replace("\nask ", "\nask Think: ")));
    assert!(refuses(format!("{text}crash all\n")));
}

#[test]
fn lessons_and_the_host_page_may_use_locked_controls() {
    let mut page = with_leader("-crash");
    page.update(Command::Lesson(lesson::Command::Open("election-leader-crash")), &mut Vec::new());
    assert_eq!(page.player.lesson(), Some("election-leader-crash"));
    page.update(Command::Time(time::Command::Play), &mut Vec::new());
    for _ in 0..10_000 {
        if page.player.is_over() {
            break;
        }
        let next = page.next_without_answer();
        page.update(next, &mut Vec::new());
        frames(&mut page, &mut Vec::new());
        page.update(Command::Time(time::Command::Pass(100_000)), &mut Vec::new());
    }
    assert!(page.player.is_over() && page.player.run.failures().is_empty());
    // A saved session of a lesson can be opened even if the lesson performs actions that are locked for the visitor.
    let session = snapshot(&page);
    let open = Command::Sessions(sessions::Command::OpenText(SessionSource::Link, Ok(session)));
    assert!(!is_refused(&mut with_leader("-crash"), open));
}

#[test]
#[ignore = "slow"]
fn a_scenario_of_the_visitor_cannot_set_up_what_is_locked() {
    for (line, id) in [
        ("flaw vote-twice", "flaw"),
        ("option pre-vote on", "option"),
        ("option S2 pre-vote on", "option"),
        ("option heartbeat-interval 40ms", "option"),
        ("latency 1ms..2ms", "dial"),
        ("disk 1ms", "dial"),
        ("option compact-after 7", "dial"),
        ("option client-attempts 7", "dial"),
    ] {
        let text = format!("servers 3\n{line}\nstart\nsay Done.\n");
        let open = |text: &str| Command::Files(files::Command::OpenFile(Ok(text.to_owned())));
        assert!(is_refused(&mut locked(&[id]), open(&text)), "{line}");
        assert!(!is_refused(&mut with_leader("all"), open(&text)), "{line}, not locked");
        assert!(!is_refused(&mut locked(&[id]), open("servers 3\nseed 4\nsay Done.\n")), "{id}");
    }
}

#[test]
fn every_control_that_changes_the_world_has_a_tested_statement() {
    // The scenario language has no statement for these controls, because they act on the selected server or message, start another
    // run, or apply a preset.
    const WITHOUT: [&str; 18] = [
        "choose",
        "turn-forth",
        "turn-back",
        "again",
        "new-seed",
        "servers",
        "choose-voter",
        "calm",
        "jittery",
        "lossy",
        "chaos",
        "choose-links",
        "start-with",
        "complete",
        "like-etcd",
        "like-hashicorp",
        "next-message",
        "previous-message",
    ];
    let tried: Vec<&str> = STATEMENTS.iter().flat_map(|(_, ids)| *ids).copied().collect();
    for (group, controls) in groups() {
        if !["server", "message", "stage", "cluster", "world"].contains(&group) {
            continue;
        }
        for id in controls.iter().map(|control| control.id) {
            assert!(
                tried.contains(&id) || WITHOUT.contains(&id),
                "add “{id}” to STATEMENTS, with a statement that does the same"
            );
        }
    }
}

#[test]
fn where_a_crash_is_locked_its_key_does_not_advise_one() {
    let key = |page: &Page| page.key("c");
    assert!(matches!(key(&with_leader("all")), Some(Command::Server(_))));
    assert_eq!(key(&locked(&["crash"])), None);
}

/// Values for the `controls` setting. Each value allows the four main buttons of free play, but locks extra actions that those buttons
/// perform internally, such as dropping or delivering a message.
const ONLY_TAPS: [&str; 4] =
    ["-crash-synced", "-drop", "-deliver", "send+read+crash+restart+time-out+play+pause+undo"];

/// Returns a page in free play after 40 random button presses, many of them made while playback is paused.
fn after_taps(controls: &str, seed: u64) -> Page {
    let mut page = visit(&format!("at=playground/&seed={seed}&controls={controls}"));
    let mut dice = raft::Dice::new(seed);
    for _ in 0..40 {
        let any = ServerId::new(1 + dice.below(5) as u8);
        let command: Command = match dice.below(10) {
            0..3 => stage::Command::Send.into(),
            3 => stage::Command::Read.into(),
            4 | 5 => server::Command::CrashOne(page.player.world().leader().unwrap_or(any)).into(),
            6 => server::Command::RestartOne(any).into(),
            7 => time::Command::Undo.into(),
            _ => {
                update(&mut page, time::Command::Play);
                (0..dice.below(60)).for_each(|_| _ = update(&mut page, time::Command::Pass(200_000)));
                time::Command::Pause.into()
            }
        };
        update(&mut page, command);
        frames(&mut page, &mut Vec::new());
    }
    page
}

fn reload(session: &str) -> Command {
    sessions::Command::OpenText(SessionSource::Reload, Ok(session.to_owned())).into()
}

#[test]
#[ignore = "slow"]
fn other_locks_do_not_change_what_crash_and_send_do_and_the_session_reopens_under_them() {
    let mut sessions = String::new();
    for seed in 1..=6 {
        let unlocked = after_taps("all", seed);
        for controls in ONLY_TAPS {
            let session = snapshot(&after_taps(controls, seed));
            assert_eq!(session, snapshot(&unlocked), "{controls}, seed {seed}");
            let mut page = visit(&format!("controls={controls}"));
            assert!(!is_refused(&mut page, reload(&session)), "{controls}, seed {seed}");
            assert_eq!(page.player.world().digest(), unlocked.player.world().digest());
            sessions += &session;
        }
    }
    assert!([" synced\n", "\ndrop ", "\ndeliver ", "[branch 2"].iter().all(|part| sessions.contains(part)));
}

#[test]
fn a_locked_action_is_rejected_even_right_after_a_tap_that_records_actions_of_its_kind() {
    for (statement, id) in
        [("deliver S1->S2", "deliver"), ("drop S1->S2", "drop"), ("crash S2 synced", "crash-synced")]
    {
        let mut page = with_leader("all");
        carry_out(&mut page, "wait 40ms", true).expect("time goes on");
        update(&mut page, look::Command::Deselect);
        update(&mut page, stage::Command::Send);
        assert!(!is_refused(&mut locked(&[id]), reload(&snapshot(&page))), "{id}");
        carry_out(&mut page, statement, true).expect(statement);
        assert!(is_refused(&mut locked(&[id]), reload(&snapshot(&page))), "{statement}");
    }
}

#[test]
fn the_writes_of_the_start_page_do_not_keep_a_session_from_reopening_where_requests_are_locked() {
    let controls = "controls=crash+play";
    let mut page = visit(controls);
    page.welcome();
    while page.player.world().highest_commit().0 < 4 {
        if page.player.run.operations().count() == 2 && !page.player.has_changed_run() {
            let leader = page.player.world().leader().expect("it has just got the write");
            update(&mut page, server::Command::CrashOne(leader));
        }
        update(&mut page, time::Command::Pass(200_000));
    }
    assert!(snapshot(&page).contains("give-up"));
    assert!(!is_refused(&mut visit(controls), reload(&snapshot(&page))));
    carry_out(&mut page, "request set x 7", true).expect("the host page may do that");
    assert!(is_refused(&mut visit(controls), reload(&snapshot(&page))));
}
