//! The list of lessons, the scenario text, the console, and the diagram of Raft's three roles.

pub mod console;
pub mod roles;
pub mod scenarios;
