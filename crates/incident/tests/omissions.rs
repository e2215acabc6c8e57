//! No all-clear covers something that wasn't checked: what was skipped or cut off is named next to the headline.

use incident::{ClusterLogs, Naming};

use crate::recordings::{logs, named};

const HEALTHY: [&str; 2] = ["etcd-healthy", "nomad-healthy"];

/// The omissions, after a check that each view has them before anything else.
fn omissions(logs: &ClusterLogs, naming: Naming) -> String {
    let incident = logs.incident(logs.group().unwrap(), naming);
    let worst = incident.worst();
    let caveat = incident.insights[worst].caveat();
    let summary = incident.markdown(worst, None);
    let is_in_summary = summary.split("\n\n").nth(2).is_some_and(|text| text.starts_with("Not everything"));
    let is_in_picture = incident.svg(worst, incident.window(None)).contains("Not everything was checked.");
    assert_eq!([is_in_summary, is_in_picture], [caveat.is_some(); 2], "{summary}");
    assert!(incident.insights[worst].omissions().iter().all(|omission| incident.notes.contains(omission)));
    caveat.unwrap_or_default()
}

fn tar(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut archive = tar::Builder::new(Vec::new());
    for (name, content) in files {
        let mut header = tar::Header::new_gnu();
        header.set_size(content.len() as u64);
        archive.append_data(&mut header, name, *content).unwrap();
    }
    archive.into_inner().unwrap()
}

#[test]
fn complete_logs_have_no_omissions() {
    for name in HEALTHY {
        assert_eq!(omissions(&logs(&named(name).files), Naming::Own), "", "{name}");
    }
}

#[test]
fn each_file_or_line_that_is_skipped_or_cut_off_is_named() {
    let calm = "2026-12-26T11:51:15.000Z [INFO]  agent: all is well\n".repeat(40);
    let archive = tar(&[("a.log", calm.as_bytes()), ("b.log", calm.as_bytes())]);
    let packed: Vec<String> = (0..8).map(|number| format!("{number}.xz")).collect();
    let packed: Vec<(&str, &[u8])> = packed.iter().map(|name| (&**name, &b"\xfd7zXZ"[..])).collect();
    let cases: [(Vec<u8>, &str); 10] = [
        (format!("{} panic: too late", "word ".repeat(900)).into(), "first 4000 bytes of 1 long line"),
        ("raft: a1a1a1a1a1a1a1a1 became candidate at term 9".into(), "1 line about Raft is ignored"),
        ("Dec 26 11:51:15 the chief has resigned".into(), "was recognized in secret.log"),
        (Vec::new(), "was recognized in secret.log"),
        (b"LPKSHHRH\0\0\0\x01\n\0\0".into(), "secret.log was read: it isn't text"),
        (b"\x1f\x8bdamaged".into(), "secret.log was read: it is damaged"),
        (archive[..1_000].into(), "tar archive is damaged or cut off"),
        (archive[..512 + calm.len().next_multiple_of(512)].into(), "tar archive is damaged or cut off"),
        (tar(&packed), "3 more files were not read"),
        (
            r#"[2026/12/26 11:51:15.000 +00:00] [INFO] [a.rs:1] ["became follower at term 2"] [raft_id=4] [region_id=2]"#.into(),
            "also have “TiKV, region 2”",
        ),
    ];
    for name in HEALTHY {
        let healthy = logs(&named(name).files);
        for (bytes, words) in &cases {
            let mut together = healthy.clone();
            together.add("secret.log", bytes);
            let said = omissions(&together, Naming::Own);
            assert!(said.contains(words), "{name}, {words}: {said}");

            let mut later = ClusterLogs::default();
            later.add("secret.log", bytes);
            let mut joined = healthy.clone();
            joined.join(later);
            let said = omissions(&joined, Naming::Invented);
            assert!(!said.is_empty() && !said.contains("secret"), "{name}, {words}: {said}");
        }
    }
}

#[test]
fn a_server_without_a_log_is_named() {
    for name in HEALTHY {
        let said = omissions(&logs(&named(name).files[..2]), Naming::Own);
        assert!(said.contains("There is no log from "), "{name}: {said}");
    }
}
