//! The parts of the program that are downloaded when they are first used, with a folder for each.
//!
//! The first wasm file has what both a lesson and free play need. Everything else is a *part*, and the text of each lesson is
//! downloaded on demand, too. `features!` in `src/features.rs` declares the parts, and `docs/size.md` lists their sizes.
//! The [views](super::shared::views) of lessons, of free play and of *Details* are parts, too, but have no features of their own.
//!
//! The main bundle declares a part's commands and panels, but has no path to its code. It gets function pointers from the
//! part's `entry!`, which waits for the download, so no call can reach a part that is missing. `cargo xtask dist` builds
//! with the feature `split`, and `xtask/split` divides the wasm by its call graph. Without that feature, as in
//! `cargo xtask serve` and the native tests, everything is in one file.
//!
//! A command whose part or lesson is missing waits in `features::loading`, and a view shows a placeholder. The playground's
//! own page prefetches likely parts when it is idle, and a question fetches the part for its answer.
//!
//! The player and the crates keep tools out of the main bundle in two ways:
//!
//! - A value brings its own code, as `sim::Trace` and the player's `BranchComparison`, `InProgress` and `Spotlight` do.
//! - A part links the code when it arrives: the log reader in `Scenario::parse`, the texts of all lessons, homework, the reason
//!   for an answer, the counts below the logs, and what the picture shows of a step, an episode or a selected server
//!   (`player::linked!`). `scenario::replayed` links the sentences about the mistakes in a trace.
//!
//! # Invariants
//!
//! - The main bundle names nothing of a part but its commands and entries (`tests/app/architecture.rs`), and has none of its code
//!   (`tests/page/sizes.test.mjs`). So a new tool adds only its buttons to the download for a lesson.
//! - The name of each file has the version in it, because a part fits only the main bundle that it was built with. A 404 then
//!   shows that the site was updated.

pub mod cards;
pub mod catch;
pub mod exam;
pub mod experiments;
pub mod figure;
pub mod files;
pub mod homework;
pub mod incidents;
pub mod info;
pub mod inside;
pub mod library;
pub mod panels;
pub mod plan;
pub mod practice;
pub mod sandbox;
pub mod sessions;
pub mod sharing;
pub mod traces;
pub mod tries;
