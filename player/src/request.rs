//! The request that the visitor sends next.

use std::cell::Cell;

use raft::{ClientId, ServerId};
use sim::{ClusterAction, Operation, OperationError, World};

use crate::refusal::Unavailable;

/// The visitor's next request.
pub struct NextRequest {
    /// The request as the visitor typed it.
    pub text: String,
    /// The latest text that the visitor tried to send and that was refused.
    refused: Option<String>,
    /// The client that sends the request. Free play has an exception: if this is the first client (`C1`), each request is sent by a
    /// separate client that never retries (a one-shot client).
    pub client: ClientId,
    /// Whether the host page refers to client `C1`. If so, the visitor's requests must come from that client.
    pub(crate) is_watched: Cell<bool>,
}

impl Default for NextRequest {
    fn default() -> NextRequest {
        NextRequest {
            text: "set x 1".to_owned(),
            client: World::VISITOR,
            refused: None,
            is_watched: Cell::new(false),
        }
    }
}

impl NextRequest {
    /// Increments the value of a `set` request, so that consecutive writes can be told apart in the logs.
    pub(crate) fn count_up(&mut self) {
        if let Ok(Operation::Set { key, value }) = self.operation() {
            self.text = Operation::Set { key, value: value.saturating_add(1) }.to_string();
        }
    }

    /// The parse error in the typed request, if any.
    pub fn error(&self) -> Option<OperationError> {
        parse(&self.text).err()
    }

    /// Records that the visitor has tried to send the current text, so that `complaint` reports its error.
    pub fn note_refusal(&mut self) {
        self.refused = Some(self.text.clone());
    }

    /// The parse error, but only after the visitor has tried to send the request. Reporting it earlier would flag every half-typed
    /// request.
    pub fn complaint(&self) -> Option<OperationError> {
        if self.refused.as_ref() == Some(&self.text) { self.error() } else { None }
    }

    /// Parses the typed request into an operation.
    ///
    /// # Errors
    ///
    /// Fails if the typed request is invalid.
    pub fn operation(&self) -> Result<Operation, Unavailable> {
        parse(&self.text).map_err(|_| Unavailable::Request)
    }

    /// A `get` operation for the key in the typed request. The text may also be just a key.
    ///
    /// # Errors
    ///
    /// Fails if the typed text is neither a valid request nor a key.
    pub fn read(&self) -> Result<Operation, Unavailable> {
        let typed = parse(&self.text).or_else(|_| Operation::parse(&format!("get {}", self.text.trim())));
        typed.map(|operation| Operation::Get { key: operation.key() }).map_err(|_| Unavailable::Request)
    }

    /// The action that sends the typed request to `via`. If `via` is `None`, the request goes to the server that the client believes to
    /// be the leader.
    ///
    /// # Errors
    ///
    /// Fails if the typed request is invalid.
    pub fn ask(&self, via: Option<ServerId>) -> Result<sim::Action, Unavailable> {
        Ok(self.ask_for(via, self.operation()?))
    }

    /// Like `ask`, but sends `operation` instead of the typed request.
    pub fn ask_for(&self, via: Option<ServerId>, operation: Operation) -> sim::Action {
        sim::Action::Cluster(ClusterAction::Request { client: self.client, via, operation })
    }
}

/// Parses a request in the scenario language. Also accepts the shorthand that people type and the logs show: `42`, `x=42`, `x←42`,
/// `x+5` or `x?`.
fn parse(text: &str) -> Result<Operation, OperationError> {
    let text = text.trim();
    let exact = Operation::parse(text);
    let assignment = [":=", "<-", "=", "＝", "←"].into_iter().find_map(|sign| text.split_once(sign));
    let statement = if exact.is_ok() {
        return exact;
    } else if let Some((key, value)) = assignment {
        format!("set {} {value}", key.trim_start_matches("set "))
    } else if text.starts_with(|first: char| first.is_ascii_digit() || first == '-') {
        format!("set x {text}")
    } else if let Some((key, by)) = text.split_once('+') {
        format!("add {key} {by}")
    } else if let Some(key) = text.strip_suffix(['?', '？']) {
        format!("get {key}")
    } else {
        return exact;
    };
    match Operation::parse(&statement) {
        // Return the original error, so that it quotes what was typed rather than the rewritten text.
        Err(OperationError::NotAnOperation(_)) => exact,
        result => result,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_is_read_as_people_type_it() {
        for text in
            ["42", " 42 ", "x=42", "x = 42", "x←42", "x <- 42", "x := 42", "x＝42", "set x=42", "set x 42"]
        {
            assert_eq!(parse(text), Operation::parse("set x 42"), "{text}");
        }
        for (text, meant) in [("-3", "set x -3"), ("y+5", "add y 5"), ("x?", "get x")] {
            assert_eq!(parse(text), Operation::parse(meant), "{text}");
        }
    }

    #[test]
    fn an_error_quotes_what_was_typed() {
        assert_eq!(parse("x="), Err(OperationError::NotAnOperation("x=".to_owned())));
        assert_eq!(parse("x=two"), Err(OperationError::BadValue("two".to_owned())));
    }
}
