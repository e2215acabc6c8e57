//! The scenario text in the Scenario panel. The visitor can follow it while it plays, or edit it.

use super::State;
use crate::features::prelude::*;
use crate::features::scenarios;
use crate::features::shared::editor::{Editor, TextError, text_errors};

/// If the visitor has edited the text, returns its parse errors. Otherwise, returns the failures and warnings of the running scenario.
fn errors(cx: &FeatureContext<State>) -> Vec<TextError> {
    if cx.state.edited.is_some() {
        return text_errors(&cx.state.errors);
    }
    let director = cx.player.run.director();
    let failures = director.failure().into_iter().chain(director.warnings());
    failures.map(|failure| (cx.player.line_in_text(failure.line), 1, failure.message.clone())).collect()
}

/// Draws the text editor and its list of errors.
pub(super) fn text(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    use scenarios::Command::{ToError, ToLine};
    let (is_edited, mut errors) = (cx.state.edited.is_some(), errors(cx));
    let first_warning = errors.len();
    let under_way = cx.player.current_line_number().filter(|_| !is_edited);
    let status = is_edited.then(|| {
        translated(if errors.is_empty() {
            "Changed. Run it to see the result"
        } else {
            "Changed, with errors"
        })
    });
    errors.extend(
        cx.state.warnings.iter().map(|warning| (warning.line, 0, tr!("warning: {}", warning.message))),
    );
    html! {
        <div class="text">
            <Editor label={translated("Scenario text")} text={cx.state.text(cx.player)} {under_way} errors={errors.clone()}
                on_input={on.reform(|text| super::Command::Type(text).into())} />
            <p class="text-status">{ status }</p>
            // The errors for screen readers. This announcement is updated after a pause in typing, not on every keystroke.
            <p class="unseen" data-say="">{ &cx.state.announcement }</p>
            if !errors.is_empty() {
                // A parse error links to its exact line and column. Other errors link only to a line. Unedited text always parses, so all
                // of its errors come from running the scenario.
                <ul class="errors" id="text-errors" aria-label={translated("Errors")}>
                    for (index, (line, _, message)) in errors.iter().enumerate() {
                        { error(if is_edited && index < first_warning { ToError(index) } else { ToLine(*line) }, *line, message, on) }
                    }
                </ul>
            }
        </div>
    }
}

fn error(go: scenarios::Command, line: u32, message: &str, on: &Callback<Command>) -> Html {
    let go = Command::from(go);
    let control = go.control();
    html! {
        <li>
            <button type="button" data-control={control.id} title={translated(control.name)} onclick={click(go, on)}>
                <b>{ tr!("line {line}") }</b>{ " " }{ message }
            </button>
        </li>
    }
}
