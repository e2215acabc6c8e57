//! Parses questions for the reader, and checks which lines belong together.

use std::cmp::Ordering;

use language::{tr, translatable};

use super::words::{Expected, Parsed, Words};
use super::{conditions, values};
use crate::names::{ANSWERS, words_of};
use crate::{
    AnswerKind, Block, Decision, Line, Quantity, QuizAnswer, QuizLine, QuizQuestion, ScenarioError, Servers,
    Statement, Traits, Who,
};

impl Words<'_> {
    /// Parses the text after the keyword `choice`, such as `S1 leads: some text`.
    pub(super) fn choice(&mut self) -> Parsed<QuizLine> {
        let condition = self.condition()?;
        self.colon()?;
        Ok(QuizLine::Choice(condition, self.text()?))
    }

    /// Parses the text after the keyword `reply`, such as `no: some text`, `other: some text` or `right: some text`.
    pub(super) fn reply(&mut self) -> Parsed<QuizLine> {
        let is_right = self.take_named(&[("other", false), ("right", true)]);
        let answer = if is_right.is_some() { None } else { Some(self.answer()?) };
        self.colon()?;
        let text = self.text()?;
        Ok(match answer {
            Some(answer) => QuizLine::Reply(answer, text),
            None if is_right == Some(true) => QuizLine::Reason(text),
            None => QuizLine::OtherReply(text),
        })
    }

    /// Consumes the colon before a text. Also accepts the full-width colon that Chinese uses.
    pub(super) fn colon(&mut self) -> Parsed<()> {
        self.take_if(|word| (word == "：").then_some(())).map_or_else(|| self.expect(":"), Ok)
    }

    /// An answer of any kind.
    pub(super) fn answer(&mut self) -> Parsed<QuizAnswer> {
        if let Some(named) = self.take_named(&ANSWERS) {
            return Ok(named);
        }
        if values::looks_like_server(self.peek().text) {
            return self.server_list().map(QuizAnswer::Servers);
        }
        self.note_expected(Expected::Server);
        let number = self.take_if(values::value).map(QuizAnswer::Number);
        let expected = translatable("expected an answer, such as yes, 3, none, S1 or A");
        number.ok_or_else(|| self.error(expected).with_words(&words_of(&ANSWERS)))
    }

    /// Parses the part after `decide`, which says how the run determines the answer.
    pub(super) fn decision(&mut self) -> Parsed<Decision> {
        if self.at_end() {
            return Ok(Decision::Choice);
        }
        if self.take("which") {
            let is_one = self.take_named(&[("server", true), ("servers", false)]);
            let is_one = is_one.ok_or_else(|| self.expected(&["server", "servers"]))?;
            let traits = if self.take("could") { self.could_win()? } else { self.traits()? };
            return Ok(if is_one { Decision::Server(traits) } else { Decision::Servers(traits) });
        }
        if self.take("how") {
            self.expect("many")?;
            self.expect("servers")?;
            return self.how_many().map(Decision::Number);
        }
        // Try to parse a number first, and then a condition. Both can start alike: `S1 commit` is a number, but `S1 commit 3` is a
        // condition.
        let mut number = self.clone();
        let whole = number.quantity().and_then(|quantity| number.finish().map(|()| quantity));
        let problem = match whole {
            Ok(quantity) => {
                *self = number;
                return Ok(Decision::Number(quantity));
            }
            Err(problem) => problem,
        };
        self.condition().map(Decision::Condition).map_err(|error| match problem.column.cmp(&error.column) {
            Ordering::Less => error,
            Ordering::Equal => error.with_words(&problem.words),
            // The text is neither a valid number nor a valid condition. Report the error of the attempt that got further,
            // because that is probably what the author meant.
            Ordering::Greater => problem,
        })
    }

    fn how_many(&mut self) -> Parsed<Quantity> {
        if !self.take("could") {
            return self.traits().map(Quantity::HowMany);
        }
        if self.take("crash") {
            return Ok(Quantity::CouldCrash);
        }
        self.could_win().map(Quantity::HowMany)
    }

    fn could_win(&mut self) -> Parsed<Traits> {
        self.expect("win").map(|()| Traits::CouldWin)
    }

    fn traits(&mut self) -> Parsed<Traits> {
        let mut facts = Vec::new();
        loop {
            facts.push((self.take("not"), self.server_fact()?));
            if !self.take("and") {
                return Ok(Traits::Are(facts));
            }
        }
    }

    fn quantity(&mut self) -> Parsed<Quantity> {
        if let Some(client) = self.take_client() {
            return self.expect("answer").map(|()| Quantity::Answer(client));
        }
        let servers = self.servers()?;
        if self.take("shared") {
            return Ok(Quantity::Shared(servers));
        }
        let who = match servers {
            Servers::Leader => Who::Leader,
            Servers::These(these) if these.len() == 1 => Who::Server(these.iter().next().expect("one")),
            _ => return Err(self.expected(&["shared"])),
        };
        if self.take("value") {
            return self.key().map(|key| Quantity::Value(who, key));
        }
        let measure = self.measure()?.ok_or_else(|| self.expected(&conditions::MEASURES))?;
        Ok(Quantity::Server(who, measure))
    }
}

impl QuizQuestion {
    /// Parses a reader's answer, ignoring case and commas. `None` if the text is not a possible answer to this question.
    #[must_use]
    pub fn read(&self, text: &str) -> Option<QuizAnswer> {
        let text = text.replace(',', " ");
        [text.to_ascii_lowercase(), text.to_ascii_uppercase()].iter().find_map(|text| {
            let mut words = Words::new(1, text);
            let answer = words.answer().ok().filter(|answer| self.accepts(*answer));
            answer.filter(|_| words.at_end())
        })
    }
}

/// Checks that question lines, `label` lines and `again` lines are in valid positions, and that each question is consistent.
pub(super) fn check(lines: &[Line]) -> Vec<ScenarioError> {
    let mut errors = Vec::new();
    let mut report = |line: u32, problem: String| errors.push(Words::new(line, "").error(problem));
    let (mut depth, mut is_open, mut is_asking, mut can_be_labeled) = (0, false, false, false);
    let mut is_solution = false;
    for (index, Line { number, statement }) in lines.iter().enumerate() {
        match statement {
            Statement::Repeat(_) => depth += 1,
            Statement::End => depth -= 1,
            Statement::Quiz(_) if 0 < depth => {
                report(*number, translatable("a question can't be in a “repeat” block").to_owned());
            }
            Statement::Quiz(QuizLine::Ask(_)) => match QuizQuestion::at(lines, index) {
                Some(question) => problems(&question).for_each(|(line, problem)| report(line, problem)),
                None => report(
                    *number,
                    translatable("this question has no answer: add a “decide” line").to_owned(),
                ),
            },
            Statement::Quiz(_) if !statement.is_step() && !is_asking => {
                report(*number, translatable("this belongs directly after a question").to_owned());
            }
            Statement::Quiz(QuizLine::Decide(_)) if !is_open => {
                report(*number, translatable("this “decide” has no “ask”").to_owned());
            }
            Statement::Label(_) if !can_be_labeled => {
                report(
                    *number,
                    translatable("this belongs directly after a “goal” or a “never”, or after an action of the solution")
                        .to_owned(),
                );
            }
            Statement::Again(..) if !is_solution => {
                report(*number, translatable("“again” belongs after the solution of a task").to_owned());
            }
            Statement::Again(_, Block(lines))
                if !lines.first().is_some_and(|line| line.statement.is_step()) =>
            {
                report(
                    *number,
                    translatable("“again” needs a “say” after it, which invites the reader").to_owned(),
                );
            }
            Statement::Solution => is_solution = true,
            _ => {}
        }
        can_be_labeled = matches!(statement, Statement::Goal(_) | Statement::Never(_))
            || is_solution && matches!(statement, Statement::Do(_));
        is_asking = matches!(statement, Statement::Quiz(line) if !matches!(line, QuizLine::Decide(_)));
        is_open = is_asking || is_open && !matches!(statement, Statement::Quiz(_));
    }
    errors
}

/// The inconsistencies in a question, each with its line number.
fn problems(question: &QuizQuestion) -> impl Iterator<Item = (u32, String)> {
    let QuizQuestion { line, kind, choices, replies, detours, decision: (decides, _), .. } = question;
    let mismatch = match (kind, choices.len()) {
        (AnswerKind::Choice, 0) => {
            Some((*decides, translatable("expected what decides the answer, such as S1 leads").to_owned()))
        }
        (AnswerKind::Choice, 1..=QuizAnswer::MAX_CHOICES) | (_, 0) => None,
        (AnswerKind::Choice, _) => {
            Some((*line, tr!("a question can have at most {} choices", QuizAnswer::MAX_CHOICES)))
        }
        _ => Some((*decides, translatable("the choices decide the answer: use only “decide”").to_owned())),
    };
    let answers = replies.iter().map(|(line, answer, _)| (*line, *answer)).chain(detours.iter().copied());
    let misfits = answers.filter(|(_, answer)| !question.accepts(*answer));
    let misfit = move |(line, _)| (line, tr!("the answer to this question is {kind}"));
    mismatch.into_iter().chain(misfits.map(misfit))
}
