//! Tests the steps that the editor proposes for a figure (a recorded run with captions). They must show the run's main events and explain
//! why those events happen.

use super::*;
use crate::prerender::render;
use pictures::Show;

/// The example scenarios in `tests/scenes`, each with the phrases that must appear in its captions.
const SCENES: [(&str, &[&str]); 14] = [
    (
        "eyes",
        &[
            "S3 needs a majority, but can reach only 2 of 5",
            "S3 hasn't heard about the new term",
            "S2 commits x←9",
        ],
    ),
    ("figure-7", &["S1 won term 8", "It had the votes of"]),
    (
        "figure-8d",
        &["counts copies only for its own term", "x←2 reached a majority, but a leader replaced it"],
    ),
    ("figure-8e", &["counts copies only for its own term", "x←2 is committed"]),
    ("joint", &["needs a majority of both the old and the new members"]),
    ("no", &["The logs of S1 and S5 are too old to win", "refuses to vote for S5"]),
    ("one-way", &["S3 appends x←8", "doesn't get replies from a majority"]),
    ("overwritten", &["S3 deletes x←8", "commits x←11"]),
    ("sides", &["S2 won term 2", "Nobody can win an election until a link heals"]),
    ("snapshot", &["S3's log ends in term 1, and S1's in term 2"]),
    ("stale", &["switches off a Raft rule", "but the write x←8 had already completed"]),
    ("step", &["S4 also asked for votes, but couldn't win", "S4 deletes x←8", "S1 commits x←11"]),
    ("tie", &["the votes are split: 2 for S1 and 2 for S2"]),
    ("timers", &["S1 starts an election"]),
];

fn scene(name: &str) -> Page {
    figure_of(
        &std::fs::read_to_string(format!("{}/tests/scenes/{name}.raft", env!("CARGO_MANIFEST_DIR"))).unwrap(),
    )
}

/// Performs `statements` in free play, and then opens the editor.
fn played(query: &str, statements: &str) -> Page {
    let mut page = visit(&format!("at=playground/&{query}"));
    let leader = page.player.world().leader().unwrap();
    for statement in statements.split("; ") {
        let server = || statement.rsplit('S').next().unwrap().parse().map_or(leader, ServerId::new);
        match statement.split(' ').next().unwrap() {
            "crash" => page.act(Action::Server(server(), ServerAction::Crash)),
            "restart" => page.act(Action::Server(server(), ServerAction::Restart)),
            "timeout" => page.act(Action::Server(server(), ServerAction::TimeOut)),
            "compact" => page.act(Action::Server(server(), ServerAction::Compact)),
            "align" => page.act(Action::Cluster(sim::ClusterAction::LineUpTimers)),
            "replace" => page.act(replacement(leader, server())),
            "send" => _ = update(&mut page, stage::Command::Send),
            millis => wait(&mut page, millis.parse().unwrap()),
        }
    }
    update(&mut page, Do::Open);
    page
}

/// A membership change for a cluster of seven that replaces the leader and one follower with S8.
fn replacement(leader: ServerId, follower: ServerId) -> Action {
    let voters = ServerSet::first(8).without(leader).without(follower);
    Action::Cluster(sim::ClusterAction::ChangeMembership { via: None, change: raft::Change::Replace(voters) })
}

#[track_caller]
fn step_with(page: &mut Page, words: &str) -> usize {
    let all = captions(page);
    all.iter()
        .position(|caption| caption.contains(words))
        .unwrap_or_else(|| panic!("no “{words}” in {all:#?}"))
}

fn picture(page: &mut Page, step: usize) -> String {
    render(pictures::draw(&editor(page).stills(), Show::ClusterAndLogs).swap_remove(step))
}

fn restriction() -> Page {
    played("servers=3&seed=8", "crash S2; send; 100; send; 100; crash; restart S2; timeout S2; 900")
}

#[test]
fn the_figure_of_each_scene_has_its_point_in_a_step() {
    let mut missing = Vec::new();
    for (name, points) in SCENES {
        let mut page = scene(name);
        let all = captions(&mut page);
        missing.extend(
            points
                .iter()
                .filter(|point| !all.concat().contains(*point))
                .map(|point| format!("{name}: no “{point}” in {all:#?}")),
        );
    }
    assert!(missing.is_empty(), "{}", missing.join("\n"));
}

#[test]
fn a_refused_vote_is_a_step_with_its_request_and_its_reason() {
    let mut page = restriction();
    let step = step_with(&mut page, "refuses to vote for S2");
    let drawn = picture(&mut page, step);
    assert!(["Vote", "log behind", ">candidate<"].iter().all(|words| drawn.contains(words)), "{drawn}");
}

#[test]
fn a_plain_write_shows_the_request_the_copies_the_commit_and_the_answer() {
    let mut page = played("seed=7", "send; 300");
    let points = [
        "A client sends x←8",
        "first follower to store x←8",
        "commits x←8",
        "The request was answered after",
    ];
    let steps = points.map(|words| step_with(&mut page, words));
    assert!(steps.is_sorted_by(|one, next| one < next), "{:#?}", captions(&mut page));
    assert_eq!(steps[3], captions(&mut page).len() - 1, "no late reply follows the answer");
}

#[test]
fn a_snapshot_is_seen_to_be_sent_and_installed_although_entries_follow() {
    let mut page = played("seed=5", "crash S1; send; send; 200; compact; send; 200; restart S1; 400");
    step_with(&mut page, "S1 installs");
    assert!(!captions(&mut page).concat().contains("heartbeat"), "{:#?}", captions(&mut page));
}

#[test]
fn a_server_that_catches_up_is_first_seen_with_its_short_log() {
    let mut page = played("seed=5", "crash S1; send; send; send; send; 200; restart S1; 400");
    let [back, caught_up] = ["S1 restarts", "S1 caught up"].map(|words| step_with(&mut page, words));
    let moment = editor(&mut page).figure.steps[back].moment;
    assert!(back < caught_up && editor(&mut page).recording.at(moment).world().hosts()[0].log().len() == 1);
}

#[test]
fn each_stop_of_step_is_on_the_timeline() {
    let mut page = restriction();
    let mut run = page.player.run.clone();
    run.seek(run.history().begins_at());
    while run.moment().events < run.end().events && run.step() {
        let Some((decided, _)) = run.last_decision() else { continue };
        assert!(editor(&mut page).recording.changes.iter().any(|change| change.moment == decided));
    }
}

#[test]
fn a_step_as_its_server_knows_it_looks_so_in_the_picture_and_for_the_reader() {
    let mut page = restriction();
    let step = step_with(&mut page, "refuses to vote for S2");
    update(&mut page, Do::Edit(step, Edit::ToggleKnown));
    assert!(picture(&mut page, step).contains("as-known"));
    let mut reader = follow_link(&mut page);
    for index in 0..=step + 1 {
        assert_eq!(
            reader.player.inspection.sight.as_ref().is_some_and(|sight| sight.message.is_some()),
            index == step
        );
        update(&mut reader, lesson::Command::Next);
        while reader.player.sentence() == Some(index) && reader.player.has_next_step() {
            update(&mut reader, time::Command::Pass(250_000));
        }
    }
}

#[test]
fn a_long_run_lists_each_outcome_that_is_left_out_and_a_click_adds_it() {
    let mut page =
        played("seed=7", &["timeout S1; 300; send; 100; timeout S2; 300; send; 100"; 3].join("; "));
    let left_out: Vec<_> = editor(&mut page).left_out().into_iter().cloned().collect();
    let told = [captions(&mut page), left_out.iter().map(|outcome| outcome.sentence.clone()).collect()]
        .concat()
        .concat();
    assert!((2..=7).all(|term| told.contains(&format!("won term {term}"))), "{told}");
    let add = Do::AddAt(editor(&mut page).recording.change_at(left_out[0].moment));
    update(&mut page, add);
    assert_eq!(
        (captions(&mut page).len(), editor(&mut page).left_out().len()),
        (editor::MAX_PROPOSED + 1, left_out.len() - 1)
    );
}

#[test]
fn figure_8_ends_with_a_caption_that_its_picture_bears_out() {
    let mut page = visit("scenario=log-figure-8");
    update(&mut page, Do::Open);
    let last = captions(&mut page).pop().unwrap();
    assert!(last.contains("S5 has replaced its entries 2 and 3") && !last.contains("wait"), "{last}");
}

#[test]
#[ignore = "slow"]
fn a_proposed_caption_has_at_most_three_sentences_and_repeats_none_of_the_one_before() {
    use super::super::captions::{MAX_SENTENCES, sentences_in};
    let long_run =
        played("seed=7", &["timeout S1; 300; send; send; crash S4; 100; restart S4; 100"; 3].join("; "));
    for mut page in SCENES.into_iter().map(|(name, _)| scene(name)).chain([restriction(), long_run]) {
        let all = captions(&mut page);
        let sentences: Vec<Vec<&str>> = all.iter().map(|caption| sentences_in(caption)).collect();
        assert!(sentences.iter().all(|caption| caption.len() <= MAX_SENTENCES), "{all:#?}");
        assert!(
            sentences.windows(2).all(|pair| pair[1].iter().all(|sentence| !pair[0].contains(sentence))),
            "{all:#?}"
        );
    }
}

#[test]
fn a_write_that_has_waited_for_a_majority_gets_a_step_while_it_waits() {
    let mut page = played("seed=45", "crash S1; 20; crash S2; 20; crash S3; 20; send; 220; restart S1; 300");
    let stuck = step_with(&mut page, "first follower to store x←8");
    assert!(stuck < step_with(&mut page, "S1 restarts"));
}

#[test]
fn a_leader_that_is_deposed_by_a_cut_off_follower_gets_a_step_and_idle_campaigns_get_none() {
    let mut page =
        figure_of("servers 5\nseed 1\nelect S1\nwait 100ms\npartition S2\nwait 1500ms\nheal\nwait 900ms");
    step_with(&mut page, "S1 stepped down, because");
    let all = captions(&mut page);
    assert!(all.iter().filter(|caption| caption.contains("S2 starts an election")).count() <= 2, "{all:#?}");
}

/// Returns the index of the first step that contains each phrase. Asserts that these steps are distinct and in the given order.
#[track_caller]
fn steps_in_order<const N: usize>(page: &mut Page, points: [&str; N]) -> [usize; N] {
    let steps = points.map(|words| step_with(page, words));
    assert!(steps.is_sorted_by(|one, next| one < next), "{:#?}", captions(page));
    steps
}

#[test]
fn a_change_of_members_is_told_as_joint_new_step_down_and_election() {
    let mut page = played("servers=7&seed=7", "send; 200; replace S1; 300; send; 70");
    let points = [
        "appends a joint configuration",
        "appends the new configuration",
        "so it steps down",
        " won term",
        "commits x←9",
    ];
    let [_, _, changed, _, committed] = steps_in_order(&mut page, points);
    assert_eq!(committed, captions(&mut page).len() - 1, "one commit is one step");
    assert!(!picture(&mut page, changed).contains("S8, not a member"));
    assert!(!picture(&mut page, committed).contains(">✓ Voted"));
    let editor = editor(&mut page);
    assert_eq!(editor.figure.title(&editor.facts), "A change of members");
}

#[test]
fn routine_writes_share_a_step_and_leave_room_for_a_snapshot() {
    let writes = "send; 100; ".repeat(4);
    let mut page =
        played("servers=3&seed=7", &format!("crash S1; {writes}compact; 50; send; 100; restart S1; 400"));
    steps_in_order(
        &mut page,
        ["4 committed writes in a row", "compact", "will send a snapshot", "S1 installs"],
    );
    let all = captions(&mut page);
    assert_eq!(all.iter().filter(|caption| caption.contains(" commits ")).count(), 2, "{all:#?}");
    assert!((0..all.len()).all(|step| !picture(&mut page, step).contains("0 %")));
}

#[test]
fn a_split_vote_is_shown_after_its_refusals_with_a_count_for_each_candidate() {
    let mut page = played("seed=7", "crash; align; 900");
    let [aligned, split] = steps_in_order(&mut page, ["expire at the same time", "is a tie"]);
    assert_eq!(captions(&mut page)[split].matches("1 for S").count(), 4);
    let drawn = picture(&mut page, split);
    assert_eq!((drawn.matches(">candidate<").count(), drawn.matches(">1 vote<").count()), (4, 4));
    assert_eq!(picture(&mut page, aligned).matches("deadline").count(), 4);
}
