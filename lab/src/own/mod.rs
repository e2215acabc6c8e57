//! The `try` command: tries Raft servers of any implementation in the simulated world.

mod launch;
mod programs;
mod report;

use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};

use guests::Attempt;
use swarm::Plan;

use crate::machine::{Launch, Machine};
use crate::screen::{Terminal, Tone, harmless};

use programs::ServerProcesses;
use report::SeedRemarks;

/// The help text.
pub(crate) const HELP: &str = "\
Tries your own Raft: starts a cluster of your program in a simulated world, with faults, and looks for the
first decision that Raft doesn't allow. docs/own-raft.md tells what your program needs.

  raft-lab try [OPTIONS] -- PROGRAM [ARGUMENT…]

  --servers N     number of servers, from 1 to 9 (default: 3)
  --seeds N       number of runs (default: 200). It stops at the first one that goes wrong
  --from SEED     first seed (default: 1)
  --seconds S     simulated seconds with faults in each run (default: 10)
  --faults NAMES  which faults there can be, joined with commas:
                  crashes, pauses, partitions, messages (late, lost, doubled or reordered), disks, clocks
                  or none (default: all, and for a program without an adapter only partitions)
  --fields NAMES  what your program calls its variables, if the adapter can't tell, such as
                  currentTerm=term,votedFor=vote

It shortens the failed run and writes it to seed-N.jsonl. Drop that file onto the playground to see it.

Ctrl-C ends the search or the shortening, and prints what was found.

The exit status is 0 if nothing went wrong, 1 if something did, 2 for an invalid command, and 130 after Ctrl-C.
";

/// The part of a shell script that unpacks the package `raftlab` for Go, and these other files.
macro_rules! go_files {
    (only $($file:literal),*) => {
        concat!($("unpack ", $file, " <<'END'\n", include_str!(concat!("../../adapters/go/", $file)), "END\n"),*)
    };
    ($($file:literal),*) => {
        go_files!(
            only "raftlab/entries.go", "raftlab/events.go", "raftlab/names.go", "raftlab/output.go", "raftlab/recorder.go",
            "raftlab/roles.go", "raftlab/rpcs.go", "raftlab/state.go", "raftlab/values.go", $($file),*
        )
    };
}

/// The adapters, by language.
pub(crate) const ADAPTERS: [(&str, &str); 6] = [
    (
        "go",
        concat!(
            include_str!("../../adapters/go/mit/begin.sh"),
            go_files!("mit/applied.go", "mit/main.go", "mit/network.go", "mit/store.go"),
            include_str!("../../adapters/go/mit/build.sh"),
        ),
    ),
    ("go-plain", concat!(include_str!("../../adapters/go/plain.sh"), go_files!("raftlab/lab.go"))),
    ("python", include_str!("../../adapters/raft_lab.py")),
    ("javascript", include_str!("../../adapters/raft_lab.mjs")),
    ("java", include_str!("../../adapters/RaftLab.java")),
    ("rust", include_str!("../../adapters/raft_lab.rs")),
];

/// How long to look for a shorter run.
const SHORTENS_FOR: std::time::Duration = std::time::Duration::from_secs(45);

/// The options of `try`.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Options {
    /// The program and its arguments.
    pub(crate) program: Vec<String>,
    /// The number of servers.
    pub(crate) servers: u8,
    /// The number of seeds.
    pub(crate) seeds: u64,
    /// The first seed.
    pub(crate) from: u64,
    /// The simulated seconds with faults in each run.
    pub(crate) seconds: u64,
    /// The faults, if they were chosen.
    pub(crate) faults: Option<Vec<&'static str>>,
    /// What the program calls its variables.
    pub(crate) fields: Option<String>,
}

impl Options {
    fn plan(&self, seed: u64, is_simulated: bool) -> Plan {
        // A program for Maelstrom expects no other faults, and has no disk to survive a crash.
        let is_default = |name: &str| is_simulated || name == "partitions";
        let is_chosen =
            |name: &str| self.faults.as_ref().map_or(is_default(name), |chosen| chosen.contains(&name));
        guests::plan(seed, self.servers, self.seconds, is_chosen)
    }
}

/// Tries seeds until one fails. Returns whether none did.
pub(crate) fn run(options: &Options, machine: &dyn Machine, screen: &mut Terminal<'_>) -> bool {
    let begun = machine.now();
    machine.catch_interrupt();
    let (launch, is_simulated) = match launch::find(options, machine) {
        Ok(found) => found,
        Err(_) if machine.is_interrupted() => return false,
        Err(trouble) => {
            report::headline(options.from, &trouble, screen);
            return false;
        }
    };
    if !is_simulated && options.faults.is_none() {
        machine.announce(NO_ADAPTER);
    }
    let (has_events, remarks) = (AtomicBool::new(false), SeedRemarks::default());
    let first = Mutex::new(None::<(u64, Attempt)>);
    machine.test(options.from..options.from + options.seeds, &|seed| {
        let attempt =
            guests::attempt(&options.plan(seed, is_simulated), &mut ServerProcesses::new(&launch, machine));
        // Ctrl-C also ends the servers, which isn't their fault.
        if machine.is_interrupted() {
            return false;
        }
        attempt.notes.iter().flat_map(|note| note.lines()).for_each(|line| machine.announce(&harmless(line)));
        has_events.fetch_or(attempt.has_events, Ordering::Relaxed);
        if attempt.outcome.failure.is_none() {
            remarks.add(seed, &attempt, machine);
            return true;
        }
        let mut first = first.lock().expect("a panic aborts");
        if first.as_ref().is_none_or(|(known, _)| seed < *known) {
            *first = Some((seed, attempt));
        }
        false
    });
    let first = first.into_inner().expect("a panic aborts");
    let is_fine = first.is_none();
    if let Some((seed, attempt)) = first {
        let short = explain(seed, attempt, &launch, machine, screen);
        remarks.add(seed, &short, machine);
    } else if machine.is_interrupted() {
        screen.say("interrupted: nothing has gone wrong so far");
    } else {
        let verdict = screen.paint(Tone::Good, "nothing went wrong");
        let seconds = (machine.now() - begun).as_secs_f64();
        screen.say(&format!("{verdict} in {} runs ({seconds:.1} s)", options.seeds));
    }
    SeedRemarks::tell(machine, screen);
    if !has_events.into_inner() && !machine.is_interrupted() {
        screen.say(NO_LOG);
    }
    is_fine
}

/// Shortens a failed run, saves it, and says what went wrong. Returns the shortened run.
fn explain(
    seed: u64,
    attempt: Attempt,
    launch: &Launch,
    machine: &dyn Machine,
    screen: &mut Terminal<'_>,
) -> Attempt {
    let before = attempt.outcome.faults;
    if before == 0 {
        // The program has failed before anything happened, so there is nothing to shorten or to see.
        report::failure(seed, &attempt, screen);
        return attempt;
    }
    let seconds = SHORTENS_FOR.as_secs();
    machine.announce(&format!(
        "Seed {seed} goes wrong. Shortening the run for up to {seconds} s, or until Ctrl-C …"
    ));
    let (end, programs) = (machine.now() + SHORTENS_FOR, &mut ServerProcesses::new(launch, machine));
    let short = guests::shorten(attempt, &|| end < machine.now() || machine.is_interrupted(), programs);
    report::failure(seed, &short, screen);
    let (after, saved) = (short.outcome.faults, report::save(seed, &short.log, machine));
    screen.say(&format!("  Shortened from {before} faults and requests to {after}: {saved}"));
    if !machine.is_interrupted() && !guests::repeats(&short, programs) && !machine.is_interrupted() {
        screen.say(
            "  It doesn't go wrong each time. Does your program have threads, or read a clock of its own?",
        );
    }
    short
}

const NO_ADAPTER: &str = "Your program has no adapter, so it runs in real time, and the only faults are partitions, as in Maelstrom.\n\
                          --faults chooses others.";

/// What a log would add.
const NO_LOG: &str = "Your program logs no events, so only its messages and answers were judged. With a log, wrong decisions are\n\
                      found before they do harm, and the playground shows each server's entries: see docs/own-raft.md.";

/// Prints an adapter.
pub(crate) fn adapter(language: &str, screen: &mut Terminal<'_>) {
    let text = ADAPTERS.iter().find(|(name, _)| *name == language).map_or("", |(_, text)| text);
    screen.say(text.trim_end());
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_program_without_an_adapter_gets_only_partitions_unless_others_are_chosen() {
        let with = |faults: Option<Vec<&'static str>>, is_simulated| {
            let options = Options {
                program: Vec::new(),
                servers: 3,
                seeds: 1,
                from: 1,
                seconds: 1,
                faults,
                fields: None,
            };
            (0..20).map(|seed| format!("{:?}", options.plan(seed, is_simulated))).collect::<Vec<_>>()
        };
        assert_eq!(with(None, false), with(Some(vec!["partitions"]), true));
        assert_eq!(with(None, true), with(Some(guests::FAULTS.map(|(name, _)| name).to_vec()), false));
        assert_ne!(with(None, true), with(None, false));
    }
}
