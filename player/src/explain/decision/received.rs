//! Describes a message from its receiver's point of view. The description only includes the fields from Figure 2, and fields that an
//! enabled option adds.

use language::tr;
use raft::{AppendEntries, AppendOutcome, Body, InstallOutcome, LogIndex, Message, Term, VotePurpose};
use scenario::entry_range;
use sim::{Ask, Host, Packet};

use super::comparison::Held;
use crate::explain::variables::EntryId;
use crate::names::Names;
use crate::text;

/// A message that has arrived at a server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReceivedMessage {
    /// The Raft message or client request that arrived.
    pub packet: Packet,
    /// Whether the receiver has fast backtracking enabled, and so uses a follower's hint about where their logs differ (§5.3).
    has_backtracking: bool,
    /// The receiver's term, commit index and last index before the message arrived. They are used to omit details that tell the receiver
    /// nothing new.
    known_term: Term,
    known_commit: LogIndex,
    known_last: LogIndex,
}

impl ReceivedMessage {
    pub(super) fn new(packet: &Packet, receiver: &Host) -> ReceivedMessage {
        ReceivedMessage {
            packet: packet.clone(),
            has_backtracking: receiver.server().is_some_and(|server| server.state().config().backtracking),
            known_term: receiver.term(),
            known_commit: receiver.last_commit_index(),
            known_last: receiver.log().last_index(),
        }
    }

    /// The Raft message, or `None` if the packet came from a client.
    pub fn message(&self) -> Option<&Message> {
        if let Packet::Raft(message) = &self.packet { Some(message) } else { None }
    }

    /// If the message rejects an AppendEntries, the index at which the follower's log differs, and what the follower has at that index.
    pub(super) fn mismatch(&self) -> Option<(LogIndex, Held)> {
        let Body::AppendEntriesReply(reply) = self.message()?.body else { return None };
        let AppendOutcome::Mismatch { prev_log_index, conflict_term, .. } = reply.outcome else {
            return None;
        };
        Some((prev_log_index, if self.has_backtracking { conflict_term.into() } else { Held::Other }))
    }

    /// The entries of the sender's log whose terms the message reveals.
    pub fn quoted(&self) -> Vec<EntryId> {
        match (self.message().map(|message| &message.body), self.mismatch()) {
            (Some(Body::RequestVote(request)), _) => {
                vec![EntryId { term: request.last_log_term, index: request.last_log_index }]
            }
            (Some(Body::AppendEntries(request)), _) => {
                let previous = EntryId { term: request.prev_log_term, index: request.prev_log_index };
                request
                    .entries
                    .iter()
                    .map(|entry| EntryId { term: entry.term, index: entry.index })
                    .chain([previous])
                    .collect()
            }
            (_, Some((index, Held::Entry(term)))) => vec![EntryId { term, index }],
            _ => Vec::new(),
        }
    }

    /// Describes the message in words. Any log entries that it carries are left out, because [`entries`](ReceivedMessage::entries)
    /// describes them.
    pub fn words(&self, names: Names<'_>) -> String {
        match &self.packet {
            Packet::Raft(message) => self.of_server(message),
            Packet::Request { ask: Ask::Operation(operation), .. } => {
                names.request(*operation).unwrap_or_else(|| text::operation(*operation))
            }
            Packet::Request { ask: Ask::Session, .. } => tr!("New session"),
            Packet::Answer { .. } => String::new(),
        }
    }

    /// The sentence about the entries that an AppendEntries carries. `None` if the message carries no entries.
    pub fn entries(&self) -> Option<String> {
        let Body::AppendEntries(AppendEntries { entries, .. }) = &self.message()?.body else { return None };
        Some(tr!("Store {}.", entry_range(entries.first()?.index, entries.last()?.index)))
    }

    fn of_server(&self, message: &Message) -> String {
        let term = message.term;
        let is_in_term = || tr!("No, I am in term {term}.");
        match &message.body {
            Body::RequestVote(request) => {
                let asks = match request.purpose {
                    VotePurpose::PreVote => tr!("Would you vote for me in term {}?", term.next()),
                    VotePurpose::Elect | VotePurpose::Transfer => tr!("Vote for me in term {term}."),
                };
                let log = match request.last_log_index {
                    // The receiver's log is empty, so the candidate's log can't be behind it and isn't worth mentioning.
                    _ if self.known_last == LogIndex::ZERO => return asks,
                    LogIndex::ZERO => tr!("My log is empty."),
                    last => tr!("My log ends with entry {last} from term {}.", request.last_log_term),
                };
                asks + language::gap() + &log
            }
            Body::RequestVoteReply(reply) => match (reply.vote_granted, reply.pre_vote) {
                (true, true) => tr!("Yes, I would vote for you."),
                (true, false) => tr!("Yes, you have my vote."),
                (false, _) if term > self.known_term => is_in_term(),
                (false, _) => tr!("No, you don't get my vote."),
            },
            Body::AppendEntries(request) => {
                let leads = if request.leader_commit > self.known_commit {
                    tr!("I lead term {term}, and have committed entry {}.", request.leader_commit)
                } else {
                    tr!("I lead term {term}.")
                };
                match request.prev_log_index {
                    LogIndex::ZERO => leads,
                    index => {
                        leads
                            + language::gap()
                            + &tr!("Do you have entry {} from term {}?", index, request.prev_log_term)
                    }
                }
            }
            Body::AppendEntriesReply(reply) => match (reply.outcome, self.mismatch()) {
                (AppendOutcome::Matches { match_index }, _) => confirmation(match_index),
                (_, Some((index, Held::Entry(own)))) => {
                    tr!("No, I don't have your entry {index}. Mine is from term {own}.")
                }
                (_, Some((index, Held::Nothing))) => {
                    tr!("No, I don't have your entry {index}. My log is shorter.")
                }
                (_, Some((index, Held::Other))) => tr!("No, I don't have your entry {index}."),
                (_, None) => is_in_term(),
            },
            Body::InstallSnapshot(request) => tr!(
                "I lead term {term}. Here is my snapshot up to entry {}.",
                request.meta.last_included_index
            ),
            Body::InstallSnapshotReply(reply) => match reply.outcome {
                InstallOutcome::Covers { match_index } => confirmation(match_index),
                InstallOutcome::Wants { .. } => tr!("Send more"),
                InstallOutcome::StaleTerm => is_in_term(),
            },
            Body::TimeoutNow => tr!("Take over"),
        }
    }
}

fn confirmation(index: LogIndex) -> String {
    if index == LogIndex::ZERO { tr!("OK") } else { tr!("I have your entry {index}.") }
}
