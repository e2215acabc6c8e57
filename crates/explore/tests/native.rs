//! A model checker that explores everything that can happen to three real servers within bounds.
//!
//! `cargo test -p raft-explore -- --nocapture --include-ignored` prints the number of states, and for each
//! deliberate flaw the shortest way to violate a property.
#![cfg(not(target_arch = "wasm32"))]
#![allow(clippy::print_stdout, reason = "the number of states is part of the answer")]

use experiment::Experiment;
mod paper;

use explore::{Bounds, Law, Search, Start};
use raft::{Config, Flaw, Flaws, Reason, Refusal, ServerSet, Term, Time};
use sim::{Action, Setting};

/// Two terms, two campaigns, two commands and no crash. Messages can be lost, delayed, reordered and
/// duplicated without limit.
fn bounds() -> Bounds {
    Bounds { terms: 2, campaigns: 2, campaigners: vec![1], commands: 2, ..Bounds::default() }
}

/// All timeouts are the same, because only their order matters.
fn config() -> Config {
    let shortest = Config::default().election_timeout_min;
    Config { election_timeout_max: shortest, ..Config::default() }
}

fn fresh(config: Config, slow: ServerSet) -> Start {
    Start::with_slow_disks(3, config, slow)
}

fn explore(start: Start, bounds: &Bounds) -> Search {
    let mut search = Search::new(start, bounds.clone());
    search.run(usize::MAX);
    search
}

/// Checks that all properties hold in all states. `at_least` guards against a search that has become empty.
fn check(name: &str, bounds: &Bounds, at_least: usize) -> Search {
    check_from(fresh(config(), ServerSet::EMPTY), name, bounds, at_least)
}

fn check_from(start: Start, name: &str, bounds: &Bounds, at_least: usize) -> Search {
    let found = explore(start, bounds);
    println!("{name}: {} states, the farthest after {} steps", found.states(), found.depth());
    if let Some(broken) = found.broken() {
        panic!("{name}: {:?} is broken\n{}", broken.law, broken.story.join("\n"));
    }
    assert!(at_least <= found.states(), "{name}: only {} states", found.states());
    found
}

fn happened(found: &Search, what: impl Fn(&Reason) -> bool) -> bool {
    found.reasons().any(what)
}

#[test]
#[ignore = "slow"]
fn all_properties_hold_for_two_terms_and_two_commands() {
    let found = check("two terms, two campaigns, two commands", &bounds(), 70_000);
    assert_eq!((found.led(), found.committed()), (Term(2), 2));
    let is_behind =
        |reason: &Reason| matches!(reason, Reason::RefusedVote { because: Refusal::LogBehind { .. }, .. });
    assert!(happened(&found, is_behind), "the election restriction must refuse a vote");
    assert!(happened(&found, |reason| matches!(reason, Reason::RefusedMismatch { .. })));
    assert!(happened(&found, |reason| matches!(reason, Reason::DeletedConflict { .. })));
    assert!(happened(&found, |reason| matches!(reason, Reason::WithheldCommit { .. })));
}

/// Split votes, repeated campaigns, and one crash of any server at any moment.
#[test]
#[ignore = "slow"]
fn all_properties_hold_with_many_campaigns_and_a_crash() {
    let many = Bounds { campaigns: 6, commands: 1, crashes: 1, ..bounds() };
    let found = check("two terms, any campaigns, one command, one crash", &many, 100_000);
    assert_eq!((found.led(), found.committed()), (Term(2), 1));
}

/// With heartbeats, a leader resends unacknowledged entries and distributes its commit index.
#[test]
#[ignore = "slow"]
fn all_properties_hold_when_a_leader_resends_entries() {
    let again = Bounds { terms: 1, campaigns: 1, commands: 1, beats: 2, ..bounds() };
    check("one term, one command, two heartbeats", &again, 10_000);
    let later = Bounds { commands: 1, beats: 1, ..bounds() };
    check("two terms, one command, one heartbeat", &later, 1_000_000);
}

/// Followers report where a conflict starts, entries are pipelined, new leaders append a no-op, and each
/// batch holds one entry.
#[test]
#[ignore = "slow"]
fn all_properties_hold_with_the_options_on() {
    let config = Config { backtracking: true, no_op: true, max_in_flight: 2, max_batch: 1, ..config() };
    let options = Bounds { commands: 1, ..bounds() };
    let found =
        check_from(fresh(config, ServerSet::EMPTY), "the same with options, one command", &options, 10_000);
    assert_eq!((found.led(), found.committed()), (Term(2), 3));
}

/// A crash loses pending disk writes, and a reply is sent only after the write it depends on.
#[test]
#[ignore = "slow"]
fn all_properties_hold_with_slow_disks() {
    let [s1, s2] = [1, 2].map(|number| [raft::ServerId::new(number)].into_iter().collect());
    let of = |commands| Bounds { commands, crashes: 1, ..bounds() };
    let all = fresh(config(), ServerSet::first(3));
    check_from(all, "all disks slow, two campaigns, one crash", &of(0), 50_000);
    for (name, slow) in [("S1", s1), ("S2", s2)] {
        let found = check_from(
            fresh(config(), slow),
            &format!("{name}'s disk slow, one command, one crash"),
            &of(1),
            100_000,
        );
        assert_eq!((found.led(), found.committed()), (Term(2), 1));
    }
}

/// Dropping messages that can no longer have an effect makes the search feasible, and hides nothing. Keeping
/// them leads to the same host states, with thirty times as many states in total.
#[test]
#[ignore = "slow"]
fn dropping_dead_messages_hides_no_state_of_a_server() {
    let small = Bounds { commands: 1, ..bounds() };
    let [forgetting, keeping] =
        [false, true].map(|keep_dead| check("one command", &Bounds { keep_dead, ..small.clone() }, 5_000));
    assert!(10 * forgetting.states() < keeping.states());
    assert_eq!(forgetting.host_prints(), keeping.host_prints());
}

/// Shows that the check can fail: each flaw violates the expected property within its bounds. The last number
/// is the length of the shortest counterexample.
#[test]
#[ignore = "slow"]
fn each_flaw_violates_the_expected_property() {
    let crash = Bounds { commands: 0, crashes: 1, ..bounds() };
    let command = Bounds { commands: 1, ..bounds() };
    let both = Bounds { crashes: 1, ..command.clone() };
    // S1 and S2 never hear from each other, so each learns the other's terms from S3.
    let three_terms = Bounds { terms: 3, campaigns: 4, commands: 3, cut: true, ..bounds() };
    let four_terms = Bounds { terms: 4, campaigns: 5, commands: 2, cut: true, ..bounds() };
    let none = ServerSet::EMPTY;
    let [s1, s3] = [1, 3].map(|number| [raft::ServerId::new(number)].into_iter().collect());
    let table = [
        (Flaw::VoteTwice, none, crash.clone(), Law::ElectionSafety, 7),
        (Flaw::ForgetTerm, none, crash.clone(), Law::ElectionSafety, 7),
        (Flaw::SkipElectionRestriction, none, command.clone(), Law::LeaderCompleteness, 11),
        (
            Flaw::CompareLogByIndexOnly,
            none,
            Bounds { campaigners: vec![1, 2, 2, 1], ..three_terms.clone() },
            Law::LeaderCompleteness,
            18,
        ),
        (
            Flaw::CommitOldTerm,
            none,
            Bounds { campaigners: vec![1, 2, 2, 1, 2], ..four_terms.clone() },
            Law::LeaderCompleteness,
            23,
        ),
        (Flaw::CommitWithoutQuorum, none, command.clone(), Law::LeaderCompleteness, 7),
        (
            Flaw::SkipConsistencyCheck,
            none,
            Bounds { campaigners: vec![1, 2, 2, 3], ..three_terms.clone() },
            Law::LogMatching,
            19,
        ),
        (Flaw::TruncateOnStaleAppend, none, command.clone(), Law::LeaderCompleteness, 12),
        (Flaw::AcknowledgeBeforeDurable, s3, crash, Law::ElectionSafety, 7),
        (Flaw::LeaderCountsUnsyncedSelf, s1, both, Law::LeaderCompleteness, 14),
    ];
    for (flaw, slow, bounds, law, steps) in table {
        let config = Config { flaws: Flaws::only(flaw), ..config() };
        let found = explore(fresh(config, slow), &bounds);
        let broken = found.broken().unwrap_or_else(|| panic!("{} violates nothing", flaw.name()));
        let (name, count) = (flaw.name(), broken.story.len());
        println!("\n{name} breaks {:?} after {count} steps:\n{}", broken.law, broken.story.join("\n"));
        assert_eq!((broken.law, count), (law, steps), "{name}");
        let retold = Search::new(fresh(config, slow), bounds.clone()).retell(&broken.moves);
        assert_eq!(retold.map(|story| story.len()), Some(steps), "{name}");
        // Without the flaw, the same bounds are safe. One case is skipped because it has too many states.
        if flaw != Flaw::SkipConsistencyCheck {
            check_from(fresh(self::config(), slow), &format!("without {name}"), &bounds, 1_000);
        }
    }
}

/// Like the first check, but with any number of campaigns, which takes too long to run regularly.
#[test]
#[ignore = "by hand: it takes minutes"]
fn by_hand_all_properties_hold_for_two_terms_two_commands_and_any_campaigns() {
    check("two terms, any campaigns, two commands", &Bounds { campaigns: 6, ..bounds() }, 2_000_000);
}

/// A search from a world of the laboratory, in which the leader has just crashed.
#[test]
fn a_search_can_begin_at_any_moment() {
    let text =
        "servers 3\nelect S1 with S2\ncut S1 <-> S3\nrequest set x 1\nuntil S2 commit 1\nheal\ncrash S1";
    let mut run = Experiment::new(text.parse().unwrap()).unwrap();
    run.run(Time::from_micros(u64::MAX), u64::MAX, |now| now.director().has_ended());
    let bounds = Bounds { terms: 3, campaigns: 2, ..Bounds::default() };
    let safe = explore(Start::of(run.world()).unwrap(), &bounds);
    assert!(safe.broken().is_none() && Term(1) < safe.led(), "{:?}", safe.broken());
    run.act(Action::Set(Setting::Flaw(Flaw::SkipElectionRestriction, true))).unwrap();
    let flawed = explore(Start::of(run.world()).unwrap(), &bounds);
    assert_eq!(flawed.broken().map(|broken| broken.law), Some(Law::LeaderCompleteness));
}

#[test]
fn there_are_as_many_states_as_in_a_model_written_from_the_paper_alone() {
    for (terms, campaigns) in [(1, 1), (1, 2), (2, 2)] {
        let bounds = Bounds {
            terms: terms.into(),
            campaigns,
            campaigners: vec![1],
            keep_dead: true,
            ..Bounds::default()
        };
        let found = explore(fresh(config(), ServerSet::EMPTY), &bounds);
        assert_eq!(found.states(), paper::states(terms, campaigns), "{terms} terms, {campaigns} campaigns");
    }
}
