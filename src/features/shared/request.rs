//! The input for a request.

use crate::features::prelude::*;
use crate::features::server;
use crate::features::shared::draw::field;

/// The input, and the button that sends it.
pub(crate) fn form(hall: &Hall, command: impl Into<Command>, on: &Callback<Command>) -> Html {
    let (command, refusal) = hall.offered(command);
    let error = hall.request.error().map(|error| error.to_string());
    let typed = on.reform(|value| server::Command::TypeRequest(value).into());
    field("Request", &hall.request.text, error.as_deref(), command, refusal, typed, on)
}
