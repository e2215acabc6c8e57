//! The functions that homework needs. They are loaded lazily, so only a student's browser downloads them.

use std::sync::OnceLock;

use experiment::Experiment;
use homework::{Code, Naming, Number, Variant};
use scenario::QuizAnswer;

/// The two functions that homework needs. One generates a student's own variant of a lesson. The other generates the completion code that
/// the student hands in.
pub(crate) struct Coursework {
    pub(crate) variant: fn(&str, &str, &Number, Naming) -> Variant,
    pub(crate) code: MakeCode,
}

/// Generates a completion code. The arguments are the lesson's name, the student's number, the lesson's text, the run, a function that
/// returns the student's answer to the question on a given line, and whether the student has seen the solution.
type MakeCode =
    fn(&str, &Number, &str, &Experiment, &dyn Fn(u32) -> Option<QuizAnswer>, bool) -> Option<String>;

const COURSEWORK: &Coursework = &Coursework {
    variant: Variant::with_naming,
    code: |name, student, text, run, answer, has_seen_solution| {
        let code = Code::of_named(name, student, text, run, answer)?;
        Some(if has_seen_solution { code.with_solution_shown() } else { code }.to_string())
    },
};

static LINKED: OnceLock<&Coursework> = OnceLock::new();

/// Registers the homework functions, which are loaded lazily. A program that is built with the `split` feature must call this function
/// before a student enrolls. Other programs don't need to.
pub fn link_homework() {
    LINKED.get_or_init(|| COURSEWORK);
}

/// The homework functions. Only call this once a student has enrolled.
pub(crate) fn coursework() -> &'static Coursework {
    if cfg!(feature = "split") {
        LINKED.get().expect("it is linked before a student enrolls")
    } else {
        COURSEWORK
    }
}
