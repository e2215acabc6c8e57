//! How virtual time maps to wall-clock time during steady playback.
//!
//! While individual messages are visible, the browser animates the messages and the timers by itself (`ui::moving`), and the
//! program sleeps until the next event. So the program does work once per event, not once per frame. Before a click or a key press
//! is handled, the simulation catches up with the time that the animation shows.

use player::{Player, Speed};

/// The longest that the app sleeps between two updates during playback. It is short enough to keep the clock and the timeline moving. Also,
/// the player would treat a much longer gap between frames as a stall.
const MAX_REST_US: u64 = 200_000;
/// Events that are closer together than this, in virtual time, are handled in the same animation frame. The resulting delay isn't visible,
/// because an animated message stands still for longer than this at both ends of its path.
const SHARED_US: u64 = 3_500;
/// The shortest time that the app sleeps between two updates during playback.
const MIN_REST_US: u64 = 25_000;

/// Steady playback: a linear map from virtual time to the document timeline, the clock of the browser's animations.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct SteadyPace {
    /// The point on the document timeline, in milliseconds, that corresponds to virtual time 0 at this speed.
    zero_ms: f64,
    speed: Speed,
}

impl SteadyPace {
    /// Converts a virtual time to a time on the document timeline.
    pub(crate) fn moment_ms(self, virtual_us: u64) -> f64 {
        self.zero_ms + self.speed.wall_us(virtual_us) as f64 / 1_000.0
    }

    /// Returns the mapping from virtual time to the browser's animation clock (the document timeline), if playback is steady. `now_ms` is
    /// the time on that clock that corresponds to the current state. It is `None` if no animation frames are running.
    pub(crate) fn of(
        player: &Player,
        now_ms: Option<f64>,
        previous: Option<SteadyPace>,
    ) -> Option<SteadyPace> {
        /// If `zero_ms` changes by less than this, the change is a rounding error and is ignored. Applying it would make no visible
        /// difference, but would restart all animations.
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

    /// How long the program can sleep until the next event, in wall-clock time. `None` if it can't sleep, because the next frame
    /// may look different.
    pub(crate) fn rest_us(player: &Player, pace: Option<SteadyPace>) -> Option<u64> {
        // While virtual time passes, sleeping is only possible if `pace` is known, because the browser needs it to run the animations.
        let is_known = |passes: &bool| pace.is_some() || !passes;
        let passes = player.time_passes().filter(is_known).filter(|_| player.is_steady())?;
        let next = player.run.next_at().filter(|_| passes);
        let speed = player.current_speed();
        let until_next = next.map(|at| speed.wall_us(at.since(player.world().now()).as_micros()));
        let shortest = speed.wall_us(SHARED_US).clamp(MIN_REST_US, MAX_REST_US);
        Some(until_next.map_or(MAX_REST_US, |until| until.clamp(shortest, MAX_REST_US)))
    }
}
