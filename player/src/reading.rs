//! The open scenario, the position in it, and the answers to its questions.

mod aside;
mod completion;
mod position;
mod questions;
mod task;
mod text;

use std::cell::OnceCell;
use std::rc::Rc;

use experiment::Experiment;
use lessons::Practice;
use raft::ServerSet;
use scenario::focus::Comments;
use scenario::{QuizAnswer, QuizQuestion, Scenario, Sentence};
use sim::{BranchId, Moment};

use crate::branches::BranchComparison;
use crate::explain::caption::Caption;
use crate::progress::ReviewItem;
use crate::replay::{Replay, Rerun};
use crate::undo::Undo;

pub(crate) use completion::Attempt;
pub use completion::QUESTIONS_FIRST;
pub use position::Prompt;
pub use questions::ANSWER_FIRST;
pub(crate) use questions::link_reasons;
pub use task::{TaskLine, TaskState};

/// The open scenario, and the position in it.
#[derive(Default)]
pub struct Reading {
    pub(crate) phase: Phase,
    pub(crate) opened: Option<OpenScenario>,
    /// The selected step, if there are several at this moment.
    pub(crate) chosen: Option<(Moment, usize)>,
    /// The moment whose steps the reader has finished during auto-play.
    pub(crate) finished_at: Option<Moment>,
    /// The answers to the questions.
    pub(crate) answers: Answers,
    /// Whether its last step was reached.
    pub(crate) is_finished: bool,
    /// The lesson, if this run is a detour or a replay of it.
    pub(crate) aside: Option<Box<Aside>>,
    /// The latest replay of free play.
    pub(crate) rerun: Option<Box<Rerun>>,
    /// Whether there is the run of a learner's servers instead of a scenario.
    pub(crate) has_guests: bool,
    /// The entries that the failure of that run is about.
    pub(crate) guests_entries: Vec<(ServerSet, u64)>,
}

/// Where a lesson is.
#[derive(Default)]
pub(crate) enum Phase {
    /// It stops at each step.
    #[default]
    Manual,
    /// It plays from step to step, with time to read each one.
    AutoPlay,

    /// It waits while the visitor tries a question with a cluster of their own.
    Trying(Box<(SuspendedLesson, Quiz)>),
}

/// A scenario as it was opened.
#[derive(Clone, Default)]
pub(crate) struct OpenScenario {
    /// Its name, if it is a lesson.
    pub(crate) name: Option<&'static str>,
    pub(crate) text: Rc<str>,
    /// The `# focus` comments in the text, once a picture has needed them.
    pub(crate) comments: OnceCell<Rc<Comments>>,
    /// The parsed text. It has the solution, which the running scenario lacks.
    pub(crate) whole: Option<Rc<Scenario>>,
    /// The line number of each statement, if the scenario was read from another text.
    pub(crate) numbers: Option<Vec<u32>>,
    /// Whether it is a practice question.
    pub(crate) practice: Option<Practice>,
    /// For a practice question, the session's line `practice KIND LEVEL SEED`, from which it can be written in any language.
    pub(crate) recipe: Option<String>,
    /// Its questions that came back, if it was opened for them.
    pub(crate) reviewed: Vec<ReviewItem>,
    /// The student's attempt at it, if it is homework.
    pub(crate) attempt: Option<Rc<Attempt>>,
    /// The line of each question of a variant, with the answer that gets a point.
    pub(crate) answer_key: Vec<(u32, Option<QuizAnswer>)>,
    /// The line of each question of a variant, with the order of its choices.
    pub(crate) choice_orders: Vec<(u32, Vec<u8>)>,
}

impl OpenScenario {
    /// For a scenario without a text of its own, such as one from a link.
    fn printed(scenario: &Scenario) -> OpenScenario {
        OpenScenario::of_printed_text(scenario.to_string())
    }

    /// For a scenario that was printed, and perhaps given its comments back.
    pub(crate) fn of_printed_text(text: String) -> OpenScenario {
        let whole = Scenario::parse(&text).ok().map(Rc::new);
        let numbers = whole.as_ref().map(|whole| whole.lines.iter().map(|line| line.number).collect());
        OpenScenario { text: text.into(), whole, numbers, ..OpenScenario::default() }
    }
}

impl Reading {
    /// The beginning of a run whose scenario has this text.
    pub(crate) fn with_text(text: Rc<str>) -> Reading {
        let whole = Scenario::parse(&text).ok().map(Rc::new);
        Reading {
            opened: Some(OpenScenario { text, whole, ..OpenScenario::default() }),
            ..Reading::default()
        }
    }

    /// The beginning of a run. Its scenario is printed, because it may have been opened without a text.
    pub(crate) fn of(run: &Experiment) -> Reading {
        let scenario = run.scenario();
        let opened = (!scenario.lines.is_empty()).then(|| OpenScenario::printed(scenario));
        Reading { opened, ..Reading::default() }
    }

    /// Whether auto-play is on.
    pub fn is_auto_playing(&self) -> bool {
        matches!(self.phase, Phase::AutoPlay)
    }

    /// The servers that the reader has chosen so far, if the answer can be several.
    pub fn chosen_servers(&self) -> ServerSet {
        self.answers.chosen
    }

    /// The number that the reader is typing as an answer.
    pub fn typed_answer(&self) -> &str {
        &self.answers.typed
    }

    /// Its `# focus` comments.
    pub fn comments(&self) -> Option<&Comments> {
        let opened = self.opened.as_ref()?;
        Some(opened.comments.get_or_init(|| Rc::new(Comments::parse(&opened.text))))
    }

    /// The text of the open scenario.
    pub fn text(&self) -> Option<&Rc<str>> {
        self.opened.as_ref().map(|opened| &opened.text)
    }

    /// The text of the open scenario, unless it is a lesson.
    pub fn own_text(&self) -> Option<&str> {
        self.opened.as_ref().filter(|opened| opened.name.is_none()).map(|opened| &*opened.text)
    }

    /// What the reader knows at the end of the open scenario; empty if it doesn't say.
    pub fn known(&self) -> String {
        self.opened.as_ref().map_or_else(String::new, |opened| lessons::known(&opened.text))
    }

    /// A one-line description of the open scenario; empty if it has none.
    pub fn about(&self) -> &str {
        self.opened.as_ref().map_or("", |opened| lessons::about(&opened.text))
    }
}

/// The reader's answers in this run.
#[derive(Default)]
pub(crate) struct Answers {
    /// The first answer to each question, by the line that asks it; `None` for *Show answer*.
    pub(crate) given: Vec<(u32, Option<QuizAnswer>)>,
    /// The question that is open again after a detour.
    pub(crate) reopened: Option<u32>,
    /// The answers to such questions, the latest last.
    pub(crate) retried: Vec<(u32, Option<QuizAnswer>)>,
    /// The servers chosen so far, if the answer can be several.
    pub(crate) chosen: ServerSet,
    /// The number that is being typed.
    pub(crate) typed: String,
    /// How many hints the reader has asked for.
    pub(crate) hints: usize,

    /// The answer that is shown, and the decision of Raft behind it.
    pub(crate) shown: Option<((BranchId, u32), Option<Sentence>)>,
}

/// The question at which the reader is.
#[derive(Clone, PartialEq, Debug)]
pub struct Quiz {
    /// The question. It has the right answer only when the reader may see it.
    pub question: QuizQuestion,
    /// How far the reader is with it.
    pub stage: QuizStage,
    /// The reader's answer, if there was one: the first, unless the question came back after a detour.
    pub given: Option<QuizAnswer>,
}

/// How far the reader is with a question.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum QuizStage {
    /// Time waits for an answer.
    Open,
    /// The cluster shows what happens.
    Answered,
    /// The run has decided.
    Decided,
}

impl Answers {
    pub(crate) fn to(&self, line: u32) -> Option<Option<QuizAnswer>> {
        self.given.iter().find(|(asked, _)| *asked == line).map(|(_, answer)| *answer)
    }

    pub(crate) fn latest_to(&self, line: u32) -> Option<Option<QuizAnswer>> {
        let retried = self.retried.iter().rfind(|(asked, _)| *asked == line);
        retried.map(|(_, answer)| *answer).or_else(|| self.to(line))
    }
}

/// A lesson that waits for a detour or a replay.
pub(crate) struct Aside {
    pub(crate) lesson: SuspendedLesson,
    pub(crate) kind: AsideKind,
}

/// Why a lesson waits.
pub(crate) enum AsideKind {
    /// A wrong answer plays on. This is the reply to it.
    Detour(Option<String>),
    /// The reader's moves play again.
    Replay(Option<Box<Replay>>),
}

/// A lesson that waits while another run is shown.
pub(crate) struct SuspendedLesson {
    pub(crate) run: Experiment,
    pub(crate) start: Moment,
    pub(crate) reading: Reading,
    pub(crate) undo: Undo,
    pub(crate) compare: Option<Box<BranchComparison>>,
    pub(crate) caption: Caption,
}
