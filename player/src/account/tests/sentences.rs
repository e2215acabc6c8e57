//! Tests that every sentence that the headline can show appears in at least one run.

use std::collections::BTreeSet;

use experiment::Session;

use super::{played_by_hand, random, scenes};
use crate::account::RECORDED;
use crate::account::words::{Voice, joined};
use crate::explain::random_runs::free_play;
use crate::{Player, SessionSource};

const SOURCES: [&str; 6] = [
    include_str!("../words.rs"),
    include_str!("../words/election.rs"),
    include_str!("../words/others.rs"),
    include_str!("../words/plain.rs"),
    include_str!("../words/present.rs"),
    include_str!("../words/request.rs"),
];

/// Each pair consists of some scenario statements, and a text that the headline must contain after those statements have run. The
/// statements run on five servers, after S3 has won the first election.
const CASES: &[(&str, &str)] = &[
    ("crash S2; wipe S2; restart S2; wait 2s", "S2 lost entries that it had confirmed."),
    ("crash S2; remove S2; wait 300ms", "A majority is now 3 of 4."),
    (
        "partition S3 S1 | S2 S4 S5; request C12 S3 set x 2; until S1 log 2; crash S3; partition S1 | S2 S3 S4 S5; elect S5; \
         cut S5 -> all; request C13 S5 set x 3; until S5 log 2; wait 10ms; crash S5; heal; restart S3; elect S3 term 7; until S1 S2 S4 log 2; wait 10ms; \
         crash S3; cut S1 S2 <-> S4; cut S1 <-> S2; restart S5; until S1 S2 S4 said deleted-conflict",
        "Your write x←2 reached a majority, but a leader replaced it.",
    ),
    ("flaw vote-twice on; flaw vote-twice off", "The rule is on again."),
    ("request C12 S3 cas x 5 6; until C12 answered", "It changed nothing"),
    ("request C12 S3 get y; until C12 answered", "y has no value"),
    (
        "crash S1; transfer S1; request C12 S3 set x 2; until S3 said refused-in-transfer; wait 20ms",
        "A leader refuses requests while it hands over",
    ),
    ("cut S1 -> S3; wait 1s", "The leader S3 can't hear S1. Heartbeats still arrive"),
    ("cut S1 S2 S4 S5 -> S3; request C12 S3 set x 8; wait 1s", "it doesn't get replies from a majority."),
    (
        "option check-quorum on; cut S1 S2 S4 S5 -> S3; until S3 is follower",
        "The check-quorum option makes a leader do that.",
    ),
    (
        "cut S3 -> S1; until S3 is follower; until a leader",
        "S1 couldn't hear the leader, so it started a new term. That made the leader S3 step down.",
    ),
    ("crash S1; crash S2; crash S4; crash S5; crash S3", "No server is running."),
    (
        "partition S3 S4 S5 | S1 S2; replace S1 S2 S3 via S3; wait 50ms",
        "needs a majority of both the old and the new members",
    ),
    ("request C12 S3 get x; until C12 answered", "confirmed that S3 is still the leader."),
    (
        "cut S1 <-> all; until S1 term 2; timeout S2; until S2 leads",
        "S2 was forced to time out, so it started a new term.",
    ),
    (
        "remove S1; until S3 is follower",
        "S1 doesn't know that it was removed, so it started a new term. That made the leader S3 step down.",
    ),
    (
        "partition S3 S4 | S1 S2 S5; request C12 S3 set x 2; request C13 S3 set x 3; elect S2; request C14 S2 set x 4; \
         until C14 answered; crash S3; crash S2; heal; timeout S4",
        "S4's log ends in term 1, and S1's in term 2.",
    ),
    (
        "crash S1; request C12 S3 set x 2; until C12 answered; crash S3; restart S1; timeout S1",
        "S1's log ends in term 1 like S2's, but is shorter.",
    ),
    (
        "flaw compare-log-by-index-only on; partition S3 S4 | S1 S2 S5; request C12 S3 set x 2; request C13 S3 set x 3; elect S2; \
         request C14 S2 set x 4; until C14 answered; wait 100ms; crash S1; crash S2; heal; timeout S5",
        "with the rule off, only the length counts.",
    ),
    ("transfer S1; until S1 leads", "The leader handed over to S1"),
    ("compact S1", "S1 takes a snapshot up to entry 1."),
];

/// Scenarios that show rare sentences at some point while they play.
const OTHER_RUNS: [&str; 6] = [
    "servers 2; timeout S1; timeout S2; wait 60ms; timeout S1; until a leader",
    "servers 3; elect S1; timeout S2; crash S2",
    "servers 5; elect S1; partition S1 S2 S3 | S4 S5; timeout S4; wait 30ms; crash S4",
    "servers 3; elect S1; request C11 set x 1; until C11 answered; partition S1 | S2 S3; remove S2 via S1; until S2 S3 term 2; \
     wait 400ms; request C12 S2 set x 2; until C12 answered",
    "servers 3; until a leader; wait 100ms; until message Heartbeat; deliver Heartbeat",
    "servers 3; option sessions on; option max-sessions 1; until a leader; request C11 set x 1; until C11 answered; \
     request C12 set x 2; until C12 answered; request C11 set x 3; until C11 answered no-session",
];

fn case(statements: &str, look: &mut dyn FnMut(&Player)) -> Player {
    let start = "servers 5; seed 7; until a leader; wait 100ms; request C11 set x 1; until C11 answered and all commit 1";
    played_by_hand(&format!("{start}; {statements}").replace("; ", "\n"), look)
}

/// The run of a case, as a host page opens it from a snippet whose author performed the actions.
fn recorded(statements: &str) -> Player {
    let mut player = case(statements, &mut |_| {});
    let session = Session::of(&player.run, vec![RECORDED.to_owned()]).unwrap();
    player.open_session(SessionSource::HostPage, session);
    while player.is_opening() {
        player.continue_opening();
    }
    player
}

fn text(player: &Player, voice: Voice) -> String {
    let words = player.narration(voice);
    joined([words.headline.clone(), words.gray_line()])
}

#[test]
fn the_headline_names_the_cause() {
    for (statements, words) in CASES {
        let said = text(&case(statements, &mut |_| {}), Voice::Visitor);
        assert!(said.contains(words), "{statements}: {said}");
    }
}

/// The format strings of all `tr!` calls in a source file.
fn templates(source: &str) -> impl Iterator<Item = &str> {
    source.split("tr!(").skip(1).filter_map(|call| call.split('"').nth(1))
}

fn fits(template: &str, text: &str) -> bool {
    let mut pieces = template.split(['{', '}']).step_by(2);
    pieces.try_fold(text, |rest, piece| Some(rest.split_once(piece)?.1)).is_some()
}

#[test]
#[ignore = "slow"]
fn each_sentence_that_the_headline_can_say_is_said_in_some_run() {
    let mut said = BTreeSet::new();
    let mut listen = |player: &Player| {
        said.extend([Voice::Visitor, Voice::Beginner].map(|voice| text(player, voice)));
        // Also collect the text of the most recent episodes. `Voice::Visitor` is needed because the visitor can select any episode for the
        // headline. `Voice::Reader` is needed because the captions of a figure (a recorded run with captions) use it.
        for episode in player.account().unwrap().episodes().rev().take(4) {
            for voice in [Voice::Visitor, Voice::Reader] {
                let words = episode.words(&player.run, voice);
                said.extend([words.gray_line(), words.headline]);
            }
        }
    };
    for scene in std::fs::read_dir(scenes::FOLDER).unwrap() {
        played_by_hand(&std::fs::read_to_string(scene.unwrap().path()).unwrap(), &mut listen);
    }
    for (statements, _) in CASES {
        case(statements, &mut listen);
    }
    listen(&recorded("request C12 S3 get x; until C12 answered"));
    let mut untouched = free_play(&sim::Setup::default());
    untouched.run.seek(untouched.run.history().begins_at());
    for _ in 0..50 {
        untouched.run.step();
        listen(&untouched);
    }
    for source in OTHER_RUNS {
        played_by_hand(&source.replace("; ", "\n"), &mut listen);
    }
    for seed in 0..60 {
        random::play(seed, &mut listen);
    }
    let all: Vec<&str> = SOURCES.into_iter().flat_map(templates).collect();
    let never_said: Vec<&&str> =
        all.iter().filter(|template| !said.iter().any(|text| fits(template, text))).collect();
    assert!(all.len() > 120 && never_said.is_empty(), "{never_said:#?}");
    assert!(!said.iter().any(|text| fits("{leader} has won a prize.", text)));
}

#[test]
fn the_list_says_which_message_deposed_a_leader_and_that_a_crash_erased_a_vote() {
    for (statements, words) in [
        (
            "timeout S1; until S3 is follower",
            "S3 led term 1, but the RequestVote from S1 had the newer term 2.",
        ),
        ("timeout S1; crash S1", "Its vote for S1 wasn't on its disk yet"),
    ] {
        let player = case(statements, &mut |_| {});
        let mut episodes = player.account().unwrap().episodes();
        assert!(
            episodes.any(|episode| episode.words(&player.run, Voice::Visitor).detail.contains(words)),
            "{statements}"
        );
    }
}

#[test]
fn a_single_server_sends_no_heartbeats_and_the_first_write_is_not_the_visitors() {
    let player = free_play(&sim::Setup { servers: 1, ..sim::Setup::default() });
    assert_eq!(text(&player, Voice::Visitor), "S1 leads term 1. A single server is its own majority.");
    let mut sentences = player.run.feed().latest(true).filter_map(crate::text::sentence);
    assert!(sentences.all(|sentence| !sentence.detail.contains("You did this")));
}
