//! Each reader costs in proportion to its file. The work is counted as the bytes that are allocated.

use std::hint::black_box;

use homework::{Class, table_of};
use miniz_oxide::deflate::compress_to_vec;
use planner::{FormField, PlanForm};

#[global_allocator]
static ALLOCATOR: harness::Counting = harness::Counting;

/// A file of a size.
type File = fn(usize) -> Vec<u8>;
type Reader = fn(Vec<u8>);

const CODE: &str = "raft1.election-one-vote.0012301.7327e0f9.no.3bdcefbf";

/// A zip archive whose directory names its only file this often.
fn workbook(name: &str, xml: &str, times: u16) -> Vec<u8> {
    let (data, length) = (compress_to_vec(xml.as_bytes(), 1), (name.len() as u16).to_le_bytes());
    let mut file = [&b"PK\x03\x04"[..], &[0; 22], &length, &[0; 2], name.as_bytes(), &data].concat();
    let (directory, size) = ((file.len() as u32).to_le_bytes(), (data.len() as u32).to_le_bytes());
    let entry =
        [&b"PK\x01\x02"[..], &[0; 6], &[8, 0], &[0; 8], &size, &[0; 4], &length, &[0; 16], name.as_bytes()];
    file.extend(entry.concat().repeat(times.into()));
    [&file[..], b"PK\x05\x06", &[0; 6], &times.to_le_bytes(), &[0; 4], &directory, &[0; 2]].concat()
}

fn sheet(xml: &str, times: u16) -> Vec<u8> {
    workbook("xl/worksheets/sheet1.xml", xml, times)
}

fn lines(count: usize, line: impl Fn(usize) -> String) -> Vec<u8> {
    (0..count).map(|number| line(number) + "\n").collect::<String>().into()
}

fn cost(read: Reader, file: Vec<u8>) -> u64 {
    let before = harness::allocated_bytes();
    read(file);
    harness::allocated_bytes() - before
}

fn class(file: Vec<u8>) {
    if let Ok(table) = table_of(file) {
        let class = Class::check(&table);
        black_box((class.summary(), class.grade_lines().count(), class.lines().count()));
    }
}

fn text(file: Vec<u8>) -> String {
    String::from_utf8(file).expect("it is text")
}

fn trace(file: Vec<u8>) {
    assert!(guests::findings(&text(file)).is_ok());
}

fn incident(file: Vec<u8>) {
    let mut logs = incident::ClusterLogs::default();
    logs.add("node.log", text(file).as_bytes());
    black_box(logs.incident(logs.groups()[0], incident::Naming::Own).headline());
}

fn plan(field: FormField, file: Vec<u8>) {
    let _ = black_box(PlanForm::default().with(field, text(file)).read());
}

/// The readers of logs, links and flags, each with a file.
fn others() -> [(&'static str, Reader, File); 8] {
    [
        ("a trace", trace, |size| {
            lines(size, |at| {
                format!(r#"{{"server":1,"state":"leader","currentTerm":1,"log":{at},"commitIndex":0}}"#)
            })
        }),
        ("a trace of elections", trace, |size| {
            lines(size, |at| {
                format!(
                    r#"{{"server":{},"state":"candidate","currentTerm":{at},"votedFor":{0}}}"#,
                    1 + at % 3
                )
            })
        }),
        ("a trace with open objects", trace, |size| {
            [&br#"{"server":1,"state":"leader"}"#[..], &lines(size, |_| "{".to_owned())].concat()
        }),
        ("the log of a cluster", incident, |size| {
            lines(size, |at| {
                format!(
                    "2026-12-23T05:{:02}:{:02}.000Z [INFO]  agent.server.raft: entering candidate state: node=\"Node at 10.0.0.1:8300 [Candidate]\" term={at}",
                    at / 60,
                    at % 60
                )
            })
        }),
        (
            "a session",
            |file| drop(black_box(experiment::Session::parse(&text(file)))),
            |size| [b"raft-session 1\nsum 0\n".into(), lines(size, |at| format!("[branch {at}]"))].concat(),
        ),
        (
            "a plan in a link",
            |file| drop(black_box(PlanForm::from_line(&text(file)))),
            |size| "--members eastus ".repeat(size).into(),
        ),
        (
            "flags",
            |file| plan(FormField::Flags, file),
            |size| lines(size, |at| format!("--election-timeout={at}")),
        ),
        (
            "pings",
            |file| plan(FormField::Ping, file),
            |size| lines(size, |at| format!("64 bytes from a: icmp_seq={at} time=7.1 ms")),
        ),
    ]
}

/// It is the only test of this program, because the allocator counts for all threads.
#[test]
#[ignore = "slow"]
fn slow_a_file_of_ten_times_the_size_costs_about_ten_times_as_much() {
    let files: [(&str, File); 10] = [
        ("students without codes", |size| {
            [CODE.into(), b",0012301\n".into(), lines(size, |at| format!(",{at}"))].concat()
        }),
        ("damaged codes", |size| lines(size, |at| format!("{at},raft1.x{at}\n{at}0000,"))),
        ("one code in every row", |size| lines(size, |at| format!("{at},{CODE}"))),
        ("a code of many parts", |size| format!("1,raft1{}", ".0123abcd".repeat(10 * size)).into()),
        ("a cell of many numbers", |size| format!("{},{CODE}", "1 ".repeat(10 * size)).into()),
        ("a row of many cells and codes", |size| format!("1,{CODE},raft1.x,").repeat(size).into()),
        ("open quotes", |size| "1,\"a\n".repeat(size).into()),
        ("HTML", |size| "<tr><td>1<td><b>raft1.x".repeat(size).into()),
        ("a sheet", |size| sheet(&"<row><c><v>1</v></c></row>".repeat(size), 1)),
        ("a sheet that is named often", |size| {
            sheet(&"<row><c><v>1</v></c></row>".repeat(size), size as u16)
        }),
    ];
    for (name, read, file) in
        files.map(|(name, file)| (name, class as Reader, file)).into_iter().chain(others())
    {
        let [usual, large] = [100, 1_000].map(|size| cost(read, file(size)));
        assert!(large < 15 * usual, "{name}: {usual} bytes, and {large} for ten times as much");
    }
    let last_row = cost(class, sheet("<row r=\"1048576\"><c><v>1</v></c></row>", 1));
    assert!(last_row < 1_000_000, "a cell in the last row: {last_row} bytes");
}
