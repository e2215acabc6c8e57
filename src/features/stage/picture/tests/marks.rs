//! Tests that a step without a `# focus` comment shows recent events, whatever language the step is written in. Also tests that annotations
//! take their counts and their ✓ or ✕ from the run.

use super::record::{drawn, rehearse};
use super::*;
use crate::features::logs;
use crate::prerender::render;

/// A one-line summary of the picture at each step of a scenario whose statements are separated by `;`.
fn pictures(statements: &str) -> Vec<String> {
    let mut pictures = Vec::new();
    rehearse(&statements.replace("; ", "\n"), |_, cx| pictures.push(drawn(cx)));
    pictures
}

fn last_picture(statements: &str) -> String {
    pictures(statements).pop().unwrap()
}

/// The pictures of a scenario in which S3 is down during a write, and therefore can't win the next election.
fn missed_write(
    [calm, down, copied, answered, back, question, refused, won, repaired]: [&str; 9],
) -> Vec<String> {
    pictures(&format!(
        "servers 3; seed 4; option no-op on; elect S1; until all commit 1; say {calm}; crash S3; say {down}; \
         request C1 S1 set x 5; until S2 log 2; say {copied}; until C1 answered; say {answered}; crash S1; restart S3; say {back}; \
         timeout S3; ask {question}; wait 45ms; decide S2 vote S3; say {refused}; timeout S2; until S2 leads; say {won}; \
         until S3 value x 5; say {repaired}"
    ))
}

#[test]
fn a_step_without_a_focus_shows_the_copy_answer_refusal_or_vote_since_the_previous_step_in_any_language() {
    let english = missed_write([
        "S1 is in charge.",
        "Now S3 goes down.",
        "The leader passes x = 5 on to S2.",
        "S2 acknowledges, and the client gets its answer.",
        "The leader dies as S3 comes back.",
        "S3's timer runs out. Will S2 vote for it?",
        "S2 refuses.",
        "S2 wins with the vote of S3.",
        "The new leader sends S3 what it missed.",
    ]);
    let german = missed_write([
        "S1 hat das Sagen.",
        "Jetzt fällt S3 aus.",
        "Der Leader gibt x = 5 an S2 weiter.",
        "S2 bestätigt, und der Client bekommt seine Antwort.",
        "Der Leader stirbt, als S3 zurückkommt.",
        "Der Timer von S3 läuft ab. Wird S2 für ihn stimmen?",
        "S2 lehnt ab.",
        "S2 gewinnt mit der Stimme von S3.",
        "Der neue Leader schickt S3, was er verpasst hat.",
    ]);
    assert_eq!(english, german);
    let expected: [&[&str]; 10] = [
        &[],
        &[],
        &["S1->S2 “Entry 2”"],
        &["S1->client 1 “✓ x = 5”", "S2->S1 “✓ Stored”", "S2 [2]"],
        &["S3 “Restarted”"],
        &["S3->S2 “Vote for me?”"],
        &["S2->S3 “✕ No”", "S3 (entry 1) is behind S2 (entry 2)"],
        &["S2->S3 “✕ No”"],
        &["S3->S2 “✓ Voted S2”"],
        &["S2->S3 “Entries 2–3”"],
    ];
    assert_eq!(english.len(), expected.len());
    for (picture, parts) in english.iter().zip(expected) {
        assert!(
            parts.iter().all(|part| picture.contains(part)) && parts.is_empty() == picture.is_empty(),
            "{picture}"
        );
    }
}

#[test]
fn a_leader_that_steps_down_comes_before_the_votes_for_its_successor() {
    let picture = last_picture("servers 3; elect S1; say One.; elect S2; until S1 is follower; say Two.");
    assert!(picture.starts_with("S1 “Stepped down”"), "{picture}");
}

const SPLIT: &str =
    "servers 5; elect S1; partition S1 S2 | S3 S4 S5; request C1 S1 set x 1; until S2 log 1; elect S3";

#[test]
fn a_group_gets_its_count_and_its_sign_from_the_run_whatever_the_author_has_written() {
    let cases = [
        ("has entry 1: ✓ {count} have it", "S1 and S2: 2 of 5 have it, which is no majority."),
        ("voted S3: ✕ {count} voted", "S3, S4 and S5: 3 of 5 voted, which is a majority."),
        ("side S2", "S1 and S2: 2 of 5."),
        ("voters S1: Members", "S1, S2, S3, S4 and S5: Members."),
    ];
    for (group, words) in cases {
        let picture = last_picture(&format!("{SPLIT}; say Look.; # focus group {group}"));
        assert!(picture.ends_with(words), "{picture}");
    }
}

#[test]
fn a_joint_configuration_needs_a_majority_of_each_list() {
    let joint = "servers 3; elect S1; request C1 S1 set x 1; until all commit 1; replace S1 S4 S5; crash S2 S3; until S4 S5 log 2";
    let words =
        |half| last_picture(&format!("{joint}; say Look.; # focus group has entry 2 {half}: ✓ {{count}}"));
    assert!(words("old").ends_with("S1, S2 and S3: 1 of 3, which is no majority."), "{}", words("old"));
    assert!(words("new").ends_with("S1, S4 and S5: 3 of 3, which is a majority."), "{}", words("new"));
    let both = "S1, S2 and S3: 1 of 3 old, which is no majority. S1, S4 and S5: 3 of 3 new, which is a majority. In both: S1.";
    assert!(words("").ends_with(both), "{}", words(""));
}

#[test]
fn counts_and_signs_wait_until_a_question_is_answered() {
    let asked = |focus| {
        pictures(&format!("{SPLIT}; ask How many?; # focus {focus}; decide how many servers log 1")).remove(0)
    };
    assert!(asked("group has entry 1: ✕ {count} have it").ends_with("S1 and S2: Have it."));
    assert!(asked("compare term S1 S3").ends_with("Compare S1 (term 1) with S3 (term 2)."));
}

#[test]
fn last_entries_are_compared_by_term_and_only_equal_terms_by_index() {
    let cases = [
        ("1 1 1", "1 2", "S1 (term 1) is behind S2 (term 2)."),
        ("1 2 2", "1 2", "S1 (entry 3) is ahead of S2 (entry 2)."),
        ("1 2", "1 2", "S1 (entry 2) is equal to S2 (entry 2)."),
    ];
    for (first, second, words) in cases {
        let logs = format!("servers 3; state S1 term 2 log {first}; state S2 term 2 log {second}");
        let picture = last_picture(&format!("{logs}; say Look.; # focus compare last S1 S2"));
        assert!(picture.ends_with(&words.replace('.', ": Last entry of each.")), "{picture}");
    }
}

#[test]
fn the_sign_of_a_comparison_fits_the_order_in_which_its_sides_are_drawn() {
    let text = "servers 3\nstate S1 term 2 log 1 1 1\nstate S3 term 2 log 1 2\nsay Look.\n# focus compare last S1 S3";
    rehearse(text, |_, cx| {
        let words = crate::features::tests::texts(logs::draw(cx, &Callback::noop())).join(" ");
        assert!(words.contains("S3 term 2 > S1 term 1"), "{words}");
    });
}

#[test]
fn a_ghost_row_has_a_tick_for_each_entry_that_its_server_has() {
    rehearse(
        "servers 3\nstate S3 term 3 log 1 3\nsay Look.\n# focus ghost S3 log 1 2 3: Like (f)",
        |_, cx| {
            let table = render(logs::draw(cx, &Callback::noop()));
            let ticks: Vec<bool> = table.split("ghost-cell").skip(1).map(|cell| cell.contains('✓')).collect();
            assert_eq!(ticks, [true, false, false]);
        },
    );
}

#[test]
fn a_buyer_who_learns_of_her_sale_from_a_read_gets_her_ticket() {
    let mut tickets = Vec::new();
    rehearse(lessons::Lesson::named("safety-you-commit").unwrap().text(), |step, cx| {
        if step.contains("Ana has her ticket") {
            tickets.push(super::super::clients::seller(raft::ClientId(1), &cx.player.run));
        }
    });
    assert_eq!(tickets, [Some(ServerId::new(1))]);
}
