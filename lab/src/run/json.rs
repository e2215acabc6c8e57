//! `run --json`: one JSON object per line. It may gain fields, but never lose or change one, because other programs
//! read it.

use check::{Gap, Property, Verdict};
use experiment::{Item, News, Outcome};
use raft::{LogIndex, ServerId};
use scenario::{AnswerKind, QuizQuestion, Scenario, Sentence};
use serde::Serialize;

use super::{AnswerInput, FileProblem, Options, Played, parse, play, read};
use crate::terminal::Terminal;

/// The result of a file.
#[derive(Serialize)]
struct FileJson<'a> {
    file: &'a str,
    title: Option<String>,
    passed: bool,
    failures: Vec<FailureJson>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    warnings: Vec<FailureJson>,
    #[serde(flatten)]
    outcome: Option<OutcomeJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    happenings: Option<Vec<SentenceJson>>,
}

#[derive(Serialize)]
struct FailureJson {
    #[serde(skip_serializing_if = "Option::is_none")]
    line: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    column: Option<u32>,
    message: String,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    why: Vec<ReasonJson>,
}

/// A reason why an expectation failed.
#[derive(Serialize)]
struct ReasonJson {
    headline: String,
    detail: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    section: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    rule: Option<&'static str>,
}

/// The result of a scenario that ran.
#[derive(Serialize)]
struct OutcomeJson {
    violations: Vec<ViolationJson>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    unchecked: Vec<GapJson>,
    goals: Vec<GoalJson>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    questions: Vec<QuestionJson>,
    digest: String,
    events: u64,
    time_us: u64,
}

#[derive(Serialize)]
struct ViolationJson {
    /// The id of the property.
    property: &'static str,
    detail: String,
    at_us: u64,
    servers: Vec<u64>,
    term: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    index: Option<u64>,
    events: Vec<u64>,
    expected: bool,
}

#[derive(Serialize)]
struct GapJson {
    /// The ids of the properties.
    properties: Vec<&'static str>,
    message: String,
}

#[derive(Serialize)]
struct GoalJson {
    line: u32,
    goal: String,
    reached: bool,
}

#[derive(Serialize)]
struct QuestionJson {
    line: u32,
    question: String,
    kind: &'static str,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    choices: Vec<String>,
    answer: Option<String>,
    decided_line: u32,
    decided_by: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    given: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    correct: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    reply: Option<String>,
}

#[derive(Serialize)]
struct SentenceJson {
    at_us: u64,
    event: u64,
    headline: String,
    detail: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    section: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    rule: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    server: Option<u64>,
}

/// Runs one file, prints its object and returns whether it passed.
pub(super) fn run(
    options: &Options,
    file: &str,
    answers: &mut AnswerInput<'_>,
    terminal: &mut Terminal<'_>,
) -> bool {
    let text = read(file, answers.input).map_err(|problem| vec![problem]);
    let report = match text.and_then(|text| Ok((parse(&text)?, text))) {
        Ok((scenario, text)) => run_report(options, file, &scenario, &text, answers),
        Err(problems) => error_report(file, problems),
    };
    // Serializing numbers and strings never fails.
    terminal.print(&serde_json::to_string(&report).unwrap_or_default());
    report.passed
}

fn error_report(file: &str, problems: Vec<FileProblem>) -> FileJson<'_> {
    let failures = problems.into_iter().map(FailureJson::from).collect();
    let warnings = Vec::new();
    FileJson { file, title: None, passed: false, failures, warnings, outcome: None, happenings: None }
}

fn run_report<'a>(
    options: &Options,
    file: &'a str,
    scenario: &Scenario,
    text: &str,
    answers: &mut AnswerInput<'_>,
) -> FileJson<'a> {
    let title = scenario.title.as_ref().map(ToString::to_string);
    let mut happenings = Vec::new();
    let Played { outcome, why } = play(scenario, text, |_, item| {
        if options.prints_events() && matches!(item.news, News::Explained(..) | News::Happened(_)) {
            happenings.extend(sentence_json(item, options.all));
        }
    });
    let to_json = |failures: &[scenario::Failure]| -> Vec<FailureJson> {
        failures.iter().map(|failure| FileProblem::from(failure).into()).collect()
    };
    let mut failures = to_json(&outcome.failures);
    if let Some((failure, (_, answer))) = failures.first_mut().zip(why) {
        failure.why = answer.into_iter().map(ReasonJson::from).collect();
    }
    FileJson {
        file,
        title,
        passed: outcome.is_success(),
        failures,
        warnings: to_json(&outcome.warnings),
        outcome: Some(OutcomeJson::of(&outcome, answers)),
        happenings: options.prints_events().then_some(happenings),
    }
}

impl From<FileProblem> for FailureJson {
    fn from(FileProblem { line, column, message }: FileProblem) -> FailureJson {
        FailureJson { line, column, message, why: Vec::new() }
    }
}

impl From<Sentence> for ReasonJson {
    fn from(Sentence { headline, detail, source, .. }: Sentence) -> ReasonJson {
        let (section, rule) = source.map(|source| (source.section, source.rule)).unzip();
        ReasonJson { headline, detail, section, rule }
    }
}

impl OutcomeJson {
    fn of(outcome: &Outcome, answers: &mut AnswerInput<'_>) -> OutcomeJson {
        let goal = |goal: &scenario::Goal| GoalJson {
            line: goal.line,
            goal: goal.condition.to_string(),
            reached: goal.reached,
        };
        OutcomeJson {
            violations: outcome.violations.iter().map(|verdict| violation(verdict, outcome)).collect(),
            unchecked: outcome.gaps.iter().map(unchecked).collect(),
            goals: outcome.goals.iter().map(goal).collect(),
            questions: outcome.questions.iter().map(|asked| question(asked, answers.next_given())).collect(),
            digest: format!("{:016x}", outcome.digest),
            events: outcome.events,
            time_us: outcome.time.as_micros(),
        }
    }
}

fn violation(verdict: &Verdict, outcome: &Outcome) -> ViolationJson {
    ViolationJson {
        property: verdict.property.id(),
        detail: scenario::narrate_verdict(verdict).detail,
        at_us: verdict.at.as_micros(),
        servers: verdict.servers.iter().copied().map(number).collect(),
        term: verdict.term.0,
        index: verdict.indexes.first().map(|LogIndex(index)| *index),
        events: verdict.events.clone(),
        expected: outcome.expected.contains(&verdict.property),
    }
}

fn unchecked(gap: &Gap) -> GapJson {
    let properties = Property::ALL.into_iter().filter(|property| gap.hides(*property));
    GapJson { properties: properties.map(Property::id).collect(), message: scenario::narrate_gap(gap) }
}

fn question(asked: &QuizQuestion, given: Option<String>) -> QuestionJson {
    let answer = given.as_deref().and_then(|given| asked.read(given));
    QuestionJson {
        line: asked.line,
        question: asked.text.to_string(),
        kind: match asked.kind {
            AnswerKind::YesOrNo => "yes-no",
            AnswerKind::Number => "number",
            AnswerKind::Server => "server",
            AnswerKind::Servers => "servers",
            AnswerKind::Choice => "choice",
        },
        choices: asked.choices.iter().map(|(_, text)| text.to_string()).collect(),
        answer: asked.answer.map(|answer| answer.to_string()),
        decided_line: asked.decision.0,
        decided_by: asked.decided_by(),
        correct: given.as_ref().and(asked.answer).map(|right| Some(right) == answer),
        reply: answer.and_then(|answer| asked.reply_to(answer)).map(ToString::to_string),
        given: answer.map(|answer| answer.to_string()).or(given),
    }
}

fn sentence_json(item: &Item, all: bool) -> Option<SentenceJson> {
    let sentence = item.sentence().filter(|sentence| all || !sentence.is_routine())?;
    let moment = item.moment();
    Some(SentenceJson {
        at_us: moment.at.as_micros(),
        event: moment.events,
        headline: sentence.headline,
        detail: sentence.detail,
        section: sentence.source.map(|source| source.section),
        rule: sentence.source.map(|source| source.rule),
        server: sentence.server.map(number),
    })
}

fn number(server: ServerId) -> u64 {
    server.number().into()
}
