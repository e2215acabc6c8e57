//! The panels beside the stage, apart from the logs and *Why*.

pub mod clients;
pub mod compare;
pub mod figure_two;
pub mod members;
pub mod space_time;
pub mod why_not;
pub mod world;
