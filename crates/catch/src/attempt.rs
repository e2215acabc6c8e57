//! An attempt to solve a level.

use std::fmt::{self, Display, Formatter};

use language::tr;
use raft::Time;
use scenario::{Failure, Scenario, ScenarioErrors};

use crate::play::{Failed, divergence_time, on_broken, on_correct, with_flaw, with_no_op, with_seed};
use crate::rules::{is_expectation, read};
use crate::{Effort, Level};

/// The result of an attempt.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Attempt {
    /// Whether it solves the level, or why not.
    pub verdict: Verdict,
    /// The runs on correct and on broken servers, to show them side by side. If the solution fails on correct Raft, they
    /// have the seed with which it does. If it needs the empty entry of a new leader (§8), they have that option. None
    /// if the text isn't valid.
    pub runs: Option<[Scenario; 2]>,
}

/// Whether a solution catches a flaw.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Verdict {
    /// The text has errors, has no expectation, or has something that isn't allowed.
    Invalid(ScenarioErrors),
    /// It fails on correct Raft, so its expectation is wrong.
    FailsOnCorrect(Failed),
    /// On the broken servers, a line before the expectation fails.
    Stopped(Failure),
    /// It passes on the broken servers, too.
    Unnoticed,
    /// It passes on correct Raft and its expectation fails on the broken servers.
    Caught(Catch),
}

/// How a flaw was caught.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Catch {
    /// The expectation that failed on the broken servers, and what was true instead.
    pub failure: Failure,
    /// The length of the solution.
    pub effort: Effort,
    /// From 1 to 3: see [`Effort::stars`].
    pub stars: u8,
    /// The time of the first event that differs between the two runs.
    pub parted: Time,
}

/// Plays a solution on correct Raft and on the servers of a level, with the same seed.
#[must_use]
pub fn attempt(level: &Level, text: &str) -> Attempt {
    match read(text) {
        Ok(scenario) => {
            let (verdict, shown) = match on_correct(&scenario) {
                Ok(scenario) => (judge(level, text, &scenario), scenario),
                Err(failed) => {
                    let shown = with_seed(&scenario, failed.seed);
                    let shown = if failed.no_op { with_no_op(&shown) } else { shown };
                    (Verdict::FailsOnCorrect(failed), shown)
                }
            };
            Attempt { verdict, runs: Some([shown.clone(), with_flaw(&shown, level.flaw)]) }
        }
        Err(errors) => Attempt { verdict: Verdict::Invalid(errors), runs: None },
    }
}

/// The verdict on a solution that passes on correct Raft.
fn judge(level: &Level, text: &str, scenario: &Scenario) -> Verdict {
    match on_broken(scenario, level.flaw) {
        Ok(()) => Verdict::Unnoticed,
        Err(Failed { failure, .. }) if !is_expectation(scenario, failure.line) => Verdict::Stopped(failure),
        Err(Failed { failure, .. }) => {
            let effort = Effort::of(text);
            let (stars, parted) = (effort.stars(level.shortest()), divergence_time(scenario, level.flaw));
            Verdict::Caught(Catch { failure, effort, stars, parted })
        }
    }
}

impl Display for Verdict {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Verdict::Invalid(errors) => errors.fmt(f),
            Verdict::FailsOnCorrect(failed) => failed.fmt(f),
            Verdict::Stopped(failure) => f.write_str(&tr!(
                "the run on the broken servers stops before it reaches your expectation: {failure}. If that reveals \
                 the flaw, end your test with an `expect` or `until` that checks for it"
            )),
            Verdict::Unnoticed => f.write_str("passes on the broken servers, too"),
            Verdict::Caught(Catch { failure, .. }) => write!(f, "caught: {failure}"),
        }
    }
}
