//! The panels beside the stage, which is the picture of the cluster. The logs panel and the *Why* panel are defined elsewhere.

pub mod clients;
pub mod compare;
pub mod figure_two;
pub mod members;
pub mod space_time;
pub mod why_not;
pub mod world;
