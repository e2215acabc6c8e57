//! The event list, and the cards for a log entry, a message and a broken guarantee.
//!
//! This lazily downloaded chunk also contains two other pieces of code. One explains the answer to a question, and is mostly shared with
//! the entry card. The other finds the turning point of a replay, where the replay diverges from the original run.

pub mod entry_card;
pub mod event_list;
pub mod evidence_card;
pub mod message_card;
