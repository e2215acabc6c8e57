//! Counts the messages that belong to a client's write or to an election. Heartbeats belong to neither. A reply counts even if it is sent
//! after the episode (the part of the run that is about that write or election) has ended.

use std::sync::Arc;

use experiment::ObservedStep;
use raft::{Body, Command, LogIndex, Message, Reason, ServerId, ServerSet};
use sim::{EventKind, Packet, Setup, World};

use super::{Account, Copies, Episode, Kind};

/// If `episode` is about a client's write, and `message` is an AppendEntries that carries the write's log entry, returns the index of that
/// entry.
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

    /// Calls `change` on the `Copies` (the record of replication messages) of each episode that is about a client request. Episodes are
    /// shared with keyframes (saved copies of the state), so an episode is only cloned if `change` really modifies its `Copies`.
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
