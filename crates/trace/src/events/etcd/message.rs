//! Reads the messages in the traces of etcd/raft, and what they mean in Raft.

use std::borrow::Cow;

use raft::{LogIndex, ServerId, Term};
use sim::{Letter, Says, Sent};

use super::log::{EtcdLog, Request};
use crate::objects::json;
use crate::runs::servers::NamedServers;

/// A message. The fields have the names in the trace.
#[derive(Default)]
pub(super) struct EtcdMessage<'a> {
    pub(super) kind: Cow<'a, str>,
    pub(super) term: Term,
    from: Option<Cow<'a, str>>,
    to: Option<Cow<'a, str>>,
    entries: u64,
    log_term: Term,
    index: LogIndex,
    commit: LogIndex,
    reject: bool,
}

impl<'a> EtcdMessage<'a> {
    /// Reads a message, or returns `None` if a field is missing or invalid, because anything could stand there.
    pub(super) fn read(object: &'a str) -> Option<EtcdMessage<'a>> {
        const FIELDS: usize = 9;
        let (mut message, mut found) = (EtcdMessage::default(), 0);
        json::fields(object, |field, value| {
            found += 1;
            let mut number = || {
                let number = json::number(value);
                found -= usize::from(number.is_none());
                number.unwrap_or_default()
            };
            match field {
                "type" => message.kind = json::text(value).unwrap_or_default(),
                "term" => message.term = Term(number()),
                "from" => message.from = json::text(value),
                "to" => message.to = json::text(value),
                "entries" => message.entries = number(),
                "logterm" => message.log_term = Term(number()),
                "index" => message.index = LogIndex(number()),
                "commit" => message.commit = LogIndex(number()),
                "reject" => message.reject = value == "true",
                _ => found -= 1,
            }
        });
        (found == FIELDS && message.from.is_some() && message.to.is_some()).then_some(message)
    }

    /// The sender and the receiver. Servers send messages to themselves, too.
    pub(super) fn endpoints(&self, servers: &mut NamedServers) -> Option<(ServerId, ServerId)> {
        Some((servers.id(self.from.as_deref()?), servers.id(self.to.as_deref()?)))
    }

    /// The message in Raft's terms. `log` is that of a leader that sends it.
    pub(super) fn letter(&self, to: ServerId, log: Option<&EtcdLog>) -> Option<Letter> {
        let (last_log_index, last_log_term) = (self.index, self.log_term);
        let mut partial = false;
        let says = match &*self.kind {
            "MsgVote" => Says::RequestVote { last_log_index, last_log_term, pre_vote: false },
            "MsgVoteResp" => Says::Vote { granted: !self.reject, pre_vote: false },
            "MsgApp" => Says::AppendEntries {
                prev_log_index: self.index,
                prev_log_term: self.log_term,
                entries: Sent::Count(u32::try_from(self.entries).unwrap_or(u32::MAX)),
                leader_commit: self.commit,
            },
            // It commits only what this follower has confirmed, so the logs are the same up to there.
            "MsgHeartbeat" => {
                let term = if self.commit == LogIndex::ZERO {
                    Some(Term::ZERO)
                } else {
                    log.and_then(|log| log.term_at(self.commit))
                };
                partial = term.is_none();
                Says::AppendEntries {
                    prev_log_index: if partial { LogIndex::ZERO } else { self.commit },
                    prev_log_term: term.unwrap_or_default(),
                    entries: Sent::Count(0),
                    leader_commit: self.commit,
                }
            }
            "MsgAppResp" | "MsgHeartbeatResp" => {
                Says::Appended { success: !self.reject, last_new: self.index }
            }
            // It has the index where other messages have the number of entries.
            "MsgSnap" => Says::InstallSnapshot {
                last_included_index: LogIndex(self.entries),
                last_included_term: self.log_term,
            },
            _ => return None,
        };
        Some(Letter { to, term: self.term, says, arrives: None, partial })
    }

    pub(super) fn request(&self, from: ServerId, log: Option<&EtcdLog>) -> Request {
        let log = (self.entries != 0).then(|| log.cloned().unwrap_or_default());
        let previous = (self.index, self.log_term);
        Request { from, term: self.term, is_append: self.kind == "MsgApp", previous, last: self.last(), log }
    }

    /// The last entry that the message covers, unless it refuses something.
    pub(super) fn last(&self) -> LogIndex {
        if self.reject { LogIndex::ZERO } else { LogIndex(self.index.0.saturating_add(self.entries)) }
    }

    /// Whether it grants a vote.
    pub(super) fn is_vote(&self) -> bool {
        self.kind == "MsgVoteResp" && !self.reject
    }

    /// The last entry that the sender confirms to have.
    pub(super) fn confirms(&self) -> Option<LogIndex> {
        (self.kind == "MsgAppResp" && !self.reject).then_some(self.index)
    }

    pub(super) fn is_reply(&self) -> bool {
        self.kind.ends_with("Resp")
    }

    /// Whether this reply agrees to a request.
    ///
    /// A server that has already committed some of the new entries may do nothing but confirm those.
    pub(super) fn agrees(&self, request: &Request) -> Option<bool> {
        if self.reject || request.term < self.term {
            return Some(false);
        }
        (self.kind != "MsgAppResp" || request.last <= self.index).then_some(true)
    }
}
