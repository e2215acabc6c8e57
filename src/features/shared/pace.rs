//! How virtual time passes on the screen: the browser moves messages and timers by itself until something happens.

use player::{Player, Speed};

/// The clock and the timeline go on at least so often.
const MAX_REST_US: u64 = 125_000;
/// Events that are closer together share a frame, because the gap is too short to see.
const MIN_REST_US: u64 = 25_000;

/// Steady playback: each virtual time belongs to a moment of the page's timeline.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct SteadyPace {
    /// When virtual time 0 was, or would have been, in milliseconds of that timeline.
    zero_ms: f64,
    speed: Speed,
}

impl SteadyPace {
    /// The moment of the page's timeline that belongs to a virtual time.
    pub(crate) fn moment_ms(self, virtual_us: u64) -> f64 {
        self.zero_ms + self.speed.wall_us(virtual_us) as f64 / 1_000.0
    }

    /// Finds out how time passes. The current state belongs to `now_ms` of the page's timeline, unless no frames are drawn.
    pub(crate) fn of(player: &Player, now_ms: Option<f64>, before: Option<SteadyPace>) -> Option<SteadyPace> {
        /// A smaller difference is only rounded. It is invisible, but everything that moves would start again.
        const ROUNDED_MS: f64 = 2.0;
        let speed = player.speed();
        let now_ms = now_ms.filter(|_| player.is_steady() && player.time_passes() == Some(true));
        now_ms.map(|now_ms| {
            let zero_ms = now_ms - speed.wall_us(player.world().now().as_micros()) as f64 / 1_000.0;
            let same = |pace: &SteadyPace| pace.speed == speed && (pace.zero_ms - zero_ms).abs() < ROUNDED_MS;
            before.filter(same).unwrap_or(SteadyPace { zero_ms, speed })
        })
    }

    /// For how long the program can rest, in wall-clock time: until the next event. None if the next frame may be different.
    pub(crate) fn rest_us(player: &Player, pace: Option<SteadyPace>) -> Option<u64> {
        // Until the pace is known, the browser moves nothing.
        let is_known = |passes: &bool| pace.is_some() || !passes;
        let passes = player.time_passes().filter(is_known).filter(|_| player.is_steady())?;
        let next = player.run.next_at().filter(|_| passes);
        let until_next = next.map(|at| player.speed().wall_us(at.since(player.world().now()).as_micros()));
        Some(until_next.map_or(MAX_REST_US, |until| until.clamp(MIN_REST_US, MAX_REST_US)))
    }
}
