//! What every step of every lesson draws. `tests/lesson-pictures.txt` records that, so that no picture changes unnoticed.

use std::fmt::Write;

use super::*;
use crate::features::logs;
use crate::features::shared::context::ViewContext;
use crate::prerender::render;

const RECORD: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/lesson-pictures.txt");

/// The picture of a step in a line: its labels, the facts below the cluster, and what stands out in the logs.
fn drawn(cx: &ViewContext) -> String {
    let inputs = StageInputs::of(&cx.for_feature());
    let background = background(inputs);
    let place = |label: &label::Label| match label.anchor.way() {
        Some([from, to]) => format!("{}->{}", text::endpoint(from), text::endpoint(to)),
        None => label.anchor.servers().iter().map(|server| server.to_string()).collect(),
    };
    let shown = render(picture(&(super::super::view(background.clone(), inputs), false, Callback::noop())));
    let labels = background.focus.labels.iter().filter(|label| label.forms.iter().any(|words| shown.contains(&**words) || words.contains('\'')));
    let labels = labels.map(|label| format!("{} “{}{}”", place(label), label.tone.sign(), label.forms[0]));
    let facts = focus::facts::of_step(inputs).into_iter().map(|fact| fact.words);
    labels.chain(facts).chain(logs::emphasized(cx)).collect::<Vec<_>>().join("; ")
}

/// Each step of a scenario with its picture on a laptop, including those of the solution, the detours and the replay.
fn pictures(text: &str) -> Vec<(String, String)> {
    let mut page = Page::new(&Options { text: Some(text.to_owned()), ..Options::default() }, 1, Vec::new());
    update(&mut page, Command::Stage(stage::Command::Resize(860, 380)));
    let mut steps = Vec::new();
    page.player.rehearse(&mut |player| {
        let mut cx = page.view_context();
        cx.player = player;
        if let Some(line) = player.current_line().filter(|_| player.is_at_step()) {
            steps.push((line.statement.to_string(), drawn(&cx)));
        }
    });
    steps.dedup_by(|later, earlier| later.0 == earlier.0);
    steps
}

#[test]
#[ignore = "slow"]
fn each_step_of_each_lesson_draws_what_is_recorded() {
    let mut record = String::new();
    for lesson in lessons::LESSONS {
        writeln!(record, "{}", lesson.name).unwrap();
        for (step, picture) in pictures(lesson.text()) {
            writeln!(record, "  {step}\n      {picture}").unwrap();
        }
    }
    std::fs::write(RECORD, record).unwrap();
}
