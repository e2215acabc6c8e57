//! Checks that each scenario in `tests/scenes/account` is divided into the expected episodes. An episode is a part of a run that is about
//! one thing, such as an election.

use super::played_by_hand;
use crate::Player;
use crate::account::words::Voice;
use crate::account::{Episode, Kind, Milestone};
use crate::explain::random_runs::kind;

pub(super) const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/scenes/account");

fn source(name: &str) -> String {
    std::fs::read_to_string(format!("{FOLDER}/{name}.raft")).unwrap()
}

fn played(name: &str) -> Player {
    played_by_hand(&source(name), &mut |_| {})
}

fn said(player: &Player) -> String {
    let words = player.narration(Voice::Visitor);
    format!("{} {}", words.headline, words.gray_line()).trim_end().to_owned()
}

/// The headlines that appear while the scenario `name` plays, in order and without consecutive duplicates.
fn headlines(name: &str) -> Vec<String> {
    let mut all = Vec::new();
    played_by_hand(&source(name), &mut |player| all.push(player.narration(Voice::Visitor).headline));
    all.dedup();
    all
}

/// Lists the kind, start and end of each episode (a part of the run that is about one thing), with times in microseconds. The first
/// election is left out, and so are episodes of the kind `Kind::Action`.
fn spans(player: &Player) -> String {
    let span = |episode: &Episode| {
        let end = episode.end.map(|end| end.at.as_micros().to_string()).unwrap_or_default();
        format!("{} {}-{end}", kind(&episode.kind), episode.start.at.as_micros())
    };
    let episodes = player.account().unwrap().episodes().skip(1);
    let spans: Vec<String> = episodes
        .filter(|episode| !matches!(episode.kind, Kind::Action { .. }))
        .map(|episode| span(episode))
        .collect();
    spans.join(", ")
}

#[test]
fn each_scene_has_its_episodes_and_ends_on_its_outcome_with_the_deciding_reason() {
    for (name, expected_spans, expected_words) in [
        (
            "one-write",
            "Request 284799-357472",
            "Your write x←1 is committed. S3 knew that a majority (2 of 3 servers) had stored it. The request was answered after 73 ms.",
        ),
        (
            "timeout-beside-leader",
            "Election 304799-337898, StepDown 320963-320963",
            "S2 won term 2, after 17 ms without a working leader. S2 was forced to time out, so it started a new term. \
             That made the leader S3 step down.",
        ),
        (
            "write-then-timeout",
            "Request 284799-357472, Election 340354-370862, StepDown 358179-358179",
            "S1 won term 2, after 16 ms without a working leader. S1 was forced to time out, so it started a new term. \
             That made the leader S3 step down.",
        ),
        (
            "leader-crash",
            "Request 284799-357472, Election 440739-705920",
            "S1 won term 2, after 265 ms without a working leader. It had the votes of S1 and S2: 2 of 3, a majority.",
        ),
        (
            "tie",
            "Election 325505-577804",
            "S1 won term 3, after 252 ms without a working leader. The votes were split in term 2. Then S1's random timer ran out first.",
        ),
        (
            "stale-candidate",
            "Request 284799-366518, Election 466518-941177, Repair 941177-",
            "S2 won term 4, after 475 ms without a working leader. S1 also asked for votes, but couldn't win. \
             S1's log was empty, and S2's wasn't.",
        ),
        (
            "nobody-can-win",
            "Request 284799-358385, Election 358385-",
            "Nobody can win an election until a link heals. S1's log is empty, and S2's isn't. \
             S2, S3, S4 and S5 can each reach at most 2 of 5 servers. So far: 15 attempts in 1,000 ms.",
        ),
        (
            "check-quorum",
            "Election 304799-492782, StepDown 584799-584799",
            "S3 stepped down, because it couldn't hear a majority. The check-quorum option makes a leader do that. S5 leads term 2.",
        ),
        (
            "overwritten",
            "Election 284799-530913, Request 284799-726237, Request 616733-675046, Repair 675046-726237, StepDown 700485-700485",
            "Your write x←1 was overwritten. It was stored only on S3, so it was never committed. \
             The leader S2 overwrote it.",
        ),
        (
            "repair",
            "Repair 136489-236792",
            "Entry 2 matches, so S3 stores entries 3–5. S3 deleted its entries 3–4, and stored the leader's \
             entries 3–5. It refused 4 times, because their logs didn't match.",
        ),
        (
            "late-message",
            "Request 284799-366518, Message 309269-503861, Request 366518-419023, Request 419023-470214",
            "The AppendEntries from S3 to S1 didn't change any log. S1 already had entry 1. Nothing conflicted, so it kept entries 2–3.",
        ),
        (
            "stale-read",
            "Request 284799-357472, Election 400739-588464, Request 668961-726938, Request 746938-766938, Violation 766938-766938",
            "S3 answered “x = 1”, but the write x←2 had already completed. \
             With the rule off, a leader answers reads without checking that it is still the leader.",
        ),
        (
            "snapshot",
            "Request 284799-366518, Request 366518-419023, Request 419023-470214, Request 470214-524709, Repair 524709-580463",
            "S1 caught up with the leader S3 in 56 ms. S3 had compacted its log, so it sent a snapshot up to entry 3. S1 stored entry 4.",
        ),
        (
            "seven-servers",
            "Request 298885-370653, Election 417891-669968, Request 769968-843805, Election 943805-1559702, \
             Request 943805-2207772, Request 1659702-1734766, Repair 1834766-1903539, Repair 2134766-2207772, \
             Repair 2134766-2206236, StepDown 2179622-2179622, Request 2334766-2381957, Election 2481957-2517896, \
             StepDown 2497861-2497861, Repair 2617896-2661893",
            "Entry 3 matches, so S7 stores entry 4. It refused once, because their logs didn't match. S7 stored entry 4.",
        ),
    ] {
        let player = played(name);
        assert_eq!(
            (spans(&player).as_str(), said(&player).as_str()),
            (expected_spans, expected_words),
            "{name}"
        );
    }
}

#[test]
fn a_real_tie_is_told_but_a_stale_log_is_never_called_a_tie() {
    assert!(headlines("tie").contains(&"Term 2 is a tie, so it has no winner.".to_owned()));
    for name in ["stale-candidate", "nobody-can-win"] {
        played_by_hand(&source(name), &mut |player| {
            assert!(!said(player).contains(" tie"), "{}", said(player))
        });
    }
}

#[test]
fn a_cluster_that_can_never_elect_says_so_before_anyone_tries_and_keeps_saying_it() {
    let all = headlines("nobody-can-win");
    let nobody = "Nobody can win an election until a link heals.";
    assert_eq!(all.iter().position(|headline| headline == nobody), Some(all.len() - 1), "{all:#?}");
}

#[test]
fn the_election_that_the_visitor_has_caused_stays_the_subject_while_a_write_finishes() {
    let all = headlines("write-then-timeout");
    let since_timeout =
        &all[all.iter().position(|headline| headline.starts_with("S1 asks for votes")).unwrap()..];
    assert_eq!(
        since_timeout,
        ["S1 asks for votes in term 2.", "S1 won term 2, after 16 ms without a working leader."]
    );
}

#[test]
fn a_write_that_is_committed_after_the_visitor_has_dropped_its_confirmation_has_the_last_word() {
    let statements = "servers 3; elect S2; crash S1; wait 100ms; request C11 S2 set x 1; until S3 log 1; \
                      until message S3->S2; drop S3->S2; until C11 answered";
    let player = played_by_hand(&statements.replace("; ", "\n"), &mut |_| {});
    assert!(said(&player).starts_with("Your write x←1 is committed."), "{}", said(&player));
}

#[test]
fn a_selected_episode_is_the_subject_until_the_visitor_acts_again() {
    let mut player = played("leader-crash");
    player.tap_receipt(1);
    assert!(said(&player).starts_with("Your write x←1 is committed."));
    player.act(sim::Action::Server(raft::ServerId::new(3), sim::ServerAction::Restart));
    assert!(said(&player).starts_with("S3 is running again."), "{}", said(&player));
}

#[test]
fn step_stops_at_each_key_moment_in_which_a_server_decides_or_a_handled_message_arrives() {
    for name in ["one-write", "late-message", "repair", "overwritten"] {
        let mut stops = Vec::new();
        let player = played_by_hand(&source(name), &mut |player| {
            stops.extend(player.run.last_decision().map(|(moment, _)| moment))
        });
        for episode in player.account().unwrap().episodes() {
            let is_message = matches!(episode.kind, Kind::Message(_));
            for key in &episode.key_moments {
                let needs_stop = matches!(key.milestone, Milestone::Decided { .. })
                    || is_message && key.milestone == Milestone::Outcome;
                assert!(!needs_stop || stops.contains(&key.moment), "{name}: {key:?}");
            }
        }
    }
}

#[test]
fn a_figure_spends_its_steps_on_harm_and_on_changes_of_the_leader_first() {
    let player = played("seven-servers");
    let account = player.account().unwrap();
    let first = account.episodes().next().unwrap().latest();
    let steps = account.steps_after(first, None, player.run.moment(), 5);
    let times: Vec<u64> = steps.iter().map(|moment| moment.at.as_micros()).collect();
    assert_eq!(times, [669_968, 1_559_702, 2_207_772, 2_517_896, 2_661_893]);
}

#[test]
fn the_facts_explain_a_late_copy_and_never_give_a_later_win_as_a_cause() {
    let player = played("write-then-timeout");
    let account = player.account().unwrap();
    let facts = account
        .episodes()
        .flat_map(|episode| episode.facts(account, &player.run))
        .collect::<Vec<_>>()
        .join(" ");
    assert!(
        facts.contains("after appending it. By default")
            && facts.contains("Cause: another server began an election."),
        "{facts}"
    );
    assert!(!facts.contains("Cause: S1 won"), "{facts}");
}
