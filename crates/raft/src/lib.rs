//! The Raft consensus algorithm as a deterministic state machine: [`Server::step`] takes an input and returns
//! effects.
//!
//! The terminology and the rules are those of *In Search of an Understandable Consensus Algorithm* (Ongaro
//! and Ousterhout, 2014). Section numbers (§5.4.1) refer to that paper, and "thesis" to Ongaro's *Consensus:
//! Bridging Theory and Practice*. The modules follow Figure 2: [`State`] is the figure's *State* box,
//! `append_entries` and `request_vote` implement the receivers of the RPCs line by line, and `follower`,
//! `candidate` and `leader` implement the *Rules for Servers*.
//!
//! # How to run a server
//!
//! 1. Call [`Server::step`] with each [`Input`] and the time on the server's own clock, which must never go
//!    backwards.
//! 2. Carry out the [`Effect`]s in order. Writes ([`Effect::Write`]) reach the disk in the order in which
//!    they were requested; report each with [`Input::Durable`]. A crash may keep only a prefix of the pending
//!    writes, and only a prefix of the entries in one write. Discard a torn entry.
//! 3. Send a message only when the write named by its `after` is durable ([`Effect::Send`]).
//! 4. Pass in [`Input::Wake`] when [`Server::deadline`] is reached. Waking a server early is harmless.
//! 5. Answer clients as [`Effect::Answer`] says. The answer to a command is what the state machine returned
//!    for the preceding [`Effect::Apply`]. Keep each client's latest result, so that you can send it again for
//!    [`ClientReply::DoneBefore`].
//! 6. To compact the log, pass in the state machine's state as [`Input::SnapshotTaken`] between two steps. On
//!    [`Effect::Restore`], replace the state machine's state.
//! 7. After a crash, create a new [`Server`] from the disk's contents ([`Recovered`], which
//!    [`Recovered::write`] keeps up to date), and restore the state machine from the snapshot on the disk.
//!
//! A server explains every decision with a [`Reason`] ([`Effect::Explain`]), which contains the values that led to the
//! decision and names the [`Rule`] that the server followed.
//!
//! # Modules
//!
//! [`Config::default`] selects basic Raft, as summarized in Figure 2. Every other part of the paper and the thesis is an option.
//!
//! | module | content |
//! | --- | --- |
//! | `effect` | the inputs and effects, as exhaustive enums |
//! | `state` | the *State* box of Figure 2, and *All servers 1* |
//! | `append_entries`, `request_vote`, `install_snapshot` | the receivers of the RPCs, line by line |
//! | `follower`, `candidate`, `leader` | *Rules for servers* for each role; Pre-Vote and check-quorum |
//! | `server`, `turn` | *All servers 2*: updating the term before the role handles a message; leader stickiness; the context of a step |
//! | `leader/progress`, `leader/replicate` | one follower's probes, pipelining and snapshots (§5.3, thesis 10.2.2) |
//! | `membership`, `leader/change` | single-server changes, joint consensus, learners (§6, thesis 4) |
//! | `snapshot`, `compaction` | log compaction (§7) |
//! | `session`, `leader/read` | client sessions and linearizable reads (thesis 6.3, 6.4) |
//! | `leader/transfer` | leadership transfer and preferred leaders (thesis 3.10) |
//! | `ticks` | election timeouts as etcd counts them |
//! | `log`, `chunked`, `entry`, `quorum`, `message`, `types`, `dice` | data types |
//! | `reason`, `cause`, `rule` | the reason for each decision, with its rule and section |
//! | `corner` | code paths that are easy to get wrong and record no reason, each with a test |
//! | `flaw` | deliberate bugs, each a single branch in the code of the rule that it breaks |
//!
//! # Invariants
//!
//! - The crate has no dependencies, no `std` and no `unsafe`, so using a clock, a socket or a hash map is a compile error.
//!   Only the tests and the test feature `corners` use `std`.
//! - A server is plain data, and in normal operation only [`Server::step`] changes it. Its random number generator
//!   ([`Dice`]) is part of that data, so that copies and replays draw the same numbers.
//! - Every decision emits a [`Reason`], because the web page, the lessons and the tests rely on these reasons.
//! - A message is sent only when the writes it depends on are durable (`after` in [`Effect::Send`]): a crash must not undo
//!   what a server has told others.
//! - A leader counts its own copy of an entry only once the entry is on disk, because a crash could otherwise erase the
//!   copy. For the same reason, a candidate counts its own vote only once the vote is on disk.
//! - Match and commit indexes never decrease while a server runs, and each reply identifies its request, so that late,
//!   duplicated and reordered messages do no harm.
//! - A session's id is the index of the entry that opened it and is never reused, so that an old client can't be mistaken
//!   for a new one.
//! - Changing options ([`Server::reconfigure`]) ends leases and restarts timers whose range changed, because a lease is
//!   only valid under the options it was based on.
//! - A server doesn't become a candidate while its leader may hold a lease, because a second leader could cause the first
//!   to answer reads with stale data.
//! - No message deletes a committed entry, so that a server stays correct even if another server has a [`Flaw`].
//! - No flaw makes a server panic, because the web page must keep running to show what the flaw breaks.
//!
//! # Example: three servers elect a leader and commit a command
//!
//! ```
//! use raft::*;
//! use std::collections::VecDeque;
//!
//! let cluster = Membership::of(ServerSet::first(3));
//! let start = |id| Server::new(Time::ZERO, id, Config::default(), Recovered::empty(cluster), 1);
//! let mut servers: Vec<Server> = cluster.voters.iter().map(start).collect();
//! let s1 = ServerId::new(1);
//! let command = ClientCommand { client: ClientId(1), session: None, serial: 1, bytes: (*b"x=3").into() };
//! let mut todo = VecDeque::from([(s1, Input::Campaign), (s1, Input::Propose(command))]);
//! let mut executed = 0;
//! while let Some((id, input)) = todo.pop_front() {
//!     let server = &mut servers[usize::from(id.number()) - 1];
//!     if matches!(input, Input::Propose(_)) && !server.is_leader() {
//!         todo.push_back((id, input)); // the election is still under way
//!         continue;
//!     }
//!     let mut effects = Vec::new();
//!     server.step(Time::ZERO, input, &mut effects);
//!     for effect in effects {
//!         match effect {
//!             // This disk is instantaneous, so a message never has to wait for its `after` write.
//!             Effect::Write { mark, .. } => todo.push_front((id, Input::Durable(mark))),
//!             Effect::Send { message, .. } => todo.push_back((message.to, Input::Receive(message))),
//!             Effect::Apply { execute: true, .. } => executed += 1,
//!             _ => {}
//!         }
//!     }
//! }
//! assert!(servers[0].is_leader());
//! assert_eq!(servers[0].state().commit_index(), LogIndex(1));
//! assert_eq!(executed, 1);
//! ```
#![no_std]

extern crate alloc;
#[cfg(test)]
#[macro_use]
extern crate std;
#[cfg(all(feature = "corners", not(test)))]
extern crate std;

mod cause;
mod chunked;
mod config;
mod corner;
mod dice;
mod effect;
mod entry;
mod flaw;
mod log;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod log_properties;
mod membership;
mod message;
mod quorum;
mod reason;
mod rule;
mod session;
mod snapshot;
mod types;

mod server;
mod state;
mod ticks;
mod turn;

mod append_entries;
mod compaction;
mod install_snapshot;
mod request_vote;

mod candidate;
mod follower;
mod leader;

pub use candidate::Candidate;
pub use cause::{ElectionCause, ReadProof, Refusal, TransferEnd, TransferRefusal};
pub use chunked::Chunked;
pub use config::{Config, ConfigError};
pub use corner::Corner;
pub use dice::Dice;
pub use effect::{ClientReply, DiskWrite, Effect, Input, Timer};
pub use entry::{ClientCommand, ClientId, Command, Entries, Entry, SessionId};
pub use flaw::{Flaw, Flaws};
pub use follower::Follower;
pub use leader::{Leader, Pace, Progress};
pub use log::Log;
pub use membership::{Change, ChangeRefusal, Membership};
pub use message::{
    AppendEntries, AppendEntriesReply, AppendOutcome, Asked, Body, InstallOutcome, InstallSnapshot,
    InstallSnapshotReply, Message, RequestVote, RequestVoteReply, Round, VotePurpose,
};
pub use quorum::{is_quorum, majority};
pub use reason::{Reason, Staleness};
pub use rule::Rule;
pub use server::{Observed, ObservedRole, Role, Server};
pub use session::{Admission, Sessions};
pub use snapshot::{Snapshot, SnapshotMeta};
pub use state::{Recovered, State};
pub use types::{Duration, LogIndex, Mark, ServerId, ServerSet, Term, Time};

/// Marks the English strings in a value for translation, as gettext's `N_` does, and returns the value unchanged. The
/// strings are translated later, when they are displayed.
#[must_use]
pub const fn translatable<T>(texts: T) -> T {
    texts
}
