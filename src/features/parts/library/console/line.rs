//! Writing and running a line in the console.

use std::collections::VecDeque;

use player::{StatementError, StatementResult, read_statement};
use scenario::{Completion, ScenarioError, complete};

use crate::features::prelude::*;

/// The line that is being written, its suggestions, and the results of earlier lines.
#[derive(Default)]
pub(crate) struct Prompt {
    text: String,
    completion: Completion,
    /// Whether the suggestions are open.
    open: bool,
    chosen: Option<usize>,
    /// Whether the visitor selected the `chosen` suggestion with the arrow keys. False if the suggestion was preselected when the visitor
    /// typed its first letters.
    is_selected_by_hand: bool,
    history: Vec<String>,
    /// How many lines back the visitor has moved in the command history. Meanwhile, `draft` keeps the unfinished line that they were
    /// typing.
    back: usize,
    draft: String,
    answers: VecDeque<LineResult>,
    answered: u64,
}

/// A line that was entered, and its result.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct LineResult {
    /// The sequence number of the line, starting at 1.
    pub number: u64,
    /// The text that the visitor entered.
    pub line: String,
    /// The result of running the line.
    pub outcome: StatementResult,
}

/// The maximum number of lines in the history.
const MAX_LINES: usize = 100;
/// The maximum number of results that are shown.
const MAX_ANSWERS: usize = 20;
const A_COMMENT: &str = translatable("This is a comment, so nothing was run");

impl Prompt {
    /// The text of the line.
    pub(crate) fn text(&self) -> &str {
        &self.text
    }

    /// The suggestions at the cursor, while they are open.
    pub(crate) fn words(&self) -> &[String] {
        if self.open { &self.completion.words } else { &[] }
    }

    /// The selected suggestion.
    pub(crate) fn chosen(&self) -> Option<usize> {
        self.chosen.filter(|_| self.open)
    }

    /// A message about what is wrong or missing in the line up to the cursor.
    pub(crate) fn problem(&self) -> Option<&str> {
        self.completion.problem.as_deref().filter(|_| !self.text.trim().is_empty())
    }

    /// The results of the latest lines, oldest first.
    pub(crate) fn answers(&self) -> impl DoubleEndedIterator<Item = &LineResult> {
        self.answers.iter()
    }

    /// Closes the suggestions.
    pub(crate) fn close_words(&mut self) {
        (self.open, self.chosen) = (false, None);
    }

    fn write(&mut self, line: String) {
        self.text = line;
        self.completion = Completion::default();
        self.close_words();
    }

    fn remember(&mut self, line: &str) {
        (self.back, self.draft) = (0, String::new());
        if self.history.last().is_none_or(|last| last != line) {
            self.history.push(line.to_owned());
        }
        if MAX_LINES < self.history.len() {
            self.history.remove(0);
        }
    }

    fn step_history(&mut self, forward: bool) -> bool {
        let back = if forward { self.back.checked_sub(1) } else { Some(self.back + 1) };
        let Some(back) = back.filter(|back| *back <= self.history.len()) else {
            return false;
        };
        if self.back == 0 {
            self.draft.clone_from(&self.text);
        }
        self.back = back;
        let index = self.history.len() - back;
        self.write(self.history.get(index).unwrap_or(&self.draft).clone());
        true
    }

    fn choose(&mut self, forward: bool) {
        let words = self.completion.words.len();
        let index = match self.chosen {
            Some(index) => (index + if forward { 1 } else { words - 1 }) % words,
            None if forward => 0,
            None => words - 1,
        };
        (self.chosen, self.is_selected_by_hand) = (Some(index), true);
    }

    fn answer(&mut self, line: &str, outcome: StatementResult) {
        if self.answers.len() == MAX_ANSWERS {
            self.answers.pop_front();
        }
        self.answered += 1;
        self.answers.push_back(LineResult { number: self.answered, line: line.to_owned(), outcome });
    }

    /// Stores `outcome` as the result of the oldest console line whose statement was still running.
    pub(super) fn complete_pending(&mut self, outcome: StatementResult) {
        let is_running = |answer: &&mut LineResult| answer.outcome == StatementResult::UnderWay;
        if let Some(answer) = self.answers.iter_mut().find(is_running) {
            answer.outcome = outcome;
        }
    }

    // ── Editing ──

    /// Puts the cursor at the end of the line.
    pub(super) fn put_line_caret(&self, screen: &mut Screen) {
        self.put_caret_at(self.text.len(), screen);
    }

    fn put_caret_at(&self, at: usize, screen: &mut Screen) {
        let units = self.text[..at].encode_utf16().count();
        screen.focus(Focus::Console(units as u32));
    }

    pub(super) fn type_line(&mut self, line: String, cursor: usize, player: &Player) {
        let completion = complete(&line, cursor, Some(player.world()));
        let is_begun = completion.from < cursor;
        let typed = line.get(completion.from..cursor).unwrap_or_default();
        let is_there = matches!(&*completion.words, [word] if word == typed);
        self.open = !line.trim().is_empty() && !completion.words.is_empty() && !is_there;
        (self.chosen, self.is_selected_by_hand) = ((self.open && is_begun).then_some(0), false);
        (self.text, self.completion) = (line, completion);
    }

    pub(super) fn step_selection(&mut self, forward: bool, screen: &mut Screen) {
        if self.open {
            self.choose(forward);
        } else if self.step_history(forward) {
            self.put_line_caret(screen);
        }
    }

    /// Replaces the word at the cursor with a suggestion, followed by a space.
    pub(super) fn accept(&mut self, index: usize, player: &Player, screen: &mut Screen) {
        let Completion { from, to, words, .. } = &self.completion;
        let Some(word) = words.get(index) else { return };
        let (before, after) = (&self.text[..*from], self.text[*to..].trim_start());
        let line = format!("{before}{word} {after}");
        let cursor = from + word.len() + 1;
        self.type_line(line, cursor, player);
        self.put_caret_at(cursor, screen);
    }

    // ── Running ──

    /// Runs the line, or accepts the suggestion that the visitor selected.
    pub(super) fn enter_line(&mut self, player: &mut Player, screen: &mut Screen) {
        match self.chosen() {
            Some(index) if self.is_selected_by_hand => self.accept(index, player, screen),
            _ => self.run_line(player, screen),
        }
    }

    fn run_line(&mut self, player: &mut Player, screen: &mut Screen) {
        let line = self.text.trim().to_owned();
        if line.is_empty() {
            return;
        }
        player.stop();
        self.remember(&line);
        let outcome = match read_statement(&line) {
            Ok(Some(statement)) => match screen.allowed.lock_of_statement(&statement) {
                Some(why) => StatementResult::Refused(why),
                None => {
                    self.write(String::new());
                    self.answer(&line, StatementResult::UnderWay);
                    return player.run_typed(statement);
                }
            },
            Ok(None) => StatementResult::Done(vec![translated(A_COMMENT).to_owned()]),
            Err(StatementError::Elsewhere(why)) => StatementResult::Refused(translated(why).to_owned()),
            Err(StatementError::Wrong(error)) => error_result(&line, &error),
        };
        // A line with an error stays in the input, so that the visitor can correct it.
        let stays = if matches!(outcome, StatementResult::Wrong(..)) { line.clone() } else { String::new() };
        self.write(stays);
        self.answer(&line, outcome);
        self.put_line_caret(screen);
    }
}

/// Converts a parse error to a result that includes the error's byte range in the line.
fn error_result(line: &str, error: &ScenarioError) -> StatementResult {
    let offset = |column: usize| line.char_indices().nth(column).map_or(line.len(), |(at, _)| at);
    let from = (error.column as usize).saturating_sub(1);
    let until = from + error.found.chars().count();
    StatementResult::Wrong(offset(from), offset(until), text::capitalize(&error.message()))
}

// proptest's random number generator isn't available in a browser.
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
