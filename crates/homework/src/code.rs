//! Completion codes.

use std::fmt::{self, Display, Formatter};
use std::str::FromStr;

use experiment::Experiment;
use lessons::Lesson;
use raft::Time;
use scenario::{Instruction, QuizAnswer, QuizLine, Statement};
use sim::Moment;

use crate::hash::short_hash;
use crate::saved::SHOWN;
use crate::{Number, SavedAnswers, Task, Variant, digest, own_name};

/// A completion code.
///
/// What a student has done in a lesson, as a line of letters, digits, `-`, `_` and `.`, which forms and spreadsheets don't
/// change:
///
/// ```text
/// raft1.basics-8-your-turn.4711.5f0c9b21.3.820-1404250-crash_S2.901-1612000-crash_S5.0e6b8d13
/// ```
///
/// These are the format, the lesson, the student's number, the digest of the variant, the first answers, the actions with
/// their events and microseconds, and a checksum.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Code {
    /// The name of the lesson, the [`own_name`](crate::own_name) of an own scenario, or `catch` for a text that catches
    /// flaws.
    pub lesson: String,
    /// The student's number.
    pub number: Number,
    /// The digest of the variant.
    pub(crate) digest: u32,
    /// The first answer to each question; `None` for *Show answer*.
    pub(crate) answers: Vec<Option<String>>,
    /// The actions in a lesson with a task.
    pub(crate) actions: Vec<(Moment, String)>,
}

/// The error for an invalid code.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Problem {
    /// The text isn't a completion code.
    NotACode,
    /// Its checksum is wrong.
    Damaged,
    /// It has another format, or its lesson had other actions or questions.
    OtherVersion,
    /// There is no lesson with this name.
    UnknownLesson(String),
    /// It belongs to the own scenario with this name, and its text is missing.
    NoText(String),
    /// Its checksum is right, but the page doesn't make such codes.
    Forged,
    /// It contains JavaScript, which hasn't been run; see [`Class::to_run`](crate::Class::to_run).
    NotRun,
    /// Its JavaScript doesn't pass the check of its task.
    Fails,
}

const FORMAT: &str = "raft1";
/// Stands for the lesson in the code for a text that catches flaws.
pub(crate) const CATCH: &str = "catch";
/// Follows the answers if the student hasn't reached the end of the lesson.
pub(crate) const UNFINISHED: &str = "unfinished";

impl Code {
    /// The code for a finished lesson. None if it isn't finished.
    #[must_use]
    pub fn of(
        lesson: &Lesson,
        number: &Number,
        variant: &str,
        experiment: &Experiment,
        answer: impl Fn(u32) -> Option<QuizAnswer>,
    ) -> Option<Code> {
        Code::of_named(lesson.name, number, variant, experiment, answer)
    }

    /// The code for any finished scenario. `name` is the name of a lesson, or the [`own_name`](crate::own_name) of a text.
    /// `variant` is the text of the student's [`Variant`].
    #[must_use]
    pub fn of_named(
        name: &str,
        number: &Number,
        variant: &str,
        experiment: &Experiment,
        answer: impl Fn(u32) -> Option<QuizAnswer>,
    ) -> Option<Code> {
        let director = experiment.director();
        let lines = director.scenario().lines.iter();
        // If the reader has broken the lesson, it may have ended before it set its goals.
        let goals = lines.clone().filter(|line| matches!(line.statement, Statement::Goal(_))).count();
        if !director.has_ended() || director.goals().iter().filter(|goal| goal.reached).count() < goals {
            return None;
        }
        let questions = lines.filter(|line| matches!(line.statement, Statement::Quiz(QuizLine::Ask(_))));
        let mut actions = experiment.history().actions(experiment.branch().id()).ok()?;
        // The director repeats its own.
        actions.retain(|timed| !timed.was_wanted && timed.moment < experiment.moment());
        if Task::of(experiment) != Some(Task::Solved) {
            actions.clear();
        }
        let actions =
            actions.iter().map(|timed| (timed.moment, Instruction::from(&timed.action).to_string()));
        Some(Code {
            lesson: name.to_owned(),
            number: number.clone(),
            digest: digest::of_variant(name, variant),
            answers: questions.map(|line| Some(answer(line.number)?.to_string())).collect(),
            actions: actions.collect(),
        })
    }

    /// The code for a lesson that isn't finished. `lesson` is its name or its text, and `saved` is the text of the [`SavedAnswers`].
    #[must_use]
    pub fn of_saved(lesson: &str, number: &Number, saved: &str) -> Code {
        let (name, text, saved) = match Lesson::named(lesson).or_else(|| Lesson::with_text(lesson)) {
            Some(lesson) => (lesson.name.to_owned(), lesson.text(), SavedAnswers::read(saved)),
            None => (own_name(lesson), lesson, SavedAnswers::of_own(saved)),
        };
        let variant = Variant::with_naming(text, &name, number, saved.naming);
        let mut given = saved.fields.iter();
        let answers =
            variant.questions.iter().map(|question| Some(question.read(given.next()?)?.to_string()));
        Code {
            digest: digest::of_variant(&name, &variant.text),
            lesson: name,
            number: number.clone(),
            answers: answers.chain([Some(UNFINISHED.to_owned())]).collect(),
            actions: Vec::new(),
        }
    }

    /// The code of a student who had seen the solution. Their actions earn no point, so the code leaves them out.
    #[must_use]
    pub fn with_solution_shown(self) -> Code {
        Code { actions: Vec::new(), ..self }
    }

    /// Whether this code can be the end of the saved work: it has the same first answers, and no solution of its own if the student had
    /// already seen ours.
    #[must_use]
    pub fn continues(&self, saved: &SavedAnswers) -> bool {
        let keeps_solution = self.actions.is_empty() || !saved.has_seen_solution;
        keeps_solution
            && saved.agree_with(self.answers.iter().map(|answer| answer.as_deref().unwrap_or(SHOWN)))
    }

    /// What a copy has in common with this code: the actions, the text, or else everything.
    pub(crate) fn content(&self) -> String {
        match (&self.actions[..], self.has_text()) {
            ([], true) => format!("{} {:?}", self.lesson, self.answers),
            ([], false) => self.to_string(),
            (actions, _) => format!("{actions:?}"),
        }
    }

    /// Whether it has a long text of the student. Right answers to an exercise are often the same few lines.
    fn has_text(&self) -> bool {
        self.lesson == CATCH || self.task() == Some("all")
    }
}

impl Display for Code {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let Code { lesson, number, digest, answers, actions } = self;
        let mut code = format!("{FORMAT}.{lesson}.{number}.{digest:08x}");
        for answer in answers {
            code += &format!(".{}", escaped(answer.as_deref().unwrap_or(SHOWN)));
        }
        for (Moment { events, at }, action) in actions {
            code += &format!(".{events}-{}-{}", at.as_micros(), escaped(action));
        }
        f.write_str(&with_checksum(code))
    }
}

impl FromStr for Code {
    type Err = Problem;

    fn from_str(text: &str) -> Result<Code, Problem> {
        // An e-mail may break long lines.
        let text: String = text.split_whitespace().collect();
        let format = text.split('.').next().unwrap_or_default();
        if format.strip_prefix("raft").is_none_or(|number| number.parse::<u32>().is_err()) {
            return Err(Problem::NotACode);
        }
        let (code, _) = text.rsplit_once('.').ok_or(Problem::Damaged)?;
        if text != with_checksum(code.to_owned()) {
            return Err(Problem::Damaged);
        }
        if format != FORMAT {
            return Err(Problem::OtherVersion);
        }
        read(code).ok_or(Problem::Forged)
    }
}

/// Adds the checksum.
pub(crate) fn with_checksum(code: String) -> String {
    let sum = short_hash(&code);
    format!("{code}.{sum:08x}")
}

fn read(code: &str) -> Option<Code> {
    let mut parts = code.split('.').skip(1);
    let lesson = parts.next()?.to_owned();
    let number = Number::read(parts.next()?)?;
    let digest = u32::from_str_radix(parts.next()?, 16).ok()?;
    let (mut answers, mut actions) = (Vec::new(), Vec::new());
    for part in parts {
        match action(part) {
            Some(action) => actions.push(action),
            None => answers.push((part != SHOWN).then_some(unescaped(part)?)),
        }
    }
    Some(Code { lesson, number, digest, answers, actions })
}

fn action(part: &str) -> Option<(Moment, String)> {
    let mut parts = part.splitn(3, '-');
    let mut number = || parts.next()?.parse().ok();
    let (events, at) = (number()?, Time::from_micros(number()?));
    Some((Moment { events, at }, unescaped(parts.next()?)?))
}

/// Writes a space as `_`, and everything else but letters and digits as `-` with two hexadecimal digits.
fn escaped(text: &str) -> String {
    let escaped = |byte: u8| match byte {
        b' ' => "_".to_owned(),
        byte if byte.is_ascii_alphanumeric() => char::from(byte).to_string(),
        byte => format!("-{byte:02x}"),
    };
    text.bytes().map(escaped).collect()
}

fn unescaped(text: &str) -> Option<String> {
    let (mut bytes, mut rest) = (Vec::new(), text);
    while let Some(c) = rest.chars().next() {
        rest = &rest[c.len_utf8()..];
        bytes.push(match c {
            '_' => b' ',
            '-' => {
                let (digits, after) = rest.split_at_checked(2)?;
                rest = after;
                u8::from_str_radix(digits, 16).ok()?
            }
            c => u8::try_from(c).ok()?,
        });
    }
    String::from_utf8(bytes).ok()
}

impl Display for Problem {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Problem::NotACode => f.write_str("not a completion code"),
            Problem::Damaged => f.write_str("damaged: a part is missing or was changed"),
            Problem::OtherVersion => f.write_str("made with another version of the lesson"),
            Problem::UnknownLesson(name) => write!(f, "there is no lesson “{name}”"),
            Problem::NoText(name) => {
                write!(f, "add the file (.raft) of your scenario {name}, as the students opened it")
            }
            Problem::Forged => f.write_str("forged: the page doesn't make such a code"),
            Problem::NotRun => {
                f.write_str("not run: there is no sandbox for JavaScript here. Use check.html")
            }
            Problem::Fails => f.write_str("its JavaScript fails when it is run again"),
        }
    }
}

impl std::error::Error for Problem {}
