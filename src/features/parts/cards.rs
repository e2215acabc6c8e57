//! The cards of a message and of a broken guarantee.

pub mod evidence_card;
pub mod message_card;
