//! How virtual time maps to wall-clock time during steady playback.
//!
//! While single messages are visible, the browser animates them and the timers by itself (`ui::moving`), and the program
//! sleeps until the next event. So work is done for each event, not for each frame. A click or a key first brings the page
//! to the time on the screen.

use player::{Player, Speed};

/// The longest sleep, so that the clock and the timeline keep moving. The player takes a much longer frame for a stall.
const MAX_REST_US: u64 = 200_000;
/// Events that are closer together in virtual time share a frame. A message's words wait at both ends of its way for longer
/// than this, so the gap can't be seen.
const SHARED_US: u64 = 3_500;
/// The shortest sleep.
const MIN_REST_US: u64 = 25_000;

/// Steady playback: a linear map from virtual time to the document timeline, the clock of the browser's animations.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct SteadyPace {
    /// When virtual time 0 was, or would have been, in milliseconds of the document timeline.
    zero_ms: f64,
    speed: Speed,
}

impl SteadyPace {
    /// Converts a virtual time to a time on the document timeline.
    pub(crate) fn moment_ms(self, virtual_us: u64) -> f64 {
        self.zero_ms + self.speed.wall_us(virtual_us) as f64 / 1_000.0
    }

    /// The pace, if playback is steady. `now_ms` is the document time of the current state; `None` without frames.
    pub(crate) fn of(
        player: &Player,
        now_ms: Option<f64>,
        previous: Option<SteadyPace>,
    ) -> Option<SteadyPace> {
        /// A smaller difference is a rounding error. It is invisible, but would restart all animations.
        const TOLERANCE_MS: f64 = 2.0;
        let speed = player.current_speed();
        let now_ms = now_ms.filter(|_| player.is_steady() && player.time_passes() == Some(true));
        now_ms.map(|now_ms| {
            let zero_ms = now_ms - speed.wall_us(player.world().now().as_micros()) as f64 / 1_000.0;
            let same =
                |pace: &SteadyPace| pace.speed == speed && (pace.zero_ms - zero_ms).abs() < TOLERANCE_MS;
            previous.filter(same).unwrap_or(SteadyPace { zero_ms, speed })
        })
    }

    /// How long the program can sleep, in wall-clock time: until the next event. `None` if the next frame may differ.
    pub(crate) fn rest_us(player: &Player, pace: Option<SteadyPace>) -> Option<u64> {
        // Until the pace is known, the browser moves nothing.
        let is_known = |passes: &bool| pace.is_some() || !passes;
        let passes = player.time_passes().filter(is_known).filter(|_| player.is_steady())?;
        let next = player.run.next_at().filter(|_| passes);
        let speed = player.current_speed();
        let until_next = next.map(|at| speed.wall_us(at.since(player.world().now()).as_micros()));
        let shortest = speed.wall_us(SHARED_US).clamp(MIN_REST_US, MAX_REST_US);
        Some(until_next.map_or(MAX_REST_US, |until| until.clamp(shortest, MAX_REST_US)))
    }
}
