//! Tests that the headline follows a log repair step by step.

use super::played_by_hand;
use crate::account::words::Voice;

/// S2 has stored one entry of four, and is down when S5 takes over.
const BEHIND: &str = "elect S1; request C1 S1 set x 1; until all log 1; wait 10ms; crash S2; request C1 S1 set x 2; until C1 answered; \
    request C1 S1 set x 3; until C1 answered; request C1 S1 set x 4; wait 300ms";

/// The headlines that mention `server`, in their order, from the last action on.
fn headlines(statements: &str, server: &str) -> Vec<String> {
    let mut all: Vec<String> = Vec::new();
    let mut last_action = None;
    played_by_hand(&statements.replace("; ", "\n"), &mut |player| {
        if std::mem::replace(&mut last_action, player.last_action()) != last_action {
            all.clear();
        }
        let headline = player.narration(Voice::Visitor).headline;
        if headline.contains(server) && !headline.contains("catching up") && all.last() != Some(&headline) {
            all.push(headline);
        }
    });
    all
}

#[test]
fn the_headline_names_each_refusal_and_the_match() {
    assert_eq!(
        headlines(&format!("{BEHIND}; elect S5; wait 100ms; restart S2; until S2 log 4"), "S2"),
        [
            "S2 has no entry 4.",
            "S2 has no entry 4, so S5 tries entry 3.",
            "S2 has no entry 3.",
            "S2 has no entry 3, so S5 tries entry 2.",
            "S2 has no entry 2.",
            "S2 has no entry 2, so S5 tries entry 1.",
            "Entry 1 matches, so S2 stores entries 2–4.",
        ]
    );
}

#[test]
fn with_fast_backtracking_the_leader_skips_to_the_end_of_the_followers_log() {
    assert_eq!(
        headlines(
            &format!("option backtracking on; {BEHIND}; elect S5; wait 100ms; restart S2; until S2 log 4"),
            "S2"
        ),
        [
            "S2 has no entry 4.",
            "S2 has no entry 4, so S5 skips to entry 1.",
            "Entry 1 matches, so S2 stores entries 2–4."
        ]
    );
}

#[test]
fn a_leader_that_has_compacted_the_entries_sends_its_snapshot() {
    assert_eq!(
        headlines(
            &format!("{BEHIND}; compact S5; elect S5; wait 100ms; restart S2; until S2 commit 4"),
            "S2"
        ),
        [
            "S2 has no entry 4.",
            "S2 has no entry 4, so S5 sends a snapshot.",
            "S2 has S5's snapshot up to entry 4."
        ]
    );
}

#[test]
fn a_repair_right_after_an_election_is_followed_too() {
    let all = headlines(&format!("{BEHIND}; crash S1; restart S2; elect S5; until S2 log 4"), "S2");
    assert_eq!(all[0], "S2 has no entry 4.");
    assert_eq!(all.last().unwrap(), "Entry 1 matches, so S2 stores entries 2–4.");
}

#[test]
fn the_old_one_of_two_leaders_repairs_the_logs_on_its_side() {
    let statements = format!(
        "{BEHIND}; elect S5; wait 100ms; partition S2 S5 | S1 S3 S4; elect S1; restart S2; until S2 log 4"
    );
    let all = headlines(&statements, "S2");
    assert!(all.contains(&"S2 has no entry 3, so S5 tries entry 2.".to_owned()), "{all:?}");
    assert_eq!(all.last().unwrap(), "Entry 1 matches, so S2 stores entries 2–4.");
}

#[test]
fn an_entry_of_another_term_differs_and_a_log_may_share_nothing() {
    let statements =
        "state S1 term 1 log 1; state S2 S3 S4 S5 term 2 log 2; elect S3; until S1 said deleted-conflict";
    assert_eq!(
        headlines(statements, "S1"),
        [
            "S1's entry 1 differs.",
            "S1's entry 1 differs, so S3 sends its whole log.",
            "S1 shares no entry with S3, so it gets them all."
        ]
    );
}
