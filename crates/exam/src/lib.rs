//! The questions that exams ask about a few logs: can they occur, who can win the next election, and what can become of each
//! entry?
//!
//! Every run of Raft can be reordered so that its terms come one after another, because a server never goes back to an earlier
//! term. So a run is a list of [`Round`]s: a server is elected, adds entries, and copies a part of its log to some followers.
//!
//! | module | finds |
//! | --- | --- |
//! | `logs`, `parse` | the [`Logs`] in what people write |
//! | `named` | the writer's names for the servers |
//! | `proof` | a rule that the logs break |
//! | `history` | rounds that lead to the logs |
//! | `election` | the votes of each server |
//! | `fate` | rounds that commit an entry, or replace it |
//! | `puzzle` | questions to practice with |
//! | `script` | the scenario that plays rounds on the real cluster |
//!
//! # Invariants
//!
//! - Nothing is guessed. A *yes* has rounds that play, a *no* has its reason, and anything else is [`Verdict::Unknown`].
//! - Limits count steps, not time, so an answer is the same on every computer.
//!
//! ```
//! use exam::{Logs, Verdict};
//!
//! let logs: Logs = "S1: 1 1\nS2: 1 2\nS3: 1 3".parse().unwrap();
//! assert!(matches!(logs.verdict(), Verdict::Impossible(_)));
//! ```

mod election;
mod fate;
mod history;
mod logs;
mod named;
mod parse;
mod proof;
mod puzzle;
mod round;
mod script;

pub use election::{Ballot, Candidacy, Chance};
pub use fate::{Fate, Outlook};
pub use logs::{Cell, EXAMPLES, GivenServer, Logs};
pub use named::NamedLogs;
pub use parse::LogsError;
pub use proof::Proof;
pub use puzzle::{Puzzle, PuzzleKind};
pub use round::Round;

/// Whether some logs can occur.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Verdict {
    /// These rounds lead from empty logs to them.
    Possible(Vec<Round>),
    /// No run leads to them.
    Impossible(Proof),
    /// They break no rule that we check, but the search found no history within [`Verdict::LIMIT`].
    Unknown,
}

impl Verdict {
    /// The most steps of a search for a history.
    pub const LIMIT: u32 = 3_000_000;

    /// The answer to *Can these logs occur?*, in a sentence.
    #[must_use]
    pub fn sentence(&self) -> String {
        match self {
            Verdict::Possible(_) => language::tr!("Yes, these logs can occur."),
            Verdict::Impossible(_) => language::tr!("No, these logs can't occur."),
            Verdict::Unknown => language::tr!(
                "We don't know. These logs break none of the rules we check, but a search of {} million steps found no \
                 history that produces them.",
                Verdict::LIMIT / 1_000_000
            ),
        }
    }
}

impl Logs {
    /// The simplest rule that they break, if any. Unlike [`Logs::verdict`], it doesn't search.
    #[must_use]
    pub fn contradiction(&self) -> Option<Proof> {
        proof::find(self)
    }

    /// Whether they can occur in Raft as Figure 2 has it, with fixed members and disks that lose nothing.
    #[must_use]
    pub fn verdict(&self) -> Verdict {
        match self.contradiction() {
            Some(proof) => Verdict::Impossible(proof),
            None => history::find(self).map_or(Verdict::Unknown, Verdict::Possible),
        }
    }
}
