//! Replays the traces of a small Raft and of etcd/raft (tests/trace): correct runs, and runs with a typical mistake.
//!
//! A correct run raises no false alarm, and each mistake is found where it first matters.

use std::fs;

use serde_json::{Value, json};
use sim::{EventKind, Excuse, Mistake, World};

/// The line and the mistake of the first wrong decision. Most of these logs prove it even if the events aren't numbered.
#[track_caller]
fn first_mistake(file: &str) -> Option<(u32, Mistake)> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/trace");
    let text = fs::read_to_string(format!("{folder}/{file}.jsonl")).expect(file);
    let found = first_mistake_in(file, &text);
    // The vote that the leader lacks may have been in an earlier line.
    let needs_numbers = file == "late-reply-counts";
    let uncounted = first_mistake_in(file, &text.replace("\"number\"", "\"count\""));
    assert_eq!(uncounted, found.filter(|_| !needs_numbers), "{file}");
    found
}

#[track_caller]
fn first_mistake_of_etcd(file: &str) -> Option<(u32, Mistake)> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/trace/etcd");
    first_mistake_in(file, &fs::read_to_string(format!("{folder}/{file}.ndjson")).expect(file))
}

#[track_caller]
pub(crate) fn first_mistake_in(file: &str, text: &str) -> Option<(u32, Mistake)> {
    let read = trace::read(text.as_bytes()).expect(file);
    let [run] = &read.runs[..] else { panic!("{file} has {} runs", read.runs.len()) };
    let mut world = World::new(run.setup()).expect("the cluster has a valid size");
    let mut out = Vec::new();
    while world.step(&mut out) {}
    out.into_iter().find_map(|event| match event.kind {
        EventKind::Mistook { line, mistake, .. } => Some((line, mistake)),
        _ => None,
    })
}

#[test]
fn a_correct_run_has_no_mistake() {
    for file in ["correct-1", "correct-2", "correct-3"] {
        assert_eq!(first_mistake(file), None, "{file}");
    }
}

/// The line is the one that `raft.py` marked as wrong, because a correct server would not have printed it.
#[test]
fn each_mistake_is_found_where_it_first_matters() {
    let check = |file, line, what: &str| {
        let (found, mistake) = first_mistake(file).expect(file);
        let name = format!("{mistake:?}");
        assert_eq!((found, name.split(' ').next()), (line, Some(what)), "{file}");
    };
    check("always-truncate", 20, "DeletedEntries");
    check("commit-earlier-term", 20, "CommittedOldTerm");
    check("equal-log-refused", 5, "RefusedVote");
    check("half-is-enough", 12, "LedWithoutMajority");
    check("heartbeat-not-checked", 23, "SkippedCheck");
    check("late-reply-counts", 30, "LedWithoutMajority");
    check("longer-log-wins", 43, "RefusedVote");
    check("next-index-confirms", 28, "CommittedWithoutMajority");
    check("vote-cleared", 9, "ChangedVote");
    check("vote-forgotten", 18, "ForgotVote");
}

#[test]
fn a_correct_run_of_etcd_has_no_mistake() {
    for file in ["members", "restart", "snapshot"] {
        assert_eq!(first_mistake_of_etcd(file), None, "{file}");
    }
}

#[test]
fn a_correct_reply_of_etcd_is_no_mistake_where_our_servers_reply_something_else() {
    for file in ["late-entries", "stale-leader"] {
        assert_eq!(first_mistake_of_etcd(file), None, "{file}");
    }
}

#[test]
fn a_mistake_of_etcd_is_found_where_it_is_made() {
    let (line, mistake) = first_mistake_of_etcd("always-truncate").expect("it has a mistake");
    assert!(matches!(mistake, Mistake::DeletedEntries { .. }), "{mistake:?}");
    assert_eq!(line, 69);
}

/// S1 leads term 2 with an entry of term 1, which S2 stores, too. Its log tells the commit before the reply that allows it.
const OLD_ENTRY: &str = r#"{"server":1,"event":"start","state":"follower","currentTerm":1,"votedFor":null,"log":[1],"commitIndex":0}
{"server":2,"event":"start","state":"follower","currentTerm":1,"votedFor":null,"log":[1],"commitIndex":0}
{"server":3,"event":"start","state":"follower","currentTerm":1,"votedFor":null,"log":[1],"commitIndex":0}
{"server":1,"state":"candidate","currentTerm":2,"votedFor":1,"log":[1],"commitIndex":0}
{"server":2,"event":"RequestVote","args":{"term":2,"candidateId":1,"lastLogIndex":1,"lastLogTerm":1},"reply":{"term":2,"voteGranted":true},"state":"follower","currentTerm":2,"votedFor":1,"log":[1],"commitIndex":0}
{"server":1,"event":"RequestVote","from":2,"args":{"term":2,"candidateId":1,"lastLogIndex":1,"lastLogTerm":1},"reply":{"term":2,"voteGranted":true},"state":"leader","currentTerm":2,"votedFor":1,"log":[1],"commitIndex":0}
"#;

#[test]
fn an_entry_of_an_earlier_term_is_not_committed_alone_even_if_its_replies_are_logged_later() {
    let found = |rest: &str| first_mistake_in("log", &format!("{OLD_ENTRY}{rest}"));
    let alone = r#"{"server":1,"state":"leader","currentTerm":2,"votedFor":1,"log":[1],"commitIndex":1}"#;
    assert!(matches!(found(alone), Some((7, Mistake::CommittedOldTerm { .. }))), "{:?}", found(alone));
    // It can be a step on the way to an entry of the leader's own term.
    let step = r#"{"server":1,"state":"leader","currentTerm":2,"votedFor":1,"log":[1,2],"commitIndex":0}
{"server":1,"state":"leader","currentTerm":2,"votedFor":1,"log":[1,2],"commitIndex":1}
{"server":1,"state":"leader","currentTerm":2,"votedFor":1,"log":[1,2],"commitIndex":2}"#;
    assert_eq!(found(step), None);
}

#[test]
fn an_entry_of_an_earlier_term_may_be_committed_if_every_server_has_it() {
    let confirms = |server| {
        let event = r#""event":"AppendEntries","args":{"term":2,"leaderId":1,"prevLogIndex":1,"prevLogTerm":1,"entries":[],"leaderCommit":0},"reply":{"term":2,"success":true},"currentTerm":2,"log":[1],"commitIndex":0"#;
        let handled = format!("{{\"server\":1,\"from\":{server},\"state\":\"leader\",{event}}}");
        format!("{{\"server\":{server},\"state\":\"follower\",{event}}}\n{handled}\n")
    };
    let commits = r#"{"server":1,"state":"leader","currentTerm":2,"votedFor":1,"log":[1],"commitIndex":1}"#;
    let found = |replies: &str| first_mistake_in("log", &format!("{OLD_ENTRY}{replies}{commits}"));
    assert!(matches!(found(&confirms(2)), Some((_, Mistake::CommittedOldTerm { .. }))));
    assert_eq!(found(&(confirms(2) + &confirms(3))), None);
}

#[test]
fn a_server_may_crash_before_it_can_log_what_it_wrote() {
    let lines = [
        r#"1,"event":"start","state":"follower","currentTerm":0,"votedFor":null,"log":[]"#,
        r#"2,"event":"start","state":"follower","currentTerm":0,"votedFor":null,"log":[]"#,
        r#"3,"event":"start","state":"follower","currentTerm":0,"votedFor":null,"log":[]"#,
        r#"1,"state":"candidate","currentTerm":1,"votedFor":1,"log":[]"#,
        r#"2,"event":"RequestVote","args":{"term":1,"candidateId":1,"lastLogIndex":0,"lastLogTerm":0},"reply":{"term":1,"voteGranted":true},"state":"follower","currentTerm":1,"votedFor":1,"log":[]"#,
        r#"1,"event":"RequestVote","from":2,"args":{"term":1,"candidateId":1,"lastLogIndex":0,"lastLogTerm":0},"reply":{"term":1,"voteGranted":true},"state":"leader","currentTerm":1,"votedFor":1,"log":[]"#,
        r#"2,"event":"AppendEntries","args":{"term":1,"leaderId":1,"prevLogIndex":0,"prevLogTerm":0,"entries":[],"leaderCommit":0},"reply":{"term":1,"success":true},"state":"follower","currentTerm":1,"votedFor":1,"log":[]"#,
        r#"1,"event":"AppendEntries","from":2,"args":{"term":1,"leaderId":1,"prevLogIndex":0,"prevLogTerm":0,"entries":[],"leaderCommit":0},"reply":{"term":1,"success":true},"state":"leader","currentTerm":1,"votedFor":1,"log":[]"#,
        r#"1,"state":"leader","currentTerm":1,"votedFor":1,"log":[1]"#,
        r#"2,"state":"candidate","currentTerm":2,"votedFor":2,"log":[]"#,
        r#"3,"event":"RequestVote","args":{"term":2,"candidateId":2,"lastLogIndex":0,"lastLogTerm":0},"reply":{"term":2,"voteGranted":true},"state":"follower","currentTerm":2,"votedFor":2,"log":[]"#,
        r#"2,"event":"RequestVote","from":3,"args":{"term":2,"candidateId":2,"lastLogIndex":0,"lastLogTerm":0},"reply":{"term":2,"voteGranted":true},"state":"leader","currentTerm":2,"votedFor":2,"log":[]"#,
        r#"2,"state":"leader","currentTerm":2,"votedFor":2,"log":[2]"#,
        // S2 has replaced its entry.
        r#"1,"event":"start","state":"follower","currentTerm":2,"votedFor":null,"log":[2]"#,
    ];
    let event = |(number, line)| format!("{{\"number\":{number},\"commitIndex\":0,\"server\":{line}}}");
    let log: Vec<String> = (1..).zip(lines).map(event).collect();
    assert_eq!(first_mistake_in("log", &log.join("\n")), None);
}

/// A numbered log of three servers that have just started. An event has the fields that it doesn't name from the server's last one.
pub(crate) fn story(events: &[(usize, &str)]) -> String {
    let blank =
        json!({ "state": "follower", "currentTerm": 0, "votedFor": null, "log": [], "commitIndex": 0 });
    let mut states = [blank.clone(), blank.clone(), blank];
    let starts = [1, 2, 3].map(|server| (server, r#""event":"start""#));
    let line = |(number, (server, fields)): (u32, &(usize, &str))| {
        let state = &mut states[server - 1];
        let Ok(Value::Object(fields)) = serde_json::from_str(&format!("{{{fields}}}")) else {
            panic!("{fields}")
        };
        let mut line = json!({ "server": server, "number": number, "time": number * 10 });
        for (name, value) in fields {
            let is_event = ["event", "args", "reply", "from"].contains(&&*name);
            (if is_event { &mut line } else { &mut *state })[name] = value;
        }
        for (name, value) in state.as_object().expect("it is one") {
            line[name] = value.clone();
        }
        format!("{line}\n")
    };
    (1..).zip(starts.iter().chain(events)).map(line).collect()
}

/// The first mistake in such a log, with the number of its event after the starts.
#[track_caller]
pub(crate) fn check_story(events: &[(usize, &str)], expected: &str) {
    let log = story(events);
    let found = first_mistake_in("story", &log).map(|(line, mistake)| format!("{}: {mistake:?}", line - 3));
    assert_eq!(found.unwrap_or_default(), expected, "\n{log}");
}

pub(crate) fn stands(server: u8, term: u64) -> String {
    format!(r#""state":"candidate","currentTerm":{term},"votedFor":{server}"#)
}

/// A vote is granted, with these other fields.
pub(crate) fn grants(candidate: u8, term: u64, more: &str) -> String {
    format!(
        r#""event":"RequestVote","args":{{"term":{term},"candidateId":{candidate},"lastLogIndex":0,"lastLogTerm":0}},"reply":{{"term":{term},"voteGranted":true}},"currentTerm":{term},{more}"#
    )
}

/// Entries are accepted, with these other fields.
pub(crate) fn accepts(
    leader: u8,
    term: u64,
    (previous, entries, commit): (u64, &str, u64),
    more: &str,
) -> String {
    format!(
        r#""event":"AppendEntries","args":{{"term":{term},"leaderId":{leader},"prevLogIndex":{previous},"prevLogTerm":{},"entries":{entries},"leaderCommit":{commit}}},"reply":{{"term":{term},"success":true}},"currentTerm":{term},{more}"#,
        previous.min(1)
    )
}

/// Like [`check_story`], after four events in which S1 wins term 1 with the vote of S2.
#[track_caller]
fn check_after_election(events: &[(usize, &str)], expected: &str) {
    let (vote, counted) = (grants(1, 1, r#""votedFor":1"#), grants(1, 1, r#""from":2"#));
    let election = [(1, &*stands(1, 1)), (2, &*vote), (1, &*counted), (1, r#""state":"leader""#)];
    check_story(&[&election[..], events].concat(), expected);
}

#[test]
fn a_vote_counts_even_if_it_is_not_written_down() {
    let [first, second] = [1, 3].map(|candidate| grants(candidate, 1, r#""votedFor":null"#));
    let (one, three) = (stands(1, 1), stands(3, 1));
    let twice = "GrantedVote { candidate: S3, term: t1, because: AlreadyVoted { candidate: S1 } }";
    check_story(&[(1, &one), (3, &three), (2, &first), (2, &second)], &format!("4: {twice}"));
    check_story(&[(1, &one), (2, &first), (2, "")], "3: ChangedVote { term: t1, old: S1, new: None }");
    // It may be written down a moment later.
    check_story(&[(1, &one), (2, &first), (2, r#""votedFor":1"#)], "");
    // If no vote ever shows, the field may not be understood. The replies still count.
    check_story(&[(2, &first), (2, "")], "");
    check_story(&[(2, &first), (2, ""), (2, &second)], &format!("3: {twice}"));
}

#[test]
fn a_candidate_must_raise_its_term() {
    let vote = |term| grants(1, term, r#""votedFor":1"#);
    check_story(&[(1, &stands(1, 0)), (2, &vote(0))], "1: KeptTerm { term: t0 }");
    let (candidate, leader) = (r#""state":"candidate""#, r#""state":"leader""#);
    check_story(&[(1, candidate), (2, &vote(0)), (1, leader)], "1: KeptTerm { term: t0 }");
    // It may raise it a moment later or earlier.
    check_story(&[(1, &stands(1, 0)), (1, &stands(1, 1)), (2, &vote(1))], "");
    check_story(&[(1, r#""currentTerm":1"#), (1, &stands(1, 1)), (2, &vote(1)), (1, leader)], "");
    // It may only ask for pre-votes.
    let pre_vote =
        grants(1, 1, r#""currentTerm":0"#).replace("\"candidateId", "\"preVote\":true,\"candidateId");
    check_story(&[(1, candidate), (2, &pre_vote), (1, &stands(1, 1)), (2, &vote(1))], "");
}

#[test]
fn a_vote_ends_with_its_term() {
    let heartbeat = accepts(3, 2, (0, "[]", 0), r#""state":"follower""#);
    let (three, follows) = (stands(3, 2), r#""state":"follower","currentTerm":2"#);
    let kept = "6: KeptVote { candidate: S1, old: t1, new: t2 }";
    check_after_election(&[(3, &three), (1, &heartbeat)], kept);
    check_after_election(&[(3, &three), (1, follows)], kept);
    check_after_election(&[(3, &three), (2, &heartbeat)], kept);
    // S2 may have voted for S1 again, and may take a leader for its vote.
    check_after_election(&[(1, &stands(1, 2)), (2, &heartbeat)], "");
    check_after_election(&[(2, &accepts(1, 2, (0, "[]", 0), r#""votedFor":1"#))], "");
    // One line can tell a candidate's next timeout, and the message that ends this election.
    check_story(&[(1, &stands(1, 1)), (1, &heartbeat)], "");
}

#[test]
fn a_candidate_that_takes_entries_must_follow() {
    let three = stands(3, 1);
    let takes = accepts(1, 1, (0, "[1]", 0), r#""log":[1]"#);
    let stayed = "6: StayedCandidate { leader: S1, term: t1 }";
    check_after_election(&[(3, &three), (3, &takes)], stayed);
    check_after_election(&[(3, &three), (3, &takes.replace(r#""reply""#, r#""from":null,"other""#))], stayed);
    let later = accepts(2, 2, (0, "[2]", 0), r#""log":[2],"votedFor":null"#);
    check_after_election(&[(3, &three), (3, &later)], "6: StayedCandidate { leader: S2, term: t2 }");
    // It may change its role a moment later.
    check_after_election(&[(3, &three), (3, &takes), (3, r#""state":"follower""#)], "");
}

#[test]
fn a_log_that_is_shorter_than_what_is_committed_is_no_snapshot_if_the_leader_has_none() {
    let takes = accepts(1, 1, (0, "[1]", 0), r#""log":[1]"#);
    let counted = accepts(1, 1, (0, "[1]", 0), r#""from":2,"commitIndex":1"#);
    let confirms = accepts(1, 1, (1, "[]", 1), r#""commitIndex":1"#);
    let events = |last| [(1, r#""log":[1]"#), (2, &*takes), (1, &*counted), (3, &*confirms), (1, last)];
    let skipped = "8: SkippedCheck { leader: S1, prev_log_index: i1, prev_log_term: t1, own_term: None }";
    check_after_election(&events(""), skipped);
    // This leader may have sent a snapshot, which the program doesn't log.
    check_after_election(&events(r#""log":[]"#), "");
}

#[test]
fn entries_with_the_same_index_and_term_have_the_same_command() {
    let other = "6: OtherCommand { index: i1, term: t1, other: S1 }";
    let leader = (1, r#""log":[1,1],"commands":["a","b"]"#);
    let takes = |log: &str| accepts(1, 1, (0, "[1]", 0), log);
    check_after_election(&[leader, (2, &takes(r#""log":[1],"commands":["b"]"#))], other);
    check_after_election(&[leader, (2, &takes(r#""log":[{"term":1,"command":"b"}]"#))], other);
    check_after_election(&[leader, (1, r#""commands":["c","b"]"#)], other);
    check_after_election(&[leader, (2, &takes(r#""log":[1],"commands":["a"]"#))], "");
    check_after_election(&[leader, (2, &takes(r#""log":[1],"commands":[null]"#))], "");
}

#[test]
fn the_lines_of_a_trace_keep_its_commands() {
    let log = story(&[(1, r#""log":[1],"commands":["a"]"#), (2, r#""log":[1],"commands":["b"]"#)]);
    let run = &trace::read(log.as_bytes()).expect("it has events").runs[0];
    assert_eq!(run.trace.commands().len(), 2);
    assert_eq!(trace::reread(&run.trace).as_ref(), Some(run));
}

pub(crate) const RESTARTS: &str = r#""event":"start","state":"follower","commitIndex":0"#;

#[test]
fn a_crash_may_undo_a_term_and_a_vote_that_were_never_sent() {
    let (three, blank) = (stands(3, 2), format!(r#"{RESTARTS},"currentTerm":0,"votedFor":null"#));
    let heartbeat = accepts(1, 1, (0, "[]", 0), "\"log\":[]");
    let counted = accepts(1, 1, (0, "[]", 0), r#""from":2"#);
    let after = |events: &[(usize, &str)], expected| {
        check_after_election(&[&[(2, &*heartbeat), (1, &*counted)], events].concat(), expected);
    };
    after(&[(3, &three), (3, &blank), (1, "")], "");
    let vote = grants(3, 2, r#""votedFor":3"#);
    after(&[(3, &three), (2, &vote), (3, &blank), (1, "")], "9: ForgotTerm { old: t2, new: t0 }");

    // A reply is logged before it is sent.
    let back = format!(r#"{RESTARTS},"currentTerm":1,"votedFor":1"#);
    let (got, forgot) = (grants(3, 2, r#""from":2"#), "10: ForgotTerm { old: t2, new: t1 }");
    after(&[(3, &three), (2, &vote), (2, &back)], "");
    after(&[(3, &three), (2, &vote), (3, &got), (2, &back)], forgot);
    after(&[(3, &three), (2, &vote), (2, &vote), (2, &back)], forgot);
    // The vote of the term before still counts.
    let without = format!(r#"{RESTARTS},"currentTerm":1,"votedFor":null"#);
    after(&[(2, &stands(2, 2)), (2, &without)], "8: ForgotVote { term: t1, candidate: S1 }");
}

#[test]
fn a_crash_may_undo_an_entry_that_no_other_server_relies_on() {
    let (appends, empty) = ((1, r#""log":[1]"#), format!(r#"{RESTARTS},"log":[],"logStart":0"#));
    let takes = accepts(1, 1, (0, "[1]", 0), r#""log":[1]"#);
    let commits = accepts(1, 1, (0, "[1]", 0), r#""from":2,"commitIndex":1"#);
    check_after_election(&[appends, (1, &empty)], "");
    check_after_election(&[appends, (2, &takes), (2, &empty)], "");
    // A leader may send an entry while it saves it (thesis 10.2.1).
    check_after_election(&[appends, (2, &takes), (1, &empty)], "");
    let forgot = "8: ForgotEntries { from: i1, last: i1 }";
    check_after_election(&[appends, (2, &takes), (1, &commits), (2, &empty)], forgot);
    check_after_election(&[appends, (2, &takes), (1, &commits), (1, &empty), (3, "")], forgot);
}

#[test]
fn a_restart_with_an_empty_log_is_no_snapshot_if_the_lines_show_that() {
    let takes = accepts(1, 1, (0, "[1]", 1), r#""log":[1],"commitIndex":1"#);
    let first = accepts(1, 1, (0, "[1]", 0), r#""log":[1]"#);
    let commits = accepts(1, 1, (0, "[1]", 0), r#""from":2,"commitIndex":1"#);
    let after = |events: &[(usize, &str)], expected| {
        let committed = [(1, r#""log":[1]"#), (2, &*first), (1, &*commits), (2, &*takes)];
        check_after_election(&[&committed, events].concat(), expected);
    };
    let (empty, forgot) = (format!(r#"{RESTARTS},"log":[]"#), "9: ForgotEntries { from: i1, last: i1 }");
    let told = format!(r#"{empty},"logStart":0"#);
    after(&[(2, &told)], forgot);
    after(&[(2, &empty), (2, &takes)], forgot);
    // These may have a snapshot.
    let goes_on = accepts(1, 1, (1, "[]", 1), r#""commitIndex":1"#);
    after(&[(2, &empty)], "");
    after(&[(2, &empty), (2, &goes_on)], "");
    after(&[(2, &told), (2, &goes_on)], "");
}

#[test]
fn a_server_that_refuses_is_not_said_to_accept() {
    let (takes, counted) =
        (accepts(1, 1, (0, "[]", 0), r#""log":[]"#), accepts(1, 1, (0, "[]", 0), r#""from":2"#));
    let stores = accepts(1, 1, (1, "[1]", 0), r#""log":[1]"#).replace("true", "false");
    let events = [(2, &*takes), (1, &*counted), (1, r#""log":[1,1]"#), (2, &*stores)];
    check_after_election(&events, "8: ChangedLogOnRefusal { leader: S1, from: i1 }");
}

#[test]
fn refusing_a_repeated_request_for_a_vote_is_harmless() {
    let (vote, counted) = (grants(1, 1, r#""votedFor":1"#), grants(1, 1, r#""from":2"#));
    let refuses = vote.replace("true", "false");
    let log = story(&[(1, &stands(1, 1)), (2, &vote), (2, &refuses), (1, &counted)]);
    assert_eq!(first_mistake_in("story", &log), None);
    let run = &trace::read(log.as_bytes()).expect("it has events").runs[0];
    let mut world = World::new(run.setup()).expect("the cluster has a valid size");
    while world.step(&mut Vec::new()) {}
    let harmless: Vec<_> =
        world.harmless_mistakes().iter().map(|made| format!("{}: {:?}", made.line, made.mistake)).collect();
    assert_eq!(harmless, ["6: RefusedVoteAgain { candidate: S1, term: t1 }"]);
    // The first request must be granted.
    check_story(
        &[(1, &stands(1, 1)), (2, &vote), (1, &counted), (3, &refuses)],
        "4: RefusedVote { candidate: S1, term: t1 }",
    );
}

/// The log doesn't show that the reply has arrived, but the leader needed it.
#[test]
fn a_crash_may_not_undo_what_a_leader_has_needed_for_a_majority() {
    let with_members = |events: &[(usize, &str)]| {
        let log = story(events).replace("\"number\"", "\"members\":[1,2,3],\"number\"");
        first_mistake_in("story", &log).map(|(line, mistake)| format!("{}: {mistake:?}", line - 3))
    };
    let (one, vote, leads) = (stands(1, 1), grants(1, 1, r#""votedFor":1"#), r#""state":"leader""#);
    let no_vote = format!(r#"{RESTARTS},"votedFor":null"#);
    let found = with_members(&[(1, &one), (2, &vote), (1, leads), (2, &no_vote), (3, "")]);
    assert_eq!(found.as_deref(), Some("4: ForgotVote { term: t1, candidate: S1 }"));
    assert_eq!(with_members(&[(1, &one), (2, &vote), (3, &vote), (1, leads), (2, &no_vote)]), None);

    let (takes, empty) = (accepts(1, 1, (0, "[1]", 0), r#""log":[1]"#), format!(r#"{RESTARTS},"log":[]"#));
    let sent = [(1, &*one), (2, &*vote), (1, leads), (1, r#""log":[1]"#), (2, &*takes)];
    let lost = [(1, r#""commitIndex":1"#), (2, &*empty), (3, "")];
    let found = with_members(&[&sent[..], &lost].concat());
    assert_eq!(found.as_deref(), Some("7: ForgotEntries { from: i1, last: i1 }"));
    assert_eq!(with_members(&[&sent[..], &[(3, &*takes)], &lost].concat()), None);
}

/// The suspicions about a log in which no mistake is proven.
#[track_caller]
pub(crate) fn suspicions(text: &str) -> Vec<String> {
    assert_eq!(first_mistake_in("log", text), None);
    let read = trace::read(text.as_bytes()).expect("it has events");
    let mut world = World::new(read.runs[0].setup()).expect("the cluster has a valid size");
    while world.step(&mut Vec::new()) {}
    let told = |one: &sim::Suspicion| {
        let excuse = match one.excuse {
            Excuse::Incomplete { gaps, .. } => format!("{:?}", gaps.iter().collect::<Vec<_>>()),
            other => format!("{other:?}"),
        };
        format!("{}: {}, {excuse}", one.line, one.mistake.code())
    };
    world.suspicions().iter().map(told).collect()
}

#[test]
fn entries_that_a_heartbeat_deletes_are_suspicious_if_an_event_can_be_missing() {
    let log = r#"{"server":1,"event":"start","state":"follower","currentTerm":1,"votedFor":null,"log":[1,1,1],"commitIndex":0}
{"server":1,"event":"AppendEntries","args":{"term":2,"leaderId":2,"prevLogIndex":1,"prevLogTerm":1,"entries":[],"leaderCommit":0},"reply":{"term":2,"success":true},"state":"follower","currentTerm":2,"votedFor":null,"log":[1],"commitIndex":0}"#;
    assert_eq!(
        suspicions(log),
        [
            "2: DeletedEntries, [(Numbers, 0), (VoteRequests, 0), (VoteReplies, 0), (AppendReplies, 0), (Beginning, 1)]"
        ]
    );
}

#[test]
fn in_a_log_without_states_a_refusal_is_no_vote() {
    let log = r#"{"server":1,"event":"RequestVote","args":{"term":7,"candidateId":2,"lastLogIndex":2,"lastLogTerm":2},"reply":{"term":7,"voteGranted":false}}
{"server":1,"event":"RequestVote","args":{"term":7,"candidateId":3,"lastLogIndex":4,"lastLogTerm":5},"reply":{"term":7,"voteGranted":true}}"#;
    assert_eq!(suspicions(log), [""; 0]);
    let twice = first_mistake_in("log", &log.replace("false", "true"));
    assert!(matches!(twice, Some((2, Mistake::GrantedVote { .. }))), "{twice:?}");
}
