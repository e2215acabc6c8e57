//! A trace's verdict doesn't depend on how it is written down, or on where it begins.

use std::fs;
use std::ops::Range;

use check::Judges;
use raft::{Dice, Time};
use serde_json::{Value, json};
use sim::{EventKind, World};

use super::flawed::FLAWS;
use super::rewriting::Notation;
use super::scribe::{self, Kind, Numbers};

/// The files in `tests/trace` with a planted bug. `raft.py` has marked the first wrong event in each.
const BUGGY: [&str; 10] = [
    "always-truncate",
    "commit-earlier-term",
    "equal-log-refused",
    "half-is-enough",
    "heartbeat-not-checked",
    "late-reply-counts",
    "longer-log-wins",
    "next-index-confirms",
    "vote-cleared",
    "vote-forgotten",
];

/// A decision that is reported as wrong or suspicious.
#[derive(Clone, PartialEq, Debug)]
struct Finding {
    line: u32,
    at: Time,
    server: String,
    code: &'static str,
}

#[derive(PartialEq, Debug)]
struct Verdict {
    events: usize,
    mistakes: Vec<Finding>,
    suspicions: Vec<Finding>,
    /// The broken guarantees that count.
    violations: Vec<&'static str>,
    is_partly_checked: bool,
}

fn verdict(text: &str) -> Verdict {
    let file = trace::read(text.as_bytes()).expect("it has events");
    let run = &file.runs[0];
    let finding = |line, at, server: raft::ServerId, mistake: sim::Mistake| Finding {
        line,
        at,
        server: run.servers[usize::from(server.number()) - 1].clone(),
        code: mistake.code(),
    };
    let mut world = World::new(run.setup()).expect("the cluster has a valid size");
    let (mut judges, mut out, mut mistakes) = (Judges::new(&world), Vec::new(), Vec::new());
    while world.step(&mut out) {
        judges.observe(&world, &out);
        for event in out.drain(..) {
            if let EventKind::Mistook { server, line, mistake } = event.kind {
                mistakes.push(finding(line, event.at, server, mistake));
            }
        }
    }
    let violations = if run.trace.is_exact() { judges.violations() } else { &[] };
    Verdict {
        events: run.trace.event_count(),
        mistakes,
        suspicions: world
            .suspicions()
            .iter()
            .map(|one| finding(one.line, one.at, one.server, one.mistake))
            .collect(),
        violations: violations.iter().map(|verdict| verdict.property.id()).collect(),
        is_partly_checked: run.trace.is_partly_checked(),
    }
}

fn stored_text(name: &str) -> String {
    fs::read_to_string(format!("{}/../../tests/trace/{name}", env!("CARGO_MANIFEST_DIR"))).expect(name)
}

fn parsed<'a>(lines: impl Iterator<Item = &'a str>) -> Vec<Value> {
    lines.map(|line| serde_json::from_str(line).expect("it is JSON")).collect()
}

fn stored(name: &str) -> Vec<Value> {
    parsed(stored_text(&format!("{name}.jsonl")).lines())
}

fn generated(seed: u64, kind: Kind) -> Vec<Value> {
    parsed(scribe::run(seed, kind).iter().map(String::as_str))
}

fn correct_run(seed: u64) -> Vec<Value> {
    match seed % 5 {
        0 => stored(&format!("correct-{}", 1 + seed % 3)),
        _ => generated(seed, super::kind(seed)),
    }
}

fn check_correct(seeds: impl Iterator<Item = u64>) {
    for seed in seeds {
        let mut dice = Dice::keyed(seed, &[6]);
        let run = correct_run(seed);
        for skipped in [0, dice.below(run.len() as u64) as usize] {
            let notation = Notation::random(&mut dice);
            let found = verdict(&notation.write(&run, skipped));
            let case = format!("seed {seed}, without {skipped} events, {notation:?}: {found:?}");
            assert!(found.mistakes.is_empty() && found.suspicions.is_empty(), "{case}");
            assert_eq!(found.events, run.len() - skipped, "{case}");
        }
    }
}

#[test]
fn a_few_correct_runs_are_not_accused_however_they_are_written_down() {
    check_correct(0..3);
}

#[test]
#[ignore = "slow"]
fn a_correct_run_is_not_accused_however_it_is_written_down() {
    // In the last two, a leader commits with replies from before the first line.
    check_correct((6..60).chain([426, 506]));
}

/// Whether a log that begins with this event has all that its server knows. A follower decides only by its state (Figure 2),
/// which includes the term of its last entry.
fn shows_all(event: &Value) -> bool {
    let hides_last_entry = event["log"] == json!([]) && event["logStart"].as_u64() > Some(0);
    event["state"] == "follower" && !hides_last_entry
}

/// Checks that the wrong event is found in the whole run, and in the parts of it that still show it. Returns whether it is
/// proven in all of them.
fn check_buggy(name: &str, run: &[Value], wrong: usize, dice: &mut Dice) -> bool {
    let whole = verdict(&Notation::PLAIN.write(run, 0));
    let code = whole.mistakes[0].code;
    let culprit = run[wrong]["server"].as_u64().expect("it is a number");
    let last_start = run[..wrong].iter().rposition(|event| event["server"] == culprit && shows_all(event));
    let last_start = last_start.unwrap_or(0);
    let mut is_always_proven = true;
    for skipped in [0, dice.below(last_start as u64 + 1) as usize, last_start] {
        let notation = Notation::random(dice);
        let found = verdict(&notation.write(run, skipped));
        let case = format!("{name}, without {skipped} events, {notation:?}: {found:?}");
        let position = wrong - skipped;
        let line = (position / notation.events_per_line + 1) as u32;
        let is_it = |found: &Finding| {
            (found.line, &found.server, found.code) == (line, &notation.name(culprit), code)
        };
        let plain = verdict(&Notation::PLAIN.write(run, skipped));
        if plain.mistakes.first().is_some_and(|first| first.line as usize == position + 1) {
            assert!(found.mistakes.first().is_some_and(is_it), "{case}");
        } else {
            // The skipped events were a part of the proof. Only the first suspicion of each kind is kept.
            is_always_proven = false;
            assert!(found.suspicions.iter().any(|found| found.code == code && found.line <= line), "{case}");
            assert!(found.mistakes.iter().all(|found| line <= found.line), "{case}");
        }
        assert!(found.violations.iter().all(|broken| whole.violations.contains(broken)), "{case}");
    }
    is_always_proven
}

fn check_stored(seeds: Range<u64>) {
    for (name, seed) in BUGGY.into_iter().flat_map(|name| seeds.clone().map(move |seed| (name, seed))) {
        let run = stored(name);
        let wrong = run.iter().position(|event| event["wrong"] == name).expect("it is marked");
        assert!(
            check_buggy(name, &run, wrong, &mut Dice::keyed(seed, &[7, wrong as u64])),
            "{name}, seed {seed}"
        );
    }
}

/// Takes so many runs of our own servers in which each flaw matters.
fn check_flawed(runs: usize) {
    for flaw in FLAWS {
        let buggy = (0..600).filter_map(|seed| {
            let kind = Kind {
                snapshots: seed % 2 == 1,
                numbers: Some(Numbers::OfServer),
                flaw: Some(flaw),
                ..Kind::default()
            };
            let lines = scribe::run(seed, kind);
            let line = verdict(&lines.join("\n")).mistakes.first()?.line;
            Some((seed, parsed(lines.iter().map(String::as_str)), line as usize - 1))
        });
        let buggy: Vec<_> = buggy.take(runs).collect();
        assert_eq!(buggy.len(), runs, "{flaw:?}");
        for (seed, run, wrong) in buggy {
            check_buggy(&format!("{flaw:?}, seed {seed}"), &run, wrong, &mut Dice::keyed(seed, &[8]));
        }
    }
}

#[test]
fn each_stored_bug_is_found_in_a_few_other_notations() {
    check_stored(0..1);
}

#[test]
#[ignore = "slow"]
fn each_stored_bug_is_found_however_it_is_written_down() {
    check_stored(1..6);
}

#[test]
#[ignore = "slow"]
fn sweep_each_flaw_is_found_however_it_is_written_down() {
    check_flawed(4);
}

#[test]
#[ignore = "slow"]
fn each_stored_bug_is_at_least_suspicious_behind_a_snapshot_if_the_logs_are_only_last_indexes() {
    for name in BUGGY {
        let mut run = parsed(Notation { shift: 7_000, ..Notation::PLAIN }.write(&stored(name), 0).lines());
        for event in &mut run {
            event["log"] = json!(7_000 + event["log"].as_array().expect("it is a list").len());
        }
        let wrong = run.iter().position(|event| event["wrong"] == name).expect("it is marked");
        let found = verdict(&Notation::PLAIN.write(&run, 0));
        let first = found.mistakes.iter().chain(&found.suspicions).map(|found| found.line).min();
        assert_eq!((first, found.is_partly_checked), (Some(wrong as u32 + 1), true), "{name}");
    }
}

#[test]
fn a_vote_for_a_log_that_is_behind_is_found_in_the_first_line() {
    let line = r#"{"server":1,"event":"RequestVote","args":{"term":3,"candidateId":2,"lastLogIndex":2,"lastLogTerm":1},"reply":{"term":3,"voteGranted":true},"currentTerm":3,"log":[2],"logStart":0}"#;
    assert_eq!(verdict(line).mistakes.first().map(|first| first.code), Some("GrantedVote LogBehind"));
}

/// A server forgets its vote in a run that is otherwise correct, and in which nothing depends on that vote.
fn check_isolated(seeds: Range<u64>) {
    for seed in seeds {
        let mut dice = Dice::keyed(seed, &[9]);
        let mut run = correct_run(seed);
        let is_voter = |event: &Value| {
            event["state"] == "follower"
                && event["reply"]["voteGranted"] == true
                && event["args"]["preVote"] != true
        };
        let Some(vote) = run.iter().position(is_voter) else { continue };
        let mut forgetting = run[vote].as_object().expect("it is an object").clone();
        forgetting.retain(|name, _| !["event", "args", "reply", "number"].contains(&&**name));
        forgetting["votedFor"] = Value::Null;
        run.insert(vote + 1, forgetting.into());
        run.iter_mut().for_each(|event| drop(event.as_object_mut().and_then(|event| event.remove("number"))));
        let (notation, skipped) = (Notation::random(&mut dice), dice.below(vote as u64 + 1) as usize);
        let found = verdict(&notation.write(&run, skipped));
        let case = format!("seed {seed}, without {skipped} events, {notation:?}: {found:?}");
        assert_eq!(found.mistakes.first().map(|first| first.code), Some("ChangedVote"), "{case}");
        assert!(found.violations.is_empty(), "{case}");
    }
}

#[test]
#[ignore = "slow"]
fn no_guarantee_is_said_to_be_broken_after_a_mistake_without_consequences() {
    check_isolated(0..30);
}

#[test]
fn a_trace_of_etcd_has_the_same_verdict_on_one_line() {
    for name in ["always-truncate", "late-entries", "members", "restart", "snapshot", "stale-leader"] {
        let text = stored_text(&format!("etcd/{name}.ndjson"));
        let mut expected = verdict(&text);
        assert_eq!(expected.events, text.lines().count(), "{name}");
        expected.mistakes.iter_mut().chain(&mut expected.suspicions).for_each(|found| found.line = 1);
        assert_eq!(verdict(&text.replace('\n', "")), expected, "{name}");
    }
}

/// `cargo test --release -p raft-trace --test native by_hand_notations -- --ignored`
#[test]
#[ignore = "takes minutes"]
fn by_hand_notations_never_change_the_verdict() {
    check_correct(60..1_000);
    check_isolated(30..500);
    check_stored(6..100);
    check_flawed(12);
}
