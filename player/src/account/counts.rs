//! Counting messages by kind.

use experiment::ObservedStep;
use raft::{Body, VotePurpose};
use sim::{EventKind, Packet, World};

use crate::traffic::is_routine_reply;

/// A kind of message, as the account counts it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MessageKind {
    /// A request for a pre-vote, or the reply to one.
    PreVote,
    /// A RequestVote.
    VoteRequest,
    /// A reply that grants or refuses a vote.
    VoteReply,
    /// An AppendEntries with entries.
    Entries,
    /// A reply to AppendEntries that confirms new entries, or refuses.
    EntriesReply,
    /// An AppendEntries without entries.
    Heartbeat,
    /// A reply to AppendEntries that tells the leader nothing new.
    HeartbeatReply,
    /// A part of a snapshot, or the reply to one.
    Snapshot,
    /// A TimeoutNow, with which a leader hands over.
    Handover,
    /// A request of a client, or its answer.
    Client,
}

impl MessageKind {
    /// All kinds.
    pub const ALL: [MessageKind; 10] = [
        MessageKind::PreVote,
        MessageKind::VoteRequest,
        MessageKind::VoteReply,
        MessageKind::Entries,
        MessageKind::EntriesReply,
        MessageKind::Heartbeat,
        MessageKind::HeartbeatReply,
        MessageKind::Snapshot,
        MessageKind::Handover,
        MessageKind::Client,
    ];

    fn of(packet: &Packet, world: &World) -> MessageKind {
        let Packet::Raft(message) = packet else { return MessageKind::Client };
        match &message.body {
            Body::RequestVote(request) if request.purpose == VotePurpose::PreVote => MessageKind::PreVote,
            Body::RequestVoteReply(reply) if reply.pre_vote => MessageKind::PreVote,
            Body::RequestVote(_) => MessageKind::VoteRequest,
            Body::RequestVoteReply(_) => MessageKind::VoteReply,
            Body::AppendEntries(request) if request.entries.is_empty() => MessageKind::Heartbeat,
            Body::AppendEntries(_) => MessageKind::Entries,
            Body::AppendEntriesReply(_) if is_routine_reply(packet, world) => MessageKind::HeartbeatReply,
            Body::AppendEntriesReply(_) => MessageKind::EntriesReply,
            Body::InstallSnapshot(_) | Body::InstallSnapshotReply(_) => MessageKind::Snapshot,
            Body::TimeoutNow => MessageKind::Handover,
        }
    }
}

/// How many messages of each kind were sent. Those that get lost count, but the copies that a network makes don't.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct MessageCounts([u64; MessageKind::ALL.len()]);

impl MessageCounts {
    /// The number of messages of one kind.
    pub fn of(self, kind: MessageKind) -> u64 {
        self.0[kind as usize]
    }

    /// The number of all messages.
    pub fn total(self) -> u64 {
        self.0.iter().sum()
    }

    pub(super) fn since(self, earlier: MessageCounts) -> MessageCounts {
        MessageCounts(std::array::from_fn(|index| self.0[index] - earlier.0[index]))
    }

    pub(super) fn count(&mut self, step: &ObservedStep) {
        for event in step.happened {
            if let EventKind::Sent { packet, copy_of: None, .. } = &event.kind {
                self.0[MessageKind::of(packet, step.world) as usize] += 1;
            }
        }
    }
}
