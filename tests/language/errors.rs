//! Parse errors.

use scenario::{Scenario, ScenarioErrors, Statement};

fn check(text: &str, expected: &[&str]) {
    let errors = Scenario::parse(text).expect_err(text);
    let lines: Vec<String> = errors.0.iter().map(ToString::to_string).collect();
    assert_eq!(lines, expected, "{text}");
}

#[test]
fn an_error_gives_the_position_the_word_and_the_alternatives() {
    check("crahs S1", &["line 1, column 1: “crahs”: unknown statement; did you mean “crash”?"]);
    check("fly", &["line 1, column 1: “fly”: unknown statement"]);
    check(
        "\n  crash",
        &[
            "line 2, column 8: end of line: expected servers, such as S1 S2, leader, followers, majority, minority, members or all",
        ],
    );
    check(
        "crash foo",
        &[
            "line 1, column 7: “foo”: expected servers, such as S1 S2, leader, followers, majority, minority, members or all",
        ],
    );
    check(
        "crash folowers",
        &[
            "line 1, column 7: “folowers”: expected servers, such as S1 S2, leader, followers, majority, minority, members or all; did you mean “followers”?",
        ],
    );
    check(
        "state S1 term 18446744073709551615",
        &[
            "line 1, column 15: “18446744073709551615”: expected a term: a whole number of at most 18 digits, such as 3",
        ],
    );
    check("crash S0", &["line 1, column 7: “S0”: servers are S1 to S63"]);
    check("crash S1 S64", &["line 1, column 10: “S64”: servers are S1 to S63"]);
    check("crash S1 softly", &["line 1, column 10: “softly”: expected one of synced, torn, lossy"]);
    check("timers apart", &["line 1, column 8: “apart”: expected one of spread, together"]);
    check("add leader", &["line 1, column 5: “leader”: expected a server, such as S1"]);
    check("cut S1 S2", &["line 1, column 10: end of line: expected one of ->, <->"]);
    check(
        "request get",
        &["line 1, column 12: end of line: expected a key: 1 to 8 letters or digits, such as x"],
    );
    check("request put x 1", &["line 1, column 9: “put”: expected one of set, add, cas, get"]);
    check(
        "request set x one",
        &["line 1, column 15: “one”: expected a value: a whole number of at most 18 digits"],
    );
    check(
        "drop S1->S3 AppendEntry",
        &["line 1, column 13: “AppendEntry”: unknown message type; did you mean “AppendEntries”?"],
    );
    check("intercept", &["line 1, column 10: end of line: expected one of drop, hold, delay, off"]);
    check(
        "intercept dorp S1->S3",
        &["line 1, column 11: “dorp”: expected one of drop, hold, delay, off; did you mean “drop”?"],
    );
    check(
        "intercept hold",
        &[
            "line 1, column 15: end of line: expected a message, such as S1->S3 AppendEntries, from S2, or #17",
        ],
    );
    check(
        "intercept drop #17",
        &["line 1, column 16: “#17”: expected the messages to intercept, such as S1->S3 AppendEntries"],
    );
    check(
        "intercept delay S1->S3 Heartbeat",
        &["line 1, column 33: end of line: expected a time with its unit, such as 150ms, 1.5s or 20us"],
    );
    check(
        "option S2 pre-vot on",
        &["line 1, column 11: “pre-vot”: unknown option; did you mean “pre-vote”?"],
    );
    let same = "this is the same for all servers: leave the server out";
    check("option S2 sessions on", &[&format!("line 1, column 11: “sessions”: {same}")]);
    check("start\noption S1 load-interval 1s", &[&format!("line 2, column 11: “load-interval”: {same}")]);
    check(
        "option S2 complete",
        &["line 1, column 11: “complete”: this belongs in the setup, before the first statement"],
    );
    check("option S10 no-op on", &["line 1, column 1: there can be no S10: servers are S1 to S9"]);
    check("flaw S1 vote-twic", &["line 1, column 9: “vote-twic”: unknown flaw; did you mean “vote-twice”?"]);
    check(
        "state S1 term 1 log 1 snapshot",
        &["line 1, column 31: end of line: expected a whole number, such as 3"],
    );
    check(
        "state S1 term 1 commit 1 snapshot 1",
        &["line 1, column 26: “snapshot”: expected the end of the line"],
    );
    check("state S1 term 1 voters leader", &["line 1, column 24: “leader”: expected a server, such as S1"]);
    check("give-up S1", &["line 1, column 9: “S1”: expected a client, such as C1"]);
    check("giveup C1", &["line 1, column 1: “giveup”: unknown statement; did you mean “give-up”?"]);
    check("option client-attempts 0", &["line 1, column 1: a client must ask at least once"]);
    check("say", &["line 1, column 4: end of line: expected some text"]);
    check(
        "expect refused nothing",
        &["line 1, column 16: “nothing”: expected an instruction, such as crash S1"],
    );
    check(
        "expect refused wiep S1",
        &["line 1, column 16: “wiep”: expected an instruction, such as crash S1; did you mean “wipe”?"],
    );
    check("try", &["line 1, column 4: end of line: expected an instruction to try, such as add S4"]);
    check(
        "try until S1 leads",
        &["line 1, column 5: “until”: expected an instruction to try, such as add S4"],
    );
    check(
        "try cras S1",
        &["line 1, column 5: “cras”: expected an instruction to try, such as add S4; did you mean “crash”?"],
    );
}

#[test]
fn a_column_counts_characters_and_not_bytes() {
    check(
        "say é\npartition S1 | é",
        &[
            "line 2, column 16: “é”: expected servers, such as S1 S2, leader, followers, majority, minority, members or all",
        ],
    );
    check("value é", &["line 1, column 1: “value”: unknown statement"]);
    check("crash S1 \u{3000} é", &["line 1, column 12: “é”: expected one of synced, torn, lossy"]);
}

#[test]
fn invalid_times_and_percentages_are_explained() {
    let example = "expected a time with its unit, such as 150ms, 1.5s or 20us";
    let bounds = "at most a day, in steps of 1us";
    check("wait 150", &[&format!("line 1, column 6: “150”: {example}")]);
    check("wait 1h", &[&format!("line 1, column 6: “1h”: {example}")]);
    check("wait 0.5us", &[&format!("line 1, column 6: “0.5us”: {example}; {bounds}")]);
    check("wait 1.0005ms", &[&format!("line 1, column 6: “1.0005ms”: {example}; {bounds}")]);
    check("wait 1.s", &[&format!("line 1, column 6: “1.s”: {example}; {bounds}")]);
    check(
        "wait 99999999999999999999s",
        &[&format!("line 1, column 6: “99999999999999999999s”: {example}; {bounds}")],
    );
    check("wait 18446744073710s", &[&format!("line 1, column 6: “18446744073710s”: {example}; {bounds}")]);
    check("wait 86400.000001s", &["line 1, column 6: “86400.000001s”: a time can be at most a day, 86400s"]);
    check(
        "disk S1 9ms..5ms",
        &["line 1, column 9: “9ms..5ms”: the second time of a range can't be shorter than the first"],
    );
    check("loss 101%", &["line 1, column 6: “101%”: expected a percentage from 0% to 100%, such as 12.5%"]);
    check(
        "loss 12.55%",
        &["line 1, column 6: “12.55%”: expected a percentage from 0% to 100%, such as 12.5%"],
    );
    check(
        "clock S1 9.9%",
        &[
            "line 1, column 10: “9.9%”: expected a percentage from 10% to 1000%, such as 110%, or a jump, such as back 1s",
        ],
    );
}

#[test]
fn an_error_in_a_condition_lists_the_alternatives() {
    check(
        "until S1 leeds",
        &[
            "line 1, column 10: “leeds”: expected one of leads, is, term, log, last, entry, commit, applied, snapshot, vote, value, votes and 9 more; did you mean “leads”?",
        ],
    );
    check(
        "expect S1 is folower",
        &[
            "line 1, column 14: “folower”: expected one of follower, candidate, leader, running, crashed, paused; did you mean “follower”?",
        ],
    );
    check(
        "until S1 in-flght S2 3",
        &[
            "line 1, column 10: “in-flght”: expected one of leads, is, term, log, last, entry, commit, applied, snapshot, vote, value, votes and 9 more; did you mean “in-flight”?",
        ],
    );
    check("expect leader match S4", &["line 1, column 23: end of line: expected a whole number, such as 3"]);
    check(
        "expect leader next folowers 3",
        &["line 1, column 20: “folowers”: expected a server, such as S1, or leader"],
    );
    check(
        "expect messages >= 3",
        &["line 1, column 17: “>=”: expected a message, such as S1->S3 AppendEntries, from S2, or #17"],
    );
    check("expect joint S1", &["line 1, column 14: “S1”: expected the end of the line"]);
    check("expect no", &["line 1, column 10: end of line: expected one of leader, violation"]);
    check(
        "expect violation log-maching",
        &[
            "line 1, column 18: “log-maching”: expected one of election-safety, leader-append-only, log-matching, leader-completeness, state-machine-safety, committed-stays, monotonic, durability, quorum, linearizability, exactly-once; did you mean “log-matching”?",
        ],
    );
    check(
        "expect S1 said witheld-commit",
        &["line 1, column 16: “witheld-commit”: unknown reason; did you mean “withheld-commit”?"],
    );
    check(
        "expect S1 leads or S2 leads",
        &["line 1, column 17: “or”: conditions have no “or”, only “and” and “not”"],
    );
    check("expect S1 log >=", &["line 1, column 17: end of line: expected a whole number, such as 3"]);
    check(
        "expect S1 leads and",
        &[
            "line 1, column 20: end of line: expected a condition, such as S1 leads, a leader, all commit >= 3, C1 answered 5",
        ],
    );
    check(
        "goal C1 answerd 5",
        &[
            "line 1, column 9: “answerd”: expected one of waits, idle, answered, gave-up; did you mean “answered”?",
        ],
    );
}

#[test]
fn setup_lines_come_first_and_only_once() {
    let late = "this belongs in the setup, before the first statement";
    check("crash S1\nservers 3", &[&format!("line 2, column 1: “servers”: {late}")]);
    check("start\ntitle late", &[&format!("line 2, column 1: “title”: {late}")]);
    check("start\noption complete", &[&format!("line 2, column 8: “complete”: {late}")]);
    check("seed 1\nseed 2", &["line 2, column 1: “seed”: this is already set"]);
    check("servers 10", &["line 1, column 9: “10”: expected the number of servers, from 1 to 9"]);
    check("option pre_vote on", &["line 1, column 8: “pre_vote”: unknown option; did you mean “pre-vote”?"]);
    check("option pre-vote", &["line 1, column 16: end of line: expected one of on, off"]);
    check("flaw vote-twise", &["line 1, column 6: “vote-twise”: unknown flaw; did you mean “vote-twice”?"]);
}

#[test]
fn an_invalid_setup_is_reported_at_the_line_that_broke_it() {
    check(
        "option election-timeout 40ms..80ms\nseed 3\ncrash S1",
        &[
            "line 1, column 1: the shortest election timeout must be longer than the heartbeat interval (§5.6)",
        ],
    );
    assert!(Scenario::parse("option election-timeout 40ms..80ms\noption heartbeat-interval 10ms").is_ok());
}

#[test]
fn a_block_needs_a_repeat_and_an_end() {
    check(
        "repeat 2\nsolution\nend",
        &["line 2, column 1: “solution”: a solution can't begin inside a “repeat” block"],
    );
    check("end", &["line 1, column 1: “end”: this “end” has no “repeat”"]);
    check("repeat 2\nwait 1ms", &["line 1, column 1: “repeat”: this block has no end: add a line “end”"]);
    check("repeat 0\nend", &["line 1, column 8: “0”: expected the number of repetitions, from 1 to 1000"]);
    let deep = format!("{}{}", "repeat 2\n".repeat(5), "end\n".repeat(4));
    check(&deep, &["line 5, column 1: “repeat”: blocks can be at most 4 levels deep"]);
}

#[test]
fn several_errors_are_reported_at_once() {
    check(
        "crahs S1 S99\n# fine\nwait 5\ncrash S1\npuase S2",
        &[
            "line 1, column 1: “crahs”: unknown statement; did you mean “crash”?",
            "line 3, column 6: “5”: expected a time with its unit, such as 150ms, 1.5s or 20us",
            "line 5, column 1: “puase”: unknown statement; did you mean “pause”?",
        ],
    );
    let errors = Scenario::parse(&"wrong\n".repeat(100)).expect_err("all lines are wrong");
    assert_eq!(errors.0.len(), ScenarioErrors::MAX);
}

#[test]
fn try_and_expect_refused_need_an_instruction() {
    let words = Scenario::parse("try zzz").expect_err("there is no such word").0.remove(0).words;
    assert_eq!((words.first(), words.last()), (Some(&"timeout"), Some(&"follow-raft")));
}

#[test]
fn an_error_lists_the_allowed_words() {
    let errors = Scenario::parse("timers apart").expect_err("no such word");
    assert_eq!(errors.0[0].words, ["spread", "together"]);
    assert_eq!((errors.0[0].line, errors.0[0].column), (1, 8));
}

#[test]
fn the_lines_of_a_question_belong_together() {
    let check = |lines: &str, expected: &str| check(&format!("ask Q\n{lines}"), &[expected]);
    check("wait 1s", "line 1, column 1: this question has no answer: add a “decide” line");
    check("decide a leader\ndecide a leader", "line 3, column 1: this “decide” has no “ask”");
    check(
        "wait 1s\nreply no: R\ndecide a leader",
        "line 3, column 1: this belongs directly after a question",
    );
    check("reply 3: R\ndecide a leader", "line 2, column 1: the answer to this question is yes or no");
    check(
        "reply B: R\nchoice a leader: A\ndecide",
        "line 2, column 1: the answer to this question is one of the choices",
    );
    check("decide", "line 2, column 1: expected what decides the answer, such as S1 leads");
    check(
        "choice a leader: A\ndecide a leader",
        "line 3, column 1: the choices decide the answer: use only “decide”",
    );
    check(
        &format!("{}decide", "choice a leader: A\n".repeat(9)),
        "line 1, column 1: a question can have at most 8 choices",
    );
    check("repeat 2\ndecide a leader\nend", "line 3, column 1: a question can't be in a “repeat” block");
}

#[test]
fn an_error_in_a_question_suggests_a_word() {
    let nearest = |line: &str| Statement::parse(line).expect_err("it is wrong").nearest;
    for (line, word) in [
        ("aks Q", "ask"),
        ("decide whch server leads", "which"),
        ("decide which sever leads", "server"),
        ("decide which server leeds", "leads"),
        ("decide S1 comit", "commit"),
        ("decide S1 S2 shard", "shared"),
        ("decide C1 answr", "answer"),
        ("decide how many servers could crsh", "crash"),
        ("reply yess: R", "yes"),
    ] {
        assert_eq!(nearest(line), Some(word), "{line}");
    }
}

#[test]
fn an_error_in_a_trace_names_the_place_in_the_line() {
    const EVENT: &str = "expected an event: a JSON object with at least a server, such as {\"server\":1,\"state\":\"leader\",\"currentTerm\":1}";
    check("trace", &[&format!("line 1, column 6: end of line: {EVENT}")]);
    check("trace hello", &[&format!("line 1, column 7: “hello”: {EVENT}")]);
    check("trace {\"state\":\"leader\"}", &[&format!("line 1, column 7: “{{\"state\"”: {EVENT}")]);
    check(
        "trace {\"server\":1,\"state\":leader}",
        &["line 1, column 27: “leader}”: this is not valid JSON: expected value"],
    );
    check("trace 3 {\"server\":1", &["line 1, column 20: end of line: the JSON object is not complete"]);
    check(
        "trace 3 {\"server\":1}\ntrace 3 {\"server\":1}",
        &["line 2, column 7: “3”: expected a line number above 3"],
    );
    check(
        "crash S1\ntrace {\"server\":1}",
        &["line 2, column 1: “trace”: this belongs in the setup, before the first statement"],
    );
    check(
        "servers 2\ntrace {\"server\":1}\ntrace {\"server\":2}\ntrace {\"server\":3}",
        &["line 2, column 1: the trace has 3 servers, not 2: 1, 2, 3"],
    );
}
