//! Draws the messages that are in flight, have arrived, or were lost. Only the messages that the `focus` module selects have labels.

pub(super) mod arrow;
pub(super) mod causes;
pub(super) mod flights;
pub(super) mod losses;
pub(super) mod message;
pub(super) mod traffic;
pub(super) mod wording;
