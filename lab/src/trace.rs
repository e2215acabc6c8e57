//! The `trace` command: replays the logs of another implementation, and names its first wrong decision.

use clap::Args;
use experiment::{Experiment, MarkKind, Timeline, TimelineMark};
use raft::{ServerId, Time};
use scenario::{Scenario, Sentence, TraceCoverage};
use serde::Serialize;
use trace::{File, Names, Opened, Problem, Run};

use crate::files::{Content, read_content};
use crate::platform::Platform;
use crate::terminal::{Style, Terminal, sanitize};

/// The end of the help text.
const AFTER_HELP: &str = "\
It replays the log of another implementation of Raft (docs/trace.md), and names the first decision that
Raft doesn't allow. Files of one run are read together: one for each server, or raft.log and raft.log.1.

With --json, each object has:
  file, run?, servers (their names, S1 first), events (those of the servers),
  skipped (other lines in the file), all_checked (whether the result covers every decision),
  mistakes    [{line, file?, server, at_us, headline, detail, section, rule}]: the first 20, in order
  suspicious? the same, with unless and settle: the first of each kind that is wrong, unless something
              happened that the log doesn't show
  harmless?   like mistakes: the first of each kind that has the effect of a lost message
  violations  [{property, detail, at_us}]
  remarks     [{line, file?, count, text}]: what isn't understood, and what to write instead
  unchecked?  [text]: what else wasn't checked
  taken       [text]: what the log was taken for
  lacks       [field]: what the events lack, if no decision was read
A file that can't be read has only file, problem and fields [{name, example, likely?}].
file is missing in mistakes and remarks if there is only one.

The exit status is 0 if no run has a mistake, 1 if one does, if no decision was read in it, or if a
file can't be read, and 2 for an invalid command. Harmless mistakes don't count, and suspicious
decisions only with --strict.";

/// The options of `trace`.
#[derive(Args, Debug, PartialEq, Eq)]
#[command(after_help = AFTER_HELP)]
pub(crate) struct Options {
    /// A log, which may be compressed with gzip; `-` reads standard input.
    #[arg(value_name = "FILE", required = true)]
    pub(crate) files: Vec<String>,
    /// What the log calls its fields, such as server=node,currentTerm=epoch.
    #[arg(long = "fields", value_parser = Names::parse)]
    pub(crate) names: Option<Names>,
    /// Print one JSON object per run, each on its own line.
    #[arg(long)]
    pub(crate) json: bool,
    /// End with status 1 if a decision is suspicious, too.
    #[arg(long)]
    pub(crate) strict: bool,
}

/// The result of a run.
#[derive(Serialize)]
struct TraceJson<'a> {
    file: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    run: Option<&'a str>,
    servers: &'a [String],
    events: usize,
    skipped: u32,
    all_checked: bool,
    mistakes: Vec<MistakeJson>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    suspicious: Vec<SuspicionJson>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    harmless: Vec<MistakeJson>,
    violations: Vec<TraceViolationJson>,
    remarks: Vec<RemarkJson>,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    unchecked: &'a [String],
    #[serde(skip_serializing_if = "Vec::is_empty")]
    taken: Vec<&'a str>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    lacks: Vec<&'static str>,
}

#[derive(Serialize)]
struct MistakeJson {
    line: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    file: Option<String>,
    server: u8,
    at_us: u64,
    headline: String,
    detail: String,
    section: &'static str,
    rule: &'static str,
}

#[derive(Serialize)]
struct SuspicionJson {
    #[serde(flatten)]
    mistake: MistakeJson,
    unless: String,
    settle: String,
}

#[derive(Serialize)]
struct TraceViolationJson {
    property: &'static str,
    detail: String,
    at_us: u64,
}

#[derive(Serialize)]
struct RemarkJson {
    line: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    file: Option<String>,
    count: u32,
    text: String,
}

#[derive(Serialize)]
struct UnreadableJson<'a> {
    file: &'a str,
    problem: &'a str,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    fields: Vec<FieldJson<'a>>,
}

#[derive(Serialize)]
struct FieldJson<'a> {
    name: &'a str,
    example: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    likely: Option<&'static str>,
}

/// Replays the files, and returns whether all runs follow Raft.
pub(crate) fn run(options: &Options, platform: &dyn Platform, terminal: &mut Terminal<'_>) -> bool {
    let mut is_success = true;
    let mut files: Vec<(&str, Content)> = Vec::new();
    for name in &options.files {
        match read_content(name, platform) {
            Ok(content) => files.push((name, content)),
            Err(problem) => {
                is_success = false;
                print_unreadable(name, &problem, &[], options.json, terminal);
            }
        }
    }
    let truncated: Vec<&str> =
        files.iter().filter(|(_, file)| file.is_cut_off).map(|(name, _)| *name).collect();
    let files: Vec<(&str, &[u8])> = files.iter().map(|(name, file)| (*name, &*file.bytes)).collect();
    for Opened { names, file } in trace::read_files(&files, &options.names.clone().unwrap_or_default()) {
        let name = names.join(", ");
        match file {
            Ok(file) => {
                for run in &file.runs {
                    let mut coverage = TraceCoverage::of(run);
                    for name in names.iter().filter(|name| truncated.contains(&name.as_str())) {
                        coverage.add(format!("the end of {name}, because this gzip file is cut off"));
                    }
                    let report = replay(&name, run, &file, &coverage);
                    let is_right = report.mistakes.is_empty() && report.violations.is_empty();
                    is_success &= is_right && report.lacks.is_empty();
                    is_success &= !options.strict || report.suspicious.is_empty();
                    if options.json {
                        print_json(&report, terminal)
                    } else {
                        print_text(&report, run, &coverage.verdict, terminal)
                    }
                }
            }
            Err(problem) => {
                is_success = false;
                let fields = match &problem {
                    Problem::NoEvents { fields, .. } => &fields[..],
                    _ => &[],
                };
                print_unreadable(&name, &problem.to_string(), fields, options.json, terminal);
            }
        }
    }
    is_success
}

fn print_unreadable<'a>(
    name: &str,
    problem: &str,
    fields: &'a [trace::FoundField],
    json: bool,
    terminal: &mut Terminal<'_>,
) {
    if json {
        let field = |field: &'a trace::FoundField| FieldJson {
            name: &field.name,
            example: &field.example,
            likely: field.likely,
        };
        let fields = fields.iter().map(field).collect();
        return print_json(&UnreadableJson { file: name, problem, fields }, terminal);
    }
    terminal.print_error(&format!("{}: {}", sanitize(name), sanitize(problem)));
    if fields.is_empty() {
        return;
    }
    terminal.print_error(
        "  These fields were found. Say what they mean, as in --fields server=node,currentTerm=epoch:",
    );
    for trace::FoundField { name, example, likely } in fields {
        let likely = likely.map_or(String::new(), |likely| format!(" ({likely}?)"));
        terminal.print_error(&format!("    {} = {}{likely}", sanitize(name), sanitize(example)));
    }
}

fn replay<'a>(name: &'a str, run: &'a Run, file: &'a File, coverage: &'a TraceCoverage) -> TraceJson<'a> {
    let scenario = Scenario { title: None, setup: scenario::replayed(run), lines: Vec::new() };
    let mut experiment = Experiment::new(scenario).expect("the reader checks the number of servers");
    while experiment.step() {}
    let location = |line: u32| {
        let (file, line) = file.place(line);
        (file.map(str::to_owned), line)
    };
    let mistake_json = |at: Time, server: ServerId, line: u32, mistake: sim::Mistake| {
        let Sentence { headline, detail, .. } = scenario::narrate_mistake(server, mistake);
        let (section, rule, at_us) = (mistake.rule().section(), mistake.rule().name(), at.as_micros());
        let (file, line) = location(line);
        MistakeJson { line, file, server: server.number(), at_us, headline, detail, section, rule }
    };
    let mistake = |mark: &TimelineMark| {
        let MarkKind::Mistake(server, line, mistake) = mark.kind else { return None };
        Some(mistake_json(mark.from.at, server, line, mistake))
    };
    let suspicion = |&sim::Suspicion { at, server, line, mistake, excuse, .. }: &_| {
        let (unless, settle) = scenario::narrate_suspicion(excuse, |line| match location(line) {
            (Some(file), line) => format!("line {line} of {file}"),
            (None, line) => format!("line {line}"),
        });
        SuspicionJson { mistake: mistake_json(at, server, line, mistake), unless, settle }
    };
    let harmless = experiment.world().harmless_mistakes().iter();
    let violation = |verdict: &check::Verdict| TraceViolationJson {
        property: verdict.property.id(),
        detail: scenario::narrate_verdict(verdict).detail,
        at_us: verdict.at.as_micros(),
    };
    let violations = experiment.judges().violations().iter();
    let remark = |remark: &trace::Remark| {
        let (file, line) = location(remark.line);
        RemarkJson { line, file, count: remark.count, text: remark.unclear.to_string() }
    };
    TraceJson {
        file: name,
        run: run.name.as_deref(),
        servers: &run.servers,
        events: run.trace.event_count(),
        skipped: file.skipped,
        all_checked: coverage.is_complete,
        unchecked: &coverage.unchecked,
        mistakes: experiment.timeline().marks().filter_map(mistake).collect(),
        suspicious: experiment.world().suspicions().iter().map(suspicion).collect(),
        harmless: harmless
            .map(|first| mistake_json(first.at, first.server, first.line, first.mistake))
            .collect(),
        violations: violations.map(violation).collect(),
        remarks: run.remarks.iter().map(remark).collect(),
        taken: file.taken.iter().map(String::as_str).chain(run.taken.iter().copied()).collect(),
        lacks: run.lacks(),
    }
}

fn print_json(report: &impl Serialize, terminal: &mut Terminal<'_>) {
    terminal.print(&serde_json::to_string(report).expect("it has only text and numbers"));
}

fn print_text(report: &TraceJson<'_>, run: &Run, verdict: &str, terminal: &mut Terminal<'_>) {
    let with_names = |text: &str| sanitize(&run.with_own_names(text));
    let name =
        [Some(report.file), report.run].into_iter().flatten().map(sanitize).collect::<Vec<_>>().join(": ");
    terminal.print(&terminal.paint(Style::Title, name));
    let describe_server = |(number, name): (u8, &String)| match format!("S{number}") {
        default_name if default_name == *name => default_name,
        default_name => format!("{default_name} = {}", sanitize(name)),
    };
    let names: Vec<String> = (1..).zip(report.servers).map(describe_server).collect();
    let servers = terminal.paint(Style::Dim, names.join(", "));
    let events = if report.events == 1 { "event" } else { "events" };
    terminal.print(&format!("  {} {events} of {servers}", report.events));
    let print_mistake = |mistake: &MistakeJson, style: Style, terminal: &mut Terminal<'_>| {
        let MistakeJson { line, file, at_us, headline, detail, section, rule, .. } = mistake;
        let location = location(file.as_ref(), *line);
        terminal
            .print(&format!("  {}", terminal.paint(style, format!("{location}: {}", with_names(headline)))));
        terminal.print(&format!("    {} ({section}, {rule}; at {} s)", with_names(detail), seconds(*at_us)));
    };
    if let Some(first) = report.mistakes.first() {
        print_mistake(first, Style::Failure, terminal);
        if let Some(more) = report.mistakes.len().checked_sub(1).filter(|more| 0 < *more) {
            let at_least = if report.mistakes.len() == Timeline::MOST_MISTAKES { "at least " } else { "" };
            terminal.print(&format!("    {at_least}{more} more, which may follow from it"));
        }
    }
    for TraceViolationJson { detail, at_us, .. } in &report.violations {
        terminal.print(&format!("  {} at {} s", with_names(detail.trim_end_matches('.')), seconds(*at_us)));
    }
    if report.mistakes.is_empty() && report.violations.is_empty() {
        let verdict = if !report.lacks.is_empty() {
            terminal.paint(Style::Failure, verdict)
        } else if !report.suspicious.is_empty() {
            "no mistake is proven, but this is suspicious:".to_owned()
        } else if !report.all_checked {
            format!("{verdict}:")
        } else if !report.harmless.is_empty() {
            "no mistake that does harm:".to_owned()
        } else {
            terminal.paint(Style::Success, verdict)
        };
        terminal.print(&format!("  {verdict}"));
    }
    // What comes after a mistake may follow from it.
    let first = report.mistakes.first().map_or(u64::MAX, |first| first.at_us);
    for SuspicionJson { mistake, unless, settle } in
        report.suspicious.iter().filter(|one| one.mistake.at_us < first)
    {
        print_mistake(mistake, Style::Title, terminal);
        terminal.print(&format!("    This is wrong, {}. {settle}", with_names(unless)));
    }
    for mistake in &report.harmless {
        print_mistake(mistake, Style::Dim, terminal);
    }
    for (remark, RemarkJson { file, line, .. }) in run.remarks.iter().zip(&report.remarks) {
        terminal.print(&format!("  {}: {}", location(file.as_ref(), *line), sanitize(&remark.to_string())));
    }
    for unchecked in report.unchecked {
        terminal.print(&format!("  not checked: {}", sanitize(unchecked)));
    }
    if 0 < report.skipped {
        let lines = if report.skipped == 1 { "line" } else { "lines" };
        let skipped = format!("{} other {lines} skipped", report.skipped);
        terminal.print(&format!("  {}", terminal.paint(Style::Dim, skipped)));
    }
    if !report.taken.is_empty() {
        let taken = sanitize(&report.taken.join("; "));
        terminal.print(&format!("  {}", terminal.paint(Style::Dim, format!("how it was read: {taken}"))));
    }
}

fn location(file: Option<&String>, line: u32) -> String {
    file.map_or_else(|| format!("line {line}"), |file| format!("{}, line {line}", sanitize(file)))
}

fn seconds(micros: u64) -> String {
    format!("{}.{:03}", micros / 1_000_000, micros / 1_000 % 1_000)
}
