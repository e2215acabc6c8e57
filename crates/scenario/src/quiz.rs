//! Quiz questions for the reader. The right answers come from running the scenario.

use std::fmt::{self, Display, Formatter};

use crate::{
    Condition, Decision, Fact, Line, Measure, Quantity, QuizAnswer, QuizLine, Scenario, ServerFact,
    Statement, Text, Traits,
};

/// A question of a scenario, with the lines that belong to it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct QuizQuestion {
    /// The number of the `ask` line.
    pub line: u32,
    /// The text of the question.
    pub text: Text,
    /// The kind of answer.
    pub kind: AnswerKind,
    /// The answers to choose from, each with the condition that makes it right. Empty unless the question is multiple-choice.
    pub choices: Vec<(Condition, Text)>,
    /// The feedback texts for specific answers. Each tuple has the number of the `reply` line, the answer, and the text.
    pub replies: Vec<(u32, QuizAnswer, Text)>,
    /// The reply to any wrong answer that has no entry in `replies`.
    pub other_reply: Option<Text>,
    /// Why the right answer is right.
    pub reason: Option<Text>,
    /// The wrong answers for which the scenario has an `if` block, which plays when the reader gives that answer. Each tuple has
    /// the number of the `if` line, and the answer.
    pub detours: Vec<(u32, QuizAnswer)>,
    /// The line number of the question's `decide` statement, and what that statement evaluates to get the right answer from the
    /// run.
    pub decision: (u32, Decision),
    /// The right answer, once it is decided.
    pub answer: Option<QuizAnswer>,
}

/// What kind of answer a question has.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum AnswerKind {
    /// Yes or no.
    YesOrNo,
    /// A whole number, or none.
    Number,
    /// A server, or none.
    Server,
    /// Any number of servers, including none.
    Servers,
    /// One of the question's choices.
    Choice,
}

impl Scenario {
    /// The scenario's questions, without their answers.
    pub fn questions(&self) -> impl Iterator<Item = QuizQuestion> {
        (0..self.lines.len()).filter_map(|index| QuizQuestion::at(&self.lines, index))
    }

    /// Whether nothing happens between the `ask` line of `question` and its `decide` line.
    #[must_use]
    pub fn is_decided_at_once(&self, question: &QuizQuestion) -> bool {
        let mut between =
            self.lines.iter().filter(|line| (question.line..question.decision.0).contains(&line.number));
        between.all(|line| matches!(line.statement, Statement::Quiz(_)))
    }
}

impl QuizQuestion {
    /// The question that `lines[index]` asks. `None` unless that line is an `ask` line with a matching `decide` line.
    pub(crate) fn at(lines: &[Line], index: usize) -> Option<QuizQuestion> {
        let Line { number: line, statement: Statement::Quiz(QuizLine::Ask(text)) } = lines.get(index)? else {
            return None;
        };
        let (mut choices, mut replies, mut other_reply) = (Vec::new(), Vec::new(), None);
        let (mut reason, mut detours) = (None, Vec::new());
        for Line { number, statement } in &lines[index + 1..] {
            match statement {
                Statement::Quiz(QuizLine::Choice(condition, text)) => {
                    choices.push((condition.clone(), text.clone()))
                }
                Statement::Quiz(QuizLine::Reply(answer, text)) => {
                    replies.push((*number, *answer, text.clone()))
                }
                Statement::Quiz(QuizLine::OtherReply(text)) => _ = other_reply.get_or_insert(text),
                Statement::Quiz(QuizLine::Reason(text)) => _ = reason.get_or_insert(text),
                Statement::Quiz(QuizLine::If(answer, _)) => detours.push((*number, *answer)),
                _ => break,
            }
        }
        let mut until_next = lines[index + 1..]
            .iter()
            .take_while(|line| !matches!(line.statement, Statement::Quiz(QuizLine::Ask(_))));
        let decision = until_next.find_map(|line| match &line.statement {
            Statement::Quiz(QuizLine::Decide(decision)) => Some((line.number, decision.clone())),
            _ => None,
        })?;
        let (line, text, kind) = (*line, text.clone(), decision.1.kind());
        Some(QuizQuestion {
            line,
            text,
            kind,
            choices,
            replies,
            other_reply: other_reply.cloned(),
            reason: reason.cloned(),
            detours,
            decision,
            answer: None,
        })
    }

    /// Whether `answer` is a possible answer to this question, whether right or wrong.
    #[must_use]
    pub fn accepts(&self, answer: QuizAnswer) -> bool {
        match answer {
            QuizAnswer::Yes | QuizAnswer::No => self.kind == AnswerKind::YesOrNo,
            QuizAnswer::None => !matches!(self.kind, AnswerKind::YesOrNo | AnswerKind::Choice),
            QuizAnswer::Number(_) => self.kind == AnswerKind::Number,
            QuizAnswer::Servers(servers) => match self.kind {
                AnswerKind::Server => servers.len() == 1,
                kind => kind == AnswerKind::Servers,
            },
            QuizAnswer::Choice(choice) => usize::from(choice) < self.choices.len(),
        }
    }

    /// The reply to a wrong answer, if there is one.
    #[must_use]
    pub fn reply_to(&self, answer: QuizAnswer) -> Option<&Text> {
        let own = self.replies.iter().find(|(_, to, _)| *to == answer).map(|(.., text)| text);
        own.or(self.other_reply.as_ref()).filter(|_| self.answer != Some(answer))
    }

    /// Whether the answer depends on which entries the servers know to be committed. If so, a picture of the cluster must not
    /// show which entries are committed until the reader has answered.
    #[must_use]
    pub fn reads_commits(&self) -> bool {
        let is_one = |fact: &ServerFact| matches!(fact, ServerFact::Commit(..) | ServerFact::Applied(..));
        let reads = |condition: &Condition| {
            let mut facts = condition.0.iter().map(|claim| claim.fact);
            facts.any(|fact| matches!(fact, Fact::Servers(_, fact) if is_one(&fact)))
        };
        match &self.decision.1 {
            Decision::Choice => self.choices.iter().any(|(condition, _)| reads(condition)),
            Decision::Condition(condition) => reads(condition),
            Decision::Number(Quantity::HowMany(Traits::Are(facts)))
            | Decision::Server(Traits::Are(facts))
            | Decision::Servers(Traits::Are(facts)) => facts.iter().any(|(_, fact)| is_one(fact)),
            Decision::Number(quantity) => {
                matches!(quantity, Quantity::Server(_, Measure::Commit | Measure::Applied))
            }
            Decision::Server(_) | Decision::Servers(_) => false,
        }
    }

    /// The condition or expression that determined the right answer, written in the scenario language, such as `C1 answered 7`.
    #[must_use]
    pub fn decided_by(&self) -> String {
        match (&self.decision.1, self.answer) {
            (Decision::Choice, Some(QuizAnswer::Choice(choice))) => self
                .choices
                .get(usize::from(choice))
                .map_or(String::new(), |(condition, _)| condition.to_string()),
            (decision, _) => decision.to_string(),
        }
    }
}

impl Decision {
    /// The kind of answer that this `decide` statement produces, such as yes or no, or a number.
    #[must_use]
    pub fn kind(&self) -> AnswerKind {
        match self {
            Decision::Choice => AnswerKind::Choice,
            Decision::Condition(_) => AnswerKind::YesOrNo,
            Decision::Number(_) => AnswerKind::Number,
            Decision::Server(_) => AnswerKind::Server,
            Decision::Servers(_) => AnswerKind::Servers,
        }
    }
}

impl Display for AnswerKind {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str(language::translated(match self {
            AnswerKind::YesOrNo => "yes or no",
            AnswerKind::Number => "a number, or none",
            AnswerKind::Server => "a server, or none",
            AnswerKind::Servers => "servers, or none",
            AnswerKind::Choice => "one of the choices",
        }))
    }
}
