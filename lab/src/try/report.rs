//! Prints what `try` has found.

use std::collections::BTreeMap;
use std::sync::Mutex;

use guests::{Attempt, Wrong};
use serde::{Deserialize, Serialize};
use swarm::TrialFailure;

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
        (None, failure) => failure.told(),
    };
    print_headline(seed, &what, terminal);
    if let Some(wrong) = &attempt.wrong {
        terminal.print(&format!("  {}", sanitize(&reason(wrong))));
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
    let file = format!("seed-{seed}.jsonl");
    match platform.save(&file, log) {
        Ok(()) => format!("drop {file} onto the playground to see it"),
        Err(why) => format!("can't write {file}: {why}"),
    }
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
    /// Stores the harmless mistakes of a run, and what isn't understood in it.
    pub(super) fn add(&self, seed: u64, attempt: &Attempt, platform: &dyn Platform) {
        let mistakes = attempt.harmless.iter().map(|wrong| {
            let headline = format!("A mistake without consequences, in seed {seed}: {}", wrong.headline);
            (wrong.rule, vec![headline, reason(wrong)])
        });
        let unclear = Some(&attempt.not_understood).filter(|lines| !lines.is_empty()).map(|lines| {
            let headline = format!("Not everything in the log of seed {seed} is understood:");
            ("unclear", [&[headline], &lines[..]].concat())
        });
        let mut seeds = self.seeds.lock().expect("a panic aborts");
        for (kind, lines) in mistakes.chain(unclear) {
            let lowest = seeds.entry(kind.to_owned()).or_insert(u64::MAX);
            if seed < *lowest {
                *lowest = seed;
                let remark = SeedRemark { kind: kind.to_owned(), seed, lines, log: attempt.log.clone() };
                platform.store(&serde_json::to_string(&remark).expect("it has only texts and numbers"));
            }
        }
    }

    /// Prints the remarks, and saves their runs.
    pub(super) fn print(platform: &dyn Platform, terminal: &mut Terminal<'_>) {
        let mut all: Vec<SeedRemark> =
            platform.stored().iter().filter_map(|text| serde_json::from_str(text).ok()).collect();
        all.sort_by_key(|remark| (remark.kind.clone(), remark.seed));
        all.dedup_by(|later, first| later.kind == first.kind);
        for SeedRemark { seed, mut lines, log, .. } in all {
            lines.push(save(seed, &log, platform));
            let lines: Vec<String> = lines.iter().map(|line| sanitize(line)).collect();
            terminal.print(&lines.join("\n  "));
        }
    }
}
