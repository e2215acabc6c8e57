//! The outcome of a scenario.

use check::{Gap, Judges, Property, Verdict};
use raft::Time;
use scenario::{Director, Failure, Goal, QuizQuestion, narrate_verdict};
use sim::World;

/// The outcome of a scenario.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Outcome {
    /// Failed expectations, and violations that the scenario doesn't expect. Empty on success.
    pub failures: Vec<Failure>,
    /// Warnings, which don't count as failures. A warning is either about a scenario line that was executed despite a problem, or about a
    /// quiz reply that is attached to the right answer.
    pub warnings: Vec<Failure>,
    /// All violations.
    pub violations: Vec<Verdict>,
    /// The parts of the run that were not checked. A report that calls the run a success must list them.
    pub gaps: Vec<Gap>,
    /// The properties that the scenario expects to be broken.
    pub expected: Vec<Property>,
    /// The goals, and whether each was reached. A missed goal is not a failure, because goals are for the
    /// visitor.
    pub goals: Vec<Goal>,
    /// The quiz questions, each with its right answer if the run got far enough to decide it.
    pub questions: Vec<QuizQuestion>,
    /// The digest (a hash) of the world at the end.
    pub digest: u64,
    /// The time at the end.
    pub time: Time,
    /// The number of events.
    pub events: u64,
}

impl Outcome {
    /// Whether nothing failed.
    #[must_use]
    pub fn is_success(&self) -> bool {
        self.failures.is_empty()
    }

    /// Whether a quiz question has a `reply` line or an `if` block for its right answer. Both are meant for wrong answers only.
    #[must_use]
    pub fn has_misplaced_reply(&self) -> bool {
        self.questions.iter().any(|question| misplaced(question).is_some())
    }

    pub(crate) fn of(director: &Director, judges: &Judges, world: &World) -> Outcome {
        let questions: Vec<QuizQuestion> = director.questions().collect();
        Outcome {
            failures: failures(director, judges),
            warnings: director.warnings().cloned().chain(questions.iter().filter_map(misplaced)).collect(),
            violations: judges.violations().to_vec(),
            gaps: judges.gaps(),
            expected: director.expected_violations(),
            goals: director.goals().to_vec(),
            questions,
            digest: world.digest(),
            time: world.now(),
            events: world.events(),
        }
    }
}

/// Returns a warning if the question has a `reply` line or an `if` block for its right answer. Such a reply would tell the
/// reader that the right answer is wrong.
fn misplaced(question: &QuizQuestion) -> Option<Failure> {
    let replies = question.replies.iter().map(|(line, answer, _)| (*line, *answer));
    let (line, answer) =
        replies.chain(question.detours.iter().copied()).find(|(_, to)| Some(*to) == question.answer)?;
    let message = format!("the right answer is {answer}, so this reply is not shown");
    Some(Failure { line, message })
}

/// All failures so far.
pub(crate) fn failures(director: &Director, judges: &Judges) -> Vec<Failure> {
    let unexpected = unexpected(judges.violations(), &director.expected_violations());
    director.failure().cloned().into_iter().chain(unexpected).collect()
}

/// One failure for each property that is violated although the scenario doesn't expect it. Uses the property's first violation.
fn unexpected(violations: &[Verdict], expected: &[Property]) -> Vec<Failure> {
    let mut reported = expected.to_vec();
    let mut failures = Vec::new();
    for verdict in violations {
        if !reported.contains(&verdict.property) {
            reported.push(verdict.property);
            let sentence = narrate_verdict(verdict);
            let message = format!("{}: {}", sentence.headline, sentence.detail);
            failures.push(Failure { line: 0, message });
        }
    }
    failures
}
