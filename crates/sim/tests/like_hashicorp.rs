//! The options in which hashicorp/raft differs from the paper.

use raft::{Duration, ServerId, VotePurpose};
use sim::{Action, ServerAction, Setting, Setup, Span, World};

fn run(world: &mut World, ms: u64) {
    world.run_until(world.now() + Duration::from_millis(ms), &mut Vec::new());
}

fn crash(world: &mut World, server: ServerId) {
    world.act(Action::Server(server, ServerAction::Crash), &mut Vec::new()).unwrap();
}

/// Starts three servers with election timeouts of 1 to 2 s and the given option. Returns the world, the leader and the two
/// followers.
fn cluster(seed: u64, option: Setting) -> (World, ServerId, [ServerId; 2]) {
    let mut setup = Setup { servers: 3, seed, latency: Span::millis(1, 1), ..Setup::default() };
    setup.set(Setting::ElectionTimeout(Span::millis(1_000, 2_000)));
    setup.set(option);
    let mut world = World::new(setup).expect("it is valid");
    run(&mut world, 20_000);
    let leader = world.leader().expect("20 s are enough");
    let others: Vec<ServerId> = world.hosts().iter().map(sim::Host::id).filter(|id| *id != leader).collect();
    (world, leader, [others[0], others[1]])
}

#[test]
fn a_periodic_timer_moves_only_by_whole_intervals_and_expires_one_to_three_timeouts_after_a_heartbeat() {
    let (mut world, _, [follower, _]) = cluster(1, Setting::PeriodicTimer(true));
    let (mut before, mut longest) = (world.server(follower).unwrap().deadline().unwrap(), 0);
    for _ in 0..2_000 {
        run(&mut world, 50);
        let server = world.server(follower).unwrap();
        let deadline = server.deadline().unwrap();
        let (moved, timeout) =
            (deadline.since(before).as_millis(), deadline.since(server.timer_set()).as_millis());
        assert!(
            (moved == 0 || (1_000..=2_000).contains(&moved)) && (1_000..3_000).contains(&timeout),
            "{moved} {timeout}"
        );
        (before, longest) = (deadline, longest.max(timeout));
    }
    assert!(2_800 < longest);
}

#[test]
fn a_follower_that_sticks_until_its_timeout_votes_only_for_its_leader_before_that() {
    for seed in 0..20 {
        let (world, leader, [one, two]) = cluster(seed, Setting::StickyUntilTimeout(true));
        let voter = world.server(one).unwrap();
        let (deadline, sticks) = (voter.deadline().unwrap(), |candidate, at| {
            voter.sticks_to_leader(candidate, VotePurpose::Elect, at)
        });
        let before = deadline - Duration::from_micros(1);
        assert_eq!(
            [sticks(two, before), sticks(leader, before), sticks(two, deadline)],
            [true, false, false]
        );
    }
}

#[test]
fn a_leader_without_a_majority_steps_down_when_its_lease_is_over() {
    let (mut world, leader, [one, two]) = cluster(1, Setting::LeaderLease(Some(Duration::from_millis(500))));
    crash(&mut world, one);
    run(&mut world, 5_000);
    crash(&mut world, two);
    run(&mut world, 400);
    assert_eq!(world.leader(), Some(leader));
    run(&mut world, 160);
    assert_eq!(world.leader(), None);
}
