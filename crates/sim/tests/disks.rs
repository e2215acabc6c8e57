//! Disks with different speeds.

use raft::{Duration, ServerId, Time};
use sim::{Action, Event, EventKind, ServerAction, Setup, Span, World};

const S1: ServerId = ServerId::new(1);

fn run(world: &mut World, until_ms: u64) -> Vec<Event> {
    let mut record = Vec::new();
    world.run_until(Time::from_micros(1_000 * until_ms), &mut record);
    record
}

fn act(world: &mut World, action: ServerAction) {
    world.act(Action::Server(S1, action), &mut Vec::new()).expect("it is possible");
}

/// When the writes of S1 complete, in milliseconds.
fn completed(record: &[Event]) -> Vec<u64> {
    let is_done = |event: &&Event| matches!(event.kind, EventKind::Synced { server: S1, .. });
    record.iter().filter(is_done).map(|event| event.at.as_micros() / 1_000).collect()
}

/// A world in which S1 has started two elections in a row, and the disk write for each election takes an hour.
fn hangs() -> World {
    let mut world = World::new(Setup { servers: 3, ..Setup::default() }).expect("valid");
    act(&mut world, ServerAction::SetDiskLatency(Span::millis(3_600_000, 3_600_000)));
    act(&mut world, ServerAction::Campaign);
    act(&mut world, ServerAction::Campaign);
    // Each election writes two records: the term and the vote.
    assert_eq!(world.host(S1).expect("it exists").disk().writing(), 4);
    assert_eq!(completed(&run(&mut world, 100)), []);
    world
}

#[test]
fn a_disk_that_hangs_can_be_repaired() {
    let mut world = hangs();
    act(&mut world, ServerAction::SetDiskLatency(Span::millis(5, 5)));
    assert_eq!(world.host(S1).expect("it exists").disk().busy_until(), Time::from_micros(110_000));
    assert_eq!(completed(&run(&mut world, 120)), [105, 110]);
}

#[test]
fn a_slower_disk_does_not_delay_the_write_that_has_begun() {
    let mut world = hangs();
    act(&mut world, ServerAction::SetDiskLatency(Span::millis(50, 50)));
    act(&mut world, ServerAction::SetDiskLatency(Span::millis(9_000, 9_000)));
    assert_eq!(completed(&run(&mut world, 210)), [150, 200]);
}

#[test]
fn a_crash_still_loses_the_writes_that_have_begun() {
    let mut world = hangs();
    act(&mut world, ServerAction::SetDiskLatency(Span::millis(5, 5)));
    act(&mut world, ServerAction::Crash);
    assert_eq!(completed(&run(&mut world, 120)), []);
    assert!(world.now() < Time::ZERO + Duration::from_millis(1_000));
}
