//! The events that a simulation records.

use raft::{ClientId, DiskWrite, Entry, LogIndex, Mark, Reason, ServerId, ServerSet, Time};

use crate::{Action, Answer, Interception, MessageId, Mistake, Operation, Packet};

/// Something that happened in the simulation, and when it happened.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Event {
    /// When the event happened.
    pub at: Time,
    /// The number of the simulation step that caused the event, starting from 1. Actions count as steps, and one step can cause
    /// several events.
    pub step: u64,
    /// What happened.
    pub kind: EventKind,
}

/// The kinds of events.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[expect(missing_docs, reason = "a field whose name says all has no line that repeats it")]
pub enum EventKind {
    /// An action was applied.
    Acted(Action),
    /// A server explained a decision.
    Explained {
        server: ServerId,
        /// The reason.
        reason: Reason,
    },
    /// A message was sent.
    Sent {
        /// The message's id.
        id: MessageId,
        /// The message.
        packet: Packet,
        /// The original, if this is a copy.
        copy_of: Option<MessageId>,
    },
    /// A message was delivered.
    Arrived {
        /// The message's id.
        id: MessageId,
        /// The message.
        packet: Packet,
    },
    /// A message was lost.
    Lost {
        /// The message's id.
        id: MessageId,
        /// The message.
        packet: Packet,
        /// The cause.
        cause: LossCause,
    },
    /// A server requested a disk write.
    Wrote {
        server: ServerId,
        /// The write.
        write: DiskWrite,
    },
    /// A server's disk writes up to the sequence number `mark` have become durable.
    Synced {
        /// The server.
        server: ServerId,
        /// The sequence number of the latest durable write.
        mark: Mark,
    },
    /// A server applied an entry to its state machine.
    Applied {
        server: ServerId,
        entry: Entry,
        /// Whether the entry holds a client's command that the state machine executed at this point.
        executed: bool,
    },
    /// A server's state machine was restored from a snapshot.
    Restored {
        server: ServerId,
        /// The last index covered by the snapshot.
        index: LogIndex,
    },
    /// A client started an operation.
    Called {
        client: ClientId,
        /// The client's number for the operation.
        serial: u64,
        /// The operation.
        operation: Operation,
    },
    /// A client received its answer.
    Returned {
        client: ClientId,
        /// The client's number for the operation.
        serial: u64,
        /// The operation.
        operation: Operation,
        answer: Answer,
    },
    /// An interception rule held or delayed a message that was just sent.
    Intercepted {
        /// The message's id.
        id: MessageId,
        /// The message.
        packet: Packet,
        /// The effect of the rule.
        how: Interception,
    },
    /// A client stopped waiting for an answer. Its operation may still take effect.
    GaveUp {
        client: ClientId,
        /// The client's number for the operation.
        serial: u64,
        /// The operation.
        operation: Operation,
    },
    /// While starting, a server found a torn (half-written) record at the end of its disk and discarded it.
    CutOff {
        server: ServerId,
        /// The write that was torn.
        torn: DiskWrite,
    },
    /// In a replayed trace, a server decided in a way that Raft doesn't allow.
    Mistook {
        server: ServerId,
        /// The line in the trace that shows the mistake.
        line: u32,
        mistake: Mistake,
    },
    /// A server stopped, as in a crash, because its disk is full.
    Stopped {
        server: ServerId,
        /// The write that failed.
        write: DiskWrite,
    },
    /// A `ForceNewCluster` action restarted some servers as a new cluster.
    StartedNewCluster {
        /// The voter whose data was copied to all voters of the new cluster.
        server: ServerId,
        voters: ServerSet,
        /// Whether the new cluster has an ID of its own ([`Setup::safeguards`](crate::Setup::safeguards)).
        has_id: bool,
        /// The index of the last entry that the new cluster kept.
        kept: LogIndex,
        /// The first and last index of the entries that the most up-to-date log has but the new cluster lacks.
        missing: Option<(LogIndex, LogIndex)>,
        /// The index of the latest committed entry, if the new cluster lacks that entry.
        lost: Option<LogIndex>,
    },
    /// A leader stopped, as in a crash, because it couldn't read something that it had to send. That is the entry at `index` or, if
    /// `is_snapshot` is true, the snapshot that ends at `index`.
    CouldNotRead { server: ServerId, index: LogIndex, is_snapshot: bool },
    /// The new cluster, which was started from the data of `server`, lacks the committed entries from `first` to `last`.
    LostCommitted { server: ServerId, first: LogIndex, last: LogIndex },
    /// A witness (a voter without data) became part of a new cluster through `ForceNewCluster`. It got a copy of that cluster's
    /// data, and is an ordinary voter again.
    WitnessGotData { server: ServerId },
    /// A server refused a message from another cluster. Each server records this event only once per sender. It can record the
    /// event again after `ForceNewCluster` has started another cluster.
    RefusedOtherCluster { server: ServerId, from: ServerId },
}

impl EventKind {
    /// The server on which the event happened. `None` for events about actions, messages and clients.
    #[must_use]
    pub const fn server(&self) -> Option<ServerId> {
        use EventKind::*;
        match *self {
            Explained { server, .. }
            | Wrote { server, .. }
            | Synced { server, .. }
            | Applied { server, .. }
            | Restored { server, .. }
            | CutOff { server, .. }
            | Stopped { server, .. }
            | CouldNotRead { server, .. }
            | StartedNewCluster { server, .. }
            | LostCommitted { server, .. }
            | WitnessGotData { server }
            | RefusedOtherCluster { server, .. }
            | Mistook { server, .. } => Some(server),
            Acted(_) | Sent { .. } | Arrived { .. } | Lost { .. } | Intercepted { .. } => None,
            Called { .. } | Returned { .. } | GaveUp { .. } => None,
        }
    }
}

/// Why a message was lost.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum LossCause {
    /// An action dropped the message.
    Dropped,
    /// The receiver had crashed.
    ReceiverCrashed,
    /// The link was cut.
    LinkCut,
    /// The link lost the message at random.
    Chance,
    /// An interception rule dropped the message.
    Intercepted,
    /// The receiver belongs to another cluster.
    OtherCluster,
}
