//! Simulates *guests*: servers that run an external Raft implementation. Guests use the same network, disks, clocks, clients and
//! faults as the built-in servers.
//!
//! The world decides when something happens to a guest, such as a message arriving, a disk write completing or a crash. It records
//! these events as it does for its built-in servers. The external program that runs the guests reads the events, and tells the world
//! what the guests do in response.
//!
//! That program is `crates/guests` (see `docs/own-raft.md`), which also checks the guests' log output as a trace.
//! `swarm::Plan::for_guests` has the faults that are injected into guests.

use raft::{Duration, Mark, Server, ServerId, Time};

use super::World;
use crate::{Event, Packet, Setup, SetupError};

/// The state that the simulation keeps for servers that run an external Raft implementation ("guests").
#[derive(Clone, Debug, Default)]
pub(super) struct Guests {
    /// For each server, when its timer is due to fire, according to that server's own clock.
    deadlines: Vec<Option<Time>>,
    /// The server whose timer has just fired.
    woken: Option<ServerId>,
    /// The sequence number of the latest disk write by any of the servers.
    mark: u64,
    /// The server that most recently carried out a client's request, which is assumed to be the leader.
    pub(super) leader: Option<ServerId>,
}

impl World {
    /// Creates a world for guests: servers that an external program runs. The world's own servers are idle placeholders.
    ///
    /// # Errors
    ///
    /// If the setup is invalid.
    pub fn for_guests(setup: Setup) -> Result<World, SetupError> {
        let mut world = World::new(setup)?;
        world.guests = Some(Guests { deadlines: vec![None; world.hosts.len()], ..Guests::default() });
        world.hosts.iter_mut().for_each(|host| host.wake_at = None);
        world.skip_void_events();
        Ok(world)
    }

    /// Whether an external program runs the world's servers.
    #[must_use]
    pub fn has_guests(&self) -> bool {
        self.guests.is_some()
    }

    /// Returns the guest (externally run server) whose timer fired in the last step. Each firing is returned only once.
    pub fn woken_guest(&mut self) -> Option<ServerId> {
        self.guests.as_mut()?.woken.take()
    }

    /// Sets the timer of a guest (an externally run server) to fire after `wait`, measured by that server's own clock. This replaces
    /// any earlier timer.
    pub fn wake_guest_in(&mut self, server: ServerId, wait: Duration) {
        /// One year. External Raft implementations pass the largest possible number to mean "never", which would overflow a clock.
        const MAX_DELAY: Duration = Duration::from_millis(365 * 24 * 3_600_000);
        let now = self.now;
        let deadline = self.host_mut(server).local_time(now) + wait.min(MAX_DELAY);
        if let Some(guests) = &mut self.guests {
            guests.deadlines[usize::from(server.number()) - 1] = Some(deadline);
        }
        self.host_mut(server).wake_at = None;
        self.schedule_wake(server);
        self.skip_void_events();
    }

    /// Sends a packet from a guest (an externally run server). The packet is a message to another server or an answer to a client.
    pub fn send_as_guest(&mut self, packet: Packet, out: &mut Vec<Event>) {
        self.send(packet, out);
        self.skip_void_events();
    }

    /// Starts a disk write for a guest (an externally run server). The event [`Synced`](crate::EventKind::Synced) signals
    /// completion.
    pub fn write_as_guest(&mut self, server: ServerId) {
        if let Some(guests) = &mut self.guests {
            guests.mark += 1;
            let mark = Mark(guests.mark);
            self.schedule_sync(server, mark);
            self.skip_void_events();
        }
    }

    /// When the timer of `server` is due to fire, according to that server's own clock.
    pub(super) fn deadline(&self, server: ServerId) -> Option<Time> {
        match &self.guests {
            Some(guests) => {
                guests.deadlines[usize::from(server.number()) - 1].filter(|_| self.server(server).is_some())
            }
            None => self.server(server).and_then(Server::deadline),
        }
    }
}

impl Guests {
    /// Clears the timer of an externally run server. Called when the server starts and when the timer fires.
    pub(super) fn forget_deadline(&mut self, server: ServerId) {
        self.deadlines[usize::from(server.number()) - 1] = None;
    }

    pub(super) fn wake(&mut self, server: ServerId) {
        self.forget_deadline(server);
        self.woken = Some(server);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Action, ClockRate, EventKind, ServerAction};

    const S1: ServerId = ServerId::new(1);

    fn world() -> World {
        World::for_guests(Setup { servers: 1, ..Setup::default() }).expect("the defaults work")
    }

    #[test]
    fn a_guest_is_woken_once_by_its_own_clock() {
        let (mut world, mut out) = (world(), Vec::new());
        let fast = ClockRate::new(2_000).expect("it is in bounds");
        world
            .act(Action::Server(S1, ServerAction::SetClock(fast)), &mut out)
            .expect("its clock is right so far");
        world.wake_guest_in(S1, Duration::from_millis(100));
        assert!(world.step(&mut out));
        assert_eq!((world.now(), world.woken_guest()), (Time::from_micros(50_000), Some(S1)));
        assert_eq!((world.step(&mut out), world.woken_guest()), (false, None));
    }

    #[test]
    fn a_guest_can_wait_for_ever() {
        let mut world = world();
        world.wake_guest_in(S1, Duration::from_micros(u64::MAX));
        assert!(world.next_event_at().is_some_and(|at| Time::from_micros(1 << 40) < at));
    }

    #[test]
    fn a_crash_ends_what_a_guest_was_doing() {
        let has_synced = |crashes: bool| {
            let (mut world, mut out) = (world(), Vec::new());
            world.write_as_guest(S1);
            world.wake_guest_in(S1, Duration::from_millis(100));
            if crashes {
                world.act(Action::Server(S1, ServerAction::Crash), &mut out).expect("it runs");
            }
            while world.step(&mut out) {}
            let has_synced = out.iter().any(|event| matches!(event.kind, EventKind::Synced { .. }));
            (has_synced, world.woken_guest().is_some())
        };
        assert_eq!([false, true].map(has_synced), [(true, true), (false, false)]);
    }
}
