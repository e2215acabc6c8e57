//! Your Raft. Write Figure 2 of the paper, and try it with `cargo test`. `raft.rs` has the types that you need.
//!
//! Requests and replies can be lost, come late, or arrive twice. To debug, print lines with `println!`.

mod process;
mod raft;

use serde::{Deserialize, Serialize};

use raft::*;

/// One server. A field survives a crash unless it has `serde(skip)`, so remove that where Figure 2 says "persistent".
#[derive(Serialize, Deserialize)]
#[serde(default)]
struct MyRaft {
    #[serde(skip)]
    current_term: u64,
    #[serde(skip)]
    voted_for: Option<ServerId>,
    /// `log[0]` is a placeholder, so `log[1]` is the first entry.
    #[serde(skip)]
    log: Vec<Entry>,
    #[serde(skip)]
    state: State,
    /// When it rises, the entries are applied and the clients answered.
    #[serde(skip)]
    commit_index: usize,
}

impl Default for MyRaft {
    fn default() -> MyRaft {
        MyRaft {
            current_term: 0,
            voted_for: None,
            log: vec![Entry { term: 0, command: None }],
            state: State::Follower,
            commit_index: 0,
        }
    }
}

#[allow(unused_variables, reason = "remove this line when the methods are written")]
impl Raft for MyRaft {
    fn variables(&self) -> Variables<'_> {
        let MyRaft { current_term, voted_for, ref log, state, commit_index, .. } = *self;
        Variables { current_term, voted_for, log, state, commit_index }
    }

    fn on_election_timeout(&mut self, server: &mut Server) {
        todo!("start an election (§5.2)")
    }

    fn on_request_vote(&mut self, server: &mut Server, args: RequestVote) -> RequestVoteReply {
        todo!("grant the vote, or refuse it (§5.2, §5.4.1)")
    }

    fn on_request_vote_reply(
        &mut self,
        server: &mut Server,
        peer: ServerId,
        args: RequestVote,
        reply: RequestVoteReply,
    ) {
        todo!("count the vote (§5.2)")
    }

    fn on_command(&mut self, server: &mut Server, command: Command) {
        todo!("append an entry with the command (§5.3)")
    }

    fn on_heartbeat(&mut self, server: &mut Server) {
        todo!("send AppendEntries to each peer (§5.2, §5.3)")
    }

    fn on_append_entries(&mut self, server: &mut Server, args: AppendEntries) -> AppendEntriesReply {
        todo!("store the entries, or refuse them (§5.3)")
    }

    fn on_append_entries_reply(
        &mut self,
        server: &mut Server,
        peer: ServerId,
        args: AppendEntries,
        reply: AppendEntriesReply,
    ) {
        todo!("note what the peer has, and commit (§5.3, §5.4.2)")
    }
}

fn main() {
    process::run::<MyRaft>();
}
