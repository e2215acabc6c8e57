//! Tries small servers in Python, Java and JavaScript with `raft-lab try`.

mod examples;
mod fields;
mod rust;
mod variants;
mod write_raft;

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;
use std::sync::atomic::{AtomicU32, Ordering};
use std::{env, fs};

use examples::{JAVA, JAVASCRIPT, Language, PYTHON};

/// The name of a file, and its text.
type File = (&'static str, &'static str);

/// Servers that keep their values on the disk, one for each other adapter: the files, and the commands that compile and run
/// them.
const ADAPTED: [(&[File], &[&str]); 3] = [
    (
        &[
            ("raft_lab.mjs", include_str!("../adapters/raft_lab.mjs")),
            ("server.mjs", include_str!("own/server.mjs")),
        ],
        &["node raft_lab.mjs server.mjs"],
    ),
    (
        &[
            ("RaftLab.java", include_str!("../adapters/RaftLab.java")),
            ("Server.java", include_str!("own/Server.java")),
        ],
        &["javac Server.java", "java -XX:TieredStopAtLevel=1 -cp FOLDER Server"],
    ),
    (
        &[
            ("raft_lab.rs", include_str!("../adapters/raft_lab.rs")),
            ("server.rs", include_str!("own/server.rs")),
        ],
        &["rustc --edition 2024 server.rs", "./server"],
    ),
];

/// Runs the command on a program in Python, and returns whether nothing went wrong, and its output.
fn lab(name: &str, program: &str, adapted: bool, options: &[&str]) -> (bool, String) {
    let folder = folder(name);
    fs::write(folder.join("server.py"), program).expect("there is room");
    let adapter = concat!(env!("CARGO_MANIFEST_DIR"), "/adapters/raft_lab.py");
    let program: Vec<&str> =
        [python()].into_iter().chain(adapted.then_some(adapter)).chain(["server.py"]).collect();
    let output = try_in(&folder, options, &program);
    fs::remove_dir_all(&folder).expect("it was created");
    output
}

/// The interpreter, which `cargo xtask test` names in `PYTHON`.
pub(crate) fn python() -> &'static str {
    static NAMED: LazyLock<Option<String>> = LazyLock::new(|| env::var("PYTHON").ok());
    NAMED.as_deref().unwrap_or(if cfg!(windows) { "python" } else { "python3" })
}

/// A new folder.
fn folder(name: &str) -> PathBuf {
    static COUNT: AtomicU32 = AtomicU32::new(0);
    let number = COUNT.fetch_add(1, Ordering::Relaxed);
    let folder = env::temp_dir().join(format!("raft-lab-{}-{number}-{name}", std::process::id()));
    fs::create_dir_all(&folder).expect("there is room");
    folder
}

/// The words of a command. Servers may run in another folder, so `FOLDER` stands for that of their files.
fn words<'a>(command: &'a str, folder: &'a Path) -> Vec<&'a str> {
    let folder = folder.to_str().expect("its name is text");
    let expand = |word| match word {
        "FOLDER" => folder,
        "PYTHON" => python(),
        _ => word,
    };
    command.split(' ').map(expand).collect()
}

fn try_in(folder: &Path, options: &[&str], program: &[&str]) -> (bool, String) {
    let lab = Command::new(env!("CARGO_BIN_EXE_raft-lab"))
        .current_dir(folder)
        .arg("try")
        .args(options)
        .arg("--")
        .args(program)
        .output()
        .expect("it was built");
    let output = [lab.stdout, lab.stderr].map(|text| String::from_utf8_lossy(&text).into_owned()).concat();
    (lab.status.success(), output)
}

/// Checks that the example passes with all these habits (correct variations of its code) applied.
fn assert_passes(language: &Language, habits: &[&str], options: &[&str]) {
    let changes: Vec<_> = habits.iter().map(|habit| language.habit(habit)).collect();
    let (is_success, output) = language.try_with(&changes, options);
    assert!(is_success && output.contains("nothing went wrong"), "{habits:?}: {output}");
    assert!(!output.contains("logs no events"), "{habits:?}: {output}");
}

/// Checks that `try` finds this mistake in the example, and returns the output.
fn find(language: &Language, mistake: &str, habits: &[&str], options: &[&str]) -> String {
    let mut changes = vec![language.mistake(mistake)];
    changes.extend(habits.iter().map(|habit| language.habit(habit)));
    let (is_success, output) = language.try_with(&changes, options);
    assert!(!is_success && output.contains(changes[0].expected_report), "{mistake} isn't found: {output}");
    output
}

/// Habits that fit together.
const HABITS: [&str; 2] = ["a successful reply has term 0", "the log begins with a placeholder of term -1"];
const NUMBERS: &str = "servers and roles are numbers, and nobody is -12345";
/// Short runs, so that shortening is quick. The first one has a crash after an election.
const EARLY_CRASH: [&str; 8] = ["--servers", "2", "--seconds", "1", "--faults", "crashes", "--from", "6"];

#[test]
fn a_correct_server_is_not_accused() {
    assert_passes(&PYTHON, &[], &["--seeds", "2", "--seconds", "5"]);
    assert_passes(
        &PYTHON,
        &[HABITS[0], HABITS[1], NUMBERS],
        &["--from", "3", "--seeds", "2", "--seconds", "5"],
    );
}

#[test]
#[ignore = "needs Node.js and Java"]
fn a_correct_server_in_java_or_javascript_is_not_accused() {
    assert_passes(&JAVA, &[], &["--seeds", "2", "--seconds", "3"]);
    assert_passes(&JAVASCRIPT, &[], &["--seeds", "2", "--seconds", "3"]);
}

#[test]
fn a_mistake_is_found_without_a_logging_function_and_explained_with_a_few_faults() {
    let output = find(&PYTHON, "its vote isn't on the disk", &[], &EARLY_CRASH);
    let counts = output
        .split_once("Shortened from ")
        .and_then(|(_, rest)| rest.split_once(" faults and requests to "));
    let (before, after) = counts.expect("it says how much shorter the run is");
    let number = |text: &str| text.split(':').next().and_then(|text| text.parse::<u32>().ok());
    assert!(number(after) < number(before), "{output}");
}

#[test]
#[ignore = "needs Node.js and Java"]
fn a_mistake_in_java_or_javascript_is_found() {
    for language in [&JAVA, &JAVASCRIPT] {
        let output = find(language, "its vote isn't on the disk", &[], &EARLY_CRASH);
        assert!(output.contains("restarts without its vote"), "{output}");
    }
}

/// Tries the example in Python, with one text replaced.
fn lab_with(name: &str, old: &str, new: &str, options: &[&str]) -> (bool, String) {
    assert!(PYTHON.example.1.contains(old), "raft.py doesn't have {old}");
    lab(name, &PYTHON.example.1.replace(old, new), true, options)
}

const OLDER_TERM: &str = r#"if args["term"] < self.current_term:"#;

#[test]
#[ignore = "slow"]
fn slow_a_leader_that_steps_down_for_an_older_term_fails() {
    let yields = format!("{OLDER_TERM}\n            self.state = 'follower'");
    let (is_success, output) =
        lab_with("yields", OLDER_TERM, &yields, &["--from", "5", "--seeds", "1", "--no-shorten"]);
    assert!(!is_success && output.contains("but steps down for a request from term"), "{output}");
}

#[test]
#[ignore = "slow"]
fn slow_a_timer_that_restarts_for_a_deposed_leader_is_suspicious() {
    let restarts = format!("{OLDER_TERM}\n            self.restart_timer()");
    let (is_success, output) = lab_with("timer", OLDER_TERM, &restarts, &["--seeds", "1"]);
    assert!(is_success && output.starts_with("something is suspicious"), "{output}");
    assert!(output.contains("restarts its election timer for a deposed leader"), "{output}");
}

#[test]
fn what_a_program_prints_is_shown_after_a_run_that_passes() {
    let prints = "print('out')\nprint('err', file=sys.stderr)\nwhile True:";
    let (is_success, output) =
        lab_with("prints", "while True:", prints, &["--servers", "1", "--seeds", "1", "--seconds", "1"]);
    assert!(is_success && output.contains("seed-1.txt. It begins with:\n  S1: out\n  S1: err\n"), "{output}");
}

#[test]
fn a_command_without_its_adapter_is_told_to_add_it() {
    // The program finds the adapter's file in the first folder, and not in the second.
    let folder = PYTHON.build(PYTHON.example.1);
    let beside = try_in(&folder, &[], &[python(), "raft.py"]);
    fs::remove_dir_all(&folder).expect("it was created");
    for (is_success, output) in [beside, lab("alone", PYTHON.example.1, false, &[])] {
        assert!(!is_success && output.contains("The command has no adapter"), "{output}");
    }
}

#[test]
#[ignore = "slow"]
fn slow_the_program_in_the_manual_passes() {
    let manual = include_str!("../../docs/own-raft.md").split("```python").nth(1).expect("it has a program");
    let program = manual.split("```").next().unwrap_or_default();
    let (is_success, output) =
        lab("manual", program, true, &["--servers", "1", "--seeds", "4", "--seconds", "3"]);
    assert!(is_success && output.contains("nothing went wrong"), "{output}");
}

#[test]
fn every_mistake_and_habit_fits_its_example() {
    for language in [&PYTHON, &JAVA, &JAVASCRIPT] {
        assert_eq!(language.mistakes().len(), 10);
        for change in language.mistakes().into_iter().chain(language.habits()) {
            assert_ne!(language.with(&[change]), language.with(&[]));
        }
    }
}

/// `cargo test --release -p raft-lab --test native own::by_hand -- --ignored --nocapture`
#[test]
#[ignore = "takes minutes"]
#[expect(clippy::print_stdout, reason = "it measures")]
fn by_hand_every_mistake_is_found() {
    let logs: &[&str] = &["it calls the logging function"];
    for (language, habits) in [(&PYTHON, logs), (&PYTHON, &[]), (&JAVA, &[]), (&JAVASCRIPT, &[])] {
        for mistake in language.mistakes() {
            let output = find(language, mistake.name, habits, &["--seeds", "1000"]);
            println!("{} {habits:?}, {}:\n{output}", language.example.0, mistake.name);
        }
    }
}

#[test]
#[ignore = "takes minutes"]
fn by_hand_no_habit_is_accused() {
    for language in [&PYTHON, &JAVA, &JAVASCRIPT] {
        for habit in language.habits() {
            assert_passes(language, &[habit.name], &["--seeds", "50"]);
        }
    }
}

#[test]
#[ignore = "slow"]
fn slow_without_a_log_the_clients_answers_are_judged() {
    // The adapter doesn't know this name.
    let wrong = PYTHON.with(&[PYTHON.mistake("it answers before the entry is committed")]);
    let (is_success, output) =
        lab("silent", &wrong.replace("current_term", "epoch"), true, &["--seeds", "40"]);
    assert!(
        !is_success && output.contains("Linearizability") && output.contains("logs no events"),
        "{output}"
    );
}

#[test]
#[ignore = "slow"]
fn slow_a_program_that_fails_is_reported_with_its_last_lines() {
    let (is_success, output) = lab("ends", "print('I give up')", false, &["--seeds", "1"]);
    assert!(!is_success && output.contains("the program ended") && output.contains("I give up"), "{output}");
    assert!(!output.contains("Shortened"), "nothing has happened yet: {output}");
    let floods = "import json\nprint(json.dumps({'wait': 0}), flush=True)\nwhile True: print('x' * 80)";
    let (is_success, output) = lab("floods", floods, false, &["--seeds", "1"]);
    assert!(!is_success && output.contains("lines in one turn"), "{output}");
}

#[test]
#[ignore = "needs Node.js and Java"]
fn with_each_adapter_a_server_keeps_what_it_has_saved() {
    for (files, commands) in ADAPTED {
        let folder = folder(files[0].0);
        for (name, text) in files {
            fs::write(folder.join(name), text).expect("there is room");
        }
        let [compile @ .., run] = commands else { unreachable!() };
        for command in compile {
            let words: Vec<&str> = command.split(' ').collect();
            let compiled = Command::new(words[0]).args(&words[1..]).current_dir(&folder).status();
            assert!(
                compiled.unwrap_or_else(|why| panic!("this test needs {}: {why}", words[0])).success(),
                "{command}"
            );
        }
        let options = ["--servers", "1", "--seeds", "3", "--seconds", "4", "--faults", "crashes,disks"];
        let (is_success, output) = try_in(&folder, &options, &words(run, &folder));
        assert!(is_success && !output.contains("never"), "{run}: {output}");
        fs::remove_dir_all(&folder).expect("it was created");
    }
}

#[test]
#[ignore = "slow"]
fn slow_in_real_time_messages_wait_until_their_receiver_has_started() {
    let server = r#"
import json, sys, time
greeted = False
for line in sys.stdin:
    message = json.loads(line)
    me, body = message["dest"], message["body"]
    def send(to, body): print(json.dumps({"src": me, "dest": to, "body": body}), flush=True)
    if body["type"] == "init":
        if me == "n2": time.sleep(0.5)
        send(message["src"], {"type": "init_ok", "in_reply_to": body["msg_id"]})
        if me == "n1": send("n2", {"type": "hello"})
    elif body["type"] == "hello":
        greeted = True
    elif not greeted:
        send(message["src"], {"type": "error", "code": 11, "in_reply_to": body["msg_id"]})
    else:
        send(message["src"], {"type": "error", "code": 10, "in_reply_to": body["msg_id"]})
"#;
    let options = ["--servers", "2", "--seeds", "1", "--seconds", "1", "--faults", "none"];
    let (is_success, output) = lab("greets", server, false, &options);
    assert!(is_success, "{output}");
}

#[test]
#[ignore = "takes real time"]
fn a_plain_maelstrom_program_runs_in_real_time() {
    let server = r#"
import json, sys
values = {}
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    answer = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if body["type"] == "write":
        values[body["key"]] = body["value"]
    elif body["type"] == "read":
        answer["value"] = values.get(body["key"])
    elif body["type"] == "cas" and values.get(body["key"]) != body["from"]:
        answer.update({"type": "error", "code": 22})
    elif body["type"] == "cas":
        values[body["key"]] = body["to"]
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": answer}), flush=True)
    # Standard error is a log.
    answer["type"] = "read_ok"
    answer["value"] = -1
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": answer}), file=sys.stderr, flush=True)
"#;
    let options = ["--servers", "1", "--seeds", "2", "--seconds", "2", "--faults", "none"];
    let (is_success, output) = lab("plain", server, false, &options);
    assert!(is_success, "{output}");
    let stale = server.replace("values.get(body[\"key\"])", "0");
    let (is_success, output) = lab("stale", &stale, false, &options);
    assert!(!is_success && output.contains("Linearizability"), "{output}");
}
