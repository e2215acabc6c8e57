//! The list of lessons, the scenario text and the console.

pub mod console;
pub mod scenarios;
