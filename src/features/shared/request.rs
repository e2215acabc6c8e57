//! The text field in which the visitor types a client request.

use sim::OperationError;

use crate::features::prelude::*;
use crate::features::shared::draw::field;

/// Renders the text field, and the button that sends the request.
pub(crate) fn form(
    cx: &ViewContext,
    command: impl Into<Command>,
    typed: Callback<String>,
    on: &Callback<Command>,
) -> Html {
    let (command, refusal) = cx.checked(command);
    let error = cx.player.request.complaint().map(error_text);
    field("Request", &cx.player.request.text, error.as_deref(), command, refusal, typed, on)
}

/// The error's message in the visitor's language. The English wording duplicates that of `sim`, which doesn't know the visitor's language.
pub(crate) fn error_text(error: OperationError) -> String {
    match error {
        OperationError::NotAnOperation(text) => {
            tr!("“{text}” is not a request: write “set x 1”, “add x 5”, “cas x 1 2” or “get x”")
        }
        OperationError::BadKey(key) => tr!("“{key}” cannot be a key: use 1 to 8 letters or digits"),
        OperationError::BadValue(value) => {
            tr!("“{value}” cannot be a value: use a whole number of at most 18 digits")
        }
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn errors_have_the_words_of_the_terminal() {
        for request in ["jump", "get much-too-long", "set x y"] {
            let error = sim::Operation::parse(request).unwrap_err();
            assert_eq!(error.to_string(), super::error_text(error));
        }
    }
}
