//! Estimates how many lines a lesson's text needs on a phone. The browser can't measure this, because the answers must not be in the page
//! before they are revealed, and because the prerendered picture is drawn without a browser. If the font is wider than estimated, the text
//! scrolls.

use scenario::{AnswerKind, QuizLine, QuizQuestion, Scenario, Statement, Text};

use super::question::has_long_choices;
use crate::features::prelude::*;
use crate::features::shared::plan::TextPlan;

/// The number of characters per line in a sentence. `QUESTION` and `SUMMARY` give that number for a question and for the summary.
const SENTENCE: usize = 41;
const QUESTION: usize = 37;
const SUMMARY: usize = 39;
/// The height of a row of buttons, in lines.
const BUTTONS: usize = 2;
/// How many of a task's buttons fit side by side.
const BUTTONS_IN_A_ROW: usize = 3;

/// Estimates the lines that a scenario's text needs. `summary` is the closing text that says what the reader has learned. If `has_toolbar`
/// is set, a task may also show a row of network tools.
pub(crate) fn text_plan(scenario: &Scenario, summary: &str, has_toolbar: bool) -> TextPlan {
    let sentences = || scenario.statements().filter_map(Statement::prose).map(|text| lines(text, SENTENCE));
    let longest = sentences().max().unwrap_or(0);
    let questions = scenario.questions().map(|question| with_answers(&question).max(with_verdict(&question)));
    // The page puts three words before the summary (the 16 characters below). After a task, the page also adds a sentence that says who
    // solved the task (`credit`, in lines).
    let credit = if scenario.has_solution() { 2 } else { 0 };
    let ending = last_step(scenario) + credit + (language::width(summary) + 16).div_ceil(SUMMARY) + 1;
    let needed = questions.chain([longest, ending, of_task(scenario, has_toolbar)]).max().unwrap_or(0);
    // A question may be shown together with the sentence before it, so ask for enough space for both.
    TextPlan { needed, wanted: needed + longest }
}

/// The number of lines for the last sentence, or for the result of the last question if no sentence follows it.
fn last_step(scenario: &Scenario) -> usize {
    let of_statement = |statement: &Statement| match statement {
        Statement::Say(text) => Some(lines(text, SENTENCE)),
        Statement::Quiz(QuizLine::Decide(_)) => scenario.questions().last().as_ref().map(with_verdict),
        _ => None,
    };
    scenario.lines.iter().rev().find_map(|line| of_statement(&line.statement)).unwrap_or(0)
}

fn lines(text: &Text, letters: usize) -> usize {
    language::width(&lesson_line(text.as_str())).div_ceil(letters)
}

fn with_answers(question: &QuizQuestion) -> usize {
    let rows = match question.kind {
        AnswerKind::Choice if has_long_choices(question) => question.choices.len(),
        AnswerKind::Choice => question.choices.len().div_ceil(BUTTONS_IN_A_ROW),
        AnswerKind::Servers => 2,
        _ => 1,
    };
    // `rows.div_ceil(4)` covers the gaps between the rows of buttons: one line of text for every four rows.
    lines(&question.text, QUESTION) + BUTTONS * rows + rows.div_ceil(4)
}

/// The number of lines for an answered question: the question, the correct answer, the longest reply, and the button that shows more.
fn with_verdict(question: &QuizQuestion) -> usize {
    let replies =
        question.replies.iter().map(|(.., reply)| reply).chain(&question.other_reply).chain(&question.reason);
    let verdict = if has_long_choices(question) { 3 } else { 2 };
    lines(&question.text, QUESTION)
        + verdict
        + replies.map(|reply| lines(reply, SENTENCE)).max().unwrap_or(0)
        + 1
}

/// The number of lines for a task: the instruction, the buttons, the goals and the longest hint.
fn of_task(scenario: &Scenario, has_toolbar: bool) -> usize {
    let before = || scenario.lines[..scenario.solution()].iter().map(|line| &line.statement);
    let goals =
        before().filter(|statement| matches!(statement, Statement::Goal(_) | Statement::Never(_))).count();
    let instruction =
        before().filter_map(Statement::prose).next_back().map_or(0, |text| lines(text, SENTENCE));
    let rows = scenario.all_buttons().count().div_ceil(BUTTONS_IN_A_ROW).max(1) + usize::from(has_toolbar);
    let hint =
        |statement: &Statement| if let Statement::Hint(hint) = statement { lines(hint, SENTENCE) } else { 0 };
    let hint = before().map(hint).max().unwrap_or(0);
    if scenario.has_solution() { instruction + BUTTONS * rows + goals + hint + 2 } else { 0 }
}
