//! The dialogs that share a moment and embed a playground.

pub mod embed;
pub mod share;
