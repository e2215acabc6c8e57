//! Fast-forwards through periods in which nothing happens, so that readers don't have to wait for the next event.

use raft::Duration;
use sim::World;

use crate::Player;
use crate::servers::needs_leader;
use crate::traffic::is_routine;

/// Fast-forwarding starts after nothing has happened for this much wall-clock time.
const FAST_FORWARD_DELAY_US: u64 = 1_500_000;
/// How many times faster virtual time passes during fast-forwarding.
const FAST_FORWARD_FACTOR: u64 = 10;
/// While playback hurries, its speed doubles after each such period.
const DOUBLING_US: u64 = 250_000;
/// A task sets a timeout of at least this length to give the reader time to act. Fast-forwarding to such a timeout would make a slow
/// reader fail the task.
const LONG_TIMEOUT: Duration = Duration::from_millis(10_000);

impl Player {
    /// Whether playback is fast-forwarding because nothing has happened for a while, or because the reader has waited long for a step.
    pub fn is_fast_forwarding(&self) -> bool {
        FAST_FORWARD_DELAY_US < self.playback.quiet_us || self.hurried_us().is_some()
    }

    /// Updates how long nothing has happened, and returns `elapsed_us`, multiplied by the factor of fast-forwarding.
    pub(crate) fn fast_forwarded_us(&mut self, elapsed_us: u64) -> u64 {
        let is_stuck =
            || awaits_election(self.world()) || self.has_own_buttons() && awaits_retry(self.world());
        let waits =
            || self.is_hands_on_task() && (self.is_for_beginners() || self.has_own_buttons()) && is_stuck();
        let is_led = self.has_scenario() && !self.is_over() || waits();
        self.playback.quiet_us =
            if is_led && is_quiet(self.world()) { self.playback.quiet_us + elapsed_us } else { 0 };
        let factor = if FAST_FORWARD_DELAY_US < self.playback.quiet_us { FAST_FORWARD_FACTOR } else { 1 };
        let doublings = self.hurried_us().map_or(0, |hurried_us| 1 + hurried_us / DOUBLING_US);
        (elapsed_us * factor) << doublings
    }
}

fn awaits_election(world: &World) -> bool {
    let mut timeouts =
        world.hosts().iter().map(|host| world.setup().of(host.id()).config.election_timeout_min);
    needs_leader(world) && timeouts.any(|timeout| timeout < LONG_TIMEOUT)
}

fn awaits_retry(world: &World) -> bool {
    world.setup().client_patience < LONG_TIMEOUT
        && world.clients().iter().any(|client| client.call().is_some())
}

/// Whether there is nothing to see but heartbeats and timers.
fn is_quiet(world: &World) -> bool {
    world.flights().all(|(_, flight)| is_routine(&flight.packet, world))
}
