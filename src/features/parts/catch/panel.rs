//! The levels, the visitor's test, and what it did.

use catch::{Catch, Fault, Level, Verdict};

use super::suite::SuiteCheck;
use super::{Command as Own, Open, State};
use crate::features::branches;
use crate::features::prelude::*;
use crate::features::shared::draw::{switch, worded};
use crate::features::shared::editor::{Editor, text_errors};
use crate::ui::typed_in;

/// The panel.
pub(crate) fn catch(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    match cx.state.open {
        Open::Levels => levels(cx, on),
        Open::Level(flaw) => level(cx, Level::of(flaw), on),
        Open::All => all(cx, on),
    }
}

fn levels(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let stars = |level: &Level| cx.player.progress.tests.stars(level.flaw.name());
    let solved = Level::all().filter(|level| 0 < stars(level)).count();
    html! {
        <div class="library catch">
            <p>
                { "Each of these clusters has one bug. Write a test that correct Raft passes and the broken one fails." }
            </p>
            { switch(Own::KeepSecret(!cx.state.is_secret), cx.state.is_secret, None,
                html! { "For experts: don’t tell me the bug" }, on) }
            <p role="status">{ format!("{solved} of {} caught", Level::all().count()) }</p>
            <ol class="lessons">
                for level in Level::all() {
                    <li key={level.flaw.name()}>
                        <button type="button" data-control="catch-level" data-lesson={level.flaw.name()}
                            onclick={click(Own::Open(level.flaw), on)}>{ level.title }</button>
                        { shown(stars(&level)) }
                        if !cx.state.is_secret {
                            <p>{ level.task() }</p>
                        }
                    </li>
                }
            </ol>
            <p>{ "How many can you catch with one text? You can also hand it in as homework." }</p>
            { cx.view.button(Own::OpenAll, on) }
        </div>
    }
}

/// A text in which backticks mark code.
fn coded(text: &str) -> Html {
    let part = |(place, part): (usize, &str)| {
        if place % 2 == 1 {
            html! { <code>{ part }</code> }
        } else {
            part.into()
        }
    };
    text.split('`').enumerate().map(part).collect()
}

/// Stars, also for screen readers.
fn shown(stars: u8) -> Html {
    let (words, signs) = (text::count(stars.into(), "star", "stars"), "★".repeat(stars.into()));
    html! {
        if 0 < stars {
            <span class="stars" role="img" aria-label={words}>{ signs }</span>
        }
    }
}

fn level(cx: &FeatureContext<State>, level: Level, on: &Callback<Command>) -> Html {
    let tried = cx.state.tried.as_ref();
    let errors = match tried.map(|tried| &tried.verdict) {
        Some(Verdict::Invalid(errors)) => text_errors(&errors.0),
        _ => Vec::new(),
    };
    html! {
        <div class="text catch">
            <div class="text-acts">{ cx.view.button(Own::Leave, on) }<h3>{ level.title }</h3></div>
            <p>
                if cx.state.keeps_secret(cx.player) {
                    { "These servers have a bug. " }
                    { worded(Own::KeepSecret(false), "What is it?", on) }
                } else {
                    { "The bug: " }<b>{ level.task() }</b>
                }
            </p>
            <p>
                { "Write what happens, and end with what you expect. Correct Raft must pass, and the broken servers must fail. " }
                { "New leaders add an empty entry (§8) only if your test needs it." }
            </p>
            <Editor label="Your test" text={cx.state.test_text(cx.player)} {errors}
                on_input={on.reform(|text| Own::Type(text).into())} />
            <div class="text-acts" role="group" aria-label="Test">
                { cx.view.buttons([Own::Play, Own::TakeActions], on) }
                { cx.view.visible_buttons([Own::Hint], on) }
            </div>
            <div role="status">
                if let Some(tried) = tried {
                    { verdict(cx.player, &tried.verdict, level, on) }
                }
            </div>
            if 0 < cx.state.hints {
                <ol class="hints" aria-label="Hints" aria-live="polite">
                    for hint in level.hints.iter().take(cx.state.hints) {
                        <li>{ coded(hint) }</li>
                    }
                </ol>
            }
        </div>
    }
}

fn verdict(player: &Player, verdict: &Verdict, level: Level, on: &Callback<Command>) -> Html {
    match verdict {
        Verdict::Invalid(errors) => html! {
            <ul class="errors" id="text-errors">
                for (line, _, message) in text_errors(&errors.0) {
                    <li><b>{ format!("line {line}") }</b>{ " " }{ coded(&message) }</li>
                }
            </ul>
        },
        Verdict::FailsOnCorrect(failed) => html! {
            <>
                <p class="missed"><b>{ "Your expectation is wrong. " }</b>{ coded(&text::capital(&failed.to_string())) }{ "." }</p>
                for sentence in &failed.why {
                    <p>{ &sentence.headline }{ ". " }{ &sentence.detail }</p>
                }
            </>
        },
        Verdict::Stopped(_) => {
            html! { <p class="missed">{ coded(&text::capital(&verdict.to_string())) }{ "." }</p> }
        }
        Verdict::Unnoticed => html! {
            <p class="missed">
                <b>{ "Not caught. " }</b>{ "The broken servers pass your test, too. Both runs are on the stage." }
            </p>
        },
        Verdict::Caught(Catch { failure, effort, stars, parted }) => html! {
            <>
                <p class="caught"><b>{ "Caught! " }</b>{ shown(*stars) }</p>
                <p>{ format!("On the broken servers, {failure}.") }</p>
                <p>
                    { format!("The two runs differ from {} s on. ", text::seconds(*parted)) }
                    { worded(branches::Command::GoTo(player.run.branch().id(), Some(*parted)), "Go there", on) }
                </p>
                <p>{ format!("Your test has {} points, and the shortest known one has {}. Each step is one point, and each fault one more.",
                    effort.points(), level.shortest().points()) }</p>
                if let Some(next) = level.next() {
                    { worded(Own::Open(next.flaw), "Next bug", on) }
                }
            </>
        },
    }
}

fn all(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let checked = cx.state.checked.as_ref();
    let errors =
        checked.iter().flat_map(|checked| &checked.suite.tests).filter_map(|test| match &test.scenario {
            Err(Fault::Invalid(errors)) => Some(text_errors(&errors.0)),
            _ => None,
        });
    html! {
        <div class="text catch">
            <div class="text-acts">{ cx.view.button(Own::Leave, on) }<h3>{ "One text for all" }</h3></div>
            <p>{ "Write several tests, each with a title. How many bugs do they catch?" }</p>
            <Editor label="Your test" text={cx.state.test_text(cx.player)} errors={errors.flatten().collect::<Vec<_>>()}
                on_input={on.reform(|text| Own::Type(text).into())} />
            <div class="text-acts">{ cx.view.button(Own::Check, on) }</div>
            if let Some(checked) = checked {
                { found(cx, checked, on) }
            }
        </div>
    }
}

fn found(
    cx: &FeatureContext<State>,
    SuiteCheck { suite, found }: &SuiteCheck,
    on: &Callback<Command>,
) -> Html {
    let caught = found.iter().filter(|(_, by)| by.is_some()).count();
    let typed = on.reform(|event: InputEvent| Command::Catch(Own::TypeNumber(typed_in(event))));
    html! {
        <>
            for test in &suite.tests {
                if let Err(fault) = &test.scenario {
                    <p class="missed"><b>{ format!("{}: ", name(&test.title, test.line)) }</b>{ coded(&fault.to_string()) }</p>
                }
            }
            <p role="status">
                if cx.state.is_checking() {
                    { "Checking …" }
                } else {
                    <b>{ format!("{caught} of {} caught", found.len()) }</b>
                }
            </p>
            <table>
                for (level, by) in found {
                    <tr>
                        <th scope="row">{ if cx.state.is_secret { level.title.to_owned() } else { level.task() } }</th>
                        <td>{ by.map_or("–".to_owned(), |place| name(&suite.tests[place].title, suite.tests[place].line)) }</td>
                    </tr>
                }
            </table>
            if 0 < caught && !cx.state.is_checking() {
                <p>{ "Is this your homework? The completion code contains your tests." }</p>
                if cx.player.student().is_none() {
                    <label class="field">
                        <span>{ "Your student number" }</span>
                        <input value={cx.state.number.clone()} maxlength="40" autocomplete="off" oninput={typed} />
                    </label>
                }
                if let Some(code) = cx.state.code_of_tests(cx.player) {
                    <div class="completion"><code>{ code }</code>{ cx.view.button(Own::CopyCode, on) }</div>
                }
            }
        </>
    }
}

/// What a test is called.
fn name(title: &str, line: u32) -> String {
    if title.is_empty() { format!("line {line}") } else { title.to_owned() }
}
