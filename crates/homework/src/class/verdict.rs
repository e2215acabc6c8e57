//! What the check says about one code.

use crate::number::NumberMatch;
use crate::{Checked, Code, Problem, Task};

/// Whether a code counts, or why it doesn't. The summary lists the verdicts in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Verdict {
    Valid,
    Unfinished,
    Copied,
    Damaged,
    Forged,
    Unsolved,
    Fails,
    Rounded,
    OtherVersion,
    UnknownLesson,
    NoText,
    NotRun,
    Missing,
}

impl Verdict {
    /// `fit` says whether the code has the number of the student who handed it in.
    pub(super) fn of(
        code: &Result<Code, Problem>,
        checked: &Result<Checked, Problem>,
        fit: NumberMatch,
    ) -> Verdict {
        // An unreadable code has no number, so it can't be another student's.
        if let Err(problem) = code {
            return Verdict::of_problem(problem);
        }
        match (fit, checked) {
            (NumberMatch::No, _) => Verdict::Copied,
            (NumberMatch::Rounded, _) => Verdict::Rounded,
            (NumberMatch::Yes, Err(problem)) => Verdict::of_problem(problem),
            (NumberMatch::Yes, Ok(Checked { is_finished: false, .. })) => Verdict::Unfinished,
            (NumberMatch::Yes, Ok(Checked { task: Some(Task::Shown), .. })) => Verdict::Valid,
            (NumberMatch::Yes, Ok(Checked { is_solved: false, .. })) => Verdict::Unsolved,
            (NumberMatch::Yes, Ok(_)) => Verdict::Valid,
        }
    }

    fn of_problem(problem: &Problem) -> Verdict {
        match problem {
            Problem::NotACode => Verdict::Missing,
            Problem::Damaged => Verdict::Damaged,
            Problem::OtherVersion => Verdict::OtherVersion,
            Problem::UnknownLesson(_) => Verdict::UnknownLesson,
            Problem::NoText(_) => Verdict::NoText,
            Problem::Forged => Verdict::Forged,
            Problem::NotRun => Verdict::NotRun,
            Problem::Fails => Verdict::Fails,
        }
    }

    /// Whether the code earns points.
    pub(super) fn counts(self) -> bool {
        matches!(self, Verdict::Valid | Verdict::Unfinished)
    }

    /// The words for the summary, as in "3 damaged", and for a note, as in "log-figure-8: damaged".
    pub(super) fn label(self) -> &'static str {
        match self {
            Verdict::Valid => "valid",
            Verdict::Unfinished => "unfinished",
            Verdict::Copied => "made for another student",
            Verdict::Damaged => "damaged",
            Verdict::Forged => "forged",
            Verdict::Unsolved => "with actions that don't solve the task",
            Verdict::Fails => "with a program that fails when it is run again",
            Verdict::Rounded => "with a student number that the spreadsheet has rounded",
            Verdict::OtherVersion => "made with another version of the lesson",
            Verdict::UnknownLesson => "for a lesson that this checker doesn't know",
            Verdict::NoText => "for a scenario whose file (.raft) you need to add",
            Verdict::NotRun => "not run",
            Verdict::Missing => "missing",
        }
    }
}
