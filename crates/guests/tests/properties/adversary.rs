//! The adversary harms no correct program, and each attack finds the bug that it aims at.

use std::ops::Range;

use guests::{Attempt, attack, attack_with, repeats, shorten};
use swarm::Attack;

use crate::students::{Bug, Habits, Saves, Students};

pub(crate) fn check_correct(seeds: Range<u64>) {
    for seed in seeds {
        let (habits, servers) = (Habits::new(seed), [5, 5, 5, 3, 4, 7, 2, 1, 9][seed as usize % 9]);
        let Attempt { wrong, outcome, .. } = attack(seed, servers, &mut Students::new(habits));
        assert_eq!((wrong, outcome.failure), (None, None), "seed {seed}, {servers} servers, {habits:?}");
        let failure =
            attack_with(Attack::StaleRead, seed, servers, &mut Students::new(habits)).outcome.failure;
        assert_eq!(failure, None, "a read in seed {seed}, {servers} servers, {habits:?}");
    }
}

#[test]
#[ignore = "slow"]
fn the_adversary_harms_no_correct_program() {
    check_correct(0..12);
}

#[test]
#[ignore = "slow"]
fn sweep_the_adversary_harms_no_correct_program_in_many_runs() {
    check_correct(12..150);
}

/// The first of six runs of this attack that finds the bug. The other habits depend on the seed.
fn found(aim: Attack, bug: Bug, is_silent: bool) -> Option<(Attempt, Students)> {
    (0..24).filter(|seed| Attack::of(*seed) == aim).find_map(|seed| {
        // A no-op, or snapshots, would hide some of these bugs.
        let usual = Habits { no_op: false, snapshots: false, saves: Saves::AtOnce, ..Habits::new(seed) };
        let mut students = Students::new(Habits { bug: Some(bug), is_silent, ..usual });
        let attempt = attack(seed, 5, &mut students);
        attempt.wrong.is_some().then_some((attempt, students))
    })
}

#[test]
#[ignore = "slow"]
fn each_attack_finds_its_bug_even_if_the_servers_log_nothing() {
    for (aim, bug, expected) in [
        (Attack::LateReply, Bug::CountsLateReply, "without a majority"),
        (Attack::Figure8, Bug::CommitsOldTerm, "of an earlier term"),
        (Attack::VoteAcrossRestart, Bug::LosesVote, "without its vote"),
        (Attack::OldAppend, Bug::CutsAfterNewEntries, "nothing conflicts"),
    ] {
        let headline = found(aim, bug, false).and_then(|(attempt, _)| Some(attempt.wrong?.headline));
        assert!(
            headline.as_ref().is_some_and(|headline| headline.contains(expected)),
            "{aim:?}: {headline:?}"
        );
        // Without a log, a commit shows only in an answer, and no client waits for an entry of an earlier term.
        assert!(aim == Attack::Figure8 || found(aim, bug, true).is_some(), "{aim:?} without a log");
    }
}

#[test]
fn a_read_at_a_deposed_leader_is_found_to_be_stale_in_every_run() {
    for (seed, servers) in (0..6).zip([5, 3, 4].into_iter().cycle()) {
        // An unsure answer promises nothing.
        let habits = Habits { bug: Some(Bug::ReadsAlone), is_unsure: false, ..Habits::new(seed) };
        let wrong = attack_with(Attack::StaleRead, seed, servers, &mut Students::new(habits)).wrong;
        assert_eq!(
            wrong.map(|wrong| wrong.rule),
            Some(check::Property::Linearizability.id()),
            "seed {seed}, {habits:?}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn an_attack_can_be_shortened_and_repeated_without_the_adversary() {
    let (failed, mut students) = found(Attack::LateReply, Bug::CountsLateReply, false).expect("see above");
    assert!(repeats(&failed, &mut students));
    let faults = failed.outcome.faults;
    let short = shorten(failed, &|| false, &mut students);
    assert!(short.outcome.faults < faults && repeats(&short, &mut students));
}
