//! Positions on the timeline.

use raft::{Duration, Time};

/// The time range of the timeline. It is longer than the run and grows in steps, so that marks stay in
/// place during playback.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Scale {
    pub(super) from: Time,
    pub(super) length: Duration,
}

/// The shortest range.
const MIN_US: u64 = 500_000;

impl Scale {
    /// The range for a run between two times.
    pub(super) fn new(from: Time, until: Time) -> Scale {
        let used_us = until.since(from).as_micros();
        let mut length_us = MIN_US;
        while length_us < used_us + used_us / 32 {
            length_us += length_us / 4;
        }
        Scale { from, length: Duration::from_micros(length_us) }
    }

    /// The position of a time, in percent.
    pub(super) fn percent(self, at: Time) -> f64 {
        100.0 * at.since(self.from).as_micros() as f64 / self.length.as_micros() as f64
    }

    /// The time, rounded down to a sixteenth of the range, so that it rarely changes.
    pub(super) fn round_down(self, at: Time) -> Time {
        let step_us = self.length.as_micros() / 16;
        self.from + Duration::from_micros(at.since(self.from).as_micros() / step_us * step_us)
    }

    /// The time at a position.
    pub(super) fn time(self, fraction: f64) -> Time {
        let us = fraction.clamp(0.0, 1.0) * self.length.as_micros() as f64;
        self.from + Duration::from_micros(us as u64)
    }

    /// The duration of some pixels on a timeline of this width.
    pub(super) fn pixels(self, pixels: u64, width: u64) -> Duration {
        Duration::from_micros(self.length.as_micros() * pixels / width.max(1))
    }
}
