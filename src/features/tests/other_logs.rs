use player::{FileChunk, mistakes};

use super::*;
use crate::features::shared::options::Options;
use crate::features::{look, sessions, time};

const RIGHT: &str = include_str!("../../../tests/trace/correct-1.jsonl");
const WRONG: &str = include_str!("../../../tests/trace/commit-earlier-term.jsonl");

fn update(page: &mut Page, action: impl Into<Command>) {
    page.update(action, &mut Vec::new());
}

/// Opens a file that is read in chunks of `bytes` bytes.
fn open(text: &str, bytes: usize) -> Page {
    let mut page = Page::new(&Options::default(), 1, Vec::new());
    for (index, part) in text.as_bytes().chunks(bytes).enumerate() {
        let (name, size, from) = ("test.log".to_owned(), text.len() as u64, (index * bytes) as u64);
        let part = FileChunk { name, size, from, bytes: part.to_vec() };
        update(&mut page, Command::Files(files::Command::OpenChunk(part)));
    }
    arrive(&mut page);
    page
}

fn arrive(page: &mut Page) {
    while page.player.is_under_way() || page.player.percent_opened().is_some() {
        update(page, Command::Time(time::Command::Pass(16_000)));
    }
}

fn notices(page: &Page) -> Vec<&str> {
    page.player.notices.list().iter().map(|notice| &*notice.text).collect()
}

#[test]
fn a_log_opens_at_its_first_wrong_decision() {
    for bytes in [WRONG.len(), 1_000] {
        let page = open(WRONG, bytes);
        assert_eq!(page.player.world().now().as_micros(), 584_000, "in parts of {bytes} bytes");
        assert!(page.player.world().is_replaying() && !page.player.is_playing());
        assert_eq!(page.player.scenario_title(), Some("test.log"));
    }
}

#[test]
fn a_log_without_a_mistake_opens_at_its_suspicious_decision() {
    let suspicious = include_str!("../../../tests/trace/by-hand/vote-lost-in-crash.jsonl");
    let log = format!("{{\"run\":\"right\"}}\n{RIGHT}{{\"run\":\"odd\"}}\n{suspicious}");
    let page = open(&log, log.len());
    assert_eq!(
        page.player.world().suspicions().iter().map(|one| one.events).collect::<Vec<_>>(),
        [page.player.world().events()]
    );
}

#[test]
fn a_correct_log_opens_at_its_beginning() {
    let page = open(RIGHT, RIGHT.len());
    assert!(page.player.world().is_replaying() && !page.player.has_past());
    assert!(mistakes(&page.player.run).next().is_none());
}

#[test]
fn of_several_runs_the_first_wrong_one_is_shown_and_others_can_be_chosen() {
    let log = format!("{{\"run\":\"right\"}}\n{RIGHT}ok\n{{\"run\":\"wrong\"}}\n{WRONG}");
    let mut page = open(&log, log.len());
    let shown = |page: &Page| {
        let (log, shown) = page.player.log().expect("a log is open");
        (log.runs[shown].0.name.clone(), log.file_of(shown).expect("it has one").skipped)
    };
    assert_eq!(shown(&page), (Some("wrong".to_owned()), 1));
    update(&mut page, Command::Traces(traces::Command::ShowRun(0)));
    arrive(&mut page);
    assert_eq!(shown(&page), (Some("right".to_owned()), 1));
}

/// A log in which this server's term rises with each event.
fn rising_terms(server: u8, events: u64) -> String {
    (1..=events)
        .map(|term| format!("{{\"server\":{server},\"time\":{term},\"currentTerm\":{term}}}\n"))
        .collect()
}

fn last_terms(page: &mut Page) -> Vec<u64> {
    page.player.run.seek(page.player.run.end());
    page.player.world().hosts().iter().map(|host| host.term().0).collect()
}

#[test]
#[ignore = "slow"]
fn a_long_run_of_a_log_is_chosen_over_several_frames() {
    let log = format!("{{\"run\":\"short\"}}\n{RIGHT}{{\"run\":\"long\"}}\n{}", rising_terms(1, 12_000));
    let mut page = open(&log, 200_000);
    update(&mut page, Command::Traces(traces::Command::ShowRun(0)));
    arrive(&mut page);
    update(&mut page, Command::Traces(traces::Command::ShowRun(1)));
    assert!(page.player.percent_opened().is_some_and(|percent| percent < 100));
    arrive(&mut page);
    assert_eq!(last_terms(&mut page), [12_000]);
}

#[test]
fn logs_that_are_dropped_together_are_parsed_over_several_frames_and_can_be_canceled() {
    let file = |server: u8| {
        let bytes = rising_terms(server, 20 + u64::from(server)).into_bytes();
        FileChunk { name: format!("{server}.log"), size: bytes.len() as u64, from: 0, bytes }
    };
    for frames in 0..4 {
        for is_canceled in [false, true] {
            let mut page = Page::new(&Options::default(), 1, Vec::new());
            with_pauses(1, || {
                update(&mut page, files::Command::OpenFiles(vec![file(1), file(2)]));
                (0..frames).for_each(|_| update(&mut page, time::Command::Pass(0)));
                assert!(page.is_busy(), "after {frames} frames");
                if is_canceled {
                    update(&mut page, files::Command::StopReading);
                }
                finish_work(&mut page);
            });
            arrive(&mut page);
            assert_eq!(page.player.world().is_replaying(), !is_canceled);
            assert!(is_canceled || last_terms(&mut page) == [21, 22]);
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_file_without_events_is_refused_and_the_run_stays() {
    let text = "{\"level\":\"info\"}\n".repeat(100_000);
    let page = open(&text, 500_000);
    assert!(!page.player.world().is_replaying());
    assert!(notices(&page)[0].starts_with("Can't open test.log: "), "{:?}", notices(&page));
}

#[test]
fn opening_a_log_can_be_canceled() {
    let mut page = Page::new(&Options::default(), 1, Vec::new());
    let part = |from: usize| {
        let (name, size, bytes) = ("test.log".to_owned(), 10_000_000, WRONG.as_bytes().to_vec());
        Command::Files(files::Command::OpenChunk(FileChunk { name, size, from: from as u64, bytes }))
    };
    update(&mut page, part(0));
    assert_eq!(page.player.percent_opened(), Some(0));
    update(&mut page, Command::Look(look::Command::Close));
    update(&mut page, part(WRONG.len()));
    assert_eq!(page.player.percent_opened(), None);
    assert!(!page.player.world().is_replaying());
}

#[test]
fn an_action_in_a_log_lets_raft_take_over_on_a_branch() {
    let mut page = open(WRONG, WRONG.len());
    page.act(sim::Action::Server(raft::ServerId::new(3), sim::ServerAction::Crash));
    assert!(!page.player.world().is_replaying());
    assert_eq!(page.player.run.history().branches().len(), 2);
}

#[test]
fn the_faults_of_a_log_can_be_tried_on_correct_raft() {
    let faults =
        "{\"time\":1,\"client\":2,\"number\":1,\"done\":\"set x 5\"}\n{\"time\":1,\"done\":\"crash S1\"}\n";
    let mut page = open(&format!("{WRONG}{faults}"), 10_000);
    let crash = page
        .player
        .run
        .feed()
        .latest(true)
        .filter_map(text::sentence)
        .find(|told| told.headline.contains("crashes"));
    assert!(crash.is_none_or(|told| !told.detail.contains("You")), "the visitor did nothing");
    update(&mut page, Command::EvidenceCard(evidence_card::Command::WithoutFlaws));
    arrive(&mut page);
    assert!(!page.player.world().is_replaying());
    assert_eq!(page.player.run.branch().name(), "correct Raft");
    assert_eq!(notices(&page), ["On correct Raft, no guarantee is broken."]);
}

#[test]
fn a_line_of_several_files_has_the_same_name_after_a_reload() {
    let file = |server: u8| {
        let own = WRONG.lines().filter(|line| line.contains(&format!("\"server\":{server},")));
        let bytes: Vec<u8> = own.flat_map(|line| [line, "\n"]).collect::<String>().into();
        FileChunk { name: format!("node {server}.log"), size: bytes.len() as u64, from: 0, bytes }
    };
    let mut page = Page::new(&Options::default(), 1, Vec::new());
    update(&mut page, files::Command::OpenFiles((1..=5).map(file).filter(|file| 0 < file.size).collect()));
    arrive(&mut page);
    let name = |page: &Page| {
        let line = mistakes(&page.player.run).next().expect("it has a mistake").line;
        page.player.sources_of_log().name_line(line)
    };
    let mut reloaded = Page::new(&Options::default(), 1, Vec::new());
    let session = page.session().expect("it is short");
    update(&mut reloaded, sessions::Command::OpenText(player::SessionSource::Reload, Ok(session)));
    arrive(&mut reloaded);
    assert!(name(&page).contains(" of node "), "{}", name(&page));
    assert_eq!(name(&reloaded), name(&page));
}
