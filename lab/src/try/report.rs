//! Prints what `try` has found.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Mutex;

use guests::{Attempt, Doubt, Wrong};
use scenario::{Sentence, narrate_mistake, narrate_suspicion};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use sim::Suspicion;
use swarm::TrialFailure;

use super::prints::Prints;
use super::{SecondRun, evidence};
use crate::platform::Platform;
use crate::terminal::{Style, Terminal, sanitize};

/// How many of a program's own lines are shown. The others are only saved.
const SHOWN_PRINTS: usize = 5;
/// The first word of each remark about a suspicious decision.
const SUSPICIOUS: &str = "Suspicious";

/// A headline, which the last lines of the program may follow.
pub(super) fn what_went_wrong(attempt: &Attempt) -> String {
    let Some(failure) = &attempt.outcome.failure else { return String::new() };
    match (&attempt.wrong, failure) {
        (Some(wrong), _) => wrong.headline.clone(),
        (None, TrialFailure::Stuck { waited }) => {
            let seconds = waited.as_millis() / 1_000;
            format!("no client gets an answer within {seconds} s after everything was repaired")
        }
        (None, failure) => without_repeated_name(&failure.told()).to_owned(),
    }
}

/// Prints what went wrong, and which rule forbids it.
pub(super) fn print_failure(seed: u64, attempt: &Attempt, terminal: &mut Terminal<'_>) {
    let Some(failure) = &attempt.outcome.failure else { return };
    print_headline(seed, &what_went_wrong(attempt), terminal);
    let details = match (&attempt.wrong, failure) {
        (Some(wrong), _) => [reason(wrong)].into_iter().chain(evidence::of_decision(attempt)).collect(),
        (None, TrialFailure::Stuck { .. }) => evidence::of_end(&attempt.log),
        (None, _) => Vec::new(),
    };
    for line in details.into_iter().chain(guests::late_reply(attempt)) {
        terminal.print(&format!("  {}", sanitize(&line)));
    }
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

/// Writes the log of a failed run, and returns a message that says how to view it.
pub(super) fn save(seed: u64, failed: &Attempt, platform: &dyn Platform) -> String {
    save_as(&format!("seed-{seed}.jsonl"), &log_to_save(failed), platform)
}

/// The log of a failed run. It ends at a mistake that the playground doesn't find by itself.
pub(super) fn log_to_save(failed: &Attempt) -> String {
    match failed.wrong {
        Some(Wrong { line: Some(line), decision: None, .. }) => {
            failed.log.split_inclusive('\n').take(line as usize).collect()
        }
        _ => failed.log.clone(),
    }
}

/// Saves what the programs have printed in a run, and shows the beginning.
pub(super) fn print_prints(seed: u64, prints: &Prints, platform: &dyn Platform, terminal: &mut Terminal<'_>) {
    if prints.is_empty() {
        return;
    }
    let file = format!("seed-{seed}.txt");
    let text = prints.to_string();
    terminal.print(&match platform.save(&file, &text) {
        Ok(()) => format!("What your program printed in seed {seed} is in {file}. It begins with:"),
        Err(why) => format!("Can't write {file}: {why}. In seed {seed}, your program first printed:"),
    });
    text.lines().take(SHOWN_PRINTS).for_each(|line| terminal.print(&format!("  {}", sanitize(line))));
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
        format!("{SUSPICIOUS}, in line {line} of seed {seed}: {headline}"),
        format!("{detail} ({}, {})", rule.section(), rule.name()),
        format!("This is wrong, {unless}. {settle}"),
    ]
}

/// The lines about a decision that only the further checks of [`guests::Examined`] suspect.
fn doubt_lines(seed: u64, doubt: &Doubt, is_in_run: bool) -> Vec<String> {
    let Doubt { line, headline, detail, rule, unless, .. } = doubt;
    let place = match line {
        Some(line) => format!(", in line {line} of seed {seed}"),
        None if is_in_run => format!(", in seed {seed}"),
        None => String::new(),
    };
    let (section, rule) = (rule.section(), rule.name());
    let text = format!(
        "{SUSPICIOUS}{place}: {headline}\n{detail} ({section}, {rule})\nThis is wrong, unless {unless}."
    );
    text.lines().map(str::to_owned).collect()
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
    /// Empty if the remark isn't about a run.
    log: String,
}

#[derive(Serialize, Deserialize)]
struct SeedPrints {
    seed: u64,
    prints: Prints,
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
        for (kind, lines) in suspicions.chain(mistakes).chain(unclear) {
            self.store(
                kind,
                seed,
                || SeedRemark { kind: kind.to_owned(), seed, lines, log: attempt.log.clone() },
                platform,
            );
        }
    }

    /// Stores the doubts about a run with this log. The log is empty for doubts from the tests of the timer.
    pub(super) fn add_doubts<'a>(
        &self,
        seed: u64,
        doubts: impl Iterator<Item = &'a Doubt>,
        log: &str,
        platform: &dyn Platform,
    ) {
        for doubt in doubts {
            let lines = doubt_lines(seed, doubt, !log.is_empty());
            let remark = || SeedRemark { kind: doubt.kind.to_owned(), seed, lines, log: log.to_owned() };
            self.store(doubt.kind, seed, remark, platform);
        }
    }

    /// Stores what the programs have printed in a run.
    pub(super) fn add_prints(&self, seed: u64, prints: &Prints, platform: &dyn Platform) {
        if !prints.is_empty() {
            self.store("prints", seed, || SeedPrints { seed, prints: prints.clone() }, platform);
        }
    }

    /// Stores a value, unless one of its kind with a lower seed is stored.
    fn store<T: Serialize>(&self, kind: &str, seed: u64, value: impl FnOnce() -> T, platform: &dyn Platform) {
        let mut seeds = self.seeds.lock().expect("a panic aborts");
        let lowest = seeds.entry(kind.to_owned()).or_insert(u64::MAX);
        if seed < *lowest {
            *lowest = seed;
            platform.store(&serde_json::to_string(&value()).expect("it has only texts and numbers"));
        }
    }

    fn stored<T: DeserializeOwned>(platform: &dyn Platform) -> Vec<T> {
        platform.stored().iter().filter_map(|text| serde_json::from_str(text).ok()).collect()
    }

    pub(super) fn has_suspicion(platform: &dyn Platform) -> bool {
        SeedRemarks::stored::<SeedRemark>(platform)
            .iter()
            .any(|remark| remark.lines[0].starts_with(SUSPICIOUS))
    }

    /// Shows what the programs have printed in the first run in which they printed something.
    pub(super) fn print_first_prints(platform: &dyn Platform, terminal: &mut Terminal<'_>) {
        let first =
            SeedRemarks::stored::<SeedPrints>(platform).into_iter().min_by_key(|printed| printed.seed);
        if let Some(SeedPrints { seed, prints }) = first {
            print_prints(seed, &prints, platform, terminal);
        }
    }

    /// Prints the remarks, and saves their runs. `saved` has the seed and the log of each run that has a file already.
    pub(super) fn print(mut saved: Vec<(u64, String)>, platform: &dyn Platform, terminal: &mut Terminal<'_>) {
        let mut all = SeedRemarks::stored::<SeedRemark>(platform);
        all.sort_by_key(|remark| (remark.kind.clone(), remark.seed));
        all.dedup_by(|later, first| later.kind == first.kind);
        for SeedRemark { seed, mut lines, log, .. } in all {
            if !log.is_empty() {
                lines.push(save_beside((seed, log), &mut saved, platform));
            }
            let lines: Vec<String> = lines.iter().map(|line| sanitize(line)).collect();
            terminal.print(&lines.join("\n  "));
        }
    }
}

/// Saves a run under a name that no other run of its seed has, and returns a message that says how to view it.
fn save_beside(run: (u64, String), saved: &mut Vec<(u64, String)>, platform: &dyn Platform) -> String {
    let seed = run.0;
    let earlier = saved.iter().filter(|other| other.0 == seed).take_while(|other| **other != run).count();
    let file = match earlier {
        0 => format!("seed-{seed}.jsonl"),
        _ => format!("seed-{seed}-{}.jsonl", earlier + 1),
    };
    let message = save_as(&file, &run.1, platform);
    if !saved.contains(&run) {
        saved.push(run);
    }
    message
}
