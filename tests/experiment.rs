//! Runs swarm trials as experiments: the results are the same, and going back restores all watchers.

use experiment::{Destination, Experiment, Landmark};
use raft::{Dice, Duration, Time};
use scenario::scenario_of;
use sim::Moment;
use swarm::{Hunt, Plan, TrialOutcome};

/// The complete observable state at a moment: the moment, the world and the watchers.
#[derive(PartialEq, Debug)]
struct Observation(Moment, u64, String);

fn observe(experiment: &Experiment) -> Observation {
    let watchers = format!("{:?}", experiment.history().observer());
    Observation(experiment.moment(), experiment.world().digest(), watchers)
}

/// A scenario repeats a swarm trial, while the cursor goes back and forth.
fn check(outcome: &TrialOutcome, what: &str) {
    let scenario = scenario_of(&outcome.setup, &outcome.exact(), (outcome.events, outcome.end));
    let mut experiment = Experiment::new(scenario).expect("a valid scenario");
    let mut dice = Dice::new(outcome.digest);
    let mut sights = vec![observe(&experiment)];
    while !experiment.director().has_ended() {
        experiment.step();
        if dice.below(1 + outcome.events / 12) == 0 {
            sights.push(observe(&experiment));
            // Go back, return to the end, and continue as if nothing had happened.
            let then = &sights[dice.below(sights.len() as u64) as usize];
            experiment.seek(then.0);
            assert_eq!(observe(&experiment), *then, "{what}");
            experiment.go(Destination::End).expect("there is an end");
            assert_eq!(Some(&observe(&experiment)), sights.last(), "{what}");
        }
    }
    assert_eq!(experiment.director().failure(), None, "{what}");
    assert_eq!((experiment.world().digest(), experiment.end().events), (outcome.digest, outcome.events));
    let broken = experiment.judges().violations().first();
    let failure = outcome.failure.as_ref();
    assert_eq!(
        broken.map(|verdict| verdict.property),
        failure.and_then(swarm::TrialFailure::property),
        "{what}"
    );
    for then in sights.iter().rev() {
        experiment.seek(then.0);
        assert_eq!(observe(&experiment), *then, "{what}");
    }
    for landmark in Landmark::ALL {
        experiment.seek(Moment { events: outcome.events / 2, at: Time::ZERO });
        experiment.previous(landmark);
        assert!(experiment.moment().events <= outcome.events / 2);
    }
    assert_eq!((experiment.history().branches().len(), experiment.end().events), (1, outcome.events));
}

#[test]
#[ignore = "slow"]
fn going_back_restores_every_moment_under_random_faults() {
    for seed in 0..8 {
        let plan = Plan { length: Duration::from_millis(15_000), ..Plan::new(seed) };
        check(&plan.run(), &format!("seed {seed}"));
    }
}

#[test]
#[ignore = "slow"]
fn a_violation_happens_again_at_the_same_moment() {
    for hunt in Hunt::all().step_by(4) {
        let (seed, outcome) = hunt.find().expect("the swarm finds every flaw");
        check(&outcome, &format!("{:?}, seed {seed}", hunt.flaw));
    }
}
