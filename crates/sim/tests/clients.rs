//! Clients find the leader: while a majority is connected, every request gets its answer soon, no matter which server it
//! was sent to.

use std::collections::BTreeMap;

use raft::{Change, ClientId, Config, Dice, Duration, ServerId, ServerSet};
use sim::{Action, Answer, ClusterAction, Event, EventKind, Operation, Packet, ServerAction, Setup, World};

/// The longest that a client may wait for an answer after a majority loses its leader. This allows for an election, three election
/// timeouts for the client to detect a redirect loop, and one attempt at each of nine servers.
const SOON: Duration = Duration::from_millis(3_000);

/// Creates a cluster that has a leader. An even seed uses the paper's options, and an odd seed uses those of a production system.
fn cluster(servers: u8, seed: u64) -> World {
    let config = if seed.is_multiple_of(2) { Config::default() } else { Config::complete() };
    let load_interval = Some(Duration::from_millis(250));
    let mut world =
        World::new(Setup { servers, seed, config, load_interval, ..Setup::default() }).expect("valid");
    run(&mut world, 2_000);
    world
}

fn run(world: &mut World, millis: u64) -> Vec<Event> {
    let mut record = Vec::new();
    world.run_until(world.now() + Duration::from_millis(millis), &mut record);
    record
}

fn act(world: &mut World, action: Action) {
    world.act(action, &mut Vec::new()).expect("it is possible");
}

fn partition(world: &mut World, groups: &[ServerSet]) {
    act(world, Action::Cluster(ClusterAction::Partition(groups.to_vec())));
}

/// Sends a read or a write to each server, each from a different client. Checks that these requests and the automatic requests are
/// all answered in time.
fn everyone_gets_an_answer(world: &mut World, case: &str) {
    for server in ServerSet::first(world.hosts().len() as u8).iter() {
        let number = server.number();
        let operation =
            Operation::parse(if number.is_multiple_of(2) { "get x" } else { "set x 1" }).expect("valid");
        let client = ClientId(number.into());
        act(world, Action::Cluster(ClusterAction::Request { client, via: Some(server), operation }));
    }
    let begun = world.now();
    let mut waiting: BTreeMap<(ClientId, u64), _> = BTreeMap::new();
    for client in world.clients() {
        waiting.extend(client.call().map(|call| ((client.id(), call.serial), begun)));
    }
    for event in run(world, 3 * SOON.as_millis()) {
        match event.kind {
            EventKind::Called { client, serial, .. } => drop(waiting.insert((client, serial), event.at)),
            EventKind::Returned { client, serial, .. } => {
                let since = waiting.remove(&(client, serial)).expect("it was called");
                assert!(event.at <= since + SOON, "{case}: {client:?} waited {:?}", event.at.since(since));
            }
            _ => {}
        }
    }
    let late = waiting.iter().find(|(_, since)| **since + SOON < world.now());
    assert_eq!(late, None, "{case}: it got no answer");
}

/// A random partition into two or three groups, one of which is a majority. Servers with adjacent numbers often share a group, as
/// they do when a line is drawn across the picture of the cluster.
fn groups(dice: &mut Dice, servers: u8) -> Vec<ServerSet> {
    loop {
        let mut groups = vec![ServerSet::EMPTY; 2 + dice.below(2) as usize];
        let mut index = 0;
        for server in ServerSet::first(servers).iter() {
            if dice.below(2) == 0 {
                index = dice.below(groups.len() as u64) as usize;
            }
            groups[index].insert(server);
        }
        groups.retain(|group| !group.is_empty());
        if 1 < groups.len() && groups.iter().any(|group| u32::from(servers) < 2 * group.len()) {
            return groups;
        }
    }
}

/// Thesis 6.2: "Raft must also prevent stale leadership information from delaying client requests indefinitely."
#[test]
fn in_every_partition_with_a_majority_every_client_gets_its_answer() {
    for seed in 0..140 {
        let servers = 3 + (seed % 7) as u8;
        let mut world = cluster(servers, seed);
        let groups = groups(&mut Dice::new(seed), servers);
        partition(&mut world, &groups);
        everyone_gets_an_answer(&mut world, &format!("seed {seed}, {groups:?}"));
    }
}

/// In this test, the servers that crash or pause always include the leader.
#[test]
fn if_a_minority_crashes_or_pauses_every_client_gets_its_answer() {
    for seed in 0..70 {
        let servers = 3 + (seed % 7) as u8;
        let (mut world, mut dice) = (cluster(servers, seed), Dice::new(seed));
        let mut failing: ServerSet = world.leader().into_iter().collect();
        for _ in 1..dice.below(u64::from(servers.div_ceil(2))) {
            failing.insert(ServerId::new(1 + dice.below(servers.into()) as u8));
        }
        for server in failing.iter() {
            let how = if dice.below(2) == 0 { ServerAction::Crash } else { ServerAction::Pause };
            act(&mut world, Action::Server(server, how));
        }
        everyone_gets_an_answer(&mut world, &format!("seed {seed}, {failing:?}"));
    }
}

/// A server that doesn't vote never starts an election. If such a server is cut off, it redirects clients to the same old leader
/// forever.
#[test]
fn a_removed_server_or_a_learner_does_not_mislead_clients_for_ever() {
    for seed in 0..20 {
        for change in [Change::Remove, Change::Demote] {
            let mut world = cluster(6, seed);
            let leader = world.leader().expect("there was time for an election");
            // The server that clients try after the leader.
            let next = ServerId::new(leader.number() % 6 + 1);
            act(
                &mut world,
                Action::Cluster(ClusterAction::ChangeMembership { via: None, change: change(next) }),
            );
            run(&mut world, 1_000);
            partition(&mut world, &[leader, next].map(|alone| [alone].into_iter().collect()));
            everyone_gets_an_answer(&mut world, &format!("seed {seed}, {:?}", change(next)));
        }
    }
}

/// A client with few attempts gives up on an operation before it finds the leader. Later operations must not keep starting with the
/// same server forever.
#[test]
fn a_client_with_few_attempts_finds_the_leader_with_a_later_operation() {
    for seed in 0..40 {
        for attempts in 1..=4 {
            let mut world = cluster(5, seed);
            let leader = world.leader().expect("there was time for an election");
            act(&mut world, Action::Set(sim::Setting::ClientAttempts(Some(attempts))));
            let next = ServerId::new(leader.number() % 5 + 1);
            partition(&mut world, &[[leader, next].into_iter().collect()]);
            run(&mut world, 2 * SOON.as_millis());
            let is_answered =
                |event: &Event| matches!(event.kind, EventKind::Returned { client: World::LOAD, .. });
            let answered = run(&mut world, 1_000).into_iter().filter(is_answered).count();
            assert!(0 < answered, "seed {seed}, {attempts} attempts");
        }
    }
}

/// Clients detect redirect loops. In a run without such a loop, this detection must have no effect, so that saved runs still replay the
/// same way.
#[test]
fn without_a_circle_a_client_follows_each_redirect_or_tries_the_next_server() {
    let mut circles = 0;
    for seed in 0..140 {
        let servers = 3 + (seed % 7) as u8;
        let (mut world, mut dice) = (cluster(servers, seed), Dice::new(seed));
        let mut record = Vec::new();
        for _ in 0..8 {
            let server = ServerId::new(1 + dice.below(servers.into()) as u8);
            let action = match dice.below(4) {
                0 => Action::Server(server, ServerAction::Crash),
                1 => Action::Server(server, ServerAction::Restart),
                2 => Action::Cluster(ClusterAction::Partition(groups(&mut dice, servers))),
                _ => Action::Cluster(ClusterAction::Partition(Vec::new())),
            };
            // The action is refused if it would change nothing, which is fine here.
            let _ = world.act(action, &mut record);
            record.extend(run(&mut world, dice.below(800)));
        }
        circles += u32::from(!is_simple(&record, servers));
    }
    assert!((1..70).contains(&circles), "{circles} runs have a circle");
}

/// Checks that each automatic request follows the last redirect or goes to the next server in order. Stops and returns false at the
/// first redirect loop.
fn is_simple(record: &[Event], servers: u8) -> bool {
    let mut asks = None;
    let mut redirects = Vec::new();
    for step in record.chunk_by(|one, other| one.step == other.step) {
        let redirect = step.iter().find_map(|event| match event.kind {
            EventKind::Arrived {
                packet: Packet::Answer { from, client: World::LOAD, answer, .. }, ..
            } => Some((from, answer)),
            _ => None,
        });
        let sent = step.iter().find_map(|event| match event.kind {
            EventKind::Sent { packet: Packet::Request { client: World::LOAD, to, .. }, .. } => Some(to),
            _ => None,
        });
        let expected = match redirect {
            Some((from, Answer::NotLeader { leader: Some(leader) })) if leader != from => {
                if redirects.contains(&(from, leader)) {
                    return false;
                }
                redirects.push((from, leader));
                Some(leader)
            }
            Some((_, Answer::NotLeader { .. })) => None,
            Some((from, _)) => {
                redirects.clear();
                Some(from)
            }
            None if step.iter().any(|event| matches!(event.kind, EventKind::Called { .. })) => asks,
            None => asks.map(|asks: ServerId| ServerId::new(asks.number() % servers + 1)),
        };
        if sent.is_some() && asks.is_some() {
            assert_eq!(sent, expected, "{step:?}");
        }
        asks = sent.or(asks);
    }
    true
}
