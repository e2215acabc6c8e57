//! Draws the *Catch the bug* panel: the list of levels, the test editor, and the test results.

use catch::{Catch, Fault, Level, Verdict};

use super::suite::SuiteCheck;
use super::{Command as CatchCommand, Open, State};
use crate::features::branches;
use crate::features::prelude::*;
use crate::features::shared::draft_bar;
use crate::features::shared::draw::{labeled_button, switch};
use crate::features::shared::editor::{Editor, text_errors};
use crate::features::shared::route::page_href;
use crate::ui::input_value;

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
                { translated("Each of these clusters has one bug. Write a test that passes on correct Raft and fails on the buggy cluster.") }
                { language::gap() }<b data-say="">{ tr!("{solved} of {} caught", Level::all().count()) }</b>
            </p>
            <ol class="lessons">
                for level in Level::all() {
                    <li key={level.flaw.name()}>
                        <button type="button" data-control="catch-level" data-lesson={level.flaw.name()}
                            onclick={click(CatchCommand::Open(level.flaw), on)}>{ translated(level.title) }</button>
                        { draw_stars(stars(&level)) }
                        if !cx.state.is_secret {
                            <p>{ level.task() }</p>
                        }
                    </li>
                }
            </ol>
            <div class="tool-foot">
                { switch(CatchCommand::KeepSecret(!cx.state.is_secret), cx.state.is_secret, None,
                    translated("For experts: don’t tell me the bug").into(), on) }
                { cx.view.button(CatchCommand::OpenAll, on) }
            </div>
        </div>
    }
}

/// Renders a text in which backticks mark code.
fn with_code_spans(text: &str) -> Html {
    let part = |(index, part): (usize, &str)| {
        if index % 2 == 1 {
            html! { <code>{ part }</code> }
        } else {
            part.into()
        }
    };
    text.split('`').enumerate().map(part).collect()
}

fn as_sentence(clause: &str) -> Html {
    with_code_spans(&tr!("{}.", text::capitalize(clause)))
}

/// A rating in stars, with a label for screen readers.
fn draw_stars(stars: u8) -> Html {
    let label = if stars == 1 { tr!("1 star") } else { tr!("{stars} stars") };
    let symbols = "★".repeat(stars.into());
    html! {
        if 0 < stars {
            <span class="stars" role="img" aria-label={label}>{ symbols }</span>
        }
    }
}

fn level(cx: &FeatureContext<State>, level: Level, on: &Callback<Command>) -> Html {
    let last_attempt = cx.state.last_attempt.as_ref();
    let errors = match last_attempt.map(|last_attempt| &last_attempt.verdict) {
        Some(Verdict::Invalid(errors)) => text_errors(&errors.0),
        _ => Vec::new(),
    };
    html! {
        <div class="text catch">
            <div class="text-acts">{ cx.view.button(CatchCommand::Leave, on) }<h3>{ translated(level.title) }</h3></div>
            <p>
                if cx.state.keeps_secret(cx.player) {
                    { translated("These servers have a bug. ") }
                    { labeled_button(CatchCommand::KeepSecret(false), translatable("What is it?"), on) }
                } else {
                    { translated("The bug: ") }<b>{ level.task() }</b>
                }
            </p>
            <p>
                { translated("Describe what happens, and end with what you expect. The test must pass on correct Raft and fail on the broken servers. ") }
                { translated("New leaders add an empty entry (§8) only if your test needs it.") }
            </p>
            <p>
                { with_code_spans(translated("Write one statement per line, such as `elect S1`, `request set x 1`, `wait 100ms`, `crash S1` and `expect S2 log 1`. ")) }
                if let Some(root) = cx.screen.root() {
                    <a href={page_href("manual/scenario-language/", root, &cx.screen.location.address)} target="_blank">{ translated("All statements") }</a>
                }
            </p>
            { draft_bars(cx, on) }
            <Editor label={translated("Your test")} text={cx.state.test_text(cx.player, cx.screen)} {errors}
                on_input={on.reform(|text| CatchCommand::Type(text).into())} />
            <div class="text-acts" role="group" aria-label={translated("Test")}>
                { cx.view.buttons([CatchCommand::Play, CatchCommand::TakeActions], on) }
                { cx.view.visible_buttons([CatchCommand::TakeOther, CatchCommand::Hint], on) }
            </div>
            <div data-say="">
                if let Some(last_attempt) = last_attempt {
                    { verdict(cx.player, &last_attempt.verdict, level, on) }
                }
            </div>
            if 0 < cx.state.hints {
                <ol class="hints" aria-label={translated("Hints")} data-say="">
                    for hint in level.hints.iter().take(cx.state.hints) {
                        <li>{ with_code_spans(translated(hint)) }</li>
                    }
                </ol>
            }
        </div>
    }
}

fn draft_bars(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let editor = cx.state.editor();
    html! {
        <>
            { draft_bar::earlier(&cx.view, editor, CatchCommand::Restore, on) }
            if cx.screen.drafts.text(editor).is_some() {
                { draft_bar::warning(&cx.view, CatchCommand::Save, translatable("Save as a file"), on) }
            }
        </>
    }
}

fn verdict(player: &Player, verdict: &Verdict, level: Level, on: &Callback<Command>) -> Html {
    match verdict {
        Verdict::Invalid(errors) => html! {
            <ul class="errors" id="text-errors">
                for (line, _, message) in text_errors(&errors.0) {
                    <li><b>{ tr!("line {line}") }</b>{ " " }{ with_code_spans(&message) }</li>
                }
            </ul>
        },
        Verdict::FailsOnCorrect(failed) => html! {
            <>
                <p class="missed"><b>{ translated("Your expectation is wrong. ") }</b>{ as_sentence(&failed.to_string()) }</p>
                for sentence in &failed.why {
                    <p>{ tr!("{}. {}", sentence.headline, sentence.detail) }</p>
                }
            </>
        },
        Verdict::Stopped(_) => {
            html! { <p class="missed">{ as_sentence(&verdict.to_string()) }</p> }
        }
        Verdict::Unnoticed => html! {
            <p class="missed">
                <b>{ translated("Not caught. ") }</b>{ translated("The broken servers pass your test, too. Both runs are shown.") }
            </p>
        },
        Verdict::Caught(Catch { failure, effort, stars, parted }) => html! {
            <>
                <p class="caught"><b>{ translated("Caught! ") }</b>{ draw_stars(*stars) }</p>
                <p>{ tr!("On the broken servers, {failure}.") }</p>
                <p>
                    { tr!("The two runs diverge at {} s. ", text::seconds(*parted)) }
                    { labeled_button(branches::Command::GoTo(player.run.branch().id(), Some(*parted)), translatable("Go there"), on) }
                </p>
                <p>{ tr!("Your test costs {} points, and the shortest known test costs {}. Each step costs one point, and each fault costs one more.",
                    effort.points(), level.shortest().points()) }</p>
                if let Some(next) = level.next() {
                    { labeled_button(CatchCommand::Open(next.flaw), translatable("Next bug"), on) }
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
            <div class="text-acts">{ cx.view.button(CatchCommand::Leave, on) }<h3>{ translated("One text for all") }</h3></div>
            <p>{ translated("Write several tests, each with a title. How many bugs do they catch?") }</p>
            { draft_bars(cx, on) }
            <Editor label={translated("Your test")} text={cx.state.test_text(cx.player, cx.screen)} errors={errors.flatten().collect::<Vec<_>>()}
                on_input={on.reform(|text| CatchCommand::Type(text).into())} />
            <div class="text-acts">{ cx.view.visible_buttons([CatchCommand::Check, CatchCommand::TakeOther], on) }</div>
            if let Some(checked) = checked {
                { suite_results(cx, checked, on) }
            }
        </div>
    }
}

fn suite_results(
    cx: &FeatureContext<State>,
    SuiteCheck { suite, found, .. }: &SuiteCheck,
    on: &Callback<Command>,
) -> Html {
    let caught = found.iter().filter(|(_, by)| by.is_some()).count();
    let typed = on.reform(|event: InputEvent| Command::Catch(CatchCommand::TypeNumber(input_value(event))));
    html! {
        <>
            for test in &suite.tests {
                if let Err(fault) = &test.scenario {
                    <p class="missed"><b>{ test_name(&test.title, test.line) }{ translated(": ") }</b>{ with_code_spans(&fault.to_string()) }</p>
                }
            }
            <p data-say="">
                if cx.state.is_checking() {
                    { translated("Checking …") }
                } else {
                    <b>{ tr!("{caught} of {} caught", found.len()) }</b>
                }
            </p>
            <table>
                for (level, by) in found {
                    <tr>
                        <th scope="row">{ if cx.state.is_secret { translated(level.title).to_owned() } else { level.task() } }</th>
                        <td>{ by.map_or("–".to_owned(), |index| test_name(&suite.tests[index].title, suite.tests[index].line)) }</td>
                    </tr>
                }
            </table>
            if 0 < caught && !cx.state.is_checking() {
                <p>{ translated("Is this your homework? The completion code contains your tests.") }</p>
                if cx.player.student().is_none() {
                    <label class="field">
                        <span>{ translated("Your student number") }</span>
                        <input value={cx.state.number.clone()} maxlength="40" autocomplete="off" oninput={typed} />
                    </label>
                }
                if let Some(code) = cx.state.completion_code(cx.player) {
                    <div class="completion"><code>{ code }</code>{ cx.view.button(CatchCommand::CopyCode, on) }</div>
                }
            }
        </>
    }
}

/// The title of a test, or its line number if it has no title.
fn test_name(title: &str, line: u32) -> String {
    if title.is_empty() { tr!("line {line}") } else { lesson_line(title) }
}
