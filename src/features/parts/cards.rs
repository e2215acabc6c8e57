//! The list of events, and the cards of an entry, of a message and of a broken guarantee. This part also finds the reason for the
//! answer to a question, which shares most of its code with the card of an entry, and the turning point of a replay.

pub mod entry_card;
pub mod event_list;
pub mod evidence_card;
pub mod message_card;
