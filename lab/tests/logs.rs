//! What `raft-lab logs` says about a few logs.

use serde_json::{Value, json};

use crate::plan::lab;

fn answer(logs: &[&str]) -> (Option<i32>, Value) {
    let (status, text, _) = lab(&[&["logs", "--json"], logs].concat());
    (status, serde_json::from_str(&text).expect("it is JSON"))
}

#[test]
fn logs_in_a_file_get_the_three_answers_and_a_history_that_can_be_run() {
    let folder = tempfile::tempdir().unwrap();
    let [logs, history] =
        ["logs.txt", "history.raft"].map(|name| folder.path().join(name).to_str().unwrap().to_owned());
    std::fs::write(&logs, "S1: 5 6 7\r\nS2: 5 8\r\nS3: 5 8\r\n").unwrap();
    let (status, text, _) = lab(&["logs", "--file", &logs, "--scenario", &history]);
    assert_eq!(status, Some(0));
    for words in ["Yes, these logs can occur.", "S1 can't win", "This entry can never be committed"] {
        assert!(text.contains(words), "{text}");
    }
    assert_eq!(lab(&["run", &history]).0, Some(0));
}

#[test]
fn the_json_has_the_history_or_the_proof() {
    let (status, yes) = answer(&["1 2", "1", ""]);
    assert_eq!((status, &yes["logs"], &yes["verdict"]), (Some(0), &json!("1,2/1/-"), &json!("possible")));
    assert_eq!(yes["history"][1]["term"], 2);
    assert_eq!(yes["candidates"][1], json!({ "server": 2, "chance": "can", "voters": [2, 3] }));
    assert_eq!(yes["entries"][1], json!({ "index": 2, "term": 2, "fate": "open" }));
    let (status, no) = answer(&["2 1"]);
    assert_eq!((status, &no["proof"]["rule"], &no["entries"]), (Some(1), &json!("terms-ascend"), &json!([])));
}

#[test]
fn the_text_has_what_was_read_and_the_names_of_the_writer_while_the_json_counts_from_1() {
    let logs = ["S0: 112", "S1: 1", "S2: 11"];
    let (_, text, _) = lab(&[&["logs"], &logs[..]].concat());
    for words in ["  S0: 1 1 2\n  S1: 1\n  S2: 1 1\n", "S1 can't win", "S2 can win"] {
        assert!(text.contains(words) && !text.contains("S3"), "{text}");
    }
    let (_, found) = answer(&logs);
    assert_eq!(found["names"], json!(["S0", "S1", "S2"]));
    assert_eq!(found["candidates"][1], json!({ "server": 2, "chance": "cannot", "voters": [2] }));
}

#[test]
fn logs_that_can_not_be_read_name_their_line() {
    let (status, _, errors) = lab(&["logs", "1 1", "1 one"]);
    assert!(status == Some(1) && errors.starts_with("Line 2: “one” isn't a term"), "{errors}");
}
