//! An author's own lesson works for its readers.

use player::SessionSource;

use super::inventing::read_until;
use super::last_seat::{has_sentence, press, shown, wait};
use super::{update, visit};
use crate::features::prelude::*;
use crate::features::{Page, lesson, scenarios, sessions, share, stage};
use crate::layout::{Drawings, layout};
use crate::prerender::render;

const TASK: &str = "title Mine\n# What it is about.\nservers 3\nelect S1\nsay S1 leads.\n# focus S1: Leads\nwait 10ms\nsay Stop it.\n\
                    goal S1 is crashed\nsolution\ncrash S1\nlabel Pull the plug\n";

fn written(text: &str) -> Page {
    let mut page = visit("at=tools/scenario/");
    update(&mut page, scenarios::Command::Type(text.to_owned()));
    update(&mut page, scenarios::Command::Run);
    page
}

/// The page that a reader gets from the link that this command makes.
fn shared(page: &mut Page, command: share::Command) -> Page {
    let packed = |effect| if let SideEffect::Pack(session) = effect { Some(session) } else { None };
    let session = update(page, command).into_iter().find_map(packed).expect("a link is made");
    update(page, share::Command::Packed("https://example.org/#s=1".to_owned()));
    let mut reader = visit("");
    update(&mut reader, sessions::Command::OpenText(SessionSource::Link, Ok(session)));
    reader
}

fn html(page: &Page) -> String {
    let on = Callback::noop();
    render(layout(page, &Drawings::new(page, page.view_context().extent, &on), &on))
}

#[test]
fn the_link_of_a_lesson_opens_at_its_first_step_without_details_and_with_the_buttons_of_its_task() {
    let mut author = written(TASK);
    read_until(&mut author, Player::is_hands_on_task);
    let mut reader = shared(&mut author, share::Command::Open);
    assert_eq!((reader.screen.detail(&reader.player), reader.player.sentence()), (Detail::Logs, Some(0)));
    assert!(
        shown(&reader).contains("Leads") && reader.player.notices.list().is_empty(),
        "{}",
        shown(&reader)
    );
    read_until(&mut reader, Player::is_hands_on_task);
    press(&mut reader, &["Pull the plug"]);
    assert!(has_sentence(&reader, "You did it."));
    assert_eq!(shared(&mut author, share::Command::Moment).player.sentence(), Some(1));
}

#[test]
fn next_skips_a_wait_of_any_length() {
    for length in ["61s", "300s"] {
        let mut page = written(&format!("servers 3\nelect S1\nsay Before.\nwait {length}\nsay After."));
        read_until(&mut page, |player| player.sentence() == Some(0));
        update(&mut page, lesson::Command::Next);
        update(&mut page, lesson::Command::Next);
        wait(&mut page, 30);
        assert_eq!((page.player.sentence(), page.player.notices.list()), (Some(1), &[][..]), "{length}");
    }
}

#[test]
fn a_label_of_any_length_is_drawn_on_a_phone_and_a_long_one_gets_a_warning() {
    let words = "The leader keeps waiting until a majority of all the servers has it";
    for length in (10..words.len()).step_by(5) {
        let text = format!(
            "servers 5\nelect S1\nrequest set x 1\nuntil all commit 1\nsay Look.\n# focus S3: {}",
            &words[..length]
        );
        let mut page = visit("");
        update(&mut page, lesson::Command::OpenText(text.clone()));
        read_until(&mut page, |player| !player.has_next_step());
        for width in [312, 382] {
            update(&mut page, stage::Command::ResizeRows(width, 320));
            assert!(html(&page).contains(">The leader"), "{length} letters in {width} px");
        }
        assert_eq!(experiment::focus_warnings(&text).len(), usize::from(length > 30), "{length}");
    }
}

#[test]
fn an_arabic_sentence_runs_from_right_to_left_even_if_it_begins_with_a_server() {
    for (sentence, is_right_to_left) in
        [("S1 يرسل السجل إلى S2", true), ("S1 sends the word قائد to S2.", false)]
    {
        let mut page = written(&format!("servers 3\nsay {sentence}"));
        read_until(&mut page, |player| player.sentence().is_some());
        assert_eq!(html(&page).contains("<span dir=\"rtl\">"), is_right_to_left, "{sentence}");
    }
}

#[test]
fn a_block_beyond_a_limit_gets_one_error() {
    let nested = format!(
        "servers 3\n{}wait 1ms\n{}",
        "repeat 2\n".repeat(scenario::Scenario::MAX_DEPTH + 1),
        "end\n".repeat(scenario::Scenario::MAX_DEPTH + 1)
    );
    let question = "ask Who?\nchoice no leader: Nobody\nchoice a leader: S1\nif B\nsay No.\nend\ndecide\n";
    let many = format!("servers 3\n{}", question.repeat(scenario::Scenario::MAX_BLOCKS + 1));
    for text in [&nested, &many, "servers 3\nrepeat 1001\nwait 1ms\nend"] {
        let errors = scenario::Scenario::parse(text).unwrap_err();
        assert_eq!(errors.0.len(), 1, "{errors}");
    }
}
