//! Tests the numbers and the order of the rows in *What happened*. The expected values follow from the paper: a round of RPCs to n − 1
//! servers takes 2(n − 1) messages.

use super::played_by_hand;
use crate::Player;
use crate::account::words::Voice;
use crate::account::words::rows::{Row, When, rows};
use crate::explain::random_runs::free_play;
use crate::text;

fn played(statements: &str) -> Player {
    played_by_hand(&statements.replace("; ", "\n"), &mut |_| {})
}

fn headlines(player: &Player) -> Vec<String> {
    rows(&player.run).into_iter().map(|row| row.headline).collect()
}

/// The `numbers` of each row whose headline contains `words`.
fn numbers(player: &Player, words: &str) -> Vec<Vec<String>> {
    rows(&player.run).into_iter().filter(|row| row.headline.contains(words)).map(|row| row.numbers).collect()
}

const SETTLED: &str = "until a leader; wait 200ms";

#[test]
fn a_healthy_write_and_an_election_with_one_candidate_each_take_one_round_of_messages() {
    for (servers, messages) in [(3, 4), (5, 8), (7, 12)] {
        for seed in 1..=10 {
            let writes: String = (1..=4)
                .map(|value| {
                    format!("; request C11 set x {value}; until C11 answered; wait {}ms", 60 + 7 * value)
                })
                .collect();
            let player = played(&format!("servers {servers}; seed {seed}; timeout S1; {SETTLED}{writes}"));
            let counts = |words| {
                numbers(&player, words).into_iter().map(|numbers| numbers[1].clone()).collect::<Vec<_>>()
            };
            assert_eq!(counts("won the election"), [format!("{messages} vote messages")], "seed {seed}");
            assert_eq!(
                counts("is committed"),
                vec![format!("{messages} messages between servers"); 4],
                "seed {seed}"
            );
        }
    }
}

#[test]
fn writes_that_travel_together_show_no_count() {
    let requests = "request C11 set x 1; request C12 set x 2; request C13 set x 3";
    let player = played(&format!("servers 5; {SETTLED}; {requests}; wait 300ms"));
    assert_eq!(numbers(&player, "x←3")[0][1], "messages shared with other entries");
}

#[test]
fn a_write_says_so_if_a_lost_copy_had_to_be_sent_again() {
    let write = "wait 20ms; intercept drop S1->S5 Entries; request C11 set x 1; until S1 log 1; wait 25ms; intercept off; wait 500ms";
    let player = played(&format!("servers 5; timeout S1; {SETTLED}; {write}"));
    assert_eq!(numbers(&player, "is committed")[0][1], "8 messages between servers plus resends");
}

#[test]
fn an_election_gives_only_the_time_without_a_leader() {
    let player = played(
        "servers 5; timeout S3; until a leader; cut S1 <-> all; until S1 term 5; heal; until S3 is follower; until a leader",
    );
    let all = rows(&player.run);
    let millis = |words: &str| match all.iter().rfind(|row| row.headline.contains(words)).unwrap().when {
        When::Past(moment) => moment.at.as_micros() / 1_000,
        other => panic!("{other:?}"),
    };
    // The reported time without a leader starts when S3 loses its majority. That happens between the healing of the links and S3's
    // step-down.
    let told: u64 = numbers(&player, "won the election")[1][0]
        .strip_suffix(" ms without a leader")
        .unwrap()
        .parse()
        .unwrap();
    let won = millis("won the election");
    assert!((won - millis("S3 stepped down")..=won - millis("You healed")).contains(&told), "{all:#?}");
    let step_down = all.iter().find(|row| row.headline.contains("S3 stepped down")).unwrap();
    assert!(step_down.detail.starts_with("S1 couldn't hear the leader"), "{}", step_down.detail);
}

#[test]
fn a_commit_stands_before_the_crash_of_the_leader_that_made_it() {
    let player = played(
        "servers 5; timeout S4; until a leader; request C11 set x 8; until S4 commit 1; crash S4; wait 50ms",
    );
    assert_eq!(headlines(&player)[2..4], ["Your write x←8 is committed.", "You crashed S4."]);
}

#[test]
fn a_retry_has_its_own_row_that_says_whether_it_ran() {
    for (sessions, retry) in [("on", "The retry of x←1 was skipped"), ("off", "The retry of x←1 ran again")]
    {
        let player = played(&format!(
            "servers 3; option sessions {sessions}; timeout S1; until a leader; request C11 set x 1; until S1 value x 1; \
             drop S1->C11; request C12 set x 2; until C12 answered; request C11 set x 1; until C11 answered"
        ));
        let all = headlines(&player);
        let writes: Vec<&String> = all.iter().filter(|headline| headline.contains("x←")).collect();
        assert_eq!(writes[..2], ["Your write x←1 is committed.", "Your write x←2 is committed."]);
        assert!(writes.len() == 3 && writes[2].starts_with(retry), "{all:#?}");
    }
}

#[test]
fn after_rewinding_now_is_the_cursor_and_the_rest_is_later() {
    let mut player = played(
        "servers 3; timeout S1; until a leader; crash S1; until a leader; request C11 set x 8; wait 5ms",
    );
    let crash = player.account().unwrap().episodes().nth(2).unwrap().start;
    player.run.seek(crash);
    let all = rows(&player.run);
    let rest: Vec<(bool, &str)> =
        all[3..].iter().map(|row| (row.when == When::Now, &*row.headline)).collect();
    assert_eq!((all[2].when, &*all[2].headline), (When::Past(crash), "You crashed S1."));
    assert_eq!((rest[0], rest[2]), ((true, "There is no leader."), (false, "The write x←8 is sent.")));
    assert!(all[4..].iter().all(|row| matches!(row.when, When::Later(_))));
}

#[test]
fn each_gesture_has_one_row_that_says_what_the_visitor_did() {
    let player = played(
        "servers 5; timeout S3; until a leader; cut S1 <-> S3; cut S1 <-> S2; heal S1 <-> S3; cut S4 -> S5; wait 1ms; \
         disk S1 1ms..20ms; disk S2 1ms..20ms; disk S3 1ms..20ms; wait 1ms; disk S5 5ms; wait 1ms; option pre-vote on",
    );
    assert_eq!(
        headlines(&player)[2..],
        [
            "You cut the link S1–S3.",
            "You cut the link S1–S2.",
            "You healed the link S1–S3.",
            "You cut the link from S4 to S5.",
            "You changed 3 settings.",
            "You changed the speed of S5's disk.",
            "You switched on the pre-vote option.",
        ]
    );
}

#[test]
fn the_rows_of_random_runs_are_in_order_and_no_row_action_or_branch_shows_a_statement() {
    for seed in 0..6 {
        let player = super::random::play(seed, &mut |_| {});
        let all = rows(&player.run);
        let moment = |when| {
            if let When::Past(moment) | When::Later(moment) = when { moment } else { player.run.moment() }
        };
        assert!(all.is_sorted_by_key(|row| moment(row.when).events), "seed {seed}");
        let branches = player.run.history().branches();
        let actions = branches.iter().flat_map(sim::Branch::actions).map(|timed| text::action(&timed.action));
        let names = branches[1..].iter().map(|branch| player.branch_name(branch.id()));
        let headlines = all.iter().map(|row| row.headline.trim_start_matches("You did this: ").to_owned());
        // Every statement begins with a lowercase word.
        for sentence in headlines.chain(actions).chain(names) {
            assert!(
                sentence.starts_with(|first: char| first.is_ascii_uppercase()),
                "seed {seed}: {sentence}"
            );
        }
    }
}

#[test]
fn a_later_repair_of_a_log_adds_nothing_to_a_write() {
    let write = "request C11 S1 set x 1; wait 100ms";
    for (before, after, count) in
        [("partition S4 S5", "heal", 4), ("crash S5", "restart S5", 6), ("wait 1ms", "add S6", 8)]
    {
        let player = played(&format!(
            "servers 5; timeout S1; {SETTLED}; {before}; wait 60ms; {write}; {after}; wait 100ms"
        ));
        assert_eq!(numbers(&player, "x←1 is committed")[0][1], format!("{count} messages between servers"));
    }
}

#[test]
fn a_write_and_its_retry_each_have_the_key_moments_of_their_own_entry() {
    let request = "request C11 add x 1";
    let player = played(&format!(
        "servers 3; option sessions off; timeout S1; until a leader; {request}; until S1 value x 1; drop S1->C11; {request}; until C11 answered"
    ));
    let appended = |row: &Row| {
        let words =
            row.key_moments().map(|key| row.episode.key_moment_in_words(key, &player.run, Voice::Visitor));
        words.filter_map(|words| Some(words.split_once("as entry ")?.1.to_owned())).collect::<Vec<_>>()
    };
    let all = rows(&player.run);
    let of_write = all.iter().filter(|row| row.headline.contains("x+1"));
    assert_eq!(of_write.map(appended).collect::<Vec<_>>(), [["1."], ["2."]]);
}

#[test]
fn a_leader_that_removes_itself_steps_down_after_the_change() {
    let player = played(
        "servers 3; timeout S1; until a leader; request C11 set x 1; wait 100ms; remove S1; wait 100ms",
    );
    assert_eq!(
        headlines(&player)[3..6],
        [
            "You asked the leader to remove S1.",
            "The members have changed to S2, S3.",
            "S1 steps down as leader of term 1."
        ]
    );
}

#[test]
fn a_leader_that_gets_its_majority_back_was_never_missing() {
    let player =
        played(&format!("servers 3; timeout S1; {SETTLED}; crash S2 S3; wait 400ms; restart S2; wait 100ms"));
    assert_eq!(numbers(&player, "majority again"), [["400 ms without a majority"]]);
}

#[test]
fn a_repair_that_never_began_has_no_row() {
    let player = played(
        "servers 5; timeout S5; until a leader; partition S1 S2; wait 700ms; request C11 S5 set x 1; wait 150ms; heal; wait 900ms",
    );
    let all = headlines(&player);
    assert!(all.iter().any(|headline| headline.starts_with("S5 stepped down")), "{all:#?}");
    assert!(all.iter().all(|headline| !headline.contains("interrupted")), "{all:#?}");
}

#[test]
fn the_headline_says_no_repair_of_a_server_with_a_higher_term_and_ends_on_the_latest_commit() {
    let headline = |statements: &str| {
        played(&format!("servers 3; timeout S1; {SETTLED}; {statements}")).narration(Voice::Visitor).headline
    };
    let deposing = headline("cut S2 <-> all; request C11 S1 set x 1; until S2 term 3; heal; wait 1ms");
    assert!(!deposing.contains("catching up"), "{deposing}");
    let unblocked =
        headline("crash S2 S3; request C11 S1 set x 1; wait 100ms; restart S2 S3; until C11 answered");
    assert_eq!(unblocked, "Your write x←1 is committed.");
}

#[test]
fn a_membership_change_has_a_row_from_the_moment_that_the_visitor_asks_for_it() {
    let player = played(&format!(
        "servers 3; timeout S1; {SETTLED}; request C11 set x 1; wait 100ms; add S4; wait 1ms"
    ));
    assert_eq!(
        headlines(&player)[3..5],
        ["You asked the leader to add S4 as a voter.", "S1 is changing the members to S1–S4."]
    );
}

#[test]
fn the_first_write_says_how_long_its_client_looked_for_the_leader() {
    let first_write = |seed| {
        let player = free_play(&sim::Setup { seed, ..sim::Setup::default() });
        numbers(&player, "x←7 is committed")[0][0].clone()
    };
    assert_eq!(first_write(4), "108 ms to commit, including 51 ms to find the leader");
    assert!(first_write(1).ends_with(" ms from sending to commit"), "the client asks S1 first, which leads");
}

#[test]
fn an_election_names_all_candidates_whose_messages_it_counts() {
    let player = played("servers 5; timeout S1; timeout S2; until a leader; wait 100ms");
    assert_eq!(
        numbers(&player, "won the election")[0][1..],
        ["16 vote messages", "S1 and S2 asked for votes"]
    );
}

#[test]
fn changing_the_load_says_how_often_requests_are_sent() {
    let player = played(&format!("servers 3; timeout S1; {SETTLED}; option load-interval 20ms; wait 1ms"));
    assert_eq!(player.narration(Voice::Visitor).headline, "A client now sends a request every 20 ms.");
    assert_eq!(headlines(&player)[2], "You made a client send a request every 20 ms.");
}
