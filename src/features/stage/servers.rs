//! Draws the servers, and what is attached to them: timers, values, notes, buttons and the menu.

pub(super) mod description;
pub(super) mod labels;
pub(super) mod news;
pub(super) mod offers;
pub(crate) mod plain;
pub(super) mod row;
pub(super) mod server;
pub(crate) mod timers;
