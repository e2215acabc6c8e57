//! Counting messages by kind.

use experiment::ObservedStep;
use raft::{Body, ServerId, VotePurpose};
use sim::{Endpoint, EventKind, Packet, Setup, World};

use crate::servers::index_of;
use crate::traffic::is_routine_reply;

/// The categories in which `MessageCounts` counts messages.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MessageKind {
    /// A request for a pre-vote.
    PreVoteRequest,
    /// A reply that grants or refuses a pre-vote.
    PreVoteReply,
    /// A RequestVote.
    VoteRequest,
    /// A reply that grants or refuses a vote.
    VoteReply,
    /// An AppendEntries with entries.
    Entries,
    /// A reply to AppendEntries that confirms new entries or rejects the request.
    EntriesReply,
    /// An AppendEntries without entries.
    Heartbeat,
    /// A reply to AppendEntries that tells the leader nothing new.
    HeartbeatReply,
    /// A part of a snapshot.
    Snapshot,
    /// The reply to a part of a snapshot.
    SnapshotReply,
    /// A TimeoutNow, which a leader sends to transfer leadership to another server.
    Handover,
    /// A request from a client.
    Request,
    /// The answer to a client.
    Answer,
}

impl MessageKind {
    /// All kinds.
    pub const ALL: [MessageKind; 13] = [
        MessageKind::PreVoteRequest,
        MessageKind::PreVoteReply,
        MessageKind::VoteRequest,
        MessageKind::VoteReply,
        MessageKind::Entries,
        MessageKind::EntriesReply,
        MessageKind::Heartbeat,
        MessageKind::HeartbeatReply,
        MessageKind::Snapshot,
        MessageKind::SnapshotReply,
        MessageKind::Handover,
        MessageKind::Request,
        MessageKind::Answer,
    ];

    pub(super) fn of(packet: &Packet, world: &World) -> MessageKind {
        let message = match packet {
            Packet::Raft(message) => message,
            Packet::Request { .. } => return MessageKind::Request,
            Packet::Answer { .. } => return MessageKind::Answer,
        };
        match &message.body {
            Body::RequestVote(request) if request.purpose == VotePurpose::PreVote => {
                MessageKind::PreVoteRequest
            }
            Body::RequestVoteReply(reply) if reply.pre_vote => MessageKind::PreVoteReply,
            Body::RequestVote(_) => MessageKind::VoteRequest,
            Body::RequestVoteReply(_) => MessageKind::VoteReply,
            Body::AppendEntries(request) if request.entries.is_empty() => MessageKind::Heartbeat,
            Body::AppendEntries(_) => MessageKind::Entries,
            Body::AppendEntriesReply(_) if is_routine_reply(packet, world) => MessageKind::HeartbeatReply,
            Body::AppendEntriesReply(_) => MessageKind::EntriesReply,
            Body::InstallSnapshot(_) => MessageKind::Snapshot,
            Body::InstallSnapshotReply(_) => MessageKind::SnapshotReply,
            Body::TimeoutNow => MessageKind::Handover,
        }
    }
}

/// How many messages were sent, received and lost. A duplicate that the network creates can count as received, but never counts as sent.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct MessageCounts {
    by_kind: [u64; MessageKind::ALL.len()],
    by_sender: [u64; Setup::MAX_SERVERS as usize],
    by_receiver: [u64; Setup::MAX_SERVERS as usize],
    /// How many messages never arrived.
    pub lost: u64,
    /// How many of the lost messages were dropped manually.
    pub dropped: u64,
}

impl MessageCounts {
    /// The number of messages of one kind that were sent.
    pub fn of(&self, kind: MessageKind) -> u64 {
        self.by_kind[kind as usize]
    }

    /// The number of all messages that were sent.
    pub fn total(&self) -> u64 {
        self.by_kind.iter().sum()
    }

    /// The number of messages that a server has sent.
    pub fn sent_by(&self, server: ServerId) -> u64 {
        self.by_sender[index_of(server)]
    }

    /// The number of messages that have arrived at a server.
    pub fn received_by(&self, server: ServerId) -> u64 {
        self.by_receiver[index_of(server)]
    }

    pub(super) fn since(mut self, earlier: MessageCounts) -> MessageCounts {
        let subtract = |counts: &mut [u64], earlier: &[u64]| {
            counts.iter_mut().zip(earlier).for_each(|(count, earlier)| *count -= earlier)
        };
        subtract(&mut self.by_kind, &earlier.by_kind);
        subtract(&mut self.by_sender, &earlier.by_sender);
        subtract(&mut self.by_receiver, &earlier.by_receiver);
        MessageCounts { lost: self.lost - earlier.lost, dropped: self.dropped - earlier.dropped, ..self }
    }

    /// Counts the messages that arrived in a step. This runs before episodes are updated, so that an arrival counts toward the episode that
    /// the step ends. For example, the deciding vote counts toward its election.
    pub(super) fn count_received(&mut self, step: &ObservedStep) {
        for event in step.happened {
            if let EventKind::Arrived { packet, .. } = &event.kind
                && let Endpoint::Server(receiver) = packet.to()
            {
                self.by_receiver[index_of(receiver)] += 1;
            }
        }
    }

    /// Counts the messages that were sent or lost in a step. This runs after episodes are updated, so that these messages count toward an
    /// episode that the step begins, and not toward an episode that it ends.
    pub(super) fn count_sent_and_lost(&mut self, step: &ObservedStep) {
        for event in step.happened {
            match &event.kind {
                EventKind::Sent { packet, copy_of: None, .. } => {
                    self.by_kind[MessageKind::of(packet, step.world) as usize] += 1;
                    if let Endpoint::Server(sender) = packet.from() {
                        self.by_sender[index_of(sender)] += 1;
                    }
                }
                EventKind::Lost { cause, .. } => {
                    self.lost += 1;
                    self.dropped += u64::from(*cause == sim::LossCause::Dropped);
                }
                _ => {}
            }
        }
    }
}
