//! Openings and recaps are no stronger than the truth. Each run here refutes a sentence without the words that go with it.

use experiment::{Outcome, run};
use scenario::{Scenario, narrate_verdict};

fn outcome(text: &str, mut on_sentence: impl FnMut(scenario::Sentence)) -> Outcome {
    let scenario = Scenario::parse(&text.replace("; ", "\n")).expect(text);
    let outcome =
        run(&scenario, &mut |_, item| item.sentence().into_iter().for_each(&mut on_sentence)).expect(text);
    assert_eq!(outcome.failures, [], "{text}");
    outcome
}

#[test]
fn a_claim_has_the_condition_without_which_a_run_refutes_it() {
    let notes = lessons::chapters().map(lessons::Chapter::notes);
    let texts =
        notes.flat_map(|notes| [notes.rules.as_flattened(), &[notes.idea, notes.claim, notes.trap]].concat());
    let texts: String = texts.collect();
    for (words, refutation) in [
        (
            "only works if more than half",
            "servers 3; elect S1; wait 50ms; cut S2 S3 -> S1; request set x 1; wait 20s; expect C1 waits and S2 reaches 2",
        ),
        (
            "unless it is in a later term",
            "servers 3; option election-timeout 5s..6s; cut S3 <-> all; campaign S3; wait 10ms; campaign S3; elect S1; \
             heal S1 -> S3; wait 200ms; expect S3 is candidate and S3 said refused-stale-leader and S1 leads",
        ),
        (
            "refuses a candidate whose log is behind its own",
            "state S1 S2 S3 term 4 log 1 2 4 commit 3; state S4 term 4 log 1 2; state S5 term 4 log 1 3; campaign S5; \
             wait 60ms; expect S4 vote S5 and S4 entry 2 term 2 and S5 entry 2 term 3",
        ),
        (
            "a majority of the new members",
            "servers 4; option no-op on; elect S1; until all commit 1; crash S3 S4; remove S4; until S1 commit 2",
        ),
        (
            "Once more than half of the servers are lost",
            "servers 4; elect S1; crash S4; request set x 1; until C1 answered; crash S1 S2; restart S4; wait 1s; \
             force-new-cluster S3 S4; until a leader; request set y 1; until C1 answered; expect leader value x 1",
        ),
    ] {
        outcome(refutation, |_| {});
        assert!(texts.contains(words), "{words}");
    }
}

#[test]
fn the_refusal_of_a_stale_snapshot_cites_the_rule_for_snapshots() {
    let mut rules = Vec::new();
    outcome(
        "servers 3; state S1 S2 term 1 log 1 1 1 snapshot 3 commit 3; state S3 term 1 log 1; intercept hold InstallSnapshot; \
         elect S1; until message InstallSnapshot; elect S2; deliver S1->S3 InstallSnapshot",
        |sentence| rules.extend(sentence.source.map(|source| source.rule.to_string())),
    );
    assert_eq!(rules.last().map(String::as_str), Some("InstallSnapshot 1"), "{rules:?}");
}

#[test]
fn a_verdict_names_the_term_of_the_leader_and_not_that_of_its_entry() {
    let outcome = outcome(
        "option election-timeout 100s..120s; state S1 S2 S3 S4 term 4 log 1 2 commit 2; state S5 term 4 log 1 3; elect S5; \
         wait 200ms; expect violation committed-stays",
        |_| {},
    );
    let verdict =
        outcome.violations.iter().find(|verdict| verdict.property == check::Property::CommittedStays);
    let detail = narrate_verdict(verdict.expect("it is expected")).detail;
    assert!(detail.contains("term 5") && !detail.contains("term 3"), "{detail}");
}
