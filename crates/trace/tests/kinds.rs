//! The kinds of logs that people have, each with its smallest example.

use trace::{File, Names};

/// Two servers, and what they log.
const PLAIN: &str = r#"{"server":1,"time":5,"state":"leader","currentTerm":1,"log":[1]}
{"server":2,"time":7,"state":"follower","currentTerm":1,"log":[1]}"#;

/// Each means the same as `PLAIN`.
const KINDS: [(&str, &str); 26] = [
    (
        "other names for the time",
        r#"{"server":1,"ts":5,"state":"leader","currentTerm":1,"log":[1]}
{"server":2,"@timestamp":7,"timestamp":"soon","state":"follower","currentTerm":1,"log":[1]}"#,
    ),
    (
        "the time beside a logger's own",
        r#"{"ts":90,"server":1,"time":5,"state":"leader","currentTerm":1,"log":[1]}
{"server":2,"time":7,"timestamp":10,"state":"follower","currentTerm":1,"log":[1]}"#,
    ),
    (
        "the time outside the event",
        r#"{"timestamp":"2026-12-20T07:00:00.005Z","fields":{"server":1,"state":"leader","currentTerm":1,"log":[1]}}
{"fields":{"server":2,"state":"follower","currentTerm":1,"log":[1]},"timestamp":"2026-12-20T07:00:00.007Z"}"#,
    ),
    (
        "the time outside a JSON string",
        r#"{"ts":1766214000.005,"msg":"{\"server\":1,\"state\":\"leader\",\"currentTerm\":1,\"log\":[1]}"}
{"ts":1766214000.007,"msg":"{\"server\":2,\"state\":\"follower\",\"currentTerm\":1,\"log\":[1]}"}"#,
    ),
    (
        "an object “event” that isn't etcd's",
        r#"{"ts":5,"event":{"server":1,"state":"leader","currentTerm":1,"log":[1]}}
{"ts":7,"event":{"server":2,"state":"follower","currentTerm":1,"log":[1]}}"#,
    ),
    (
        "go test -json",
        r#"{"Time":"2026-12-20T07:00:00Z","Action":"output","Package":"raft","Test":"TestA","Output":"{\"server\":1,\"time\":5,\"state\":\"leader\",\"curr"}
{"Time":"2026-12-20T07:00:00Z","Action":"output","Package":"raft","Test":"TestA","Output":"entTerm\":1,\"log\":[1]}\n"}
{"Time":"2026-12-20T07:00:00Z","Action":"output","Package":"raft","Test":"TestA","Output":"{\"server\":2,\"time\":7,\"state\":\"follower\",\"currentTerm\":1,\"log\":[1]}\n"}"#,
    ),
    (
        "events inside a JSON string",
        r#"{"level":"info","msg":"{\"server\":1,\"time\":5,\"state\":\"leader\",\"currentTerm\":1,\"log\":[1]}"}
{"level":"info","msg":"{\"server\":2,\"time\":7,\"state\":\"follower\",\"currentTerm\":1,\"log\":[1]}"}"#,
    ),
    (
        "the output of a container",
        r#"{"log":"{\"server\":1,\"time\":5,\"state\":\"leader\",\"currentTerm\":1,\"log\":[1]}\n","stream":"stdout"}
{"log":"{\"server\":2,\"time\":7,\"state\":\"follower\",\"currentTerm\":1,\"log\":[1]}\n","stream":"stdout"}"#,
    ),
    (
        "pretty-printed JSON",
        r#"{
  "server": 1,
  "time": 5,
  "state": "leader",
  "currentTerm": 1,
  "log": [
    1
  ]
}
12:00 event {
  "server": 2, "time": 7, "state": "follower",
  "currentTerm": 1, "log": [1]
}"#,
    ),
    (
        "a pretty-printed list",
        r#"[
  {
    "server": 1, "time": 5, "state": "leader", "currentTerm": 1, "log": [1]
  },
  {
    "server": 2, "time": 7, "state": "follower", "currentTerm": 1, "log": [1]
  }
]"#,
    ),
    (
        "two events in a line",
        r#"{"server":1,"time":5,"state":"leader","currentTerm":1,"log":[1]}{"server":2,"time":7,"state":"follower","currentTerm":1,"log":[1]}"#,
    ),
    (
        "indexes from 0",
        r#"{"server":1,"time":5,"state":"leader","currentTerm":1,"log":[1],"commitIndex":-1}
{"server":2,"time":7,"state":"follower","currentTerm":1,"log":0}"#,
    ),
    (
        "a dummy first entry",
        r#"{"server":1,"time":5,"state":"leader","currentTerm":1,"log":[0,1]}
{"server":2,"time":7,"state":"follower","currentTerm":1,"log":[{"term":0},{"term":1}]}"#,
    ),
    (
        "seconds",
        r#"{"server":1,"time":1766214000.005,"state":"leader","currentTerm":1,"log":[1]}
{"server":2,"time":1766214000.007,"state":"follower","currentTerm":1,"log":[1]}"#,
    ),
    (
        "milliseconds",
        r#"{"server":1,"time":1766214000005,"state":"leader","currentTerm":1,"log":[1]}
{"server":2,"time":1766214000007,"state":"follower","currentTerm":1,"log":[1]}"#,
    ),
    (
        "nanoseconds",
        r#"{"server":1,"time":1766214000005000000,"state":"leader","currentTerm":1,"log":[1]}
{"server":2,"time":1766214000007000000,"state":"follower","currentTerm":1,"log":[1]}"#,
    ),
    (
        "durations",
        r#"{"server":1,"time":"0.005s","state":"leader","currentTerm":1,"log":[1]}
{"server":2,"time":"7ms","state":"follower","currentTerm":1,"log":[1]}"#,
    ),
    (
        "a decimal comma",
        r#"{"server":1,"time":"0,5","state":"leader","currentTerm":1,"log":[1]}
{"server":2,"time":"2,5","state":"follower","currentTerm":1,"log":[1]}"#,
    ),
    (
        "a time zone",
        r#"{"server":1,"time":"2026-12-20 08:00:00,005 +0100","state":"leader","currentTerm":1,"log":[1]}
{"server":2,"time":"2026-12-20T07:00:00.007Z","state":"follower","currentTerm":1,"log":[1]}"#,
    ),
    (
        "own field names",
        r#"{"fields":{"server":"node","currentTerm":"raft.epoch","state":"role","leader":"2"}}
{"node":1,"time":5,"role":2,"raft":{"epoch":1},"log":[1]}
{"node":2,"time":7,"role":"follower","raft":{"epoch":1},"log":[1]}"#,
    ),
    (
        "other programs in between",
        r#"starting {
{"server":1,"time":5,"state":"leader","currentTerm":1,"log":[1]}
{"level":"info","config":"{\"port\":1}"}
config {
  "port": 1
}
{"server":2,"time":7,"state":"follower","currentTerm":1,"log":[1]}"#,
    ),
    (
        "one group",
        r#"{"gid":100,"server":1,"time":5,"state":"leader","currentTerm":1,"log":[1]}
{"gid":100,"server":2,"time":7,"state":"follower","currentTerm":1,"log":[1]}"#,
    ),
    (
        "a place that is no group",
        r#"{"region":"eu","server":1,"time":5,"state":"leader","currentTerm":1,"log":[1]}
{"region":"us","server":2,"time":7,"state":"follower","currentTerm":1,"log":[1]}"#,
    ),
    (
        "a server inside other fields",
        r#"{"msg":"x","raft":{"server":1,"time":5,"state":"leader","currentTerm":1,"log":[1]}}
{"msg":"x","raft":{"server":2,"time":7,"state":"follower","currentTerm":1,"log":[1]}}"#,
    ),
    (
        "Windows line ends and colors",
        "{\"server\":1,\"time\":5,\"state\":\"leader\",\"currentTerm\":1,\"log\":[1]}\r\n\u{1b}[32m{\"server\":2,\"time\":7,\"state\":\"follower\",\"currentTerm\":1,\"log\":[1]}\u{1b}[0m\r\n",
    ),
    ("the plain format", PLAIN),
];

/// What each server reports, and the time between the first events.
fn reported(log: &str) -> Vec<String> {
    let file = trace::read(log.as_bytes()).unwrap_or_else(|problem| panic!("{problem}\n{log}"));
    assert_eq!(file.runs.len(), 1, "{log}");
    assert!(file.runs[0].is_understood(), "{:?}\n{log}", file.runs[0].remarks);
    let reports = file.runs[0].trace.reports().iter();
    reports
        .map(|report| {
            let after = sim::Seen { log: None, commit: None, ..report.after.clone() };
            format!("{} {:?} {:?} {after:?}", report.at.as_micros(), report.server, report.told)
        })
        .collect()
}

#[test]
fn each_kind_of_log_opens_like_the_plain_format() {
    let plain = reported(PLAIN);
    for (kind, log) in KINDS {
        assert_eq!(reported(log), plain, "{kind}");
    }
}

#[test]
fn a_link_keeps_the_times_of_each_kind_of_log() {
    for (kind, log) in KINDS {
        let trace = trace::read(log.as_bytes()).expect("it has events").runs.remove(0).trace;
        let times = |trace: &sim::Trace| trace.reports().iter().map(|report| report.at).collect::<Vec<_>>();
        assert_eq!(trace::reread(&trace).map(|run| times(&run.trace)), Some(times(&trace)), "{kind}");
    }
}

#[test]
fn more_than_nine_servers_may_come_and_go() {
    let line = |new: u8| format!(r#"{{"server":{new},"members":[{},{},{new}]}}"#, new - 2, new - 1);
    let log: Vec<String> = (3..=12).map(line).collect();
    check_files(
        &[("a.log", &log.join("\n"))],
        &[
            "a.log: 1 2 3 4 5 6 7 8 9 | 8 9 10 11 12; more than 9 servers come and go, so the log is cut into runs",
        ],
    );
    check_files(&[("a.log", r#"{"server":1,"members":[1,2,3,4,5,6,7,8,9,10]}"#)], &["a.log: unreadable"]);
}

/// The files, their runs and how they were read.
#[track_caller]
fn check_files(files: &[(&str, &str)], expected: &[&str]) {
    let files: Vec<(&str, &[u8])> = files.iter().map(|(name, text)| (*name, text.as_bytes())).collect();
    let summary = |File { runs, taken, .. }: File| {
        let runs: Vec<String> = runs.iter().map(|run| run.servers.join(" ")).collect();
        format!("{}; {}", runs.join(" | "), taken.join("; "))
    };
    let reported: Vec<String> = trace::read_files(&files, &Names::default())
        .into_iter()
        .map(|opened| {
            let what = opened.file.map_or_else(|_| "unreadable".to_owned(), summary);
            format!("{}: {what}", opened.names.join(" "))
        })
        .collect();
    assert_eq!(reported, expected);
}

#[test]
fn the_files_of_one_run_are_read_together() {
    check_files(
        &[
            ("a.log", r#"{"server":"a","time":1,"currentTerm":1}"#),
            ("b.log", r#"{"server":"b","time":0,"currentTerm":0}{"server":"b","time":2,"currentTerm":1}"#),
        ],
        &["a.log b.log: a b; a.log and b.log are one run: each has other servers"],
    );
}

#[test]
fn rotated_files_begin_with_the_oldest() {
    check_files(
        &[
            ("raft.log", r#"{"server":1,"currentTerm":12}"#),
            ("raft.log.1", r#"{"server":1,"currentTerm":11}"#),
            ("raft.log.10.gz", r#"{"server":1,"currentTerm":2}"#),
            ("raft.log.2.gz", r#"{"server":1,"currentTerm":10}"#),
        ],
        &[
            "raft.log.10.gz raft.log.2.gz raft.log.1 raft.log: 1; raft.log.10.gz, raft.log.2.gz, raft.log.1 and \
             raft.log are one run: they are parts of one log",
        ],
    );
}

#[test]
fn files_that_are_runs_of_their_own_are_read_alone() {
    let alone = "this file doesn't belong to the others, so it is read alone";
    // The same servers, another time, another cluster, and numbers that are no rotation.
    check_files(
        &[("a.log", r#"{"server":1}{"server":2}"#), ("b.log", r#"{"server":2}{"server":1}"#)],
        &[&format!("a.log: 1 2; {alone}"), &format!("b.log: 1 2; {alone}")],
    );
    check_files(
        &[("a.log", r#"{"server":1,"time":1}"#), ("b.log", r#"{"server":2,"time":9}"#)],
        &[&format!("a.log: 1; {alone}"), &format!("b.log: 2; {alone}")],
    );
    check_files(
        &[("a.log", r#"{"server":1}{"server":2}"#), ("b.log", r#"{"server":3}{"server":4}"#)],
        &[&format!("a.log: 1 2; {alone}"), &format!("b.log: 3 4; {alone}")],
    );
    check_files(
        &[("run.1", r#"{"server":1,"currentTerm":3}"#), ("run.2", r#"{"server":1,"currentTerm":5}"#)],
        &[&format!("run.2: 1; {alone}"), &format!("run.1: 1; {alone}")],
    );
    check_files(
        &[("a.log", "nothing"), ("b.log", r#"{"server":1}"#)],
        &["a.log: unreadable", &format!("b.log: 1; {alone}")],
    );
}

#[test]
fn raft_groups_are_runs() {
    let log = r#"{"run":"TestA"}
{"server":1,"gid":100,"currentTerm":1}
{"server":1,"gid":101,"currentTerm":7}
{"server":2,"gid":100,"currentTerm":1}"#;
    let file = trace::read(log.as_bytes()).expect("it has events");
    let runs: Vec<_> = file
        .runs
        .iter()
        .map(|run| (run.name.as_deref().unwrap_or_default(), run.trace.reports().len()))
        .collect();
    assert_eq!(runs, [("TestA, gid 100", 2), ("TestA, gid 101", 1)]);
}

#[test]
fn a_log_without_events_lists_its_fields() {
    let log = r#"{"node":"a","raft":{"epoch":3},"x":null}"#;
    let Err(trace::Problem::NoEvents { fields, .. }) = trace::read(log.as_bytes()) else {
        panic!("it has none")
    };
    let fields: Vec<_> = fields.iter().map(|field| (&*field.name, &*field.example, field.likely)).collect();
    assert_eq!(fields, [("node", "\"a\"", Some("server")), ("raft.epoch", "3", Some("currentTerm"))]);
}
