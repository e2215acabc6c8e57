//! Replays a completion code.

use experiment::Experiment;
use lessons::Lesson;
use raft::Flaw;
use scenario::{Instruction, QuizAnswer, QuizQuestion, Scenario, Statement};
use sim::{Moment, ServerAction};

use crate::caught::replay;
use crate::code::{CATCH, UNFINISHED};
use crate::own::{OWN, is_own, normalized};
use crate::task::{Task, has_goal, is_replayable};
use crate::{Code, Past, Problem, Variant, digest, own_name};

/// How many events a goal may need after the last action.
const MAX_EVENTS: u64 = 200_000;

/// The result of checking a completion code.
#[derive(Clone, Debug)]
pub struct Checked {
    /// The lesson; [`Lesson::OWN`] for an own scenario, and for a text that catches flaws.
    pub lesson: &'static Lesson,
    /// The text that the lesson had when the code was made, perhaps in other words.
    pub text: String,
    /// The first answer to each question.
    pub replies: Vec<Reply>,
    /// Whether the actions solve the lesson's task, if it has one.
    pub is_solved: bool,
    /// The flaws that the student's own text catches. None if that wasn't the task.
    pub caught: Option<Vec<Flaw>>,
    /// The lesson's task, if it has one.
    pub task: Option<Task>,
    /// Whether the student has reached the end of the lesson.
    pub is_finished: bool,
}

/// The first answer to a question.
#[derive(Clone, Debug)]
pub struct Reply {
    /// The question, with the right answer.
    pub question: QuizQuestion,
    /// The student's answer; `None` for *Show answer*.
    pub given: Option<QuizAnswer>,
}

impl Reply {
    /// Whether it is right.
    #[must_use]
    pub fn is_right(&self) -> bool {
        self.given.is_some() && self.given == self.question.answer
    }
}

impl Checked {
    /// How many questions or flaws there were.
    #[must_use]
    pub fn questions(&self) -> usize {
        if self.caught.is_some() { Flaw::ALL.len() } else { self.replies.len() }
    }

    /// How many first answers were right, or how many flaws were caught.
    #[must_use]
    pub fn right(&self) -> usize {
        let right = || self.replies.iter().filter(|reply| reply.is_right()).count();
        self.caught.as_ref().map_or_else(right, Vec::len)
    }

    /// One point for each right first answer or caught flaw, and one for a solved task.
    #[must_use]
    pub fn points(&self) -> usize {
        self.right() + usize::from(self.task == Some(Task::Solved))
    }

    /// The maximum number of points.
    #[must_use]
    pub fn most_points(&self) -> usize {
        self.questions() + usize::from(self.task.is_some())
    }
}

/// Replays a code, and says how well its student did.
///
/// # Errors
///
/// If it wasn't made by this version of the lesson.
pub fn check(code: &Code) -> Result<Checked, Problem> {
    check_with(code, Past::default())
}

/// Replays a code of a lecturer's own scenario with this text.
///
/// # Errors
///
/// If it wasn't made by this text.
pub fn check_own(code: &Code, text: &str) -> Result<Checked, Problem> {
    check_with(code, Past::new(&format!("=== {OWN}\n{text}")))
}

/// Replays a code like [`check()`], and also accepts codes of the earlier lessons and own scenarios in `past`.
///
/// # Errors
///
/// If no known version of the lesson has made it.
pub fn check_with(code: &Code, past: Past<'_>) -> Result<Checked, Problem> {
    let name = &code.lesson;
    if code.task().is_some() {
        return Err(if code.written().is_some() { Problem::NotRun } else { Problem::Forged });
    }
    if name == CATCH {
        let (text, caught) = replay(code)?;
        let is_solved = !caught.is_empty();
        return Ok(Checked {
            lesson: &Lesson::OWN,
            text,
            replies: Vec::new(),
            is_solved,
            caught: Some(caught),
            task: None,
            is_finished: true,
        });
    }
    let (lesson, texts): (_, Vec<&str>) = if is_own(name) {
        (&Lesson::OWN, past.texts(OWN).filter(|text| own_name(text) == *name).collect())
    } else {
        let lesson = Lesson::named(name).ok_or_else(|| Problem::UnknownLesson(name.clone()))?;
        (lesson, [lesson.text()].into_iter().chain(past.texts(name)).collect())
    };
    if texts.is_empty() {
        return Err(Problem::NoText(name.clone()));
    }
    let mut versions = texts
        .into_iter()
        .flat_map(|text| Variant::accepted(text, name, &code.number).map(move |variant| (text, variant)));
    let has_made_code = |(text, variant): &(&str, Variant)| {
        // Only today's lesson goes by its first wording, which is dropped when the lesson changes.
        let is_todays = *text == lesson.text();
        digest::fits(code.digest, &variant.text)
            || (is_todays && digest::fits_first_wording(code.digest, name, &code.number, &variant.text))
    };
    let (text, variant) = versions.find(has_made_code).ok_or(Problem::OtherVersion)?;
    let is_finished = code.answers.last().is_none_or(|last| last.as_deref() != Some(UNFINISHED));
    if variant.questions.len() + usize::from(!is_finished) != code.answers.len() {
        return Err(Problem::Forged);
    }
    let replies = variant.questions.into_iter().zip(&code.answers).map(|(question, given)| {
        let given = given.as_ref().map(|given| question.read(given).ok_or(Problem::Forged));
        Ok(Reply { given: given.transpose()?, question })
    });
    let replies = replies.collect::<Result<_, _>>()?;
    let scenario = Scenario::parse(&variant.text).map_err(|_| Problem::OtherVersion)?;
    // Its lines are those of the variant.
    let text = if is_own(name) { normalized(text) } else { text.to_owned() };
    let task = match (has_goal(&scenario), code.actions.is_empty()) {
        (false, true) => None,
        (false, false) => return Err(Problem::Forged),
        _ if !is_finished => Some(Task::Open),
        _ if solves(scenario.clone(), code)? => Some(Task::Solved),
        _ if meets_safeguards(&scenario, code) && solves(unguarded(scenario.clone()), code)? => {
            Some(Task::Solved)
        }
        (true, true) => Some(Task::Shown),
        (true, false) => Some(Task::Open),
    };
    let is_solved = task.is_none_or(|task| task == Task::Solved);
    Ok(Checked { lesson, text, replies, is_solved, caught: None, task, is_finished })
}

/// Whether the scenario or the student starts a new cluster or makes a witness. Safeguards concern nothing else.
fn meets_safeguards(scenario: &Scenario, code: &Code) -> bool {
    let actions = code.actions.iter().filter_map(|(_, action)| Statement::parse(action).ok()?);
    scenario.lines.iter().map(|line| line.statement.clone()).chain(actions).any(|statement| {
        let (Statement::Do(instruction)
        | Statement::Try(instruction)
        | Statement::ExpectRefused(instruction)) = statement
        else {
            return false;
        };
        matches!(
            instruction,
            Instruction::Servers(
                ServerAction::ForceNewCluster | ServerAction::Restore | ServerAction::MakeWitness,
                _
            )
        )
    })
}

/// The scenario as it ran before there were safeguards, when older codes were made.
fn unguarded(mut scenario: Scenario) -> Scenario {
    (scenario.setup.safeguards, scenario.setup.force_truncates) = (false, false);
    scenario
}

/// Whether the actions reach all goals of the scenario.
fn solves(mut scenario: Scenario, code: &Code) -> Result<bool, Problem> {
    scenario.lines.truncate(scenario.solution());
    let mut experiment = Experiment::new(scenario).map_err(|_| Problem::OtherVersion)?;
    for (moment, action) in &code.actions {
        if !is_replayable(*moment) {
            return Ok(false);
        }
        play_to(&mut experiment, *moment);
        let Ok(Some(Statement::Do(instruction))) = Statement::parse(action) else {
            return Err(Problem::Forged);
        };
        let actions = instruction.actions(experiment.world()).unwrap_or_default();
        if experiment.moment() != *moment || actions.into_iter().any(|action| experiment.act(action).is_err())
        {
            return Ok(false);
        }
    }
    let is_done = |experiment: &Experiment| {
        let director = experiment.director();
        director.has_ended() && director.goals().iter().all(|goal| goal.reached)
    };
    let last = experiment.moment().events + MAX_EVENTS;
    while !is_done(&experiment) && experiment.moment().events < last && experiment.step() {}
    Ok(is_done(&experiment))
}

fn play_to(experiment: &mut Experiment, moment: Moment) {
    while experiment.moment().events < moment.events && experiment.step() {}
    // A rest ends with each `wait` of the scenario, and several can lie between two events.
    let mut rested = None;
    while rested != Some(experiment.moment()) {
        rested = Some(experiment.moment());
        experiment.rest_until(moment.at);
    }
}

#[cfg(test)]
mod tests;
