//! The `catch` command: says which flaws the scenarios of a file catch.

use std::fs::File;
use std::io::Read;

use catch::{Failed, Fault, Level, Suite, Test};
use clap::Args;
use homework::{Code, Number};
use scenario::{ScenarioError, flaw_does};
use serde::Serialize;

use crate::run::read_bounded;
use crate::terminal::{Style, Terminal, sanitize};

/// The end of the help text, without the flaws.
const AFTER_HELP: &str = "\
It plays your scenarios on correct Raft and on broken servers (docs/catch.md). A scenario catches a flaw if it
passes on correct Raft, but its expectation fails on servers with the flaw. End with what servers or clients must
do: `expect`, `until`, or `never` followed by `wait`. `flaw`, `said` and `violation` aren't allowed. To see why a
flaw is missed, copy the file, add `flaw NAME` below the title, and use `raft-lab run --why COPY`.

With --json, the object has:
  file, problem?     why the file can't be read; then there is nothing else
  caught, all        how many flaws were caught, and how many there are
  flaws              [{flaw, does, caught_by?}]: caught_by is {title, line}
  scenarios          [{title, line, failures}]: failures is [{line?, column?, message}]
  code?              the completion code, with --for

The exit status is 0 if all scenarios pass on correct Raft and at least one flaw is caught, 1 if not or if the
file can't be read, and 2 for an invalid command.
";

/// The end of the help text, with the flaws.
fn after_help() -> String {
    let flaws: String = Level::all().map(|level| help_row(&level)).collect();
    format!("{AFTER_HELP}\nFlaws, the easy ones first:\n\n{flaws}")
}

fn help_row(level: &Level) -> String {
    format!("  {:<37}{}\n", level.flaw.name(), flaw_does(level.flaw))
}

/// The options of `catch`.
#[derive(Args, Debug, PartialEq, Eq)]
#[command(after_help = after_help())]
pub(crate) struct Options {
    /// One file with scenarios, each beginning with its `title`; `-` reads standard input.
    pub(crate) file: String,
    /// Print one JSON object.
    #[arg(long)]
    pub(crate) json: bool,
    /// Also print the completion code of the student with this number, for homework.
    #[arg(long = "for", value_parser = |text: &str| Number::typed(text).ok_or("use a number or a user name"))]
    pub(crate) number: Option<Number>,
}

#[derive(Serialize)]
struct SuiteJson<'a> {
    file: &'a str,
    caught: usize,
    all: usize,
    flaws: Vec<FlawJson<'a>>,
    scenarios: Vec<TestJson<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    code: Option<String>,
}

#[derive(Serialize)]
struct FlawJson<'a> {
    flaw: &'static str,
    does: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    caught_by: Option<TestNameJson<'a>>,
}

#[derive(Serialize)]
struct TestNameJson<'a> {
    title: &'a str,
    line: u32,
}

#[derive(Serialize)]
struct TestJson<'a> {
    #[serde(flatten)]
    name: TestNameJson<'a>,
    failures: Vec<SuiteFailureJson>,
}

#[derive(Serialize)]
struct SuiteFailureJson {
    #[serde(skip_serializing_if = "Option::is_none")]
    line: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    column: Option<u32>,
    message: String,
}

/// Plays the scenarios of a file, and returns whether all pass on correct Raft and catch at least one flaw.
pub(crate) fn run(options: &Options, input: &mut dyn Read, terminal: &mut Terminal<'_>) -> bool {
    let text = match read(&options.file, input) {
        Ok(text) => text,
        Err(problem) => {
            let Options { file, json, .. } = options;
            match json {
                true => terminal.print(&serde_json::json!({ "file": file, "problem": problem }).to_string()),
                false => terminal.print_error(&sanitize(&format!("{file}: {problem}"))),
            }
            return false;
        }
    };
    let suite = Suite::read(&text);
    let report = report(options, &suite);
    if options.json {
        // Serializing numbers and strings never fails.
        terminal.print(&serde_json::to_string(&report).unwrap_or_default());
    } else {
        print_text(&report, terminal);
    }
    0 < report.caught && report.scenarios.iter().all(|scenario| scenario.failures.is_empty())
}

fn read(file: &str, input: &mut dyn Read) -> Result<String, String> {
    let bytes = if file == "-" { read_bounded(input) } else { File::open(file).and_then(read_bounded) };
    scenario::text_of(&bytes.map_err(|why| format!("can't read this file: {why}"))?)
}

fn report<'a>(options: &'a Options, suite: &'a Suite) -> SuiteJson<'a> {
    let line = |Level { flaw, .. }| FlawJson {
        flaw: flaw.name(),
        does: flaw_does(flaw),
        caught_by: suite.catches(flaw).map(name),
    };
    let flaws: Vec<FlawJson<'_>> = Level::all().map(line).collect();
    let code = options.number.as_ref().and_then(|number| Code::of_caught(number, suite));
    SuiteJson {
        file: &options.file,
        caught: flaws.iter().filter(|line| line.caught_by.is_some()).count(),
        all: flaws.len(),
        flaws,
        scenarios: suite
            .tests
            .iter()
            .map(|test| TestJson { name: name(test), failures: failures(test) })
            .collect(),
        code: code.map(|code| code.to_string()),
    }
}

fn name(test: &Test) -> TestNameJson<'_> {
    TestNameJson { title: &test.title, line: test.line }
}

fn failures(test: &Test) -> Vec<SuiteFailureJson> {
    match &test.scenario {
        Ok(_) => Vec::new(),
        Err(Fault::Invalid(errors)) => {
            let failure = |error: &ScenarioError| SuiteFailureJson {
                line: Some(error.line),
                column: Some(error.column),
                message: error.message(),
            };
            errors.0.iter().map(failure).collect()
        }
        Err(Fault::FailsOnCorrect(Failed { seed, failure, .. })) => {
            let message = format!("fails on correct Raft with seed {seed}: {}", failure.message);
            vec![SuiteFailureJson {
                line: Some(failure.line).filter(|line| 0 < *line),
                column: None,
                message,
            }]
        }
    }
}

fn print_text(report: &SuiteJson<'_>, terminal: &mut Terminal<'_>) {
    for FlawJson { flaw, does, caught_by } in &report.flaws {
        let (verdict, by) = match caught_by {
            Some(TestNameJson { title, line }) => {
                (terminal.paint(Style::Success, "caught"), format!("line {line}: {}", sanitize(title)))
            }
            None => (terminal.paint(Style::Failure, "missed"), terminal.paint(Style::Dim, does)),
        };
        terminal.print(&format!("{verdict}  {flaw:<37}{}", by.trim_end_matches(": ")));
    }
    terminal.print(&format!("\n{} of {} flaws caught", report.caught, report.all));
    if let Some(code) = &report.code {
        terminal.print(code);
    }
    let file = if report.file == "-" { "standard input" } else { report.file };
    for TestJson { name, failures } in &report.scenarios {
        for SuiteFailureJson { line, column, message } in failures {
            let column = column.map_or(String::new(), |column| format!(":{column}"));
            let position = format!("{file}:{}{column}", line.unwrap_or(name.line));
            terminal.print_error(&sanitize(&format!("{position}: {message}")));
        }
    }
}
