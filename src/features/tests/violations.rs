use check::Property;
use experiment::Landmark;
use player::{Highlight, NO_FLAW, broken, broken_later, moment_of};
use scenario::Scenario;

use super::*;
use crate::features::shared::classes::Extent;
use crate::features::shared::options::Options;
use crate::features::time;
use crate::layout::{Drawings, layout};

fn press(page: &mut Page, key: &str) {
    let action = page.key(key).expect(key);
    page.update(action, &mut Vec::new());
    while page.player.is_under_way() {
        page.update(Command::Time(time::Command::Pass(16_000)), &mut Vec::new());
    }
}

/// A page that has played `forgotten-vote.raft` to its end. In that scenario, a server forgets its vote, which leads to two leaders.
pub(super) fn two_leaders() -> Page {
    let scenario =
        Scenario::parse(include_str!("../../../scenarios/regressions/forgotten-vote.raft")).unwrap();
    let mut page = Page::new(&Options::default(), 1, Vec::new());
    page.change(|player| player.begin(Experiment::new(scenario).unwrap()));
    while !page.player.is_over() {
        page.update(Command::Time(time::Command::NextEvent), &mut Vec::new());
    }
    page
}

#[test]
fn the_badge_gives_no_all_clear_for_a_run_that_is_only_partly_checked() {
    let badge = |lines: &str| {
        let text = format!("servers 3\nelect S1\nrequest set x 1\nuntil all value x 1\n{lines}");
        let mut page = Page::new(&Options::parse("panels=all").0, 1, Vec::new());
        page.change(|player| player.begin(Experiment::new(Scenario::parse(&text).unwrap()).unwrap()));
        while !page.player.is_over() {
            page.update(Command::Time(time::Command::NextEvent), &mut Vec::new());
        }
        let on = Callback::noop();
        texts(layout(&page, &Drawings::new(&page, Extent::Whole, &on), &on)).join("|")
    };
    assert!(badge("").starts_with("✓ Safe|"));
    for (lines, why, property) in [
        (
            "request C2 S1 add x 1\nduplicate C2->S1\nwait 50ms",
            "answers about x are no longer checked",
            "Linearizability",
        ),
        ("crash S2\nwipe S2", "removed from S2's disk", "Monotonicity"),
        ("state S2 term 1", "not compared with earlier ones", "Election Safety"),
    ] {
        let shown = badge(lines);
        assert!(shown.starts_with("? Partly checked|") && shown.contains(why), "{shown}");
        assert!(!shown.contains("✓ Safe") && !shown.contains(&format!("✓ {property}")), "{shown}");
    }
}

fn names(page: &Page) -> Vec<Property> {
    let violations = page.player.run.judges().violations();
    broken(violations).into_iter().map(|(index, _)| violations[index].property).collect()
}

#[test]
fn the_latest_violation_is_explained_with_numbers_on_the_stage() {
    let mut page = two_leaders();
    assert_eq!(names(&page).last(), Some(&Property::ElectionSafety));
    press(&mut page, "X");
    let found = page.player.inspection.spotlight.evidence().expect("it is shown");
    assert_eq!(found.verdict.property, Property::ElectionSafety);
    assert_eq!(page.player.run.moment(), moment_of(&found.verdict));
    assert_eq!(page.player.inspection.spotlight.highlight().numbers_of(raft::ServerId::new(3)), "1 3 4");
    let first = found.witnesses[0].moment;
    page.update(Command::Time(time::Command::GoTo(first)), &mut Vec::new());
    assert!(
        page.player.run.moment() == first && page.player.inspection.spotlight.evidence().is_some(),
        "it stays"
    );
    press(&mut page, "Escape");
    assert!(
        page.player.inspection.spotlight.evidence().is_none()
            && *page.player.inspection.spotlight.highlight() == Highlight::default()
    );
}

#[test]
fn later_violations_on_this_branch_are_known() {
    let mut page = two_leaders();
    let all = names(&page);
    page.update(Command::Time(time::Command::Beginning), &mut Vec::new());
    let later: Vec<Property> = broken_later(&page.player.run).iter().map(|(property, _)| *property).collect();
    assert_eq!((names(&page), later), (Vec::new(), all.clone()));
    press(&mut page, "X");
    assert_eq!(names(&page), all[..1], "the first that will be broken is looked into");
    assert!(page.player.inspection.spotlight.evidence().is_some());
}

#[test]
fn the_replay_without_the_flaw_breaks_nothing_and_can_be_undone() {
    let mut page = two_leaders();
    let (with, at) = (page.player.run.branch().id(), page.player.run.moment());
    press(&mut page, "X");
    press(&mut page, "Y");
    assert_ne!(page.player.run.branch().id(), with);
    assert_eq!(page.player.branch_name(page.player.run.branch().id()), "without vote-twice");
    assert!(names(&page).is_empty() && broken_later(&page.player.run).is_empty());
    assert!(page.player.inspection.spotlight.evidence().is_none(), "it is not proved here");
    let told = &page.player.notices.list().last().expect("it is told what came of it").text;
    assert!(told.starts_with("Without vote-twice, no guarantee is broken."), "{told}");
    press(&mut page, "Ctrl+z");
    assert_eq!(page.player.run.branch().id(), with);
    assert!(page.player.run.moment() <= at && page.player.run.has_flaws());
}

#[test]
fn without_a_flaw_there_is_nothing_to_explain_or_replay() {
    let mut page = Page::new(&Options::default(), 1, Vec::new());
    page.update(Command::Time(time::Command::To(time::Step::Next(Landmark::Election))), &mut Vec::new());
    for (key, why) in [("X", "No violation was found on this branch"), ("Y", NO_FLAW)] {
        press(&mut page, key);
        assert_eq!(page.player.notices.list().last().map(|notice| &*notice.text), Some(why));
    }
}
