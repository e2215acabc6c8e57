//! The parts of the program that are downloaded when they are first used, with a folder for each.
//!
//! The first file has no path to their code. It declares their commands and panels, and gets everything else through the
//! `entry!` of a part, which waits for the download. So a part can't be missing, and `cargo xtask dist` splits the program by
//! its call graph. Without the feature `split`, all parts are there from the start.

pub mod cards;
pub mod catch;
pub mod experiments;
pub mod files;
pub mod guides;
pub mod homework;
pub mod incidents;
pub mod library;
pub mod panels;
pub mod plan;
pub mod practice;
pub mod sandbox;
pub mod sessions;
pub mod sharing;
pub mod traces;
