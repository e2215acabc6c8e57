//! The `try` command: tries Raft servers of any implementation in the simulated world.

mod evidence;
mod launch;
mod prints;
mod programs;
mod report;

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};

use clap::builder::PossibleValuesParser;
use clap::{ArgAction, Args, value_parser};
use guests::{Attempt, Examined, FAULTS};
use swarm::{Attack, Kind, Plan};

use crate::platform::{Launch, Platform};
use crate::terminal::{Style, Terminal, sanitize};

use prints::Prints;
use programs::ServerProcesses;
use report::{PassedRuns, SeedRemarks};

/// The end of the help text.
const AFTER_HELP: &str = "\
It starts a cluster of your program in a simulated world, with faults, and looks for the first decision
that Raft doesn't allow. docs/own-raft.md tells what your program needs.

The faults are crashes, pauses, partitions, messages (late, lost, doubled or reordered), disks and clocks.
The fault adversary adds a run to three seeds in ten. It aims at known bugs, such as Figure 8 or stale reads.
The fault messages adds a run to one seed in ten, in which many messages arrive twice.
The default is all of them, and for a program without an adapter only partitions.

It shortens the failed run and writes it to seed-N.jsonl. Drop that file onto the playground to see it.

Suspicious decisions and harmless mistakes are listed at the end, and don't change the exit status.
What your program prints in one run is saved in seed-N.txt.

Ctrl-C ends the search or the shortening, and prints what was found, or how many runs have passed.

The exit status is 0 if nothing went wrong, 1 if something did, 2 for an invalid command, and 130 after Ctrl-C.";

const ADVERSARY: &str = "adversary";
/// It shares no factor with the number of attacks, so each gets its turn.
const SEEDS_PER_ATTACK: u64 = 5;
/// The last digit of the seeds in which the adversary reads at a deposed leader. They have no other attack.
const STALE_READ_DIGIT: u64 = 7;
/// The last digit of the seeds whose second run has doubled messages.
const DOUBLED_DIGIT: u64 = 3;
/// How often such a run changes which messages are doubled. Other faults have a share of up to 3.
const DOUBLED_SHARE: u64 = 6;

/// How long to look for a shorter run.
const SHRINK_TIMEOUT: std::time::Duration = std::time::Duration::from_secs(45);

/// The options of `try`.
#[derive(Args, Debug, PartialEq, Eq)]
#[command(after_help = AFTER_HELP)]
pub(crate) struct Options {
    /// Your program and its arguments, after `--`, as in `raft-lab try -- python3 raft_lab.py my_raft.py`.
    #[arg(last = true, required = true)]
    pub(crate) program: Vec<String>,
    /// The number of servers, from 1 to 9. The default is 3, and 5 in a seed's second run.
    #[arg(long, value_name = "N", value_parser = value_parser!(u8).range(1..=9))]
    pub(crate) servers: Option<u8>,
    /// The number of runs. It stops at the first one that goes wrong.
    #[arg(long, value_name = "N", default_value_t = 200)]
    #[arg(value_parser = value_parser!(u64).range(1..=1_000_000_000))]
    pub(crate) seeds: u64,
    /// The first seed.
    #[arg(long, value_name = "SEED", default_value_t = 1)]
    #[arg(value_parser = value_parser!(u64).range(0..=1_000_000_000))]
    pub(crate) from: u64,
    /// The simulated seconds with faults in each run.
    #[arg(long, value_name = "S", default_value_t = 10, value_parser = value_parser!(u64).range(1..=3_600))]
    pub(crate) seconds: u64,
    /// Which faults there can be, joined with commas, or `none`.
    #[arg(long, value_name = "NAMES", action = ArgAction::Set, value_delimiter = ',', hide_possible_values = true)]
    #[arg(value_parser = PossibleValuesParser::new(FAULTS.iter().map(|(name, _)| *name).chain([ADVERSARY, "none"])))]
    pub(crate) faults: Option<Vec<String>>,
    /// What your program calls its variables, if the adapter can't tell: currentTerm=term,votedFor=vote.
    #[arg(long, value_name = "NAMES", value_parser = parse_fields)]
    pub(crate) fields: Option<String>,
    /// Report a failed run at once, without shortening it.
    #[arg(long)]
    pub(crate) no_shorten: bool,
}

type Servers<'a> = Examined<ServerProcesses<'a>>;

/// A run that went wrong.
struct Failure {
    seed: u64,
    attempt: Attempt,
    second: Option<SecondRun>,
    /// Whether a program has hung or flooded the network. Each shorter run would take as long again.
    is_slow: bool,
    prints: Prints,
}

/// The run that some seeds get after their random one.
#[derive(Clone, Copy)]
enum SecondRun {
    Attack(Attack),
    Doubled,
}

impl SecondRun {
    fn attempt(
        self,
        seed: u64,
        options: &Options,
        is_simulated: bool,
        programs: &mut Servers<'_>,
    ) -> Attempt {
        // Most attacks need five servers. And with three, one reply makes a majority, so counting it twice does no harm.
        let servers = options.servers.unwrap_or(5);
        match self {
            SecondRun::Attack(attack) => guests::attack_with(attack, seed, servers, programs),
            SecondRun::Doubled => {
                let mut plan = options.plan(seed, is_simulated);
                plan.setup.servers = servers;
                plan.shares.push((Kind::Duplication, DOUBLED_SHARE));
                guests::attempt(&plan, programs)
            }
        }
    }

    fn description(self) -> String {
        match self {
            SecondRun::Attack(attack) => format!("an adversary that {}", attack.description()),
            SecondRun::Doubled => "messages that arrive twice".to_owned(),
        }
    }
}

/// Checks that the value of `--fields` is a list of pairs. The adapter interprets them.
fn parse_fields(fields: &str) -> Result<String, &'static str> {
    let is_pair = |pair: &str| pair.split_once('=').is_some_and(|(field, _)| !field.is_empty());
    if fields.split(',').all(is_pair) {
        Ok(fields.to_owned())
    } else {
        Err("use pairs such as currentTerm=term,votedFor=vote")
    }
}

impl Options {
    fn all_seeds(&self) -> Range<u64> {
        self.from..self.from + self.seeds
    }

    fn has_fault(&self, name: &str, is_simulated: bool) -> bool {
        // A program for Maelstrom expects no other faults, and has no disk to survive a crash.
        let is_default = is_simulated || name == "partitions";
        self.faults.as_ref().map_or(is_default, |chosen| chosen.iter().any(|fault| fault == name))
    }

    fn plan(&self, seed: u64, is_simulated: bool) -> Plan {
        guests::plan(seed, self.servers.unwrap_or(3), self.seconds, |name| self.has_fault(name, is_simulated))
    }

    fn second_run(&self, seed: u64, is_simulated: bool) -> Option<SecondRun> {
        if seed % 10 == DOUBLED_DIGIT {
            return self.has_fault("messages", is_simulated).then_some(SecondRun::Doubled);
        }
        let stale_read = (seed % 10 == STALE_READ_DIGIT).then_some(Attack::StaleRead);
        let attack = seed.is_multiple_of(SEEDS_PER_ATTACK).then(|| Attack::of(seed)).or(stale_read);
        attack.filter(|_| self.has_fault(ADVERSARY, is_simulated)).map(SecondRun::Attack)
    }
}

/// Tries seeds until one fails. Returns whether none did.
pub(crate) fn run(options: &Options, platform: &dyn Platform, terminal: &mut Terminal<'_>) -> bool {
    let start_time = platform.now();
    platform.catch_interrupt();
    let (launch, is_simulated) = match launch::find(options, platform) {
        Ok(found) => found,
        Err(_) if platform.is_interrupted() => return false,
        Err(problem) => {
            report::print_headline(options.from, &problem, terminal);
            print_missing_adapter(options, terminal);
            return false;
        }
    };
    if !is_simulated && options.faults.is_none() {
        platform.announce(NO_ADAPTER);
    }
    let (has_events, remarks) = (AtomicBool::new(false), SeedRemarks::default());
    let first_failure = Mutex::new(None::<Failure>);
    let timer_tests = Mutex::new(BTreeSet::new());
    platform.test_seeds(options.all_seeds(), &|seed| {
        let programs = &mut Examined::new(ServerProcesses::new(&launch, platform));
        let add_passed = |attempt: &Attempt, second, programs: &mut Servers<'_>| {
            PassedRuns::add(second, platform);
            remarks.add(seed, attempt, platform);
            remarks.add_doubts(seed, programs.doubts(), &attempt.log, platform);
            remarks.add_prints(seed, &programs.programs.prints, platform);
            // Each test runs only once, because all runs have the same program.
            let is_new = &mut |test| timer_tests.lock().expect("a panic aborts").insert(test);
            remarks.add_doubts(seed, programs.test_timer(is_new).iter(), "", platform);
        };
        let mut attempt = guests::attempt(&options.plan(seed, is_simulated), programs);
        let has_passed = attempt.outcome.failure.is_none() && !platform.is_interrupted();
        let second = options.second_run(seed, is_simulated).filter(|_| has_passed);
        if let Some(second) = second {
            add_passed(&attempt, None, programs);
            attempt = second.attempt(seed, options, is_simulated, programs);
        }
        // Ctrl-C also ends the servers, which isn't their fault.
        if platform.is_interrupted() {
            return false;
        }
        attempt
            .notes
            .iter()
            .flat_map(|note| note.lines())
            .for_each(|line| platform.announce(&sanitize(line)));
        has_events.fetch_or(attempt.has_events, Ordering::Relaxed);
        if attempt.outcome.failure.is_none() {
            add_passed(&attempt, second, programs);
            return true;
        }
        remarks.add_doubts(seed, programs.doubts(), &attempt.log, platform);
        let mut first_failure = first_failure.lock().expect("a panic aborts");
        if first_failure.as_ref().is_none_or(|known| seed < known.seed) {
            let is_slow = programs.programs.has_hung || programs.is_flooded();
            let prints = std::mem::take(&mut programs.programs.prints);
            *first_failure = Some(Failure { seed, attempt, second, is_slow, prints });
        }
        false
    });
    let first_failure = first_failure.into_inner().expect("a panic aborts");
    let is_success = first_failure.is_none();
    let mut saved = Vec::new();
    if let Some(failure) = first_failure {
        let seed = failure.seed;
        let second = failure.second;
        let servers = failure.attempt.outcome.setup.servers;
        let (shrunk, prints) = shrink_and_report(failure, options, &launch, platform, terminal);
        if let Some(faults) = second.map(SecondRun::description) {
            terminal.print(&format!("  This run has {servers} servers, and {faults}."));
        }
        remarks.add(seed, &shrunk, platform);
        saved.push((seed, report::log_to_save(&shrunk)));
        report::print_prints(seed, &prints, platform, terminal);
    } else if platform.is_interrupted() {
        terminal.print(&format!("interrupted: nothing has gone wrong in {}", PassedRuns::count(platform)));
    } else {
        let seconds = (platform.now() - start_time).as_secs_f64();
        let runs = format!("{} ({seconds:.1} s)", PassedRuns::count(platform));
        terminal.print(&if SeedRemarks::has_suspicion(platform) {
            format!("something is suspicious, but no mistake is proven in {runs}")
        } else {
            format!("{} in {runs}", terminal.paint(Style::Success, "nothing went wrong"))
        });
    }
    SeedRemarks::print(saved, platform, terminal);
    if is_success {
        SeedRemarks::print_first_prints(platform, terminal);
    }
    if !has_events.into_inner() && !platform.is_interrupted() {
        terminal.print(NO_LOG);
    }
    is_success
}

/// Shortens a failed run, saves it, and prints what went wrong. Returns the shortened run, and what the programs print in it.
fn shrink_and_report(
    Failure { seed, attempt, is_slow, prints, .. }: Failure,
    options: &Options,
    launch: &Launch,
    platform: &dyn Platform,
    terminal: &mut Terminal<'_>,
) -> (Attempt, Prints) {
    let before = attempt.outcome.faults;
    if before == 0 && attempt.wrong.is_none() {
        // The program has failed before anything happened, so there is nothing to shorten or to see.
        report::print_failure(seed, &attempt, terminal);
        if !attempt.has_events {
            print_missing_adapter(options, terminal);
        }
        return (attempt, Prints::default());
    }
    if before == 0 || is_slow || options.no_shorten {
        report::print_failure(seed, &attempt, terminal);
        terminal.print(&format!("  The run up to there: {}", report::save(seed, &attempt, platform)));
        return (attempt, prints);
    }
    let seconds = SHRINK_TIMEOUT.as_secs();
    let what = report::what_went_wrong(&attempt);
    // A second sentence only introduces the program's last lines.
    let headline = sanitize(what.lines().next().and_then(|line| line.split(". ").next()).unwrap_or_default());
    platform.announce(&format!(
        "Seed {seed} goes wrong: {headline}. Shortening the run for up to {seconds} s, or until Ctrl-C …"
    ));
    let deadline = platform.now() + SHRINK_TIMEOUT;
    let programs = &mut Examined::new(ServerProcesses::new(launch, platform));
    let shrunk =
        guests::shorten(attempt, &|| deadline < platform.now() || platform.is_interrupted(), programs);
    report::print_failure(seed, &shrunk, terminal);
    let after = shrunk.outcome.faults;
    let saved = report::save(seed, &shrunk, platform);
    terminal.print(&format!("  Shortened from {before} faults and requests to {after}: {saved}"));
    let repeats = !platform.is_interrupted() && guests::repeats(&shrunk, programs);
    if platform.is_interrupted() {
        return (shrunk, Prints::default());
    }
    if !repeats {
        terminal.print(
            "  It doesn't go wrong each time. Does your program have threads, or read a clock of its own?",
        );
    }
    (shrunk, std::mem::take(&mut programs.programs.prints))
}

fn print_missing_adapter(options: &Options, terminal: &mut Terminal<'_>) {
    if let Some(advice) = launch::missing_adapter(&options.program) {
        terminal.print(&format!("  {}", sanitize(&advice)));
    }
}

const NO_ADAPTER: &str = "Your program has no adapter, so it runs in real time, and the only faults are partitions, as in Maelstrom.\n\
                          --faults chooses others.";

/// The note for a program that logs no events.
const NO_LOG: &str = "Your program logs no events, so only its messages and answers were judged. With a log, wrong decisions are\n\
                      found before they do harm, and the playground shows each server's entries: see docs/own-raft.md.";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_program_without_an_adapter_gets_only_partitions_unless_others_are_chosen() {
        let with = |faults: Option<Vec<&'static str>>, is_simulated| {
            let options = Options {
                program: Vec::new(),
                servers: None,
                seeds: 1,
                from: 1,
                seconds: 1,
                faults: faults.map(|names| names.into_iter().map(str::to_owned).collect()),
                fields: None,
                no_shorten: false,
            };
            (0..20).map(|seed| format!("{:?}", options.plan(seed, is_simulated))).collect::<Vec<_>>()
        };
        assert_eq!(with(None, false), with(Some(vec!["partitions"]), true));
        assert_eq!(with(None, true), with(Some(FAULTS.map(|(name, _)| name).to_vec()), false));
        assert_ne!(with(None, true), with(None, false));
    }
}
