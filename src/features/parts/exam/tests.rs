use super::Command::{Answer, CopyLink, Open, Pick, Play, PlayOn, Resize, Tap, Type};
use super::{Pen, State};
use crate::features::prelude::*;
use crate::features::tests::{page, texts, update, visit};
use crate::features::{Page, lesson, sessions, stage, time};

fn shown(page: &Page) -> String {
    texts(page.state::<State>().view(&page.view_context(), &Callback::noop())).join(" ")
}

fn line(page: &Page) -> String {
    page.state::<State>().named.logs.to_string()
}

#[test]
fn taps_write_entries_erase_them_and_make_a_log_unknown() {
    let mut page = page("logs=1/1/1");
    for command in [
        Pick(Pen::Term(3)),
        Tap(0, 2),
        Tap(1, 0),
        Pick(Pen::Eraser),
        Tap(0, 2),
        Pick(Pen::Unknown),
        Tap(2, 0),
        Resize(4),
    ] {
        update(&mut page, command);
    }
    assert_eq!((page.player.scene, &*line(&page)), (Scene::Exam, "1,3/3/x/x"));
    assert_eq!(page.state::<State>().text, "S1: 1 3\nS2: 3\nS3: ?\nS4: ?");
}

#[test]
fn a_text_with_a_mistake_stays_beside_its_error_and_no_earlier_answer_does() {
    let mut page = page("logs=1,1/1,2/1,3");
    update(&mut page, Type("S1: 1 one".to_owned()));
    assert!(shown(&page).contains("Line 1: “one” isn't a term") && !shown(&page).contains("these logs can"));
    assert_eq!((&*page.state::<State>().text, &*line(&page)), ("S1: 1 one", "1,1/1,2/1,3"));
}

#[test]
fn the_names_of_the_writer_are_in_the_answer_and_stay_after_a_tap() {
    let mut page = page("logs");
    update(&mut page, Type("S0: 1 1 2\nS1: 1\nS2: 1 1".to_owned()));
    assert!(shown(&page).contains("S1 can't win") && shown(&page).contains("S2 can win"));
    update(&mut page, Tap(1, 1));
    update(&mut page, Resize(4));
    assert_eq!(page.state::<State>().text, "S0: 1 1 2\nS1: 1 1\nS2: 1 1\nS3: ?");
}

#[test]
fn a_link_has_the_logs() {
    let mut page = page("logs");
    page.screen.location.address = "https://raft.example/".to_owned();
    update(&mut page, Type("S1 term 4: 1 2\nS3: -".to_owned()));
    assert!(
        update(&mut page, CopyLink)
            .contains(&SideEffect::Copy("https://raft.example/?logs=1,2_4/x/-".to_owned()))
    );
}

#[test]
fn a_history_and_both_futures_open_on_the_stage_with_a_way_back() {
    let mut page = page("logs");
    for (future, title) in [
        (None, "How these logs can occur"),
        (Some((1, true)), "What can become of entry 2"),
        (Some((1, false)), "What can become of entry 2"),
    ] {
        update(&mut page, Open(String::new()));
        update(&mut page, Play(future));
        assert_eq!((page.player.scene, page.player.scenario_title()), (Scene::Frame, Some(title)));
        assert!(page.player.origin().is_drawn_logs());
    }
}

#[test]
fn practice_hides_the_answers_until_the_reader_has_given_one() {
    for kind in ["practice-occur", "practice-commit"] {
        let mut page = page(&format!("logs={kind}"));
        let (first, is_yes) =
            (line(&page), page.state::<State>().quiz.as_ref().is_some_and(|quiz| quiz.puzzle.is_yes));
        assert!(!shown(&page).contains("these logs can"), "{}", shown(&page));
        update(&mut page, Answer(is_yes));
        assert!(shown(&page).contains("Right.") && shown(&page).contains("these logs can"));
        update(&mut page, Open(kind.to_owned()));
        assert!(line(&page) != first && page.state::<State>().is_asking());
    }
}

/// The terms of each server's entries.
fn logs(page: &Page) -> Vec<Vec<u64>> {
    let terms = |host: &Host| host.log().iter().map(|entry| entry.term.0).collect();
    page.player.world().hosts().iter().map(terms).collect()
}

fn play_to_the_end(page: &mut Page, future: Option<(usize, bool)>) {
    update(page, Play(future));
    while page.player.has_next_step() || !page.player.is_over() {
        update(page, lesson::Command::Next);
        update(page, time::Command::Pass(100_000));
    }
}

/// Checks that in free play the cluster elects a leader without help and commits a write, and that the run is restored after a reload.
fn check_free_play(page: &mut Page) {
    assert!(page.player.is_free_play());
    assert_eq!(page.player.world().setup().config, raft::Config::default());
    while page.player.world().leader().is_none() {
        assert!(page.player.world().now() < Time::from_micros(2_000_000), "no server is elected");
        update(page, time::Command::Pass(200_000));
    }
    update(page, stage::Command::Send);
    while page.player.receipts()[0].fate == experiment::Fate::Waiting {
        update(page, time::Command::Pass(200_000));
    }
    assert_eq!(page.player.receipts()[0].fate, experiment::Fate::Done);
    assert!(page.player.run.judges().violations().is_empty());
    let mut reloaded = visit("");
    let session = Ok(page.session().unwrap());
    update(&mut reloaded, sessions::Command::OpenText(player::SessionSource::Reload, session));
    assert_eq!(reloaded.player.world().digest(), page.player.world().digest());
}

#[test]
fn drawn_logs_open_in_free_play_from_the_editor_and_from_the_end_of_their_history() {
    for has_watched in [false, true] {
        let mut page = visit("logs=1,3,3/1,2,2/1,3,3");
        if has_watched {
            play_to_the_end(&mut page, None);
        }
        update(&mut page, PlayOn);
        assert_eq!(logs(&page), [[1, 3, 3], [1, 2, 2], [1, 3, 3]]);
        check_free_play(&mut page);
        assert_ne!(page.player.world().leader(), Some(ServerId::new(2)), "its log is too old to win");
    }
}

#[test]
fn any_logs_that_can_occur_can_be_played_on() {
    let mut played = 0;
    for seed in 0..12 {
        let mut page = visit(&format!("seed={seed}&logs=practice-commit"));
        let drawn: Vec<_> =
            page.state::<State>().named.logs.servers().iter().map(|server| server.log.clone()).collect();
        update(&mut page, PlayOn);
        if page.player.scene == Scene::Frame {
            assert_eq!(logs(&page).into_iter().map(Some).collect::<Vec<_>>(), drawn, "seed {seed}");
            check_free_play(&mut page);
            played += 1;
        }
    }
    assert_eq!(played, 12);
}

#[test]
fn free_play_goes_on_from_the_end_of_a_future() {
    for keeps in [true, false] {
        let mut page = visit("logs");
        play_to_the_end(&mut page, Some((1, keeps)));
        let at_end = logs(&page);
        update(&mut page, PlayOn);
        assert_eq!(logs(&page), at_end);
        check_free_play(&mut page);
    }
}

#[test]
fn at_the_end_of_a_history_no_answer_is_on_its_way_to_a_client_that_has_given_up() {
    let mut page = visit("logs=1,3,3/1,2,2/1,3,3");
    play_to_the_end(&mut page, None);
    assert!(page.player.world().flights().all(|(_, flight)| flight.packet.client().is_none()));
    let results = lesson::step::results(&page.view_context(), &Callback::noop());
    assert_eq!(texts(results), [""; 0], "the visitor has predicted nothing");
}
