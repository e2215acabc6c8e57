//! The further checks of `raft-lab try` accuse no correct program, and notice each bug whatever the program's habits are.

use std::ops::Range;

use guests::{Doubt, Examined, attack, attack_with, attempt, late_reply, repeats};
use swarm::{Attack, Plan};

use crate::plan;
use crate::students::{Bug, Habits, Students};

/// A program that logs all that it does. Its other habits depend on the seed.
fn with_bug(bug: Bug, seed: u64) -> Examined<Students> {
    let usual =
        Habits { is_silent: false, is_terse: false, polls: seed.is_multiple_of(2), ..Habits::new(seed) };
    Examined::new(Students::new(Habits { bug: Some(bug), logs_early: false, ..usual }))
}

pub(crate) fn check_correct(seeds: Range<u64>) {
    for seed in seeds {
        let habits = Habits { polls: seed % 4 == 1, checks_quorum: seed % 3 == 2, ..Habits::new(seed) };
        let students = &mut Examined::new(Students::new(habits));
        let tried = if seed % 5 == 4 { attack(seed, 5, students) } else { attempt(&plan(seed), students) };
        assert_eq!(tried.outcome.failure, None, "seed {seed}, {habits:?}");
        let mut doubts: Vec<Doubt> = students.doubts().cloned().collect();
        // A log doesn't show whether the leader's check or a message of the same turn has made it step down.
        doubts.retain(|doubt| !(habits.checks_quorum && doubt.kind == "YieldedToOlderTerm"));
        doubts.extend(students.test_timer(&mut |_| true));
        assert_eq!(doubts, [], "seed {seed}, {habits:?}");
    }
}

#[test]
fn a_correct_program_is_not_doubted() {
    check_correct(0..1);
}

#[test]
#[ignore = "slow"]
fn a_correct_program_is_not_doubted_whatever_its_habits_are() {
    check_correct(1..8);
}

#[test]
#[ignore = "slow"]
fn sweep_a_correct_program_is_doubted_in_none_of_many_runs() {
    check_correct(8..60);
}

#[test]
#[ignore = "slow"]
fn a_leader_that_steps_down_for_an_older_term_fails() {
    for habits in 0..3 {
        let students = &mut with_bug(Bug::YieldsToOlderTerm, habits);
        let failed = (0..40).map(|seed| attack(seed, 5, students)).find(|tried| tried.wrong.is_some());
        let failed = failed.unwrap_or_else(|| panic!("habits {habits}"));
        let headline = &failed.wrong.as_ref().expect("see above").headline;
        assert!(headline.contains("but steps down for a request from term"), "habits {habits}: {headline}");
        assert!(repeats(&failed, students), "habits {habits}");
    }
}

#[test]
#[ignore = "slow"]
fn a_wrong_timer_is_suspected_even_if_the_program_polls_its_clock() {
    for (bug, expected) in [
        (Bug::WaitsForDeposedLeader, "TimerForDeposed"),
        (Bug::WaitsForRefusedCandidate, "TimerForRefused"),
        (Bug::WaitsOnlyIfEntriesFit, "NoTimerForLeader"),
    ] {
        for seed in 0..4 {
            let students = &mut with_bug(bug, seed);
            attack_with(Attack::StaleRead, seed, 5, students);
            let mut kinds: Vec<_> =
                students.test_timer(&mut |_| true).iter().map(|doubt| doubt.kind).collect();
            kinds.dedup();
            assert_eq!(kinds, [expected], "{bug:?}, seed {seed}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_run_ends_soon_after_its_mistake_even_in_a_storm_of_messages() {
    for seed in 0..2 {
        let outcome = attempt(&plan(seed), &mut with_bug(Bug::CutsAndNeverPauses, seed)).outcome;
        let told = outcome.failure.map(|failure| failure.told()).unwrap_or_default();
        assert!(
            told.contains("nothing conflicts") && outcome.events < 25_000,
            "seed {seed}, {}: {told}",
            outcome.events
        );
    }
}

#[test]
#[ignore = "slow"]
fn a_flood_without_a_mistake_ends_the_run() {
    let students = &mut with_bug(Bug::NeverPauses, 1);
    let failure = attempt(&Plan::for_guests(1, 2, &[swarm::Kind::Duplication]), students).outcome.failure;
    let told = failure.map(|failure| failure.told()).unwrap_or_default();
    assert!(told.contains("floods the network") && students.is_flooded(), "{told}");
}

#[test]
fn a_reply_from_an_older_term_is_named_only_if_it_was_counted() {
    let explanation = |servers, bug| {
        let usual = |seed| Habits {
            no_op: false,
            snapshots: false,
            is_silent: false,
            is_terse: false,
            ..Habits::new(seed)
        };
        let tried = |seed| {
            attack_with(
                Attack::LateReply,
                seed,
                servers,
                &mut Students::new(Habits { bug: Some(bug), ..usual(seed) }),
            )
        };
        late_reply(&(0..10).map(tried).find(|tried| tried.wrong.is_some()).expect("the attack finds its bug"))
    };
    let counted = explanation(5, Bug::CountsLateReply).unwrap_or_default();
    assert!(
        counted.contains("seems to have counted") && counted.contains("from the older term"),
        "{counted}"
    );
    assert_eq!(explanation(4, Bug::HalfIsEnough), None);
}
