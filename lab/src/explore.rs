//! The `explore` command: visits everything that can happen from a moment on.

use std::io::Read;
use std::time::Instant;

use ::explore::{Bounds, Search, Start};
use clap::{Args, value_parser};
use experiment::Experiment;
use raft::Config;

use crate::run;
use crate::terminal::{Style, Terminal, sanitize};

/// The end of the help text.
const AFTER_HELP: &str = "\
The search visits every state that a cluster can reach, and checks each one. Messages can be lost, delayed,
reordered and duplicated without limit. If a property can be broken, it prints a shortest way. Each bound
multiplies the number of states, so start small.

The exit status is 0 if no property can be broken, 1 if one can, if there are more than 10 million states, or if
the file has an error, and 2 for an invalid command.";

/// The maximum number of states in a search. They need up to a gigabyte.
const MAX_STATES: usize = 10_000_000;

/// The options of `explore`.
#[derive(Args, Clone, Debug, PartialEq, Eq)]
#[command(after_help = AFTER_HELP)]
pub(crate) struct Options {
    /// A scenario at whose end the search begins; `-` reads standard input (default: three new servers).
    pub(crate) file: Option<String>,
    /// How often a server may start an election.
    #[arg(long, value_name = "N", default_value_t = 2, value_parser = value_parser!(u8).range(0..=9))]
    pub(crate) timeouts: u8,
    /// How many commands the leaders may get.
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = value_parser!(u8).range(0..=9))]
    pub(crate) requests: u8,
    /// How often a server may crash and restart.
    #[arg(long, value_name = "N", default_value_t = 0, value_parser = value_parser!(u8).range(0..=9))]
    pub(crate) crashes: u8,
}

/// Runs the search, and returns whether every property holds.
pub(crate) fn run(options: &Options, input: &mut dyn Read, terminal: &mut Terminal<'_>) -> bool {
    let start = match &options.file {
        None => Ok(Start::fresh(3, Config::default())),
        Some(file) => final_state(file, input),
    };
    let start = match start {
        Ok(start) => start,
        Err(why) => {
            terminal.print_error(&sanitize(&why));
            return false;
        }
    };
    let Options { timeouts, requests, crashes, .. } = *options;
    let bounds = Bounds::from(&start, timeouts, requests, crashes);
    let (start_time, mut search) = (Instant::now(), Search::new(start, bounds));
    while !search.is_over() && search.states() < MAX_STATES {
        search.run(1_000);
    }
    let (states, seconds) = (search.states(), start_time.elapsed().as_secs_f64());
    terminal.print(&format!(
        "# {states} states in {seconds:.1} s, up to {} steps away: {timeouts} timeouts, {requests} requests, {crashes} crashes",
        search.depth()
    ));
    if !search.is_over() {
        terminal.print_error(
            "There are more states than fit into memory. Every property holds so far. Choose smaller numbers",
        );
        return false;
    }
    let Some(broken) = search.broken() else {
        terminal.print(&terminal.paint(Style::Success, "No property can be broken within these bounds"));
        return true;
    };
    let headline = format!("{} can be broken in {} steps:", broken.law, broken.story.len());
    terminal.print(&terminal.paint(Style::Failure, headline));
    for (line, number) in broken.story.iter().zip(1..) {
        terminal.print(&format!("{number:>3}. {line}"));
    }
    false
}

/// Runs a scenario, and returns its final state as the start of a search.
fn final_state(file: &str, input: &mut dyn Read) -> Result<Start, String> {
    let scenario = run::load_scenario(file, input)?;
    let mut run = Experiment::unchecked(scenario).map_err(|why| format!("{file}: {why}"))?;
    run.finish(|_| {});
    if let Some(failure) = run.watch().director().failure() {
        return Err(format!("{file}:{}: {}", failure.line, failure.message));
    }
    Start::of(run.world()).map_err(|why| format!("{file}: {why}"))
}
