//! Runs with a flaw, whose logs lack what real logs lack. With `--nocapture`, the tests print their counts.
#![expect(clippy::print_stdout, reason = "the counts say how well the reader does")]

use std::ops::Range;

use raft::{Dice, Flaw, Refusal, Term};
use sim::{EventKind, Mistake, World};

use super::damage::{self, without_field};
use super::scribe::{self, Kind, Numbers};

/// The flaws that short random runs show. The others concern clients, timers, members or a slow disk, are rare, or need snapshots.
pub(super) const FLAWS: [Flaw; 11] = [
    Flaw::VoteTwice,
    Flaw::ForgetTerm,
    Flaw::SkipElectionRestriction,
    Flaw::CompareLogByIndexOnly,
    Flaw::CommitOldTerm,
    Flaw::CommitWithoutQuorum,
    Flaw::SkipConsistencyCheck,
    Flaw::TruncateOnStaleAppend,
    Flaw::CommitPastLastNewEntry,
    Flaw::ClearVoteOnHeartbeat,
    Flaw::LeaderDropsUncommitted,
];

/// What a log can lack, besides its numbers. `terms` are those in `log`, and `files` those of the other servers.
const OMISSIONS: [&str; 10] = [
    "nothing",
    "time",
    "state",
    "currentTerm",
    "votedFor",
    "log",
    "commitIndex",
    "terms",
    "replies",
    "files",
];

#[derive(Clone, Copy, PartialEq, Debug)]
enum Verdict {
    Wrong(u32, Mistake),
    Suspicious(u32, Mistake),
    /// Nothing is found, but the reader says that it has left something unchecked.
    Unclear,
    Right,
}

fn verdict(lines: &[String]) -> Verdict {
    let Ok(file) = trace::read(lines.join("\n").as_bytes()) else { return Verdict::Right };
    let mut verdict = Verdict::Right;
    for run in &file.runs {
        let (mut world, mut out) =
            (World::new(run.setup()).expect("the cluster has a valid size"), Vec::new());
        while world.step(&mut out) {
            for event in out.drain(..) {
                if let EventKind::Mistook { line, mistake, .. } = event.kind {
                    return Verdict::Wrong(line, mistake);
                }
            }
        }
        if verdict == Verdict::Right && !run.is_understood() {
            verdict = Verdict::Unclear;
        }
        verdict =
            world.suspicions().first().map_or(verdict, |one| Verdict::Suspicious(one.line, one.mistake));
    }
    verdict
}

/// The omissions that take away a side of the rule.
fn deciding(mistake: Mistake) -> &'static [&'static str] {
    match mistake {
        // A run whose only server starts in term 0 is a new run.
        Mistake::ForgotTerm { new: Term::ZERO, .. } => &["currentTerm", "files"],
        Mistake::ForgotTerm { .. } => &["currentTerm"],
        Mistake::ForgotVote { .. } | Mistake::ChangedVote { .. } => &["currentTerm", "votedFor"],
        Mistake::GrantedVote { because: Refusal::LogBehind { .. }, .. } | Mistake::SkippedCheck { .. } => {
            &["log"]
        }
        Mistake::RefusedVote { .. } => &["currentTerm", "log"],
        Mistake::DeletedEntries { .. } => &["log"],
        Mistake::RewroteOwnLog { .. } => &["state", "currentTerm", "log", "terms"],
        Mistake::CommittedTooMuch { .. } => &["commitIndex"],
        Mistake::CommittedOldTerm { .. } => &["state", "currentTerm", "log", "commitIndex"],
        Mistake::CommittedWithoutMajority { .. } => &["state", "currentTerm", "log", "commitIndex", "files"],
        _ => &[],
    }
}

/// A log without its numbers, and without something else. `culprit` is a line of the server whose file stays.
fn without(omission: &str, lines: &[String], culprit: &str) -> Vec<String> {
    let server = culprit.split_inclusive(',').next().expect("it has fields");
    let is_kept = |line: &&String| omission != "files" || line.starts_with(server);
    let shorten = |line: &String| {
        let is_reply = omission == "replies" && line.contains("\"from\":");
        let fields = ["number", omission]
            .into_iter()
            .chain(["event", "args", "reply", "from"].into_iter().filter(|_| is_reply));
        let line = fields.fold(line.clone(), |line, field| without_field(&line, field));
        match line.split_once("\"log\":[").and_then(|(start, rest)| Some((start, rest.split_once(']')?))) {
            Some((start, (terms, end))) if omission == "terms" => {
                let after = end
                    .split_once("\"logStart\":")
                    .and_then(|(_, rest)| rest.trim_end_matches('}').parse().ok());
                format!("{start}\"log\":{}{end}", after.unwrap_or(0) + terms.split_terminator(',').count())
            }
            _ => line,
        }
    };
    lines.iter().filter(is_kept).map(shorten).collect()
}

/// Takes so many runs in which each flaw matters.
fn check_flaws(flaws: &[Flaw], runs: usize) {
    // Wrong, suspicious, unclear and right: with the deciding lines, and without.
    let (mut counts, mut missed) = ([[0; 4]; 2], Vec::new());
    for &flaw in flaws {
        let kind = Kind { numbers: Some(Numbers::OfServer), flaw: Some(flaw), ..Kind::default() };
        let found = (0..600).filter_map(|seed| {
            let lines = scribe::run(seed, kind);
            let Verdict::Wrong(line, mistake) = verdict(&lines) else { return None };
            Some((seed, lines, line, mistake))
        });
        let found: Vec<_> = found.take(runs).collect();
        if found.is_empty() && FLAWS.contains(&flaw) {
            missed.push(format!("{flaw:?} is never found"));
        }
        for (seed, lines, line, mistake) in found {
            // A later decision must not stand in for this one. A few more lines settle the order.
            let lines = &lines[..lines.len().min(line as usize + 10)];
            for omission in OMISSIONS {
                let column = match verdict(&without(omission, lines, &lines[line as usize - 1])) {
                    Verdict::Wrong(..) => 0,
                    Verdict::Suspicious(..) => 1,
                    Verdict::Unclear => 2,
                    Verdict::Right => 3,
                };
                // Our own server compares logs for a pre-vote only if it knows that the leader is silent.
                let is_pre_vote = lines[line as usize - 1].contains("preVote");
                let is_deciding = deciding(mistake).contains(&omission)
                    || is_pre_vote && ["time", "state"].contains(&omission);
                counts[usize::from(is_deciding)][column] += 1;
                if column == 3 && !is_deciding {
                    missed
                        .push(format!("{flaw:?}, seed {seed}, without {omission}: line {line}, {mistake:?}"));
                }
            }
        }
    }
    println!(
        "wrong, suspicious, unclear, not found: {:?} with the deciding lines, {:?} without",
        counts[0], counts[1]
    );
    assert!(missed.is_empty(), "{}", missed.join("\n"));
}

/// The first runs with snapshots in which this flaw is found. Their logs are complete, so it must be proven.
fn check_with_snapshots(flaw: Flaw, runs: usize) {
    let kind =
        Kind { snapshots: true, numbers: Some(Numbers::OfServer), flaw: Some(flaw), ..Kind::default() };
    let verdicts = (0..600).map(|seed| (seed, verdict(&scribe::run(seed, kind))));
    let found: Vec<_> = verdicts
        .filter(|(_, verdict)| matches!(verdict, Verdict::Wrong(..) | Verdict::Suspicious(..)))
        .take(runs)
        .collect();
    let is_proven = found.iter().all(|(_, verdict)| matches!(verdict, Verdict::Wrong(..)));
    assert!(!found.is_empty() && is_proven, "{flaw:?}: {found:?}");
}

#[test]
#[ignore = "slow"]
fn sweep_a_flaw_is_proven_in_a_complete_log_with_snapshots() {
    for flaw in FLAWS.into_iter().chain([Flaw::SnapshotGoesBack]) {
        check_with_snapshots(flaw, 2);
    }
}

/// The correct runs with a finding: when their log lacks one thing, and when it is damaged at random.
fn check_correct(seeds: Range<u64>) {
    let (mut found, count) = ([Vec::new(), Vec::new()], seeds.end - seeds.start);
    for seed in seeds {
        let mut lines = scribe::run(seed, super::kind(seed));
        assert!(matches!(verdict(&lines), Verdict::Right | Verdict::Unclear), "seed {seed}");
        let omission = OMISSIONS[(seed / 12) as usize % OMISSIONS.len()];
        let shorter = without(omission, &lines, &lines[0]);
        let whats = damage::some(&mut lines, &mut Dice::keyed(seed, &[2])).join(", ");
        for (found, (lines, what)) in found.iter_mut().zip([(shorter, omission), (lines, &whats)]) {
            if let found_here @ (Verdict::Wrong(..) | Verdict::Suspicious(..)) = verdict(&lines) {
                found.push(format!("seed {seed}, {what}: {found_here:?}"));
            }
        }
    }
    println!(
        "of {count} correct runs, {} with an omission and {} damaged ones are suspicious",
        found[0].len(),
        found[1].len()
    );
    let all = found.concat().join("\n");
    assert!(!all.contains("Wrong") && found[0].is_empty() && found[1].len() as u64 <= count / 30, "{all}");
}

#[test]
#[ignore = "slow"]
fn a_flaw_is_wrong_or_suspicious_whenever_the_deciding_lines_are_there() {
    check_flaws(&FLAWS, 2);
}

#[test]
#[ignore = "slow"]
fn a_correct_run_is_suspicious_only_if_its_log_is_damaged_and_then_rarely() {
    check_correct(0..120);
}

/// `cargo test --release -p raft-trace --test native by_hand_flaws -- --ignored --nocapture`
#[test]
#[ignore = "takes minutes"]
fn by_hand_flaws_are_wrong_or_suspicious() {
    check_flaws(&Flaw::ALL, 30);
}

/// `cargo test --release -p raft-trace --test native by_hand_correct -- --ignored --nocapture`
#[test]
#[ignore = "takes a minute"]
fn by_hand_correct_runs_are_rarely_suspicious() {
    check_correct(0..3_000);
}
