//! Parses the statements that the console or the host page sends to the running cluster.

use std::collections::VecDeque;

use language::translatable;
use scenario::{Condition, Instruction, Scenario, ScenarioError, Statement};

/// Statements from the host page, one per line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct HostRequest {
    /// The ID that the reply to this request carries.
    pub id: u64,
    /// The statements that haven't run yet, each with its line number. If the host page has locked (forbidden) a statement, the queue holds
    /// the reason as an `Err` instead.
    pub(crate) statements: VecDeque<(u32, Result<Statement, String>)>,
    /// The results of the statements that have run.
    pub(crate) results: Vec<String>,
    /// Whether there is more than one line, so that errors need a line number.
    pub(crate) is_multiline: bool,
    /// Whether the request comes from the author of the host page, who may use locked controls.
    pub(crate) is_author: bool,
}

/// The maximum number of statements in a request.
const MAX_STATEMENTS: usize = 200;
const NOTHING: &str = "there is nothing to run: write a statement, such as crash leader";
const IN_A_SCENARIO: &str =
    translatable("This statement only works in a scenario. Add it to the scenario's text and run that");
const IN_THE_SETUP: &str = translatable(
    "This line sets up a new cluster, but one is already running. Add it to a scenario's text and run that",
);

impl HostRequest {
    /// Rewrites the conditions of `until` and `expect` statements so that `C1` refers to the client of the visitor's latest request.
    /// `follow` does the rewriting (see [`Player::follow_visitor`](crate::Player::follow_visitor)). Stops at the first statement that
    /// itself sends a client request.
    pub fn follow_visitor(&mut self, follow: impl Fn(&str) -> String) {
        for statement in self.statements.iter_mut().flat_map(|(_, statement)| statement) {
            match statement {
                Statement::Do(Instruction::Request { .. }) => return,
                Statement::Until { condition, .. } | Statement::Expect(condition) => {
                    if let Ok(meant) = Condition::parse(&follow(&condition.to_string())) {
                        *condition = meant;
                    }
                }
                _ => {}
            }
        }
    }

    /// Makes the request fail at the first statement for which `lock` returns a reason. Requests from the host page's author are
    /// exempt.
    pub fn lock(&mut self, lock: impl Fn(&Statement) -> Option<String>) {
        for (_, statement) in self.statements.iter_mut().filter(|_| !self.is_author) {
            if let Some(why) = statement.as_ref().ok().and_then(&lock) {
                *statement = Err(why);
            }
        }
    }

    /// Parses statements, one per line.
    ///
    /// # Errors
    ///
    /// Returns the first error, with its line number.
    pub fn read(text: &str, is_author: bool) -> Result<HostRequest, String> {
        let mut statements = VecDeque::new();
        for (number, line) in (1..).zip(text.trim_end().split('\n')) {
            match read_statement(line) {
                Ok(None) => {}
                Ok(Some(statement)) => statements.push_back((number, Ok(statement))),
                Err(StatementError::Elsewhere(why)) => return Err(format!("line {number}: {why}")),
                Err(StatementError::Wrong(mut error)) => {
                    error.line = number;
                    return Err(error.to_string());
                }
            }
        }
        match statements.len() {
            0 => Err(NOTHING.to_owned()),
            length if MAX_STATEMENTS < length => {
                Err(format!("{length} statements are too many: send at most {MAX_STATEMENTS} at once"))
            }
            length => Ok(HostRequest {
                id: 0,
                statements,
                results: Vec::new(),
                is_multiline: 1 < length,
                is_author,
            }),
        }
    }
}

/// Why a line of input can't be run as a statement.
pub enum StatementError {
    /// The line is valid, but only in the text of a scenario. The value is the error message, in English.
    Elsewhere(&'static str),
    /// The line is not a valid statement.
    Wrong(ScenarioError),
}

/// Parses a statement that can run at any time; `None` if the line is empty or a comment.
///
/// # Errors
///
/// Fails if the line is invalid, or only works in the text of a scenario.
pub fn read_statement(line: &str) -> Result<Option<Statement>, StatementError> {
    match Statement::parse(line) {
        Ok(Some(
            Statement::Never(_)
            | Statement::Goal(_)
            | Statement::Show(_)
            | Statement::Name(..)
            | Statement::Label(_)
            | Statement::Hint(_)
            | Statement::Solution
            | Statement::Quiz(_)
            | Statement::You(_)
            | Statement::DeadEnd(..)
            | Statement::Button(..)
            | Statement::Again(..)
            | Statement::Repeat(_)
            | Statement::End,
        )) => Err(StatementError::Elsewhere(IN_A_SCENARIO)),
        Ok(statement) => Ok(statement),
        // If the line isn't a statement but does parse as a whole scenario, it must be a setup line, such as `servers 3`.
        Err(_) if Scenario::parse(line).is_ok() => Err(StatementError::Elsewhere(IN_THE_SETUP)),
        Err(error) => Err(StatementError::Wrong(error)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_invalid_statement_is_reported_with_its_position_and_a_suggestion() {
        let check = |text: &str, expected: &str| {
            assert_eq!(HostRequest::read(text, true).map(|_| ()), Err(expected.to_owned()), "{text}");
        };
        check("crahs leader", "line 1, column 1: “crahs”: unknown statement; did you mean “crash”?");
        check(
            "crash S1\n  crash leadr",
            "line 2, column 9: “leadr”: expected servers, such as S1 S2, leader, followers, majority, minority, members or all; did you mean “leader”?",
        );
        check("", NOTHING);
        check("# nothing\n\n", NOTHING);
        check(
            "servers 3",
            "line 1: This line sets up a new cluster, but one is already running. \
             Add it to a scenario's text and run that",
        );
        check(
            "say A\ngoal S1 leads",
            "line 2: This statement only works in a scenario. Add it to the scenario's text and run that",
        );
        let many = "say A\n".repeat(MAX_STATEMENTS + 1);
        check(&many, "201 statements are too many: send at most 200 at once");
    }
}
