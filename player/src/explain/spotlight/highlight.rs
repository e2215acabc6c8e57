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
    /// The highlighted messages that have already arrived. Each item holds the sender, the receiver, and the message's number in the chain
    /// of causes.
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

    /// The events that prove a violation are numbered. Returns the numbers of those that happened at `server`, such as *2* or *2 3*.
    pub fn numbers_of(&self, server: ServerId) -> String {
        let own = self.numbers.iter().filter(|(owner, _)| *owner == server);
        let numbers: Vec<String> = own.map(|(_, number)| number.to_string()).collect();
        numbers.join(" ")
    }

    /// The number of `message` in the chain of causes. `None` unless the message is in flight and highlighted.
    pub fn number(&self, message: MessageId) -> Option<u32> {
        self.messages.iter().find(|(id, _)| *id == message).map(|(_, number)| *number)
    }
}
