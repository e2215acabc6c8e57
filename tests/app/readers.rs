//! No file that people bring makes a reader panic. Each reader gets valid input with seeded damage.
//!
//! `MINUTES=10 cargo test --test app by_hand_fuzz_logs -- --ignored --nocapture` does that for longer, and so for the others.

use std::panic::catch_unwind;
use std::time::{Duration, Instant};

use homework::{Class, codes_in, table_of};
use planner::{FormField, PlanForm};
use raft::Dice;
use raft_playground::features::shared::options::Options;

const CODE: &str = "raft1.election-one-vote.0012301.7327e0f9.no.3bdcefbf";

/// What readers take special care of.
const JUNK: [&str; 24] = [
    "\"", ",", ";", "\t", "\n", "\r", "<", ">", "&#x", "{", "}", "[", "]", ":", "=", "%", "-", ".", "é",
    "\u{feff}", "\0", "null", "1e999", "\\u",
];
const NUMBERS: [&str; 10] = [
    "0",
    "1",
    "2",
    "3",
    "-1",
    "255",
    "4294967296",
    "9223372036854775807",
    "18446744073709551615",
    "0.0000001",
];

fn pick<T: Clone>(dice: &mut Dice, of: &[T]) -> T {
    of[dice.below(of.len() as u64) as usize].clone()
}

/// Changes, adds, removes and repeats bytes and pieces, and puts other numbers in.
fn damaged(valid: impl AsRef<[u8]>, dice: &mut Dice) -> Vec<u8> {
    let mut bytes = valid.as_ref().to_vec();
    for _ in 0..=dice.below(8) {
        let [from, other] = [(); 2].map(|()| dice.below(bytes.len() as u64 + 1) as usize);
        let longest = pick(dice, &[1, 4, 40, 400]);
        let to = (from + dice.below(longest + 1) as usize).min(bytes.len());
        let (range, new) = match dice.below(8) {
            0 => (from..to, Vec::new()),
            1 => (from..(from + 1).min(to), vec![dice.below(256) as u8]),
            2 | 3 => (from..from, pick(dice, &JUNK).into()),
            4 => (other..other, bytes[from..to].to_vec()),
            _ => {
                let start = from + bytes[from..].iter().take_while(|byte| !byte.is_ascii_digit()).count();
                let digits = bytes[start..].iter().take_while(|byte| byte.is_ascii_digit()).count();
                (start..start + digits, pick(dice, &NUMBERS).into())
            }
        };
        bytes.splice(range, new);
    }
    bytes
}

fn damaged_text(valid: &str, dice: &mut Dice) -> String {
    String::from_utf8_lossy(&damaged(valid, dice)).into_owned()
}

fn read_class(file: Vec<u8>) {
    if let Ok(table) = table_of(file) {
        let class = Class::check(&table);
        std::hint::black_box((class.summary(), class.grade_lines().count(), class.lines().count()));
    }
}

fn tables(dice: &mut Dice) {
    let valid = [
        format!("Name,Number,Code\n\"Lee, A\",0012301,{CODE}\nBo,7,\n"),
        format!("Name;Number;Remark\r\nA;0012301;\"a, b, c\n{CODE}\"\r\nB;2;raft1.x\r\n"),
        format!(
            "<table><tr><th>Number</th><th>Code</th></tr><tr><td>0012301</td><td><b>{CODE}</b>&amp;</td></tr></table>"
        ),
        format!("0012301\t{CODE}\t{CODE}\n"),
    ];
    let text = pick(dice, &valid);
    let utf16 = || [0xff, 0xfe].into_iter().chain(text.encode_utf16().flat_map(u16::to_le_bytes)).collect();
    let file: Vec<u8> = if dice.below(8) == 0 { utf16() } else { text.clone().into() };
    read_class(damaged(file, dice));
}

/// A zip archive without compression.
fn zip(files: &[(&str, Vec<u8>)]) -> Vec<u8> {
    let (mut file, mut directory) = (Vec::new(), Vec::new());
    for (name, data) in files {
        let (length, size) = ((name.len() as u16).to_le_bytes(), (data.len() as u32).to_le_bytes());
        let offset = (file.len() as u32).to_le_bytes();
        directory.extend(
            [&b"PK\x01\x02"[..], &[0; 16], &size, &size, &length, &[0; 12], &offset, name.as_bytes()]
                .concat(),
        );
        file.extend([&b"PK\x03\x04"[..], &[0; 22], &length, &[0; 2], name.as_bytes(), data].concat());
    }
    let (start, count) = ((file.len() as u32).to_le_bytes(), (files.len() as u16).to_le_bytes());
    [&file[..], &directory, b"PK\x05\x06", &[0; 6], &count, &[0; 4], &start, &[0; 2]].concat()
}

fn workbook_files() -> [(&'static str, Vec<u8>); 2] {
    let sheet = r#"<sheetData><row r="1"><c r="A1" t="s"><v>0</v></c><c r="C1"><v>1.2301E4</v></c></row>
        <row r="3"><c r="B3" t="inlineStr"><is><t>A &amp; B&#10;_x000D_</t></is></c><c r="D3" t="s"><v>1</v></c></row></sheetData>"#;
    let shared = format!("<sst><si><t>{CODE}</t></si><si><r><t>山田</t></r><rPh><t>ヤ</t></rPh></si></sst>");
    [("xl/worksheets/sheet1.xml", sheet.into()), ("xl/sharedStrings.xml", shared.into())]
}

fn workbooks(dice: &mut Dice) {
    let mut files = workbook_files();
    match dice.below(3) as usize {
        2 => return read_class(damaged(zip(&files), dice)),
        one => files[one].1 = damaged(&files[one].1, dice),
    }
    read_class(zip(&files));
}

/// Addresses, plans and logs in them, and completion codes. `session` has the sessions.
fn links(dice: &mut Dice) {
    let query = "seed=3&servers=7&speed=1/50&load=250ms&start=2.4s&scenario=log-figure-8&panels=stage,logs&controls=crash&student=0012301&paused";
    std::hint::black_box(Options::parse(&damaged_text(query, dice)));
    let plan = PlanForm::default()
        .with(FormField::Members, "eastus,westus,westeurope")
        .with(FormField::Ping, "1 20 70.5");
    let _ = PlanForm::from_line(&damaged_text(&plan.line(), dice)).map(|form| form.read());
    let logs = pick(dice, &["1,2,4/1,2_4/-/x/1,3", "S1 term 4: 1 1 2\n(b) [1,1]\n5 servers\n| C | 1 | 3 |"]);
    if let Ok(logs) = damaged_text(logs, dice).parse::<exam::Logs>() {
        std::hint::black_box((logs.verdict(), logs.candidacies(), logs.outlooks()));
    }
    let mut released = include_str!("../released/codes.txt").lines().filter(|line| line.contains("raft1."));
    let text = damaged_text(released.nth(dice.below(8) as usize).unwrap_or(CODE), dice);
    for code in codes_in(&text).into_iter().flatten() {
        let _ = homework::check(&code);
    }
}

fn logs(dice: &mut Dice) {
    let traces = [
        include_str!("../trace/correct-1.jsonl"),
        include_str!("../trace/vote-cleared.jsonl"),
        include_str!("../trace/etcd/members.ndjson"),
    ];
    let lines: Vec<&str> = pick(dice, &traces).lines().take(60).collect();
    for run in trace::read(&damaged(lines.join("\n"), dice)).map(|file| file.runs).unwrap_or_default() {
        let mut world =
            sim::World::new(scenario::replayed(&run)).expect("the reader checks the number of servers");
        let (mut judges, mut out) = (check::Judges::new(&world), Vec::new());
        while world.step(&mut out) {
            judges.observe(&world, &out);
            out.clear();
        }
    }
    let ordinary = [
        include_str!("../../crates/incident/tests/logs/etcd-json-quorum-lost/node-1.log"),
        include_str!("../../crates/incident/tests/logs/etcd-text-killed/node-1.log"),
        include_str!("../../crates/incident/tests/logs/consul-killed/server-b.log"),
    ];
    let bytes = damaged(pick(dice, &ordinary), dice);
    let mut logs = incident::ClusterLogs::default();
    logs.add("node.log", &bytes);
    for group in logs.groups() {
        std::hint::black_box(logs.incident(group, incident::Naming::Own).headline());
    }
}

fn flags(dice: &mut Dice) {
    let pasted = [
        (FormField::Flags, "--heartbeat-interval=100 --election-timeout 1000 --pre-vote=false"),
        (
            FormField::Flags,
            "ETCD_HEARTBEAT_INTERVAL=\"500\"\nelection-timeout: 5000\nraft_multiplier = 5\nheartbeat_timeout = \"1.5s\"",
        ),
        (
            FormField::Ping,
            "rtt min/avg/max/mdev = 0.2/30.3/40.4/0.1 ms\n64 bytes from a: icmp_seq=1 ttl=50 time=70.1 ms",
        ),
        (FormField::Ping, "1 100 20.5"),
        (FormField::Members, "eastus,eastus,westus"),
        (FormField::Disk, "16ms"),
    ];
    let mut form =
        PlanForm::default().with(FormField::Product, pick(dice, &["etcd", "consul", "nomad", "vault"]));
    for _ in 0..=dice.below(2) {
        let (field, text) = pick(dice, &pasted);
        form = form.with(field, damaged_text(text, dice));
    }
    if form.read().is_ok() {
        std::hint::black_box(form.what_ifs());
    }
    let _ = trace::Names::parse(&damaged_text(
        "server=node,currentTerm=raft.epoch,args.term=args.t,leader=2",
        dice,
    ));
}

/// Demands that no seed causes a panic, and returns the number of seeds.
fn check(read: fn(&mut Dice), seeds: impl Iterator<Item = u64>) -> usize {
    let (mut count, mut panics) = (0, Vec::new());
    for seed in seeds {
        count += 1;
        if panics.len() < 20 && catch_unwind(|| read(&mut Dice::new(seed))).is_err() {
            panics.push(seed);
        }
    }
    assert_eq!(panics, [0; 0], "these seeds cause a panic");
    count
}

#[expect(clippy::print_stdout, reason = "it says how much it has tried")]
fn fuzz(read: fn(&mut Dice)) {
    let minutes = std::env::var("MINUTES").ok().and_then(|minutes| minutes.parse().ok()).unwrap_or(1);
    let end = Instant::now() + Duration::from_secs(60 * minutes);
    println!("{} inputs", check(read, (0..).take_while(|_| Instant::now() < end)));
}

#[test]
fn the_workbook_that_is_damaged_is_valid() {
    assert!(
        table_of(zip(&workbook_files())).is_ok_and(|table| String::from_utf8_lossy(&table).contains(CODE))
    );
}

macro_rules! readers {
    ($($read:ident, $count:literal, $test:ident, $by_hand:ident;)*) => {$(
        #[test]
        #[ignore = "slow"]
        fn $test() {
            check($read, 0..$count);
        }

        #[test]
        #[ignore = "takes minutes"]
        fn $by_hand() {
            fuzz($read);
        }
    )*
        #[test]
        fn a_few_damaged_inputs_of_each_kind_cause_no_panic() {
            $(check($read, 0..$count / 20);)*
        }
    };
}

readers! {
    tables, 300, no_damaged_table_causes_a_panic, by_hand_fuzz_tables;
    workbooks, 300, no_damaged_workbook_causes_a_panic, by_hand_fuzz_workbooks;
    links, 300, no_damaged_link_causes_a_panic, by_hand_fuzz_links;
    logs, 100, no_damaged_log_causes_a_panic, by_hand_fuzz_logs;
    flags, 1_000, no_damaged_flags_cause_a_panic, by_hand_fuzz_flags;
}
