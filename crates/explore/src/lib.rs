//! Visits everything that can happen to a cluster within bounds, and checks each state.
//!
//! The servers are the real ones of [`raft`]. Messages can be lost, delayed, reordered and duplicated without limit, and the
//! [`Bounds`] say how many elections, commands, heartbeats and crashes there may be. A [`Search`] starts from a new cluster
//! or from any [`World`](sim::World), and either visits all states or finds a shortest way to break a property.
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
