//! Tests that the message diagram shows the important events of a run and nothing that is false.

use raft::Dice;
use sim::Status;

use super::*;
use crate::features::parts::figure::State;
use crate::features::parts::figure::pictures::Show;
use crate::features::parts::figure::{Command as Do, tests::figure_of};
use crate::features::tests::update;
use crate::prerender::render;

const LED: &str = "servers 3\nseed 1\noption no-op off\nelect S1\nwait 130ms\nsay Before.";

/// The diagram for these scenario lines, starting from the idle cluster in `LED`. The lines are separated by semicolons.
fn diagram(lines: &str) -> Rc<Diagram> {
    of_scenario(&format!("{LED}\n{}\nsay After.", lines.replace("; ", "\n")))
}

fn of_scenario(text: &str) -> Rc<Diagram> {
    let mut page = figure_of(text);
    update(&mut page, Do::Show(Show::Messages));
    page.state::<State>().messages.clone().expect("it is chosen")
}

fn rows(diagram: &Diagram) -> impl Iterator<Item = &Row> {
    diagram.stretches.iter().flat_map(|stretch| &stretch.rows)
}

fn told(diagram: &Diagram) -> Vec<String> {
    rows(diagram).map(drawing::in_words).collect()
}

#[track_caller]
fn place_of(words: &str, rows: &[String]) -> usize {
    rows.iter().position(|row| row.contains(words)).unwrap_or_else(|| panic!("no “{words}” in {rows:#?}"))
}

#[test]
fn a_write_has_its_request_its_copies_the_replies_the_commit_and_the_answer_and_no_heartbeat() {
    let rows = told(&diagram("request C1 S1 set x 8; until C1 answered; wait 500ms"));
    let story =
        ["write x←8", "AppendEntries: entry 1 (x←8)", "has entry 1", "commits entry 1", "x←8 is done"];
    assert!(story.map(|words| place_of(words, &rows)).is_sorted(), "{rows:#?}");
    assert!(rows.iter().all(|row| story.iter().any(|words| row.contains(words))), "{rows:#?}");
    assert_eq!(rows.iter().filter(|row| row.contains("has entry 1")).count(), 2);
}

#[test]
fn the_answer_to_a_read_has_the_value() {
    let rows =
        told(&diagram("request C1 S1 set x 7; until C1 answered; request C1 S1 get x; until C1 answered"));
    assert!(place_of("read x", &rows) < place_of("follows S1", &rows), "the leader confirms that it leads");
    assert!(place_of("read x", &rows) < place_of("S1 → client 1: x = 7", &rows));
}

#[test]
fn a_refused_vote_says_why() {
    let lines =
        "crash S3; request C1 S1 set x 7; until C1 answered; crash S1; restart S3; timeout S3; wait 60ms";
    place_of("S2 → S3: no: S3's log is behind", &told(&diagram(lines)));
}

#[test]
fn a_message_is_lost_after_the_crash_that_loses_it() {
    let rows = told(&diagram("request C1 S1 set x 8; until message S1->S2 Entries; crash S2; wait 100ms"));
    assert!(place_of("It is on its way", &rows) < place_of("S2: ✕ crashes", &rows));
    assert!(place_of("S2: ✕ crashes", &rows) < place_of("It is lost", &rows));
}

#[test]
fn a_long_calm_and_ever_more_failed_elections_add_no_rows() {
    for lines in ["request C1 S1 set x 8", "crash S1 S2"] {
        let [short, long] =
            ["3s", "15s"].map(|time| rows(&diagram(&format!("{lines}; wait {time}"))).count());
        assert_eq!(short, long, "{lines}");
    }
}

#[test]
fn the_middle_of_a_long_stretch_becomes_one_row_that_says_so() {
    let rows = told(&diagram("option load-interval 10ms; wait 1s"));
    assert!(rows.len() <= 36);
    place_of("more rows are left out here", &rows);
}

#[test]
fn the_key_lists_only_what_occurs() {
    let key = |lines| {
        let key = render(diagram(lines).key());
        ["leader", "candidate", "is lost", "on its way"].map(|words| key.contains(words))
    };
    assert_eq!(key("request C1 S1 set x 8; wait 200ms"), [true, false, false, false]);
    assert_eq!(key("crash S1; timeout S2; wait 200ms")[..3], [true; 3]);
}

/// The rows that show something impossible. In such a row, a crashed server sends or receives a message, or a server votes although no
/// earlier row asks for its vote.
fn false_rows(rows: &[&Row]) -> Vec<String> {
    let is_down = |end: &Endpoint, row: &Row| match end {
        Endpoint::Server(server) => row.roles[usize::from(server.number()) - 1].0 == Status::Crashed,
        Endpoint::Client(_) => false,
    };
    let is_false = |(index, row): &(usize, &&Row)| {
        let Content::Message { from, to, ending } = &row.content else { return false };
        let is_from_before = row.words.ends_with("(sent earlier)");
        let reaches_crashed = *ending == Ending::Arrives && to.iter().any(|to| is_down(to, row));
        let is_asked = |asker: &Endpoint| {
            rows[..*index].iter().any(|earlier| {
                earlier.words.starts_with("RequestVote")
                    && matches!(&earlier.content, Content::Message { from: sender, to, ending: Ending::Arrives } if sender == asker && to.contains(from))
            })
        };
        let is_unasked_vote = row.words.starts_with("votes for") && !to.iter().all(is_asked);
        reaches_crashed || is_down(from, row) && !is_from_before || is_unasked_vote
    };
    rows.iter().enumerate().filter(is_false).map(|(_, row)| drawing::in_words(row)).collect()
}

#[test]
#[ignore = "slow"]
fn in_random_runs_no_crashed_server_sends_or_receives_and_each_vote_was_asked_for() {
    for seed in 1..=40 {
        let mut dice = Dice::new(seed);
        let mut text = format!("servers 5\nseed {seed}\nelect S1\nwait 100ms\nsay Before.\n");
        for step in 0..6 {
            let server = 1 + dice.below(5);
            let action = match dice.below(5) {
                0 => format!("crash S{server}\nwait {}ms\nrestart S{server}", dice.below(40)),
                1 => format!("timeout S{server}"),
                2 => format!("partition S{server}"),
                3 => "heal".to_owned(),
                _ => format!("request C{} S{server} set x {step}", step + 1),
            };
            text += &format!("{action}\nwait {}ms\nsay Step.\n", 1 + dice.below(45));
        }
        let diagram = of_scenario(&text);
        assert_eq!(false_rows(&rows(&diagram).collect::<Vec<_>>()), [""; 0], "{text}\n{:#?}", told(&diagram));
    }
}

#[test]
fn a_vote_without_its_request_would_be_found() {
    let diagram = diagram("crash S1; timeout S2; wait 100ms");
    let without: Vec<&Row> = rows(&diagram).filter(|row| !row.words.starts_with("RequestVote")).collect();
    assert_eq!(false_rows(&without), ["S3 → S2: votes for S2."]);
}

#[test]
fn a_refusal_that_arrives_after_its_sender_has_won_is_also_drawn_where_it_was_sent() {
    let lines = "crash S1; timeout S2; wait 3ms; request C1 S2 set x 8; wait 100ms";
    let rows = told(&diagram(lines));
    assert!(place_of("not the leader", &rows) < place_of("★ leader of term 2", &rows), "{rows:#?}");
}
