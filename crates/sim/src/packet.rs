//! The messages between servers and clients.

use raft::{ClientId, Message, ServerId, SessionId, Time};

use crate::Operation;

/// Identifies a message. Later messages have higher numbers.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct MessageId(pub u64);

/// A message in flight.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Flight {
    /// The message.
    pub packet: Packet,
    /// When it was sent. Views draw it between this time and [`Flight::arrives`].
    pub sent: Time,
    /// When it will arrive.
    pub arrives: Time,
    /// When it was held, if it is. A held message does not arrive until it is released.
    pub held: Option<Time>,
    /// Whether it has arrived at a paused server.
    pub waits: bool,
    /// Whether the network will lose it.
    pub doomed: bool,
    /// The ID of the sender's cluster, if it is a server that has one.
    pub cluster: Option<u32>,
}

/// A message of any kind.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Packet {
    /// A message between servers.
    Raft(Message),
    /// A client's request to a server.
    Request {
        /// The client.
        client: ClientId,
        /// The server.
        to: ServerId,
        /// The session that it belongs to, if the client has one.
        session: Option<SessionId>,
        /// The client's number for the operation, or 0 if it requests a session.
        serial: u64,
        /// The request.
        ask: Ask,
    },
    /// A server's answer to a client.
    Answer {
        /// The server.
        from: ServerId,
        /// The client.
        client: ClientId,
        /// The client's number for the operation.
        serial: u64,
        /// The answer.
        answer: Answer,
    },
}

/// A client's request.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Ask {
    /// Open a session, without which commands have no effect (thesis 6.3).
    Session,
    /// Perform an operation.
    Operation(Operation),
}

/// A server's answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Answer {
    /// The command was applied, or the read was served.
    Done {
        /// The result from the state machine, as described in [`KeyValue::apply`](crate::KeyValue::apply).
        value: Option<i64>,
    },
    /// The command was applied. A guest doesn't report the result.
    Accepted,
    /// The command had no effect and never will. A guest says so, and a one-shot client concludes it from a refusal.
    Refused,
    /// The client's session is open.
    SessionOpened {
        /// The id for the client's later requests.
        session: SessionId,
    },
    /// The client has no session, so the command had no effect.
    NoSession,
    /// The server is not the leader.
    NotLeader {
        /// The leader it knows of.
        leader: Option<ServerId>,
    },
}

/// A sender or receiver of messages.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Endpoint {
    /// A server.
    Server(ServerId),
    /// A client.
    Client(ClientId),
}

impl Flight {
    /// Whether the message arrives at this moment.
    pub(crate) fn is_due(&self, at: Time) -> bool {
        self.arrives == at && self.held.is_none() && !self.waits
    }
}

impl Packet {
    /// The client that sends or receives it, if any.
    #[must_use]
    pub fn client(&self) -> Option<ClientId> {
        match self {
            Packet::Raft(_) => None,
            Packet::Request { client, .. } | Packet::Answer { client, .. } => Some(*client),
        }
    }

    /// The sender.
    #[must_use]
    pub fn from(&self) -> Endpoint {
        match self {
            Packet::Raft(message) => Endpoint::Server(message.from),
            Packet::Request { client, .. } => Endpoint::Client(*client),
            Packet::Answer { from, .. } => Endpoint::Server(*from),
        }
    }

    /// The receiver.
    #[must_use]
    pub fn to(&self) -> Endpoint {
        match self {
            Packet::Raft(message) => Endpoint::Server(message.to),
            Packet::Request { to, .. } => Endpoint::Server(*to),
            Packet::Answer { client, .. } => Endpoint::Client(*client),
        }
    }
}
