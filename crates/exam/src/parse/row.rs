//! Reads the row of a server. Each token has a meaning, or the row is refused.

use language::tr;

use super::LogsError;
use super::name::{Name, names};
use super::token::Kind::{
    self, Close, Command, CurrentTerm, Empty, Filler, Follower, Index, Leader, Log, Number, Open, Sign,
    Status, Term, Unknown, Variable, Word,
};
use super::token::{Token, count, has, ignored, kinds, no_log, no_term, quote};

/// How an entry is written. All entries of a log have the same form, so a stray number isn't taken for one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Form<'a> {
    /// `1` or `t1`
    Bare,
    /// In the brackets that open at this token of the row.
    Listed(usize),
    /// `[1]` or `{index: 2, term: 1}`
    Boxed,
    /// `term 1`, which may also be the current term.
    Labeled,
    /// `1.1.2`
    Chained,
    /// Two numbers, with this sign or bracket.
    Pair(&'a str),
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Entry<'a> {
    pub(super) form: Form<'a>,
    /// The term, or the first number of a pair.
    pub(super) token: Token<'a>,
    /// The index, or the second number of a pair.
    pub(super) other: Option<u64>,
    /// The sign before it.
    separator: Option<char>,
}

#[derive(Clone, Default, Debug)]
pub(super) struct Row<'a> {
    pub(super) tokens: &'a [Token<'a>],
    pub(super) names: Vec<Name>,
    /// The sign after the names.
    pub(super) delimiter: Option<char>,
    pub(super) term: Option<u64>,
    pub(super) entries: Vec<Entry<'a>>,
    pub(super) is_unknown: bool,
    pub(super) remarks: Vec<String>,
    /// Whether it has an entry such as `[1: x=3]`, which doesn't say what its number is.
    pub(super) has_numbered_commands: bool,
    /// The first cell without an entry.
    pub(super) blank: Option<Token<'a>>,
    /// Whether that cell is before the first entry.
    begins_blank: bool,
    /// The error for an entry after that cell. It waits for the end of the row, because the number may belong to a remark.
    hole: Option<LogsError>,
    /// The sign since the last entry.
    separator: Option<char>,
    /// The place of the bracket that is open.
    bracket: Option<usize>,
}

pub(super) fn hole(token: &Token<'_>, index: usize) -> LogsError {
    token.error(tr!(
        "Entry {index} seems to be missing, but a later entry is present. That can't occur: a log has no holes, \
         because a follower only accepts an entry if it has the previous one (§5.3). If nothing is missing, write only \
         the terms, separated by single spaces: S1: 1 1 2"
    ))
}

/// An empty cell before the first entry. Many implementations keep a placeholder at index 0, and their notes draw it.
pub(super) fn leading_blank(token: &Token<'_>) -> LogsError {
    token.error(tr!(
        "This log begins with an empty cell. If that is only a placeholder, as at index 0, leave it out. If an entry is missing there, that can't occur: a log has no holes (§5.3)."
    ))
}

/// The error for a line that can't be read because of its words: a remark beside the log, an unknown name, or a sentence.
fn error_in_words(tokens: &[Token<'_>]) -> Option<LogsError> {
    let is_log = |part: &[Token<'_>]| Row::scan(part).is_ok_and(|row| !row.is_open());
    // The labels in `term 1, term 2` don't make a sentence.
    let is_prose =
        |token: &&Token<'_>| token.is_word() && !token.is_letter() && !matches!(token.kind, Term | Index);
    let words = |part: &[Token<'_>]| part.iter().filter(is_prose).count();
    // `S1: 1 2    led term 2`
    let begins_remark = |at: &usize| {
        let (log, remark) = tokens.split_at(*at);
        remark[0].gap > 1 && remark[0].kind != Number && words(remark) > 0 && is_log(log)
    };
    if let Some(at) = (1..tokens.len()).rfind(begins_remark) {
        return Some(tokens[at].error(tr!(
            "We can't read “{}” next to the log. If it is a comment, put # before it.",
            quote(&tokens[at..])
        )));
    }
    let rest = &tokens[names(tokens).1..];
    if matches!(rest.first()?.kind, Sign(':' | '|')) {
        return None;
    }
    // `S1 (rejoined): 1 2`
    if let Some(colon) = tokens.iter().position(|token| token.is(":"))
        && let (name, log) = tokens.split_at(colon)
        && has(name, Word)
        && is_log(log)
        && Row::scan(name).is_err()
    {
        return Some(tokens[0].error(tr!(
            "We can't read “{}” as a server name. Use a short name, and put # before any comment: S1: 1 1 2 # comment",
            quote(name)
        )));
    }
    // `S1 crashed`, `2 entries were lost`
    let begins_sentence = matches!(rest[0].kind, Word | Filler | Status) && !rest[0].is_letter();
    (begins_sentence || words(rest) > 2).then(|| no_log(tokens))
}

impl<'a> Row<'a> {
    pub(super) fn read(tokens: &'a [Token<'a>]) -> Result<Row<'a>, LogsError> {
        Row::scan(tokens).map_err(|error| error_in_words(tokens).unwrap_or(error))
    }

    fn scan(tokens: &'a [Token<'a>]) -> Result<Row<'a>, LogsError> {
        let ((names, mut at), kinds) = (names(tokens), kinds(tokens));
        let mut row = Row { tokens, names, ..Row::default() };
        if let [Sign(sign @ ('-' | '→')), _, ..] = kinds[at..]
            && 0 < at
        {
            row.delimiter = Some(sign);
            at += 1;
        }
        // The label of a table's row, unlike in `term 4: 1 1 2`.
        let is_labeled =
            kinds[0] == Term && kinds.iter().skip(2).all(|kind| matches!(kind, Number | Sign(',' | '|')));
        at += usize::from(is_labeled);
        while at < tokens.len() {
            at += row.step(at, &kinds[at..])?;
        }
        if let Some(hole) = row.hole {
            return Err(hole);
        }
        if is_labeled {
            row.entries.iter_mut().for_each(|entry| entry.form = Form::Labeled);
        }
        // `S3: crashed` isn't an empty log.
        let after_colon = tokens.iter().skip_while(|token| !matches!(token.kind, Sign(':' | '|')));
        let state = tokens.iter().find(|token| token.kind == Status);
        match state.or(after_colon.last().filter(|token| matches!(token.kind, Leader | Follower))) {
            Some(state) if row.is_open() => Err(no_term(&[*state])),
            _ => Ok(row),
        }
    }

    /// Whether it says nothing about a log yet.
    pub(super) fn is_open(&self) -> bool {
        self.entries.is_empty() && self.blank.is_none() && !self.is_unknown
    }

    /// Reads what begins at a token, and returns its length.
    fn step(&mut self, at: usize, kinds: &[Kind]) -> Result<usize, LogsError> {
        let rest = &self.tokens[at..];
        let token = rest[0];
        match *kinds {
            [Open, ..] => return self.brackets(at, kinds),
            [Number, ..] => return self.numbers(rest),
            [Word, Number, Close, Sign(':'), ..] if token.is("t") => return self.labeled(rest, kinds),
            [Word, Number, ..] if token.is("t") && rest[1].gap == 0 => {}
            [Term | CurrentTerm | Sign('@'), ..] => return self.labeled(rest, kinds),
            [Variable, Sign(':'), Number | Empty, ref after @ ..]
                if !matches!(after, [Number, ..] | [Sign(','), Number, ..])
                    && !token.is("snapshot")
                    && !self.names.is_empty() =>
            {
                self.remarks.push(ignored(&rest[..3]));
                self.separator = None;
                return Ok(3);
            }
            [Close, Number, ..] if self.bracket.is_none() && !self.entries.is_empty() => {
                return Err(no_term(&[token]));
            }
            [Close, ..] => self.bracket = None,
            [Sign(sign @ (',' | '|' | '→')), ..] => {
                if self.separator.replace(sign) == Some(sign) || at == 0 && has(&rest[1..], token.kind) {
                    self.blank.get_or_insert(token);
                }
                if self.entries.is_empty() {
                    self.delimiter.get_or_insert(sign);
                }
            }
            [Sign(':'), ..] if self.entries.iter().all(|entry| entry.form == Form::Labeled) => {
                self.delimiter = Some(':');
                self.separator = None;
            }
            [Sign('.'), Log, ..] if self.is_open() => {}
            [Sign('.')] => {}
            [Sign('-'), Number, ..] if rest[1].gap == 0 => return Err(no_term(&rest[..2])),
            [Sign('.'), Sign('.'), ..] if rest[1].gap == 0 => return Err(no_term(rest)),
            [Empty | Sign('-' | '_' | '.' | '·' | '□' | '⊥'), ..] => {
                self.blank = self.blank.or(Some(token))
            }
            [Unknown | Word, ..] if self.entries.is_empty() && (token.kind == Unknown || token.is("x")) => {
                self.is_unknown = true
            }
            [Status, ..] => self.remarks.push(ignored(&[token])),
            [Log, ..] if self.entries.iter().all(|entry| entry.form == Form::Labeled) => {}
            [Filler, ..] if self.entries.is_empty() || has(rest, Term) || has(rest, Log) => {}
            [Leader | Follower, ref after @ ..]
                if self.entries.is_empty() || after.first() != Some(&Number) =>
            {
                self.separator = None
            }
            [Word, Number, ..] if rest[1].gap == 0 => return Err(no_term(&rest[..2])),
            _ => return Err(no_term(&[token])),
        }
        Ok(1)
    }

    fn push(&mut self, form: Form<'a>, token: Token<'a>, other: Option<u64>) -> Result<(), LogsError> {
        if self.is_unknown {
            return Err(self.unclear());
        }
        if self.entries.is_empty() {
            self.begins_blank = self.blank.is_some();
        }
        // In `S1: -, term 2`, the number is the current term.
        let is_entry = form != Form::Labeled || self.entries.first().is_some_and(|first| first.form == form);
        if let Some(blank) = self.blank
            && is_entry
        {
            // `(0, _) (1, 1)`
            let is_at_zero = matches!(self.entries[..], [only] if only.token.value() == 0);
            let error = if self.begins_blank || is_at_zero {
                leading_blank(&blank)
            } else {
                hole(&blank, self.entries.len() + 1)
            };
            self.hole.get_or_insert(error);
        }
        self.entries.push(Entry { form, token, other, separator: self.separator.take() });
        Ok(())
    }

    /// Reads `1`, `3:1` or `1.1.2`.
    fn numbers(&mut self, rest: &[Token<'a>]) -> Result<usize, LogsError> {
        // In a link, the current term follows the last entry.
        let has_at_pairs = 1 < count(self.tokens, Sign('@'));
        let is_link = |link: &&[Token<'_>]| {
            let joins =
                matches!(link[0].kind, Sign(':' | '.' | '/' | '-')) || link[0].is("@") && has_at_pairs;
            let is_glued = link[0].gap + link[1].gap == 0 || link[0].is(":") && self.bracket.is_some();
            joins && is_glued && link[0].kind == rest[1].kind && link[1].kind == Number
        };
        let length = 1 + 2 * rest[1..].chunks_exact(2).take_while(is_link).count();
        match length {
            1 => self.push(self.bracket.map_or(Form::Bare, Form::Listed), rest[0], None)?,
            3 => self.push(Form::Pair(rest[1].text), rest[0], Some(rest[2].value()))?,
            _ if !self.entries.is_empty() => return Err(self.unclear()),
            _ => rest[..length]
                .iter()
                .step_by(2)
                .try_for_each(|token| self.push(Form::Chained, *token, None))?,
        }
        Ok(length)
    }

    /// Reads `term 3`.
    fn labeled(&mut self, rest: &[Token<'a>], kinds: &[Kind]) -> Result<usize, LogsError> {
        let at = 1 + rest[1..]
            .iter()
            .take_while(|token| matches!(token.kind, Sign(':') | Filler) || token.is("t"))
            .count();
        let is_current = match kinds[at..] {
            [Number, ..] if kinds[0] != Term => true,
            [Number, ..]
                if self.is_unknown
                    || self.blank.is_some() && self.entries.is_empty() && count(rest, Term) == 1 =>
            {
                true
            }
            [Number, Sign(':'), ..] | [Number, Close, Sign(':'), ..] => self.entries.is_empty(),
            // In `S1: term 1 1 2`, the first number may be an entry.
            [Number, Number, ..] | [Number, Sign(',' | '|'), Number, ..]
                if rest[at + 1].gap < 2
                    && rest[at].value() <= rest[at + 1].value()
                    && !has(self.tokens, Filler)
                    && !rest[1].is("=") =>
            {
                return Err(self.unclear());
            }
            [Number, ..] => {
                self.delimiter.is_none() && !self.names.is_empty() && count(self.tokens, Term) == 1
            }
            _ => return Err(rest[0].error(tr!("Write the current term after “term”: S1 term 4: 1 1 2"))),
        };
        if !is_current {
            self.push(Form::Labeled, rest[at], None)?;
        } else if self.term.replace(rest[at].value()).is_some() {
            return Err(self.unclear());
        }
        self.separator = None;
        Ok(at + 1)
    }

    /// Reads brackets with one entry, or only the opening of any others.
    fn brackets(&mut self, at: usize, kinds: &[Kind]) -> Result<usize, LogsError> {
        let rest = &self.tokens[at..];
        let end = kinds[1..].iter().position(|kind| matches!(kind, Open | Close)).map_or(0, |end| end + 1);
        let (inside, group) = (&rest[1..end.max(1)], &rest[..=end]);
        let field = |kind| {
            inside
                .iter()
                .skip_while(|token| token.kind != kind)
                .skip(1)
                .find(|token| token.kind != Sign(':'))
                .filter(|token| token.kind == Number)
        };
        let before_command = inside.split(|token| token.kind == Command).next().unwrap_or(inside);
        match kinds[1..=end] {
            [Close] => self.blank = self.blank.or(Some(rest[0])),
            [Number, Close] => self.push(Form::Boxed, inside[0], None)?,
            [Word, Number, Close] if inside[0].is("t") && kinds.get(end + 1) != Some(&Sign(':')) => {
                self.push(Form::Boxed, inside[1], None)?
            }
            [Number, Sign(','), Number, Close] | [Number, Number, Close] => {
                self.push(Form::Pair(rest[0].text), inside[0], Some(rest[end - 1].value()))?
            }
            [Number, Sign(',' | ':'), Word | Term, Number, Close]
                if inside[2].is("t") || inside[2].kind == Term =>
            {
                self.push(Form::Boxed, inside[3], Some(inside[0].value()))?
            }
            [Number, Sign(',' | ':'), Word | Command, .., Close]
                if !has(&inside[2..], Sign(',')) && (rest[0].is("(") || 3 < inside.len()) =>
            {
                self.push(Form::Boxed, inside[0], None)?;
                self.has_numbered_commands = true;
                self.remarks.push(tr!("The commands in the entries are ignored."));
            }
            [.., Close]
                if let Some(term) = field(Term)
                    && count(inside, Term) == 1
                    && (has(inside, Index) || has(inside, Command)) =>
            {
                if 1 + count(inside, Index) < count(before_command, Number)
                    || !before_command
                        .iter()
                        .all(|token| matches!(token.kind, Term | Index | Number | Sign(':' | ',')))
                {
                    return Err(no_term(group));
                }
                self.push(Form::Boxed, *term, field(Index).map(Token::value))?;
                self.remarks
                    .extend(has(inside, Command).then(|| tr!("The commands in the entries are ignored.")));
            }
            _ => {
                self.bracket = Some(at);
                return Ok(1);
            }
        }
        Ok(group.len())
    }

    /// Decides whether a single `term 3` is the current term, and checks that the entries are written alike.
    pub(super) fn settle(&mut self, labels_entries: bool) -> Result<(), LogsError> {
        let is_labeled = |entry: &Entry<'_>| entry.form == Form::Labeled;
        if self.entries.iter().filter(|entry| is_labeled(entry)).count() == 1 && self.term.is_none() {
            let last = self.entries.len() - 1;
            match self.entries.iter().position(is_labeled) {
                _ if last == 0 && labels_entries => {}
                Some(at) if (at == 0 || at == last) && (0 < last || self.blank.is_some()) => {
                    self.term = Some(self.entries.remove(at).token.value())
                }
                _ => return Err(self.unclear()),
            }
        }
        let entries = &self.entries;
        let is_alike = |entry: &Entry<'_>| {
            entry.form == entries[0].form
                && (entry.separator.is_some() == entries[1].separator.is_some())
                && (entry.separator == Some('|')) == (entries[1].separator == Some('|'))
        };
        if entries.iter().skip(1).all(is_alike) { Ok(()) } else { Err(self.unclear()) }
    }

    pub(super) fn unclear(&self) -> LogsError {
        self.tokens[0].error(tr!(
            "We can't tell which numbers in “{}” are entries. Write all entries in the same format, and put the \
             current term before the colon: S1 term 4: 1 1 2",
            quote(self.tokens)
        ))
    }
}
