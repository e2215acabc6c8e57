//! The law of the headline: each claim about the visitor's request is true of the run, and each false one is noticed.

use std::collections::BTreeSet;
use std::mem::discriminant;

use raft::Dice;
use sim::{Action, Endpoint, LinkAction, Links, ServerAction, Setup, Status};

use super::*;
use crate::names::operation_in;

const SERVERS: u8 = 5;

/// Calls `check` with each status in a run with random requests and faults, and with the operations that any server has known to
/// be committed. Each request has a value of its own.
fn watch(seed: u64, mut check: impl FnMut(RequestStatus, &World, &[Operation])) {
    let (mut player, mut dice) = (Player::new(Setup { seed, ..Setup::default() }), Dice::new(seed));
    let mut committed = Vec::new();
    for _ in 0..1_500 {
        let server = ServerId::new(1 + dice.below(SERVERS.into()) as u8);
        let target = player.world().leader().filter(|_| dice.below(2) == 0).unwrap_or(server);
        let side: ServerSet = [target, server].into_iter().collect();
        let across = Links { from: side, to: ServerSet::first(SERVERS).difference(side), both_ways: true };
        match dice.below(400) {
            0..8 if !is_open(player.world()) => player.send(Some(server).filter(|_| dice.below(3) == 0)),
            8..11 => player.act(Action::Server(target, ServerAction::Crash)),
            11..21 => player.act(Action::Server(server, ServerAction::Restart)),
            21 => player.act(Action::Links(across, LinkAction::Cut)),
            22..24 => player.act(Action::Links(Links::ALL, LinkAction::Heal)),
            _ => _ = player.run.step(),
        }
        for (host, server) in player.world().hosts().iter().filter_map(|host| Some((host, host.server()?))) {
            let known = host.log().iter().filter(|entry| entry.index <= server.state().commit_index());
            for operation in known.filter_map(|entry| operation_in(&entry.command)) {
                if !committed.contains(&operation) {
                    committed.push(operation);
                }
            }
        }
        match player.request_status() {
            Some(status) => check(status, player.world(), &committed),
            None => assert!(!is_open(player.world()), "seed {seed}: an open request has no headline"),
        }
    }
}

fn is_open(world: &World) -> bool {
    world.clients().iter().any(|client| client.call().is_some())
}

/// Whether a status is true, by other means than those that have made it.
fn is_true(status: RequestStatus, world: &World, committed: &[Operation]) -> bool {
    let is_it = |entry: &&raft::Entry| operation_in(&entry.command) == Some(status.operation);
    let has_it = |host: &&Host| {
        host.log()
            .iter()
            .filter(is_it)
            .any(|entry| status.entry.is_none_or(|it| it == (entry.index, entry.term)))
    };
    let (holders, is_committed) =
        (world.hosts().iter().filter(has_it).count() as u32, committed.contains(&status.operation));
    let all = world.hosts().iter().flat_map(|host| host.log().iter().filter(is_it));
    let all: BTreeSet<_> = all.map(|entry| (entry.index, entry.term)).collect();
    let asked = world.host(world.clients()[0].asks()).filter(|_| is_open(world));
    let leaders_term =
        world.hosts().iter().filter(|host| host.status() == Status::Leader).map(Host::term).max();
    let entries = all.len() as u32 == status.entries
        && asked.is_none_or(|host| has_it(&host) == status.is_at_server)
        && status.is_old == status.entry.is_some_and(|(_, term)| Some(term) < leaders_term)
        && status.previous.is_none_or(|previous| committed.contains(&previous));
    let progress = match status.progress {
        Progress::NotStored => holders == 0,
        Progress::Stored { copies, needed } => {
            copies == holders && !is_committed && needed == (holders < 3).then_some(3)
        }
        Progress::Committed => is_committed,
    };

    let role = |server| world.host(server).map(Host::status);
    let runs = |server| role(server) != Some(Status::Crashed);
    // Each cut is between two sides, so servers that are connected at all have a link of their own.
    let side = |one: ServerId| {
        let all = ServerSet::first(SERVERS);
        all.iter().filter(|other| runs(*other) && (one == *other || !world.link(one, *other).cut)).count()
            as u32
    };
    let is_asked = |server| is_open(world) && world.clients()[0].asks() == server;
    let flies = |is: &dyn Fn(&Packet) -> bool| {
        is_open(world) && world.flights().any(|(_, flight)| is(&flight.packet))
    };
    let answers = |server, is: &dyn Fn(Answer) -> bool| {
        flies(
            &|packet| matches!(*packet, Packet::Answer { from, answer, .. } if from == server && is(answer)),
        )
    };
    let client = match status.client {
        ClientState::Answered(_) => !is_open(world) && is_committed,
        ClientState::GaveUp => false,
        ClientState::Sending(to) => {
            runs(to)
                && flies(&|packet| {
                    matches!(packet, Packet::Request { .. }) && packet.to() == Endpoint::Server(to)
                })
        }
        ClientState::Receiving(from) => answers(from, &|answer| matches!(answer, Answer::Done { .. })),
        ClientState::Redirected(from, leader) => {
            answers(from, &|answer| answer == Answer::NotLeader { leader })
        }
        ClientState::NoMajority => ServerSet::first(SERVERS).iter().all(|server| side(server) < 3),
        ClientState::Unresponsive(server) => is_asked(server) && !runs(server),
        ClientState::Outnumbered(server, reached) => {
            is_asked(server) && role(server) == Some(Status::Leader) && side(server) == reached && reached < 3
        }
        ClientState::AtLeader(server) => {
            is_asked(server) && role(server) == Some(Status::Leader) && 3 <= side(server)
        }
        ClientState::NoLeader => world.hosts().iter().all(|host| host.status() != Status::Leader),
        ClientState::AtFollower(server) => {
            is_asked(server) && runs(server) && role(server) != Some(Status::Leader)
        }
    };
    progress && entries && client
}

#[test]
fn each_claim_about_a_request_is_true_and_each_kind_is_made() {
    let mut kinds = BTreeSet::new();
    for seed in 1..=60 {
        watch(seed, |status, world, committed| {
            assert!(is_true(status, world, committed), "seed {seed}, event {}: {status:?}", world.events());
            kinds.insert(format!("progress {:?}", discriminant(&status.progress)));
            kinds.insert(format!("client {:?}", discriminant(&status.client)));
        });
    }
    // The visitor's client never gives up.
    assert_eq!(kinds.len(), 3 + 10, "{kinds:?}");
}

#[test]
fn the_law_notices_each_planted_mistake() {
    type Mistake = fn(RequestStatus) -> Option<RequestStatus>;
    let mistakes: [(&str, Mistake); 4] = [
        ("a majority of copies is called committed", |status| {
            matches!(status.progress, Progress::Stored { needed: None, .. })
                .then_some(RequestStatus { progress: Progress::Committed, ..status })
        }),
        ("a copy too many", |status| {
            let Progress::Stored { copies, needed } = status.progress else { return None };
            Some(RequestStatus { progress: Progress::Stored { copies: copies + 1, needed }, ..status })
        }),
        ("a leader in the minority is said to make progress", |status| {
            let ClientState::Outnumbered(leader, _) = status.client else { return None };
            Some(RequestStatus { client: ClientState::AtLeader(leader), ..status })
        }),
        ("a crashed server is taken for a missing majority", |status| {
            matches!(status.client, ClientState::Unresponsive(_))
                .then_some(RequestStatus { client: ClientState::NoMajority, ..status })
        }),
    ];
    let mut planted = [0; 4];
    for seed in 1..=30 {
        watch(seed, |status, world, committed| {
            for ((name, plant), count) in mistakes.iter().zip(&mut planted) {
                let Some(wrong) = plant(status) else { continue };
                assert!(!is_true(wrong, world, committed), "seed {seed}: {name}");
                *count += 1;
            }
        });
    }
    assert!(!planted.contains(&0), "{planted:?}");
}

#[test]
fn the_headline_follows_a_request_from_the_click_to_its_answer() {
    let mut player = Player::new(Setup::default());
    while player.world().leader().is_none() {
        player.run.step();
    }
    let leader = player.world().leader().unwrap();
    player.send(None);
    let mut headlines = Vec::new();
    while let Some(status) = player.request_status() {
        headlines.push(status.headline());
        player.run.step();
    }
    headlines.dedup();
    assert_eq!(
        headlines[..4],
        [
            format!("Your x←1 is on its way to {leader}"),
            "Your x←1 is on one server. It needs 3 to be committed".to_owned(),
            "Your x←1 is on 2 servers. It needs 3 to be committed".to_owned(),
            "Your x←1 is on 3 servers, but isn't committed yet".to_owned(),
        ]
    );
    assert_eq!(headlines.last().unwrap(), "Your x←1 is committed");
}

#[test]
fn a_request_that_was_queued_begins_with_the_end_of_the_one_before() {
    let mut player = Player::new(Setup::default());
    while player.world().leader().is_none() {
        player.run.step();
    }
    player.send(None);
    player.send(None);
    while player.run.operations().count() < 2 {
        player.run.step();
    }
    let detail = player.request_status().unwrap().detail(crate::Situation::of(player.world()));
    assert_eq!(detail, "Your x←1 is done. You send one request at a time.");
}
