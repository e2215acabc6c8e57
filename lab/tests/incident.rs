//! What `raft-lab incident` says about the logs of a real cluster.

use std::io::Write;
use std::process::Command;

use flate2::Compression;
use flate2::write::GzEncoder;
use serde_json::{Value, json};

/// The exit status, the output and the errors, in a folder of recorded logs.
fn incident(folder: &str, words: &[&str]) -> (Option<i32>, String, String) {
    let folder = format!("{}/../crates/incident/tests/logs/{folder}", env!("CARGO_MANIFEST_DIR"));
    let output = Command::new(env!("CARGO_BIN_EXE_raft-lab"))
        .arg("incident")
        .args(words)
        .current_dir(folder)
        .output()
        .unwrap();
    let text = |bytes| String::from_utf8(bytes).expect("it writes UTF-8");
    (output.status.code(), text(output.stdout), text(output.stderr))
}

const FILES: [&str; 3] = ["node-1.log", "node-2.log", "node-3.log"];

#[test]
fn the_headline_comes_first_then_the_next_step_the_quotes_and_a_table_of_the_findings() {
    let (status, text, _) = incident("etcd-json-quorum-lost", &FILES);
    assert_eq!(status, Some(0));
    assert!(
        text.starts_with("No leader for 13.6 s: node-1 and node-3 had stopped.\nA cluster needs a majority")
    );
    assert!(
        text.lines().nth(2).unwrap().starts_with("  > ")
            && text.contains("\netcd, 2026-12-23, 05:04:23 to 05:04:37 UTC\n")
    );
    assert!(
        text.contains(
            "\n  05:04:18  node-1 became leader at 05:04:18: node-3 handed over, and was shut down.\n"
        ),
        "{text}"
    );
}

#[test]
#[ignore = "slow"]
fn slow_each_answer_fits_on_a_screen_and_a_flag_prints_all() {
    let folders =
        std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../crates/incident/tests/logs")).unwrap();
    for folder in folders.map(|entry| entry.unwrap().path()).filter(|path| path.is_dir()) {
        let files: Vec<String> =
            folder.read_dir().unwrap().map(|file| file.unwrap().file_name().into_string().unwrap()).collect();
        let (name, files) = (
            folder.file_name().unwrap().to_str().unwrap(),
            files.iter().map(String::as_str).collect::<Vec<_>>(),
        );
        let (_, text, _) = incident(name, &files);
        assert!(
            text.lines().map(|line| line.chars().count().div_ceil(100).max(1)).sum::<usize>() <= 24,
            "{text}"
        );
    }
    let (_, all, _) = incident("etcd-json-quorum-lost", &[&FILES[..], &["--all"]].concat());
    assert!(24 < all.lines().count() && !all.contains("--all"), "{all}");
}

#[test]
fn json_has_the_times_the_causes_and_the_lines_of_each_finding() {
    let (_, text, _) = incident("etcd-json-killed", &[&FILES[..], &["--json"]].concat());
    let finding = &serde_json::from_str::<Value>(&text).unwrap()["findings"][0];
    assert_eq!(
        ["kind", "from", "to", "causes"].map(|field| &finding[field]),
        [
            &json!("leader-lost"),
            &json!("2026-12-23T05:03:34.063Z"),
            &json!("2026-12-23T05:03:35.060Z"),
            &json!(["node-2"])
        ]
    );
    assert_eq!(finding["lines"][0]["file"], "node-1.log");
}

#[test]
fn with_invented_names_neither_the_json_nor_the_picture_has_a_name_of_the_logs() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("incident.svg");
    let words = ["--json", "--invent-names", "--svg", file.to_str().unwrap()];
    let (_, json, _) = incident("etcd-json-killed", &[&FILES[..], &words].concat());
    for text in [json, std::fs::read_to_string(file).unwrap()] {
        assert!(text.contains("server-2 was unreachable") && !text.contains("node-"));
    }
}

#[test]
fn a_region_can_be_chosen_and_an_error_lists_the_others() {
    let region = |number| incident("form-tikv-regions", &["tikv-3.log", "--region", number]);
    assert!(region("44").1.contains("TiKV, region 44, 2026-12-23"));
    let error = "tikv-3.log: no line is of region 7. The logs have TiKV, region 2; TiKV, region 44\n";
    assert_eq!(region("7"), (Some(1), String::new(), error.to_owned()));
}

#[test]
fn a_file_that_is_missing_is_an_error_and_the_others_are_still_read() {
    let (status, text, errors) = incident("etcd-json-killed", &["node-3.log", "node-9.log"]);
    assert!(
        status == Some(1)
            && text.starts_with("node-3 became leader")
            && errors.starts_with("node-9.log: can't read")
    );
}

#[test]
fn what_was_not_checked_follows_the_headline_and_is_in_the_json() {
    let folder = tempfile::tempdir().unwrap();
    let cut_off = folder.path().join("old.log.gz");
    let mut packed = GzEncoder::new(Vec::new(), Compression::none());
    packed.write_all("2026-12-26T11:00:00Z all is well\n".repeat(50).as_bytes()).unwrap();
    std::fs::write(&cut_off, &packed.finish().unwrap()[..500]).unwrap();
    for (file, words) in [("node-9.log", "can't read this file"), (cut_off.to_str().unwrap(), "is cut off")] {
        let files = [&FILES[..], &[file]].concat();
        let (_, text, _) = incident("etcd-healthy", &files);
        assert!(
            text.starts_with("The logs show no trouble") && text.lines().nth(1).unwrap().contains(words),
            "{text}"
        );
        let (_, json, _) = incident("etcd-healthy", &[&files[..], &["--json"]].concat());
        let unchecked = &serde_json::from_str::<Value>(&json).unwrap()["unchecked"];
        assert!(unchecked[0].as_str().unwrap().contains(words), "{unchecked}");
    }
}

#[test]
fn the_errors_of_any_log_are_quoted_right_below_the_headline_and_in_the_json() {
    let line = "[ERR] Error trying to connect to route (attempt 1): dial tcp 127.0.0.1:25011";
    let (status, text, _) = incident("../other-systems", &["nats.log"]);
    assert!(status == Some(0) && text.lines().nth(3).unwrap().contains(line), "{text}");
    assert!(text.contains("We can't see the leaders of NATS"), "{text}");
    let (_, json, _) = incident("../other-systems", &["nats.log", "--json"]);
    let first = &serde_json::from_str::<Value>(&json).unwrap()["quotes"][0];
    assert!(first["text"].as_str().unwrap().contains(line) && first["is_key"] == true, "{first}");
}
