//! The editor's buttons and fields. Their labels aren't declared in `commands!`, because that would put the labels into the main bundle,
//! which every visitor downloads.

use web_sys::HtmlTextAreaElement;

use crate::features::parts::figure::{Command as Do, State};
use crate::features::prelude::*;
use crate::features::shared::draw::icon;

pub(super) type Cx<'a> = FeatureContext<'a, State>;

/// Draws a button for `command`, or nothing if the command is hidden.
pub(super) fn action(
    cx: &Cx,
    command: Do,
    id: &'static str,
    path: &'static str,
    label: &str,
    on: &Callback<Command>,
) -> Html {
    let Some((command, refusal)) = cx.view.checked_if_visible(command) else { return Html::default() };
    html! {
        <button type="button" data-control={id} aria-disabled={refusal.map(|_| "true")} onclick={click(command, on)}>
            { icon(path) }<span>{ label }</span>
        </button>
    }
}

/// Draws a row of toggle buttons in which only `chosen` is pressed. Each choice consists of a command, an ID and a label.
pub(super) fn one_of(choices: &[(Do, &'static str, &str)], chosen: &Do, on: &Callback<Command>) -> Html {
    html! {
        <p class="figure-show">
            for (command, id, label) in choices {
                <button type="button" data-control={*id} aria-pressed={(command == chosen).to_string()} onclick={click(command.clone(), on)}>{ *label }</button>
            }
        </p>
    }
}

pub(super) fn checkbox(
    id: &'static str,
    label: String,
    checked: bool,
    toggle: Do,
    on: &Callback<Command>,
) -> Html {
    let onchange = on.reform(move |_| toggle.clone().into());
    html! { <label class="figure-option"><input type="checkbox" data-control={id} {checked} {onchange} />{ label }</label> }
}

pub(super) fn text_area(
    id: Option<&'static str>,
    label: String,
    placeholder: String,
    value: String,
    on: Callback<String>,
) -> Html {
    html! { <textarea rows="2" data-control={id} aria-label={label} {placeholder} {value} oninput={on.reform(typed)} /> }
}

/// The current text of the `<textarea>` that fired the event.
pub(super) fn typed(event: InputEvent) -> String {
    event.target_unchecked_into::<HtmlTextAreaElement>().value()
}
