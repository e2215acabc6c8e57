//! Finds out from the ordinary logs of a real cluster when it had no leader, and why (`docs/incident.md`).
//!
//! [`ClusterLogs`] reads the files, and makes an [`Incident`] of each Raft group in them:
//!
//! ```
//! let mut logs = incident::ClusterLogs::default();
//! logs.add("node-2.log", b"
//! 2026-12-23 05:04:21.540 I | raft: 264a95685372689c became leader at term 4
//! 2026-12-23 05:04:23.482 I | raft: 264a95685372689c stepped down to follower since quorum is not active
//! 2026-12-23 05:04:37.096 I | raft: 264a95685372689c became leader at term 5
//! ");
//! let incident = logs.incident(logs.groups()[0], incident::Naming::Own);
//! assert_eq!(incident.headline(), "No leader for 13.6 s: node-2 reached no majority.");
//! ```
//!
//! Logs lack lines, files and their beginning. So every claim rests on lines that are there, never on a line that is missing.

mod clue;
mod draw;
mod infer;
mod model;
mod read;
mod replay;
mod staging;
mod wall;

pub use draw::{Paint, SvgNode, Window};
pub use model::{Episode, EpisodeKind, Incident, Insight, InsightKind, Member, Quote};
pub use read::{ClusterLogs, Naming, RaftGroup, other_packing};
pub use replay::{Remedy, RemedyResult};
pub use wall::{Millis, WallClock};
