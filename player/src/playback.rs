//! How time moves: playback, jumps, and statements that take time.

mod decisions;
mod motion;
mod moves;
mod speed;
mod statement;

use crate::Player;
use crate::run::BranchMoment;

pub(crate) use motion::{Jump, Motion, Recipient, Repetition};
pub use speed::Speed;

/// The playback speed, and how virtual time is currently advancing.
#[derive(Default)]
pub(crate) struct Playback {
    /// The time at which the recording ends, if a host page has opened a recorded run from a link. Playback stops at this time, unless the
    /// reader has acted.
    pub(crate) recording_end: Option<raft::Time>,
    pub(crate) motion: Motion,
    speed: Speed,
    /// The fraction of a virtual microsecond that is carried over to the next frame.
    pub(crate) remainder: u64,
    /// For how long nothing has happened, in wall-clock time.
    pub(crate) quiet_us: u64,
    /// Whether virtual time was advancing at the end of the latest animation frame. `Some(false)` means that playback was waiting for the
    /// reader. `None` means that the frame didn't run playback, or that playback has since been started, paused or interrupted by a jump.
    pub(crate) time_passes: Option<bool>,
    /// Whether playback is suspended without being paused, for example while a dialog is open.
    is_waiting: bool,
    /// The wall-clock time that the reader has had to read the current step. Between steps, the time since the previous step.
    pub(crate) waited_us: u64,
    /// Whether the reader has just answered a question, and playback is running on to the step that reveals the right answer. The flag is
    /// cleared when playback reaches a step, or is paused or started again.
    pub(crate) plays_to_answer: bool,
    /// The *Step* button can stop at a server's decision, and the server's card then explains that decision. While the card does so, this
    /// is the moment of the decision.
    pub(crate) decision: Option<BranchMoment>,
    /// The remaining wall-clock time during which the *auto* speed must not accelerate.
    pub(crate) patience_us: u64,
    /// Playback pauses briefly at a split vote. This is the wall-clock time that remains of that pause.
    pub(crate) tie_us: u64,
}

impl Playback {
    /// Restarts the count of how long the reader has had to read the current step. Call this when the reader gets to another step.
    pub(crate) fn reset_reading_time(&mut self) {
        (self.waited_us, self.plays_to_answer) = (0, false);
    }
}

impl Player {
    /// Whether playback is on. Also true while a statement runs, if playback is set to continue afterwards.
    pub fn is_playing(&self) -> bool {
        self.playback.motion.plays()
    }

    /// Whether playback is advancing, or a jump to another moment is in progress.
    pub fn is_moving(&self) -> bool {
        self.is_under_way() || self.is_playing() && !self.playback.is_waiting
    }

    /// Suspends or resumes playback, for example for a dialog. Unlike pausing, this doesn't change `is_playing`.
    pub fn set_waiting(&mut self, is_waiting: bool) {
        self.playback.is_waiting = is_waiting;
    }

    /// The playback speed.
    pub fn speed(&self) -> Speed {
        self.playback.speed
    }

    /// Sets the playback speed.
    pub fn set_speed(&mut self, speed: Speed) {
        (self.playback.speed, self.playback.remainder) = (speed, 0);
    }
}
