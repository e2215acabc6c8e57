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
    /// Playback is paused while the menu or the card of a server or message is open, and resumes when that closes.
    Held,
    /// The timeline was dragged to this time. The jump to that time starts in the next animation frame.
    Dragged(Time),
    /// A jump to another moment is in progress.
    Jumping(Box<Jump>),
    /// A jump is in progress to a time or scenario line that the host page has requested.
    Seeking,
    /// A statement of the scenario language is running, such as a line that the visitor typed in the console.
    Running(Box<Running>),
    /// The visitor's actions are being replayed with the flaws (deliberate bugs) switched off. The second field is the function that
    /// continues the replay. Calling it through a function pointer keeps its code out of the main bundle.
    Repeating(Repetition, fn(&mut Player, Repetition)),
}

/// A replay of the visitor's actions with the flaws (deliberate bugs) switched off, and what to do when the replay has finished.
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
    /// The state of the world before the jump. It is set only if the page should highlight what the jump has changed.
    pub(crate) before: Option<World>,
    /// Whether to run one more event after the jump, and highlight that event's changes.
    pub(crate) ends_with_step: bool,
    /// Whether to open the card that explains a server's decision when the jump reaches that decision.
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
    /// The `Motion` (such as playing or paused) to restore after the statement, if the statement takes no virtual time.
    pub(super) next_motion: Motion,
}

/// Who receives the result of a statement.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Recipient {
    /// The console, where the visitor typed the statement.
    Console,
    /// The host page, which sent the statement in the request that is being processed.
    HostRequest,
    /// The reader, who pressed one of a task's buttons. The result is shown only if the statement is refused.
    Button,
}
