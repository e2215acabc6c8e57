//! Tests that the captions match the pictures, both in a figure made from a lesson and in a printed lesson.

use super::*;
use crate::prerender::render;
use captions::sentences_in;
use lesson_captions::{Drawn, not_drawn};
use outputs::Outputs;
use pictures::Show;
use scenario::focus::Comments;

fn of_lesson(name: &str) -> Page {
    let mut page = visit(&format!("scenario={name}"));
    update(&mut page, Do::Open);
    page
}

fn saved(page: &mut Page, show: Show) -> String {
    render(Outputs { show: Some(show), ..Outputs::default() }.sheet(editor(page)).draw())
}

/// Calls `check` for each step of each lesson. `check` receives the lesson's name, the step's text, the step's caption and a function. That
/// function takes what the pictures show (`Drawn`), and returns the sentences that the caption must then leave out.
fn for_all_sentences(mut check: impl FnMut(&str, &scenario::Text, String, &dyn Fn(Drawn) -> Vec<String>)) {
    for lesson in lessons::LESSONS {
        let whole = Scenario::parse(lesson.text()).expect("a lesson is valid");
        let comments = Comments::parse(lesson.text());
        for line in &whole.lines {
            if let Statement::Say(text) = &line.statement {
                let caption = lesson_captions::caption(text, line.number, &whole, &comments);
                check(lesson.name, text, caption, &|drawn| not_drawn(text, line.number, &comments, drawn));
            }
        }
    }
}

#[test]
fn no_caption_gives_an_order_or_names_a_control_and_each_task_keeps_its_goal() {
    const FOR_LEARNERS: [&str; 9] = [
        "your turn",
        "press ",
        "click ",
        "tap ",
        "button",
        "hint",
        "called time out",
        "don't crash",
        "try to sell",
    ];
    for_all_sentences(|lesson, _, caption, _| {
        let lowercase = caption.to_lowercase();
        assert!(FOR_LEARNERS.iter().all(|words| !lowercase.contains(words)), "{lesson}: {caption}");
    });
    for lesson in lessons::LESSONS.iter().filter(|lesson| lesson.is_task()) {
        let whole = Scenario::parse(lesson.text()).expect("a lesson is valid");
        let comments = Comments::parse(lesson.text());
        let mut captions = whole.lines.iter().filter_map(|line| {
            Some(lesson_captions::caption(line.statement.prose()?, line.number, &whole, &comments))
        });
        assert!(captions.any(|caption| caption.contains("Goal: ")), "{} has an unknown order", lesson.name);
    }
}

#[test]
fn no_caption_points_at_a_symbol_that_its_picture_lacks() {
    const OF_CLUSTER: [&str; 6] = ["ring", "rings", "cross", "arrow", "dot", "circle"];
    const OF_LOGS: [&str; 7] = ["cell", "cells", "dashed", "solid", "row", "column", "label"];
    for (symbols, drawn) in [
        (&OF_CLUSTER[..], Drawn { cluster: false, logs: true }),
        (&OF_LOGS, Drawn { cluster: true, logs: false }),
        (&["table"], Drawn { cluster: true, logs: true }),
    ] {
        for_all_sentences(|lesson, _, caption, not_drawn| {
            let rest = not_drawn(drawn).iter().fold(caption, |rest, sentence| rest.replace(sentence, ""));
            let mut words = rest.split(|letter: char| !letter.is_alphabetic());
            assert!(!words.any(|word| symbols.contains(&word)), "{lesson}: {rest}");
        });
    }
}

#[test]
fn a_step_that_loses_a_sentence_has_as_many_sentences_in_chinese() {
    let catalog = std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/po/zh-Hans.po")).unwrap();
    let mut mismatches = Vec::new();
    for_all_sentences(|_, text, caption, not_drawn| {
        if caption != text.as_str() || !not_drawn(Drawn { cluster: false, logs: false }).is_empty() {
            let entry = catalog.split_once(&format!("msgid \"{}\"\nmsgstr \"", text.as_str()));
            let chinese = entry.and_then(|(_, rest)| rest.split_once("\"\n")).map_or("", |(words, _)| words);
            if sentences_in(chinese).len() != sentences_in(text.as_str()).len() {
                mismatches.push(format!("{} {chinese}", text.as_str()));
            }
        }
    });
    assert_eq!(mismatches, [""; 0]);
}

#[test]
fn figure_8_numbers_its_steps_and_names_the_red_cross_only_where_it_is_drawn() {
    let mut page = of_lesson("log-figure-8");
    let logs = saved(&mut page, Show::Logs);
    assert!(logs.contains("<b>(1) </b>This is Figure 8 (b)") && !logs.contains("red cross"));
    assert!(saved(&mut page, Show::Cluster).contains("The red cross is a cut link."));
    assert!(saved(&mut of_lesson("log-partition"), Show::Logs).contains("<b>(a) </b>"));
}

#[test]
fn each_server_has_the_same_place_in_all_steps() {
    let splits = "servers 5\nelect S1\nsay A.\npartition S1 S3\nsay B.\nheal\npartition S1 S4\nrequest C1 S1 set x 1\nsay C.";
    let lessons = ["timing-far-apart", "log-figure-8", "membership-joint", "story-5-log"].map(of_lesson);
    for mut page in lessons.into_iter().chain([figure_of(splits)]) {
        let sheet = saved(&mut page, Show::Cluster);
        let mut places: Vec<&str> = sheet.split("<g ").filter(|tag| tag.contains("data-server=")).collect();
        let steps = editor(&mut page).facts.len();
        assert!(steps <= places.len() / 3, "{sheet}");
        let attribute = |tag: &str, name: &str| Some(tag.split_once(name)?.1.split('"').nth(1)?.to_owned());
        places.sort_by_key(|tag| attribute(tag, "data-server="));
        for same in
            places.chunk_by(|one, other| attribute(one, "data-server=") == attribute(other, "data-server="))
        {
            let place = |tag: &str| attribute(tag, "transform=").expect("a server has a place");
            assert!(same.iter().all(|tag| place(tag) == place(same[0])), "{same:#?}");
        }
    }
}

#[test]
fn a_printed_lesson_has_all_its_steps_unless_it_is_homework() {
    let printed = |query: &str| {
        let mut page = visit(query);
        update(&mut page, Command::Print(Some(Paper::Frame)));
        page.state::<State>().printed.clone().map(|steps| render(steps).matches("<figure").count())
    };
    let steps = editor(&mut of_lesson("log-figure-8")).facts.len();
    assert_eq!(printed("scenario=log-figure-8"), Some(steps));
    assert_eq!(printed("scenario=log-figure-8&for=7"), None);
    assert_eq!(printed("at=playground/"), None);
}
