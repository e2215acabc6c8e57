//! A server can mirror the state that a server of another Raft implementation reports.

use raft::{Effect, LogIndex, Observed, ObservedRole, Role, ServerId, ServerSet, Term};

use crate::common::single::Single;
use crate::common::{S1, S2, entries};

/// A follower in `term` that keeps the first two entries of its log, and hasn't voted.
fn observed(term: u64) -> Observed {
    Observed {
        role: ObservedRole::Follower,
        term: Term(term),
        voted_for: None,
        keeps: LogIndex(2),
        entries: Vec::new().into(),
        commit_index: LogIndex::ZERO,
    }
}

/// Imitates a state, and returns the number of disk writes.
fn imitate(single: &mut Single, observed: Observed) -> usize {
    let mut effects = Vec::new();
    single.server.imitate(single.now, observed, &mut effects);
    effects.iter().filter(|effect| matches!(effect, Effect::Write { .. })).count()
}

#[test]
fn it_takes_over_the_term_the_vote_the_log_and_the_commit_index() {
    let mut single = Single::follower(2, None, &[1, 1, 2, 2]);
    let entries = entries(3, &[3]).into();
    let commit_index = LogIndex(3);
    imitate(&mut single, Observed { voted_for: Some(S2), entries, commit_index, ..observed(3) });
    assert_eq!((single.term(), single.server.state().voted_for()), (3, Some(S2)));
    assert_eq!((single.log(), single.commit_index()), (vec![1, 1, 3], 3));
}

#[test]
fn it_writes_nothing_if_nothing_has_changed() {
    assert_eq!(imitate(&mut Single::follower(2, None, &[1, 1]), observed(2)), 0);
}

#[test]
fn a_candidate_keeps_its_votes_only_within_its_term() {
    let has_vote = |single: &Single, voter: ServerId| match single.server.role() {
        Role::Candidate(candidate) => candidate.granted().contains(voter),
        role => panic!("{role:?} is no candidate"),
    };
    let campaigning =
        |term| Observed { role: ObservedRole::Candidate, voted_for: Some(S1), ..observed(term) };
    let mut single = Single::follower(2, None, &[1, 1]);
    imitate(&mut single, campaigning(3));
    single.server.imitate_vote(S2);
    imitate(&mut single, campaigning(3));
    assert!(has_vote(&single, S2));
    imitate(&mut single, campaigning(4));
    assert!(!has_vote(&single, S2));
    imitate(&mut single, Observed { role: ObservedRole::Leader(ServerSet::first(3)), ..campaigning(4) });
    assert_eq!(single.role(), "leader");
}
