//! Catch the bug: write a scenario that passes on correct Raft, and fails on a Raft with a flaw.
//!
//! There is a [`Level`] for each flaw. [`attempt`] plays a solution on both, and says whether it catches the flaw. A
//! [`Suite`] is a text with several scenarios, which catches as many flaws as it can.
//!
//! Raft is correct with and without a new leader's empty entry (§8), so a solution that fails without it is retried with
//! it. `docs/catch.md` describes the game.
//!
//! ```
//! use catch::{Level, Verdict, attempt};
//! use raft::Flaw;
//!
//! let level = Level::of(Flaw::CommitWithoutQuorum);
//! let attempt = attempt(&level, "elect S1\ncrash followers\nrequest set x 1\nwait 100ms\nexpect S1 commit 0");
//! assert!(matches!(attempt.verdict, Verdict::Caught(_)), "{}", attempt.verdict);
//! ```

mod attempt;
mod effort;
mod level;
mod levels;
mod play;
mod rules;
mod suite;

pub use attempt::{Attempt, Catch, Verdict, attempt};
pub use effort::Effort;
pub use level::Level;
pub use play::{Failed, MOST_EVENTS};
pub use suite::{Fault, Suite, Test};
