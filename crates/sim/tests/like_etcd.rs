//! Tests the options in which etcd differs from the Raft paper, and the network and disk latencies of real clusters.

use raft::{Duration, ServerId, Time};
use sim::{
    Action, ClusterAction, Event, EventKind, Operation, Packet, ServerAction, Setting, Setup, Span, World,
};

fn run(world: &mut World, ms: u64) -> Vec<Event> {
    let mut record = Vec::new();
    world.run_until(world.now() + Duration::from_millis(ms), &mut record);
    record
}

/// Three servers that have elected a leader. They are configured like etcd, with `settings` applied on top.
fn cluster(seed: u64, settings: &[Setting]) -> (World, ServerId) {
    let mut setup = Setup {
        servers: 3,
        seed,
        latency: Span::millis(1, 1),
        disk_latency: Span::millis(1, 1),
        ..Setup::default()
    };
    setup.make_like_etcd();
    settings.iter().for_each(|setting| setup.set(*setting));
    let mut world = World::new(setup).expect("it is valid");
    run(&mut world, 8_000);
    let leader = world.leader().expect("8 s are enough");
    (world, leader)
}

/// Sends a write to the leader and returns its latency in milliseconds, or `None` if it takes more than 900 ms.
fn write(world: &mut World, leader: ServerId) -> Option<u64> {
    let request = ClusterAction::Request {
        client: World::VISITOR,
        via: Some(leader),
        operation: Operation::parse("set x 1").unwrap(),
    };
    let begun = world.now();
    world.act(Action::Cluster(request), &mut Vec::new()).unwrap();
    run(world, 900)
        .iter()
        .find(|event| matches!(event.kind, EventKind::Returned { .. }))
        .map(|event| event.at.since(begun).as_millis())
}

#[test]
fn with_ticks_a_timer_fires_on_a_tick_and_keeps_its_timeout_for_a_term() {
    let mut timeouts = std::collections::BTreeSet::new();
    for seed in 0..100 {
        let (mut world, leader) = cluster(seed, &[]);
        let follower = world.hosts().iter().map(sim::Host::id).find(|id| *id != leader).unwrap();
        let timer = |world: &World| {
            world.server(follower).map(|server| (server.timer_set(), server.deadline().unwrap())).unwrap()
        };
        let (set, first) = timer(&world);
        run(&mut world, 700);
        assert_eq!(timer(&world).1.since(first), Duration::from_millis(700), "seed {seed}");
        timeouts.insert(first.since(set).as_micros().div_ceil(100_000));
    }
    assert!(timeouts.into_iter().eq(10..=19));
}

#[test]
fn a_leader_that_waits_commits_only_after_its_own_disk() {
    for (waits, expected) in [(true, 502), (false, 5)] {
        let (mut world, leader) =
            cluster(1, &[Setting::LeaderWaits(waits), Setting::ClientPatience(Duration::from_millis(2_000))]);
        world
            .act(
                Action::Server(leader, ServerAction::SetDiskLatency(Span::millis(500, 500))),
                &mut Vec::new(),
            )
            .unwrap();
        assert_eq!(write(&mut world, leader), Some(expected));
    }
}

#[test]
fn a_client_is_as_far_away_as_its_own_latency_says() {
    let (mut world, leader) = cluster(1, &[Setting::ClientLatency(Some(Span::millis(40, 40)))]);
    assert_eq!(write(&mut world, leader), Some(83));
}

#[test]
fn one_write_in_a_hundred_takes_longer_than_the_tail() {
    let tail = Duration::from_millis(20);
    let setup = Setup {
        servers: 1,
        disk_tail: Some(tail),
        load_interval: Some(Duration::from_millis(100)),
        ..Setup::default()
    };
    let (mut begun, mut slow) = (Time::ZERO, 0);
    for event in run(&mut World::new(setup).unwrap(), 1_000_000) {
        match event.kind {
            EventKind::Wrote { .. } => begun = event.at,
            EventKind::Synced { .. } => slow += u64::from(tail < event.at.since(begun)),
            _ => {}
        }
    }
    assert!((70..130).contains(&slow), "{slow} of 10,000");
}

#[test]
fn in_order_no_message_overtakes_another_however_much_the_latency_varies() {
    for in_order in [true, false] {
        let load_interval = Some(Duration::from_millis(10));
        let setup =
            Setup { servers: 2, latency: Span::millis(1, 70), in_order, load_interval, ..Setup::default() };
        let from_first = |event: Event| match event.kind {
            EventKind::Arrived { id, packet: Packet::Raft(message) } if message.from == ServerId::new(1) => {
                Some(id)
            }
            _ => None,
        };
        assert_eq!(
            run(&mut World::new(setup).unwrap(), 20_000).into_iter().filter_map(from_first).is_sorted(),
            in_order
        );
    }
}
