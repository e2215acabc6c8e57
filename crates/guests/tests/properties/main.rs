//! The property tests of `raft-lab try`. A correct program is never accused, whatever happens around it, and whatever its log lacks. A
//! bug is found within a few seeds. And no nonsense that a program writes causes a panic or a hang.
//!
//! The programs are small Rafts with the habits and bugs of students (`students`), and Rafts with corrupted output
//! (`nonsense`). `adversary` has the same property tests for aimed faults, and `examined` for the further checks.

mod adversary;
#[path = "../../../trace/tests/properties/damage.rs"]
mod damage;
mod examined;
mod nonsense;
mod students;

use std::fmt::Write;
use std::ops::Range;

use check::Judges;
use guests::{Attempt, Examined, Programs, attempt, findings, judge, repeats, shorten};
use nonsense::FuzzedPrograms;
use raft::{Dice, Duration, ServerId, Time};
use serde_json::Value;
use sim::World;
use students::{Bug, Commands, Habits, Saves, Students};
use swarm::{Kind, Plan};

/// What `raft-lab try` does to a cluster by default.
const FAULTS: [Kind; 11] = [
    Kind::Crash,
    Kind::CrashSynced,
    Kind::Pause,
    Kind::Cut,
    Kind::Partition,
    Kind::Latency,
    Kind::Loss,
    Kind::Duplication,
    Kind::Reordering,
    Kind::DiskLatency,
    Kind::Clock,
];

fn plan(seed: u64) -> Plan {
    Plan::for_guests(seed, 3 + 2 * (seed % 2) as u8, &FAULTS)
}

fn run_seed(seed: u64, habits: Habits) -> Attempt {
    attempt(&plan(seed), &mut Students::new(habits))
}

fn check_whole(seeds: Range<u64>) {
    for seed in seeds {
        let habits = Habits::new(seed);
        let Attempt { wrong, outcome, .. } = run_seed(seed, habits);
        assert_eq!((wrong, outcome.failure), (None, None), "seed {seed}, {habits:?}");
    }
}

fn check_damaged(seeds: Range<u64>) {
    for seed in seeds {
        // A line that is written in the middle of a change is only right together with the next one.
        let mut habits = Habits { logs_early: false, ..Habits::new(seed) };
        // So is a reply that is logged but never sent: only the start after it tells it from a vote that is given twice.
        if habits.saves == Saves::BeforeItSends {
            habits.saves = Saves::BeforeItReplies;
        }
        let whole = events(&run_seed(seed, habits).log);
        for round in 0..8 {
            let dice = &mut Dice::keyed(seed, &[3, round]);
            let mut lines = whole.clone();
            let whats = if round == 0 { Vec::new() } else { damage::some(&mut lines, dice) };
            // Nothing may be left.
            let wrong = judge(&lines.join("\n")).unwrap_or_default();
            assert_eq!(wrong, None, "seed {seed}, round {round}, {whats:?}, {habits:?}");
        }
    }
}

/// Snapshots move the entries of a list, so their commands seem to be in the wrong places, and some seem to be missing.
fn check_hidden_snapshots(seeds: Range<u64>) {
    for seed in seeds {
        let commands = Commands::Listed;
        let habits =
            Habits { snapshots: true, commands, is_silent: false, logs_early: false, ..Habits::new(seed) };
        let mut lines = events(&run_seed(seed, habits).log);
        lines.retain(|line| !line.contains("InstallSnapshot"));
        for (number, line) in (1..).zip(&mut lines) {
            // Of two fields with the same name, the last one counts.
            line.insert_str(line.len() - 1, &format!(",\"logStart\":0,\"number\":{number}"));
        }
        for length in [lines.len(), lines.len() / 2, lines.len() / 4, lines.len() / 8] {
            let wrong = judge(&lines[..length].join("\n")).unwrap_or_default();
            assert_eq!(wrong, None, "seed {seed}, {length} lines, {habits:?}");
        }
    }
}

/// The events of the servers, with the fields in the order that the damage expects.
fn events(log: &str) -> Vec<String> {
    let event = |line: &str| {
        let Ok(Value::Object(mut fields)) = serde_json::from_str(line) else { return None };
        let (server, time) = (fields.remove("server")?, fields.remove("time")?);
        let number = fields.remove("number")?;
        let mut text = format!("{{\"server\":{server},\"time\":{},\"number\":{number}", time.as_str()?);
        for (name, value) in &fields {
            let _ = write!(text, ",\"{name}\":{value}");
        }
        text.push('}');
        (1..=5).for_each(|number| text = text.replace(&format!("\"S{number}\""), &number.to_string()));
        Some(text)
    };
    log.lines().filter_map(event).collect()
}

#[test]
#[ignore = "slow"]
fn a_correct_program_is_never_accused() {
    check_whole(0..10);
}

#[test]
#[ignore = "slow"]
fn a_correct_program_is_never_accused_when_its_log_lacks_something() {
    check_damaged(0..4);
}

#[test]
#[ignore = "slow"]
fn sweep_a_correct_program_is_accused_in_none_of_many_runs() {
    check_whole(10..70);
    check_damaged(4..20);
}

#[test]
#[ignore = "slow"]
fn a_correct_program_is_never_accused_when_its_log_hides_its_snapshots() {
    check_hidden_snapshots(0..3);
}

/// With slow disks and many crashes, some crash comes between a line and the write that follows it.
fn with_slow_disks(seed: u64, habits: Habits) -> Attempt {
    let mut plan = Plan::for_guests(seed, 3, &[Kind::Partition, Kind::Duplication]);
    plan.shares.extend([(Kind::Crash, 12), (Kind::Restart, 20)]);
    plan.setup.disk_latency = sim::Span::millis(20, 60);
    attempt(&plan, &mut Students::new(Habits { is_silent: false, is_watched: false, ..habits }))
}

/// Returns how many runs are suspicious. The advice is to log only what is on disk, and that must settle it.
fn check_unsaved(seeds: Range<u64>) -> usize {
    let is_suspicious = |seed: &u64| {
        let habits = Habits { saves: Saves::BeforeItSends, ..Habits::new(*seed) };
        let Attempt { wrong, suspicions, .. } = with_slow_disks(*seed, habits);
        assert_eq!(wrong, None, "seed {seed}, {habits:?}");
        for suspicion in &suspicions {
            let (_, settle) = scenario::narrate_suspicion(suspicion.excuse, |line| line.to_string());
            assert!(settle.contains("only after its state is on disk"), "seed {seed}, {suspicion:?}");
        }
        if !suspicions.is_empty() {
            let settled = with_slow_disks(*seed, Habits { saves: Saves::BeforeItLogs, ..habits });
            assert_eq!((settled.wrong, settled.suspicions), (None, Vec::new()), "seed {seed}, {habits:?}");
        }
        !suspicions.is_empty()
    };
    seeds.filter(is_suspicious).count()
}

#[test]
#[ignore = "slow"]
fn a_program_that_saves_only_before_it_sends_is_never_accused_and_the_advice_ends_its_suspicions() {
    assert!(0 < check_unsaved(0..12));
}

#[test]
#[ignore = "slow"]
fn sweep_the_advice_ends_the_suspicions_about_a_slow_disk_in_many_runs() {
    assert!(0 < check_unsaved(12..60));
}

#[test]
#[ignore = "slow"]
fn sweep_each_bug_around_snapshots_is_proven() {
    for (bug, snapshots, expected) in [
        (Bug::LosesLastEntries, false, "ForgotEntries"),
        (Bug::LosesLastEntries, true, "ForgotEntries"),
        (Bug::LosesSnapshot, true, "ForgotEntries"),
        (Bug::KeepsTailAfterSnapshot, true, "KeptAfterSnapshot"),
        (Bug::InstallsOldSnapshot, true, "DeletedEntries"),
    ] {
        let is_found = |seed| {
            let habits = Habits { bug: Some(bug), snapshots, is_silent: false, ..Habits::new(seed) };
            let decision = run_seed(seed, habits).wrong.and_then(|wrong| wrong.decision);
            decision.is_some_and(|(_, mistake)| mistake.code() == expected)
        };
        assert!((0..100).any(is_found), "{bug:?}");
    }
}

#[test]
fn a_program_that_loses_what_others_rely_on_is_found_whenever_it_saves() {
    for (bug, expected) in
        [(Bug::LosesVote, "restarts without its vote"), (Bug::LosesLog, "restarts without entr")]
    {
        for saves in [Saves::AtOnce, Saves::BeforeItSends] {
            let is_found = |seed| {
                let usual = Habits { snapshots: false, is_silent: false, ..Habits::new(seed) };
                let wrong = run_seed(seed, Habits { bug: Some(bug), saves, ..usual }).wrong;
                wrong.is_some_and(|wrong| wrong.headline.contains(expected))
            };
            assert!((0..10).any(is_found), "{bug:?}, {saves:?}");
        }
    }
}

/// Here, only a log of some length proves who the members are, so the proof comes long after the mistake.
#[test]
#[ignore = "slow"]
fn a_run_of_a_deterministic_program_goes_wrong_each_time() {
    let mut failures = 0;
    for seed in 0..8 {
        let mut plan = Plan::for_guests(seed, 2, &[]);
        plan.length = Duration::from_millis(1_000);
        let usual = Habits { is_silent: false, is_watched: true, ..Habits::new(seed) };
        let students = &mut Students::new(Habits { bug: Some(Bug::HalfIsEnough), ..usual });
        let failed = attempt(&plan, students);
        if failed.outcome.failure.is_some() {
            failures += 1;
            assert!(repeats(&failed, students), "seed {seed}");
            assert!(repeats(&shorten(failed, &|| false, students), students), "seed {seed}, shortened");
        }
    }
    assert!(0 < failures);
}

/// Each bug, and a part of its headline.
const BUGS: [(Bug, &str); 6] = [
    (Bug::KeepsVote, "but keeps its vote"),
    (Bug::StaysCandidate, "stays a candidate"),
    (Bug::RecordsNoVote, "forgets its vote"),
    (Bug::KeepsTerm, "starts an election, but stays in term"),
    (Bug::ConfirmsWhenEmpty, "that don't fit its log"),
    (Bug::SkipsEntry, "have different commands"),
];

/// What a student with a bug is accused of. Its habits depend on the seed, but it logs events and commands.
fn accusation(seed: u64, bug: Bug, ignores_late_replies: bool) -> Option<String> {
    let usual = Habits::new(seed);
    let commands = if usual.commands == Commands::Nowhere { Commands::Listed } else { usual.commands };
    let habits = Habits { bug: Some(bug), ignores_late_replies, commands, is_silent: false, ..usual };
    run_seed(seed, habits).wrong.map(|wrong| wrong.headline)
}

#[test]
#[ignore = "slow"]
fn a_bug_is_found_within_a_few_seeds_with_and_without_a_harmless_mistake() {
    for (bug, expected) in BUGS {
        // A follower's log is seldom empty when the leader's isn't.
        let seeds = if bug == Bug::ConfirmsWhenEmpty { 0..20 } else { 0..5 };
        let first = seeds.into_iter().find_map(|seed| Some((seed, accusation(seed, bug, true)?)));
        let (seed, careless) = first.unwrap_or_else(|| panic!("{bug:?} isn't found"));
        let careful = accusation(seed, bug, false).unwrap_or_default();
        assert!(careless.contains(expected) && careful.contains(expected), "{bug:?}: {careless}; {careful}");
    }
}

#[test]
#[ignore = "slow"]
fn a_late_reply_that_is_ignored_is_listed_as_harmless() {
    let harmless = |seed, ignores_late_replies| {
        let habits = Habits {
            ignores_late_replies,
            refuses_again: false,
            is_silent: false,
            is_terse: false,
            ..Habits::new(seed)
        };
        let found = findings(&run_seed(seed, habits).log).expect("the log has events");
        assert_eq!(found.wrong, None, "seed {seed}");
        found.harmless.len()
    };
    let seed = (0..40).find(|seed| harmless(*seed, true) == 1).expect("some reply is late");
    assert_eq!(harmless(seed, false), 0);
}

fn check_nonsense(seeds: Range<u64>) {
    for seed in seeds {
        assert!(std::panic::catch_unwind(|| talk_nonsense(seed)).is_ok(), "seed {seed}");
    }
}

fn talk_nonsense(seed: u64) {
    let mut talkers = Examined::new(FuzzedPrograms::new(seed));
    let tried = attempt(&plan(seed), &mut talkers);
    assert!(0 < talkers.programs.turns, "seed {seed}");
    let _ = (guests::late_reply(&tried), talkers.test_timer(&mut |_| true));
    let Attempt { log, .. } = tried;
    // The judge ends at the first mistake, but the page and `raft-lab trace` go on.
    for run in trace::read(log.as_bytes()).map(|file| file.runs).unwrap_or_default() {
        let mut world = World::new(scenario::replayed(&run)).expect("the cluster has a valid size");
        let (mut judges, mut out) = (Judges::new(&world), Vec::new());
        while world.step(&mut out) {
            judges.observe(&world, &out);
            out.clear();
            assert!(world.events() < 1_000_000, "seed {seed}: the replay doesn't end");
        }
    }
}

#[test]
fn a_little_nonsense_causes_no_panic_and_no_hang() {
    check_nonsense(0..2);
}

#[test]
#[ignore = "slow"]
fn nonsense_causes_no_panic_and_no_hang() {
    check_nonsense(0..16);
}

/// A program that writes the same lines in each turn.
struct Repeater(&'static [&'static str]);

impl Programs for Repeater {
    fn start(&mut self, _: ServerId, _: &str) -> Result<bool, String> {
        Ok(true)
    }

    fn tell(&mut self, _: ServerId, _: &str) -> Result<Vec<String>, String> {
        Ok(self.0.iter().map(|line| (*line).to_owned()).collect())
    }

    fn stop(&mut self, _: ServerId) {}

    fn hear(&mut self, _: Time) -> Option<(Time, ServerId, Result<String, String>)> {
        None
    }
}

fn failure_of(lines: &'static [&'static str]) -> String {
    let failure = attempt(&Plan::for_guests(1, 1, &[]), &mut Repeater(lines)).outcome.failure;
    failure.map(|failure| failure.told()).unwrap_or_default()
}

#[test]
fn a_program_that_answers_a_client_that_has_not_asked_is_told_so() {
    const ANSWER: &str = r#"{"src":"n1","dest":"c5","body":{"type":"write_ok","in_reply_to":1}}"#;
    let told = failure_of(&[ANSWER, r#"{"wait":100000000}"#]);
    assert_eq!(told, "S1: the program answers request 1 of client c5, which hasn't sent it");
}

#[test]
fn a_program_that_never_rests_is_told_so() {
    assert!(failure_of(&[r#"{"wait":0}"#]).starts_with("S1: the program never rests"));
}

/// Runs this property test and the next one for 10 minutes. Each says how far it has got:
///
/// `timeout 10m cargo test --release -p raft-guests --test properties by_hand -- --ignored --nocapture`
#[test]
#[ignore = "takes hours"]
fn by_hand_millions_of_runs_accuse_nobody() {
    in_batches("correct programs pass", |start| {
        check_whole(start..start + BATCH);
        check_damaged(start..start + BATCH / 4);
        check_unsaved(start..start + BATCH / 2);
        check_hidden_snapshots(start..start + BATCH / 10);
        adversary::check_correct(start..start + BATCH);
        examined::check_correct(start..start + BATCH);
    });
}

#[test]
#[ignore = "takes hours"]
fn by_hand_millions_of_runs_with_nonsense_end() {
    in_batches("nonsense does no harm", |start| check_nonsense(start..start + BATCH));
}

const BATCH: u64 = 100;

#[expect(clippy::print_stdout, reason = "it is stopped by hand, so it must say how far it has got")]
fn in_batches(name: &str, check: impl Fn(u64)) {
    for start in (1_000..10_000_000).step_by(BATCH as usize) {
        check(start);
        println!("{name} in seeds 1000 to {}", start + BATCH - 1);
    }
}
