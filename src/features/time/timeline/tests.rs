use raft::{ServerId, Term};
use sim::BranchId;

use super::*;
use crate::features::shared::options::Options;
use crate::features::time::timeline::rows::{MarkCategory, MarkView};
use crate::features::{Command, Page, branches, time};
use crate::text::letter;

/// Opens a page and plays it for `ms` milliseconds. The query must set the playback speed to 1.
fn ran(query: &str, ms: u64) -> Page {
    let (options, notices) = Options::parse(query);
    let mut page = Page::new(&options, options.seed.unwrap_or(1), notices);
    play(&mut page, ms);
    page
}

fn update(page: &mut Page, action: Command) {
    page.update(action, &mut Vec::new());
}

fn play(page: &mut Page, ms: u64) {
    update(page, Command::Time(time::Command::Play));
    for _ in 0..ms / 100 {
        update(page, Command::Time(time::Command::Pass(100_000)));
    }
    update(page, Command::Time(time::Command::Pause));
}

fn scrub(page: &mut Page, ms: u64) {
    update(page, Command::Time(time::Command::Scrub(at(ms))));
    while page.player.is_under_way() {
        update(page, Command::Time(time::Command::Pass(0)));
    }
}

fn crash(page: &mut Page, server: u8) {
    let crash = sim::Action::Server(ServerId::new(server), sim::ServerAction::Crash);
    page.act(crash);
}

fn at(ms: u64) -> Time {
    Time::from_micros(1_000 * ms)
}

fn timeline(page: &Page) -> TimelineView {
    TimelineView::of_all_branches(&page.player)
}

const QUERY: &str = "seed=7&speed=1&load=250";

#[test]
fn bands_show_leaders_and_the_gaps_between_them() {
    let mut page = ran(QUERY, 2_000);
    let old = page.player.world().leader().unwrap();
    let crashed = page.player.world().now();
    crash(&mut page, old.number());
    play(&mut page, 2_000);
    let new = page.player.world().leader().unwrap();
    let timeline = timeline(&page);
    let [first, .., last] = &timeline.rows[0].bands[..] else { panic!("two leaders make two bands") };
    assert_eq!((first.leader, first.term, first.until), (old, Term(1), Some(crashed)));
    assert_eq!((last.leader, last.until), (new, None));
    let near = raft::Duration::from_millis(1);
    assert_eq!(timeline.describe(at(1_900), near), format!("1.900 s · term 1 · {old} leads"));
    assert_eq!(
        timeline.describe(crashed, near),
        format!("{} s · no leader · you: Crash {old}", text::seconds(crashed))
    );
}

#[test]
fn marks_that_would_overlap_are_merged_with_a_number() {
    let mut page = ran(QUERY, 1_000);
    for server in [2, 3] {
        crash(&mut page, server);
    }
    play(&mut page, 2_000);
    crash(&mut page, 4);
    let timeline = timeline(&page);
    let row = &timeline.rows[0];
    let actions = |width| {
        let marks = row
            .merged(timeline.scale, width)
            .into_iter()
            .filter(|mark| mark.category == MarkCategory::Action);
        marks.map(|mark| (mark.count, mark.describe())).collect::<Vec<_>>()
    };
    let one = |count: u32, description: &str| (count, description.to_owned());
    assert_eq!(actions(1_000), [one(2, "2 manual actions"), one(1, "you: Crash S4")]);
    assert_eq!(actions(3), [one(3, "3 manual actions")]);
    for width in [10, 300, 1_000, 10_000] {
        let count = |marks: &[MarkView]| marks.iter().map(|mark| mark.count).sum::<u32>();
        assert_eq!(count(&row.merged(timeline.scale, width)), count(&row.marks), "{width}");
    }
    assert!(
        row.merged(timeline.scale, 10_000).is_sorted_by_key(|mark| mark.category),
        "what matters comes last"
    );
    assert!(timeline.summary.ends_with("3 manual actions"), "{}", timeline.summary);
    assert_eq!(timeline.named.len(), 3);
    assert!(timeline.named[2].ends_with(" s: you: Crash S4"), "{:?}", timeline.named);
}

#[test]
fn a_branch_starts_at_its_first_difference_and_is_connected() {
    let mut page = ran(QUERY, 4_000);
    scrub(&mut page, 2_000);
    crash(&mut page, 1);
    play(&mut page, 2_000);
    scrub(&mut page, 3_000);
    crash(&mut page, 2);
    // There are three branches: B splits off from A, and C splits off from B.
    let lanes = |page: &Page| {
        let rows = timeline(page).rows;
        rows.iter().map(|row| (text::letter(row.branch), row.from, row.rise)).collect::<Vec<_>>()
    };
    let lane = |name: &str, from, rise| (name.to_owned(), at(from), rise);
    let begin = timeline(&page).rows[0].from;
    let shown = |name: &str| (name.to_owned(), begin, 0);
    assert_eq!(lanes(&page), [shown("C"), lane("A", 2_000, 1), lane("B", 3_000, 2)]);
    let ids: Vec<BranchId> = page.player.run.history().branches().iter().map(sim::Branch::id).collect();
    update(&mut page, Command::Branches(branches::Command::GoTo(ids[0], None)));
    assert_eq!(lanes(&page), [shown("A"), lane("B", 2_000, 1), lane("C", 3_000, 1)]);
    let names: Vec<String> = timeline(&page).rows.into_iter().map(|row| row.name).collect();
    assert_eq!(names, ["the first run", "Crash S1 instead", "Crash S2 instead"]);
    // History that several branches share is drawn only once.
    let rows = timeline(&page).rows;
    for row in &rows[1..] {
        assert!(row.marks.iter().all(|mark| row.from <= mark.until), "{row:?}");
        assert!(row.bands.iter().all(|band| row.from <= band.from), "{row:?}");
    }
}

#[test]
fn during_playback_the_timeline_rarely_changes() {
    let mut page = ran("seed=7&speed=1", 3_000);
    let mut changes = 0;
    let mut before = timeline(&page);
    for _ in 0..60 {
        play(&mut page, 100);
        let now = timeline(&page);
        changes += u32::from(now != before);
        before = now;
    }
    assert!(0 < changes && changes < 30, "{changes} in 60 tenths of a second without a request");
}

#[test]
fn every_time_has_a_position_and_every_position_a_time() {
    for until_ms in [0, 1, 700, 16_000, 3_600_000] {
        let scale = scale::Scale::new(at(100), at(100 + until_ms), &[]);
        assert!(scale.percent(at(100 + until_ms)) <= 97.1, "there is room ahead of {until_ms} ms");
        for ms in [0, until_ms / 3, until_ms] {
            let percent = scale.percent(at(100 + ms));
            let back = scale.time(percent / 100.0);
            assert!(back.since(at(100 + ms)).as_micros().max(at(100 + ms).since(back).as_micros()) <= 1);
        }
        assert_eq!(scale.time(-1.0), at(100));
    }
}

#[test]
fn branches_have_letters() {
    let letters = [1, 2, 26, 27, 52, 53].map(|id| letter(BranchId(id)));
    assert_eq!(letters, ["A", "B", "Z", "AA", "AZ", "BA"]);
}

#[test]
fn the_timeline_is_described_for_screen_readers() {
    let mut page = ran(QUERY, 3_000);
    let leader = page.player.world().leader().unwrap();
    scrub(&mut page, 1_500);
    let end = text::seconds(page.player.run.end().at);
    assert_eq!(description(&page.player), format!("1.500 of {end} s, term 1, {leader} leads"));
    assert!(timeline(&page).summary.starts_with("1 term, "), "{}", timeline(&page).summary);
}

#[test]
fn each_election_is_a_span_that_is_named_if_there_is_room_and_stays_in_the_past() {
    let mut page = ran("seed=7&speed=1&load=0", 1_000);
    let old = page.player.world().leader().unwrap();
    crash(&mut page, old.number());
    play(&mut page, 1_000);
    let new = page.player.world().leader().unwrap();
    page.player.go_to_moment(page.player.beginning());
    let timeline = TimelineView::new(&page.player, &[]);
    let arranged = |width| spans::arrange(&timeline.spans, timeline.scale, timeline.rows[0].end, width);
    let names = |width| {
        arranged(width)
            .into_iter()
            .filter(|(.., has_name)| *has_name)
            .map(|(span, ..)| span.name.clone())
            .collect::<std::collections::BTreeSet<_>>()
    };
    assert_eq!(names(4_000), [format!("{old} won"), format!("{new} won")].into());
    assert!(names(100).is_empty());
    assert!(
        arranged(100).iter().all(|(_, [from, until], _)| until - from > 15.9),
        "each is at least 16 pixels wide"
    );
}

#[test]
fn long_calm_leaves_room_for_what_the_visitor_did() {
    let at = |millis: u64| Time::from_micros(1_000 * millis);
    let scale = scale::Scale::new(at(0), at(90_000), &[200, 700, 30_000, 30_500].map(at));
    for [from, until] in [[200, 700], [30_000, 30_500]] {
        assert!(12.0 < scale.percent(at(until)) - scale.percent(at(from)));
    }
    for time in [100, 700, 9_000, 30_200, 80_000].map(at) {
        assert!(
            scale.time(scale.percent(time) / 100.0).as_micros().abs_diff(time.as_micros()) < 1_000,
            "{time:?}"
        );
    }
}
