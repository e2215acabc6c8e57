//! Tests of the scenario language: errors, printing, completion.

mod asides;
mod completion;
mod errors;
mod files;
mod history;
mod hostile;
mod names;
mod round_trip;
mod values;
