//! Parse errors.

use std::fmt;

use language::tr;

/// The errors in a scenario's text, in line order. There is one error for each faulty line, and at most [`ScenarioErrors::MAX`]
/// in total.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ScenarioErrors(pub Vec<ScenarioError>);

/// An error with its position.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ScenarioError {
    /// The line number, starting at 1.
    pub line: u32,
    /// The column in characters, starting at 1.
    pub column: u32,
    /// The word at the error's position, shortened if it is long. Empty at the end of a line.
    pub found: String,
    /// What is wrong with the word: *expected a server, such as S1*.
    pub problem: String,
    /// The words that are allowed at the error's position, if there is a fixed set.
    pub words: Vec<&'static str>,
    /// The allowed word that is most similar to `found`, if any is similar enough.
    pub nearest: Option<&'static str>,
}

impl ScenarioErrors {
    /// The maximum number of errors reported at once.
    pub const MAX: usize = 20;
}

impl fmt::Display for ScenarioErrors {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ScenarioErrors(errors) = self;
        for (index, error) in errors.iter().enumerate() {
            let separator = if index == 0 { "" } else { "\n" };
            write!(f, "{separator}{error}")?;
        }
        Ok(())
    }
}

impl ScenarioError {
    /// The message without the position.
    #[must_use]
    pub fn message(&self) -> String {
        let ScenarioError { column, found, problem, nearest, .. } = self;
        let problem = match nearest {
            Some(word) => tr!("{problem}; did you mean “{word}”?"),
            None => problem.clone(),
        };
        match found.as_str() {
            // The error is about the whole line.
            "" if *column == 1 => problem,
            "" => tr!("end of line: {problem}"),
            found => tr!("“{found}”: {problem}"),
        }
    }
}

impl fmt::Display for ScenarioError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&tr!("line {}, column {}: {}", self.line, self.column, self.message()))
    }
}

impl std::error::Error for ScenarioErrors {}
impl std::error::Error for ScenarioError {}
