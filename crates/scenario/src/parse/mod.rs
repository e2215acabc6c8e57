//! Parses scenarios.

mod asides;
mod conditions;
mod header;
mod instructions;
mod log;
mod questions;
mod values;
mod words;

use std::str::FromStr;

use language::{tr, translatable};
use raft::Duration;

use self::asides::OpenBlock;
use self::header::Header;
use self::words::Words;
pub(crate) use self::words::{Expected, ends_word, is_operator_char, plain_word_length};
use crate::file::with_newlines;
use crate::names::{SYMBOLS, words_of};
use crate::nearest::nearest;
use crate::{
    Block, Condition, Instruction, Line, QuizLine, Scenario, ScenarioError, ScenarioErrors, Statement,
    Subject, Text,
};

/// The default time limit of `until`.
pub(crate) const DEFAULT_TIMEOUT: Duration = Duration::from_millis(10_000);

/// All words that can start a statement.
fn statements() -> Vec<&'static str> {
    let setup = ["title", "servers", "seed", "start", "trace"];
    let flow = [
        "elect", "try", "wait", "until", "at", "say", "show", "expect", "never", "goal", "label", "hint",
        "solution", "name", "you", "button", "again",
    ];
    [&setup[..], &instructions::verbs(), &flow, &["ask", "choice", "reply", "if", "decide", "repeat", "end"]]
        .concat()
}

impl Scenario {
    /// The maximum size of a scenario, in bytes.
    pub const MAX_BYTES: usize = 1 << 20;
    /// The maximum length of a line, in bytes.
    pub const MAX_LINE: usize = 1 << 15;
    /// The maximum number of statements in a scenario.
    pub const MAX_STATEMENTS: usize = 10_000;
    /// The maximum depth of nested blocks.
    pub const MAX_DEPTH: usize = 4;
    /// The maximum number of `if` and `again` lines. Each of these lines needs a separate run.
    pub const MAX_BLOCKS: usize = 16;
    /// The maximum number of repetitions of a block.
    pub const MAX_REPEATS: u32 = 1_000;

    /// Parses a scenario.
    ///
    /// # Errors
    ///
    /// Returns the errors in the text, in line order. Exceeding [`Scenario::MAX_BYTES`] or another limit is an error too.
    pub fn parse(text: &str) -> Result<Scenario, ScenarioErrors> {
        let mut reader = Parser::default();
        if Scenario::MAX_BYTES < text.len() {
            let words = Words::new(1, "");
            let problem = tr!("a scenario can have at most {} bytes", Scenario::MAX_BYTES);
            return Err(ScenarioErrors(vec![words.error(problem)]));
        }
        let text = with_newlines(text.strip_prefix('\u{feff}').unwrap_or(text));
        for (number, line) in (1..).zip(text.split('\n')) {
            if let Err(error) = reader.read(number, line) {
                reader.errors.push(error);
                reader.rejected_blocks +=
                    usize::from(matches!(line.split_whitespace().next(), Some("repeat" | "if")));
            }
            if reader.is_full() {
                break;
            }
        }
        reader.finish()
    }

    /// Whether `text` looks like a scenario, even if it has errors. At least half of its first 50 lines, not counting comments
    /// and empty lines, must begin with a statement's keyword or a near miss of one. A log's lines can begin with “server”, too, so
    /// every fifth line must also be valid.
    #[must_use]
    pub fn is_meant(text: &str) -> bool {
        let lines = text.lines().filter_map(|line| Some((line, line.split_whitespace().next()?)));
        let (statements, mut all, mut known, mut valid) = (statements(), 0, 0, 0);
        for (line, verb) in lines.filter(|(_, verb)| !verb.starts_with('#')).take(50) {
            all += 1;
            known += usize::from(nearest(verb, &statements).is_some());
            valid += usize::from(Scenario::parse(line).is_ok());
        }
        0 < known && all <= 2 * known && all / 5 <= valid
    }
}

impl Statement {
    /// Parses a single command for a running world. None if the line is empty.
    ///
    /// # Errors
    ///
    /// If the line is not a valid statement. Setup lines are errors too, because the world is already running.
    pub fn parse(line: &str) -> Result<Option<Statement>, ScenarioError> {
        let mut reader = Parser::default();
        reader.header.close();
        reader.read(1, line)?;
        instructions::choose_open_terms(&mut reader.lines);
        Ok(reader.lines.pop().map(|line| line.statement))
    }
}

/// Whether a line of text is an [annotation](Statement::is_annotation): a statement such as `show` or `label`, which doesn't change the
/// run.
#[must_use]
pub fn is_annotation(line: &str) -> bool {
    // Check the first word before parsing, because parsing every line of a lesson would be slow.
    matches!(line.split_whitespace().next(), Some("show" | "name" | "label" | "reply" | "you"))
        && matches!(Statement::parse(line), Ok(Some(statement)) if statement.is_annotation())
}

impl Condition {
    /// Parses a condition, as in `expect` and `until`.
    ///
    /// # Errors
    ///
    /// If `text` is not a valid condition.
    pub fn parse(text: &str) -> Result<Condition, ScenarioError> {
        let mut words = Words::new(1, text);
        if Scenario::MAX_LINE < text.len() {
            return Err(words.error(tr!("a line can have at most {} bytes", Scenario::MAX_LINE)));
        }
        let condition = words.condition()?;
        words.finish().map(|()| condition)
    }
}

impl FromStr for Scenario {
    type Err = ScenarioErrors;

    fn from_str(text: &str) -> Result<Scenario, ScenarioErrors> {
        Scenario::parse(text)
    }
}

/// What can follow a partial line.
pub(crate) struct Continuations {
    /// The error that the parser reports if an unexpected word follows. `None` if anything may follow.
    pub(crate) error: Option<ScenarioError>,
    /// What the parser would accept next.
    pub(crate) expectations: Vec<Expected>,
}

/// Finds what can follow the partial line `beginning`, by appending an invalid word and parsing the result. `in_setup` tells whether the
/// line is among the setup lines at the top of the scenario.
pub(crate) fn continuations(beginning: &str, in_setup: bool) -> Continuations {
    let line = format!("{beginning}{}", char::REPLACEMENT_CHARACTER);
    let mut reader = Parser::default();
    if !in_setup {
        reader.header.close();
    }
    let mut words = Words::new(1, &line);
    let end = 1 + beginning.chars().count() as u32;
    let error = reader.read_words(1, &mut words).err();
    let expectations = if words.peek().column() == end { words.expectations().to_vec() } else { Vec::new() };
    let named = error.iter().filter(|error| error.column == end).flat_map(|error| &error.words);
    let expectations = expectations.into_iter().filter(|expectation| expectation.word().is_none());
    Continuations {
        expectations: named.map(|word| Expected::Word(word)).chain(expectations).collect(),
        error,
    }
}

/// The parser's state.
#[derive(Default)]
struct Parser {
    header: Header,
    lines: Vec<Line>,
    /// The line numbers at which the open `repeat` and `if` blocks begin.
    open: Vec<u32>,
    block: Option<OpenBlock>,
    /// The number of `if` and `again` lines so far.
    blocks: usize,
    /// The number of `repeat` and `if` lines that had an error, and whose `end` is still to come. Such an `end` is no second error.
    rejected_blocks: usize,
    errors: Vec<ScenarioError>,
}

impl Parser {
    fn read(&mut self, number: u32, line: &str) -> Result<(), ScenarioError> {
        let mut words = Words::new(number, line);
        if words.at_end() {
            return Ok(());
        }
        if Scenario::MAX_LINE < line.len() {
            return Err(words.error(tr!("a line can have at most {} bytes", Scenario::MAX_LINE)));
        }
        if self.lines.len() == Scenario::MAX_STATEMENTS {
            return Err(
                words.error(tr!("a scenario can have at most {} statements", Scenario::MAX_STATEMENTS))
            );
        }
        self.read_words(number, &mut words)
    }

    fn read_words(&mut self, number: u32, words: &mut Words<'_>) -> Result<(), ScenarioError> {
        if self.header.read(words)? {
            return words.finish();
        }
        let first = words.peek();
        let statement = words.statement()?;
        words.finish()?;
        self.header.close();
        self.enter(&statement, words, first)?;
        match statement {
            Statement::Repeat(_) if self.open.len() == Scenario::MAX_DEPTH => {
                return Err(
                    words.error_at(first, tr!("blocks can be at most {} levels deep", Scenario::MAX_DEPTH))
                );
            }
            Statement::Repeat(_) => self.open.push(number),
            Statement::Solution if !self.open.is_empty() => {
                return Err(
                    words.error_at(first, translatable("a solution can't begin inside a “repeat” block"))
                );
            }
            Statement::End if self.open.is_empty() && self.rejected_blocks > 0 => self.rejected_blocks -= 1,
            Statement::End if self.open.pop().is_none() => {
                return Err(words.error_at(first, translatable("this “end” has no “repeat”")));
            }
            _ => {}
        }
        if self.has_left_block() {
            self.close_block();
        } else {
            self.lines.push(Line { number, statement });
        }
        Ok(())
    }

    fn is_full(&self) -> bool {
        self.errors.len() == ScenarioErrors::MAX
            || self.lines.len() == Scenario::MAX_STATEMENTS && !self.errors.is_empty()
    }

    fn finish(mut self) -> Result<Scenario, ScenarioErrors> {
        let verb = |line| {
            if self.lines.iter().any(|open| open.number == line && open.statement.block().is_some()) {
                "if"
            } else {
                "repeat"
            }
        };
        let unclosed = |line: &u32| {
            Words::new(*line, verb(*line)).error(translatable("this block has no end: add a line “end”"))
        };
        let mut late: Vec<_> = self.open.iter().map(unclosed).chain(self.header.check()).collect();
        self.close_block();
        if self.errors.is_empty() && late.is_empty() {
            late = questions::check(&self.lines);
            late.extend(self.header.finish_log());
        }
        // Keep the errors sorted by inserting each one at its position, because calling `sort` would add 3 KB to the wasm bundle.
        for error in late {
            let index = self.errors.partition_point(|known| known.line <= error.line);
            self.errors.insert(index, error);
        }
        self.errors.truncate(ScenarioErrors::MAX);
        if !self.errors.is_empty() {
            return Err(ScenarioErrors(self.errors));
        }
        instructions::choose_open_terms(&mut self.lines);
        Ok(Scenario { title: self.header.title, setup: self.header.setup, lines: self.lines })
    }
}

impl Words<'_> {
    fn statement(&mut self) -> Result<Statement, ScenarioError> {
        let verb = self.peek();
        if let Some(instruction) = self.instruction()? {
            return Ok(Statement::Do(instruction));
        }
        self.next();
        Ok(match verb.text {
            "try" => {
                Statement::Try(self.tried(translatable("expected an instruction to try, such as add S4"))?)
            }
            "elect" => self.elect()?,
            "wait" => Statement::Wait(self.duration()?),
            "until" => {
                let condition = self.condition()?;
                let within = if self.take("within") { self.duration()? } else { DEFAULT_TIMEOUT };
                Statement::Until { condition, within }
            }
            "at" => {
                let time = raft::Time::from_micros(self.duration()?.as_micros());
                let event = if self.take("event") { Some(self.number()?) } else { None };
                Statement::At { time, event }
            }
            "say" => Statement::Say(self.text()?),
            "show" => {
                Statement::Show(self.take_named(&SYMBOLS).ok_or_else(|| self.expected(&words_of(&SYMBOLS)))?)
            }
            "expect" if self.take("refused") => Statement::ExpectRefused(
                self.tried(translatable("expected an instruction, such as crash S1"))?,
            ),
            "expect" => Statement::Expect(self.condition()?),
            "never" => {
                let condition = self.condition()?;
                // A `never` statement rarely continues with a colon. So check for the colon with `take_char`, which doesn't add it to the
                // autocomplete suggestions.
                if self.take_char(':') || self.take_char('：') {
                    Statement::DeadEnd(condition, self.text()?)
                } else {
                    Statement::Never(condition)
                }
            }
            "you" => Statement::You(if self.take("none") { None } else { Some(self.server()?) }),
            "button" => self.button()?,
            "again" => self.again()?,
            "if" => Statement::Quiz(QuizLine::If(self.answer()?, Block::default())),
            "goal" => Statement::Goal(self.condition()?),
            "label" => Statement::Label(self.text()?),
            "name" => Statement::Name(self.subject()?, self.text()?),
            "hint" => Statement::Hint(self.text()?),
            "solution" => Statement::Solution,
            "ask" => Statement::Quiz(QuizLine::Ask(self.text()?)),
            "choice" => Statement::Quiz(self.choice()?),
            "reply" => Statement::Quiz(self.reply()?),
            "decide" => Statement::Quiz(QuizLine::Decide(self.decision()?)),
            "repeat" => Statement::Repeat(self.number_from(
                1,
                Scenario::MAX_REPEATS,
                translatable("the number of repetitions"),
            )?),
            "end" => Statement::End,
            "" => return Err(self.error(translatable("expected a statement"))),
            _ => {
                let error = self.error_at(verb, translatable("unknown statement"));
                return Err(error.with_words(&statements()));
            }
        })
    }

    fn tried(&mut self, or_else: &str) -> Result<Instruction, ScenarioError> {
        self.instruction()?.ok_or_else(|| self.error(or_else).with_words(&instructions::verbs()))
    }

    fn elect(&mut self) -> Result<Statement, ScenarioError> {
        let server = self.server()?;
        let term = if self.take("term") { Some(self.term()?) } else { None };
        let with = if self.take("with") { Some(self.server_list()?) } else { None };
        Ok(Statement::Elect { server, term, with })
    }

    fn subject(&mut self) -> Result<Subject, ScenarioError> {
        if let Some(client) = self.take_client() {
            return Ok(Subject::Client(client));
        }
        let expected = |words: &Self| {
            words.error(translatable("expected what to name, such as C1, seat 1 or answered 0"))
        };
        let key = if self.take("answered") { None } else { Some(self.key().map_err(|_| expected(self))?) };
        let value = self.take_if(values::value).ok_or_else(|| expected(self))?;
        Ok(key.map_or(Subject::Answer(value), |key| Subject::Value(key, value)))
    }

    fn text(&mut self) -> Result<Text, ScenarioError> {
        Text::new(self.prose()).ok_or_else(|| self.error(translatable("expected some text")))
    }

    /// Expects the end of the line.
    fn finish(&self) -> Result<(), ScenarioError> {
        if self.at_end() { Ok(()) } else { Err(self.error(translatable("expected the end of the line"))) }
    }
}
