//! The messages: in flight, arrived or lost. Only those in focus have words.

pub(super) mod arrow;
pub(super) mod causes;
pub(super) mod flights;
pub(super) mod losses;
pub(super) mod message;
pub(super) mod traffic;
pub(super) mod wording;
