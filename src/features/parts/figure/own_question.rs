//! A multiple-choice question whose text and answers the author writes.
//!
//! The scenario language has no statement that marks an answer as correct. A new statement isn't an option, because versions of the
//! playground that are already released must be able to read an exported figure. So the correct choice gets a condition that is always
//! true, and every other choice gets a condition that is always false.

use scenario::{Condition, Decision, QuizAnswer, QuizQuestion};

use super::questions::Question;
use crate::features::prelude::*;

/// The key that identifies the author's own question among the questions of a step.
pub(super) const OWN: &str = "own";
pub(super) const ALWAYS: &str = "cuts >= 0";
const NEVER: &str = "not cuts >= 0";
const MIN_ANSWERS: usize = 2;
const USUAL_ANSWERS: usize = 4;
/// The scenario language supports the choices A to H.
const MAX_ANSWERS: usize = 8;

/// What the author has typed so far.
#[derive(Clone, PartialEq, Default, Debug)]
pub(super) struct OwnQuestion {
    pub(super) text: String,
    /// The answers to choose from. Empty answers are ignored.
    pub(super) answers: Vec<String>,
    pub(super) right: Option<usize>,
    pub(super) reason: String,
}

/// The letter that labels an answer for readers.
pub(super) fn answer_letter(index: usize) -> char {
    char::from(b'A' + index as u8)
}

/// The words of an answer to a scenario's multiple-choice or yes/no question, as [`OwnQuestion::of`] has them.
pub(super) fn answer_words(asked: &QuizQuestion, answer: QuizAnswer) -> Option<String> {
    match answer {
        QuizAnswer::Choice(index) => Some(asked.choices.get(usize::from(index))?.1.as_str().to_owned()),
        QuizAnswer::Yes => Some(tr!("Yes")),
        QuizAnswer::No => Some(tr!("No")),
        _ => None,
    }
}

impl OwnQuestion {
    /// Converts a question from a scenario. Returns `None` unless it is a multiple-choice or yes/no question whose answer is known.
    pub(super) fn of(asked: &QuizQuestion) -> Option<OwnQuestion> {
        let (answers, right) = match asked.answer? {
            QuizAnswer::Choice(right) => (
                asked.choices.iter().map(|(_, words)| words.as_str().to_owned()).collect(),
                usize::from(right),
            ),
            answer @ (QuizAnswer::Yes | QuizAnswer::No) => {
                (vec![tr!("Yes"), tr!("No")], usize::from(answer == QuizAnswer::No))
            }
            _ => return None,
        };
        let reason = asked.reason.as_ref().map(|reason| reason.as_str().to_owned());
        let reason = reason.filter(|reason| *reason != bare_reason(&answers[right])).unwrap_or_default();
        Some(OwnQuestion { text: asked.text.as_str().to_owned(), answers, right: Some(right), reason })
    }

    /// The number of answer fields in the form. Until there are `MAX_ANSWERS` answers, the last field is empty so that the author can add
    /// another answer.
    pub(super) fn fields(&self) -> usize {
        let used = self.answers.iter().rposition(|answer| !answer.is_empty()).map_or(0, |last| last + 1);
        (used + 1).clamp(USUAL_ANSWERS, MAX_ANSWERS)
    }

    pub(super) fn set_answer(&mut self, index: usize, words: String) {
        if index < MAX_ANSWERS {
            self.answers.resize(self.answers.len().max(index + 1), String::new());
            self.answers[index] = words;
        }
    }

    /// Returns the finished question, or a message that tells the author what is still missing.
    pub(super) fn complete(&self) -> Result<Question, &'static str> {
        let answers: Vec<(usize, &str)> = self
            .answers
            .iter()
            .map(|answer| answer.trim())
            .enumerate()
            .filter(|(_, answer)| !answer.is_empty())
            .collect();
        if self.text.trim().is_empty() {
            return Err(translatable("Type the question"));
        }
        if answers.len() < MIN_ANSWERS {
            return Err(translatable("Type at least two answers"));
        }
        let (right, answer) = *answers
            .iter()
            .find(|(index, _)| self.right == Some(*index))
            .ok_or(translatable("Mark the right answer"))?;
        if answers.iter().any(|(index, other)| *index != right && *other == answer) {
            return Err(translatable("Change the wrong answer that matches the right one"));
        }
        let choice = |(index, words): &(usize, &str)| {
            let condition =
                Condition::parse(if *index == right { ALWAYS } else { NEVER }).expect("it is a condition");
            (condition, (*words).to_owned())
        };
        Ok(Question {
            key: OWN.to_owned(),
            text: self.text.clone(),
            choices: answers.iter().map(choice).collect(),
            decision: Decision::Choice,
            answer: answer.to_owned(),
            reason: if self.reason.trim().is_empty() { bare_reason(answer) } else { self.reason.clone() },
        })
    }
}

/// The explanation to use if the author gives none. Without an explanation, the reader's page would describe the dummy conditions `ALWAYS`
/// and `NEVER`.
fn bare_reason(answer: &str) -> String {
    tr!("The answer is “{answer}”.")
}
