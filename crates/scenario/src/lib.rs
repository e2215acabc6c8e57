//! The scenario language, and sentences about events in a simulated Raft cluster.
//!
//! [`Scenario::parse`] reads a scenario, `Display` writes it, and a [`Director`] steps through it.
//! [`scenario_of`] turns recorded actions into a scenario. [`narrate`] describes an event, [`why_not`]
//! answers questions, and [`foresee`] says what a message in flight will do.
//! `docs/scenario-language.md` is the reference.
//!
//! # Modules
//!
//! * `syntax` defines the statements, and `parse` and `print` convert them from and to text. The parser records which words
//!   it expected, for error messages and for completion (`complete`).
//! * `instruction` turns a line into actions, and `conditions` evaluates conditions. `director` runs a scenario: it returns
//!   the next action, and the caller reports the result.
//! * [`focus`] reads the comments that say what the picture of the cluster shows at each step of a lesson.
//! * `aside` builds a separate scenario from an `if` block or an `again` block.
//! * `crates/trace` reads the `trace` lines. A [`sim::Trace`] keeps the text of these lines, so that shared links and saved
//!   sessions contain them.
//! * `narrate` turns events into sentences. [`weigh`] rates how important an event is, and [`Topic`] groups events.
//! * `why_not` explains why something hasn't happened, with the deciding reason first. `why_not/facts.rs` determines which
//!   servers can reach each other, and `could` finds out which servers could still win an election.
//! * `foresee` predicts what a message would do, by delivering it in a copy of the world.
//!
//! # Invariants
//!
//! * The page, the terminal and screen readers use the same sentences, so that each fact is worded once.
//! * When a sentence from [`why_not()`] makes a claim about the future, it includes that claim as a [`Prediction`], because a
//!   false reason is worse than none. `crates/experiment/tests/properties.rs` continues the run and tries to refute each prediction.
//! * A line fails if the server refuses its request, except after `try` or `expect refused`, because a scenario must not
//!   continue on a wrong assumption.
//! * No input can cause a panic, a hang, or memory use beyond the limits of [`Scenario`] and [`Director`], because scenarios
//!   are untrusted input: anyone can put one in a shared link.

mod syntax;

mod aside;
mod error;
mod file;
pub mod focus;
mod names;
mod nearest;
mod parse;
mod print;
mod quiz;
mod reasons;
mod replayed;
mod servers;
mod trace_coverage;

mod complete;

mod cluster;
mod conditions;
mod could;
mod decide;
mod director;
mod goal;
mod history;
mod instruction;

mod narrate;

mod foresee;
mod holders;
mod why_not;

pub use cluster::{connected_with, latest_membership};
pub use complete::{Completion, complete};
pub use could::could_win;
pub use director::{Director, Next};
pub use error::{ScenarioError, ScenarioErrors};
pub use file::{is_text, text_of};
pub use foresee::foresee;
pub use goal::{Failure, Goal};
pub use history::scenario_of;
pub use holders::{Holders, holders};
pub use narrate::{
    Remark, Remarks, Sentence, Source, Topic, Weight, client_name, entry_range, flaw_does, narrate,
    narrate_change_refusal, narrate_contradiction, narrate_exchange, narrate_failure, narrate_gap,
    narrate_line, narrate_misplaced, narrate_mistake, narrate_refusal, narrate_suspicion,
    narrate_transfer_refusal, narrate_verdict, requested_change, rule_broken_by, weigh,
};
pub use nearest::nearest;
pub use parse::is_annotation;
pub use quiz::{AnswerKind, QuizQuestion};
pub use reasons::ReasonKind;
pub use replayed::replayed;
pub use sim::MessageKind;
pub use syntax::{
    Block, Claim, ClientFact, Compare, Condition, Decision, Fact, Instruction, Line, Measure, MemberChange,
    Party, Pick, Quantity, QuizAnswer, QuizLine, Route, Scenario, Selection, ServerFact, ServerRole, Servers,
    Statement, Subject, Symbol, Text, Traits, Who,
};
pub use trace_coverage::TraceCoverage;
pub use why_not::{Prediction, Question, why_not, why_not_after};
