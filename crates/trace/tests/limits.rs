//! Whatever the reader skips, drops or cuts off is named, and then the run isn't said to follow Raft.

use trace::{Run, Unclear};

use crate::mistakes::{first_mistake_in, suspicions};

const CORRECT: &str = include_str!("../../../tests/trace/correct-1.jsonl");
const ETCD: &str = include_str!("../../../tests/trace/etcd/restart.ndjson");

fn runs(log: &str) -> Vec<Run> {
    trace::read(log.as_bytes()).expect("it has events").runs
}

/// Checks that no run of the log gets an all-clear, and that each has a remark with this text.
#[track_caller]
fn check(log: &str, expected: &str) {
    for run in runs(log) {
        let remarks: Vec<String> = run.remarks.iter().map(ToString::to_string).collect();
        assert!(remarks.iter().any(|remark| remark.contains(expected)), "{expected}: {remarks:?}");
        assert!(run.trace.is_partly_checked() && !run.verdict().contains("follows Raft"), "{expected}");
    }
}

#[test]
fn a_whole_correct_run_gets_the_all_clear() {
    for log in [CORRECT, ETCD] {
        assert_eq!(runs(log)[0].verdict(), "every decision follows Raft");
    }
}

#[test]
fn a_number_above_the_limit_is_called_too_large_in_every_field() {
    let fields = "number currentTerm logStart commitIndex term lastLogIndex lastLogTerm prevLogIndex prevLogTerm leaderCommit";
    let of_etcd = "term commit log index logTerm entries";
    for (log, fields) in [(CORRECT, fields), (ETCD, of_etcd)] {
        let log: String = log.split_inclusive('\n').take(30).collect();
        for field in fields.split(' ') {
            for number in ["1152921504606846976", "18446744073709551615", "1e+21"] {
                let huge = log.replace(&format!("\"{field}\":"), &format!("\"{field}\":{number},\"old\":"));
                check(&huge, "is too large");
            }
        }
    }
    check(r#"{"server":1,"log":[1,18446744073709551615],"state":"leader"}"#, "in “log” is too large");
    check(&CORRECT.replace("\"entries\":[]", "\"entries\":4294967296"), "in “args.entries” is too large");
    check(
        &CORRECT.replace("\"reply\":{\"term\":", "\"reply\":{\"term\":1e+30,\"old\":"),
        "in “reply.term” is too large",
    );
    assert!(runs(r#"{"server":1,"currentTerm":1152921504606846975}"#)[0].remarks.is_empty());
}

#[test]
fn the_limit_on_entries_counts_from_the_shortest_log() {
    let log = |first: u64, last: u64| {
        let event = |last| format!(r#"{{"server":1,"state":"leader","currentTerm":1,"log":{last}}}"#);
        [first, last, last - 1].map(event).join("\n")
    };
    for first in [0, 7_000_000_000] {
        assert_eq!(first_mistake_in("log", &log(first, first + 2_000)).map(|(line, _)| line), Some(3));
        assert_eq!(runs(&log(first, first + 200_000))[0].remarks, []);
        check(&log(first, first + 200_001), "more than 200,000 entries");
    }
}

#[test]
fn an_event_that_is_cut_off_is_named_wherever_it_is_and_hides_no_other() {
    let events: Vec<&str> = CORRECT.lines().take(30).collect();
    let longest = events.iter().max_by_key(|event| event.len()).expect("there are some");
    for length in (10..longest.len()).step_by(13) {
        for (separator, position) in [("\n", 30), ("\n", 20), ("", 30), ("", 20)] {
            let mut damaged = events.clone();
            damaged.insert(position, &longest[..length]);
            let log = damaged.join(separator);
            check(&log, "isn't valid JSON");
            assert_eq!(runs(&log)[0].trace.event_count(), 30, "{:?}", &longest[..length]);
        }
    }
    check(&format!("[{}", &events.join(",")[..2_000]), "isn't valid JSON");
    check("{\"fields\":{\"server\":\"node\"}}\n{\"node\":1,\"log\":0}\n{\"node\":1,\"lo", "isn't valid JSON");
}

#[test]
fn nothing_in_a_line_hides_the_events_after_it() {
    let others = [
        r#"{"run":"a"}"#,
        r#"{"fields":{"currentTerm":"epoch"}}"#,
        r#"{"time":0,"done":"crash S1"}"#,
        r#"{"currentTerm":1}"#,
        r#"{}{"a":{"b":{}}} {S1} {t1} {"c":1}{"d":2}"#,
        r#"[{"a":1}] "#,
    ];
    let event = r#"{"server":1,"time":1,"state":"leader"}"#;
    let wrapped = r#"{"log":"{\"server\":1,\"time\":1,\"state\":\"leader\"}\n","stream":"stdout"}"#;
    for (other, event) in others.into_iter().flat_map(|other| [(other, event), (other, wrapped)]) {
        let line = [other, event].concat().repeat(3);
        let count: usize = runs(&line).iter().map(|run| run.trace.event_count()).sum();
        assert_eq!(count, 3, "{line}");
    }
}

#[test]
fn the_runs_in_one_line_can_be_read_again() {
    let line = format!(r#"{{"run":"a"}}{0}{{"run":"b"}}{0}"#, CORRECT.lines().take(20).collect::<String>());
    for run in runs(&line) {
        assert_eq!(trace::reread(&run.trace).map(|again| again.trace), Some(run.trace));
    }
}

#[test]
fn an_event_that_can_not_be_read_may_belong_to_any_group() {
    let groups = r#"{"server":1,"group":1,"log":0}
        {"server":1,"group":2,"log":0}"#;
    check(&format!("{groups}\n{{\"server\":1,\"group\":1,bad}}"), "isn't valid JSON");
    check(&format!("{groups}\n{{\"currentTerm\":1,\"group\":1}}"), "has no “server”");
}

#[test]
fn an_rpc_that_is_dropped_is_named() {
    check(&CORRECT.replace("\"event\":\"RequestVote\",", ""), "its RPC isn't checked");
    check(&CORRECT.replace("\"reply\":{", "\"reply\":true,\"old\":{"), "has no valid “reply”");
    check(&ETCD.replace("MsgVote", "MsgPreVote"), "“MsgPreVote” aren't checked");
    check(&ETCD.replace("\"logTerm\"", "\"other\""), "has no valid “msg”");
}

#[test]
fn a_list_that_may_have_a_dummy_entry_is_named() {
    check(r#"{"server":1,"state":"follower","log":[1,2],"logStart":3}"#, "begins with a dummy entry");
}

#[test]
fn commands_that_are_not_compared_are_named() {
    let deep = format!("{}1{}", "[".repeat(17), "]".repeat(17));
    check(&format!(r#"{{"server":1,"log":[1],"commands":[{deep}],"commitIndex":0}}"#), "more than 16 levels");
    check(r#"{"server":1,"log":[1,1],"commands":["a","b"],"commitIndex":1}"#, "the commands aren't checked");
}

#[test]
fn the_answers_to_clients_are_not_checked_without_the_beginning_of_the_run() {
    let log = r#"{"server":1,"time":0,"state":"leader","currentTerm":1,"log":[1],"commitIndex":1}
        {"time":1,"client":1,"number":2,"done":"get x"}
        {"time":2,"client":1,"number":2,"done":"get x","answer":5}"#;
    check(log, "the clients' answers aren't checked");
    assert_eq!(runs(log)[0].trace.surroundings(), []);
}

#[test]
fn the_remarks_that_do_not_fit_are_counted() {
    let log: String =
        (0..25).map(|kind| format!("{{\"server\":1,\"log\":0,\"event\":\"e{kind}\"}}\n")).collect();
    let last = runs(&log)[0].remarks.last().cloned().expect("there are some");
    assert_eq!((last.unclear, last.count, last.line), (Unclear::More, 5, 21));
}

#[test]
fn a_field_that_no_event_has_is_named() {
    for field in ["state", "currentTerm", "votedFor", "log", "commitIndex"] {
        let run = &runs(&CORRECT.replace(&format!("\"{field}\""), "\"other\""))[0];
        assert_eq!((run.unlogged(), &*run.verdict()), (vec![field], Run::PARTLY_CHECKED));
    }
}

#[test]
fn a_second_leader_of_a_term_is_suspicious_even_in_its_first_event() {
    let leader = |server| format!(r#"{{"server":{server},"state":"leader","currentTerm":4}}"#);
    assert_eq!(suspicions(&[leader(1), leader(2)].join("\n")), ["2: LedWithoutMajority, MissingSupport"]);
}

/// `cargo test -p raft-trace --test native by_hand_ten_times -- --ignored --nocapture`
#[test]
#[ignore = "measures speed"]
#[expect(clippy::disallowed_types, clippy::print_stdout, reason = "it measures wall-clock time")]
fn by_hand_ten_times_as_many_names_take_ten_times_as_long() {
    let events = [
        "{\"server\":#,\"state\":\"follower\"}\n",
        "{\"server\":1,\"group\":#,\"state\":\"follower\"}\n",
        "{\"server\":#,\"group\":#,\"state\":\"follower\"}",
        "{\"server\":1,\"votedFor\":#}\n",
        "{\"server\":1,\"log\":0,\"event\":\"start\",\"currentTerm\":0}{\"server\":1,\"currentTerm\":#}\n",
    ];
    for event in events {
        let [few, many] = [5_000, 50_000].map(|count| {
            let log: String = (1..count).map(|name| event.replace('#', &name.to_string())).collect();
            let start = std::time::Instant::now();
            let _ = trace::read(log.as_bytes());
            start.elapsed()
        });
        println!("{few:?} and {many:?} for {}", event.trim_end());
        assert!(many < 30 * few, "{event}");
    }
}

#[test]
fn a_vote_is_named_if_nothing_shows_the_term_of_the_voters_last_entry() {
    let state = r#""state":"follower","commitIndex":5,"logStart":5,"log":[]"#;
    let vote = |granted: bool, more: &str| {
        format!(
            r#"{{"server":1,"event":"RequestVote","args":{{"term":3,"candidateId":2,"lastLogIndex":5,"lastLogTerm":1}},"reply":{{"term":3,"voteGranted":{granted}}},{more},{state}}}"#
        )
    };
    let grants = vote(true, r#""currentTerm":3,"votedFor":2"#);
    let refuses = vote(false, r#""currentTerm":3,"votedFor":null"#);
    let count = |lines: &[&str]| runs(&lines.join("\n"))[0].trace.unchecked_votes().len();
    for line in [&grants, &refuses] {
        assert_eq!((count(&[line]), &*runs(line)[0].verdict()), (1, Run::PARTLY_CHECKED));
    }

    // The log doesn't matter for these answers.
    assert_eq!(count(&[&vote(false, r#""currentTerm":4,"votedFor":null"#)]), 0);
    assert_eq!(count(&[&vote(false, r#""currentTerm":3,"votedFor":3"#)]), 0);

    // Each of these events shows that the last entry has term 2, so the vote is checked, and found to be wrong.
    let appends = |previous: u64, entries: &str| {
        format!(
            r#"{{"server":1,"event":"AppendEntries","args":{{"term":2,"leaderId":3,"prevLogIndex":{previous},"prevLogTerm":2,"entries":{entries},"leaderCommit":5}},"reply":{{"term":2,"success":true}},"currentTerm":2,"votedFor":null,{state}}}"#
        )
    };
    let lists = |log: &str| {
        format!(
            r#"{{"server":1,"state":"follower","currentTerm":2,"votedFor":null,"commitIndex":3,"logStart":0,"log":{log}}}"#
        )
    };
    let compacts = format!(r#"{{"server":1,"currentTerm":2,"votedFor":null,{state}}}"#);
    for earlier in [
        [compacts.clone(), appends(5, "[]")],
        [lists("[2,2,2,2,2]"), compacts],
        [lists("[2,2,2,2]"), appends(4, "[2]")],
    ] {
        let lines = [&*earlier[0], &earlier[1], &grants];
        let log = lines.join("\n");
        assert_eq!(count(&lines), 0, "{log}");
        assert!(first_mistake_in("log", &log).is_some() || !suspicions(&log).is_empty(), "{log}");
    }
}

#[test]
fn a_link_gets_the_all_clear_only_if_its_file_had_no_damaged_or_skipped_line() {
    let reopen = |run: &Run| trace::reread(&run.trace).expect("it is short");
    let events: Vec<&str> = CORRECT.lines().take(30).collect();
    let whole = &runs(&events.join("\n"))[0];
    assert_eq!(reopen(whole).verdict(), "every decision follows Raft");

    let damage = [r#"{"server":1,"sta"#, r#"{"server":1,bad}"#, r#"{"currentTerm":1}"#];
    let cases = damage.into_iter().flat_map(|text| [(text, "\n"), (text, "")]).chain([("PASS", "\n")]);
    for ((text, separator), position) in cases.flat_map(|case| [0, 20, 30].map(|position| (case, position))) {
        let mut lines = events.clone();
        lines.insert(position, text);
        let linked = reopen(&runs(&lines.join(separator))[0]);
        let case = format!("{text} at {position}, {separator:?}");
        assert!(linked.remarks.iter().any(|remark| remark.unclear == Unclear::LeftOut), "{case}");
        assert!(linked.trace.is_partly_checked() && !linked.verdict().contains("follows Raft"), "{case}");
        assert_eq!(linked.trace.event_count(), 30, "{case}");
        assert_eq!(reopen(&linked), linked, "a link to the link, {case}");
    }
}
