//! Tests that the lessons' pictures agree with their sentences, and show only concepts that the course has already explained.

use super::*;
use crate::features::lesson::desk::desk;
use crate::features::logs;
use crate::features::tests::inventing::{read_until, tap};
use crate::features::tests::last_seat::at_task;
use crate::features::tests::texts;

/// All text in the picture of the cluster and in the logs. While the reader acts as a server, the `desk` panel replaces the logs. Text for
/// screen readers is included, so a visible label occurs twice.
fn words(page: &Page) -> String {
    let logs = page
        .screen
        .visible(&page.player)
        .shows(Panel::Tab(Tab::Logs))
        .then(|| logs::draw(&page.view_context(), &Callback::noop()));
    let stage = picture(&(view(page), false, Callback::noop()));
    texts([Some(stage), desk(&page.player).or(logs)].into_iter().flatten().collect()).join(" ")
}

/// For each step of the lesson `name`, all text in the picture of the cluster and in the logs.
pub(super) fn steps(name: &str) -> Vec<String> {
    let mut steps = Vec::new();
    each_step(name, |page, _| steps.push(words(page)));
    steps
}

#[test]
fn the_first_elections_are_drawn_without_what_later_lessons_explain() {
    for (name, untaught) in
        [("election-silence", "term"), ("election-you-terms", "match"), ("election-tie", "Logs")]
    {
        for shown in steps(name) {
            assert!(!shown.contains(untaught) && !shown.contains("commit"), "{name}: {shown}");
        }
    }
}

#[test]
fn a_reader_who_is_cut_off_sees_the_new_leader_only_after_deciding() {
    let steps = steps("read-you-answer");
    assert!(
        steps
            .iter()
            .find(|shown| shown.contains("Ben asks: “Is the seat free?”"))
            .is_some_and(|shown| !shown.contains("term 2")),
        "{steps:?}"
    );
    assert!(steps.last().unwrap().contains("term 2"));
}

#[test]
fn each_column_says_whether_its_entry_matches() {
    let steps = steps("log-you-append");
    assert!(steps.iter().any(|shown| shown.contains("S1 matches ✓ differs ✕")), "{steps:?}");
}

#[test]
fn a_rule_that_loses_answers_is_seen_before_any_is_lost() {
    let text = "servers 3\nname C1 Ana\nelect S1\nintercept drop to C1 Answer\nsay Look.";
    let mut page = Page::new(&Options { text: Some(text.to_owned()), ..Options::default() }, 1, Vec::new());
    until(&mut page, |page| !page.player.world().rules().is_empty());
    assert!(words(&page).contains("Answers get lost"), "{}", words(&page));
}

#[test]
fn a_seat_that_the_new_leader_has_sold_is_not_called_unsafe_beside_the_old_one() {
    // Call `copies` directly, so that the label with the number of copies is counted even if the current step doesn't show it.
    let tallies = |page: &Page| {
        focus::counters::copies(StageInputs::of(&page.view_context().for_feature())).iter().count()
    };
    let mut page = at_task("election-silence");
    tap(&mut page, lesson::Command::ShowMe);
    read_until(&mut page, |player| player.replay_offer().is_some());
    assert_eq!(tallies(&page), 1);
    tap(&mut page, lesson::Command::Next);
    read_until(&mut page, |player| !player.has_next_step());
    assert_eq!(tallies(&page), 0);
}

/// The [`words`] at the end of a scenario whose statements are separated by `;`.
pub(super) fn at_end(statements: &str) -> String {
    let mut page = Page::new(
        &Options { text: Some(statements.replace("; ", "\n")), ..Options::default() },
        1,
        Vec::new(),
    );
    update(&mut page, Command::Stage(stage::Command::Resize(700, 480)));
    read_until(&mut page, |player| !player.has_next_step() || player.waits_for_answer());
    words(&page)
}

#[test]
fn a_scenario_gets_its_marks_without_a_line_for_them_and_an_open_question_gets_none() {
    let start = "servers 3; state S1 S2 term 2 log 1 2; state S3 term 2 log 1 1 1; say Before.";
    let cases = [
        ("campaign S3; until S1 S2 said refused-vote; wait 30ms", "log behind"),
        ("elect S1", "voted S1"),
        ("elect S1; until logs equal", "Deleted from S3"),
    ];
    for (actions, mark) in cases {
        assert!(at_end(&format!("{start}; {actions}; say After.")).contains(mark), "{mark}");
        assert!(
            !at_end(&format!("{start}; {actions}; wait 20ms; say After.; wait 1ms; say Later."))
                .contains(mark),
            "{mark}"
        );
        assert!(
            !at_end(&format!("{start}; {actions}; ask How many?; decide how many servers leads"))
                .contains(mark),
            "{mark}"
        );
    }
}

#[test]
fn the_lessons_about_harm_members_and_time_draw_them() {
    let marks = [
        ("read-stale", "✕ out of date"),
        ("bug-leader-deletes", "✕ lost"),
        ("client-retry", "✕ ran 2×"),
        ("client-retry-session", "duplicate"),
        ("log-replication", "of 3"),
        ("membership-two-majorities", "2 of 3 old saved it, which is a majority"),
        ("task-split-vote", "+30 ms"),
    ];
    for (name, mark) in marks {
        let steps = steps(name);
        assert!(steps.iter().any(|shown| shown.contains(mark)), "{name}: {steps:?}");
    }
    assert!(steps("membership-single-step").iter().all(|shown| !shown.contains("not a member")));
}

#[test]
fn a_server_that_hears_nobody_says_so_on_a_tag_and_to_screen_readers() {
    let steps = steps("election-deaf-leader");
    assert!(steps.iter().any(|shown| shown.to_lowercase().matches("hears nobody").count() == 2), "{steps:?}");
}

#[test]
fn a_value_that_a_server_has_stored_but_not_applied_is_not_called_missing() {
    let first = steps("read-index").remove(0);
    assert!(first.contains("S3: x not applied yet") && !first.contains("no x"), "{first}");
}

#[test]
fn a_server_beside_its_log_shows_only_what_it_has_carried_out() {
    let page = at_task("story-6-raft");
    let inputs = StageInputs::of(&page.view_context().for_feature());
    assert!(
        page.player.world().hosts().iter().all(|host| plain::inside(host, inputs).as_deref() == Some("free"))
    );
}

#[test]
fn the_entries_of_a_crashed_server_stay_solid_when_a_step_is_about_the_commit_index_of_another() {
    let crashed: Vec<String> =
        steps("log-you-sell").into_iter().filter(|shown| shown.contains("S3, crashed")).collect();
    assert!(
        crashed.len() > 3
            && crashed
                .iter()
                .all(|shown| !shown.contains("S3: entry 1, term 1, seat becomes free, not known")),
        "{crashed:?}"
    );
}

#[test]
fn no_answer_has_doubled_quotation_marks() {
    let mut page = page("scenario=log-you-sell");
    read_until(&mut page, |player| !player.has_next_step());
    assert!(crate::features::tests::last_seat::has_sentence(&page, "The answer is “Say ‘sold’”."));
}
