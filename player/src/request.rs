//! The request that the visitor sends next.

use raft::{ClientId, ServerId};
use sim::{ClusterAction, Operation, OperationError, World};

use crate::refusal::Unavailable;

/// The visitor's next request.
pub struct NextRequest {
    /// As typed.
    pub text: String,
    /// The client that sends it.
    pub client: ClientId,
}

impl Default for NextRequest {
    fn default() -> NextRequest {
        NextRequest { text: "set x 1".to_owned(), client: World::VISITOR }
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
        Operation::parse(&self.text).err()
    }

    /// What it asks for.
    ///
    /// # Errors
    ///
    /// If it is invalid.
    pub fn operation(&self) -> Result<Operation, Unavailable> {
        Operation::parse(&self.text).map_err(|_| Unavailable::Request)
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
