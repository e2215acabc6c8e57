//! Tests of the swarm: what it does, that it finds no failure in correct Raft, and that it finds flaws.

use std::collections::BTreeSet;
use std::mem::discriminant;

use experiment::run;
use raft::{Duration, Flaw};
use scenario::{Scenario, scenario_of};
use sim::{Action, EventKind, ServerAction, Setting, Span, World};
use swarm::{Hunt, Kind, Plan, TrialFailure, TrialOutcome, kind_of};

fn plan(seed: u64) -> Plan {
    Plan { length: Duration::from_millis(4_000), ..Plan::new(seed) }
}

#[test]
fn correct_raft_violates_nothing_and_recovers_after_faults() {
    for seed in 1_000_000..1_000_030 {
        assert_eq!(plan(seed).run().failure, None, "seed {seed}");
    }
}

#[test]
fn correct_raft_violates_nothing_and_recovers_when_disks_fill_up() {
    let fills = |plan: &Plan| plan.shares.iter().any(|(kind, _)| *kind == Kind::FillDisk);
    let mut stops = 0;
    for plan in (500..800).map(plan).filter(fills) {
        let outcome = plan.run();
        assert_eq!(outcome.failure, None, "seed {}", plan.setup.seed);
        let (mut world, mut record) = (World::new(plan.setup).expect("a valid setup"), Vec::new());
        for deed in outcome.deeds {
            world.run_until(deed.at, &mut record);
            let _ = world.act(deed.action, &mut record);
        }
        stops += record.iter().filter(|event| matches!(event.kind, EventKind::Stopped { .. })).count();
    }
    assert!(100 < stops, "only {stops} servers stopped");
}

#[test]
fn the_faults_and_cures_of_operators_violate_nothing_alone_or_together_and_the_cluster_recovers() {
    use ServerAction::*;
    let mut done = Vec::new();
    for plan in
        (1_200..1_700).map(plan).filter(|plan| plan.shares.iter().any(|(kind, _)| Kind::Resign <= *kind))
    {
        let outcome = plan.run();
        assert_eq!(outcome.failure, None, "seed {}", plan.setup.seed);
        done.extend(outcome.deeds.into_iter().filter_map(|deed| {
            if let Action::Server(_, action) = deed.action { Some(action) } else { None }
        }));
    }
    let (time, slow) = (Duration::ZERO, Set(sim::Setting::ApplyTime(None)));
    for action in [
        Resign,
        Prefer,
        MakeWitness,
        ClockForward(time),
        ClockBack(time),
        Corrupt(None),
        slow,
        Restore,
        ForceNewCluster,
    ] {
        let count = done
            .iter()
            .filter(|other| std::mem::discriminant(*other) == std::mem::discriminant(&action))
            .count();
        assert!(5 < count, "{action:?}: {count}");
    }
}

#[test]
fn the_options_of_etcd_violate_nothing_alone_or_together_and_the_cluster_recovers() {
    for mut plan in (2_000_000..2_000_200).map(plan).filter(|plan| !plan.setup.config.lease_reads) {
        let setup = &mut plan.setup;
        let [ticks, windows, waits, late, in_order] = [0, 1, 2, 3, 4].map(|bit| setup.seed >> bit & 1 == 1);
        setup.config = raft::Config {
            ticks,
            quorum_windows: windows,
            leader_waits: waits,
            late_pre_votes: late,
            ..setup.config
        };
        setup.in_order = in_order;
        assert_eq!(plan.run().failure, None, "seed {}", plan.setup.seed);
    }
}

#[test]
fn the_options_of_hashicorp_violate_nothing_alone_or_together_and_the_cluster_recovers() {
    for mut plan in (3_000_000..3_000_200).map(plan) {
        let (config, seed) = (&mut plan.setup.config, plan.setup.seed);
        let [periodic, sticky, lease] = [0, 1, 2].map(|bit| seed >> bit & 1 == 1);
        (config.periodic_timer, config.sticky_until_timeout) = (periodic, sticky);
        config.leader_lease = lease.then_some(config.election_timeout_min);
        assert_eq!(plan.run().failure, None, "seed {seed}");
    }
}

/// In these, only a witness was left with the latest entry, or a leader that removed itself could commit nothing.
#[test]
fn a_cluster_with_a_witness_recovers_after_its_members_have_changed() {
    for seed in [2_020, 6_396, 6_736, 7_076, 7_195, 7_961, 8_704, 9_157] {
        assert_eq!(Plan::new(seed).run().failure, None, "seed {seed}");
    }
}

#[test]
fn later_seeds_send_cas() {
    let swaps = |seed| {
        plan(seed).run().deeds.iter().any(|deed| {
            matches!(
                deed.action,
                Action::Cluster(sim::ClusterAction::Request { operation: sim::Operation::Swap { .. }, .. })
            )
        })
    };
    assert!(!(0..5).any(swaps) && (1_500..1_505).any(swaps));
}

#[test]
fn a_seed_determines_the_outcome() {
    assert_eq!(plan(7).run(), plan(7).run());
    assert_ne!(plan(7).run().digest, plan(8).run().digest);
}

/// The runs cover every action that Raft must tolerate, and no other. Only a server that has left the cluster
/// loses its disk, and only one per run, because two with empty disks could elect each other.
#[test]
fn runs_cover_all_actions_except_losing_writes_and_setting_states() {
    let mut done = Vec::new();
    for seed in (0..150).chain(500..520) {
        let mut wiped = BTreeSet::new();
        for deed in plan(seed).run().deeds {
            match deed.action {
                Action::Server(_, ServerAction::CrashLossy | ServerAction::SetState(_)) => {
                    panic!("seed {seed}: {:?}", deed.action)
                }
                Action::Server(server, ServerAction::WipeDisk) => {
                    wiped.insert(server);
                    assert_eq!(wiped.len(), 1, "seed {seed}");
                }
                _ => {}
            }
            let kind = kind_of(&deed.action);
            if !done.contains(&kind) {
                done.push(kind);
            }
        }
    }
    assert_eq!(done.len(), 37, "all but two of the 39 kinds of action");
}

/// Settings that leases rely on change as well, which must invalidate existing leases.
#[test]
fn runs_change_the_settings_that_leases_rely_on() {
    let mut changed = Vec::new();
    for seed in 0..150 {
        let settings = plan(seed).run().deeds.into_iter().filter_map(|deed| match deed.action {
            Action::Set(setting) => Some(discriminant(&setting)),
            _ => None,
        });
        changed.extend(settings);
    }
    let timeouts = Span { min: Duration::ZERO, max: Duration::ZERO };
    for setting in [
        Setting::LeaseReads(true),
        Setting::LeaderStickiness(true),
        Setting::ElectionTimeout(timeouts),
        Setting::ClockDriftBound(0),
    ] {
        assert!(changed.contains(&discriminant(&setting)), "{setting:?}");
    }
}

#[test]
fn runs_cover_all_cluster_sizes() {
    let sizes: BTreeSet<u8> = (0..200).map(|seed| Plan::new(seed).setup.servers).collect();
    assert_eq!(sizes, (1..=9).collect());
}

/// The first run in which a flaw does harm.
fn found(flaw: Flaw) -> TrialOutcome {
    let hunt = Hunt { flaw };
    let (seed, outcome) = hunt.find().unwrap_or_else(|| panic!("{flaw:?} is not found"));
    assert_eq!(
        hunt.plan_without(seed).run().failure,
        None,
        "{flaw:?}: the run must not fail without the flaw"
    );
    outcome
}

#[test]
#[ignore = "slow"]
fn sweep_every_flaw_does_harm_that_people_notice_within_two_hundred_runs_and_that_disappears_without_it() {
    for hunt @ Hunt { flaw } in Hunt::all() {
        let harm = |seed| Some((seed, hunt.plan_until_harm(seed).run().failure?.name()));
        let (seed, name) = (1..=200).find_map(harm).unwrap_or_else(|| panic!("{flaw:?} is not found"));
        let is_rare = matches!(flaw, Flaw::TrustStaleAcknowledgement | Flaw::SnapshotGoesBack);
        assert!(is_rare || !["durability", "quorum", "monotonic"].contains(&name), "{flaw:?}: {name}");
        assert!(hunt.plan(seed).run().failure.is_some(), "{flaw:?}: `swarm --flaws` must find it, too");
        assert_eq!(hunt.plan_without(seed).run().failure, None, "{flaw:?}: the run must not fail without it");
    }
}

#[test]
fn a_run_until_harm_prints_as_a_scenario_that_expects_everything_it_breaks() {
    let runs = (1..=50).map(|seed| Hunt { flaw: Flaw::VoteTwice }.plan_until_harm(seed).run());
    let small = runs.into_iter().find(|run| run.failure.is_some()).expect("it is found").shrink();
    let scenario = small.scenario("Two leaders").expect("it has failed");
    let outcome = run(&scenario, &mut |_, _| ()).expect("a valid setup");
    assert!(outcome.is_success() && 1 < outcome.expected.len(), "{scenario}\n{:?}", outcome.failures);
}

#[test]
fn a_reduced_run_fails_in_the_same_way() {
    for flaw in [Flaw::CommitWithoutQuorum, Flaw::NoSessions, Flaw::ReadWithoutQuorum] {
        let outcome = found(flaw);
        let small = outcome.shrink();
        let name = |outcome: &TrialOutcome| outcome.failure.as_ref().map(TrialFailure::name);
        assert_eq!(name(&small), name(&outcome));
        assert!(small.faults < outcome.faults && small.faults <= 20, "{flaw:?}: {}", small.faults);
    }
}

#[test]
fn a_failing_run_prints_as_a_scenario_that_reproduces_it() {
    let small = found(Flaw::SkipElectionRestriction).shrink();
    let property = small.failure.as_ref().and_then(TrialFailure::property).expect("a property is broken");
    let text = scenario_of(&small.setup, &small.exact(), (small.events, small.end)).to_string();
    let again = Scenario::parse(&text).unwrap_or_else(|errors| panic!("{errors}\n{text}"));
    let outcome = run(&again, &mut |_, _| ()).expect("a valid setup");
    assert_eq!(outcome.digest, small.digest, "{text}");
    assert!(outcome.violations.iter().any(|violation| violation.property == property), "{text}");
}

#[test]
fn a_successful_run_is_not_reduced() {
    let outcome = plan(3).run();
    assert_eq!(outcome.shrink(), outcome);
}
