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
//! assert_eq!(incident.headline(), "No leader for 13.6 s: node-2 couldn't reach a majority.");
//! ```
//!
//! Such logs have no entries and few messages, so unlike a trace they are not replayed and not judged.
//!
//! | module | step |
//! | --- | --- |
//! | `read` | finds the lines that matter. A table for each system turns them into `Clue`s; `roster` finds who wrote them |
//! | `infer` | aligns the clocks, and finds the leaders, each server's troubles, the gaps and the failed elections |
//! | `citations` | chooses the lines that every view quotes |
//! | `draw` | draws the lanes and the cluster as SVG elements, for the page and for files |
//! | `replay` | plays the situation as a scenario, with and without a remedy |
//!
//! # Invariants
//!
//! - A claim needs lines that prove it; a missing line proves nothing (`tests/properties.rs`). Logs are sampled, cut and
//!   incomplete, and a wrong cause sends an engineer the wrong way.
//! - Where lines allow two explanations, the report says what they show (`tests/observed.rs`). A guess about a date or a time
//!   zone is named next to the headline (`tests/timestamps.rs`).
//! - Logs with only warnings show neither the end of an outage nor who has written them (`read/level.rs`).
//! - A cause is about the cluster's own servers or data, and new at the trouble (`tests/noise.rs`). No advice destroys data on
//!   a guess (`tests/advice.rs`).
//! - What comes later never erases an outage, and is never its cause (`tests/later.rs`).
//! - A leader's own log outranks news about it, silence is no proof of a failed link, and a symptom never becomes a cause
//!   (`tests/symptoms.rs`).
//! - Whatever was skipped or cut off is named next to the headline (`tests/omissions.rs`).
//! - An orderly shutdown is no failure and hides no cause, and a cause that has ended isn't said to go on (`tests/endings.rs`).
//! - No error is passed over in silence: each line with a level or a word of trouble is in a [`Complaint`], and their ranking
//!   needs no table of causes (`tests/quotes.rs`).
//! - Only `read` knows how a system words its lines (`read/etcd.rs`, `read/hashicorp.rs`, `read/wordings.rs`), so another
//!   system is one more table, and another cause one more row.

mod citations;
mod clue;
mod draw;
mod infer;
mod model;
mod plurals;
mod read;
mod replay;
mod replay_setup;
mod summary;
mod time;

pub use citations::Citation;
pub use draw::{Paint, SvgNode, Window};
pub use model::{Complaint, Episode, EpisodeKind, Incident, Insight, InsightKind, Member, Quote, Severity};
pub use read::{ClusterLogs, Naming, RaftGroup, other_packing};
pub use replay::{Remedy, RemedyResult};
pub use time::{Millis, WallClock};
