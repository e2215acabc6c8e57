//! The property test of the trace reader: a mistake is reported only if no correct Raft could have written these lines, and a wrong
//! decision is at least suspicious if the lines show it.
//!
//! The tests here damage the logs of correct runs, and no mistake may be reported. `flawed` has the other half, and
//! `notation` checks that the verdict doesn't depend on how a run is written down.

mod damage;
mod flawed;
mod names;
mod notation;
mod rewriting;
mod scribe;

use std::fs;
use std::ops::Range;

use check::Judges;
use raft::Dice;
use scribe::{Kind, Numbers};
use serde_json::Value;
use sim::{EventKind, World};
use trace::{File, Names};

/// The first mistake or broken guarantee that is reported, with its line.
fn accusation(lines: &[String]) -> Option<String> {
    accusation_in(&trace::read(lines.join("\n").as_bytes()).ok()?)
}

fn accusation_in(file: &File) -> Option<String> {
    file.runs.iter().find_map(|run| {
        let mut world = World::new(run.setup()).expect("the cluster has a valid size");
        let (mut judges, mut out) = (Judges::new(&world), Vec::new());
        while world.step(&mut out) {
            judges.observe(&world, &out);
            for event in out.drain(..) {
                if let EventKind::Mistook { server, line, mistake } = event.kind {
                    return Some(format!("line {line}, {server}: {mistake:?}"));
                }
            }
            if let Some(verdict) = judges.violations().first() {
                return Some(format!("{:?} at {:?}", verdict.property, verdict.at));
            }
        }
        None
    })
}

/// The correct traces of the small Raft in Python, and of etcd/raft.
fn stored() -> Vec<Vec<String>> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/trace");
    let names = [
        "correct-1.jsonl",
        "correct-2.jsonl",
        "correct-3.jsonl",
        "etcd/members.ndjson",
        "etcd/restart.ndjson",
        "etcd/snapshot.ndjson",
        "etcd/stale-leader.ndjson",
    ];
    let read = |name| fs::read_to_string(format!("{folder}/{name}")).expect("the file is there");
    names.map(|name| read(name).lines().map(str::to_owned).collect()).into()
}

#[track_caller]
fn check(what: &str, lines: &[String]) {
    if let Some(accusation) = accusation(lines) {
        panic!("{what}: {accusation}");
    }
}

fn check_whole(seeds: impl Iterator<Item = u64>) {
    for seed in seeds {
        check(&format!("seed {seed}"), &scribe::run(seed, kind(seed)));
    }
}

/// With and without snapshots, changes of the members, and numbers.
fn kind(seed: u64) -> Kind {
    let numbers = [None, Some(Numbers::OfServer), Some(Numbers::OfAll)][(seed / 4 % 3) as usize];
    Kind { snapshots: seed % 4 == 1, changes_members: seed % 4 == 2, numbers, flaw: None }
}

fn check_damaged(seeds: Range<u64>) {
    let stored = stored();
    for seed in seeds {
        let mut dice = Dice::keyed(seed, &[2]);
        let mut lines = match stored.get(seed as usize % 20) {
            Some(lines) => lines.clone(),
            None => scribe::run(seed, kind(seed)),
        };
        let whats = damage::some(&mut lines, &mut dice);
        check(&format!("seed {seed}, {}", whats.join(", ")), &lines);
    }
}

#[test]
fn a_few_correct_runs_are_not_accused() {
    check_whole(0..8);
}

#[test]
#[ignore = "slow"]
fn a_correct_run_is_never_accused() {
    // In seed 908, a candidate enters the next term while it handles a reply.
    check_whole((0..60).chain([908]));
}

#[test]
fn a_few_correct_runs_are_not_accused_when_the_log_lacks_something() {
    check_damaged(0..20);
}

#[test]
#[ignore = "slow"]
fn a_correct_run_is_never_accused_when_the_log_lacks_something() {
    check_damaged(0..300);
}

/// An event whose commit index counts from its snapshot.
fn with_relative_commit(line: &str) -> String {
    let event: Value = serde_json::from_str(line).expect("it is JSON");
    let [commit, start] = ["commitIndex", "logStart"].map(|name| event[name].as_u64().expect(name));
    line.replace(&format!("\"commitIndex\":{commit}"), &format!("\"commitIndex\":{}", commit - start))
}

/// Correct runs with snapshots, from programs that log them in other ways, often with damage.
fn check_snapshots(seeds: impl Iterator<Item = u64>) {
    for seed in seeds {
        let mut dice = Dice::keyed(seed, &[5]);
        let (is_relative, restarts_at_0) = (dice.below(3) == 0, dice.below(2) == 0);
        let omitted = ["nothing", "nothing", "logStart", "log"][dice.below(4) as usize];
        let rewrite = |line: String| {
            let is_start = line.contains(r#""event":"start""#);
            let line =
                if is_relative || restarts_at_0 && is_start { with_relative_commit(&line) } else { line };
            damage::without_field(&line, omitted)
        };
        let kind = Kind { snapshots: true, changes_members: false, ..kind(seed) };
        let mut lines: Vec<String> = scribe::run(seed, kind).into_iter().map(rewrite).collect();
        let whats = if dice.below(2) == 0 { damage::some(&mut lines, &mut dice) } else { Vec::new() };
        check(&format!("seed {seed}, relative: {is_relative}, without {omitted}, {whats:?}"), &lines);
    }
}

#[test]
fn a_correct_run_is_never_accused_however_it_logs_its_snapshots() {
    // In 150 and 578, only the followers show that a list and a commit index both count from a snapshot. 1044 ends with
    // the event in which a leader commits its first entries and takes a snapshot of them.
    check_snapshots((0..30).chain([150, 578, 1044]));
}

/// Correct runs without `logStart` that end with a server's first snapshot, so that no later line explains its short list.
fn check_first_snapshots(seeds: impl Iterator<Item = u64>) {
    let mut checked = 0;
    for seed in seeds {
        let run = scribe::run(seed, Kind { snapshots: true, changes_members: false, ..kind(seed) });
        for server in 1..=5 {
            let is_own = |line: &String| line.starts_with(&format!("{{\"server\":{server},"));
            let is_first = |line: &String| is_own(line) && !line.contains("\"logStart\":0");
            let Some(end) = run.iter().position(is_first) else { continue };
            let rewrite = |line: &String| damage::without_field(&with_relative_commit(line), "logStart");
            let mut lines: Vec<String> = run[..=end].iter().map(rewrite).collect();
            check(&format!("seed {seed}, S{server}"), &lines);
            lines.retain(is_own);
            check(&format!("seed {seed}, only S{server}"), &lines);
            checked += 1;
        }
    }
    assert_ne!(checked, 0);
}

#[test]
#[ignore = "slow"]
fn a_correct_run_is_never_accused_if_it_ends_with_a_first_snapshot() {
    // In the last two, the snapshot comes from the leader.
    check_first_snapshots((0..20).chain([68, 96, 286, 331]));
}

/// Correct runs whose servers have several names, or whose indexes count from 0, often with damage.
fn check_names(seeds: Range<u64>) {
    for seed in seeds {
        let mut dice = Dice::keyed(seed, &[3]);
        let mut lines = scribe::run(seed, Kind { changes_members: false, ..kind(seed) });
        let (what, renamed) = match seed / 4 % 4 {
            0 => ("new addresses", names::with_new_addresses(&lines)),
            1 => ("mixed names", names::with_mixed_names(&lines, &mut dice)),
            2 => ("names and numbers", names::with_own_names(&lines)),
            _ => ("indexes from 0", names::with_indexes_from_0(&lines)),
        };
        lines = renamed;
        let (how, damage) = damage::KINDS[dice.below(damage::KINDS.len() as u64) as usize];
        if dice.below(2) == 0 {
            check(&format!("seed {seed}, {what}"), &lines);
        } else {
            damage(&mut lines, &mut dice);
            check(&format!("seed {seed}, {what}, {how}"), &lines);
        }
    }
}

/// Correct runs with a file for each server, some of which are rotated or missing.
fn check_files(seeds: Range<u64>) {
    for seed in seeds {
        let mut dice = Dice::keyed(seed, &[4]);
        let lines = scribe::run(seed, kind(seed));
        let mut files: Vec<(String, String)> = Vec::new();
        for server in 1..=9 {
            let start = format!("{{\"server\":{server},");
            let own: Vec<&str> =
                lines.iter().map(String::as_str).filter(|line| line.starts_with(&start)).collect();
            let cut = dice.below(own.len() as u64 + 1) as usize;
            let (old, new) = own.split_at(if dice.below(2) == 0 { cut } else { 0 });
            files.push((format!("{server}.log"), new.join("\n")));
            files.push((format!("{server}.log.1"), old.join("\n")));
        }
        files.retain(|(_, text)| !text.is_empty() && dice.below(8) != 0);
        let files: Vec<(&str, &[u8])> = files.iter().map(|(name, text)| (&**name, text.as_bytes())).collect();
        for opened in trace::read_files(&files, &Names::default()) {
            let accusation = opened.file.ok().as_ref().and_then(accusation_in);
            assert_eq!(accusation, None, "seed {seed}, {:?}", opened.names);
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_correct_run_is_never_accused_with_other_names_and_indexes() {
    check_names(0..90);
}

#[test]
#[ignore = "slow"]
fn a_correct_run_is_never_accused_in_several_files() {
    check_files(0..60);
}

/// `cargo test --release -p raft-trace --test native by_hand -- --ignored`
#[test]
#[ignore = "takes hours"]
fn by_hand_millions_of_damaged_logs_are_never_accused() {
    check_damaged(1_000..10_000_000);
}

/// `cargo test --release -p raft-trace --test native by_hand -- --ignored`
#[test]
#[ignore = "takes hours"]
fn by_hand_many_names_and_files_are_never_accused() {
    for start in (1_000..10_000_000).step_by(100) {
        check_names(start..start + 100);
        check_files(start..start + 100);
        check_snapshots(start..start + 100);
        check_first_snapshots(start..start + 100);
    }
}
