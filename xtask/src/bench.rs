//! Benchmarks the core and the simulation: natively, as wasm built for speed, and as wasm built like the released page.

use std::path::PathBuf;
use std::process::Command;

use crate::Result;
use crate::needs::{self, Need};
use crate::run::{self, print};
use crate::setup::{self, WASM};
use crate::toolbox::Toolbox;

const PLATFORMS: [&str; 3] = ["native", "wasm", "shipped"];

/// The window of client requests, and how many commands to commit in one run.
const WINDOWS: [(&str, u32); 3] = [("1", 100_000), ("64", 100_000), ("64-batched", 300_000)];

/// The simulation with all checks, and with everything that watches an experiment: its name and its title in the table.
const SIMULATIONS: [(&str, &str); 2] =
    [("simulation", "simulated events/s, checked"), ("experiment", "… in an experiment")];
const EVENTS: u32 = 500_000;

/// The compiled programs, and how long they run.
struct Bench<'a> {
    tools: &'a Toolbox,
    /// The folder with the native programs.
    native: PathBuf,
    wasms: [PathBuf; 2],
    runs: usize,
    /// All amounts are divided by this.
    divisor: u32,
}

/// Builds and measures everything and prints the results. A brief run uses the builds of the tests, and only shows that
/// the benchmark works.
pub fn bench(tools: &mut Toolbox, is_brief: bool) -> Result<()> {
    needs::ensure(tools, &[Need::Target(WASM), Need::Node])?;
    let target = run::target_directory();
    let cargo = |args: &[&str]| {
        let mut cargo = tools.cargo();
        cargo.args(args).args(["--package", "raft-bench"]);
        run::pass_through(if is_brief {
            setup::with_clippy(&mut cargo).args(setup::quick_wasm_options())
        } else {
            &mut cargo
        })
    };
    let wasm = |profile: &str, folder: &str| -> Result<PathBuf> {
        // In the manifest, this type would collide with the program: with MSVC, both write `raft_bench.pdb`.
        cargo(&["rustc", "--lib", "--crate-type", "cdylib", "--target", WASM, "--profile", profile])?;
        Ok(target.join(WASM).join(folder).join("raft_bench.wasm"))
    };
    let bench = if is_brief {
        run::pass_through(&mut setup::build_tests_command(tools))?;
        let wasm = wasm("dev", "debug")?;
        Bench { tools, native: target.join("debug"), wasms: [wasm.clone(), wasm], runs: 1, divisor: 100 }
    } else {
        cargo(&["build", "--bins", "--release"])?;
        let wasms = [wasm("release", "release")?, wasm("page", "page")?];
        Bench { tools, native: target.join("release"), wasms, runs: 7, divisor: 1 }
    };
    throughput(&bench)?;
    reordering(&bench)?;
    hour(&bench)
}

impl Bench<'_> {
    fn native(&self, program: &str) -> Command {
        self.tools.command(&self.native.join(program).to_string_lossy())
    }

    /// The commands that run a benchmark on each of the `PLATFORMS`.
    fn on_all_platforms(&self, program: &str, in_wasm: &[&str]) -> [Command; 3] {
        let [wasm, shipped] = self.wasms.each_ref().map(|wasm| {
            let mut node = self.tools.command("node");
            node.arg("bench/wasm.mjs").arg(wasm).args(in_wasm);
            node
        });
        [self.native(program), wasm, shipped]
    }

    /// The messages or events of a scenario, and the median of its seconds on each platform. They take turns, so that
    /// noise affects all of them equally.
    fn measure(&self, scenario: &str, amount: u32) -> Result<(f64, [f64; 3])> {
        let (mut count, mut times) = (0.0, [const { Vec::new() }; 3]);
        for _ in 0..self.runs {
            for (mut program, times) in self.on_all_platforms("raft-bench", &[]).into_iter().zip(&mut times) {
                let [counted, seconds] = numbers(program.args([scenario, &amount.to_string()]))?;
                count = counted;
                times.push(seconds);
            }
        }
        Ok((count, times.map(median)))
    }
}

/// Measures messages, commits and events per second.
fn throughput(bench: &Bench) -> Result<()> {
    let line = |name: &str, amount: f64, seconds: [f64; 3]| {
        format!("{name:<30}{}", seconds.map(|seconds| format!("{:>8.2} M", amount / seconds / 1e6)).concat())
    };
    print(&format!(
        "\nFive servers on one thread, 16-byte commands, medians of {} runs (M: millions)\n",
        bench.runs
    ));
    print(&format!(
        "{:<30}{}{:>20}",
        "",
        PLATFORMS.map(|platform| format!("{platform:>10}")).concat(),
        "allocations/commit"
    ));
    for (window, commits) in WINDOWS {
        let commits = commits / bench.divisor;
        let (messages, seconds) = bench.measure(window, commits)?;
        let [allocations] = numbers(bench.native("allocations").args([window, &commits.to_string()]))?;
        let (name, commits) = (format!("window {}", window.replace('-', " ")), f64::from(commits));
        print(&line(&format!("{name}, messages/s"), messages, seconds));
        print(&format!(
            "{}{:>20.1}",
            line(&format!("{name}, commits/s"), commits, seconds),
            allocations / commits
        ));
    }
    for (simulation, name) in SIMULATIONS {
        let (events, seconds) = bench.measure(simulation, EVENTS / bench.divisor)?;
        print(&line(name, events, seconds));
    }
    Ok(())
}

/// Measures how much pipelining helps on links that reorder messages.
fn reordering(bench: &Bench) -> Result<()> {
    let lines = run::output_of(&mut bench.native("reordering")).ok_or("The program `reordering` failed.")?;
    print("\nA follower catches up on 990 of 1,000 entries, 8 per message, in virtual time\n");
    print(&format!(
        "{:>8}{:>12}{:>14}{:>12}{:>16}",
        "window", "reordered", "backtracking", "time", "entries sent"
    ));
    for line in lines.lines() {
        let [window, reordering, backtracking, millis, entries] = parse_numbers(line)?;
        let (percent, backtracks) = (reordering / 10.0, if backtracking == 0.0 { "off" } else { "on" });
        print(&format!("{window:>8}{percent:>10.0} %{backtracks:>14}{millis:>9} ms{entries:>16}"));
    }
    Ok(())
}

/// Measures the memory for an hour with ten requests per second, and the time to seek in it.
fn hour(bench: &Bench) -> Result<()> {
    let amounts @ [length, seeks] = &[3_600, 200].map(|amount| (amount / bench.divisor).to_string());
    print(&format!("\n{length} s of five servers with ten requests per second, and {seeks} seeks in them\n"));
    print(&format!(
        "{:<10}{:>10}{:>12}{:>10}{:>12}{:>10}{:>14}{:>14}",
        "", "memory", "keyframes", "events", "events/s", "clone", "seek, median", "seek, worst"
    ));
    for (name, mut program) in PLATFORMS.into_iter().zip(bench.on_all_platforms("hour", &["hour"])) {
        let [bytes, keyframes, events, seconds, clone, median, worst] = numbers(program.args(amounts))?;
        print(&format!(
            "{name:<10}{:>7.1} MB{keyframes:>12}{:>8.2} M{:>10.2} M{clone:>7.3} ms{median:>11.2} ms{worst:>11.2} ms",
            bytes / 1e6,
            events / 1e6,
            events / seconds / 1e6,
        ));
    }
    Ok(())
}

fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values[values.len() / 2]
}

/// The numbers in the one line that a program prints.
fn numbers<const COUNT: usize>(program: &mut Command) -> Result<[f64; COUNT]> {
    let answer = run::output_of(program).unwrap_or_default();
    parse_numbers(&answer).map_err(|problem| format!("`{}`: {problem}", program.get_program().display()))
}

fn parse_numbers<const COUNT: usize>(line: &str) -> Result<[f64; COUNT]> {
    let numbers: Option<Vec<f64>> = line.split_whitespace().map(|word| word.parse().ok()).collect();
    numbers
        .and_then(|numbers| numbers.try_into().ok())
        .ok_or_else(|| format!("expected {COUNT} numbers, found “{line}”."))
}
