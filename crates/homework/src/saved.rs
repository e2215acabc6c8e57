//! The work in an unfinished lesson, as host pages, learning platforms and transfer links store it.

use std::fmt::{self, Display, Formatter};

use scenario::{QuizAnswer, QuizQuestion};

use crate::Naming;

const SEPARATOR: &str = ";";
/// Stands for the answer after *Show answer*, here and in codes.
pub(crate) const SHOWN: &str = "shown";
/// Marks answers to a variant with [`Naming::Drawn`].
const DRAWN_MARK: &str = "v2";
/// Marks answers to a variant with [`Naming::Original`].
const ORIGINAL_MARK: &str = "v3";
/// Marks that the student has chosen *Show me how*.
const SOLUTION_MARK: &str = "solution";

/// A student's first answers in one lesson, and what else decides their points.
///
/// As text, it has a field for each question, and then marks. A field is empty until its question is answered, and says `shown`
/// after *Show answer*. The mark `v2` or `v3` names the variant, and `solution` says that the student has seen how to solve the task.
/// `www/homework/saved-answers.js` merges such texts.
///
/// ```
/// use homework::{Naming, SavedAnswers};
///
/// assert_eq!(SavedAnswers::read("B;;shown;v2").naming, Naming::Drawn);
/// assert_eq!(SavedAnswers::read("B;;shown").naming, Naming::BySeed);
/// assert_eq!(SavedAnswers::read("").naming, Naming::Drawn);
/// assert!(SavedAnswers::read("v2;solution").has_seen_solution);
/// ```
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct SavedAnswers {
    /// The variant that the answers belong to.
    pub naming: Naming,
    /// Whether the student has chosen *Show me how*.
    pub has_seen_solution: bool,
    pub(crate) fields: Vec<String>,
}

impl SavedAnswers {
    /// Reads the text. Answers without a mark come from an earlier release, so they belong to its variant.
    #[must_use]
    pub fn read(text: &str) -> SavedAnswers {
        SavedAnswers::with_default(text, Naming::Drawn)
    }

    /// Reads the text for a lecturer's own scenario. That keeps its names, unless the text asks for others with the mark `v2`.
    #[must_use]
    pub fn of_own(text: &str) -> SavedAnswers {
        SavedAnswers::with_default(text, Naming::Original)
    }

    fn with_default(text: &str, default: Naming) -> SavedAnswers {
        let mut saved = SavedAnswers::default();
        let mut marked = None;
        for field in text.split(SEPARATOR) {
            match field {
                DRAWN_MARK => marked = Some(Naming::Drawn),
                ORIGINAL_MARK => marked = Some(Naming::Original),
                SOLUTION_MARK => saved.has_seen_solution = true,
                answer => saved.fields.push(answer.to_owned()),
            }
        }
        saved.naming = marked.unwrap_or(if saved.is_empty() { default } else { Naming::BySeed });
        saved
    }

    /// Whether the student has done nothing yet that decides a point.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        !self.has_seen_solution && self.fields.iter().all(String::is_empty)
    }

    /// The line of each question that has an answer, with that answer. `None` stands for *Show answer*.
    #[must_use]
    pub fn given(&self, questions: &[QuizQuestion]) -> Vec<(u32, Option<QuizAnswer>)> {
        let answer = |(question, field): (&QuizQuestion, &String)| match field.as_str() {
            SHOWN => Some((question.line, None)),
            text => Some((question.line, Some(question.read(text)?))),
        };
        questions.iter().zip(&self.fields).filter_map(answer).collect()
    }

    /// Whether `later` continues this work: it is for the same variant, and has each of these answers.
    #[must_use]
    pub fn are_part_of(&self, later: &SavedAnswers) -> bool {
        let keeps_solution = later.has_seen_solution || !self.has_seen_solution;
        self.is_empty()
            || self.naming == later.naming
                && keeps_solution
                && self.agree_with(later.fields.iter().map(String::as_str))
    }

    /// Whether each of these answers is also in `others`, for the same question.
    pub(crate) fn agree_with<'a>(&self, mut others: impl Iterator<Item = &'a str>) -> bool {
        self.fields.iter().all(|answer| others.next() == Some(answer) || answer.is_empty())
    }

    /// Replaces the answers. The list has an item for each question, which is `None` until the question is answered.
    pub fn set_given(&mut self, given: impl Iterator<Item = Option<Option<QuizAnswer>>>) {
        let field = |given| match given {
            None => String::new(),
            Some(None) => SHOWN.to_owned(),
            Some(Some(answer)) => QuizAnswer::to_string(&answer),
        };
        self.fields = given.map(field).collect();
    }
}

impl Display for SavedAnswers {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        if self.is_empty() {
            return Ok(());
        }
        let mut fields: Vec<&str> = self.fields.iter().map(String::as_str).collect();
        fields.extend(match self.naming {
            Naming::BySeed => None,
            Naming::Drawn => Some(DRAWN_MARK),
            Naming::Original => Some(ORIGINAL_MARK),
        });
        fields.extend(self.has_seen_solution.then_some(SOLUTION_MARK));
        f.write_str(&fields.join(SEPARATOR))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn saved_answers_are_written_as_they_were_read() {
        for text in ["", "5", "B;;shown", "S1 S4;v2", "B;v3", ";no;v2;solution", "3;solution", "v2;solution"]
        {
            assert_eq!(SavedAnswers::read(text).to_string(), text);
        }
    }

    #[test]
    fn later_work_keeps_the_variant_each_answer_and_the_solution_that_was_shown() {
        let continues = |earlier, later| SavedAnswers::read(earlier).are_part_of(&SavedAnswers::read(later));
        assert!(continues("", "B") && continues("B;;v2", "B;no;v2;solution") && continues("B;", "B;no"));
        assert!(
            !continues("B;;v2", "A;no;v2")
                && !continues("B;", "B;no;v2")
                && !continues("B;v2;solution", "B;v2")
        );
    }

    #[test]
    fn a_student_without_answers_gets_todays_variant() {
        assert_eq!(SavedAnswers::read(";;").naming, Naming::Drawn);
    }

    #[test]
    fn an_own_scenario_keeps_its_names_unless_the_answers_belong_to_another_variant() {
        let namings = ["", "v2", "B;v2", "B"].map(|text| SavedAnswers::of_own(text).naming);
        assert_eq!(namings, [Naming::Original, Naming::Drawn, Naming::Drawn, Naming::BySeed]);
    }
}
