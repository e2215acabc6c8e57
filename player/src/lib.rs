//! Plays a simulated Raft run. The visitor can watch the run, move through its history, act on the cluster and follow a lesson.
//!
//! A [`Player`] doesn't depend on a browser or on panels, so a page, a dialog and a test can each have their own player. Change the
//! player, call [`Player::settle`], and read its [`PlayerEvent`]s. Wall-clock time only enters through [`Player::frame`], so what
//! happens never depends on the frame rate.
//!
//! ```
//! use player::Player;
//!
//! let mut player = Player::new(sim::Setup::default());
//! player.set_playing(true);
//! while player.world().leader().is_none() {
//!     player.frame(16_667, &mut |_| {});
//!     player.settle();
//! }
//! ```
//!
//! The page has one `Player`. The Embed dialog has a second one, which it uses to search for a moment, and the help has a third, which it
//! uses to draw its symbols. This crate isn't in `crates/`, because its public items may change.
//!
//! # Modules
//!
//! A player holds an [`Experiment`], the playback state, the undo history, the reader's current lesson step, queued statements, and the
//! state that a session saves. Each module adds its own methods to `Player`. No module calls a module above it in this table, and
//! `tests/app/architecture.rs` checks that there are no cycles.
//!
//! | module | content |
//! | --- | --- |
//! | `frame` | the updates after each animation frame and after each change |
//! | `opening`, `session` | opening sessions and logs over several frames; what a session keeps besides the run |
//! | `taps`, `receipts` | what the buttons of free play do; the visitor's requests |
//! | `explain::narrator` | the subject of the headline |
//! | `lesson` | opening a lesson, its steps, answers, practice, reviews, and the runs that wait during *Try it* and *Show me* |
//! | `seek`, `begin` | going to a time or line that a host page names; beginning another run |
//! | `act`, `branches`, `selection`, `explain::spotlight` | acting on the world; other branches; what is selected, and explained |
//! | `reading` | where the reader is in the open scenario, and what was answered |
//! | `named` | what the current step mentions, and the annotations that illustrate it |
//! | `playback` | playing, jumping, and statements that take time |
//! | `replay` | the visitor's actions in a replay, and the first decision that the added Raft rule changes |
//! | `editions`, `known` | line numbers and stored runs after a lesson's text has changed; what a lesson's reader can know |
//! | `traffic` | which messages are routine, and which will arrive |
//! | `names` | clients and values by the names that a scenario gives them |
//! | `host_requests`, `undo`, `explain::caption`, `notices`, `origin`, `progress`, `request`, `run` | state that the other modules change |
//! | [`account`], the rest of `explain` | values that are read from a run, and need no player |
//!
//! # Invariants
//!
//! - [`Player::settle`] is called after each change, so that no module has to know which other state depends on its own.
//! - Anything that a view can't detect from the state afterwards is reported as a [`PlayerEvent`], so that the player never has to
//!   call into the page.
//! - An animation frame only determines how far virtual time may advance, within limits. So a slow computer shows the same history as
//!   a fast one.

pub mod account;
mod act;
mod begin;
mod branches;
mod changed;
mod commits;
mod coursework;
mod editions;
mod event;
mod explain;
mod frame;
mod host_requests;
mod known;
mod lesson;
mod linked;
mod log_sources;
mod named;
pub mod names;
mod notices;
mod opening;
mod origin;
mod playback;
mod progress;
mod reading;
mod receipts;
mod refusal;
mod replay;
mod request;
mod run;
mod scene;
mod seek;
mod selection;
pub mod servers;
mod session;
mod taps;
pub mod text;
pub mod traffic;
mod undo;

use experiment::Experiment;
use sim::{Moment, Setup};

pub use branches::{BranchComparison, NO_FLAW};
pub use changed::Changed;
pub use commits::Commits;
pub use coursework::link_homework;
pub use event::{Dropped, PlayerEvent, SessionSource, StatementResult};
pub use explain::caption::{Caption, Verbosity};
pub use explain::situation::{
    Remark, Situation, candidates_in_words, cuts_in_words, leaders_in_words, roles, roles_and_links,
};
pub use explain::spotlight::{
    Cause, Collector, Highlight, Spotlight, Story, broken, broken_later, moment_of,
};
pub use explain::{belief, decision, harm, knowledge, marks, sight, variables};
pub use frame::OwnWrites;
pub use host_requests::{HostRequest, StatementError, read_statement};
pub use lesson::{Rehearsal, parse_lesson_or_text};
pub use log_sources::LogSources;
pub use named::pointers::Pointer;
pub use named::step::link_steps;
pub use named::{Callout, Named, Target, argument};
pub use notices::{Notice, Notices};
pub use opening::{FileChunk, IncomingLog, OpenLog, WrongDecision, broken_guarantee, mistakes, taken_over};
pub use origin::Origin;
pub use playback::Speed;
pub use progress::{LearningProgress, ReviewItem, Reviews, TestRecord};
pub use reading::{ANSWER_FIRST, Prompt, QUESTIONS_FIRST, Quiz, QuizStage, Reading, TaskLine, TaskState};
pub use receipts::is_visitors;
pub use refusal::{LOCKED, Unavailable};
pub use replay::TurningPoint;
pub use request::NextRequest;
pub use run::{fresh, is_by_page};
pub use scene::{Audience, Scene};
pub use seek::{Pin, Place, StartPosition};
pub use selection::{Inspection, LogCell, Opened, Selected};
pub use session::{
    AS_LESSON, MAX_NOTE_LENGTH, comments_for_view, moment_at_start_of, moment_in_line, printed_with,
};
pub use taps::Tap;

/// Links in two optional functions. The first finds the reason for a quiz answer. The second finds the first server decision that differs
/// between a run and its replay. Only a program that is built with the `split` feature has to call `link_reasons`.
pub fn link_reasons() {
    reading::link_reasons();
    replay::link();
}

/// A simulated run, together with its playback state and everything that the visitor does with the run.
pub struct Player {
    /// The cluster and its history.
    pub run: Experiment,
    runs: u64,
    /// The moment at which the run starts for the visitor. The visitor can't go back further than this moment.
    start: Moment,
    origin: Origin,
    changed: Changed,
    /// The top-level view that the page shows.
    pub scene: Scene,
    /// Which elements of a lesson the page shows, and whether it is presented to a class.
    pub shows: LessonParts,
    /// What the visitor has selected or asked about.
    pub inspection: Inspection,
    /// The visitor's next request.
    pub request: NextRequest,
    /// The notices for the visitor.
    pub notices: Notices,
    /// What has just happened, in words.
    pub caption: Caption,
    reading: Reading,
    /// What the visitor has learned.
    pub progress: LearningProgress,
    /// The cluster setup for free play (the playground without a lesson). The visitor returns to this setup after a lesson.
    free_setup: Option<Setup>,
    branches: Option<Box<BranchComparison>>,
    lesson: lesson::Learner,
    opening: opening::LoadState,
    host_requests: host_requests::HostRequests,
    seek: Option<seek::Seek>,
    playback: playback::Playback,
    undo: undo::Undo,
    events: Vec<PlayerEvent>,
}

/// Which elements of a lesson the page shows, and whether the lesson is presented to a class.
#[derive(Clone, Copy)]
pub struct LessonParts {
    /// Whether the lesson's steps are shown. If they aren't, the lesson asks no questions.
    pub steps: bool,
    /// Whether the host page has chosen which panels to show. If so, a lesson opens with the tools visible, and starts at its description
    /// instead of its first step.
    pub host_panels: bool,
    /// Whether free play is shown without its actions, because the host page has set `panels="moment"`.
    pub moment: bool,
    /// Whether the page shows which flaws (deliberate bugs) the servers have. They are hidden from a visitor who wants to find them.
    pub flaws: bool,
    /// Whether a lecturer presents the lesson to a class.
    pub to_class: bool,
}

impl Player {
    /// Creates a player with a new cluster, paused shortly before the first event.
    pub fn new(setup: Setup) -> Player {
        let mut run = fresh(setup);
        account::Account::attach_to(&mut run);
        Player {
            start: run.moment(),
            run,
            runs: 0,
            shows: LessonParts {
                steps: true,
                host_panels: false,
                moment: false,
                flaws: true,
                to_class: false,
            },
            inspection: Default::default(),
            branches: None,
            seek: None,
            events: Vec::new(),
            changed: Default::default(),
            origin: Default::default(),
            scene: Default::default(),
            request: Default::default(),
            notices: Default::default(),
            caption: Default::default(),
            reading: Default::default(),
            progress: Default::default(),
            free_setup: None,
            lesson: Default::default(),
            opening: Default::default(),
            host_requests: Default::default(),
            playback: Default::default(),
            undo: Default::default(),
        }
    }

    /// How many runs this player has shown before the current run.
    pub fn runs(&self) -> u64 {
        self.runs
    }

    /// The tool that created the run, such as the cluster planner, if any.
    pub fn origin(&self) -> &Origin {
        &self.origin
    }

    /// Records which tool created the run. The value is reset when the next run begins.
    pub fn set_origin(&mut self, origin: Origin) {
        self.origin = origin;
    }

    /// What the latest step has changed, so that the page can highlight it.
    pub fn changed(&self) -> &Changed {
        &self.changed
    }

    /// The server or message that the visitor has selected.
    pub fn selection(&self) -> Option<Selected> {
        self.inspection.selection
    }

    /// The names that the open scenario gives to clients and values.
    pub fn names(&self) -> names::Names<'_> {
        names::Names(self.run.scenario())
    }

    /// The open scenario, and the reader's position in it.
    pub fn reading(&self) -> &Reading {
        &self.reading
    }
}
