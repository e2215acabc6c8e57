//! Rules that drop, hold or delay matching messages.
//!
//! Rules draw no random numbers, so a rule affects only the messages that it matches. At most `World::MAX_HELD` messages are held at
//! a time, so that memory stays bounded.

use raft::{Body, Duration, VotePurpose};

use crate::{Endpoint, Packet};

/// What a rule does to the messages it matches.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Interception {
    /// Drops the messages.
    Drop,
    /// Holds each message until it is released, delivered or dropped.
    Hold,
    /// Delays the messages by this duration.
    Delay(Duration),
}

/// Selects messages. A field that is `None` matches every message.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct MessagePattern {
    /// The sender.
    pub from: Option<Endpoint>,
    /// The receiver.
    pub to: Option<Endpoint>,
    /// The kind of message.
    pub kind: Option<MessageKind>,
}

/// A kind of message, named as in the paper where possible.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum MessageKind {
    /// `RequestVote`.
    RequestVote,
    /// `PreVote`: a RequestVote for a Pre-Vote.
    PreVote,
    /// `RequestVoteReply`.
    RequestVoteReply,
    /// `PreVoteReply`.
    PreVoteReply,
    /// `AppendEntries`, with or without entries.
    AppendEntries,
    /// `Heartbeat`: an AppendEntries without entries.
    Heartbeat,
    /// `AppendEntriesReply`.
    AppendEntriesReply,
    /// `InstallSnapshot`.
    InstallSnapshot,
    /// `InstallSnapshotReply`.
    InstallSnapshotReply,
    /// `TimeoutNow`.
    TimeoutNow,
    /// `Request`: a client's request.
    Request,
    /// `Answer`: the answer to a client.
    Answer,
    /// `Entries`: an AppendEntries with entries.
    Entries,
}

impl MessagePattern {
    /// Whether the pattern matches a message.
    #[must_use]
    pub fn fits(self, packet: &Packet) -> bool {
        self.from.is_none_or(|from| packet.from() == from)
            && self.to.is_none_or(|to| packet.to() == to)
            && self.kind.is_none_or(|kind| packet.is(kind))
    }
}

impl Packet {
    /// Whether the message is of this kind. Every AppendEntries matches two kinds: `AppendEntries`, and either `Heartbeat` or
    /// `Entries`.
    #[must_use]
    pub fn is(&self, kind: MessageKind) -> bool {
        let own = self.kind();
        let appends = matches!(own, MessageKind::Heartbeat | MessageKind::Entries);
        own == kind || appends && kind == MessageKind::AppendEntries
    }

    fn kind(&self) -> MessageKind {
        let body = match self {
            Packet::Raft(message) => &message.body,
            Packet::Request { .. } => return MessageKind::Request,
            Packet::Answer { .. } => return MessageKind::Answer,
        };
        match body {
            Body::RequestVote(request) if request.purpose == VotePurpose::PreVote => MessageKind::PreVote,
            Body::RequestVote(_) => MessageKind::RequestVote,
            Body::RequestVoteReply(reply) if reply.pre_vote => MessageKind::PreVoteReply,
            Body::RequestVoteReply(_) => MessageKind::RequestVoteReply,
            Body::AppendEntries(append) if append.entries.is_empty() => MessageKind::Heartbeat,
            Body::AppendEntries(_) => MessageKind::Entries,
            Body::AppendEntriesReply(_) => MessageKind::AppendEntriesReply,
            Body::InstallSnapshot(_) => MessageKind::InstallSnapshot,
            Body::InstallSnapshotReply(_) => MessageKind::InstallSnapshotReply,
            Body::TimeoutNow => MessageKind::TimeoutNow,
        }
    }
}

/// The rules in force, oldest first. There is at most one for each pattern.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Rules(Vec<(MessagePattern, Interception)>);

impl Rules {
    /// The maximum number of rules.
    pub(crate) const MAX: usize = 64;

    pub(crate) fn as_slice(&self) -> &[(MessagePattern, Interception)] {
        &self.0
    }

    pub(crate) fn get(&self, pattern: MessagePattern) -> Option<Interception> {
        self.0.iter().find(|(known, _)| *known == pattern).map(|(_, how)| *how)
    }

    pub(crate) fn set(&mut self, pattern: MessagePattern, how: Interception) {
        self.end(Some(pattern));
        self.0.push((pattern, how));
    }

    /// Removes the rule with this pattern, or all rules.
    pub(crate) fn end(&mut self, pattern: Option<MessagePattern>) {
        self.0.retain(|(known, _)| pattern.is_some_and(|pattern| *known != pattern));
    }

    /// The combined effect of all matching rules. Dropping takes precedence over holding, holding over
    /// delays, and delays add up.
    pub(crate) fn effect_on(&self, packet: &Packet) -> Option<Interception> {
        let fitting = self.0.iter().filter(|(pattern, _)| pattern.fits(packet));
        fitting.map(|(_, how)| *how).reduce(|one, other| match (one, other) {
            (Interception::Drop, _) | (_, Interception::Drop) => Interception::Drop,
            (Interception::Hold, _) | (_, Interception::Hold) => Interception::Hold,
            (Interception::Delay(one), Interception::Delay(other)) => {
                Interception::Delay(Duration::from_micros(one.as_micros() + other.as_micros()))
            }
        })
    }
}
