//! The *auto* playback speed, which is slow while there are messages to follow, and fast while the cluster only waits for a timer.

use sim::{Host, Status, World};

use crate::servers::{can_elect, is_unresponsive, needs_leader};
use crate::traffic::{is_routine, will_arrive};
use crate::{Player, Speed};

/// At the *auto* speed, the longest possible timeout takes this much wall-clock time. That is long enough to see the timers, drawn as rings
/// around the servers, run down.
const WAIT_US: u64 = 1_500_000;
/// In a replay, the pause between two of the visitor's actions takes at most this much wall-clock time, however long it originally was.
const MAX_MOVE_US: u64 = 3_000_000;

impl Player {
    /// How fast virtual time passes at the moment. The *auto* speed varies, but the speed never affects what happens in the run.
    pub fn current_speed(&self) -> Speed {
        let (speed, world) = (self.speed(), self.world());
        if speed.is_auto()
            && let Some(rerun) = self.rerun()
        {
            return speed.at_least(Speed::showing(rerun.pause_us(world.now()), MAX_MOVE_US));
        }
        // Don't accelerate a lesson here. Lessons skip quiet periods in their own way, which leaves time to read.
        if !speed.is_auto() || self.has_scenario() || self.playback.patience_us > 0 || !self.waits_for_timer()
        {
            return speed;
        }
        let longest = world.setup().config.election_timeout_max.max(world.setup().client_patience);
        speed.at_least(Speed::showing(longest.as_micros(), WAIT_US))
    }

    /// Whether nothing will happen until an election timer or the timer of the visitor's client expires.
    fn waits_for_timer(&self) -> bool {
        let world = self.world();
        let has_no_leader =
            || needs_leader(world) || world.leader().is_some_and(|leader| is_unresponsive(world, leader));
        let asks_in_vain = || {
            let client = world.clients().iter().find(|client| client.id() == self.request.client);
            client.is_some_and(|client| client.call().is_some() && world.leader() != Some(client.asks()))
        };
        let is_unheard = |host: &Host| {
            let peers = world.peers(host.id());
            let leads = |other: &Host| peers.contains(other.id()) && other.leading().is_some();
            host.status() == Status::Follower
                && peers.contains(host.id())
                && host
                    .server()
                    .is_some_and(|server| server.leader().is_some() && server.deadline().is_some())
                && !world.hosts().iter().any(leads)
        };
        // Without a majority, no timeout can lead to progress, so there is no reason to accelerate.
        is_idle(world)
            && (has_no_leader() || asks_in_vain() || world.hosts().iter().any(is_unheard))
            && can_elect(world)
    }
}

/// Whether the network is idle: every message in flight is routine or will never arrive, and no running server is waiting for a disk
/// write before it sends a message.
fn is_idle(world: &World) -> bool {
    let mut flights = world.flights().map(|(_, flight)| flight);
    flights.all(|flight| is_routine(&flight.packet, world) || !will_arrive(flight, world))
        && world.hosts().iter().all(|host| host.is_paused() || host.unsent().next().is_none())
}

#[cfg(test)]
mod tests {
    use raft::{Duration, ServerId};
    use sim::{Action, ServerAction, Setup};

    use super::*;

    const FRAME_US: u64 = 16_667;
    const LIMIT_US: u64 = 6_000_000;
    const SEEDS: u64 = 100;

    /// Plays until `holds` returns true, and returns the elapsed wall-clock time in microseconds.
    fn play_until(player: &mut Player, holds: impl Fn(&Player) -> bool) -> u64 {
        player.set_playing(true);
        let mut frames = 0;
        while !holds(player) {
            player.frame(FRAME_US, &mut |_| {});
            player.settle();
            frames += 1;
            assert!(frames < 100_000, "it never happens");
        }
        frames * FRAME_US
    }

    fn with_leader(seed: u64) -> (Player, ServerId) {
        let mut player = Player::new(Setup { seed, ..Setup::default() });
        play_until(&mut player, |player| player.world().leader().is_some());
        let leader = player.world().leader().unwrap();
        (player, leader)
    }

    fn time_to_answer(player: &mut Player) -> u64 {
        let answered = player.run.operations().answered();
        player.send(None);
        play_until(player, |player| answered < player.run.operations().answered())
    }

    fn time_to_next_leader(player: &mut Player, leader: ServerId) -> u64 {
        player.act(Action::Server(leader, ServerAction::Crash));
        play_until(player, |player| player.world().leader().is_some())
    }

    #[test]
    fn a_request_is_answered_within_six_seconds_also_right_after_a_new_leader_has_taken_over() {
        for seed in 1..=SEEDS {
            let (mut player, _) = with_leader(seed);
            let first = time_to_answer(&mut player);
            let leader = player.world().leader().unwrap();
            time_to_next_leader(&mut player, leader);
            let longest = first.max(time_to_answer(&mut player));
            assert!(longest <= LIMIT_US, "seed {seed}: {longest} µs");
        }
    }

    #[test]
    fn a_crashed_leader_is_replaced_within_six_seconds_unless_the_vote_splits() {
        let mut times = Vec::new();
        for seed in 1..=SEEDS {
            let (mut player, leader) = with_leader(seed);
            time_to_answer(&mut player);
            let term = player.world().highest_term();
            let time = time_to_next_leader(&mut player, leader);
            times.extend((player.world().highest_term().0 == term.0 + 1).then_some(time));
        }
        let longest = times.iter().max().unwrap();
        assert!(SEEDS as usize / 2 < times.len() && *longest <= LIMIT_US, "{times:?}");
    }

    #[test]
    fn a_speed_that_is_set_stays_as_it_is() {
        let (mut player, leader) = with_leader(1);
        let set = Speed::parse("1/50").unwrap();
        player.set_speed(set);
        let start = player.world().now();
        let wall_us = time_to_next_leader(&mut player, leader);
        assert_eq!(player.world().now().since(start), Duration::from_micros(set.virtual_us(wall_us, 0).0));
    }

    #[test]
    fn the_pace_never_changes_the_run() {
        for seed in 1..=10 {
            let mut player = Player::new(Setup { seed, ..Setup::default() });
            play_until(&mut player, |player| 200 < player.world().events());
            let mut unwatched = crate::fresh(Setup { seed, ..Setup::default() });
            unwatched.run_until(player.world().now(), u64::MAX);
            assert_eq!(player.world().digest(), unwatched.world().digest());
        }
    }

    #[test]
    fn without_a_majority_time_does_not_race() {
        let (mut player, leader) = with_leader(1);
        let others = player.world().hosts().iter().map(sim::Host::id).filter(|id| *id != leader);
        for server in others.take(2).chain([leader]).collect::<Vec<_>>() {
            player.act(Action::Server(server, ServerAction::Crash));
        }
        play_until(&mut player, |player| is_idle(player.world()));
        assert_eq!(player.current_speed(), Speed::AUTO);
    }
}
