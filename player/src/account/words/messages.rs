//! Text for the kinds of messages and their counts.

use language::{tr, translatable, translated};
use raft::ServerSet;

use crate::account::{MessageCounts, MessageKind};
use crate::text::thousands;

impl MessageCounts {
    /// The rows of the message table, each as a label and a value. They list the kinds of messages that were sent, then the lost messages,
    /// then how many messages each server sent and received.
    pub fn rows(&self, servers: ServerSet) -> Vec<(String, String)> {
        let kinds = MessageKind::ALL.map(|kind| (kind.plural(), self.of(kind)));
        let losses =
            [(translated("Lost in transit"), self.lost), (translated("Dropped manually"), self.dropped)];
        let counts = kinds.into_iter().chain(losses).filter(|(_, count)| *count > 0);
        let of_server = |server| {
            tr!("sent {}, received {}", thousands(self.sent_by(server)), thousands(self.received_by(server)))
        };
        counts
            .map(|(name, count)| (name.to_owned(), thousands(count)))
            .chain(servers.iter().map(|server| (server.to_string(), of_server(server))))
            .collect()
    }
}

impl MessageKind {
    /// The name for a single message of this kind, for use in a sentence.
    pub(super) fn name(self) -> &'static str {
        match self {
            MessageKind::PreVoteRequest => translated("pre-vote request"),
            MessageKind::PreVoteReply => translated("pre-vote reply"),
            MessageKind::VoteRequest => "RequestVote",
            MessageKind::VoteReply => translated("RequestVote reply"),
            MessageKind::Entries => "AppendEntries",
            MessageKind::EntriesReply | MessageKind::HeartbeatReply => translated("AppendEntries reply"),
            MessageKind::Heartbeat => translated("heartbeat"),
            MessageKind::Snapshot => "InstallSnapshot",
            MessageKind::SnapshotReply => translated("InstallSnapshot reply"),
            MessageKind::Handover => "TimeoutNow",
            MessageKind::Request | MessageKind::Answer => translated("message"),
        }
    }

    fn plural(self) -> &'static str {
        translated(translatable(match self {
            MessageKind::PreVoteRequest => "Requests for a pre-vote",
            MessageKind::PreVoteReply => "Replies to pre-vote requests",
            MessageKind::VoteRequest => "Requests for a vote (RequestVote)",
            MessageKind::VoteReply => "Replies to vote requests",
            MessageKind::Entries => "AppendEntries with entries",
            MessageKind::EntriesReply => "Replies that accept or reject entries",
            MessageKind::Heartbeat => "Heartbeats",
            MessageKind::HeartbeatReply => "Replies that don't confirm any new entries",
            MessageKind::Snapshot => "Parts of a snapshot (InstallSnapshot)",
            MessageKind::SnapshotReply => "Replies to snapshots",
            MessageKind::Handover => "Requests for a follower to take over (TimeoutNow)",
            MessageKind::Request => "Requests from clients",
            MessageKind::Answer => "Answers to clients",
        }))
    }
}
