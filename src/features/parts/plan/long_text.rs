//! A field for text that may be very long, such as the output of a `ping` that ran for hours. A browser needs a second to lay out
//! 10,000 lines in a text area, so the lines of a long paste are folded into one row below it.

use planner::FormField;
use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, HtmlTextAreaElement};

use super::{Command as Do, State};
use crate::features::prelude::*;
use crate::ui::input_value;

/// The most text that stays in the text area. Any list of named round trips is shorter.
const MAX_SHOWN_BYTES: usize = 20_000;

/// How many bytes at the start of a field's new text are folded. `folded` is the folded part of its previous text.
pub(super) fn folded_bytes(text: &str, folded: &str) -> usize {
    let kept = if text.starts_with(folded) { folded.len() } else { 0 };
    if text.len() - kept <= MAX_SHOWN_BYTES { kept } else { text.rfind('\n').map_or(0, |end| end + 1) }
}

/// The row for the folded lines, if there are any.
pub(super) fn folded_lines(state: &State, field: FormField, on: &Callback<Command>) -> Html {
    let lines = state.folded(field).lines().count() as u64;
    html! {
        if lines > 0 {
            <p class="plan-folded">
                { format!("The planner uses your {} pasted {}, but that is too much text to show here.", text::thousands(lines), if lines == 1 { "line" } else { "lines" }) }
                <button type="button" data-control="plan-clear" onclick={click(Do::Clear(field), on)}>{ "Clear all text" }</button>
            </p>
        }
    }
}

/// The text area for what follows the folded lines.
pub(super) fn text_area(
    state: &State,
    field: FormField,
    example: &str,
    is_wrong: String,
    on: &Callback<Command>,
) -> Html {
    let folded = state.folded(field).to_owned();
    let value = state.form.entered(field)[folded.len()..].to_owned();
    let placeholder = if folded.is_empty() { example.to_owned() } else { String::new() };
    let enter = on.reform(move |text: String| Do::Enter(field, [&*folded, &text].concat()).into());
    let oninput = enter.reform(input_value);
    let onpaste = enter.filter_reform(|event: Event| with_long_paste(&event));
    let rows = value.lines().count().clamp(2, 8).to_string();
    html! { <textarea {rows} {value} {placeholder} spellcheck="false" aria-invalid={is_wrong} {oninput} onpaste={move |event| _ = onpaste.emit(event)} /> }
}

/// Takes over a long paste, because the browser would lay it out before it reports the input. Returns the text area's new text.
fn with_long_paste(event: &Event) -> Option<String> {
    let pasted = event.dyn_ref::<ClipboardEvent>()?.clipboard_data()?.get_data("text/plain").ok()?;
    let area: HtmlTextAreaElement = event.target_dyn_into().filter(|_| MAX_SHOWN_BYTES < pasted.len())?;
    let old: Vec<u16> = area.value().encode_utf16().collect();
    let start = area.selection_start().ok()?? as usize;
    let end = area.selection_end().ok()?? as usize;
    let [before, after] = [old.get(..start)?, old.get(end..)?].map(String::from_utf16_lossy);
    event.prevent_default();
    // A text area has only one kind of line break.
    Some(before + &pasted.replace("\r\n", "\n").replace('\r', "\n") + &after)
}
