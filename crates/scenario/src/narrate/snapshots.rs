//! Text about snapshots that are sent in parts.

use language::tr;
use raft::ServerId;

/// Which part of a snapshot a message carries.
pub(super) fn sent(s: ServerId, to: ServerId, offset: u64, done: bool) -> String {
    match (offset, done) {
        (0, true) => tr!("{s} sends all of its snapshot to {to}"),
        (_, true) => tr!("{s} sends the last part of its snapshot to {to}"),
        (0, false) => tr!("{s} sends the first part of its snapshot to {to}"),
        _ => tr!("{s} sends a part of its snapshot to {to}"),
    }
}

/// How much of a snapshot has arrived.
pub(super) fn stored(s: ServerId, leader: ServerId, bytes: u64) -> String {
    match bytes {
        0 => tr!("{s} has no part of {leader}'s snapshot yet"),
        1 => tr!("{s} has 1 byte of {leader}'s snapshot"),
        bytes => tr!("{s} has {bytes} bytes of {leader}'s snapshot"),
    }
}
