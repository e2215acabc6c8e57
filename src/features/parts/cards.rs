//! The event list, and the cards for a log entry, a message and a broken guarantee.
//!
//! This lazy chunk also contains the code that explains the answer to a question, which is mostly shared with the entry card, and the code
//! that finds the turning point of a replay.

pub mod entry_card;
pub mod event_list;
pub mod evidence_card;
pub mod message_card;
