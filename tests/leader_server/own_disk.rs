//! What waits for the leader's own disk, and what a leader owes to a cluster with witnesses.

use raft::{Change, Config, Effect, Input, Mark, Role, ServerId, ServerSet};

use crate::common::single::{Single, matches, vote_reply};
use crate::common::{S1, S2, S3, S4, S5, command};

/// A leader of term 3 whose followers have all confirmed its log, which has one entry of that term.
fn settled(config: Config) -> Single {
    let mut leader = Single::leader_with(config, 3, &[]);
    leader.step(Input::Propose(command(1))).sync();
    for follower in [S2, S3, S4, S5] {
        leader.receive(follower, 3, matches(1));
    }
    leader
}

/// Proposes a command, and returns the mark of the leader's write.
fn propose(leader: &mut Single) -> Mark {
    let written = |effect: &Effect| if let Effect::Write { mark, .. } = effect { Some(*mark) } else { None };
    leader.step(Input::Propose(command(2))).effects.iter().find_map(written).expect("it writes the entry")
}

/// The followers whose messages of the last step only leave once this write is durable.
fn waiting_for(write: Mark, leader: &Single) -> Vec<ServerId> {
    let waiting = |effect: &Effect| match effect {
        Effect::Send { message, after } if write <= *after => Some(message.to),
        _ => None,
    };
    leader.effects.iter().filter_map(waiting).collect()
}

fn with_witnesses(witnesses: &[ServerId]) -> Config {
    Config { witnesses: ServerSet::from_iter(witnesses.iter().copied()), ..Config::default() }
}

/// Thesis 10.2.1: "The leader may even commit an entry before it has been written to its own disk". etcd doesn't.
#[test]
fn as_in_etcd_it_sends_an_entry_at_once_but_commits_it_only_after_its_own_write() {
    let mut leader = settled(Config { leader_waits: true, ..Config::default() });
    let write = propose(&mut leader);
    assert_eq!((leader.sent().len(), waiting_for(write, &leader)), (4, vec![]));
    assert_eq!(waiting_for(write, leader.wait()), [S2, S3, S4, S5], "heartbeats wait");
    for follower in [S2, S3, S4] {
        leader.receive(follower, 3, matches(2));
    }
    assert_eq!(leader.commit_index(), 1);
    assert_eq!(leader.sync().commit_index(), 2);
}

#[test]
fn only_witnesses_that_a_majority_needs_wait_for_the_leaders_write() {
    for (witnesses, waiting) in [(&[S4, S5][..], &[][..]), (&[S3, S4, S5], &[S3, S4, S5])] {
        let mut leader = settled(with_witnesses(witnesses));
        let write = propose(&mut leader);
        assert_eq!(waiting_for(write, &leader), waiting);
    }
}

fn successor(leader: &Single) -> Option<ServerId> {
    let Role::Leader(role) = leader.server.role() else { panic!("it has stepped down") };
    role.successor(leader.server.state())
}

#[test]
fn it_only_needs_a_successor_if_it_removes_itself_from_a_guarded_cluster_with_witnesses() {
    let guarded = with_witnesses(&[S3, S4, S5]);
    assert_eq!(successor(&settled(guarded)), None);
    for (config, expected) in
        [(guarded, Some(S2)), (Config { guards_data: false, ..guarded }, None), (Config::default(), None)]
    {
        assert_eq!(successor(settled(config).step(Input::ChangeMembership(Change::Remove(S1)))), expected);
    }
}

/// Otherwise only witnesses would have the whole log, and they would refuse the only possible candidate (§5.4.1).
#[test]
fn it_leaves_only_when_a_server_that_can_lead_has_its_whole_log() {
    let mut leader = settled(with_witnesses(&[S3, S4, S5]));
    leader.step(Input::ChangeMembership(Change::Remove(S1))).sync();
    for witness in [S3, S4, S5] {
        leader.receive(witness, 3, matches(2));
    }
    assert_eq!((leader.commit_index(), leader.role()), (2, "leader"));
    assert_eq!(leader.receive(S2, 3, matches(2)).role(), "follower");
}

/// Its removal can only be committed together with an entry of its own term (§5.4.2), so it must still accept a command.
#[test]
fn it_has_no_successor_until_its_log_has_an_entry_of_its_term() {
    let mut leader = settled(with_witnesses(&[S3, S4, S5]));
    leader.step(Input::ChangeMembership(Change::Remove(S1))).sync();
    leader.step(Input::Resign).step(Input::Campaign).sync();
    for voter in [S2, S3, S4] {
        leader.receive(voter, 4, vote_reply(true));
    }
    assert_eq!(successor(&leader), None);
    assert_eq!(successor(leader.step(Input::Propose(command(3)))), Some(S2));
}
