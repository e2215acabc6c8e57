use player::{Pin, Place};

use super::*;
use crate::features::shared::options::Options;
use crate::features::tests::update;
use crate::features::{look, time};

const FRAME: Command = Command::Time(time::Command::Pass(16_667));
const S1: ServerId = ServerId::new(1);
const TEXT: &str = "title Seven lines\nservers 3\n\nelect S1\nsay Here\ncrash S1\nwait 5s\n\nsay There\n";

fn arrive(page: &mut Page) {
    while page.player.seek_percent().is_some() {
        assert!(page.player.is_moving(), "frames are asked for");
        update(page, FRAME);
    }
}

fn open(query: &str, text: Option<&str>) -> Page {
    let (mut options, notices) = Options::parse(query);
    assert_eq!(notices, [""; 0], "{query}");
    options.text = text.map(str::to_owned);
    let mut page = Page::new(&options, options.seed.unwrap_or(1), Vec::new());
    arrive(&mut page);
    page
}

fn notices(page: &Page) -> Vec<&str> {
    page.player.notices.list().iter().map(|notice| &*notice.text).collect()
}

#[test]
fn a_run_can_start_paused_at_a_time() {
    let check = |query: &str, micros, plays| {
        let page = open(query, None);
        assert_eq!(
            (page.player.world().now().as_micros(), page.player.is_playing()),
            (micros, plays),
            "{query}"
        );
        assert_eq!(notices(&page), [""; 0], "{query}");
    };
    check("start=2.4s", 2_400_000, false);
    check("start=2400ms&autoplay=false", 2_400_000, false);
    check("start=2.4s&autoplay", 2_400_000, true);
    let begin = open("", None);
    check("start=start", begin.player.world().now().as_micros(), false);
    check("autoplay=false", begin.player.world().now().as_micros(), false);
    check("", begin.player.world().now().as_micros(), true);
    check("start=0s", begin.player.world().now().as_micros(), false);
    assert_eq!(
        open("seed=3&start=9s", None).player.world().digest(),
        open("seed=3&start=9s&autoplay", None).player.world().digest()
    );
}

#[test]
fn a_run_can_start_at_a_line_of_the_text() {
    let check = |line: u32, sentence: Option<usize>, is_running: bool| {
        let page = open(&format!("start=line+{line}"), Some(TEXT));
        assert_eq!(notices(&page), [""; 0], "line {line}");
        assert_eq!(page.player.sentence(), sentence, "line {line}");
        let s1 = page.player.world().host(S1).expect("it is there");
        assert_eq!((s1.server().is_some(), page.player.is_playing()), (is_running, false), "line {line}");
        page
    };
    check(1, None, true);
    assert_eq!(check(4, None, true).player.world().leader(), None, "it is yet to be elected");
    assert_eq!(check(5, Some(0), true).player.world().leader(), Some(S1));
    check(6, Some(0), true);
    assert_eq!(check(7, Some(0), false).player.world().leader(), None);
    let there = check(8, Some(1), false).player.world().now();
    assert_eq!(
        check(9, Some(1), false).player.world().now(),
        there,
        "what says nothing begins with the next"
    );
    assert!(Time::from_micros(5_000_000) < there);
}

#[test]
fn a_scenario_starts_in_auto_play_only_on_request() {
    let check = |query, plays| {
        let page = open(query, Some(TEXT));
        assert_eq!(
            (page.player.is_playing(), page.player.reading().is_auto_playing()),
            (plays, plays),
            "{query}"
        );
    };
    check("", false);
    check("autoplay=false", false);
    check("autoplay", true);
    check("autoplay&start=line+5", true);
}

#[test]
fn a_jump_gets_to_the_same_state_whatever_was_done_there_or_on_the_way() {
    let text = "servers 3\nelect S1\nwait 100ms\nexpect S1 leads\nsay There\n";
    let early = Place::At(Time::from_micros(60_000));
    for place in [early, Place::Line(5)] {
        let mut page = open("", Some(text));
        let go = |page: &mut Page, place| {
            page.change(|player| player.seek(place));
            arrive(page);
            page.player.world().digest()
        };
        let first = go(&mut page, place);
        for _ in 0..2 {
            go(&mut page, early);
            page.act(sim::Action::Server(S1, sim::ServerAction::Crash));
            assert_eq!((go(&mut page, place), notices(&page)), (first, Vec::new()), "{place:?}");
        }
    }
}

#[test]
fn a_missing_place_is_reported() {
    let check = |query: &str, text, expected: &[&str]| {
        let page = open(query, text);
        assert_eq!(notices(&page), expected, "{query}");
        assert!(!page.player.has_past() && !page.player.is_playing(), "{query}: one stays at the beginning");
    };
    check("start=line+3", None, &["no scenario is open, so there are no lines"]);
    check("start=line+10", Some(TEXT), &["the scenario has no statement at or after line 10"]);
    check(
        "start=line+3",
        Some("servers 3\nexpect S1 leads\nsay Never\n"),
        &[
            "the run never reaches line 3 of the scenario, because an earlier statement failed: expected S1 leads, but S1 is a follower in \
           term 0",
        ],
    );
}

#[test]
fn a_long_jump_takes_several_frames_and_can_be_canceled() {
    let (options, _) = Options::parse("load=100&start=100s");
    let mut page = Page::new(&options, 1, Vec::new());
    assert!(page.player.seek_percent().is_some_and(|percent| 0 < percent && percent < 100));
    update(&mut page, FRAME);
    let before = page.player.world().now();
    update(&mut page, Command::Look(look::Command::Close));
    assert!(page.player.seek_percent().is_none() && !page.player.is_moving());
    assert_eq!(page.player.world().now(), before);

    let mut page = Page::new(&options, 1, Vec::new());
    arrive(&mut page);
    assert_eq!(page.player.world().now(), Time::from_micros(100_000_000));
}

#[test]
fn a_pin_reports_differences() {
    let pin = Pin::of(open("seed=3&start=4s", None).player.world());
    let same = open(&format!("seed=3&start=4s&pin={pin}"), None);
    assert_eq!(notices(&same), [""; 0]);
    let other = open(&format!("seed=4&start=4s&pin={pin}"), None);
    let [notice] = &notices(&other)[..] else { panic!("one is told") };
    assert!(notice.starts_with(
        "This moment has changed since the page was written, because Raft Playground was updated: "
    ));
    let begin = Pin::of(open("seed=3", Some(TEXT)).player.world());
    assert_eq!(notices(&open(&format!("seed=3&pin={begin}"), Some(TEXT))), [""; 0], "at the beginning, too");
}

#[test]
fn a_script_can_go_to_a_place_from_anywhere() {
    let mut page = open("start=9s", Some(TEXT));
    for (place, expected) in [("line 5", Some(0)), ("end", Some(1)), ("start", None), ("20s", Some(1))] {
        let place = Place::parse(place).expect("it is one");
        update(&mut page, Command::Time(time::Command::Seek(place)));
        arrive(&mut page);
        assert_eq!((page.player.sentence(), page.player.is_playing()), (expected, false), "{place:?}");
    }
    assert_eq!(page.player.world().now(), Time::from_micros(20_000_000));
    assert_eq!(notices(&page), [""; 0]);
}
