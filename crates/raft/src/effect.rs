//! The inputs and effects of a server. Both are closed enums, so that a host can handle every case.

use alloc::sync::Arc;

use crate::{
    Change, ClientCommand, ClientId, Entries, Entry, LogIndex, Mark, Message, Reason, ServerId, SessionId,
    Snapshot, Term,
};

/// An input to a server.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Input {
    /// The time of [`Server::deadline`](crate::Server::deadline) has come. Earlier, this does nothing.
    Wake,
    /// A message arrived.
    Receive(Message),
    /// A client proposes a command.
    Propose(ClientCommand),
    /// A client requests a session (thesis 6.3).
    OpenSession(ClientId),
    /// A client requests a read (thesis 6.4).
    Read {
        /// The client.
        client: ClientId,
        /// The client's number for the read.
        serial: u64,
    },
    /// Change the configuration of the cluster (§6).
    ChangeMembership(Change),
    /// Transfer leadership to this server (thesis 3.10).
    TransferLeadership(ServerId),
    /// This write and all earlier ones are durable.
    Durable(Mark),
    /// The state machine's state after the last applied entry. It replaces the log up to there (§7).
    SnapshotTaken(Arc<[u8]>),
    /// The election timer fires now. With Pre-Vote, the server asks for Pre-Votes first. Ignored by a leader,
    /// which has no election timer.
    TimeOut,
    /// Start an election now, without a Pre-Vote. Ignored by a leader.
    Campaign,
    /// Stop leading, without a successor (thesis 3.10). Ignored by any other server.
    Resign,
    /// With [`Config::slow_apply`](crate::Config::slow_apply): the state machine has finished the next committed entry.
    Apply,
}

/// What the host must do for a server, in this order.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Effect {
    /// Write to the disk after all earlier writes, then pass in [`Input::Durable`].
    Write {
        /// Identifies the write. All writes of one step have the same mark.
        mark: Mark,
        /// What to write.
        write: DiskWrite,
    },
    /// Send a message once the write `after` is durable.
    Send {
        /// The message.
        message: Message,
        /// The write that must be durable first.
        after: Mark,
    },
    /// Apply a committed entry.
    Apply {
        /// The entry.
        entry: Entry,
        /// Whether the state machine executes it. True only for a client's command that takes effect now.
        execute: bool,
    },
    /// Replace the state machine's state with the snapshot.
    Restore(Snapshot),
    /// Answer a client.
    Answer {
        /// The client.
        client: ClientId,
        /// The client's number for the request.
        serial: u64,
        /// The answer.
        answer: ClientReply,
    },
    /// Nothing to do. Explains the decision just taken.
    Explain(Reason),
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ClientReply {
    /// The command was executed. The result is what the state machine returned now.
    Done,
    /// The command had been executed before. The result is what the state machine returned then.
    DoneBefore,
    /// The session is open.
    SessionOpened {
        /// The id that the client's commands must carry.
        session: SessionId,
    },
    /// The command had no effect: its client has no session, or the session expired.
    NoSession,
    /// The client may read the current state of the state machine.
    Readable,
    /// This server can't accept the request.
    NotLeader {
        /// The leader to ask instead, if known.
        leader: Option<ServerId>,
    },
}

/// A write to the disk.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum DiskWrite {
    /// The current term and the vote given in it.
    Vote {
        /// The current term.
        term: Term,
        /// The candidate that received the vote.
        voted_for: Option<ServerId>,
    },
    /// Entries at the end of the log.
    Entries(Entries),
    /// Delete the entry at this index and all that follow it.
    Truncate(LogIndex),
    /// A snapshot. It replaces the entries it covers, or the entire log if the log does not contain the
    /// snapshot's last entry (Figure 13, InstallSnapshot 6 and 7).
    Snapshot(Snapshot),
}

/// What a server does when its deadline is reached.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Timer {
    /// A follower or candidate starts an election (§5.2).
    Election,
    /// A leader sends a heartbeat (§5.2).
    Heartbeat,
    /// A leader aborts a leadership transfer (thesis 3.10).
    Transfer,
}
