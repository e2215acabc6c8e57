//! What a solution may contain.

use language::{translatable, translated};
use scenario::{Fact, Instruction, Line, Scenario, ScenarioError, ScenarioErrors, ServerFact, Statement};
use sim::{ServerAction, Setting};

const NO_VIOLATION: &str =
    translatable("say what you expect from the servers or clients instead, such as `expect S1 leads`");
const NO_REASON: &str = translatable(
    "check what the servers do, not why: a test can't see the reasons inside another Raft implementation",
);
const NO_FLAW: &str =
    translatable("a test can't switch flaws on or off: it runs once without the flaw and once with it");
const NO_TRACE: &str =
    translatable("a test can't replay a log, because the servers in it don't decide anything");
const NO_QUESTION: &str = translatable("a test can't contain questions");
const NO_EXPECTATION: &str = translatable(
    "end with what you expect from correct Raft, such as `expect S1 leads`; only that last check can catch the flaw",
);

/// Parses and validates a solution.
///
/// # Errors
///
/// What is wrong with it, and where.
pub(crate) fn read(text: &str) -> Result<Scenario, ScenarioErrors> {
    let scenario = Scenario::parse(text)?;
    let mut errors = Vec::new();
    let in_setup = [
        (!scenario.setup.flaws().is_empty(), "flaw", NO_FLAW),
        (scenario.setup.trace.is_some(), "trace", NO_TRACE),
    ];
    for (_, word, problem) in in_setup.into_iter().filter(|(is_there, ..)| *is_there) {
        let line = text.lines().position(|line| line.split_whitespace().next() == Some(word));
        errors.push(error(text, line.map_or(1, |line| line as u32 + 1), word, problem));
    }
    for Line { number, statement } in &scenario.lines {
        if let Some((word, problem)) = forbidden(statement) {
            errors.push(error(text, *number, word, problem));
        }
    }
    if errors.is_empty() && !scenario.lines.iter().any(|line| is_expectation(&scenario, line.number)) {
        let last = text.trim_end().lines().count().max(1);
        errors.push(error(text, last as u32, "", NO_EXPECTATION));
    }
    errors.truncate(ScenarioErrors::MAX);
    if errors.is_empty() { Ok(scenario) } else { Err(ScenarioErrors(errors)) }
}

/// Whether a line says what must be true. `until` does so only at the end: before that, it waits for something.
pub(crate) fn is_expectation(scenario: &Scenario, number: u32) -> bool {
    let mut lines = scenario.lines.iter().filter(|line| !matches!(line.statement, Statement::Say(_)));
    let is_last = lines.next_back().is_some_and(|last| last.number == number);
    scenario.lines.iter().filter(|line| line.number == number).any(|line| match line.statement {
        Statement::Expect(_) | Statement::ExpectRefused(_) | Statement::Never(_) | Statement::DeadEnd(..) => {
            true
        }
        Statement::Until { .. } => is_last,
        _ => false,
    })
}

/// A word that a solution can't have, and why.
fn forbidden(statement: &Statement) -> Option<(&'static str, &'static str)> {
    match statement {
        Statement::Do(instruction) | Statement::Try(instruction) | Statement::ExpectRefused(instruction) => {
            switches_flaw(instruction).then_some(("flaw", NO_FLAW))
        }
        Statement::Until { condition, .. }
        | Statement::Expect(condition)
        | Statement::Never(condition)
        | Statement::DeadEnd(condition, _)
        | Statement::Goal(condition) => condition.0.iter().find_map(|claim| match claim.fact {
            Fact::Violation(_) | Fact::NoViolation => Some(("violation", NO_VIOLATION)),
            Fact::Servers(_, ServerFact::Said(_)) => Some(("said", NO_REASON)),
            _ => None,
        }),
        Statement::Quiz(_) | Statement::Again(..) => Some(("", NO_QUESTION)),
        _ => None,
    }
}

fn switches_flaw(instruction: &Instruction) -> bool {
    matches!(
        instruction,
        Instruction::Set(Setting::Flaw(..)) | Instruction::Servers(ServerAction::Set(Setting::Flaw(..)), _)
    )
}

/// An error at a word of a line, or about the whole line.
fn error(text: &str, line: u32, word: &str, problem: &str) -> ScenarioError {
    let source = text.lines().nth(line as usize - 1).unwrap_or_default();
    let before = source.find(word).map_or("", |at| &source[..at]);
    ScenarioError {
        line,
        column: before.chars().count() as u32 + 1,
        found: word.to_owned(),
        problem: translated(problem).to_owned(),
        words: Vec::new(),
        nearest: None,
    }
}
