//! Goals of a scenario, and failures.

use language::tr;

use crate::Condition;

/// Something that the visitor should make happen.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Goal {
    /// The number of the `goal` line.
    pub line: u32,
    /// The condition to reach.
    pub condition: Condition,
    /// Whether the condition has held at any moment since the goal was set.
    pub reached: bool,
}

/// A line that could not be executed, or an expectation that failed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Failure {
    /// The line number, starting at 1. It is 0 if the failure is a property violation that no line expects.
    pub line: u32,
    /// What went wrong.
    pub message: String,
}

impl std::fmt::Display for Failure {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Failure { line: 0, message } => f.write_str(message),
            Failure { line, message } => f.write_str(&tr!("line {line}: {message}")),
        }
    }
}
