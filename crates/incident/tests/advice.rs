//! No advice destroys data on a guess.

use std::fs;

use crate::recordings::{LogFiles, files_in, named, pasted, read};

const DESTRUCTIVE: [&str; 10] = [
    "data away",
    "directory away",
    "delete",
    "peers.json",
    "cluster-reset",
    "run with --force-new-cluster",
    "restore",
    "compact",
    "without their",
    "join anew",
];

fn is_destructive(text: &str) -> bool {
    DESTRUCTIVE.iter().any(|words| text.to_lowercase().contains(words))
}

fn advice(files: &LogFiles) -> Vec<String> {
    read(files)
        .map_or(Vec::new(), |incident| incident.insights.into_iter().map(|insight| insight.advice).collect())
}

/// All such advice by some of its words, with logs that prove its reason, and the words of that proof.
fn listed() -> [(&'static str, LogFiles, &'static [&'static str]); 5] {
    let quota = r#"Mar 04 10:05:00 a k3s[7]: {"level":"warn","msg":"alarm raised","alarm":"NOSPACE"}"#;
    [
        ("Otherwise, restore a snapshot", named("etcd-corrupt-wal").files, &["crc mismatch"]),
        ("A removed member can't rejoin", files_in("excerpts/removed-member"), &["removed"]),
        ("clients may have written there", named("etcd-cluster-id-mismatch").files, &["mismatch"]),
        ("etcdctl snapshot save", files_in("excerpts/quota"), &["exceeded", "NOSPACE"]),
        ("k3s etcd-snapshot save", pasted(quota), &["NOSPACE"]),
    ]
}

#[test]
fn all_advice_that_can_destroy_data_is_listed_and_begins_with_a_copy() {
    let listed = listed();
    let folders = ["infer", "infer/causes"].map(|name| format!("{}/src/{name}", env!("CARGO_MANIFEST_DIR")));
    let paths =
        folders.iter().flat_map(|folder| fs::read_dir(folder).unwrap()).map(|entry| entry.unwrap().path());
    for path in paths.filter(|path| path.is_file()) {
        let source = fs::read_to_string(path).unwrap();
        for text in source
            .lines()
            .flat_map(|line| line.split('"').skip(1).step_by(2))
            .filter(|text| is_destructive(text))
        {
            assert!(listed.iter().any(|(words, ..)| text.contains(words)), "{text}");
            let lower = text.to_lowercase();
            assert!(
                lower.split_once("make a copy").is_some_and(|(before, _)| !is_destructive(before)),
                "{text}"
            );
        }
    }
}

#[test]
fn such_advice_is_given_with_its_proof_and_not_without() {
    for (words, mut files, proof) in listed() {
        assert!(advice(&files).iter().any(|text| text.contains(words)), "{words}");
        for (_, text) in &mut files {
            *text = proof.iter().fold(text.clone(), |text, word| text.replace(word, "odd"));
        }
        assert!(!advice(&files).iter().any(|text| is_destructive(text)), "{words}");
    }
}

#[test]
fn a_message_with_several_possible_causes_is_only_quoted() {
    for message in [
        "failed to load any existing snapshots",
        "failed to recover v3 backend from snapshot",
        "etcdserver: corrupt cluster",
        "this server is a not a member of the etcd cluster",
        "memberlist: Conflicting address for a",
        "stored unseal keys are supported, but none were found",
    ] {
        let incident =
            read(&pasted(&format!("2026-03-04T10:05:00.000Z [ERROR] agent.server: {message}"))).unwrap();
        let worst = &incident.insights[incident.worst()];
        assert!(
            worst.headline.contains(&format!("{message}”")) && !is_destructive(&worst.advice),
            "{worst:?}"
        );
    }
}
