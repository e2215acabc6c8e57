//! Converts between times and horizontal positions on the timeline.

use raft::{Duration, Time};

/// The time range of the timeline. It is longer than the run and grows in steps, so that marks stay in
/// place during playback.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Scale {
    pub(super) from: Time,
    pub(super) length: Duration,
    /// The latest periods without events, in order. Each is compressed to [`MAX_CALM_US`] on the timeline, and stored as its start
    /// (relative to `from`) and its length, in microseconds.
    calms: [Option<(u64, u64)>; MAX_CALMS],
}

/// The shortest time range that the timeline covers, in microseconds.
const MIN_US: u64 = 500_000;
/// A period without events is compressed to this length, so that the visitor's actions still get enough room on the timeline.
const MAX_CALM_US: u64 = 1_000_000;
const MAX_CALMS: usize = 8;

impl Scale {
    /// The scale for a run between two times. Long gaps after any of the `events` are compressed.
    pub(super) fn new(from: Time, until: Time, events: &[Time]) -> Scale {
        let mut scale = Scale { from, length: Duration::ZERO, calms: [None; MAX_CALMS] };
        for (index, event) in events.iter().enumerate() {
            let calm_us = events.get(index + 1).unwrap_or(&until).since(*event).as_micros();
            if MAX_CALM_US < calm_us {
                let length_us = if index + 1 == events.len() { with_room(calm_us) } else { calm_us };
                scale.calms.copy_within(1.., 0);
                scale.calms[MAX_CALMS - 1] = Some((event.since(from).as_micros(), length_us));
            }
        }
        Scale { length: Duration::from_micros(with_room(scale.counted_us(until))), ..scale }
    }

    /// The time from the start of the timeline to `at`, in microseconds, after compressing the periods without events.
    fn counted_us(self, at: Time) -> u64 {
        let us = at.since(self.from).as_micros();
        let skipped = |(start, length): (u64, u64)| {
            let inside = us.saturating_sub(start).min(length);
            inside - inside * MAX_CALM_US / length
        };
        us - self.calms.into_iter().flatten().map(skipped).sum::<u64>()
    }

    /// The horizontal position of a time, in percent of the timeline's width.
    pub(super) fn percent(self, at: Time) -> f64 {
        100.0 * self.counted_us(at) as f64 / self.length.as_micros() as f64
    }

    /// The time, rounded down to a sixteenth of the range, so that it rarely changes.
    pub(super) fn round_down(self, at: Time) -> Time {
        let step_us = self.length.as_micros() / 16;
        self.from + Duration::from_micros(at.since(self.from).as_micros() / step_us * step_us)
    }

    /// The time at `fraction` of the timeline's width.
    pub(super) fn time(self, fraction: f64) -> Time {
        let mut us = (fraction.clamp(0.0, 1.0) * self.length.as_micros() as f64) as u64;
        for (start, length) in self.calms.into_iter().flatten() {
            let inside = us.saturating_sub(start).min(MAX_CALM_US);
            us += inside * length / MAX_CALM_US - inside;
        }
        self.from + Duration::from_micros(us)
    }

    /// The duration that this many pixels represent on a timeline of this width.
    pub(super) fn pixels(self, pixels: u64, width: u64) -> Duration {
        Duration::from_micros(self.length.as_micros() * pixels / width.max(1))
    }
}

/// Rounds a length up so that it has some room to spare. The result grows in steps of 25%, so that it rarely changes.
fn with_room(used_us: u64) -> u64 {
    let mut length_us = MIN_US;
    while length_us < used_us + used_us / 32 {
        length_us += length_us / 4;
    }
    length_us
}
