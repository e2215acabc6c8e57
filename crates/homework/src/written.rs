//! The tasks of *Write Raft*. Their codes contain what the student has written. Only a browser has a sandbox to run that in,
//! so this crate hands out the texts, and takes the results.

use lessons::Lesson;

use crate::caught::text_in;
use crate::{Checked, Code, Number, Problem, Task};

/// Stands before the task, where other codes have a lesson.
pub(crate) const WRITE: &str = "write-";

/// What the sandbox says about a student's text.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RunVerdict {
    /// It passes no check.
    Fails,
    /// It passes today's check.
    Passes,
    /// Today's check refuses it, but the page has made codes for it before the check had an adversary. It keeps its point.
    PassedEarlier,
}

impl Code {
    /// The code for a task, such as `3` or `all`, with the student's JavaScript.
    #[must_use]
    pub fn of_written(task: &str, number: &Number, text: &str) -> Code {
        Code::of_text(format!("{WRITE}{task}"), number, text)
    }

    /// The task and the text, if this is such a code.
    #[must_use]
    pub fn written(&self) -> Option<(&str, String)> {
        Some((self.task()?, text_in(self).ok()?))
    }

    pub(crate) fn task(&self) -> Option<&str> {
        self.lesson.strip_prefix(WRITE)
    }
}

/// What a code says once its text was run.
pub(crate) fn checked_after_run(text: String, passes: bool) -> Result<Checked, Problem> {
    let (lesson, task) = (&Lesson::OWN, Some(Task::Solved));
    let solved =
        Checked { lesson, text, replies: Vec::new(), is_solved: true, caught: None, task, is_finished: true };
    if passes { Ok(solved) } else { Err(Problem::Fails) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Class, check, codes_in};

    const TEXT: &str = "  return log[prevLogIndex]?.term === prevLogTerm; // é";

    fn code(number: &str, text: &str) -> Code {
        Code::of_written("7", &Number::read(number).unwrap(), text)
    }

    #[test]
    fn a_code_contains_the_text_even_in_capitals_and_is_never_run_here() {
        let pasted = code("4711", TEXT).to_string().to_uppercase();
        let [Ok(read)] = &codes_in(&pasted)[..] else { panic!("{pasted}") };
        assert_eq!(read.written(), Some(("7", TEXT.to_owned())));
        assert_eq!(check(read).unwrap_err(), Problem::NotRun);
        assert_eq!(check(&Code { digest: 0, ..read.clone() }).unwrap_err(), Problem::Forged);
    }

    #[test]
    fn a_code_never_changes() {
        // Students have such codes.
        assert_eq!(
            code("4711", "return true;").to_string(),
            "raft1.write-7.4711.7c75e0de.z102m03k03l03i10if10g4103q01r.2581d6a5"
        );
    }

    #[test]
    fn a_class_gets_its_points_from_the_results_of_the_sandbox() {
        let table = format!("1,{}\n2,{}\n", code("1", TEXT), code("2", "return true"));
        let mut class = Class::check(table.as_bytes());
        assert_eq!(class.grades()[1], ["1", "0", "0", "write-7: not run"]);
        assert_eq!(class.to_run().map(|(_, text)| text).collect::<Vec<_>>(), [TEXT, "return true"]);
        class.take_verdicts([crate::RunVerdict::Passes, crate::RunVerdict::Fails]);
        let fails = "with a program that fails when it is run again";
        assert_eq!(class.grades()[1..], [["1", "1", "1", ""], ["2", "0", "0", &format!("write-7: {fails}")]]);
        assert_eq!(class.summary(), format!("2 codes, 1 valid, 1 {fails}"));
    }

    #[test]
    fn a_text_that_passed_only_an_earlier_check_keeps_its_point_with_a_note() {
        let mut class = Class::check(format!("1,{}\n", code("1", TEXT)).as_bytes());
        class.take_verdicts([RunVerdict::PassedEarlier]);
        let note = "had passed when the code was made, but today's stricter check refuses it";
        assert_eq!(class.grades()[1], ["1", "1", "1", &format!("write-7: {note}")]);
        assert_eq!(class.results().nth(1).unwrap()[4], format!("valid: {note}"));
    }
}
