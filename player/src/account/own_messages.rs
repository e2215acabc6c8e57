//! Counts the messages that belong to a write or to an election. Heartbeats belong to neither. A reply still counts if it is sent after the
//! episode has ended.

use std::sync::Arc;

use experiment::ObservedStep;
use raft::{AppendOutcome, Body, Command, LogIndex, Message, Reason, ServerId, ServerSet};
use sim::{EventKind, Packet, Setup, World};

use super::{Account, Episode, Kind};

/// The messages that replicated a write: the first AppendEntries that carried its entry to each follower, and that follower's reply (§5.3).
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Copies {
    sent_to: ServerSet,
    /// The followers that have received the entry, and are yet to reply.
    owe_reply: ServerSet,
    replied: ServerSet,
    /// The log index of the write's entry in the counted AppendEntries messages.
    index: LogIndex,
    /// Whether any of the counted AppendEntries messages also carried another entry.
    pub is_shared: bool,
    /// The followers for which an AppendEntries with the entry was lost before they had received the entry.
    lost_to: ServerSet,
    /// Whether a leader sent the write again after an AppendEntries with its entry was lost. On a healthy network, a heartbeat can also
    /// repeat an entry whose reply is still in flight, but that doesn't count as a resend.
    pub has_resends: bool,
    /// The servers that the leader couldn't reach at some time since the commit. If they get the entry later, those messages count as a log
    /// repair and not toward this write.
    left_out: ServerSet,
}

impl Copies {
    /// The number of messages between servers, without resends.
    pub fn count(&self) -> u32 {
        self.sent_to.len() + self.replied.len()
    }

    fn note_sent(&mut self, follower: ServerId, index: LogIndex, entries: usize) {
        if self.left_out.contains(follower) {
            return;
        }
        if self.sent_to.insert(follower) {
            self.index = index;
            self.is_shared |= entries > 1;
        } else if self.lost_to.contains(follower) {
            self.has_resends = true;
        }
    }

    /// Whether a follower's reply is the reply to the write's entry. The timing alone doesn't tell, because the follower can send its reply
    /// to an earlier heartbeat after the entry has arrived.
    fn is_answered_by(&self, follower: ServerId, outcome: AppendOutcome) -> bool {
        self.owe_reply.contains(follower)
            && match outcome {
                AppendOutcome::Matches { match_index } => match_index >= self.index,
                AppendOutcome::Mismatch { .. } | AppendOutcome::StaleTerm => true,
            }
    }
}

/// The log index of this episode's write, if `message` is an AppendEntries that carries the write's entry.
fn index_of_write(episode: &Episode, message: &Message) -> Option<LogIndex> {
    let Body::AppendEntries(request) = &message.body else { return None };
    let receipt = &episode.request()?.receipt;
    let mut entries = request.entries.iter();
    let own = entries.find(|entry| {
        matches!(&entry.command, Command::Client(command) if command.client == receipt.client)
            && receipt.entries.iter().any(|own| (own.index, own.term) == (entry.index, entry.term))
    });
    own.map(|entry| entry.index)
}

impl Account {
    pub(super) fn note_own_messages(&mut self, step: &ObservedStep) {
        for event in step.happened {
            match &event.kind {
                EventKind::Acted(_) | EventKind::Explained { reason: Reason::Committed { .. }, .. } => {
                    self.note_left_out(step.world)
                }
                EventKind::Sent { packet: Packet::Raft(message), copy_of: None, .. } => {
                    self.note_sent(message)
                }
                EventKind::Arrived { packet: Packet::Raft(message), .. } if has_entries(message) => {
                    self.update_copies(&|episode, copies| {
                        let is_answered = copies.replied.union(copies.left_out).contains(message.to);
                        if copies.sent_to.contains(message.to)
                            && !is_answered
                            && index_of_write(episode, message).is_some()
                        {
                            copies.owe_reply.insert(message.to);
                        }
                    });
                }
                EventKind::Lost { packet: Packet::Raft(message), .. } if has_entries(message) => {
                    self.update_copies(&|episode, copies| {
                        let has_arrived = copies.owe_reply.union(copies.replied).contains(message.to);
                        if !has_arrived && index_of_write(episode, message).is_some() {
                            copies.lost_to.insert(message.to);
                        }
                    });
                }
                _ => {}
            }
        }
    }

    fn note_left_out(&mut self, world: &World) {
        self.update_copies(&|episode, copies| {
            let Some(commit) = episode.request().and_then(|request| request.commit) else { return };
            let members = world.host(commit.leader).map(|leader| leader.membership().all());
            let reached = world.peers(commit.leader).intersection(members.unwrap_or_default());
            copies.left_out = copies.left_out.union(ServerSet::first(Setup::MAX_SERVERS).difference(reached));
        });
    }

    fn note_sent(&mut self, message: &Message) {
        match &message.body {
            Body::RequestVote(_) => self.count_vote_message(message.from),
            Body::RequestVoteReply(_) => self.count_vote_message(message.to),
            Body::AppendEntries(request) if has_entries(message) => self.update_copies(&|episode, copies| {
                if let Some(index) = index_of_write(episode, message) {
                    copies.note_sent(message.to, index, request.entries.len());
                }
            }),
            Body::AppendEntriesReply(reply) => self.update_copies(&|_, copies| {
                if copies.is_answered_by(message.from, reply.outcome) {
                    copies.owe_reply = copies.owe_reply.without(message.from);
                    copies.replied.insert(message.from);
                }
            }),
            _ => {}
        }
    }

    /// Calls `change` on the `Copies` of each request. An episode is only cloned if its `Copies` change, so keyframes keep sharing the
    /// other episodes.
    fn update_copies(&mut self, change: &dyn Fn(&Episode, &mut Copies)) {
        for episode in &mut self.episodes {
            let Some(before) = episode.request().map(|request| request.copies) else { continue };
            let mut copies = before;
            change(episode, &mut copies);
            if copies != before
                && let Kind::Request(request) = &mut Arc::make_mut(episode).kind
            {
                request.copies = copies;
            }
        }
    }

    /// Counts a RequestVote or its reply toward the latest election in which `candidate` asked for votes.
    fn count_vote_message(&mut self, candidate: ServerId) {
        let has_stood = |episode: &Episode| {
            episode.election().is_some_and(|election| election.candidates.contains(candidate))
        };
        if let Some(episode) = self.episodes.iter_mut().rfind(|episode| has_stood(episode))
            && let Kind::Election(election) = &mut Arc::make_mut(episode).kind
        {
            election.vote_messages += 1;
        }
    }
}

fn has_entries(message: &Message) -> bool {
    matches!(&message.body, Body::AppendEntries(request) if !request.entries.is_empty())
}
