//! Helpers for input elements.

use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The text of the input that an event comes from.
pub(crate) fn input_value(event: InputEvent) -> String {
    let field: HtmlInputElement = event.target_unchecked_into();
    field.value()
}
