use super::Command::{Answer, CopyLink, Open, Pick, Play, Resize, Tap, Type};
use super::{Pen, State};
use crate::features::Page;
use crate::features::prelude::*;
use crate::features::tests::{page, texts, update};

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
        assert!(page.screen.tools.has_drawn_logs);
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
