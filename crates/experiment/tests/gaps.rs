//! Tests that a run without a violation reports its gaps: everything that was not checked in the run.

use check::{Gap, Property};
use experiment::run;
use scenario::{Scenario, narrate_gap};

const WRITTEN: &str = "servers 3\nelect S1\nrequest set x 1\nuntil all value x 1\n";

/// Runs a scenario that must pass, and returns what was not checked.
#[track_caller]
fn gaps(text: &str) -> Vec<Gap> {
    let scenario = Scenario::parse(text).unwrap_or_else(|errors| panic!("{errors}\n{text}"));
    let outcome = run(&scenario, &mut |_, _| {}).expect("its setup works");
    assert_eq!((outcome.failures, outcome.violations), (vec![], vec![]), "{text}");
    outcome.gaps
}

#[test]
fn faults_that_raft_tolerates_leave_no_gap() {
    for faults in [
        "crash S1\nuntil a leader within 2s\nrestart S1",
        "partition S1 | S2 S3\nwait 1s\nheal",
        "crash S3\nrequest set x 2\nuntil S1 value x 2\ncompact S1\nrestart S3\nuntil all value x 2",
        "compact all\nwait 50ms\ncrash all\nrestart all",
    ] {
        assert_eq!(gaps(&format!("{WRITTEN}{faults}\nwait 1s")), [], "{faults}");
    }
    assert_eq!(gaps("servers 3\nstate S1 S2 term 4\nelect S1\nrequest set x 1\nuntil all value x 1"), []);
}

#[test]
fn each_violation_that_is_excused_lies_in_a_named_gap() {
    use Property::*;
    let twice =
        "request C2 S1 add x 1\nduplicate C2->S1\nuntil all value x 3\nrequest get x\nuntil C1 answered 3";
    let clash = "servers 3\nstate S1 term 3 log 1 1 3\nstate S2 term 3 log 1 2 3";
    let lacks_committed = "servers 3\nflaw skip-election-restriction\nstate S1 S2 term 1 log 1 commit 1\ncrash S1 S2\n\
                           state S2 term 1 log 1 commit 1\nelect S3";
    for (text, broken, words) in [
        (
            format!("{WRITTEN}{twice}"),
            Linearizability,
            "about x are no longer checked: a command was sent twice",
        ),
        (format!("{WRITTEN}crash S2\nwipe S2\nrestart S2"), Monotonicity, "removed from S2's disk"),
        (
            format!("{WRITTEN}state S1 S2 S3 term 0\nelect S2"),
            ElectionSafety,
            "not compared with earlier ones",
        ),
        (
            format!("{WRITTEN}state S1 S2 S3 term 1\nelect S2"),
            LeaderCompleteness,
            "not compared with earlier ones",
        ),
        (clash.to_owned(), LogMatching, "set by hand"),
        (lacks_committed.to_owned(), LeaderCompleteness, "set by hand"),
    ] {
        let is_named = |gap: &Gap| gap.hides(broken) && narrate_gap(gap).contains(words);
        let gaps = gaps(&text);
        assert!(gaps.iter().any(is_named), "{broken:?} is broken, but the gaps are {gaps:?} in\n{text}");
    }
}

#[test]
fn a_read_that_waits_beyond_the_limit_is_named() {
    let writes = "request C2 S1 add x 1\nuntil C2 answered\n".repeat(check::Linearizability::MAX_SEEN + 1);
    let slow_read = "option client-patience 60s\nelect S1\nrequest C1 S1 get x\nhold C1->S1";
    let gaps = gaps(&format!("servers 3\n{slow_read}\n{writes}release C1->S1\nuntil C1 answered"));
    assert!(
        matches!(&gaps[..], [gap] if narrate_gap(gap).starts_with("A read of x was not checked")),
        "{gaps:?}"
    );
}

#[test]
fn a_sentence_lists_only_a_few_of_many_keys() {
    let writes: String =
        ('a'..='g').map(|key| format!("request set {key} 1\nuntil all value {key} 1\n")).collect();
    let gaps = gaps(&format!("servers 3\nelect S1\n{writes}state S2 term 1"));
    assert!(
        narrate_gap(&gaps[0]).starts_with("Client answers about a, b, c, d and 3 other keys are"),
        "{gaps:?}"
    );
}
