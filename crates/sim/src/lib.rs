//! A deterministic simulation of Raft servers with virtual time, a network, disks and clients.
//!
//! [`World`] is a discrete-event simulation. [`World::step`] processes the next event, and [`World::act`] applies an action from
//! outside. Both functions append what happened to the *record*, a list of [`Event`]s that checkers and views read. The same
//! [`Setup`] with the same [`Action`]s at the same moments produces the same record, byte for byte, on every machine.
//! [`World::digest`] is its fingerprint.
//!
//! ```
//! use sim::{Setup, World};
//!
//! let mut world = World::new(Setup::default()).expect("the defaults work");
//! let mut record = Vec::new();
//! while world.leader().is_none() {
//!     world.step(&mut record);
//! }
//! assert!(world.now() < raft::Time::from_micros(1_000_000), "an election takes less than a second");
//! ```
//!
//! # Modules
//!
//! A world has one event queue, and counts time in virtual microseconds. Start reading with `setup`, `action` and `world`.
//!
//! | module | content |
//! | --- | --- |
//! | `world/act` | when an action is possible, and what it does |
//! | `setting`, `description` | the settings, with the name, unit, range and sentence of each |
//! | `host` | a server with its `disk`, `clock` and state `machine`, and the actions on a server |
//! | `network`, `packet`, `interception`, `client` | links, messages, rules that intercept messages, and clients |
//! | `record`, `digest` | the events, and their fingerprint |
//! | `history` | seeking and branches: a [`History`] replays timed actions from keyframes to reach a [`Moment`] |
//! | `trace`, `mistake`, `world/replay` | replaying the log of another implementation, and proving its mistakes |
//! | `world/guests` | running the servers of another implementation in a world |
//! | `world/recovery` | starting a new cluster from a survivor or a backup, which is not Raft |
//!
//! # Invariants
//!
//! - The same setup and actions give the same record, natively and in wasm (`tests/app/determinism.rs`), because seeking, shared
//!   links and tests depend on replays.
//! - [`World::digest`] covers only what can be observed, and its encoding is written out by hand. Shared links contain the
//!   digest, so a new `Reason`, field or variant must not change it.
//! - Each server's timeouts, each disk and each network link have their own random number generator. So an action on S1 doesn't
//!   change the numbers that S3 draws.
//! - Impossible actions are rejected and not recorded, so that the record holds only what happened.
//! - Disk writes complete in order, and durable entries stay, because Raft relies on both. Only these actions lose durable entries:
//!   [`ServerAction::CrashLossy`], [`ServerAction::WipeDisk`], [`ServerAction::Truncate`], [`ServerAction::Restore`] and
//!   [`ServerAction::SetState`]. [`ServerAction::MakeWitness`] keeps the entries without the clients' commands.
//! - Cloning a world is cheap, because logs and disks share their data ([`raft::Chunked`]). Keyframes, branches and
//!   searches clone worlds all the time.

mod action;
mod client;
mod clock;
mod description;
mod digest;
mod disk;
mod gap;
mod history;
mod host;
mod host_log;
mod interception;
mod machine;
mod mistake;
mod network;
mod order;
mod packet;
mod purpose;
mod record;
mod refused;
mod setting;
mod setup;
mod trace;
mod world;

pub use action::{Action, ClusterAction, LinkAction, Links, MessageAction};
pub use client::{Call, Client};
pub use description::{Description, SettingKind, SettingUnit, SettingValue};
pub use digest::Digest;
pub use disk::Disk;
pub use gap::{Gap, Gaps};
pub use history::{
    Branch, BranchError, BranchId, Comparison, Detail, Difference, History, Moment, Observer, Side, Target,
    Thinned, TimedAction,
};
pub use host::{Host, PlacedState, ServerAction, Status};
pub use host_log::HostLog;
pub use interception::{Interception, MessageKind, MessagePattern};
pub use machine::{Key, KeyValue, Operation, OperationError};
pub use mistake::{Excuse, HarmlessMistake, Mistake, Suspicion};
pub use network::Link;
pub use order::sorted_places;
pub use packet::{Answer, Ask, Endpoint, Flight, MessageId, Packet};
pub use record::{Event, EventKind, LossCause};
pub use refused::Refused;
pub use setting::{ClockRate, Permille, Setting, SetupError, Span};
pub use setup::Setup;
pub use trace::{Letter, LogLine, Report, Says, Seen, SeenCommand, SeenLog, SeenRole, Sent, Told, Trace};
pub use world::World;
