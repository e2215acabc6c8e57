//! A leader's timers: heartbeats, leadership transfers (thesis 3.10) and leases (thesis 6.4.1).

use raft::{AppendOutcome, ClientId, Config, Duration, Input, Leader, LogIndex, Role, ServerSet, Timer};

use crate::common::single::{Single, matches, reply_in};
use crate::common::{S2, S3, S4};

const fn ms(millis: u64) -> Duration {
    Duration::from_millis(millis)
}

fn role(leader: &Single) -> &Leader {
    let Role::Leader(role) = leader.server.role() else { panic!("it has stepped down") };
    role
}

#[test]
fn new_options_dont_move_a_heartbeat_that_is_due_in_time() {
    let mut leader = Single::leader(3, &[]);
    let elected = leader.now;
    leader.pass(20).server.reconfigure(elected + ms(20), Config { no_op: true, ..Config::default() });
    assert_eq!((leader.server.timer_set(), leader.server.deadline()), (elected, Some(elected + ms(50))));
}

/// "If leadership transfer does not complete after about an election timeout, the prior leader aborts the transfer".
#[test]
fn a_transfer_is_aborted_after_an_election_timeout_even_between_two_heartbeats() {
    let mut leader = Single::leader(3, &[]);
    let began = leader.pass(20).step(Input::TransferLeadership(S4)).now;
    assert_eq!(leader.pass(299).server.timer(), Some((Timer::Transfer, began + ms(300))));
    assert_eq!(role(leader.pass(1)).transferring_to(), None);
}

#[test]
fn a_new_leader_waits_three_election_timeouts_before_it_hands_over_to_a_preferred_server() {
    let config = Config { preferred: ServerSet::from_iter([S2]), ..Config::default() };
    let mut leader = Single::leader_with(config, 3, &[]);
    assert_eq!(role(leader.pass(899).receive(S2, 3, matches(0))).transferring_to(), None);
    assert_eq!(role(leader.pass(1).receive(S2, 3, matches(0))).transferring_to(), Some(S2));
}

/// The lease counts from the time at which the heartbeats were sent.
#[test]
fn replies_that_arrive_after_the_next_heartbeat_still_give_a_lease() {
    let config = Config { lease_reads: true, leader_stickiness: true, ..Config::default() };
    let mut leader = Single::leader_with(config, 3, &[]);
    let sent = leader.now;
    let round = leader.round();
    leader.wait();
    for follower in [S2, S3] {
        leader.receive(follower, 3, reply_in(round, AppendOutcome::Matches { match_index: LogIndex::ZERO }));
    }
    assert_eq!(role(&leader).lease(leader.server.state(), leader.now), Some(sent + config.lease()));
}

/// ClientQuery 3 (thesis figure 6.1): "Save commitIndex as local variable readIndex".
#[test]
fn a_read_that_waits_for_its_heartbeats_has_the_commit_index_as_its_read_index() {
    let mut leader = Single::leader_with(Config { no_op: true, ..Config::default() }, 3, &[]);
    leader.sync().receive(S2, 3, matches(1)).receive(S3, 3, matches(1)).read(7);
    assert_eq!([7, 8].map(|serial| role(&leader).read_index(ClientId(1), serial)), [Some(LogIndex(1)), None]);
}
