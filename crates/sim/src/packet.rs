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
    /// When the message was sent. Views animate the message between this time and [`Flight::arrives`].
    pub sent: Time,
    /// When the message will arrive.
    pub arrives: Time,
    /// When the message was put on hold, or `None` if it isn't held. A held message does not arrive until it is released.
    pub held: Option<Time>,
    /// Whether the message has reached a paused server and waits for that server to resume.
    pub waits: bool,
    /// Whether the network will lose the message.
    pub doomed: bool,
    /// The ID of the sender's cluster. `None` if the sender is a client, or a server that belongs to no cluster.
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
        /// The session that the request belongs to, if the client has a session.
        session: Option<SessionId>,
        /// The serial number that the client gave this operation, or 0 if the client is asking to open a session.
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
        /// The serial number that the client gave the operation.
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
    /// The command was applied, but its result is unknown. Guests (servers of another implementation) don't report results.
    Accepted,
    /// The command had no effect and never will. Only a guest (a server of another implementation) actually sends this answer. A
    /// one-shot client, which doesn't retry, can also end with this result after a `NotLeader` answer.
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
        /// The leader, if the server knows who that is.
        leader: Option<ServerId>,
    },
}

impl Answer {
    /// Whether the server says that it has carried out the request.
    #[must_use]
    pub fn took_effect(self) -> bool {
        matches!(self, Answer::Done { .. } | Answer::Accepted | Answer::SessionOpened { .. })
    }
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
    /// The client that sends or receives the message, if any.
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
