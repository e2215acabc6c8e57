//! A server explains a decision once, when it makes it, and does nothing if nothing has changed.

use raft::{
    Config, Corner, Effect, Flaw, Flaws, Input, LogIndex, Reason, Role, ServerSet, Term, VotePurpose,
};

use crate::common::single::{Single, append, ask, matches, vote_reply};
use crate::common::{S1, S2, S3, S4, command};

fn flawed(flaw: Flaw) -> Config {
    Config { flaws: Flaws::only(flaw), ..Config::default() }
}

fn count(single: &Single, is_counted: fn(&Reason) -> bool) -> usize {
    single.reasons().into_iter().filter(is_counted).count()
}

fn has_written(single: &Single) -> bool {
    single.effects.iter().any(|effect| matches!(effect, Effect::Write { .. }))
}

#[test]
fn a_follower_learns_of_each_commit_once() {
    let mut follower = Single::follower(1, None, &[1]);
    let is_news = |reason: &Reason| matches!(reason, Reason::LearnedCommit { .. });
    assert_eq!([(); 2].map(|()| count(follower.receive(S2, 1, append((1, 1), &[], 1)), is_news)), [1, 0]);
}

#[test]
fn a_command_doesnt_change_the_configuration() {
    let mut follower = Single::follower(1, None, &[]);
    follower.receive(S2, 1, append((0, 0), &[1], 0));
    assert_eq!(count(&follower, |reason| matches!(reason, Reason::AdoptedMembership { .. })), 0);
}

#[test]
fn a_candidate_knows_who_has_granted_and_who_has_refused_a_vote() {
    let mut single = Single::candidate(2, &[]);
    single.receive(S2, 2, vote_reply(true)).receive(S3, 2, vote_reply(false));
    let Role::Candidate(candidate) = single.server.role() else { panic!("two votes are too few") };
    assert_eq!(candidate.granted(), ServerSet::from_iter([S1, S2]));
    assert_eq!(candidate.refused(), ServerSet::from_iter([S3]));
}

/// Thesis 9.6: a server in a Pre-Vote hasn't become a candidate yet.
#[test]
fn only_a_real_candidate_loses_an_election_to_a_leader() {
    for pre_vote in [false, true] {
        let mut single = Single::configured(Config { pre_vote, ..Config::default() }, 1, None, &[]);
        let term = single.wait().sync().term();
        let follows = Reason::FollowsLeader { leader: S2, term: Term(term), was_candidate: !pre_vote };
        assert!(single.receive(S2, term, append((0, 0), &[], 0)).reasons().contains(&follows));
    }
}

#[test]
fn a_leader_only_reports_a_match_that_is_higher_than_before() {
    let mut leader = Single::leader(3, &[1, 1]);
    let is_news = |reason: &Reason| matches!(reason, Reason::FollowerMatched { .. });
    assert_eq!([2, 2, 1].map(|index| count(leader.receive(S2, 3, matches(index)), is_news)), [1, 0, 0]);
}

/// §5.4.2: "Raft never commits log entries from previous terms by counting replicas".
#[test]
fn a_leader_says_once_why_it_doesnt_commit_an_entry_of_an_earlier_term() {
    let mut leader = Single::leader(3, &[1]);
    let is_withheld = |reason: &Reason| matches!(reason, Reason::WithheldCommit { index: LogIndex(1), .. });
    assert_eq!([S2, S3, S4].map(|from| count(leader.receive(from, 3, matches(1)), is_withheld)), [0, 1, 0]);
}

#[test]
fn a_leader_that_needs_no_quorum_commits_each_entry_once() {
    let mut leader = Single::leader_with(flawed(Flaw::CommitWithoutQuorum), 3, &[]);
    let is_commit = |reason: &Reason| matches!(reason, Reason::Committed { .. });
    assert_eq!(count(leader.step(Input::Propose(command(1))).sync(), is_commit), 1);
    assert_eq!(count(leader.step(Input::SnapshotTaken([1].into())).sync(), is_commit), 0);
    // Without entries, there is nothing to commit or to withhold.
    let elected = Single::leader_with(flawed(Flaw::CommitWithoutQuorum), 3, &[]);
    assert!(!elected.reasons().iter().any(|reason| matches!(reason, Reason::WithheldCommit { .. })));
}

#[test]
fn a_flaw_that_deletes_entries_writes_nothing_if_there_are_none_to_delete() {
    assert!(!has_written(&Single::leader_with(flawed(Flaw::LeaderDropsUncommitted), 3, &[])));
    let mut follower = Single::configured(flawed(Flaw::TruncateOnStaleAppend), 1, None, &[1]);
    assert!(!has_written(follower.receive(S2, 1, append((1, 1), &[], 0))));
}

#[test]
fn the_flaw_in_pre_vote_only_ignores_requests_from_another_term() {
    let answers = |term| {
        let mut follower = Single::configured(flawed(Flaw::NoPreVoteReply), 2, None, &[]);
        follower.receive(S2, term, ask((0, 0), VotePurpose::PreVote)).sent().len()
    };
    assert_eq!([answers(1), answers(2)], [0, 1]);
}

/// Otherwise a test that names a corner would pass without reaching its case.
#[test]
fn ordinary_replication_and_an_ordinary_transfer_reach_no_corner() {
    drop(Corner::take_reached());
    Single::follower(1, None, &[]).receive(S2, 1, append((0, 0), &[1], 0));
    let mut leader = Single::leader(3, &[1]);
    leader.receive(S2, 3, matches(1)).step(Input::TransferLeadership(S4));
    leader.server.reconfigure(leader.now, Config { backtracking: true, ..Config::default() });
    assert_eq!(Vec::from_iter(Corner::take_reached()), []);
}
