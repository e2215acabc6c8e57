//! A text with several scenarios.

use std::fmt::{self, Display, Formatter};

use language::tr;
use raft::Flaw;
use scenario::{Scenario, ScenarioError, ScenarioErrors};

use crate::play::{Failed, on_broken, on_correct};
use crate::rules::{is_expectation, read};

/// A test suite: the scenarios of a text. Each begins with its `title`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Suite {
    /// The scenarios, in order.
    pub tests: Vec<Test>,
}

/// A scenario of a suite.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Test {
    /// Its title, or an empty text.
    pub title: String,
    /// The line in the whole text where it begins, from 1.
    pub line: u32,
    /// Its text.
    pub text: String,
    /// The parsed scenario, or why it can't catch anything.
    pub scenario: Result<Scenario, Fault>,
}

/// An error in a test: why it can't catch anything. Line numbers count from the start of the whole text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Fault {
    /// It has errors, has no expectation, or has something that isn't allowed.
    Invalid(ScenarioErrors),
    /// It fails on correct Raft.
    FailsOnCorrect(Failed),
}

impl Suite {
    /// The maximum number of scenarios.
    pub const MOST_TESTS: usize = 50;

    /// Reads a text, and plays each scenario on correct Raft.
    #[must_use]
    pub fn read(text: &str) -> Suite {
        Suite { tests: Suite::tests_in(text).collect() }
    }

    /// The tests in a text. Each is only parsed and played when the iterator reaches it.
    pub fn tests_in(text: &str) -> impl Iterator<Item = Test> + use<> {
        let mut parts: Vec<(u32, String)> = Vec::new();
        for (number, line) in (1..).zip(text.lines()) {
            let is_title = line.split_whitespace().next() == Some("title");
            // Comments before the first title belong to it.
            let is_next = is_title && parts.last().is_some_and(|(_, part)| has_statement(part));
            if parts.is_empty() || is_next {
                parts.push((number, String::new()));
            }
            let (_, part) = parts.last_mut().expect("there is one");
            *part += &format!("{line}\n");
        }
        let tests = parts.into_iter().take(Suite::MOST_TESTS + 1).enumerate();
        tests.map(|(index, (line, text))| Test::read(line, text, index))
    }

    /// The first scenario that catches a flaw.
    #[must_use]
    pub fn catches(&self, flaw: Flaw) -> Option<&Test> {
        self.tests.iter().find(|test| test.catches(flaw))
    }
}

impl Test {
    fn read(line: u32, text: String, index: usize) -> Test {
        // Its lines have the same numbers as in the whole text.
        let padded = "\n".repeat(line as usize - 1) + &text;
        let scenario = if index < Suite::MOST_TESTS {
            read(&padded).map_err(Fault::Invalid)
        } else {
            Err(Fault::Invalid(ScenarioErrors(vec![too_many(line)])))
        };
        let scenario = scenario.and_then(|scenario| on_correct(&scenario).map_err(Fault::FailsOnCorrect));
        let title = text.lines().find_map(|line| line.trim_start().strip_prefix("title"));
        Test { title: title.unwrap_or_default().trim().to_owned(), line, scenario, text }
    }

    /// Whether its expectation fails on servers with this flaw.
    #[must_use]
    pub fn catches(&self, flaw: Flaw) -> bool {
        self.scenario.as_ref().is_ok_and(|scenario| {
            on_broken(scenario, flaw).is_err_and(|failed| is_expectation(scenario, failed.failure.line))
        })
    }
}

fn has_statement(text: &str) -> bool {
    text.lines().map(str::trim_start).any(|line| !line.is_empty() && !line.starts_with('#'))
}

fn too_many(line: u32) -> ScenarioError {
    let problem = tr!("only the first {} scenarios count", Suite::MOST_TESTS);
    ScenarioError { line, column: 1, found: String::new(), problem, words: Vec::new(), nearest: None }
}

impl Display for Fault {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Fault::Invalid(errors) => errors.fmt(f),
            Fault::FailsOnCorrect(failed) => failed.fmt(f),
        }
    }
}
