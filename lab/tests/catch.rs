//! `catch` with the tests of a student, and `check-codes` with those of a class.

use std::io::Write;
use std::process::{Command, Stdio};

use catch::Level;
use raft::Flaw;
use serde_json::{Value, json};

const TESTS: &str = "\
title   Everybody gets the value
servers 3
request set x 1
until   all value x 1

title   Votes survive a crash
servers 3
elect   S1
crash   S2
expect  S2 vote S1
";

/// The exit status, standard output and standard error.
fn lab(arguments: &[&str], input: &str) -> (i32, String, String) {
    let mut lab = Command::new(env!("CARGO_BIN_EXE_raft-lab"));
    let mut lab = lab
        .args(arguments)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("it is built");
    lab.stdin.take().expect("it is piped").write_all(input.as_bytes()).expect("it reads everything");
    let output = lab.wait_with_output().expect("it ends");
    let text = |bytes| String::from_utf8(bytes).expect("it writes UTF-8");
    (output.status.code().expect("it exits by itself"), text(output.stdout), text(output.stderr))
}

#[test]
fn each_flaw_is_caught_or_missed() {
    let (status, results, problems) = lab(&["catch", "-"], TESTS);
    assert_eq!((status, &*problems), (0, ""));
    for line in [
        "caught  vote-twice                           line 6: Votes survive a crash\n",
        "caught  forget-term                          line 6: Votes survive a crash\n",
        "missed  commit-old-term                      a leader commits entries of earlier terms by",
        "\n3 of 25 flaws caught\n",
    ] {
        assert!(results.contains(line), "{results}");
    }
}

#[test]
fn a_wrong_test_is_named_with_its_place() {
    let wrong = format!("{TESTS}title Wrong\nelect S1\nexpect S2 leads\ntitle Typo\nexpekt a leader\n");
    let (status, results, problems) = lab(&["catch", "-"], &wrong);
    let expected = "\
standard input:13: fails on correct Raft with seed 1: expected S2 leads, but S2 is a follower in term 1
standard input:15:1: “expekt”: unknown statement; did you mean “expect”?
";
    assert_eq!((status, &*problems), (1, expected));
    assert!(results.contains("3 of 25"), "{results}");
    assert_eq!(lab(&["catch", "-"], "").0, 1, "nothing is caught");
    let (status, _, problems) = lab(&["catch", "no-such.raft"], "");
    assert!(status == 1 && problems.starts_with("no-such.raft: can't read this file"), "{problems}");
}

#[test]
fn json_has_the_same() {
    let (status, results, _) =
        lab(&["catch", "-", "--json"], &format!("{TESTS}title Typo\nexpekt a leader\n"));
    let report: Value = serde_json::from_str(&results).expect("it is an object");
    assert_eq!((status, &report["caught"], &report["all"]), (1, &json!(3), &json!(25)));
    let by = json!({ "title": "Everybody gets the value", "line": 1 });
    let does = "a follower deletes everything after the entries it receives";
    assert_eq!(
        report["flaws"][0],
        json!({ "flaw": "truncate-on-stale-append", "does": does, "caught_by": by })
    );
    let failure =
        json!({ "line": 12, "column": 1, "message": "“expekt”: unknown statement; did you mean “expect”?" });
    assert_eq!(report["scenarios"][2], json!({ "title": "Typo", "line": 11, "failures": [failure] }));
}

#[test]
fn a_class_hands_in_codes_and_gets_a_table_of_the_flaws() {
    let code = |number: &str, tests: &str| {
        let (_, results, _) = lab(&["catch", "-", "--for", number], tests);
        results.lines().last().expect("the code").to_owned()
    };
    let all: String = Level::all().map(|level| format!("title A\n{}\n", level.solution)).collect();
    let table = format!(
        "number,code\n4711,{}\n4712,{}\n4713,{}\n",
        code("4711", TESTS),
        code("4712", TESTS),
        code("4713", &all)
    );
    let (status, results, summary) = lab(&["check-codes", "-"], &table);
    let rows: Vec<&str> = results.lines().collect();
    assert_eq!(status, 0, "{results}");
    assert!(rows[1].starts_with("2,4711,4711,catch,valid,25,3,missed commit-without-quorum "), "{results}");
    assert!(rows[1].ends_with(",3") && rows[2].ends_with(",2"), "the same tests: {results}");
    assert_eq!(rows[3], "4,4713,4713,catch,valid,25,25,,");
    for line in
        ["Catch the bug (catch): 3 valid", "      3 caught vote-twice: ", "      1 caught commit-old-term: "]
    {
        assert!(summary.contains(line), "{summary}");
    }
    let points = lab(&["check-codes", "-", "--table"], &table).1;
    assert_eq!(
        points,
        format!("student,catch\n4711,3 of 25\n4712,3 of 25\n4713,{0} of {0}\n", Flaw::ALL.len())
    );
}
