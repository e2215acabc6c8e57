//! What `raft-lab try` does around a program: its folders, what it says at the end, and Ctrl-C.

use std::fs;
use std::process::{Command, Output};

use tempfile::TempDir;

use crate::own::python;

/// A server in simulated time that refuses every request. `started()` and `asked()` come before it.
const SERVER: &str = r#"
first = json.loads(input())
print(json.dumps({"wait": 0}))
started()
for line in sys.stdin:
    event = json.loads(line)
    if "message" in event:
        asked()
        message = event["message"]
        body = {"type": "error", "code": 10, "in_reply_to": message["body"]["msg_id"]}
        print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}))
    print(json.dumps({"wait": event["now"] + 10**9}))
"#;

/// A folder with the server, and the command that tries it.
fn prepare(own: &str, options: &str) -> (TempDir, Command) {
    let folder = TempDir::new().expect("there is room");
    let program =
        format!("import json, os, sys, time\ndef started(): pass\ndef asked(): pass\n{own}{SERVER}");
    fs::write(folder.path().join("server.py"), program).expect("there is room");
    fs::create_dir(folder.path().join("tmp")).expect("there is room");
    let mut lab = Command::new(env!("CARGO_BIN_EXE_raft-lab"));
    // Windows reads `TMP`.
    lab.current_dir(&folder).envs(["TMPDIR", "TMP"].map(|name| (name, folder.path().join("tmp"))));
    lab.args(["try", "--servers", "1", "--seconds", "3"]).args(options.split(' '));
    lab.args(["--", python(), "-u", "server.py"]);
    (folder, lab)
}

fn printed(output: &Output) -> String {
    String::from_utf8_lossy(&[&output.stdout[..], &output.stderr].concat()).into_owned()
}

fn names_in(folder: &std::path::Path) -> Vec<String> {
    let files = fs::read_dir(folder).expect("it exists").flatten();
    let mut names: Vec<String> = files.map(|file| file.file_name().to_string_lossy().into_owned()).collect();
    names.sort();
    names
}

#[test]
#[ignore = "slow"]
fn slow_each_run_has_a_folder_of_its_own_that_survives_restarts() {
    let own = r#"
def started():
    is_restart = first["now"] > 0
    assert os.path.exists("state") == is_restart
    open("state", "w").close()
    if is_restart: print(json.dumps({"note": "restarted with " + os.environ["RAFT_LAB_FIELDS"]}))
"#;
    let (folder, mut lab) = prepare(own, "--seeds 6 --faults crashes --fields log=entries");
    let output = lab.output().expect("it was built");
    assert!(output.status.success(), "{}", printed(&output));
    assert_eq!(printed(&output).matches("restarted with log=entries").count(), 1, "{}", printed(&output));
    assert_eq!(names_in(folder.path()), ["server.py", "tmp"]);
    assert_eq!(names_in(&folder.path().join("tmp")), [""; 0]);
}

#[test]
fn a_program_that_needs_the_current_folder_runs_there() {
    let (_folder, mut lab) = prepare("open('server.py').close()", "--seeds 1 --faults none");
    let output = lab.output().expect("it was built");
    assert!(output.status.success() && printed(&output).contains("all runs share"), "{}", printed(&output));
}

#[test]
fn harmless_mistakes_and_what_is_not_understood_are_told_at_the_end() {
    let own = r#"
def started():
    state = {"server": "n1", "state": "candidate", "currentTerm": 1, "votedFor": "n1", "log": []}
    args = {"term": 1, "candidateId": "n1", "lastLogIndex": 0, "lastLogTerm": 0}
    reply = {"term": 2, "voteGranted": False}
    print(json.dumps(state))
    print(json.dumps({**state, "event": "RequestVote", "from": "n2", "args": args, "reply": reply}))
    print(json.dumps({**state, "event": "Gossip"}))
"#;
    let (folder, mut lab) = prepare(own, "--from 5 --seeds 3 --faults none");
    let output = lab.output().expect("it was built");
    let told = printed(&output);
    assert!(output.status.success() && told.starts_with("nothing went wrong in 3 runs"), "{told}");
    for expected in ["without consequences, in seed 5: S1 stays in term 1", "“Gossip” isn't a known event"]
    {
        assert_eq!(told.matches(expected).count(), 1, "{told}");
    }
    assert_eq!(names_in(folder.path()), ["seed-5.jsonl", "server.py", "tmp"]);
}

/// Runs a command, and presses Ctrl-C after its first line of progress, which must have these words.
#[cfg(unix)]
fn interrupted(lab: &mut Command, cue: &str) -> Output {
    use std::io::{BufRead, BufReader};
    use std::process::Stdio;

    let mut lab = lab.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("it was built");
    let first = BufReader::new(lab.stderr.as_mut().expect("it is piped")).lines().next();
    assert!(first.expect("it says something").is_ok_and(|line| line.contains(cue)));
    let kill = format!("import os, signal; os.kill({}, signal.SIGINT)", lab.id());
    assert!(Command::new(python()).args(["-c", &kill]).status().expect("it is installed").success());
    lab.wait_with_output().expect("it ends")
}

#[test]
#[cfg(unix)]
#[ignore = "slow"]
fn slow_after_ctrl_c_the_finding_is_still_printed() {
    // Its third request ends it, and once that has happened, it hangs.
    let own = r#"
failed, requests = os.path.join(os.path.dirname(sys.argv[0]), "failed"), []
def started():
    if os.path.exists(failed): time.sleep(60)
def asked():
    requests.append(1)
    if len(requests) == 3:
        open(failed, "w").close()
        sys.exit("I give up")
"#;
    let (folder, mut lab) = prepare(own, "--seeds 1 --faults none");
    let output = interrupted(&mut lab, "Shortening");
    let told = printed(&output);
    assert_eq!(output.status.code(), Some(130), "{told}");
    assert!(told.starts_with("seed 1: S1: the program ended") && told.contains("I give up"), "{told}");
    assert_eq!(names_in(folder.path()), ["failed", "seed-1.jsonl", "server.py", "tmp"]);
    assert_eq!(names_in(&folder.path().join("tmp")), [""; 0]);
}

#[test]
fn suspicions_are_listed_at_the_end() {
    let own = r#"
def started():
    state = {"server": "n1", "state": "follower", "currentTerm": 2, "votedFor": None, "log": []}
    print(json.dumps(state))
    print(json.dumps({**state, "event": "start", "currentTerm": 1}))
"#;
    let (_folder, mut lab) = prepare(own, "--seeds 2 --faults none");
    let output = lab.output().expect("it was built");
    let told = printed(&output);
    let verdict = "something is suspicious, but no mistake is proven in 2 runs";
    assert!(output.status.success() && told.starts_with(verdict), "{told}");
    for expected in ["of seed 1: S1 restarts in term 1", "only after its state is on disk", "seed-1.jsonl"] {
        assert_eq!(told.matches(expected).count(), 1, "{told}");
    }
}

#[test]
#[cfg(unix)]
fn after_ctrl_c_the_runs_that_have_passed_are_counted() {
    // A note is printed when its run is over.
    let own = "def started():\n    print(json.dumps({'note': 'a run is over'}))";
    let (_folder, mut lab) = prepare(own, "--seeds 1000000 --faults none");
    let output = interrupted(&mut lab, "a run is over");
    let told = printed(&output);
    let count =
        told.strip_prefix("interrupted: nothing has gone wrong in ").and_then(|rest| rest.split(' ').next());
    assert!(output.status.code() == Some(130) && count.is_some_and(|count| count != "0"), "{told}");
}

#[test]
#[ignore = "takes real time"]
fn a_turn_times_out_although_the_program_writes_to_standard_error_without_end() {
    let own = "def asked():\n    while True: print('still here', file=sys.stderr); time.sleep(0.01)";
    let (_folder, mut lab) = prepare(own, "--seeds 1000000000 --faults none");
    let output = lab.output().expect("it was built");
    let told = printed(&output);
    assert!(
        output.status.code() == Some(1) && told.contains("has not finished its turn within 10 s"),
        "{told}"
    );
    assert!(!told.contains("Shortening"), "{told}");
}
