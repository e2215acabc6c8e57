//! The `experiment` command: many runs, and what they measure.

use std::io::Read;

use clap::{Args, value_parser};
use experiment::Experiment;
use raft::Time;
use scenario::{Instruction, Line, Scenario, Statement};
use sim::{ServerAction, Setting, Setup, World};
use trials::{Question, Survey, changes_in, cluster_of};

use crate::terminal::{Terminal, sanitize};
use crate::values::one_of;
use crate::{parallel, run};

/// The end of the help text, with the experiments.
fn after_help() -> String {
    let questions: String =
        Question::ALL.map(|question| format!("  {:<13}{}\n", question.name(), question.title())).concat();
    format!(
        "\
Experiments:
{questions}
An experiment runs a short scenario with many seeds, and prints what it measures, like the panel
Experiments of the page. The same cluster always gives the same values.

FILE runs to its end, and each run starts from the cluster there: its servers, options, links, disks
and clocks, but with empty logs.

The exit status is 0, 1 if the file has an error, and 2 for an invalid command."
    )
}

/// The options of `experiment`.
#[derive(Args, Clone, Debug, PartialEq, Eq)]
#[command(after_help = after_help())]
pub(crate) struct Options {
    /// What to measure.
    #[arg(value_name = "NAME", hide_possible_values = true)]
    #[arg(value_parser = one_of(Question::ALL.map(Question::name), Question::named))]
    pub(crate) question: Question,
    /// A scenario, or `-` for standard input (default: five servers with the paper's timing).
    pub(crate) file: Option<String>,
    /// The number of runs for each point.
    #[arg(long, value_name = "N", default_value_t = Survey::TRIALS)]
    #[arg(value_parser = value_parser!(u64).range(1..=100_000))]
    pub(crate) trials: u64,
    /// Print the value of every run: times in microseconds, and shares in thousandths.
    #[arg(long)]
    pub(crate) csv: bool,
}

/// The maximum number of unused lines that the output lists.
const MAX_UNUSED: usize = 10;

/// Runs the experiment, and returns whether that succeeded.
pub(crate) fn run(options: &Options, input: &mut dyn Read, terminal: &mut Terminal<'_>) -> bool {
    let base = match options.file.as_ref().map(|file| final_state(file, input)).transpose() {
        Ok(base) => base,
        Err(why) => {
            terminal.print_error(&sanitize(&why));
            return false;
        }
    };
    let mut survey = match &base {
        Some((world, _)) => Survey::starting_from(options.question, cluster_of(world), options.trials),
        None => Survey::new(options.question, &Setup::default(), options.trials),
    };
    let value = |number| survey.trial(number).map_or(0, |trial| trial.run());
    for value in parallel::map(0, survey.count(), value) {
        survey.note(value);
    }
    if options.csv {
        terminal.print(survey.csv().trim_end());
        return true;
    }
    terminal.print(&format!("# {}", options.question.title()));
    terminal.print(&format!("# {}", options.question.method()));
    if let Some((world, unused)) = base {
        if 0 < world.events() {
            let at = world.now().as_micros() / 1_000;
            terminal.print(&format!("# Each run starts from the cluster at {at} ms, with empty logs."));
            changes_in(&world).iter().for_each(|line| terminal.print(&format!("# {line}")));
        }
        unused.iter().take(MAX_UNUSED).for_each(|line| terminal.print(&format!("# Not used: {line}")));
        if let Some(more) = unused.len().checked_sub(MAX_UNUSED + 1) {
            terminal.print(&format!("# Not used: {} more", more + 1));
        }
    }
    let rows = survey.table();
    let width = |column: usize| {
        rows.iter().filter_map(|row: &Vec<String>| row.get(column)).map(|cell| cell.chars().count()).max()
    };
    for row in &rows {
        let cells = row.iter().enumerate().map(|(column, cell)| {
            let width = width(column).unwrap_or(0);
            if column == 0 { format!("{cell:<width$}") } else { format!("{cell:>width$}") }
        });
        terminal.print(&cells.collect::<Vec<_>>().join("  "));
    }
    true
}

/// The world at the end of a scenario, and the lines that make no difference to an experiment.
fn final_state(file: &str, input: &mut dyn Read) -> Result<(World, Vec<String>), String> {
    let scenario = run::load_scenario(file, input)?;
    let unused = unused(&scenario);
    // With all checks, because a line can expect a violation.
    let mut run = Experiment::new(scenario).map_err(|why| format!("{file}: {why}"))?;
    if !run.director().has_ended() {
        run.run(Time::from_micros(u64::MAX), u64::MAX, |now| now.director().has_ended());
    }
    match run.director().failure() {
        Some(failure) => Err(format!("{file}:{}: {}", failure.line, failure.message)),
        None => Ok((run.world().clone(), unused)),
    }
}

/// Lists the lines that only change logs, messages and clients: *line 15, request leader set x 1*.
fn unused(scenario: &Scenario) -> Vec<String> {
    let is_unused = |statement: &Statement| match statement {
        Statement::Do(instruction) | Statement::Try(instruction) => match instruction {
            Instruction::Servers(ServerAction::SetState(state), _) => !state.log.is_empty(),
            Instruction::Servers(ServerAction::Compact | ServerAction::WipeDisk, _)
            | Instruction::Message(..)
            | Instruction::Request { .. }
            | Instruction::GiveUp(_)
            | Instruction::Set(Setting::LoadInterval(_)) => true,
            _ => false,
        },
        _ => false,
    };
    let describe = |line: &Line| {
        let text = line.statement.to_string();
        format!("line {}, {}", line.number, text.split_whitespace().collect::<Vec<_>>().join(" "))
    };
    let setup = &scenario.setup;
    let load = setup.load_interval.map(|_| "load-interval, because only the experiment sends requests");
    let trace =
        setup.trace.as_ref().map(|_| "the events of the trace, which don't tell how long messages take");
    let lines = scenario.lines.iter().filter(|line| is_unused(&line.statement)).map(describe);
    load.into_iter().chain(trace).map(str::to_owned).chain(lines).collect()
}
