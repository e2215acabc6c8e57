//! The messages of Figure 2, and the methods that your Raft has. You don't need to change this file.

#![allow(dead_code, reason = "your Raft may not use all of it yet")]

use std::fmt::Display;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// The number of a server, from 1 on.
pub type ServerId = usize;

/// One server of the cluster. After each call, its serialized fields are saved, and only then are its messages sent.
pub trait Raft: Default + Serialize + DeserializeOwned {
    /// What the judge reads after each call.
    fn variables(&self) -> Variables<'_>;

    /// The election timer has elapsed, and has been restarted. A leader has none.
    fn on_election_timeout(&mut self, server: &mut Server);

    /// A candidate asks for this server's vote.
    fn on_request_vote(&mut self, server: &mut Server, args: RequestVote) -> RequestVoteReply;

    /// `peer` has replied to the request `args`, which may be from an earlier term.
    fn on_request_vote_reply(
        &mut self,
        server: &mut Server,
        peer: ServerId,
        args: RequestVote,
        reply: RequestVoteReply,
    );

    /// A client asks the leader.
    fn on_command(&mut self, server: &mut Server, command: Command);

    /// Called on the leader every 100 ms, and first 100 ms after its election. You may call it earlier yourself.
    fn on_heartbeat(&mut self, server: &mut Server);

    /// A leader sends entries, or none.
    fn on_append_entries(&mut self, server: &mut Server, args: AppendEntries) -> AppendEntriesReply;

    /// `peer` has replied to the request `args`, which may be from an earlier term.
    fn on_append_entries_reply(
        &mut self,
        server: &mut Server,
        peer: ServerId,
        args: AppendEntries,
        reply: AppendEntriesReply,
    );
}

/// What your Raft can use.
pub struct Server {
    me: ServerId,
    size: usize,
    pub(crate) effects: Effects,
}

/// What the current call has asked for.
#[derive(Default)]
pub(crate) struct Effects {
    pub(crate) sent: Vec<(ServerId, Request)>,
    pub(crate) printed: Vec<String>,
    pub(crate) restarts_timer: bool,
}

impl Server {
    /// This server's number.
    pub fn me(&self) -> ServerId {
        self.me
    }

    /// The numbers of the others. The cluster has 3 servers in most runs, and 5 in some.
    pub fn peers(&self) -> Vec<ServerId> {
        (1..=self.size).filter(|peer| *peer != self.me).collect()
    }

    /// Sends a [`RequestVote`] or an [`AppendEntries`]. The reply comes to your method `on_…_reply`.
    #[track_caller]
    pub fn send(&mut self, peer: ServerId, request: impl Into<Request>) {
        assert!(self.peers().contains(&peer), "`send` needs one of `peers()`, but got {peer}");
        self.effects.sent.push((peer, request.into()));
    }

    /// Restarts the election timer with a new random time, 300 to 600 ms.
    pub fn restart_election_timer(&mut self) {
        self.effects.restarts_timer = true;
    }

    /// Prints a line, as `println!` does. `raft-lab` saves the lines of one run in a file, and shows the first ones.
    pub fn print(&mut self, text: impl Display) {
        self.effects.printed.push(text.to_string());
    }

    pub(crate) fn new(me: ServerId, size: usize) -> Server {
        Server { me, size, effects: Effects::default() }
    }
}

/// The variables of Figure 2 that all servers have.
pub struct Variables<'a> {
    pub current_term: u64,
    pub voted_for: Option<ServerId>,
    /// It begins with a placeholder of term 0.
    pub log: &'a [Entry],
    pub state: State,
    pub commit_index: usize,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum State {
    #[default]
    Follower,
    Candidate,
    Leader,
}

/// What a client asks for. It goes into an entry as it is.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Command {
    pub(crate) client: String,
    pub(crate) body: Value,
}

/// A command, and the term in which the leader got it. A leader may also add an entry without a command (§8).
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Entry {
    pub term: u64,
    pub command: Option<Command>,
}

/// A candidate asks for a vote (§5.2).
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct RequestVote {
    pub term: u64,
    pub candidate_id: ServerId,
    pub last_log_index: usize,
    pub last_log_term: u64,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct RequestVoteReply {
    pub term: u64,
    pub vote_granted: bool,
}

/// A leader sends entries, or none as a heartbeat (§5.3).
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct AppendEntries {
    pub term: u64,
    pub leader_id: ServerId,
    pub prev_log_index: usize,
    pub prev_log_term: u64,
    pub entries: Vec<Entry>,
    pub leader_commit: usize,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct AppendEntriesReply {
    pub term: u64,
    pub success: bool,
}

/// Either request.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(tag = "type", content = "args")]
pub enum Request {
    RequestVote(RequestVote),
    AppendEntries(AppendEntries),
}

impl From<RequestVote> for Request {
    fn from(args: RequestVote) -> Request {
        Request::RequestVote(args)
    }
}

impl From<AppendEntries> for Request {
    fn from(args: AppendEntries) -> Request {
        Request::AppendEntries(args)
    }
}
