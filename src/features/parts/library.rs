//! The list of lessons, the scenario text, the console, and the picture of the roles.

pub mod console;
pub mod roles;
pub mod scenarios;
