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
    /// The end of the run that a host page has opened from a link. Playback stops at this time, unless the reader has acted.
    pub(crate) recording_end: Option<raft::Time>,
    pub(crate) motion: Motion,
    speed: Speed,
    /// The fraction of a virtual microsecond that is carried over to the next frame.
    pub(crate) remainder: u64,
    /// For how long nothing has happened, in wall-clock time.
    pub(crate) quiet_us: u64,
    /// Whether virtual time was still advancing at the end of the latest frame (true), or stood still for the reader (false). `None` if
    /// something else has happened since.
    pub(crate) time_passes: Option<bool>,
    /// Whether playback waits for something else, such as a dialog.
    is_waiting: bool,
    /// The wall-clock time that the reader has had to read the current step. Between steps, the time since the previous step.
    pub(crate) waited_us: u64,
    /// Whether playback is heading for the answer to a question. Starting or stopping playback in any other way clears this flag.
    pub(crate) plays_to_answer: bool,
    /// The moment of the decision that the *Step* button has gone to, while the card that explains the decision is open.
    pub(crate) decision: Option<BranchMoment>,
    /// The remaining wall-clock time during which the *auto* speed must not accelerate.
    pub(crate) patience_us: u64,
    /// The remaining wall-clock time for which playback rests at a split vote.
    pub(crate) tie_us: u64,
}

impl Playback {
    /// Restarts the reading time, because the reader is at another step.
    pub(crate) fn reset_reading_time(&mut self) {
        (self.waited_us, self.plays_to_answer) = (0, false);
    }
}

impl Player {
    /// Whether playback is on. Also true while a statement runs, if playback is set to continue afterwards.
    pub fn is_playing(&self) -> bool {
        self.playback.motion.plays()
    }

    /// Whether playback is advancing, or the cursor is on its way to another moment.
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
