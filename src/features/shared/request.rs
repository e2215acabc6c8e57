//! The input for a request.

use crate::features::prelude::*;
use crate::features::shared::draw::field;

/// The input, and the button that sends it.
pub(crate) fn form(
    cx: &ViewContext,
    command: impl Into<Command>,
    typed: Callback<String>,
    on: &Callback<Command>,
) -> Html {
    let (command, refusal) = cx.checked(command);
    let error = cx.player.request.error().map(|error| error.to_string());
    field("Request", &cx.player.request.text, error.as_deref(), command, refusal, typed, on)
}
