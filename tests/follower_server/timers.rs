//! The election timer, also with the options that imitate etcd and hashicorp/raft.

use raft::{Config, Duration, Input, Time, VotePurpose};

use crate::common::single::{Single, append, request_vote, vote_reply};
use crate::common::{S2, S3};

const fn ms(millis: u64) -> Duration {
    Duration::from_millis(millis)
}

fn deadline(single: &Single) -> Time {
    single.server.deadline().expect("a timer runs")
}

/// A follower that has heard from its leader S2 at 20 ms, and whose timer then has `left` milliseconds to run.
fn following(config: Config, left: u64) -> Single {
    let mut follower = Single::configured(config, 1, None, &[]);
    follower.pass(20).receive(S2, 1, append((0, 0), &[], 0));
    follower.server.set_election_timeout(follower.now, ms(left));
    follower
}

#[test]
fn it_knows_when_it_has_heard_from_its_leader_and_when_its_timer_was_started() {
    assert_eq!(Single::follower(1, None, &[]).server.state().leader_heard(), None);
    let follower = following(Config::default(), 200);
    assert_eq!(follower.server.state().leader_heard(), Some(follower.now));
    assert_eq!(follower.server.timer_set(), follower.now);
}

#[test]
fn a_new_seed_changes_the_next_timeout_but_not_the_running_one() {
    let [usual, rerolled] = [None, Some(99)].map(|seed| {
        let mut follower = following(Config::default(), 200);
        seed.inspect(|seed| follower.server.reroll(*seed));
        [deadline(&follower), deadline(follower.receive(S2, 1, append((0, 0), &[], 0)))]
    });
    assert_eq!(usual[0], rerolled[0]);
    assert_ne!(usual[1], rerolled[1]);
}

/// Figure 2 resets the timer only for a leader's message or a granted vote. etcd also resets it in each new term, and
/// hashicorp/raft does when a candidate becomes a follower.
#[test]
fn a_higher_term_restarts_the_timer_only_as_in_etcd_or_hashicorp_raft() {
    let restarts = |config, is_candidate: bool| {
        let mut single = Single::configured(config, 1, None, &[]);
        if is_candidate {
            single.step(Input::Campaign).sync();
        }
        single.pass(20).receive(S2, 9, vote_reply(false));
        single.server.timer_set() == single.now
    };
    let basic = Config::default();
    for (config, as_follower_and_candidate) in [
        (basic, [false, false]),
        (Config { ticks: true, ..basic }, [true, true]),
        (Config { periodic_timer: true, ..basic }, [false, true]),
    ] {
        assert_eq!([restarts(config, false), restarts(config, true)], as_follower_and_candidate);
    }
}

#[test]
fn with_a_periodic_timer_a_heartbeat_only_postpones_a_deadline_that_is_too_close() {
    let config = Config { periodic_timer: true, ..Config::default() };
    for (left, postponed_by) in [(149, ms(150)..=ms(300)), (150, ms(0)..=ms(0)), (151, ms(0)..=ms(0))] {
        let mut follower = following(config, left);
        let before = deadline(&follower);
        let after = deadline(follower.receive(S2, 1, append((0, 0), &[], 0)));
        assert!(before <= after && postponed_by.contains(&after.since(before)), "{left} ms left");
    }
}

/// Thesis 4.2.3 ignores candidates for the shortest timeout, which is 150 ms. hashicorp/raft does until its timer expires.
#[test]
fn as_in_hashicorp_raft_it_ignores_candidates_until_its_timer_expires_except_its_leader() {
    let config = Config { sticky_until_timeout: true, ..Config::default() };
    let ignores = |left, candidate, after| {
        let follower = following(config, left);
        follower.server.sticks_to_leader(candidate, VotePurpose::Elect, follower.now + ms(after))
    };
    assert_eq!([249, 250, 251].map(|after| ignores(250, S3, after)), [true, false, false]);
    assert!(!ignores(250, S2, 100), "its leader may ask again");
    assert!(ignores(10, S3, 100), "the shortest timeout applies in any case");
    assert_eq!(following(config, 250).receive(S3, 2, request_vote(0, 0)).term(), 1);
}
