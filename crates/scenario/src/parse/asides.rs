//! Parses `button`, `again` and `if`, and moves the lines of a block into its statement.

use language::{tr, translatable};

use super::Parser;
use super::words::{Parsed, Word, Words};
use crate::{Block, Instruction, QuizLine, Scenario, Statement};

impl Words<'_> {
    /// Parses the text after the keyword `button`, such as `Power outage: crash all; wait 50ms; restart all`.
    pub(super) fn button(&mut self) -> Parsed<Statement> {
        let label = self.part_before(&[':', '：']).text()?;
        self.colon()?;
        let actions =
            self.list(translatable("expected an action, such as timeout S1 or wait 50ms"), |statement| {
                matches!(statement, Statement::Do(_) | Statement::Try(_) | Statement::Wait(_))
                    .then_some(statement)
            })?;
        Ok(Statement::Button(label, actions))
    }

    /// Parses the text after the keyword `again`, such as `flaw vote-twice off; option sessions on`.
    pub(super) fn again(&mut self) -> Parsed<Statement> {
        let expected =
            translatable("expected a flaw or an option for all servers, such as flaw vote-twice off");
        let settings = self.list(expected, |statement| match statement {
            Statement::Do(Instruction::Set(setting)) => Some(setting),
            _ => None,
        })?;
        Ok(Statement::Again(settings, Block::default()))
    }

    /// Parses a list of statements that are separated by semicolons.
    fn list<T>(&mut self, expected: &str, convert: impl Fn(Statement) -> Option<T>) -> Parsed<Vec<T>> {
        let mut items = Vec::new();
        loop {
            let mut words = self.part_before(&[';']);
            let first = words.peek();
            // Reject `button` and `again` here, because they would start a nested list.
            let statement =
                if ["button", "again"].contains(&first.text) { None } else { Some(words.statement()?) };
            items.push(statement.and_then(&convert).ok_or_else(|| words.error_at(first, expected))?);
            words.finish()?;
            if !self.take_char(';') {
                return Ok(items);
            }
        }
    }
}

/// An `if` or `again` whose lines are being read.
pub(super) struct OpenBlock {
    /// The index of the `if` or `again` line in `Parser::lines`.
    index: usize,
    /// The number of blocks that were waiting for an `end` line just after this block was opened. The count includes this block if it is an
    /// `if`. It doesn't include an `again` block, which has no `end` line.
    depth: usize,
}

impl Parser {
    /// Checks that `statement` is allowed at this position. If it is an `if` or an `again`, opens its block.
    pub(super) fn enter(&mut self, statement: &Statement, words: &Words<'_>, first: Word<'_>) -> Parsed<()> {
        use Statement::{Again, Button, DeadEnd, Goal, Hint, Label, Quiz, Solution};
        let is_for_reader = matches!(
            statement,
            Quiz(_) | Goal(_) | DeadEnd(..) | Label(_) | Hint(_) | Button(..) | Solution | Again(..)
        );
        let problem = match statement.block() {
            _ if self.block.is_some() && is_for_reader => {
                translatable("a question or a task can't be in an “if” block, or after “again”").to_owned()
            }
            None => return Ok(()),
            Some(_) if !self.open.is_empty() => translatable("this can't be in a “repeat” block").to_owned(),
            Some(_) if self.blocks == Scenario::MAX_BLOCKS => {
                tr!("a scenario can have at most {} lines with “if” or “again”", Scenario::MAX_BLOCKS)
            }
            Some(_) => {
                self.open.extend(matches!(statement, Quiz(_)).then_some(words.line()));
                self.block = Some(OpenBlock { index: self.lines.len(), depth: self.open.len() });
                self.blocks += 1;
                return Ok(());
            }
        };
        Err(words.error_at(first, problem))
    }

    /// Whether the `end` that was just read belongs to an `if`.
    pub(super) fn has_left_block(&self) -> bool {
        self.block.as_ref().is_some_and(|block| self.open.len() < block.depth)
    }

    /// Closes the open `if` or `again`: moves the lines that follow it into its `Block`.
    pub(super) fn close_block(&mut self) {
        let Some(OpenBlock { index, .. }) = self.block.take() else { return };
        let lines = self.lines.split_off(index + 1);
        if let Statement::Quiz(QuizLine::If(_, block)) | Statement::Again(_, block) =
            &mut self.lines[index].statement
        {
            *block = Block(lines);
        }
    }
}
