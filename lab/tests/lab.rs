//! The output and the exit status of the command line tool.

use std::env::consts::EXE_EXTENSION;
use std::fs;
use std::io::Write;
use std::process::{Command, Output, Stdio};

use serde_json::{Value, json};

/// A scenario with a sentence, an action and a goal, and no randomness.
const CRASH: &str = "\
title   A crash
servers 3
say     All is quiet.
crash   S1 S2
goal    S3 leads
expect  S1 is crashed
";

fn lab(arguments: &str, input: impl AsRef<[u8]>) -> Output {
    let mut lab = Command::new(env!("CARGO_BIN_EXE_raft-lab"))
        .args(arguments.split_whitespace())
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("it is built");
    // Not every command reads its input.
    let _ = lab.stdin.take().expect("it is piped").write_all(input.as_ref());
    lab.wait_with_output().expect("it ends")
}

/// The exit status, standard output and standard error.
fn run_lab(arguments: &str, input: impl AsRef<[u8]>) -> (i32, String, String) {
    let Output { status, stdout, stderr } = lab(arguments, input);
    let text = |bytes| String::from_utf8(bytes).expect("it writes UTF-8");
    (status.code().expect("it exits by itself"), text(stdout), text(stderr))
}

fn check(arguments: &str, input: &str, status: i32, stdout: &str) {
    let expected = (status, stdout.to_owned(), String::new());
    assert_eq!(run_lab(arguments, input), expected, "lab {arguments}");
}

fn check_json(arguments: &str, input: &str, status: i32, expected: &[Value]) {
    let (found, stdout, stderr) = run_lab(arguments, input);
    let objects: Vec<Value> = stdout.lines().map(object).collect();
    assert_eq!((found, objects.as_slice(), stderr.as_str()), (status, expected, ""), "lab {arguments}");
}

fn object(line: &str) -> Value {
    serde_json::from_str(line).expect("a line is an object")
}

#[test]
fn it_runs_a_lesson_in_any_folder() {
    let mut lab = Command::new(env!("CARGO_BIN_EXE_raft-lab"));
    lab.args(["run", "log-figure-8"]).current_dir(env!("CARGO_TARGET_TMPDIR"));
    let output = lab.output().expect("it runs");
    let stdout = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success() && stdout.contains("\npassed at "), "{stdout}");
}

#[test]
fn a_run_prints_say_lines_actions_and_the_result() {
    let expected = "\
standard input: A crash
   0.000000 s  All is quiet.
   0.000000 s  crash    S1 S2
goal not reached: S3 leads
passed at 0.000000 s, event 2
";
    check("run -", CRASH, 0, expected);
}

#[test]
fn why_adds_events_and_all_adds_routine_events() {
    let input = "servers 2\nuntil one leader\nwait 1s\n";
    let lines = |arguments| run_lab(arguments, input).1.lines().count();
    assert!(lines("run -") < lines("run --why -"));
    assert!(lines("run --why -") < lines("run --why --all -"));

    let (_, stdout, _) = run_lab("run --why -", input);
    assert!(stdout.contains(" becomes leader of term 1\n"), "{stdout}");
    assert!(stdout.contains("(§5.2, Candidates 2)\n"), "{stdout}");
}

#[test]
fn a_failed_expectation_is_printed_with_its_line() {
    let (status, stdout, stderr) =
        run_lab("run -", "servers 3\nsay Hush.\nexpect S1 is crashed\nsay Never.\n");
    assert_eq!((status, stderr.as_str()), (1, ""));
    assert!(stdout.contains("\nstandard input:3: "), "{stdout}");
    assert!(stdout.ends_with("\n    expect S1 is crashed\nfailed at 0.000000 s, event 0\n"), "{stdout}");
}

/// Two logs that no run of Raft leads to.
const CLASH: &str = "\
servers  3
state    S1 S3 term 5 log 1 1 3
state    S2 term 5 log 1 2 3
elect    S1 term 6
request  C1 S1 set x 1
until    all commit 4
expect   no violation
";

#[test]
fn a_run_names_what_was_not_checked_beside_its_result() {
    let (status, stdout, _) = run_lab("run client-retry", "");
    let gap = "\nnot fully checked: Linearizability\n  Client answers about x are no longer checked: ";
    assert!(status == 0 && stdout.contains(gap), "{stdout}");
    let report = object(&run_lab("run --json client-retry", "").1);
    assert_eq!(report["unchecked"][0]["properties"], json!(["linearizability"]));
    assert_eq!(object(&run_lab("run --json client-retry-session", "").1).get("unchecked"), None);
}

#[test]
fn a_mistake_in_a_focus_comment_is_a_warning_and_the_scenario_passes() {
    let text = "servers 3\nsay Look.\n# focus S2 refuses\n# focus S7: Lies";
    let (status, output, ..) = run_lab("run -", text);
    assert_eq!(status, run_lab("run -", "servers 3\nsay Look.").0);
    assert!(output.contains(
        "standard input:3: warning: “refuses” means nothing here, so it is ignored; did you mean “refuse”?"
    ));
    let report = object(&run_lab("run --json -", text).1);
    assert_eq!(report["passed"], true);
    assert_eq!(report["warnings"][1], json!({ "line": 4, "message": "there is no S7 at this step" }));
}

#[test]
fn contradictory_logs_are_a_warning_not_a_violation() {
    let warning = "S1 and S2 can't both have these logs: they share entry 3 of term 3, but entry 2 differs \
                   (Log Matching, §5.3). Entries up to 3 are not checked";
    let (status, stdout, stderr) = run_lab("run -", CLASH);
    assert_eq!((status, stderr.as_str()), (0, ""), "{stdout}");
    let position = format!(
        "\nstandard input:3: warning: {warning}\n    state    S2 term 5 log 1 2 3\nnot fully checked: "
    );
    assert!(stdout.contains(&position), "{stdout}");
    let report = object(&run_lab("run --json -", CLASH).1);
    assert_eq!(report["warnings"], json!([{ "line": 3, "message": warning }]));
    assert_eq!((&report["passed"], &report["violations"]), (&json!(true), &json!([])));

    // A committed entry on a single server is also a contradiction, in an earlier line.
    let committed = CLASH.replace("S1 S3 term 5 log 1 1 3", "S1 term 5 log 1 1 3 commit 3");
    assert_eq!(object(&run_lab("run --json -", &committed).1)["warnings"], report["warnings"], "{committed}");

    let resolved = CLASH.replace("elect ", "state    S2 term 5 log 1 1 3\nelect ");
    assert!(!run_lab("run -", &resolved).1.contains("warning"), "a later line sets the state anew");
}

#[test]
fn a_failed_expectation_says_why() {
    let input = "servers 3\nelect S1\ncrash S2 S3\nrequest S1 set x 1\nuntil C1 answered within 100ms\n";
    let (status, stdout, _) = run_lab("run -", input);
    assert_eq!(status, 1);
    for part in [
        "timed out waiting until C1 answered: C1 is waiting\n",
        "\n  Why is client 1 still waiting?\n",
        "\n  - S1 counts 1 of 3 for entry 1: one more is needed\n",
        "\n    S2 and S3 have crashed.",
    ] {
        assert!(stdout.contains(part), "{part}: {stdout}");
    }
    let why = object(&run_lab("run --json -", input).1)["failures"][0]["why"].clone();
    let headlines: Vec<_> = why.as_array().expect("it says why").iter().map(|why| &why["headline"]).collect();
    assert!(headlines.contains(&&json!("Not counted yet: S2 and S3")), "{why}");
}

#[test]
fn a_failed_condition_is_explained_by_a_why_not_answer() {
    let check = |lines: &str, question: &str| {
        let (_, stdout, _) = run_lab("run -", format!("servers 3\n{lines}\n"));
        assert!(stdout.contains(&format!("\n  {question}\n")), "{lines}: {stdout}");
    };
    check("crash S2 S3\nuntil a leader within 1s", "Why isn't S1 the leader?");
    check("expect S2 is leader", "Why isn't S2 the leader?");
    check("elect S1\ncrash S3\nexpect all is candidate", "Why doesn't S1 start an election?");
    check(
        "elect S1\ncrash S2 S3\nrequest S1 set x 1\nwait 50ms\nexpect S1 value x 1",
        "Why hasn't S1 marked entry 1 as committed?",
    );
    check("elect S1\nexpect all commit >= 2", "Why hasn't S1 marked entry 2 as committed?");
}

#[test]
fn all_errors_are_printed_with_line_column_and_caret() {
    let (status, stdout, stderr) = run_lab("run -", "servers 3\ncrash S1\x1b[2J\n\tcrsh S2\nuntil S1 leads");
    assert_eq!((status, stdout.as_str()), (1, ""));
    let lines: Vec<&str> = stderr.lines().collect();
    assert_eq!(lines.len(), 6, "{stderr}");
    assert!(lines[0].starts_with("standard input:2:7: "), "{stderr}");
    assert_eq!(lines[1..3], ["    crash S1 [2J", "          ^"]);
    assert!(lines[3].starts_with("standard input:3:2: ") && lines[3].contains("“crash”"), "{stderr}");
    assert_eq!(lines[4..6], ["     crsh S2", "     ^"]);
}

#[test]
fn an_error_far_to_the_right_stays_visible() {
    let (_, _, stderr) = run_lab("run -", format!("servers 3\ncrash{}S1 sink\n", " ".repeat(300)));
    let lines: Vec<&str> = stderr.lines().collect();
    assert!(lines[0].starts_with("standard input:2:309: "), "{stderr}");
    let caret = lines[2].chars().count();
    assert!(caret < 110, "{stderr}");
    assert!(lines[1].chars().skip(caret - 1).collect::<String>().starts_with("sink"), "{stderr}");
}

#[test]
fn an_unreadable_file_does_not_stop_the_others() {
    let (status, stdout, stderr) = run_lab("run no-such-file.raft -", CRASH);
    assert_eq!(status, 1);
    assert!(stderr.starts_with("no-such-file.raft: can't read this file: "), "{stderr}");
    assert!(stdout.ends_with("\n\n1 passed, 1 failed\n"), "{stdout}");
}

#[test]
fn a_file_with_an_unknown_encoding_is_rejected() {
    let (status, _, stderr) = run_lab("run -", b"title Caf\xe9\nservers 3\n");
    let expected = "standard input: line 1 is not valid UTF-8: save the file as UTF-8 in your editor\n";
    assert_eq!((status, stderr.as_str()), (1, expected));
}

#[test]
fn json_prints_one_object_per_file() {
    let digest = object(&run_lab("run --json -", CRASH).1)["digest"].clone();
    assert_eq!(digest.as_str().map(str::len), Some(16), "{digest}");
    let passed = json!({
        "file": "-", "title": "A crash", "passed": true, "failures": [], "violations": [],
        "goals": [{ "line": 5, "goal": "S3 leads", "reached": false }],
        "digest": digest, "events": 2, "time_us": 0,
    });
    check_json("run --json -", CRASH, 0, std::slice::from_ref(&passed));

    let message = format!("can't read this file: {}", fs::read("no.raft").unwrap_err());
    let failures = json!([{ "message": message }]);
    let unread = json!({ "file": "no.raft", "title": null, "passed": false, "failures": failures });
    check_json("run --json - no.raft", CRASH, 1, &[passed, unread]);
}

#[test]
fn json_errors_have_a_position() {
    let position = |input| {
        let failure = object(&run_lab("run --json -", input).1)["failures"][0].clone();
        (failure["line"].clone(), failure["column"].clone())
    };
    assert_eq!(position("servers 3\n crsh S1\n"), (json!(2), json!(2)));
    assert_eq!(position("servers 3\nexpect S1 leads\n"), (json!(2), Value::Null));
}

#[test]
fn json_with_why_has_the_events() {
    let (status, stdout, _) = run_lab("run --json --why -", CRASH);
    assert_eq!(status, 0, "{stdout}");
    let crash = object(&stdout)["happenings"][0].clone();
    assert_eq!((&crash["at_us"], &crash["event"]), (&json!(0), &json!(1)), "{crash}");
    assert!(crash["headline"].as_str().is_some_and(|headline| headline.contains("S1")), "{crash}");
}

#[test]
fn a_hunt_prints_a_scenario_that_expects_the_violation() {
    let (status, story, _) = run_lab("swarm --flaw commit-without-quorum", "");
    assert_eq!(status, 0, "{story}");
    let (status, stdout, _) = run_lab("run --json -", &story);
    assert_eq!(status, 0, "{story}{stdout}");
    let violation = &object(&stdout)["violations"][0];
    assert_eq!(violation["expected"], true, "{violation}");
    let property = violation["property"].as_str().expect("it is named");
    assert!(story.ends_with(&format!("\nexpect   violation {property}\n\n")), "{story}");

    // Without the expectation, the violation is a failure.
    let lines = story.lines().filter(|line| !line.starts_with("expect"));
    let unexpected: String = lines.map(|line| line.to_owned() + "\n").collect();
    let (status, stdout, _) = run_lab("run -", &unexpected);
    assert_eq!(status, 1, "{stdout}");
    assert!(stdout.contains(" is broken: "), "{stdout}");

    // The command that it names gives the same.
    let again = story.lines().find_map(|line| line.strip_prefix("# Rerun: raft-lab ")).expect(&story);
    assert_eq!(run_lab(again, "").1, story);
}

#[test]
fn the_swarm_reports_its_seeds_and_no_failure() {
    let (status, stdout, _) = run_lab("swarm --seeds 3 --from 5 --seconds 1", "");
    assert_eq!(status, 0, "{stdout}");
    assert!(
        stdout.starts_with("# 3 seeds, ")
            && stdout.contains("# slowest recovery after healing: ")
            && stdout.ends_with("\n# no seed failed\n"),
        "{stdout}"
    );
}

#[test]
fn a_flaw_without_a_failing_seed_is_reported_as_not_found() {
    let (status, table, _) = run_lab("swarm --flaws --seeds 1 --seconds 1", "");
    // Printing the table here would confuse tools that count test results.
    assert_eq!(status, 1, "{table:?}");
    assert!(table.starts_with("flaw ") && table.contains(" not found "), "{table:?}");
    let result = table.lines().last().expect("a table has lines");
    assert!(result.starts_with("test result: FAILED. "), "{result:?}");
}

#[test]
fn help_goes_to_standard_output_and_errors_to_standard_error() {
    let (status, stdout, stderr) = run_lab("run --help", "");
    assert_eq!((status, stderr.as_str()), (0, ""));
    assert!(stdout.contains("Usage: raft-lab run "), "{stdout}");
    let (status, stdout, stderr) = run_lab("run --hlep", "");
    assert_eq!((status, stdout.as_str()), (2, ""));
    assert!(stderr.starts_with("error: unexpected argument '--hlep'"), "{stderr}");
    assert!(stderr.contains("a similar argument exists: '--help'"), "{stderr}");
    let (status, stdout, stderr) = run_lab("", "");
    assert_eq!((status, stdout.as_str()), (2, ""));
    assert!(stderr.contains("\n  check-codes "), "{stderr}");
}

#[test]
fn the_version_is_that_of_the_package_with_its_date() {
    check(
        "--version",
        "",
        0,
        concat!("raft-lab ", env!("CARGO_PKG_VERSION"), " (", env!("VERSION_DATE"), ")\n"),
    );
}

#[test]
fn completions_have_the_commands_and_their_options() {
    for shell in ["bash", "zsh", "fish", "powershell", "elvish"] {
        let (status, script, stderr) = run_lab(&format!("completions {shell}"), "");
        assert_eq!((status, stderr.as_str()), (0, ""), "{shell}");
        assert!(script.contains("check-codes") && script.contains("invent-names"), "{shell}: {script}");
    }
    assert_eq!(run_lab("completions cobol", "").0, 2);
}

#[test]
fn help_uses_the_name_that_the_program_was_called_by() {
    let usage = |name: &str, package: &str| {
        let folder = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).expect("there is room");
        let program = folder.path().join(name).with_extension(EXE_EXTENSION);
        fs::hard_link(env!("CARGO_BIN_EXE_raft-lab"), &program).expect("it is on the same disk");
        let output = Command::new(program).arg("--help").env("CARGO_PKG_NAME", package).output();
        String::from_utf8(output.expect("it is built").stdout).expect("it writes UTF-8")
    };
    assert!(usage("raft-lab", "").contains("Usage: raft-lab <COMMAND>"));
    assert!(usage("lab", "").contains("Usage: lab <COMMAND>"));
    assert!(usage("raft-lab", "xtask").contains("Usage: cargo xtask <COMMAND>"));
}

#[test]
fn a_library_scenario_runs_by_name() {
    let (status, stdout, _) = run_lab("run log-figure-8 log-figure-8.raft", "");
    assert!(status == 0 && stdout.starts_with("log-figure-8: "), "{stdout}");
    assert!(stdout.ends_with("\n\n2 passed, 0 failed\n"), "{stdout}");
    let (status, _, stderr) = run_lab("run log-figur-8", "");
    assert_eq!(status, 1);
    assert!(stderr.ends_with("; did you mean “log-figure-8”?\n"), "{stderr}");
}

/// Two questions, and no randomness.
const QUESTIONS: &str = "\
servers 3
ask     Is there a leader?
reply   yes: No server has asked for votes yet.
decide  a leader
ask     What is running?
choice  S1 is crashed: nothing
choice  S1 is running: all servers
decide
";

#[test]
fn a_run_asks_questions_and_prints_the_answers() {
    let expected = "\
standard input
   0.000000 s  Is there a leader?
   0.000000 s  The answer is no.
               Decided by: a leader
   0.000000 s  What is running?
               A  nothing
               B  all servers
   0.000000 s  The answer is B.
               Decided by: S1 is running
passed at 0.000000 s, event 0
";
    check("run -", QUESTIONS, 0, expected);
    let given = expected
        .replace(
            "The answer is no.",
            "You answered YES. The answer is no.\n               No server has asked for votes yet.",
        )
        .replace("The answer is B", "Correct: B");
    check("run - --answer YES --answer b", QUESTIONS, 0, &given);
}

#[test]
fn json_has_the_questions_with_their_answers() {
    let questions = |arguments| object(&run_lab(arguments, QUESTIONS).1)["questions"].clone();
    let first = json!({
        "line": 2, "question": "Is there a leader?", "kind": "yes-no",
        "answer": "no", "decided_line": 4, "decided_by": "a leader",
    });
    let second = json!({
        "line": 5, "question": "What is running?", "kind": "choice", "choices": ["nothing", "all servers"],
        "answer": "B", "decided_line": 8, "decided_by": "S1 is running",
    });
    assert_eq!(questions("run --json -"), json!([first, second]));
    let given = questions("run --json - --answer=Yes --answer=b");
    let reply = "No server has asked for votes yet.";
    assert_eq!(
        [&given[0]["given"], &given[0]["correct"], &given[0]["reply"]],
        [&json!("yes"), &json!(false), &json!(reply)]
    );
    assert_eq!([&given[1]["given"], &given[1]["correct"]], [&json!("B"), &json!(true)]);
}

#[test]
#[ignore = "slow"]
fn it_compiles_with_only_the_features_it_asks_for() {
    // As for `cargo install`. In the workspace, other packages enable more.
    let mut check = Command::new(env!("CARGO"));
    check.args(["check", "--quiet", "--locked", "--offline"]).env_remove("RUSTC_WORKSPACE_WRAPPER");
    assert!(check.status().expect("cargo is there").success());
}

#[test]
fn a_search_begins_before_the_first_event_if_the_scenario_only_has_a_setup() {
    let (status, stdout, _) = run_lab("explore - --timeouts 0", "servers 3");
    assert!(status == 0 && stdout.starts_with("# 1 states in "), "{stdout}");
}

#[test]
fn an_experiment_starts_from_the_end_of_the_file() {
    let far = "servers 3\nlatency 1ms\ndisk 1ms\noption election-timeout 3s..6s\nstart\n\
               latency all -> all 500ms\nuntil a leader within 20s\nrequest set x 1";
    let (status, stdout, stderr) = run_lab("experiment commit - --trials 5", far);
    assert_eq!((status, stderr.as_str()), (0, ""), "{stdout}");
    let head = "\n# latency all -> all 500ms\n# Not used: line 8, request set x 1\n";
    assert!(stdout.contains(head), "{stdout}");
    let row = stdout.lines().find(|line| line.starts_with("the disks as they are")).expect("it is measured");
    assert!(row.split("  ").nth(2).is_some_and(|wait| wait.trim().ends_with(" s")), "{stdout}");
    let (status, _, stderr) = run_lab("experiment commit bug-old-reply-counts --trials 1", "");
    assert_eq!((status, stderr.as_str()), (0, ""), "a file can expect a violation");
    let (status, stdout, stderr) = run_lab("experiment commit -", "servers 3\ncrash S7");
    assert_eq!((status, stdout.as_str()), (1, ""));
    assert_eq!(stderr, "-:2: there is no S7 in this cluster\n");
}

#[test]
fn a_scenario_without_statements_does_not_pass() {
    for text in ["", "# elect S1\n", "title Only a setup\nservers 3\n"] {
        let (status, stdout, stderr) = run_lab("run -", text);
        assert!(status == 1 && !stdout.contains("passed"), "{text}: {stdout}{stderr}");
        assert_eq!(object(&run_lab("run --json -", text).1)["passed"], json!(false), "{text}");
    }
    assert!(run_lab("run -", "servers 3").1.contains("has no statements"));
}

#[test]
fn why_shows_the_first_refusal_of_each_sender_from_another_cluster() {
    let (_, said, _) = run_lab("run - --why", "servers 3\nelect S1\nforce-new-cluster S3\nwait 2s");
    assert_eq!(said.matches("S3 refuses a message from S1").count(), 1, "{said}");
    assert!(said.contains("its cluster has another ID"), "{said}");
}

#[test]
fn a_new_cluster_reports_a_loss_exactly_if_the_checks_find_one() {
    for before_backup in ["", "request set x 2\nuntil all value x 2"] {
        for after_backup in
            ["", "request set x 3\nuntil all value x 3", "crash S2\nrequest set x 3\nuntil S1 value x 3"]
        {
            for recovery in [
                "wipe all\nrestore S2",
                "restore S2",
                "wipe S1 S3\nforce-new-cluster S2",
                "force-new-cluster S2",
            ] {
                let text = format!(
                    "servers 3\noption no-op on\nelect S1\nrequest set x 1\nuntil all value x 1\n{before_backup}\nbackup S1\n\
                     {after_backup}\ncrash S1 S3\ntry crash S2\n{recovery}\nuntil S2 leads\nwait 50ms\n"
                );
                let (_, said, _) = run_lab("run - --why", &text);
                let said = said.split_whitespace().collect::<Vec<_>>().join(" ");
                let is_lost = !after_backup.is_empty()
                    && (recovery.contains("restore") || after_backup.contains("crash"));
                let found = [" committed, and ", "Leader Completeness", "No committed entry is lost"]
                    .map(|words| said.contains(words));
                assert_eq!(found, [is_lost, is_lost, !is_lost], "{text}\n{said}");
            }
        }
    }
}
