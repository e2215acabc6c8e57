//! Gives one server some turns, and reads what its adapter logs. Python and Java must do the same.

use std::fs;
use std::io::Write;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use serde_json::{Value, json};

use super::examples::{JAVA, Language, PYTHON};
use super::words;

/// A program that is ready to run as n2.
struct Server(&'static Language, PathBuf);

/// What a server has written.
struct Output(Vec<Value>);

impl Server {
    fn new(language: &'static Language, program: &str) -> Server {
        Server(language, language.build(program))
    }

    /// Each turn is a time in milliseconds, and the body of a message from n1, or null.
    fn run(&self, fields: &str, turns: &[(u64, Value)]) -> Output {
        let init = json!({ "type": "init", "msg_id": 0, "node_id": "n2", "node_ids": ["n1", "n2", "n3"] });
        let mut input =
            format!(r#"{{"src":"c0","dest":"n2","body":{init},"now":0,"seed":7,"disk":""}}"#) + "\n";
        for (millis, body) in [(0, Value::Null)].iter().chain(turns) {
            let message = json!({ "src": "n1", "dest": "n2", "body": body });
            let message = if body.is_null() { String::new() } else { format!(r#","message":{message}"#) };
            input += &format!("{{\"now\":{}{message}}}\n", millis * 1_000);
        }
        let words = words(self.0.run, &self.1);
        let mut command = Command::new(words[0]);
        command.args(&words[1..]).current_dir(&self.1).env("RAFT_LAB_FIELDS", fields);
        let child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn();
        let mut child = child.unwrap_or_else(|why| panic!("this test needs {}: {why}", words[0]));
        child.stdin.take().expect("it is a pipe").write_all(input.as_bytes()).expect("it reads");
        let output = child.wait_with_output().expect("it ends with its input");
        let text = String::from_utf8_lossy(&output.stdout);
        assert!(output.status.success(), "{text}");
        let lines =
            text.lines().filter_map(|line| serde_json::from_str(line.trim_start_matches("stderr: ")).ok());
        Output(lines.collect())
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        fs::remove_dir_all(&self.1).expect("it was created");
    }
}

impl Output {
    fn events(&self) -> Vec<&Value> {
        self.0.iter().filter(|line| line.get("server").is_some()).collect()
    }

    /// What each line is, without notes and waits.
    fn order(&self) -> String {
        let kind = |line: &Value| match line {
            _ if line.get("disk").is_some() => Some("disk".to_owned()),
            _ if line.get("body").is_some() => Some("send".to_owned()),
            _ if *line == json!({ "server": "n2" }) => Some("gap".to_owned()),
            _ => line.get("server").map(|_| line["event"].as_str().unwrap_or("change").to_owned()),
        };
        self.0.iter().filter_map(kind).collect::<Vec<_>>().join(" ")
    }

    #[track_caller]
    fn has_note(&self, parts: &[&str]) {
        let notes: Vec<&str> = self.0.iter().filter_map(|line| line["note"].as_str()).collect();
        assert!(
            notes.iter().any(|note| parts.iter().all(|part| note.contains(part))),
            "{parts:?}: {notes:#?}"
        );
    }
}

fn request_vote(term: u64) -> Value {
    let args = json!({ "term": term, "candidateId": "n1", "lastLogIndex": 0, "lastLogTerm": 0 });
    json!({ "type": "RequestVote", "args": args })
}

/// A request with two entries.
fn append_entries(term: u64) -> Value {
    let entry = |body: Value| json!({ "term": term, "request": { "src": "c1", "body": body } });
    let entries = [
        entry(json!({ "type": "write", "msg_id": 1, "key": 0, "value": 7 })),
        entry(json!({ "type": "cas", "msg_id": 2, "key": 0, "from": 7, "to": 8 })),
    ];
    let args = json!({
        "term": term, "leaderId": "n1", "prevLogIndex": 0, "prevLogTerm": 0,
        "entries": entries, "leaderCommit": 1,
    });
    json!({ "type": "AppendEntries", "args": args })
}

fn logs_what_the_example_does(language: &'static Language) {
    let server = Server::new(language, &language.with(&[]));
    let vote = json!({ "type": "RequestVote", "result": { "term": 2, "voteGranted": true }, "args": request_vote(2)["args"] });
    let output =
        server.run("", &[(1, request_vote(1)), (2, append_entries(1)), (2_000, Value::Null), (2_001, vote)]);
    output.has_note(&["logs these variables", "state=", "currentTerm=", "votedFor=", "log=", "commitIndex="]);
    // A crash during a write must drop the event with it.
    let order = "start send disk disk RequestVote send disk AppendEntries send disk change send send RequestVote send send";
    assert_eq!(output.order(), order);
    let expected = json!({
        "server": "n2", "event": "AppendEntries", "reply": { "term": 1, "success": true },
        "args": { "term": 1, "leaderId": "n1", "prevLogIndex": 0, "prevLogTerm": 0, "entries": [1, 1], "leaderCommit": 1 },
        "state": "follower", "currentTerm": 1, "votedFor": "n1", "log": [1, 1], "commands": ["w0=7", "c0=8"], "commitIndex": 1,
    });
    assert_eq!(*output.events()[2], expected);
    let won = output.events()[4];
    assert_eq!([&won["from"], &won["args"]["candidateId"], &won["state"]], ["n1", "n2", "leader"]);

    // It refuses a late request, and then its timer runs out. The state after both says nothing about the first.
    let output = server.run("", &[(1, request_vote(2)), (2_000, append_entries(1))]);
    assert!(output.order().ends_with("RequestVote send send disk change send send"), "{}", output.order());

    let output = server.run("log=none,votedFor=ballot", &[]);
    output.has_note(&["no variable called ballot", "--fields votedFor=NAME"]);
    let start =
        json!({ "server": "n2", "event": "start", "state": "follower", "currentTerm": 0, "commitIndex": 0 });
    assert_eq!(output.events(), [&start]);
}

fn asks_instead_of_guessing(language: &'static Language, [vote, commit]: [&str; 2]) {
    let program = language.with(&[]).replace(vote, "ballot").replace(commit, "snapshotEnd");
    let server = Server::new(language, &program);
    let output = server.run("", &[(1, request_vote(1))]);
    output.has_note(&["isn't sure which variable is votedFor", ".ballot", "--fields votedFor=NAME"]);
    output.has_note(&["leaves out the log", ".snapshotEnd", "--fields logStart=NAME"]);
    let event = output.events()[1];
    assert_eq!(event["currentTerm"], 1);
    assert!(["votedFor", "log", "commitIndex"].iter().all(|field| event.get(field).is_none()), "{event}");

    let output = server.run("votedFor=ballot,commitIndex=snapshotEnd,logStart=none", &[(1, request_vote(1))]);
    let event = output.events()[1];
    assert_eq!(json!([event["votedFor"], event["log"], event["commitIndex"]]), json!(["n1", [], 0]));

    // Its messages show that this isn't the term.
    let output = server.run("currentTerm=snapshotEnd", &[(1, request_vote(1)), (2, request_vote(2))]);
    output.has_note(&["leaves out currentTerm", "sends higher terms"]);
    assert!(!output.order().contains("RequestVote") && output.order().contains("gap"), "{}", output.order());
}

fn leaves_the_log_to_the_logging_function(language: &'static Language) {
    let server = Server::new(language, &language.with(&[language.habit("it calls the logging function")]));
    let output = server.run("", &[(1, request_vote(1))]);
    assert_eq!(output.order(), "start send disk disk RequestVote send");
    assert!(output.0.iter().all(|line| line.get("note").is_none()));
}

fn logs_only_what_a_crash_cannot_undo(language: &'static Language) {
    let server = Server::new(language, &language.with(&[language.habit("it saves only before it sends")]));
    let refusal = json!({ "type": "RequestVote", "result": { "term": 5, "voteGranted": false }, "args": request_vote(1)["args"] });
    let mut turns = vec![(1_000, Value::Null), (1_001, refusal)];
    let before = server.run("", &turns);
    assert_eq!(before.events().last().map(|event| &event["currentTerm"]), Some(&json!(1)));
    turns.push((1_002, request_vote(4)));
    let after = server.run("", &turns).order();
    assert_eq!(after, before.order() + " disk RequestVote RequestVote send");
}

#[test]
fn the_python_adapter_logs_a_change_once_it_is_saved_or_sent() {
    logs_only_what_a_crash_cannot_undo(&PYTHON);
}

#[test]
fn the_python_adapter_logs_each_rpc_with_the_state_after_it() {
    logs_what_the_example_does(&PYTHON);
}

#[test]
fn the_python_adapter_asks_for_a_field_instead_of_guessing() {
    asks_instead_of_guessing(&PYTHON, ["voted_for", "commit_index"]);
}

#[test]
fn the_python_adapter_logs_nothing_beside_the_logging_function() {
    leaves_the_log_to_the_logging_function(&PYTHON);
}

#[test]
#[ignore = "needs Java"]
fn the_java_adapter_logs_as_the_python_adapter_does() {
    logs_what_the_example_does(&JAVA);
    asks_instead_of_guessing(&JAVA, ["votedFor", "commitIndex"]);
    leaves_the_log_to_the_logging_function(&JAVA);
    logs_only_what_a_crash_cannot_undo(&JAVA);
}

/// The start event of a program in Python that has these variables.
fn start_with(variables: &str) -> (Value, Output) {
    let rest = r#"
print(json.dumps({"src": "n2", "dest": "c0", "body": {"type": "init_ok", "in_reply_to": 0}}))
sys.stdin.readline()"#;
    let program = format!("import dataclasses, enum, json, sys\nsys.stdin.readline()\n{variables}{rest}");
    let output = Server::new(&PYTHON, &program).run("", &[]);
    (output.events().first().map_or(Value::Null, |event| (*event).clone()), output)
}

#[test]
fn variables_are_found_in_modules_and_nested_objects_but_not_in_copies() {
    let expected = json!({
        "server": "n2", "event": "start", "state": "follower", "currentTerm": 3, "votedFor": "n1", "log": [0, 2], "commitIndex": 0,
    });
    let in_module = r#"
saved = {"term": 1, "vote": None, "log": []}
FOLLOWER, CANDIDATE, LEADER = 5, 6, 7
role, term, vote, me, log, commit = FOLLOWER, 3, 1, 2, [None, (2, None)], 0"#;
    let in_objects = r#"
Role = enum.Enum("Role", "LEADER CANDIDATE FOLLOWER")
@dataclasses.dataclass
class Entry:
    term: int = 0
class Log:
    def __init__(self): self._items = [Entry(), Entry(2)]
class Durable:
    __slots__ = "current_term", "voted_for", "log"
    def __init__(self): self.current_term, self.voted_for, self.log = 3, "n1", Log()
class Node:
    commit_index = 0
    def __init__(self): self.__role, self.durable, self.newest = Role.FOLLOWER, Durable(), Entry(9)
node = Node()"#;
    for variables in [in_module, in_objects] {
        assert_eq!(start_with(variables).0, expected, "{variables}");
    }
}

#[test]
#[ignore = "slow"]
fn slow_a_field_that_may_mean_something_else_is_left_out() {
    let own = "role, current_term, commit_index = 'follower', 3, 0\n";
    for (variables, field, note) in [
        ("voted_for, voted_term = 'n1', 2", "votedFor", "from an earlier term"),
        ("role = 0", "state", "--fields follower=0,candidate=1,leader=2"),
        ("voted_for = 1", "votedFor", "--fields me=NAME"),
        ("log, entries = [], []", "log", "Candidates: entries, log."),
        ("log = [(1, 3, 'x')]", "log", "--fields entryTerm=NAME"),
        ("log = [{'index': 9, 'term': 3}]", "log", "--fields logStart=NAME"),
    ] {
        let (start, output) = start_with(&format!("{own}{variables}"));
        assert!(start["currentTerm"] == 3 && start.get(field).is_none(), "{variables}: {start}");
        output.has_note(&[note]);
    }
}

#[test]
fn replies_without_a_number_are_matched_by_their_term_and_index() {
    let flat = PYTHON.with(&[PYTHON.habit("a reply has only a term, a result and matchIndex")]);
    let server = Server::new(&PYTHON, &flat);
    let vote = json!({ "type": "RequestVote", "result": { "term": 1, "voteGranted": true } });
    let last_line = |index: u64| {
        let result = json!({ "term": 1, "success": true, "match_index": index });
        let reply = json!({ "type": "AppendEntries", "result": result });
        let output = server.run("", &[(1_000, Value::Null), (1_001, vote.clone()), (1_002, reply)]);
        output.order().rsplit(' ').next().map(str::to_owned)
    };
    assert_eq!(last_line(0).as_deref(), Some("AppendEntries"));
    assert_eq!(last_line(4).as_deref(), Some("gap"), "it has sent no such request");
}

#[test]
fn a_program_with_threads_gets_a_note_instead_of_a_log() {
    let thread = "import threading\nthreading.Thread(target=threading.Event().wait).start()";
    let (start, output) = start_with(&format!("{thread}\nrole, current_term = 'follower', 3"));
    assert_eq!(start, Value::Null);
    output.has_note(&["has threads"]);
}

#[test]
fn a_server_that_answers_before_it_saves_is_bound_by_its_answer() {
    let program = PYTHON.with(&[]).replace("self.persist()", "pass");
    let program = program.replace("    raft.on_time()", "        raft.persist()");
    let output = Server::new(&PYTHON, &program).run("", &[(1, request_vote(1))]);
    assert_eq!(output.order(), "start send RequestVote send disk");
}

#[test]
fn an_unclear_step_leaves_a_gap_in_the_log() {
    let queues = PYTHON.with(&[PYTHON.habit("it reads all messages before it handles them")]);
    let output = Server::new(&PYTHON, &queues).run("", &[(1, request_vote(1)), (10, Value::Null)]);
    output.has_note(&["answers requests later"]);
    assert_eq!(output.order(), "start send disk disk gap change send");

    let ignores =
        PYTHON.with(&[]).replace("        if kind in (", "        if not args: return\n        if kind in (");
    let output = Server::new(&PYTHON, &ignores).run("", &[(1, json!({ "type": "ping", "term": 1 }))]);
    output.has_note(&["doesn't understand messages of type ping"]);
    assert_eq!(output.order(), "start send gap");
}
