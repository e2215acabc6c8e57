//! The parts of the program that are downloaded when they are first used, with a folder for each.
//!
//! The main bundle (the first wasm file) contains the code that lessons and free play both need. Everything else is in a lazily
//! loaded chunk, called a *part*. The text of each lesson is also downloaded on demand. `features!` in `src/features.rs` declares
//! the parts, and `docs/size.md` lists their sizes. The [views](super::shared::views) of lessons, of free play and of *Details* are
//! parts too, but they contain no features.
//!
//! The main bundle declares a part's commands and panels, but never calls the part's code directly. Instead, it gets function
//! pointers from the part's `entry!`, which waits for the download, so no call can reach a part that hasn't loaded.
//! `cargo xtask dist` builds with the Cargo feature `split`, and `xtask/split` divides the wasm by its call graph. Without `split`,
//! as in `cargo xtask serve` and the native tests, everything is in one file.
//!
//! A command whose part or lesson hasn't loaded waits in `features::loading`, and a view shows a placeholder. When the playground's
//! own page is idle, it prefetches the parts that the visitor is likely to need. When a lesson asks a question, the page prefetches
//! the part that explains the answer.
//!
//! The player and the crates keep tools out of the main bundle in two ways:
//!
//! - A value carries the code that works on it, as `sim::Trace` and the player's `BranchComparison`, `InProgress` and `Spotlight` do.
//! - A part registers (“links”) the code when the part loads. This applies to the log reader in `Scenario::parse`, the texts of all
//!   lessons, homework, the explanation of an answer, and the counts below the logs. It also applies to the code that illustrates a
//!   step, an episode or a selected server in the picture (`player::linked!`). `scenario::replayed` links the sentences about the
//!   mistakes in a trace.
//!
//! # Invariants
//!
//! - The main bundle refers only to a part's commands and entries (`tests/app/architecture.rs`), and contains none of the part's code
//!   (`tests/page/sizes.test.mjs`). So a new tool makes a lesson's download larger only by the tool's buttons.
//! - Each file name contains the version, because a part works only with the main bundle that it was built with. So a 404 for a
//!   part means that the site was updated.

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
