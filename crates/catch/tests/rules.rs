//! What counts as a solution, and what doesn't.

use catch::{Attempt, Level, Verdict, attempt};
use raft::Flaw;

#[track_caller]
fn verdict_text(flaw: Flaw, text: &str) -> String {
    attempt(&Level::of(flaw), text).verdict.to_string()
}

/// The text must be refused, with this at the beginning of the message.
#[track_caller]
fn refused(text: &str, expected: &str) {
    let attempt = attempt(&Level::of(Flaw::VoteTwice), text);
    assert!(matches!(attempt.verdict, Verdict::Invalid(_)) && attempt.runs.is_none(), "{text}");
    let verdict_text = attempt.verdict.to_string();
    assert!(verdict_text.starts_with(expected), "{text}\n{verdict_text}");
}

#[test]
fn an_empty_scenario_and_a_crash_of_all_servers_solve_no_level() {
    for level in Level::all() {
        for text in
            ["", "crash all", "crash all\nexpect all is crashed", "crash all\nwait 1s\nexpect no leader"]
        {
            let text = format!("{}{text}", level.start());
            let verdict = attempt(&level, &text).verdict;
            assert!(!matches!(verdict, Verdict::Caught(_)), "{}: {text}", level.flaw.name());
        }
    }
}

#[test]
fn a_solution_needs_an_expectation_of_its_own() {
    for level in Level::all() {
        let (rest, _) = level.solution.rsplit_once('\n').unwrap();
        let rest: String =
            rest.lines().filter(|line| !line.starts_with("never")).map(|line| format!("{line}\n")).collect();
        let verdict = attempt(&level, &(rest + "wait 1s")).verdict;
        assert!(matches!(verdict, Verdict::Invalid(_)), "{}: {verdict}", level.flaw.name());
    }
    refused("servers 3\nelect S1\n\n", "line 2, column 1: end with what you expect");
    refused("until S1 leads\nwait 1s", "line 2, column 1: end with what you expect");
}

#[test]
fn broken_guarantees_flaws_reasons_and_logs_are_not_allowed() {
    refused("elect S1\nexpect no violation", "line 2, column 11: “violation”: say what you expect");
    refused("never violation quorum\nwait 1s", "line 1, column 7: “violation”: say what");
    refused("goal violation quorum\nexpect a leader", "line 1, column 6: “violation”: say what");
    refused("expect S1 said started", "line 1, column 11: “said”: check what the servers do");
    refused("servers 3\nflaw vote-twice\nexpect a leader", "line 2, column 1: “flaw”: a test can't");
    refused("elect S1\ntry flaw S2 vote-twice off\nexpect a leader", "line 2, column 5: “flaw”: a test");
    refused("servers 3\nflaw S2 vote-twice\nexpect a leader", "line 2, column 1: “flaw”: a test can't");
    refused("expect refused flaw vote-twice", "line 1, column 16: “flaw”: a test can't");
    refused("ask Who?\ndecide which server leads\nexpect a leader", "line 1, column 1: a test can't contain");
    let log = r#"trace {"server":1,"state":"candidate","currentTerm":1,"votedFor":1}"#;
    refused(&format!("servers 3\n{log}\nexpect a leader"), "line 2, column 1: “trace”: a test can't");
    refused("elect S1\nexpekt a leader", "line 2, column 1: “expekt”");
}

#[test]
fn a_wrong_expectation_gets_the_reason_from_the_run() {
    let solution = "servers 3\nelect S1\nexpect S2 leads";
    let verdict_text = verdict_text(Flaw::VoteTwice, solution);
    assert_eq!(
        verdict_text,
        "fails on correct Raft with seed 1: line 3: expected S2 leads, but S2 is a follower in term 1"
    );
    let Verdict::FailsOnCorrect(failed) = attempt(&Level::of(Flaw::VoteTwice), solution).verdict else {
        panic!("it is wrong")
    };
    assert!(!failed.why.is_empty());
}

/// §8: "each leader commit a blank no-op entry into the log at the start of its term". Without it, the next leader can't
/// answer before it gets a write.
#[test]
fn a_test_may_rely_on_the_empty_entry_of_a_new_leader() {
    let solution = "servers 3\nelect S1\nrequest set x 7\nuntil C1 answered\ncrash S1\nuntil a leader\n\
                    request C2 leader get x\nuntil C2 answered\nexpect C2 answered 7";
    let Attempt { verdict, runs } = attempt(&Level::of(Flaw::SkipElectionRestriction), solution);
    assert!(!matches!(verdict, Verdict::FailsOnCorrect(_)), "{verdict}");
    assert!(runs.unwrap().iter().all(|run| run.setup.config.no_op));
    let wrong = solution.replace("answered 7", "answered 8");
    let verdict_text = verdict_text(Flaw::SkipElectionRestriction, &wrong);
    assert!(verdict_text.contains("line 9: ") && verdict_text.ends_with("7"), "{verdict_text}");
}

#[test]
fn an_expectation_must_hold_with_every_seed() {
    // With seed 1, S1's timer fires first.
    let attempt = attempt(&Level::of(Flaw::VoteTwice), "servers 3\nuntil a leader\nexpect S1 leads");
    let Verdict::FailsOnCorrect(failed) = attempt.verdict else { panic!("{}", attempt.verdict) };
    assert_ne!(failed.seed, 1);
    assert!(attempt.runs.unwrap().iter().all(|run| run.setup.seed == failed.seed));
}

#[test]
fn faults_that_no_raft_survives_catch_nothing() {
    let lost = "servers 3\nelect S1\nrequest set x 1\nuntil C1 answered\ncrash all\nwipe all\nrestart all\nuntil a leader";
    assert!(verdict_text(Flaw::VoteTwice, lost).contains("more than Raft can survive"));
    let impossible = "servers 3\nstate S1 term 1 log 1\nuntil a leader";
    assert!(verdict_text(Flaw::VoteTwice, impossible).contains("no run of Raft leads to these logs"));
}

#[test]
fn only_the_expectation_catches_and_not_a_line_before_it() {
    let early = "servers 3\nrequest set x 1\nuntil all value x 1\nexpect a leader";
    let verdict_text = verdict_text(Flaw::TruncateOnStaleAppend, early);
    assert!(
        verdict_text.starts_with(
            "the run on the broken servers stops before it reaches your expectation: line 3: timed out"
        ),
        "{verdict_text}"
    );
}

#[test]
fn the_same_attempt_has_the_same_result() {
    for level in Level::all() {
        assert_eq!(attempt(&level, level.solution), attempt(&level, level.solution));
    }
}

#[test]
fn a_run_without_an_end_is_stopped() {
    let endless = "servers 9\noption load-interval 1ms\nwait 3600s\nexpect a leader";
    assert!(verdict_text(Flaw::VoteTwice, endless).contains("the run takes more than 20000 events"));
}
