//! Defines `Motion`, the single value that determines how virtual time advances.
//!
//! Playing, pausing, jumping and running a statement are variants of one enum, because they exclude each other.

use experiment::{Redo, StatementRun};
use raft::Time;
use scenario::Statement;
use sim::World;

use crate::Player;
use crate::run::BranchMoment;

/// How virtual time is currently advancing.
#[derive(Default)]
pub(crate) enum Motion {
    /// Playback is paused.
    #[default]
    Paused,
    /// Playback is running.
    Playing,
    /// Playback is paused while the details card of a server or message is open, and resumes when the card closes.
    Held,
    /// The timeline was dragged to this time. The jump to that time starts in the next animation frame.
    Dragged(Time),
    /// A jump to another moment is in progress.
    Jumping(Box<Jump>),
    /// A jump is in progress to a time or scenario line that the host page has requested.
    Seeking,
    /// A statement is running.
    Running(Box<Running>),
    /// The visitor's actions are being replayed without the flaws. The function continues the replay. It is stored as a pointer so that
    /// its code stays out of the main bundle.
    Repeating(Repetition, fn(&mut Player, Repetition)),
}

/// A replay of the visitor's actions without the flaws, and what to do when it has finished.
pub(crate) struct Repetition {
    pub(crate) redo: Redo,
    /// Whether to show a notice that summarizes the result.
    pub(crate) reports: bool,
    /// Whether to play the result back to the visitor, action by action.
    pub(crate) plays: bool,
}

/// A jump to another moment, which may take several frames.
#[derive(Default)]
pub(crate) struct Jump {
    /// The notice to show if the destination doesn't exist.
    pub(crate) not_found: Option<String>,
    /// The time that the timeline was dragged to, if it was.
    pub(crate) dragged_to: Option<Time>,
    /// Whether playback continues afterwards.
    pub(crate) keeps_playing: bool,
    /// The world before the jump, if its changes are to be highlighted.
    pub(crate) before: Option<World>,
    /// Whether to run one more event after the jump, and highlight that event's changes.
    pub(crate) ends_with_step: bool,
    /// Whether the destination is a decision whose card should open on arrival.
    pub(crate) opens_decision: bool,
}

impl Motion {
    /// Whether playback is on. Also true while a statement runs, if playback is set to continue afterwards.
    pub(super) fn plays(&self) -> bool {
        match self {
            Motion::Playing => true,
            Motion::Running(running) => running.next_motion.plays(),
            _ => false,
        }
    }

    /// Whether a jump, a statement or a replay is in progress.
    pub(super) fn is_under_way(&self) -> bool {
        !matches!(self, Motion::Paused | Motion::Playing | Motion::Held)
    }
}

/// A statement that is running.
pub(crate) struct Running {
    pub(super) statement_run: StatementRun,
    pub(super) statement: Statement,
    pub(super) recipient: Recipient,
    /// The branch and moment at which the statement started.
    pub(super) from: BranchMoment,
    pub(super) feed_count: u64,
    pub(super) before: World,
    /// The motion to restore afterwards, if the statement takes no virtual time.
    pub(super) next_motion: Motion,
}

/// Who receives the result of a statement.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Recipient {
    /// The console, where the visitor typed the statement.
    Console,
    /// The current request of the host page.
    HostRequest,
    /// A button of a task. The result is only shown if the statement is refused.
    Button,
}
