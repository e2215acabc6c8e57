//! What `raft-lab trace` says about the log of another implementation.

use std::io::Write;
use std::process::{Command, Stdio};

use flate2::{Compression, GzBuilder};
use serde_json::{Value, json};

/// The exit status and the output for a log on standard input.
fn trace(options: &[&str], log: &str) -> (Option<i32>, String) {
    let mut lab = Command::new(env!("CARGO_BIN_EXE_raft-lab"))
        .arg("trace")
        .args(options)
        .arg("-")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("it is built");
    lab.stdin.take().expect("it is piped").write_all(log.as_bytes()).expect("it reads the log");
    let output = lab.wait_with_output().expect("it ends");
    (output.status.code(), String::from_utf8(output.stdout).expect("it writes UTF-8"))
}

#[track_caller]
fn check(log: &str, status: i32, expected: &str) {
    assert_eq!(trace(&[], log), (Some(status), expected.to_owned()));
}

#[test]
fn a_log_with_skipped_events_is_not_said_to_follow_raft() {
    check(
        r#"{"server":1,"event":"VoteRequest","args":{"term":1},"state":"leader"}"#,
        0,
        "\
-
  1 event of S1 = 1
  no mistake found, but not everything is understood:
  line 1: “VoteRequest” isn't a known event. Write RequestVote, AppendEntries, InstallSnapshot or start, or leave out “event” if only the state has changed
",
    );
}

#[test]
fn a_field_that_is_ignored_hides_no_mistake() {
    check(
        r#"{"server":1,"level":"info","state":"leader"}"#,
        0,
        "\
-
  1 event of S1 = 1
  every decision follows Raft
  line 1: these fields are ignored: level. docs/trace.md has those that count
",
    );
}

#[test]
fn a_log_without_decisions_is_not_said_to_follow_raft() {
    let log = r#"{"fields":{"server":"node_id","currentTerm":"term"}}
{"msg":"became leader","node_id":"a","term":1}
{"msg":"became leader","node_id":"b","term":1}"#;
    check(
        log,
        1,
        "\
-
  2 events of S1 = a, S2 = b
  no decision was read, because the events lack these fields: state, votedFor, log, commitIndex, event
  line 2: these fields are ignored: msg. docs/trace.md has those that count (2 times)
  how it was read: the line “fields” says what the fields mean
",
    );
    let (status, told) = trace(&["--json"], log);
    let run: Value = serde_json::from_str(&told).expect("it is JSON");
    assert_eq!(run["lacks"], json!(["state", "votedFor", "log", "commitIndex", "event"]));
    assert_eq!(status, Some(1));
}

#[test]
fn a_mistake_has_the_names_in_the_log() {
    let (status, told) = trace(
        &[],
        r#"{"server":"raft-1","event":"RequestVote","args":{"term":2,"candidateId":"raft-2","lastLogIndex":0,"lastLogTerm":0},"reply":{"term":2,"voteGranted":true}}{"server":"raft-1","currentTerm":1}"#,
    );
    assert!(told.contains("line 1: raft-1 goes back from term 2 to term 1\n"), "{told}");
    assert_eq!(status, Some(1));
}

#[test]
fn the_remarks_are_in_the_json_too() {
    let (_, told) = trace(&["--json"], r#"{"server":1,"state":"busy"}"#);
    let run: Value = serde_json::from_str(&told).expect("it is JSON");
    let text = "“state” can't be “busy”. Write follower, candidate or leader";
    assert_eq!(run["remarks"], json!([{"line": 1, "count": 1, "text": text}]));
}

#[test]
fn each_line_is_counted_as_an_event_or_as_skipped() {
    let log = format!("starting\n{}PASS\n", include_str!("../../tests/trace/correct-1.jsonl"));
    let (_, told) = trace(&[], &log);
    assert!(told.contains("\n  140 events of S1"), "{told}");
    assert!(told.ends_with("  every decision follows Raft\n  2 other lines skipped\n"), "{told}");
    let run: Value = serde_json::from_str(&trace(&["--json"], &log).1).expect("it is JSON");
    assert_eq!(
        [&run["events"], &run["skipped"], &run["all_checked"]],
        [&json!(140), &json!(2), &json!(true)]
    );
}

#[test]
fn answers_that_are_too_many_to_check_are_named() {
    let call =
        |client| format!("{{\"time\":1,\"client\":{client},\"number\":1,\"done\":\"add x {client}\"}}\n");
    let log = format!("{{\"server\":1,\"time\":0,\"log\":0}}\n{}", (1..20).map(call).collect::<String>());
    let run: Value = serde_json::from_str(&trace(&["--json"], &log).1).expect("it is JSON");
    let unchecked = "the clients' answers about x, once too many requests were open at a time";
    assert_eq!([&run["all_checked"], &run["unchecked"]], [&json!(false), &json!([unchecked])]);
}

#[test]
fn a_guarantee_is_said_to_be_broken_only_if_the_log_shows_every_state() {
    let violations = |log: &str| {
        let run: Value = serde_json::from_str(&trace(&["--json"], log).1).expect("it is JSON");
        assert_ne!(run["mistakes"], json!([]));
        run["violations"].as_array().expect("it is a list").len()
    };
    assert_ne!(violations(include_str!("../../tests/trace/half-is-enough.jsonl")), 0);
    // The server that confirms an entry has it, although no line shows its log.
    let log = r#"{"server":2,"event":"RequestVote","args":{"term":3,"candidateId":1,"lastLogIndex":40,"lastLogTerm":2},"reply":{"term":3,"voteGranted":true},"currentTerm":3,"votedFor":1}
{"server":2,"currentTerm":3,"votedFor":null}
{"server":3,"event":"AppendEntries","args":{"term":3,"leaderId":1,"prevLogIndex":40,"prevLogTerm":2,"entries":[3],"leaderCommit":40},"reply":{"term":3,"success":true},"currentTerm":3}"#;
    assert_eq!(violations(log), 0);
}

/// Runs the command on files with these names and contents, in a folder of their own.
fn trace_files(folder: &str, options: &[&str], files: &[(&str, &[u8])]) -> (Option<i32>, String, String) {
    let folder = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join(folder);
    std::fs::create_dir_all(&folder).expect("the folder is there");
    for (name, content) in files {
        std::fs::write(folder.join(name), content).expect("the file is written");
    }
    let names = files.iter().map(|(name, _)| name);
    let mut lab = Command::new(env!("CARGO_BIN_EXE_raft-lab"));
    let output =
        lab.current_dir(folder).arg("trace").args(options).args(names).output().expect("it is built");
    let text = |bytes| String::from_utf8(bytes).expect("it writes UTF-8");
    (output.status.code(), text(output.stdout), text(output.stderr))
}

#[test]
fn a_mistake_in_several_files_has_the_file_and_its_line() {
    let files: [(&str, &[u8]); 2] = [
        ("a.log", br#"{"server":"a","currentTerm":2}"#),
        (
            "b.log",
            br#"ok
{"server":"b","event":"RequestVote","args":{"term":2,"candidateId":"a","lastLogIndex":0,"lastLogTerm":0},"reply":{"term":2,"voteGranted":true}}
{"server":"b","currentTerm":1}"#,
        ),
    ];
    let (status, told, _) = trace_files("several", &[], &files);
    assert_eq!(status, Some(1));
    assert!(told.contains("b.log, line 3: b goes back from term 2 to term 1\n"), "{told}");
    assert!(
        told.ends_with("  how it was read: a.log and b.log are one run: each has other servers\n"),
        "{told}"
    );
}

/// One event as `gzip` writes it: a header with the file's name, the data, and 8 bytes with the checksum and the size.
fn gzip_member() -> Vec<u8> {
    let mut encoder = GzBuilder::new().filename("raft.log").write(Vec::new(), Compression::default());
    encoder.write_all(b"{\"server\":1,\"log\":0}\n").expect("it writes to memory");
    encoder.finish().expect("it writes to memory")
}

#[track_caller]
fn check_gzip(folder: &str, parts: &[&[u8]], events: &str) {
    let (status, stdout, stderr) = trace_files(folder, &[], &[("raft.log.gz", &parts.concat())]);
    let expected = format!("raft.log.gz\n  {events} of S1 = 1\n  every decision follows Raft\n");
    assert_eq!((status, stdout, &*stderr), (Some(0), expected, ""));
}

#[track_caller]
fn check_damaged(folder: &str, parts: &[&[u8]]) {
    let (status, _, stderr) = trace_files(folder, &[], &[("raft.log.gz", &parts.concat())]);
    assert_eq!((status, &*stderr), (Some(1), "raft.log.gz: this gzip file is damaged\n"));
}

#[test]
fn a_log_may_be_compressed_joined_and_padded() {
    let member = gzip_member();
    check_gzip("gzip", &[&member, &member], "2 events");
    check_gzip("gzip", &[&member, &member, &[0; 3]], "2 events");
    check_gzip("gzip", &[&member, &[0; 512]], "1 event");
}

#[test]
fn a_compressed_log_that_is_still_being_written_is_read_as_far_as_it_goes() {
    let mut encoder = GzBuilder::new().write(Vec::new(), Compression::default());
    encoder.write_all(&b"{\"server\":1,\"log\":0}\n".repeat(5_000)).expect("it writes to memory");
    encoder.flush().expect("it writes to memory");
    let member = gzip_member();
    let cut_member = [&member, &member[..member.len() - 3]].concat();
    for (file, events) in [(encoder.get_ref(), 5_000), (&cut_member, 2)] {
        let (status, told, _) = trace_files("unfinished", &[], &[("raft.log.gz", file)]);
        let expected = format!(
            "\
raft.log.gz
  {events} events of S1 = 1
  no mistake found, but not everything was checked:
  not checked: the end of raft.log.gz, because this gzip file is cut off
"
        );
        assert_eq!((status, told), (Some(0), expected));
    }
}

#[test]
fn a_compressed_log_with_a_wrong_checksum_is_damaged() {
    let (member, mut wrong) = (gzip_member(), gzip_member());
    wrong[member.len() - 8] ^= 1;
    check_damaged("checksum", &[&wrong]);
    check_damaged("checksum", &[&member, &wrong]);
    check_damaged("checksum", &[&wrong, &member, &[0; 512]]);
}

#[test]
fn a_compressed_log_with_a_broken_header_is_damaged() {
    check_damaged("damaged", &[b"\x1f\x8b\x08\x08damaged"]);
    check_damaged("damaged", &[&gzip_member(), b"\x1f\x8b\x07\0 is no method of compression"]);
}

#[test]
fn a_log_with_other_names_lists_them_and_opens_with_an_option() {
    let files: [(&str, &[u8]); 1] = [("a.log", br#"{"node":"a","epoch":2,"log":0}"#)];
    let (status, _, told) = trace_files("names", &[], &files);
    assert_eq!(status, Some(1));
    assert!(told.contains("    node = \"a\" (server?)\n    epoch = 2 (currentTerm?)\n"), "{told}");
    let (status, told, _) = trace_files("names", &["--fields", "server=node,currentTerm=epoch"], &files);
    assert_eq!((status, &*told), (Some(0), "a.log\n  1 event of S1 = a\n  every decision follows Raft\n"));
}

#[test]
fn a_harmless_mistake_is_listed_last_and_hides_no_other() {
    let late = r#"{"server":1,"state":"leader","currentTerm":1,"votedFor":1,"log":[1],"commitIndex":0}
{"server":1,"event":"RequestVote","from":2,"args":{"term":1,"candidateId":1,"lastLogIndex":0,"lastLogTerm":0},"reply":{"term":2,"voteGranted":false},"state":"leader","currentTerm":1,"log":[1],"commitIndex":0}
"#;
    let (status, told) = trace(&[], late);
    let expected = "  no mistake that does harm:\n  line 2: S1 stays in term 1, but S2's reply has term 2\n";
    assert!(status == Some(0) && told.contains(expected), "{status:?}: {told}");

    let log = format!(r#"{late}{{"server":1,"state":"leader","currentTerm":1,"log":[],"commitIndex":0}}"#);
    let (status, told) = trace(&["--json"], &log);
    let run: Value = serde_json::from_str(&told).expect("it is JSON");
    assert_eq!(
        (status, &run["mistakes"][0]["line"], &run["harmless"][0]["line"]),
        (Some(1), &json!(3), &json!(2))
    );
}

#[test]
fn a_suspicious_decision_names_its_excuse_and_fails_only_with_strict() {
    let log = include_str!("../../tests/trace/by-hand/vote-lost-in-crash.jsonl");
    let (status, told) = trace(&[], log);
    let expected = "  no mistake is proven, but this is suspicious:\n  line 4: a restarts in term 4, but was in term 5\n";
    assert!(
        status == Some(0) && told.contains(expected) && !told.contains("follows Raft"),
        "{status:?}: {told}"
    );
    assert!(
        told.contains("Persistent state")
            && told.contains("unless the reply in line 3 never left. To settle it"),
        "{told}"
    );

    // A line that shows the arrival of the reply proves the mistake.
    let mut lines: Vec<String> = log.lines().map(str::to_owned).collect();
    let (request, _) = lines[2].split_once(r#","state""#).expect("it has a state");
    lines.insert(3, request.replace(r#""server":"a""#, r#""server":"b","from":"a""#) + "}");
    assert_eq!(trace(&[], &lines.join("\n")).0, Some(1));

    let (status, told) = trace(&["--json", "--strict"], log);
    let run: Value = serde_json::from_str(&told).expect("it is JSON");
    assert_eq!((status, &run["mistakes"], &run["suspicious"][0]["line"]), (Some(1), &json!([]), &json!(4)));
    assert_eq!(trace(&["--strict"], include_str!("../../tests/trace/correct-1.jsonl")).0, Some(0));
}

#[test]
fn a_vote_that_is_not_compared_with_the_voters_log_is_named() {
    let log = r#"{"server":"a","event":"RequestVote","args":{"term":3,"candidateId":"b","lastLogIndex":5,"lastLogTerm":1},"reply":{"term":3,"voteGranted":true},"state":"follower","currentTerm":3,"votedFor":"b","commitIndex":5,"logStart":5,"log":[]}"#;
    let expected = "the log comparison in the vote of a in term 3, because the voter's entries are all in a snapshot whose term no message shows";
    let (status, told) = trace(&[], log);
    let ending = format!("  no mistake found, but not everything was checked:\n  not checked: {expected}\n");
    assert!(status == Some(0) && told.ends_with(&ending), "{status:?}: {told}");

    let run: Value = serde_json::from_str(&trace(&["--json"], log).1).expect("it is JSON");
    assert_eq!((&run["all_checked"], &run["unchecked"]), (&json!(false), &json!([expected])));
}
