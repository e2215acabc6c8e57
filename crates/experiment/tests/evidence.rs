//! Tests for the evidence of a violated safety property, which is the list of steps that show the violation.

use check::Property;
use experiment::{Evidence, Experiment};
use raft::{ServerId, ServerSet, Time};
use scenario::Scenario;

const S3: ServerId = ServerId::new(3);

fn ended(text: &str) -> Experiment {
    let scenario = Scenario::parse(text).unwrap_or_else(|errors| panic!("{errors}"));
    let mut experiment = Experiment::new(scenario).expect("its setup works");
    experiment.run(Time::from_micros(u64::MAX), 1_000_000, |now| now.director().has_ended());
    experiment
}

fn evidence(experiment: &Experiment, property: Property) -> Evidence {
    let found = experiment.judges().violations().iter().find(|verdict| verdict.property == property);
    let evidence = experiment.evidence(found.expect("it is broken"), 20_000);
    assert!(!evidence.gave_up);
    let moments = evidence.witnesses.iter().map(|witness| witness.moment);
    assert!(moments.is_sorted(), "{:?}", evidence.witnesses);
    evidence
}

fn described(evidence: &Evidence) -> Vec<&str> {
    evidence.witnesses.iter().map(|witness| &*witness.headline).collect()
}

#[test]
fn the_evidence_for_two_leaders_is_a_server_that_voted_twice() {
    let experiment = ended(include_str!("../../../scenarios/regressions/forgotten-vote.raft"));
    let evidence = evidence(&experiment, Property::ElectionSafety);
    assert_eq!(evidence.shared(), ServerSet::from_iter([S3]));
    assert_eq!(
        described(&evidence),
        [
            "S3 votes for S1 in term 1",
            "S1 becomes leader of term 1",
            "S3 starts in term 1",
            "S3 votes for S2 in term 1",
            "S2 becomes leader of term 1",
        ]
    );
    assert_eq!(
        evidence.verdict.events,
        [evidence.witnesses[1].moment.events, evidence.witnesses[4].moment.events]
    );
}

#[test]
fn the_evidence_for_different_state_machines_names_both_entries() {
    let experiment = ended(include_str!("../../../scenarios/log-figure-8-rule-off.raft"));
    let lost = evidence(&experiment, Property::LeaderCompleteness);
    assert_eq!(described(&lost), ["S1 commits entry 2", "S5 becomes leader of term 5"]);
    let differs = evidence(&experiment, Property::StateMachineSafety);
    let described = described(&differs);
    assert!(described[0].starts_with("S1 applies entry 2 of term 2: “"), "{described:?}");
    assert!(described[1].starts_with("S5 applies entry 2 of term 3: “"), "{described:?}");
}

#[test]
fn the_evidence_for_a_double_execution_includes_the_clients_answer() {
    let experiment = ended(include_str!("../../../scenarios/client-retry-flaw.raft"));
    let twice = evidence(&experiment, Property::ExactlyOnce);
    let [first, again] = described(&twice)[..] else { panic!("{:?}", described(&twice)) };
    assert!(first.contains("applies entry 2 of term 1: “add x 1” (request 1 of client 1)"), "{first}");
    assert!(again.contains("applies entry 3 of term 1: “add x 1” (request 1 of client 1)"), "{again}");
    let answers = evidence(&experiment, Property::Linearizability);
    assert_eq!(described(&answers), ["Client 1 asks to add 1 to x", "Client 1 gets its answer: done"]);
}

/// For every violation in the library of scenarios, each step of the evidence has a description.
#[test]
fn every_witness_has_a_sentence() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../scenarios");
    for file in std::fs::read_dir(folder).expect("the library is there") {
        let Ok(text) = std::fs::read_to_string(file.expect("it can be read").path()) else { continue };
        let experiment = ended(&text);
        for verdict in experiment.judges().violations() {
            let evidence = experiment.evidence(verdict, 20_000);
            assert!(!evidence.gave_up && verdict.events.len() <= evidence.witnesses.len(), "{evidence:?}");
            for witness in &evidence.witnesses {
                assert!(!witness.headline.is_empty() && !witness.headline.ends_with('.'), "{evidence:?}");
            }
        }
    }
}

#[test]
fn the_search_for_evidence_is_limited() {
    let experiment = ended(include_str!("../../../scenarios/regressions/forgotten-vote.raft"));
    let verdict = experiment.judges().violations().last().expect("something is broken");
    let evidence = experiment.evidence(verdict, 3);
    assert!(evidence.gave_up && evidence.majorities.is_empty());
}
