//! The messages: in flight, arrived or lost. Only those in a step's focus have words.

pub(super) mod causes;
pub(super) mod flights;
pub(super) mod losses;
pub(super) mod message;
pub(super) mod replies;
pub(super) mod traffic;
pub(super) mod trails;
pub(super) mod wording;
