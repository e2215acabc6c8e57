//! Tests that the picture shows and labels what a step requests, and doesn't emphasize anything else.

use player::Target;

use super::course::{at_end, steps};
use super::*;

const WRITTEN: &str =
    "servers 3; latency 10ms; elect S1; request C1 S1 set x 1; until C1 answered; wait 200ms";

#[test]
fn the_durations_that_a_step_asks_for_are_bars_with_the_values_of_the_run() {
    let start = "servers 3; latency 150ms..200ms";
    let shown = at_end(&format!("{start}; say Look.; # focus latency, election-timeout"));
    assert!(
        shown.contains("Election timeout: 150–300 ms") && shown.contains("One message: 150–200 ms"),
        "{shown}"
    );
    let shown = at_end(&format!("{start}; say Too slow.; # focus round-trip; # focus 20ms: A blink"));
    assert!(shown.contains("Round trip: 300–400 ms") && shown.contains("A blink: 20 ms"), "{shown}");
    assert!(!at_end(&format!("{start}; say They wait 150 to 300 ms.")).contains("timeout:"));
}

#[test]
fn an_option_is_shown_when_it_changes_or_is_named_and_not_afterwards() {
    let changed = "servers 3; say Before.; wait 1ms; option check-quorum on; say Now it is different.";
    assert!(at_end(changed).contains("Check-quorum: on"));
    assert!(!at_end(&format!("{changed}; wait 1ms; say Later.")).contains("Check-quorum"));
    assert!(at_end("servers 3; option pre-vote off; say Look.; # focus pre-vote").contains("Pre-Vote: off"));
}

#[test]
fn a_client_is_drawn_only_while_a_step_is_about_it() {
    assert!(at_end(&format!("{WRITTEN}; say Look.; # focus client")).contains("A client"));
    assert!(!at_end(&format!("{WRITTEN}; say All is done.")).contains("A client"));
    let asks = at_end(&format!(
        "{WRITTEN}; ask Client 2 asks S1 for x. Answer?; request C2 S1 get x; decide S1 commit"
    ));
    assert!(asks.contains("Client 2") && asks.contains("What is x?") && !asks.contains("Client 1"), "{asks}");
}

#[test]
fn a_server_with_a_flaw_of_its_own_has_a_label() {
    assert!(at_end("servers 3; elect S1; flaw S3 forget-term; say Look.").contains("Has a flaw"));
    assert!(steps("bug-lying-server").iter().any(|shown| shown.contains("Lies")));
}

#[test]
fn the_labels_of_a_focus_comment_replace_those_of_the_sentence() {
    let start = "servers 3; say Before.; elect S1; say S2 has voted.";
    assert!(at_end(start).contains("Voted S1"));
    let shown = at_end(&format!("{start}; # focus leader: ✓ Won; # focus S9 S0 C0->S7 5ms..1ms: Nobody"));
    assert!(shown.contains("✓ Won") && !shown.contains("Voted S1") && !shown.contains("Nobody"), "{shown}");
}

#[test]
fn a_question_keeps_the_labels_of_its_premise() {
    let question = "ask How many lead?; wait 1s; decide how many servers leads";
    assert!(
        at_end(&format!("servers 3; say Before.; elect S1; say S2 has voted.; {question}"))
            .contains("Voted S1")
    );
    assert!(
        at_end(&format!("servers 3; elect S1; say Look.; # focus S2: Slow; {question}")).contains("Slow")
    );
}

#[test]
fn each_focus_comment_of_a_lesson_follows_a_step() {
    for lesson in lessons::LESSONS {
        let lines: Vec<&str> = lesson.text().lines().map(str::trim).collect();
        for pair in
            lines.windows(2).filter(|pair| pair[1].starts_with("# focus") && pair[1] != "# focus shop")
        {
            let is_after_step =
                ["say ", "ask ", "decide", "# focus "].iter().any(|verb| pair[0].starts_with(verb));
            assert!(is_after_step, "{}: {}", lesson.name, pair[1]);
        }
    }
}

/// The labels that a step's author wrote, but that are missing from the picture at laptop size.
fn missing_labels(page: &mut Page) -> Vec<String> {
    update(page, Command::Stage(stage::Command::Resize(740, 380)));
    let shown = crate::features::tests::texts(picture(&(view(page), false, Callback::noop()))).join(" ");
    let callouts = page.player.named().callouts.into_iter();
    let on_stage = callouts
        .filter(|callout| page.player.deciding_alone().is_none() || callout.target == Target::Cluster);
    on_stage
        .map(|callout| callout.label.words)
        .filter(|words| !shown.contains(words.trim_start_matches(['✓', '✕', ' '])))
        .collect()
}

#[test]
fn a_label_without_room_is_found() {
    let text = "servers 3\nsay Look.\n# focus S1: One\n# focus S2: Two\n# focus S3: Three";
    let mut page = Page::new(&Options { text: Some(text.to_owned()), ..Options::default() }, 1, Vec::new());
    crate::features::tests::inventing::read_until(&mut page, |player| !player.has_next_step());
    assert_eq!(missing_labels(&mut page), ["Three"]);
}

#[test]
#[ignore = "slow"]
fn sweep_each_label_that_a_lesson_writes_is_drawn() {
    let mut missing = Vec::new();
    for lesson in lessons::LESSONS {
        each_step(lesson.name, |page, step| {
            missing.extend(missing_labels(page).into_iter().map(|words| format!("{step}: {words}")))
        });
    }
    assert_eq!(missing, [""; 0]);
}

#[test]
fn a_removed_server_is_no_member_even_after_it_has_deposed_the_leader() {
    let removed =
        "servers 5; elect S3; request C1 S3 set x 1; until all commit 1; cut S3 -> S1; remove S1; wait 50ms";
    let shown = at_end(&format!("{removed}; heal; timeout S1; until S3 is follower; say S1 asks for votes."));
    assert!(shown.contains("candidate") && shown.contains("not a member"), "{shown}");
}
