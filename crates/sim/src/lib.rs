//! A deterministic simulation of Raft servers with virtual time, a network, disks and clients.
//!
//! [`World`] is a discrete-event simulation. [`World::step`] processes the next event, and [`World::act`]
//! applies an action from outside. Both append what happened to a record of [`Event`]s, which checkers and
//! views read. The same [`Setup`] with the same [`Action`]s at the same moments produces the same record,
//! byte for byte, on every machine. [`World::digest`] is its fingerprint.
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

mod action;
mod client;
mod clock;
mod description;
mod digest;
mod disk;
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
pub use history::{
    Branch, BranchError, BranchId, Comparison, Detail, Difference, History, Moment, Observer, Side, Target,
    Thinned, TimedAction,
};
pub use host::{Host, PlacedState, ServerAction, Status};
pub use host_log::HostLog;
pub use interception::{Interception, MessageKind, MessagePattern};
pub use machine::{Key, KeyValue, Operation, OperationError};
pub use mistake::{HarmlessMistake, Mistake};
pub use network::Link;
pub use order::sorted_places;
pub use packet::{Answer, Ask, Endpoint, Flight, MessageId, Packet};
pub use record::{Event, EventKind, LossCause};
pub use refused::Refused;
pub use setting::{ClockRate, Permille, Setting, SetupError, Span};
pub use setup::Setup;
pub use trace::{Letter, LogLine, Report, Says, Seen, SeenCommand, SeenLog, SeenRole, Sent, Told, Trace};
pub use world::World;
