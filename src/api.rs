//! The state, values and events that a host page can read.

pub mod events;
mod json;
pub mod state;
pub mod values;
