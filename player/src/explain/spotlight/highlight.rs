//! Highlights in the picture of the cluster, which show the chain of causes that the visitor is following.

use raft::{ServerId, ServerSet};
use sim::{Endpoint, MessageId};

/// Highlighted servers and messages, numbered in the order of events.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Highlight {
    /// The servers that are involved in the highlighted events.
    pub servers: ServerSet,
    /// For each event in the evidence for a violation, the server at which it happened and the event's number.
    pub numbers: Vec<(ServerId, u32)>,
    /// Messages in flight, each with its number in the chain of causes.
    pub messages: Vec<(MessageId, u32)>,
    /// Messages that have arrived: sender, receiver, and number in the chain.
    pub arrows: Vec<(Endpoint, Endpoint, u32)>,
}

impl Highlight {
    /// No highlights.
    pub const NOTHING: Highlight = Highlight {
        servers: ServerSet::EMPTY,
        numbers: Vec::new(),
        messages: Vec::new(),
        arrows: Vec::new(),
    };

    /// The numbers of a server's events in the evidence: *2* or *2 3*.
    pub fn numbers_of(&self, server: ServerId) -> String {
        let own = self.numbers.iter().filter(|(owner, _)| *owner == server);
        let numbers: Vec<String> = own.map(|(_, number)| number.to_string()).collect();
        numbers.join(" ")
    }

    /// The number of a message in flight, if it is highlighted.
    pub fn number(&self, message: MessageId) -> Option<u32> {
        self.messages.iter().find(|(id, _)| *id == message).map(|(_, number)| *number)
    }
}
