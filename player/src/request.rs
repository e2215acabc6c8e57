//! The request that the visitor sends next.

use std::cell::Cell;

use raft::{ClientId, ServerId};
use sim::{ClusterAction, Operation, OperationError, World};

use crate::refusal::Unavailable;

/// The visitor's next request.
pub struct NextRequest {
    /// As typed.
    pub text: String,
    /// The latest text that the visitor has tried to send in vain.
    refused: Option<String>,
    /// The client that sends it. In free play, one-shot clients stand in for the first.
    pub client: ClientId,
    /// Whether the host page watches `C1`. Its visitor's requests must then come from that client.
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
    /// After a write, the next one has the next value, so that both can be told apart in the logs.
    pub(crate) fn count_up(&mut self) {
        if let Ok(Operation::Set { key, value }) = self.operation() {
            self.text = Operation::Set { key, value: value.saturating_add(1) }.to_string();
        }
    }

    /// What is wrong with it, if anything.
    pub fn error(&self) -> Option<OperationError> {
        parse(&self.text).err()
    }

    /// Notes that the visitor has tried to send it.
    pub fn note_refusal(&mut self) {
        self.refused = Some(self.text.clone());
    }

    /// Its error, once the visitor has tried to send it. Every request is wrong while it is being typed.
    pub fn complaint(&self) -> Option<OperationError> {
        if self.refused.as_ref() == Some(&self.text) { self.error() } else { None }
    }

    /// What it asks for.
    ///
    /// # Errors
    ///
    /// If it is invalid.
    pub fn operation(&self) -> Result<Operation, Unavailable> {
        parse(&self.text).map_err(|_| Unavailable::Request)
    }

    /// The read of its key. A key alone is enough for that.
    ///
    /// # Errors
    ///
    /// If it is invalid.
    pub fn read(&self) -> Result<Operation, Unavailable> {
        let typed = parse(&self.text).or_else(|_| Operation::parse(&format!("get {}", self.text.trim())));
        typed.map(|operation| Operation::Get { key: operation.key() }).map_err(|_| Unavailable::Request)
    }

    /// The action that sends it to a server, or to the one that the client believes to be the leader.
    ///
    /// # Errors
    ///
    /// If it is invalid.
    pub fn ask(&self, via: Option<ServerId>) -> Result<sim::Action, Unavailable> {
        Ok(self.ask_for(via, self.operation()?))
    }

    /// The action by which this client sends another operation.
    pub fn ask_for(&self, via: Option<ServerId>, operation: Operation) -> sim::Action {
        sim::Action::Cluster(ClusterAction::Request { client: self.client, via, operation })
    }
}

/// Reads a request of the scenario language, or one as people type it and the logs show it: `42`, `x=42`, `x←42`, `x+5` or `x?`.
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
        // The error quotes what was typed.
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
