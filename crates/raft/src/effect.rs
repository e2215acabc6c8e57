//! The inputs and effects of a server. Both are exhaustive enums, so that the host (the code that runs the server) can
//! handle every case.

use alloc::sync::Arc;

use crate::{
    Change, ClientCommand, ClientId, Entries, Entry, LogIndex, Mark, Message, Reason, ServerId, SessionId,
    Snapshot, Term,
};

/// An input to a server.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Input {
    /// The time of [`Server::deadline`](crate::Server::deadline) has been reached. Before the deadline, this input does nothing.
    Wake,
    /// A message arrived.
    Receive(Message),
    /// A client proposes a command.
    Propose(ClientCommand),
    /// A client requests a session (thesis 6.3).
    OpenSession(ClientId),
    /// A client requests a read (thesis 6.4).
    Read {
        /// The client that wants to read.
        client: ClientId,
        /// The serial number that the client gave the read.
        serial: u64,
    },
    /// Change the configuration of the cluster (§6).
    ChangeMembership(Change),
    /// Transfer leadership to the given server (thesis 3.10).
    TransferLeadership(ServerId),
    /// The disk write with this mark and all earlier writes are durable.
    Durable(Mark),
    /// The host took a snapshot: this is the state machine's state after the last applied entry. The snapshot replaces
    /// the log up to and including that entry (§7).
    SnapshotTaken(Arc<[u8]>),
    /// The election timer fires now. With Pre-Vote, the server asks for Pre-Votes first. Ignored by a leader,
    /// which has no election timer.
    TimeOut,
    /// Start an election now, without a Pre-Vote. Ignored by a leader.
    Campaign,
    /// Step down as leader without choosing a successor (thesis 3.10). Ignored by a server that is not a leader.
    Resign,
    /// The state machine has finished applying the next committed entry. Only needed with
    /// [`Config::slow_apply`](crate::Config::slow_apply).
    Apply,
}

/// An action that the host (the code that runs the server) must carry out. Effects must be carried out in the order in
/// which the server emits them.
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
        /// The message to send. Its `to` field names the receiver.
        message: Message,
        /// The write that must be durable first.
        after: Mark,
    },
    /// Apply a committed entry.
    Apply {
        /// The committed entry to apply.
        entry: Entry,
        /// Whether the state machine must execute the entry's command. True only for a client command that takes effect
        /// with this entry, so not for a duplicate or for a command that lacks a required session.
        execute: bool,
    },
    /// Replace the state machine's state with the snapshot.
    Restore(Snapshot),
    /// Answer a client.
    Answer {
        /// The client that sent the request.
        client: ClientId,
        /// The serial number that the client gave the request.
        serial: u64,
        /// The outcome of the request.
        answer: ClientReply,
    },
    /// Explains a decision that the server has just made. The host doesn't have to do anything.
    Explain(Reason),
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ClientReply {
    /// The command was executed. Its result is what the state machine returned for the preceding `Effect::Apply`.
    Done,
    /// The command is a duplicate and was not executed again. Its result is what the state machine returned the first time.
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
    /// Store the current term and the server's vote in that term.
    Vote {
        /// The current term.
        term: Term,
        /// The candidate that received the vote.
        voted_for: Option<ServerId>,
    },
    /// Append these entries to the log.
    Entries(Entries),
    /// Delete the entry at this index and all that follow it.
    Truncate(LogIndex),
    /// Store a snapshot. The snapshot replaces the entries that it covers. If the log does not contain the snapshot's
    /// last entry, the snapshot replaces the entire log (Figure 13, InstallSnapshot 6 and 7).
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
