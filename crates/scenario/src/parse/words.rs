//! The tokenizer: splits a line into words.

use language::{tr, translated};

use crate::ScenarioError;
use crate::names::value_of;
use crate::nearest::nearest;

/// The maximum length of a word in an error.
const MAX_SHOWN_CHARS: usize = 40;
/// The maximum number of expected words that an error lists.
const MAX_LISTED_WORDS: usize = 12;

pub(super) type Parsed<T> = Result<T, ScenarioError>;

/// A cursor over the words of a line.
#[derive(Clone)]
pub(super) struct Words<'a> {
    line: u32,
    rest: &'a str,
    /// The column at which `rest` starts.
    column: u32,
    /// What the parser tried to match at this position.
    expectations: Vec<Expected>,
}

/// Something that the parser expected.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Expected {
    /// Exactly the given word.
    Word(&'static str),
    /// An existing server.
    Server,
    /// Any server, existing or not.
    AnyServer,
    /// A client.
    Client,
    /// A message in flight, by its number.
    Message,
}

/// A word with its column.
#[derive(Clone, Copy)]
pub(super) struct Word<'a> {
    pub(super) text: &'a str,
    column: u32,
}

/// The operators, each of which ends the preceding word even if no space comes before it. Longer operators are listed first.
const OPERATORS: [&str; 10] = ["<->", "->", "<=", ">=", "<", ">", "=", "|", ":", "："];

impl<'a> Words<'a> {
    pub(super) fn new(line: u32, text: &'a str) -> Words<'a> {
        let mut words = Words { line, rest: text, column: 1, expectations: Vec::new() };
        words.skip_spaces();
        words
    }

    /// The next word, without consuming it. Empty at the end of the line.
    pub(super) fn peek(&self) -> Word<'a> {
        let text = &self.rest[..word_length(self.rest)];
        Word { text, column: self.column }
    }

    /// The word after the next.
    pub(super) fn second(&self) -> &'a str {
        let ahead = self.rest[self.peek().text.len()..].trim_start();
        &ahead[..word_length(ahead)]
    }

    /// Whether the word after the next starts with a digit.
    pub(super) fn second_begins_with_digit(&self) -> bool {
        self.second().starts_with(|c: char| c.is_ascii_digit())
    }

    /// Consumes the next word.
    pub(super) fn next(&mut self) -> Word<'a> {
        let word = self.peek();
        self.skip(word.text.len());
        self.skip_spaces();
        word
    }

    /// Consumes the next word if it equals `word`, and returns whether it did.
    pub(super) fn take(&mut self, word: &'static str) -> bool {
        let there = self.peek().text == word;
        if there {
            self.next();
        } else {
            self.note_expected(Expected::Word(word));
        }
        there
    }

    /// Consumes the next word if it is a keyword in `table`, and returns its value.
    pub(super) fn take_named<T: Clone>(&mut self, table: &[(&'static str, T)]) -> Option<T> {
        let found = self.take_if(|text| value_of(table, text));
        if found.is_none() {
            self.note_expected_words(table.iter().map(|(word, _)| *word));
        }
        found
    }

    /// Records that the parser would have accepted `expectation` at the current position.
    pub(super) fn note_expected(&mut self, expectation: Expected) {
        if !self.expectations.contains(&expectation) {
            self.expectations.push(expectation);
        }
    }

    /// Records that the parser would have accepted any of `words` at the current position.
    pub(super) fn note_expected_words(&mut self, words: impl IntoIterator<Item = &'static str>) {
        words.into_iter().for_each(|word| self.note_expected(Expected::Word(word)));
    }

    /// Everything that the parser would have accepted at the current position, as recorded by `note_expected`.
    pub(super) fn expectations(&self) -> &[Expected] {
        &self.expectations
    }

    /// Consumes the next word if it can be converted, and returns the result.
    pub(super) fn take_if<T>(&mut self, convert: impl FnOnce(&str) -> Option<T>) -> Option<T> {
        let found = convert(self.peek().text);
        if found.is_some() {
            self.next();
        }
        found
    }

    /// Consumes this word, or fails.
    pub(super) fn expect(&mut self, word: &'static str) -> Result<(), ScenarioError> {
        if self.take(word) { Ok(()) } else { Err(self.expected(&[word])) }
    }

    /// Consumes the rest of the line, including comments.
    pub(super) fn prose(&mut self) -> &'a str {
        let prose = self.rest;
        self.skip(prose.len());
        prose
    }

    /// Consumes the text before the first of the characters in `ends`, and returns a cursor over that text. If none of those characters
    /// occurs, consumes the rest of the line.
    pub(super) fn part_before(&mut self, ends: &[char]) -> Words<'a> {
        let length = self.rest.find(ends).unwrap_or(self.rest.len());
        let part = Words { rest: &self.rest[..length], expectations: Vec::new(), ..*self };
        self.skip(length);
        part
    }

    /// Consumes this character, if it comes next.
    pub(super) fn take_char(&mut self, character: char) -> bool {
        let there = self.rest.starts_with(character);
        if there {
            self.skip(character.len_utf8());
            self.skip_spaces();
        }
        there
    }

    /// Skips this many bytes of the line.
    pub(super) fn after(mut self, bytes: usize) -> Words<'a> {
        self.skip(bytes);
        self
    }

    /// Whether this is the end of the line.
    pub(super) fn at_end(&self) -> bool {
        self.peek().text.is_empty()
    }

    pub(super) fn line(&self) -> u32 {
        self.line
    }

    /// An error at the next word.
    pub(super) fn error(&self, problem: impl Into<String>) -> ScenarioError {
        self.error_at(self.peek(), problem)
    }

    /// An error at a word.
    pub(super) fn error_at(&self, word: Word<'_>, problem: impl Into<String>) -> ScenarioError {
        let Word { text, column } = word;
        let problem: String = problem.into();
        let error = ScenarioError {
            line: self.line,
            column,
            found: shown(text),
            // A message without placeholders arrives here untranslated. Translating it in this one place takes less code than
            // translating it in each caller.
            problem: translated(&problem).to_owned(),
            words: Vec::new(),
            nearest: None,
        };
        let here = self.expectations.iter().filter(|_| column == self.column);
        let words: Vec<_> = here.filter_map(|expectation| expectation.word()).collect();
        error.with_words(&words)
    }

    /// An error which says that the next word is not one of `words`.
    pub(super) fn expected(&self, words: &[&'static str]) -> ScenarioError {
        let problem = match words {
            [word] => tr!("expected “{word}”"),
            _ if words.len() <= MAX_LISTED_WORDS => tr!("expected one of {}", words.join(", ")),
            _ => tr!(
                "expected one of {} and {} more",
                words[..MAX_LISTED_WORDS].join(", "),
                words.len() - MAX_LISTED_WORDS
            ),
        };
        self.error(problem).with_words(words)
    }

    fn skip_spaces(&mut self) {
        let trimmed = self.rest.trim_start();
        self.skip(self.rest.len() - trimmed.len());
    }

    fn skip(&mut self, bytes: usize) {
        let (skipped, rest) = self.rest.split_at(bytes);
        if !skipped.is_empty() {
            self.expectations.clear();
        }
        self.column += skipped.chars().count() as u32;
        self.rest = rest;
    }
}

impl ScenarioError {
    /// Adds `words` to the error's list of expected words, and updates the suggestion for the closest match.
    pub(super) fn with_words(mut self, words: &[&'static str]) -> ScenarioError {
        for word in words {
            if !self.words.contains(word) {
                self.words.push(word);
            }
        }
        self.nearest = nearest(&self.found, &self.words);
        self
    }
}

impl Word<'_> {
    pub(super) fn column(self) -> u32 {
        self.column
    }
}

impl Expected {
    pub(crate) fn word(self) -> Option<&'static str> {
        if let Expected::Word(word) = self { Some(word) } else { None }
    }
}

/// Whether a comment starts here. `#17` is a message, but `# 17` is a comment.
fn begins_comment(rest: &str) -> bool {
    rest.strip_prefix('#').is_some_and(|after| !after.starts_with(|c: char| c.is_ascii_digit()))
}

/// The length of the next word. A word ends at a space or an operator, and an operator is its own word.
fn word_length(rest: &str) -> usize {
    if begins_comment(rest) {
        return 0;
    }
    match plain_word_length(rest) {
        0 => OPERATORS.iter().find(|operator| rest.starts_with(**operator)).map_or(0, |found| found.len()),
        length => length,
    }
}

/// The length of `text` up to its first space or operator, in bytes.
pub(crate) fn plain_word_length(text: &str) -> usize {
    let ends = |(at, c): &(usize, char)| ends_word(*c) || *c == '-' && text[*at..].starts_with("->");
    text.char_indices().find(ends).map_or(text.len(), |(at, _)| at)
}

/// Whether a character ends a word. Every operator except `->` starts with such a character.
pub(crate) fn ends_word(c: char) -> bool {
    c.is_whitespace() || is_operator_char(c)
}

pub(crate) fn is_operator_char(c: char) -> bool {
    matches!(c, '<' | '>' | '=' | '|' | ':' | '：')
}

/// A word, shortened for an error.
fn shown(text: &str) -> String {
    let visible = |c: char| if c.is_control() { char::REPLACEMENT_CHARACTER } else { c };
    let mut shown: String = text.chars().take(MAX_SHOWN_CHARS).map(visible).collect();
    if text.chars().nth(MAX_SHOWN_CHARS).is_some() {
        shown.push('…');
    }
    shown
}
