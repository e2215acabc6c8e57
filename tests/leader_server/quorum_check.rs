//! When a leader that hears from nobody steps down (thesis 6.2), with the options that imitate etcd and hashicorp/raft.

use raft::{Config, Duration, Input};

use crate::common::single::{Single, matches};
use crate::common::{S2, S3, command};

/// The heartbeat at which the leader steps down, in milliseconds from now, if it does within a second. Until `answers_until`, a
/// majority answers each heartbeat.
fn steps_down_after(leader: &mut Single, answers_until: u64) -> Option<u64> {
    (50..=1_000).step_by(50).find(|millis| {
        leader.wait();
        if *millis <= answers_until {
            leader.receive(S2, 3, matches(0)).receive(S3, 3, matches(0));
        }
        !leader.server.is_leader()
    })
}

fn leader(config: Config) -> Single {
    Single::leader_with(config, 3, &[])
}

/// The windows last 150 ms. An answer at 200 ms is in the second window, so the third window is the first silent one.
#[test]
fn as_in_etcd_it_steps_down_at_the_end_of_a_window_without_answers() {
    let config = Config { check_quorum: true, quorum_windows: true, ..Config::default() };
    assert_eq!(steps_down_after(&mut leader(config), 0), Some(150));
    assert_eq!(steps_down_after(&mut leader(config), 200), Some(450));
    assert_eq!(steps_down_after(&mut leader(config), 1_000), None);
}

#[test]
fn as_in_hashicorp_raft_it_steps_down_when_its_lease_ends() {
    let config = Config { leader_lease: Some(Duration::from_millis(100)), ..Config::default() };
    assert_eq!(steps_down_after(&mut leader(config), 200), Some(300));
    assert_eq!(steps_down_after(&mut leader(config), 1_000), None);
}

/// With `leader_waits`, no heartbeat leaves while the disk is busy, so the silence of the followers means nothing.
#[test]
fn it_only_excuses_silence_while_it_waits_for_the_same_write() {
    let checking = Config { check_quorum: true, ..Config::default() };
    let waiting = Config { leader_waits: true, ..checking };
    let writing = |config| {
        let mut leader = leader(config);
        leader.step(Input::Propose(command(1)));
        leader
    };
    assert_eq!(steps_down_after(&mut writing(waiting), 0), None);
    assert_eq!(steps_down_after(&mut writing(checking), 0), Some(300));
    assert_eq!(steps_down_after(writing(waiting).sync(), 0), Some(300));

    // A disk that finishes one write per heartbeat lets each heartbeat leave.
    let mut leader = leader(waiting);
    for serial in 1..=6 {
        leader.sync().step(Input::Propose(command(serial))).wait();
    }
    assert!(!leader.server.is_leader());
}
