//! Logs say the same in every form in which people save and post them.

use std::io::Write;

use flate2::Compression;
use flate2::write::{DeflateEncoder, GzEncoder};
use incident::{ClusterLogs, Naming};
use raft::Dice;

use crate::recordings::{LogFiles, all, logs, named, pasted, read};

const PLAIN: [&str; 5] = [
    "etcd-json-quorum-lost",
    "etcd-text-killed",
    "etcd-3.6-console-killed-tokyo",
    "consul-killed",
    "nomad-paused",
];

/// Checks that this form of some recordings has their headline.
fn same(form: impl Fn(&LogFiles) -> LogFiles) {
    for recording in PLAIN.map(named) {
        assert_eq!(
            read(&form(&recording.files)).expect(recording.name).headline(),
            recording.headline,
            "{}",
            recording.name
        );
    }
}

/// One file with all lines, each changed with its server and its number.
fn in_one_file(files: &LogFiles, change: impl Fn(&str, usize, &str) -> String) -> LogFiles {
    let lines = files.iter().flat_map(|(name, text)| {
        text.lines().enumerate().map(move |(number, line)| (name.trim_end_matches(".log"), number + 1, line))
    });
    vec![(
        "pasted text".to_owned(),
        lines.map(|(server, number, line)| change(server, number, line) + "\n").collect(),
    )]
}

fn each_file(files: &LogFiles, change: impl Fn(&str) -> String) -> LogFiles {
    files.iter().map(|(name, text)| (name.clone(), change(text))).collect()
}

#[test]
#[ignore = "slow"]
fn prefixes_name_the_server_and_change_nothing_else() {
    same(|files| in_one_file(files, |server, _, line| format!("[pod/{server}/main] {line}")));
    same(|files| in_one_file(files, |server, _, line| format!("\x1b[36m{server}  |\x1b[0m {line}")));
    same(|files| in_one_file(files, |server, number, line| format!("logs/{server}.log:{number}:{line}")));
    same(|files| in_one_file(files, |server, _, line| format!("Dec 23 14:00:00 {server} daemon[7]: {line}")));
}

#[test]
fn files_may_be_glued_together() {
    same(|files| in_one_file(files, |_, _, line| line.to_owned()));
    same(|files| each_file(files, |text| text.replace("}\n{", "}{")));
}

#[test]
fn the_newest_line_may_come_first() {
    same(|files| each_file(files, |text| text.lines().rev().map(|line| format!("{line}\n")).collect()));
}

#[test]
#[ignore = "slow"]
fn lines_may_end_in_any_way_and_have_a_number_or_dockers_json_around_them() {
    same(|files| each_file(files, |text| format!("\u{feff}{}", text.replace('\n', "\r\n"))));
    same(|files| each_file(files, |text| text.replace('\n', "\r")));
    same(|files| {
        each_file(files, |text| {
            (1..).zip(text.lines()).map(|(number, line)| format!("\tLine {number}: {line}\n")).collect()
        })
    });
    let wrapped = |line: &str| format!("{{\"log\":\"{}\\n\",\"stream\":\"stderr\"}}\n", escaped(line));
    same(|files| each_file(files, |text| text.lines().map(wrapped).collect()));
}

fn escaped(line: &str) -> String {
    line.replace('\\', "\\\\").replace('"', "\\\"").replace('\t', "\\t")
}

#[test]
#[ignore = "slow"]
fn carriage_returns_the_order_of_keys_and_escapes_change_no_word_of_the_answer() {
    let reordered = |line: &str| {
        let Ok(fields) = serde_json::from_str::<serde_json::Map<_, _>>(line) else {
            return format!("{line}\n");
        };
        let fields: Vec<String> =
            fields.iter().rev().map(|(key, value)| format!("{key:?}: {value}")).collect();
        format!("{{{}}}\n", fields.join(", "))
    };
    let escaped = |line: &str| match line.starts_with('{') && line.ends_with('}') {
        true => format!("{}\n", line.replace(' ', "\\u0020").replace("raft", "r\\u0061ft")),
        false => format!("{line}\n"),
    };
    let forms: [&dyn Fn(&str) -> String; 3] = [&|line| format!("{line}\r"), &reordered, &escaped];
    let answer = |files: &LogFiles| {
        let logs = logs(files);
        let incident = logs.incident(logs.groups()[0], Naming::Own);
        let lines: Vec<u64> = incident
            .insights
            .iter()
            .flat_map(|one| &one.lines)
            .map(|line| logs.quote(*line).unwrap().number)
            .collect();
        (incident.markdown(incident.worst(), None), lines)
    };
    for recording in all().into_iter().filter(|recording| recording.name != "form-json-glued") {
        let clean = answer(&recording.files);
        for form in forms {
            assert_eq!(
                answer(&each_file(&recording.files, |text| text.lines().map(form).collect())),
                clean,
                "{}",
                recording.name
            );
        }
    }
}

#[test]
fn json_may_be_indented_or_in_an_array() {
    let files = named("etcd-json-quorum-lost").files;
    let indented = |text: &str| {
        text.replace("{\"level", "{\n  \"level").replace("\",\"", "\",\n  \"").replace("}\n", "\n}\n")
    };
    let forms: [&dyn Fn(&str) -> String; 3] =
        [&indented, &|text| format!("[\n{}\n]", indented(text).replace("}\n{", "},\n{")), &|text| {
            format!("[{}]", text.trim_end().replace('\n', ","))
        }];
    for form in forms {
        assert_eq!(read(&each_file(&files, form)), read(&files));
    }
}

#[test]
#[ignore = "slow"]
fn lines_may_be_wrapped_by_a_log_shipper_or_exported_as_csv() {
    let shipped = |server: &str, _, line: &str| {
        format!(
            r#"{{"level": "info", "message": "{}", "kubernetes": {{"pod_name": "{server}"}}}}"#,
            escaped(line)
        )
    };
    same(|files| in_one_file(files, shipped));
    let events = |text: &str| {
        let events: Vec<String> =
            text.lines().map(|line| format!("{{\n\"message\": \"{}\"\n}}", escaped(line))).collect();
        format!("{{\n\"events\": [\n{}\n]\n}}", events.join(",\n"))
    };
    same(|files| each_file(files, events));
    let rows = |files: &LogFiles| {
        in_one_file(files, |server, _, line| format!("\"{server}\",\"{}\"", line.replace('"', "\"\"")))
    };
    same(rows);
    same(|files| each_file(&rows(files), |text| format!("Host,Message\n{text}")));
}

#[test]
fn a_shipper_lends_its_time_host_and_program_to_a_line_that_has_none() {
    let entry = |program: &str, message: &str| {
        format!(
            r#"{{"__REALTIME_TIMESTAMP":"1772618700000000","_HOSTNAME":"kv-1","SYSLOG_IDENTIFIER":"{program}","MESSAGE":"{message}"}}"#
        )
    };
    let log = [
        entry("etcd", "error listing data dir"),
        entry("systemd", "etcd.service: Main process exited, code=exited, status=1/FAILURE"),
    ];
    assert_eq!(
        read(&pasted(&log.join("\n"))).unwrap().headline(),
        "kv-1 exited at 10:05:00 with status 1: it logged “error listing data dir”."
    );
}

#[test]
fn a_rotated_log_may_come_in_any_order_and_a_file_twice() {
    same(|files| {
        let halves = |(name, text): &(String, String)| {
            let (older, newer) = text.split_at(text[..text.len() * 2 / 3].rfind('\n').unwrap());
            [(name.clone(), newer.to_owned()), (format!("{name}.1"), older.to_owned())]
        };
        files.iter().flat_map(halves).collect()
    });
    same(|files| [&files[..], &files[..]].concat());
}

#[test]
#[ignore = "slow"]
fn a_file_may_come_in_parts_as_utf_16_or_in_a_tar_archive() {
    let recording = named("etcd-json-quorum-lost");
    let (mut parts, mut wide, mut archive) =
        (ClusterLogs::default(), ClusterLogs::default(), tar::Builder::new(Vec::new()));
    for (name, text) in &recording.files {
        parts.begin(name);
        text.as_bytes().chunks(77).for_each(|part| parts.push(part, false));
        parts.push(&[], true);
        wide.add(
            name,
            &format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>(),
        );
        let mut header = tar::Header::new_gnu();
        header.set_size(text.len() as u64);
        archive.append_data(&mut header, name, text.as_bytes()).unwrap();
    }
    let mut tar = ClusterLogs::default();
    tar.add("logs.tar", &archive.into_inner().unwrap());
    for logs in [parts, wide, tar] {
        assert_eq!(Some(logs.incident(logs.groups()[0], Naming::Own)), read(&recording.files));
    }
}

#[test]
fn rotated_files_are_read_inside_a_tar_archive_and_that_inside_a_zip_archive() {
    let recording = named("etcd-json-quorum-lost");
    let mut archive = tar::Builder::new(Vec::new());
    for (name, text) in &recording.files {
        let mut packed = GzEncoder::new(Vec::new(), Compression::fast());
        packed.write_all(text.as_bytes()).unwrap();
        let (packed, mut header) = (packed.finish().unwrap(), tar::Header::new_gnu());
        header.set_size(packed.len() as u64);
        archive.append_data(&mut header, format!("logs/{name}.1.gz"), &*packed).unwrap();
    }
    let archive = archive.into_inner().unwrap();
    let zip = zipped("bundle/logs.tar", &archive);
    for bytes in [&archive, &zip] {
        let mut logs = ClusterLogs::default();
        logs.add("bundle", bytes);
        assert_eq!(logs.incident(logs.groups()[0], Naming::Own).headline(), recording.headline);
    }
    let mut cut_off = ClusterLogs::default();
    cut_off.add("bundle.zip", &zip[..100]);
    assert!(cut_off.groups().is_empty() && cut_off.advice().unwrap().contains("damaged"));
}

/// A zip archive of one compressed file, without checksums.
fn zipped(name: &str, content: &[u8]) -> Vec<u8> {
    let mut packed = DeflateEncoder::new(Vec::new(), Compression::fast());
    packed.write_all(content).unwrap();
    let packed = packed.finish().unwrap();
    let number = |number: usize| (number as u32).to_le_bytes();
    let fields = [
        &[20, 0, 0, 0, 8, 0][..],
        &[0; 8],
        &number(packed.len()),
        &number(content.len()),
        &number(name.len()),
    ]
    .concat();
    let file = [b"PK\x03\x04", &*fields, name.as_bytes(), &packed].concat();
    let directory = [b"PK\x01\x02\x14\0", &*fields, &[0; 14], name.as_bytes()].concat();
    let end =
        [&b"PK\x05\x06\0\0\0\0\x01\0\x01\0"[..], &number(directory.len()), &number(file.len()), &[0; 2]]
            .concat();
    [file, directory, end].concat()
}

#[test]
fn logs_that_are_added_later_count_as_if_they_had_come_together() {
    let (recording, other) = (named("etcd-json-quorum-lost"), logs(&named("etcd-json-killed").files));
    let (mut first, rest) = (logs(&recording.files[..1]), logs(&recording.files[1..]));
    assert!(first.is_of_same_cluster(&rest) && !first.is_of_same_cluster(&other));
    first.join(rest);
    assert_eq!(Some(first.incident(first.groups()[0], Naming::Own)), read(&recording.files));
}

#[test]
#[ignore = "slow"]
fn damaged_lines_cause_no_panic() {
    let junk =
        ["", "é", "\"", "{", "[", ":", " ", "99999999999999999999", "9223372036854775806", "0", "\u{1b}"];
    for (seed, recording) in (0..).zip(all()) {
        let mut dice = Dice::keyed(seed, &[]);
        for _ in 0..10 {
            let mut damage = |line: &str| {
                let from = line.floor_char_boundary(dice.below(line.len() as u64 + 1) as usize);
                let to = line.floor_char_boundary(from + dice.below(4) as usize);
                format!("{}{}{}\n", &line[..from], junk[dice.below(junk.len() as u64) as usize], &line[to..])
            };
            let files: LogFiles = recording
                .files
                .iter()
                .map(|(name, text)| (name.clone(), text.lines().map(&mut damage).collect()))
                .collect();
            if let Some(incident) = read(&files) {
                assert!(!incident.svg(incident.worst(), incident.window(None)).is_empty());
                assert!(!incident.cluster(incident.to).children.is_empty());
            }
        }
    }
}
