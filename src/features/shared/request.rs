//! The input for a request.

use yew::prelude::*;

use crate::features::shared::draw::field;
use crate::features::shared::room::Hall;
use crate::features::{Command, clients};

/// The input, and the button that sends it.
pub(crate) fn form(hall: &Hall, command: impl Into<Command>, on: &Callback<Command>) -> Html {
    let (command, refusal) = hall.offered(command);
    let error = hall.request.error().map(|error| error.to_string());
    let typed = on.reform(|value| Command::Clients(clients::Command::Write(value)));
    field("Request", &hall.request.text, error.as_deref(), command, refusal, typed, on)
}
