//! The `run` command: runs scenarios to their end.

mod answers;
mod json;
mod text;

use std::fs::File;
use std::io::{self, BufRead, ErrorKind, Read};

use clap::Args;
use experiment::{Experiment, Item, News, Outcome};
use lessons::{Chapter, Lesson, chapters};
use scenario::{Failure, Question, Scenario, ScenarioError, Sentence};

use crate::terminal::Terminal;
use answers::AnswerInput;

/// The end of the help text, without the lessons.
const AFTER_HELP: &str = "\
With --json, each object has:
  file, title, passed,
  failures    [{line?, column?, message, why?}]: errors in the text or in the run; why
              explains a failed expectation: [{headline, detail, section?, rule?}]
  warnings?   [{line, message}]: lines that ran, but describe an impossible state, and
              mistakes in # focus comments
  violations  [{property, detail, at_us, servers, term, index?, events, expected}]
  unchecked?  [{properties, message}]: what was not checked, and the properties that it
              could have broken unnoticed
  goals       [{line, goal, reached}]
  questions?  [{line, question, kind, choices?, answer, decided_line, decided_by, given?,
              correct?, reply?}]: answer is null if the run didn't decide it; kind is
              yes-no, number, server, servers or choice; given is from --answer
  digest (16 hexadecimal digits), events, time_us (virtual microseconds),
  happenings  [{at_us, event, headline, detail, section?, rule?, server?}] with --why
A file that can't be read or parsed has only the first four.

The exit status is 0 if every scenario passed, 1 if an expectation failed, a property was broken
unexpectedly, or a file can't be read or parsed or has no statements, and 2 for an invalid command.
";

/// The end of the help text, with the lessons.
fn after_help() -> String {
    let mut help = format!("{AFTER_HELP}\nLessons:\n");
    for Chapter { lessons, .. } in chapters() {
        help += &format!("\n  {}\n", lessons[0].topic);
        for lesson in lessons {
            help += &format!("    {:<32} {}\n", lesson.name, lesson.title());
        }
    }
    help
}

/// The options of `run`.
#[derive(Args, Debug, Default, PartialEq, Eq)]
#[command(after_help = after_help())]
pub(crate) struct Options {
    /// A scenario file (docs/scenario-language.md), or a lesson such as `log-figure-8`; `-` reads standard input.
    #[arg(value_name = "FILE", required = true)]
    pub(crate) files: Vec<String>,
    /// Also print each event and its reason, without routine events such as heartbeats.
    #[arg(long)]
    pub(crate) why: bool,
    /// Like --why, with routine events.
    #[arg(long)]
    pub(crate) all: bool,
    /// Print one JSON object per file, each on its own line.
    #[arg(long)]
    pub(crate) json: bool,
    /// Answer the next question: `yes`, `3`, `S1,S3` or `B`. Without it, a terminal asks you.
    #[arg(long = "answer", value_name = "ANSWER")]
    pub(crate) answers: Vec<String>,
}

impl Options {
    /// Whether to print events: `--all` implies `--why`.
    pub(crate) fn prints_events(&self) -> bool {
        self.why || self.all
    }
}

/// Runs each file, and returns whether all passed. Questions are asked if the input is a terminal.
pub(crate) fn run(
    options: &Options,
    input: &mut dyn BufRead,
    is_terminal: bool,
    terminal: &mut Terminal<'_>,
) -> bool {
    let mut answers = AnswerInput::new(options, input, is_terminal);
    let mut passed = 0;
    for file in &options.files {
        let is_success = if options.json {
            json::run(options, file, &mut answers, terminal)
        } else {
            text::run(options, file, &mut answers, terminal)
        };
        passed += usize::from(is_success);
    }
    let failed = options.files.len() - passed;
    if !options.json && options.files.len() > 1 {
        terminal.print(&format!("\n{passed} passed, {failed} failed"));
    }
    failed == 0
}

/// A problem with a file, its text or its run.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct FileProblem {
    /// The line, from 1. None if it is about the whole file.
    line: Option<u32>,
    /// The character in the line, from 1.
    column: Option<u32>,
    pub(crate) message: String,
}

impl From<&ScenarioError> for FileProblem {
    fn from(error: &ScenarioError) -> FileProblem {
        FileProblem { line: Some(error.line), column: Some(error.column), message: error.message() }
    }
}

impl From<&Failure> for FileProblem {
    fn from(failure: &Failure) -> FileProblem {
        let line = (failure.line > 0).then_some(failure.line);
        FileProblem { line, column: None, message: failure.message.clone() }
    }
}

/// Reads and parses a scenario: a file, `-` for standard input, or the name of a lesson.
pub(crate) fn load_scenario(file: &str, input: &mut dyn Read) -> Result<Scenario, String> {
    let text = read(file, input).map_err(|problem| format!("{file}: {}", problem.message))?;
    Scenario::parse(&text).map_err(|errors| format!("{file}: {errors}"))
}

/// The text of a file. If there is no such file, the text of the lesson with this name.
pub(crate) fn read(file: &str, input: &mut dyn Read) -> Result<String, FileProblem> {
    let without_position = |message| FileProblem { line: None, column: None, message };
    let bytes = if file == "-" { read_bounded(input) } else { File::open(file).and_then(read_bounded) };
    let bytes = match bytes {
        Err(why) if why.kind() == ErrorKind::NotFound => {
            let name = file.strip_suffix(".raft").unwrap_or(file);
            if let Some(lesson) = Lesson::named(name) {
                return Ok(lesson.text().to_owned());
            }
            let nearest =
                lessons::nearest(name).map_or(String::new(), |name| format!("; did you mean “{name}”?"));
            return Err(without_position(format!("can't read this file: {why}{nearest}")));
        }
        bytes => bytes.map_err(|why| without_position(format!("can't read this file: {why}")))?,
    };
    scenario::text_of(&bytes).map_err(without_position)
}

/// Reads to EOF, or just far enough to know that the text exceeds the size limit of a scenario.
pub(crate) fn read_bounded(source: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    source.take(2 * Scenario::MAX_BYTES as u64 + 3).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Parses a scenario.
fn parse(text: &str) -> Result<Scenario, Vec<FileProblem>> {
    Scenario::parse(text).map_err(|errors| errors.0.iter().map(FileProblem::from).collect())
}

/// A scenario that has run to its end.
struct Played {
    outcome: Outcome,
    /// Why the first failure of the outcome happened.
    why: Option<(Question, Vec<Sentence>)>,
}

/// Runs a scenario to its end, and passes on each item of its feed. Its `text` has the comments, which can get warnings.
fn play(scenario: &Scenario, text: &str, mut on_item: impl FnMut(&Experiment, &Item)) -> Played {
    let mut why = None;
    let result = experiment::run(scenario, &mut |now, item| {
        if let News::Failed(..) = item.news {
            why = now.director().why(now.world(), now.judges());
        }
        on_item(now, item);
    });
    let mut outcome = result.expect("what was parsed has a setup that works");
    // Otherwise an empty file, or a pipe from a program that has failed, would pass a script's check.
    if scenario.lines.is_empty() {
        let message = "this scenario has no statements, so nothing ran: add one, such as “until a leader”";
        outcome.failures.push(Failure { line: 0, message: message.to_owned() });
    }
    outcome.warnings.extend(experiment::focus_warnings(text));
    Played { outcome, why }
}
