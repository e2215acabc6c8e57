//! A bounded model checker: visits every state that a cluster can reach, breadth-first, and checks the properties of
//! Figure 3.
//!
//! The servers are the real ones of [`raft`]. Messages can be lost, delayed, reordered and duplicated without limit, and the
//! [`Bounds`] say how many elections, commands, heartbeats and crashes there may be. A [`Search`] starts from a new cluster
//! or from any [`World`](sim::World), and either visits all states or finds a shortest way to break a property.
//!
//! `interner` numbers the states of single servers and the messages, so each step of a server runs only once, and a state
//! of the cluster (`cluster`) is a few small numbers. Messages that can no longer have an effect are dropped, which merges
//! equal states.
//!
//! ```
//! use explore::{Bounds, Search, Start};
//! use raft::Config;
//!
//! let bounds = Bounds { terms: 1, campaigns: 1, ..Bounds::default() };
//! let mut search = Search::new(Start::fresh(3, Config::default()), bounds);
//! search.run(usize::MAX);
//! assert!(search.is_over() && search.broken().is_none());
//! println!("{} states", search.states());
//! ```

mod bounds;
mod cluster;
mod committed_prefix;
mod fingerprints;
mod host;
mod interner;
mod laws;
mod search;
mod start;
mod story;

pub use bounds::Bounds;
pub use laws::Law;
pub use search::{Counterexample, Search};
pub use start::{Start, StartError};
