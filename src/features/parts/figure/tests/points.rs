//! The proposed steps show what a run is about, and why.

use super::*;
use crate::prerender::render;
use pictures::Show;

/// The scenes of the designs, each with what some step must say.
const SCENES: [(&str, &[&str]); 14] = [
    ("eyes", &["S3 hasn't committed x←8", "S3 hasn't heard of the new term", "S2 commits x←9"]),
    ("figure-7", &["S1 becomes leader of term 8. It has the votes of"]),
    ("figure-8d", &["counts copies only for its own term", "A majority had x←2, but it was never committed"]),
    ("figure-8e", &["counts copies only for its own term", "S1 commits entries 1"]),
    ("joint", &["it needs a majority of both lists"]),
    ("no", &["S1 refuses S5", "S2 refuses S5", "S3 refuses S5"]),
    ("one-way", &["S3 hasn't committed x←8", "can't hear a majority"]),
    ("overwritten", &["S3 deletes entries 2", "was never committed"]),
    ("sides", &["S3 hasn't heard of the new term", "No side of the split has a majority"]),
    ("snapshot", &["S1 has a snapshot"]),
    ("stale", &["switches a rule of Raft off", "That is out of date: x←8 was done"]),
    ("step", &["S4's log is longer, but ends in an older term", "deletes entries 2", "S1 commits x←11"]),
    ("tie", &["S5 voted for S1. S4 voted for S2. The vote has split"]),
    ("timers", &["S1 starts an election"]),
];

fn scene(name: &str) -> Page {
    figure_of(
        &std::fs::read_to_string(format!("{}/tests/scenes/{name}.raft", env!("CARGO_MANIFEST_DIR"))).unwrap(),
    )
}

/// Free play after some statements, in the editor.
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
            "send" => _ = update(&mut page, stage::Command::Send),
            millis => wait(&mut page, millis.parse().unwrap()),
        }
    }
    update(&mut page, Do::Open);
    page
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
    for (name, points) in SCENES {
        let mut page = scene(name);
        points.iter().for_each(|point| _ = step_with(&mut page, point));
    }
}

#[test]
fn a_refused_vote_is_a_step_with_its_request_and_its_reason() {
    let mut page = restriction();
    let step = step_with(&mut page, "refuses S2 its vote");
    let drawn = picture(&mut page, step);
    assert!(["Vote", "log behind", ">candidate<"].iter().all(|words| drawn.contains(words)), "{drawn}");
}

#[test]
fn each_refusal_that_a_caption_counts_is_drawn() {
    let mut page = figure_of("state S1 term 1\nstate S2 S3 S4 S5 term 1 log 1\ntimeout S1\nwait 60ms");
    let step = step_with(&mut page, "S2, S3, S4 and S5 have refused it for its log");
    let drawn = picture(&mut page, step);
    let in_flight = drawn.matches("data-message").count();
    assert!(drawn.matches("past refuses").count() + in_flight >= 4, "{drawn}");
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
    let [back, caught_up] =
        ["S1 restarts", "Now S1 has the same log"].map(|words| step_with(&mut page, words));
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
    let step = step_with(&mut page, "refuses S2 its vote");
    update(&mut page, Do::Edit(step, Edit::ToggleKnown));
    assert!(picture(&mut page, step).contains("as-known"));
    let mut reader = follow_link(&mut page);
    for index in 0..=step + 1 {
        assert_eq!(
            reader.screen.tools.sight.as_ref().is_some_and(|sight| sight.message.is_some()),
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
    let left_out: Vec<_> = editor(&mut page).left_out().into_iter().copied().collect();
    let told =
        [captions(&mut page), left_out.iter().map(|outcome| outcome.sentence()).collect()].concat().concat();
    assert!((2..=7).all(|term| told.contains(&format!("becomes leader of term {term}"))), "{told}");
    let add = Do::AddAt(editor(&mut page).recording.change_at(left_out[0].moment));
    update(&mut page, add);
    assert_eq!(
        (captions(&mut page).len(), editor(&mut page).left_out().len()),
        (editor::MAX_PROPOSED + 1, left_out.len() - 1)
    );
}

#[test]
fn the_diagram_names_its_messages_faults_and_symbols_and_a_long_calm_adds_nothing() {
    let [short, long] = [300, 9_000].map(|calm| {
        let mut page = played("seed=7", &format!("send; {calm}; crash; timeout S1; 100"));
        update(&mut page, Do::Show(Show::Messages));
        render(page.state::<State>().messages.clone().unwrap())
    });
    for words in [">RequestVote<", ">x←8, t1<", "S3 crashes<", ">Yes<", "candidate", "is lost"] {
        assert!(short.contains(words), "{words}");
    }
    assert_eq!(short.matches("heartbeat, t1").count(), long.matches("heartbeat, t1").count());
}

#[test]
fn figure_8_ends_with_a_caption_that_its_picture_bears_out() {
    let mut page = visit("scenario=log-figure-8");
    update(&mut page, Do::Open);
    let last = captions(&mut page).pop().unwrap();
    assert!(last.ends_with("Now S1 has the same log as S5.") && !last.contains("wait"), "{last}");
}
