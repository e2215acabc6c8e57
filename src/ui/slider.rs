//! A slider with an input for the exact value.

use language::tr;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::platform::keyboard;
use crate::ui::{input_value, use_stored};

/// What the visitor did with the slider or its text input.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum SliderInput {
    /// The visitor released the slider at the position with this index.
    Stop(usize),
    /// The visitor typed this text into the input.
    Typed(String),
    /// The visitor confirmed the typed value.
    Entered,
    /// The visitor discarded the typed value.
    Discarded,
}

/// The state of the text input for a slider's exact value.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct InputView {
    /// The input's id, for scripts and style sheets.
    pub(crate) id: String,
    /// The visible label.
    pub(crate) name: String,
    /// The accessible name.
    pub(crate) label: String,
    /// The input's text: the current value, or what the visitor has typed.
    pub(crate) text: String,
    /// If the text is invalid, a message that says what is wrong and what to do.
    pub(crate) error: Option<String>,
}

#[derive(PartialEq, Properties)]
pub(crate) struct SliderProps {
    pub(crate) entry: InputView,
    /// `at` is the index of the slider position closest to the value, and `last` is the highest index.
    pub(crate) at: usize,
    pub(crate) last: usize,
    /// Formats the value at a slider position for display.
    pub(crate) format: Callback<usize, String>,
    pub(crate) on: Callback<SliderInput>,
}

/// A slider with an input for the exact value. It only reports a value when the pointer or the key is
/// released.
#[component]
pub(crate) fn Slider(SliderProps { entry, at, last, format, on }: &SliderProps) -> Html {
    let draft = use_state_eq(|| None::<usize>);
    let key_is_down = use_stored(|| false);
    let at = *at;
    let (drafted, ended, changed) = (draft.setter(), draft.setter(), on.clone());
    let oninput = move |event: InputEvent| drafted.set(stop_of(&event));
    let commit = move |event: &Event| {
        // Read the slider's position before clearing `draft` (the position during a drag), because clearing `draft` immediately moves the
        // slider back to `at`.
        let stop = stop_of(event);
        ended.set(None);
        if let Some(stop) = stop.filter(|stop| *stop != at) {
            changed.emit(SliderInput::Stop(stop));
        }
    };
    let (pressed, moved, dropped) = (key_is_down.clone(), key_is_down.clone(), commit.clone());
    // Track only keys that move the slider. Other keys, such as Tab, may be pressed on one element and released on another.
    let onkeydown = move |event: KeyboardEvent| pressed.set(keyboard::moves(&event.key()));
    let onchange = move |event: Event| {
        if !moved.get() {
            dropped(&event);
        }
    };
    let release = move |event: &Event| {
        if key_is_down.replace(false) {
            commit(event);
        }
    };
    let released = release.clone();
    let onkeyup = move |event: KeyboardEvent| released(&event);
    let onfocusout = move |event: FocusEvent| release(&event);
    let value_text = draft.map_or_else(|| entry.text.clone(), |draft| format.emit(draft));
    let InputView { id, name, label, .. } = entry;
    html! {
        <div class="dial" data-dial={id.clone()}>
            <label for={format!("{id}-slider")}>{ name }</label>
            <input type="range" id={format!("{id}-slider")} min="0" max={last.to_string()} step="1"
                value={draft.unwrap_or(at).to_string()} aria-label={label.clone()} aria-valuetext={value_text.clone()}
                {oninput} {onchange} {onkeydown} {onkeyup} {onfocusout} />
            { exact(entry, &value_text, on) }
        </div>
    }
}

fn exact(InputView { id, label, error, .. }: &InputView, text: &str, on: &Callback<SliderInput>) -> Html {
    let error_id = format!("{id}-error");
    let oninput = on.reform(|event: InputEvent| SliderInput::Typed(input_value(event)));
    let onchange = on.reform(|_: Event| SliderInput::Entered);
    let forget = on.clone();
    // The typed value takes effect when the input loses the focus. Escape also moves the focus away, so discard the value first.
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            forget.emit(SliderInput::Discarded);
        }
    };
    html! {
        <>
            <input id={id.clone()} value={text.to_owned()} maxlength="40" autocomplete="off" spellcheck="false"
                aria-label={tr!("{label}, exact value")} aria-invalid={error.is_some().to_string()}
                aria-describedby={error.is_some().then(|| error_id.clone())} {oninput} {onchange} {onkeydown} />
            if let Some(error) = error {
                <p class="error" id={error_id} role="alert">{ error }</p>
            }
        </>
    }
}

fn stop_of(event: &Event) -> Option<usize> {
    event.target_dyn_into::<HtmlInputElement>()?.value().parse().ok()
}
