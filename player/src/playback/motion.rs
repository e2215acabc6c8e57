//! How time moves: the one value that decides it.
//!
//! Playing, pausing, jumping and running a statement are variants of one enum, because they exclude each other.

use experiment::{Redo, StatementRun};
use raft::Time;
use scenario::Statement;
use sim::World;

use crate::Player;
use crate::run::BranchMoment;

/// How time moves.
#[derive(Default)]
pub(crate) enum Motion {
    /// It stands still.
    #[default]
    Paused,
    /// It passes.
    Playing,
    /// It stands still while a card is open, and passes again when that closes.
    Held,
    /// The timeline was dragged to this time. The cursor goes there with the next frame.
    Dragged(Time),
    /// The cursor is on its way to another moment.
    Jumping(Box<Jump>),
    /// It is on its way to a place that the host page has named.
    Seeking,
    /// A statement runs.
    Running(Box<Running>),
    /// The visitor's actions are repeated without the flaws. It brings the code that continues it, so that the main bundle has none.
    Repeating(Repetition, fn(&mut Player, Repetition)),
}

/// A repetition without the flaws, and what follows it.
pub(crate) struct Repetition {
    pub(crate) redo: Redo,
    /// Whether a notice sums it up.
    pub(crate) reports: bool,
    /// Whether the visitor then watches it, move by move.
    pub(crate) plays: bool,
}

/// A jump to another moment, which may take several frames.
#[derive(Default)]
pub(crate) struct Jump {
    /// The notice if there is no such moment.
    pub(crate) not_found: Option<String>,
    /// The time that the timeline was dragged to, if it was.
    pub(crate) dragged_to: Option<Time>,
    /// Whether playback continues afterwards.
    pub(crate) keeps_playing: bool,
    /// The world before the jump, if its changes are to be highlighted.
    pub(crate) before: Option<World>,
    /// Whether it ends with the next event, whose changes are highlighted.
    pub(crate) ends_with_step: bool,
    /// Whether it goes to a decision, whose card then opens.
    pub(crate) opens_decision: bool,
}

impl Motion {
    /// Whether time passes, if only after the statement that runs.
    pub(super) fn plays(&self) -> bool {
        match self {
            Motion::Playing => true,
            Motion::Running(running) => running.next_motion.plays(),
            _ => false,
        }
    }

    /// Whether the cursor is on its way to another moment.
    pub(super) fn is_under_way(&self) -> bool {
        !matches!(self, Motion::Paused | Motion::Playing | Motion::Held)
    }
}

/// A statement that is running.
pub(crate) struct Running {
    pub(super) statement_run: StatementRun,
    pub(super) statement: Statement,
    pub(super) recipient: Recipient,
    /// Where it started, and the number of events in the feed at that time.
    pub(super) from: BranchMoment,
    pub(super) feed_count: u64,
    pub(super) before: World,
    /// How time moves afterwards, if the statement takes no time.
    pub(super) next_motion: Motion,
}

/// Who receives the result.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Recipient {
    /// The console.
    Console,
    /// The current request of the host page.
    HostRequest,
    /// A button of a task, which only has something to say if it is refused.
    Button,
}
