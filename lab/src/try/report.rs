//! Prints what `try` has found.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Mutex;

use guests::{Attempt, Wrong};
use scenario::{Sentence, narrate_mistake, narrate_suspicion};
use serde::{Deserialize, Serialize};
use sim::Suspicion;
use swarm::TrialFailure;

use super::{SecondRun, evidence};
use crate::platform::Platform;
use crate::terminal::{Style, Terminal, sanitize};

/// Prints what went wrong, and which rule forbids it.
pub(super) fn print_failure(seed: u64, attempt: &Attempt, terminal: &mut Terminal<'_>) {
    let Some(failure) = &attempt.outcome.failure else { return };
    let what = match (&attempt.wrong, failure) {
        (Some(wrong), _) => wrong.headline.clone(),
        (None, TrialFailure::Stuck { waited }) => {
            let seconds = waited.as_millis() / 1_000;
            format!("no client gets an answer within {seconds} s after everything was repaired")
        }
        (None, failure) => without_repeated_name(&failure.told()).to_owned(),
    };
    print_headline(seed, &what, terminal);
    let details = match (&attempt.wrong, failure) {
        (Some(wrong), _) => [reason(wrong)].into_iter().chain(evidence::of_decision(attempt)).collect(),
        (None, TrialFailure::Stuck { .. }) => evidence::of_end(&attempt.log),
        (None, _) => Vec::new(),
    };
    details.iter().for_each(|line| terminal.print(&format!("  {}", sanitize(line))));
}

/// A program's failure gets the server's name as a prefix, but the mistake that an adapter reports may already begin with it.
fn without_repeated_name(told: &str) -> &str {
    match told.split_once(": ") {
        Some((server, rest)) if rest.starts_with(server) => rest,
        _ => told,
    }
}

/// Prints the first line of a failure as a headline, and indents the rest, which is the program's output.
pub(super) fn print_headline(seed: u64, what: &str, terminal: &mut Terminal<'_>) {
    let mut lines = what.lines().map(sanitize);
    terminal
        .print(&terminal.paint(Style::Failure, format!("seed {seed}: {}", lines.next().unwrap_or_default())));
    lines.for_each(|line| terminal.print(&format!("    {line}")));
}

fn reason(Wrong { detail, rule, section, .. }: &Wrong) -> String {
    format!("{detail} ({section}, {rule})")
}

/// Writes the log of a run, and returns a message that says how to view it.
pub(super) fn save(seed: u64, log: &str, platform: &dyn Platform) -> String {
    save_as(&format!("seed-{seed}.jsonl"), log, platform)
}

fn save_as(file: &str, log: &str, platform: &dyn Platform) -> String {
    match platform.save(file, log) {
        Ok(()) => format!("drop {file} onto the playground to see it"),
        Err(why) => format!("can't write {file}: {why}"),
    }
}

/// The number of runs in which nothing went wrong. The platform stores a mark for each, because threads may share no memory.
pub(super) struct PassedRuns {
    random: usize,
    attacks: usize,
    doubled: usize,
}

impl PassedRuns {
    const RANDOM: &str = "passed";
    const ATTACK: &str = "passed an attack";
    const DOUBLED: &str = "passed doubled messages";

    pub(super) fn add(second: Option<SecondRun>, platform: &dyn Platform) {
        platform.store(match second {
            None => PassedRuns::RANDOM,
            Some(SecondRun::Attack(_)) => PassedRuns::ATTACK,
            Some(SecondRun::Doubled) => PassedRuns::DOUBLED,
        });
    }

    pub(super) fn count(platform: &dyn Platform) -> PassedRuns {
        let stored = platform.stored();
        let count = |mark: &str| stored.iter().filter(|text| *text == mark).count();
        PassedRuns {
            random: count(PassedRuns::RANDOM),
            attacks: count(PassedRuns::ATTACK),
            doubled: count(PassedRuns::DOUBLED),
        }
    }
}

impl fmt::Display for PassedRuns {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.random, if self.random == 1 { "run" } else { "runs" })?;
        for (count, kind) in
            [(self.attacks, "against the adversary"), (self.doubled, "with doubled messages")]
        {
            if 0 < count {
                write!(f, ", nor in {count} {kind}")?;
            }
        }
        Ok(())
    }
}

/// The lines about a suspicious decision.
fn suspicion_lines(seed: u64, suspicion: &Suspicion, has_events: bool) -> Vec<String> {
    let &Suspicion { server, line, mistake, excuse, .. } = suspicion;
    let (Sentence { headline, detail, .. }, rule) = (narrate_mistake(server, mistake), mistake.rule());
    let (unless, settle) = narrate_suspicion(excuse, |line| format!("line {line}"));
    // Otherwise, the lines only follow from the messages.
    let settle = if has_events {
        &settle
    } else {
        "To settle it, let your program log its events (docs/own-raft.md)."
    };
    vec![
        format!("Suspicious, in line {line} of seed {seed}: {headline}"),
        format!("{detail} ({}, {})", rule.section(), rule.name()),
        format!("This is wrong, {unless}. {settle}"),
    ]
}

/// Warnings that don't stop the search, printed at its end: one of each kind, from the lowest seed.
#[derive(Default)]
pub(super) struct SeedRemarks {
    /// The lowest seed of each kind that is stored in the platform.
    seeds: Mutex<BTreeMap<String, u64>>,
}

#[derive(Serialize, Deserialize)]
struct SeedRemark {
    kind: String,
    seed: u64,
    lines: Vec<String>,
    log: String,
}

impl SeedRemarks {
    /// Stores the suspicions and harmless mistakes of a run, and what isn't understood in it.
    pub(super) fn add(&self, seed: u64, attempt: &Attempt, platform: &dyn Platform) {
        let mistakes = attempt.harmless.iter().map(|wrong| {
            let headline = format!("A mistake without consequences, in seed {seed}: {}", wrong.headline);
            (wrong.rule, vec![headline, reason(wrong)])
        });
        let suspicions = attempt.suspicions.iter().map(|suspicion| {
            (suspicion.mistake.code(), suspicion_lines(seed, suspicion, attempt.has_events))
        });
        // A program that fails cuts its log short, so what the log lacks says nothing about how it logs.
        let is_cut_short =
            matches!(attempt.outcome.failure, Some(TrialFailure::Guests { rule: "program", .. }));
        let lines = &attempt.not_understood;
        let unclear = (!is_cut_short && !lines.is_empty()).then(|| {
            let headline = format!("Not everything in the log of seed {seed} is understood:");
            ("unclear", [&[headline], &lines[..]].concat())
        });
        let mut seeds = self.seeds.lock().expect("a panic aborts");
        for (kind, lines) in suspicions.chain(mistakes).chain(unclear) {
            let lowest = seeds.entry(kind.to_owned()).or_insert(u64::MAX);
            if seed < *lowest {
                *lowest = seed;
                let remark = SeedRemark { kind: kind.to_owned(), seed, lines, log: attempt.log.clone() };
                platform.store(&serde_json::to_string(&remark).expect("it has only texts and numbers"));
            }
        }
    }

    /// Prints the remarks, and saves their runs. `saved` has the seed and the log of each run that has a file already.
    pub(super) fn print(mut saved: Vec<(u64, String)>, platform: &dyn Platform, terminal: &mut Terminal<'_>) {
        let mut all: Vec<SeedRemark> =
            platform.stored().iter().filter_map(|text| serde_json::from_str(text).ok()).collect();
        all.sort_by_key(|remark| (remark.kind.clone(), remark.seed));
        all.dedup_by(|later, first| later.kind == first.kind);
        for SeedRemark { seed, mut lines, log, .. } in all {
            // A seed can have several runs, and none may overwrite another.
            let run = (seed, log);
            let earlier =
                saved.iter().filter(|other| other.0 == seed).take_while(|other| **other != run).count();
            lines.push(match earlier {
                0 => save(seed, &run.1, platform),
                _ => save_as(&format!("seed-{seed}-{}.jsonl", earlier + 1), &run.1, platform),
            });
            if !saved.contains(&run) {
                saved.push(run);
            }
            let lines: Vec<String> = lines.iter().map(|line| sanitize(line)).collect();
            terminal.print(&lines.join("\n  "));
        }
    }
}
