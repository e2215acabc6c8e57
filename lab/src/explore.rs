//! The `explore` command: visits everything that can happen from a moment on.

use std::io::Read;
use std::time::Instant;

use ::explore::{Bounds, Search, Start};
use experiment::Experiment;
use raft::Config;

use crate::run;
use crate::terminal::{Style, Terminal, sanitize};

/// The help text.
pub(crate) const HELP: &str = "\
Visits every state that a cluster can reach within bounds, and checks each one. Messages can be lost, delayed,
reordered and duplicated without limit. If a property can be broken, it prints a shortest way.

  raft-lab explore [FILE] [--timeouts N] [--requests N] [--crashes N]

  FILE          a scenario: the search begins where it ends. `-` reads standard input. The default is a new
                cluster of three servers
  --timeouts N  how often a server may start an election (default: 2)
  --requests N  how many commands the leaders may get (default: 1)
  --crashes N   how often a server may crash and restart (default: 0)

Each of them multiplies the number of states, so start small. The exit status is 0 if no property can be
broken, 1 if one can, if there are more than 10 million states, or if the file has an error, and 2 for an invalid command.
";

/// The maximum number of states in a search. They need up to a gigabyte.
const MAX_STATES: usize = 10_000_000;

/// The options of `explore`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Options {
    /// The scenario at whose end the search begins.
    pub(crate) file: Option<String>,
    /// The bounds.
    pub(crate) timeouts: u8,
    pub(crate) requests: u8,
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
    let mut run = Experiment::guided(scenario).map_err(|why| format!("{file}: {why}"))?;
    run.finish(|_| {});
    if let Some(failure) = run.watch().director().failure() {
        return Err(format!("{file}:{}: {}", failure.line, failure.message));
    }
    Start::of(run.world()).map_err(|why| format!("{file}: {why}"))
}
