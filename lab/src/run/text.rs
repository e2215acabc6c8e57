//! The text output of `run`.

use check::{Gap, Property, Verdict};
use experiment::{Item, News};
use raft::Time;
use scenario::{Failure, Line, QuizAnswer, QuizLine, QuizQuestion, Scenario, Sentence, Statement};

use super::{AnswerInput, FileProblem, Options, Played, parse, play, read};
use crate::terminal::{Style, Terminal, sanitize};

/// The maximum width of a source line in an error.
const MAX_EXCERPT_WIDTH: usize = 100;
/// An indentation as wide as the column of timestamps.
const INDENT: &str = "               ";

/// Runs one file, prints its progress and returns whether it passed.
pub(super) fn run(
    options: &Options,
    file: &str,
    answers: &mut AnswerInput<'_>,
    terminal: &mut Terminal<'_>,
) -> bool {
    let name = if file == "-" { "standard input" } else { file };
    let text = match read(file, answers.input) {
        Ok(text) => text,
        Err(problem) => {
            terminal.print_error(&with_position(name, &problem));
            return false;
        }
    };
    match parse(&text) {
        Ok(scenario) => play_and_print(options, name, &text, &scenario, answers, terminal),
        Err(problems) => {
            for problem in &problems {
                terminal.print_error(&with_excerpt(name, &text, problem));
            }
            false
        }
    }
}

fn play_and_print(
    options: &Options,
    name: &str,
    text: &str,
    scenario: &Scenario,
    answers: &mut AnswerInput<'_>,
    terminal: &mut Terminal<'_>,
) -> bool {
    let title = scenario.title.as_ref().map_or("", |title| title.as_str());
    let separator = if title.is_empty() { "" } else { ": " };
    terminal.print(&terminal.paint(Style::Title, format!("{}{separator}{title}", sanitize(name))));
    let mut given = None;
    let played = play(scenario, text, |now, item| match &item.news {
        News::Line(moment, line) => {
            print_line(line, moment.at, terminal);
            match (&line.statement, now.director().question_of(line.number)) {
                (Statement::Quiz(QuizLine::Ask(_)), Some(question)) => {
                    given = ask(&question, answers, terminal)
                }
                (Statement::Quiz(QuizLine::Decide(_)), Some(question)) => {
                    print_answer(&question, given.take().as_deref(), moment.at, terminal);
                }
                _ => {}
            }
        }
        News::Explained(..) | News::Happened(_) if options.prints_events() => {
            print_item(item, options.all, terminal)
        }
        News::Violated(_, verdict) => print_violation(verdict, terminal),
        // Failures are printed at the end.
        News::Explained(..) | News::Happened(_) | News::Failed(..) => {}
    });
    print_outcome(&played, name, text, terminal);
    played.outcome.is_success()
}

/// Prints texts and actions. Failed `until` and `expect` lines come at the end.
fn print_line(line: &Line, now: Time, terminal: &mut Terminal<'_>) {
    let text = match &line.statement {
        Statement::Say(prose) | Statement::Quiz(QuizLine::Ask(prose)) => prose.to_string(),
        Statement::Hint(hint) => terminal.paint(Style::Dim, format!("Hint: {hint}")),
        instruction @ (Statement::Do(_) | Statement::Elect { .. }) => {
            terminal.paint(Style::Title, instruction)
        }
        _ => return,
    };
    terminal.print(&format!("{}  {text}", timestamp(now)));
}

/// Prints the choices, and returns the reader's answer, if there is one.
fn ask(
    question: &QuizQuestion,
    answers: &mut AnswerInput<'_>,
    terminal: &mut Terminal<'_>,
) -> Option<String> {
    for (index, (_, text)) in (0..).zip(&question.choices) {
        terminal.print(&format!("{INDENT}{}  {text}", QuizAnswer::Choice(index)));
    }
    answers.answer(question, terminal)
}

/// Prints the right answer, the reply to the given one, and what decided.
fn print_answer(question: &QuizQuestion, given: Option<&str>, now: Time, terminal: &mut Terminal<'_>) {
    let Some(right) = question.answer else { return };
    let answer = given.and_then(|given| question.read(given));
    let verdict = match given {
        None => format!("The answer is {right}."),
        Some(_) if answer == Some(right) => terminal.paint(Style::Success, format!("Correct: {right}.")),
        Some(given) => terminal
            .paint(Style::Failure, format!("You answered {}. The answer is {right}.", sanitize(given))),
    };
    terminal.print(&format!("{}  {verdict}", timestamp(now)));
    if let Some(reply) = answer.and_then(|answer| question.reply_to(answer)) {
        terminal.print(&format!("{INDENT}{reply}"));
    }
    if let Some(reason) = &question.reason {
        terminal.print(&format!("{INDENT}{reason}"));
    }
    let decided_by = terminal.paint(Style::Dim, format!("Decided by: {}", question.decided_by()));
    terminal.print(&format!("{INDENT}{decided_by}"));
}

fn print_item(item: &Item, all: bool, terminal: &mut Terminal<'_>) {
    if let Some(sentence) = item.sentence().filter(|sentence| all || !sentence.is_routine()) {
        print_sentence(&format!("{}    ", timestamp(item.moment().at)), &sentence, terminal);
    }
}

/// Prints a headline, and below it the detail with the same indentation.
fn print_sentence(prefix: &str, sentence: &Sentence, terminal: &mut Terminal<'_>) {
    let Sentence { headline, detail, source, .. } = sentence;
    terminal.print(&format!("{prefix}{headline}"));
    let source = source.map_or(String::new(), |source| format!("({}, {})", source.section, source.rule));
    let reason = [detail.as_str(), &source].join(" ");
    if !reason.trim().is_empty() {
        terminal.print(&format!("{:1$}{2}", "", prefix.len(), terminal.paint(Style::Dim, reason.trim())));
    }
}

fn print_violation(verdict: &Verdict, terminal: &mut Terminal<'_>) {
    let Sentence { headline, detail, .. } = scenario::narrate_verdict(verdict);
    let text = terminal.paint(Style::Failure, format!("{headline}: {detail}"));
    terminal.print(&format!("{}  {text}", timestamp(verdict.at)));
}

fn print_outcome(played: &Played, name: &str, text: &str, terminal: &mut Terminal<'_>) {
    let Played { outcome, why } = played;
    for goal in &outcome.goals {
        let reached = if goal.reached { "reached" } else { "not reached" };
        terminal.print(&format!("goal {reached}: {}", goal.condition));
    }
    for Failure { line, message } in &outcome.warnings {
        let warning = Failure { line: *line, message: format!("warning: {message}") };
        terminal.print(&with_excerpt(name, text, &(&warning).into()));
    }
    for (index, failure) in outcome.failures.iter().enumerate() {
        terminal.print(&with_excerpt(name, text, &failure.into()));
        if let Some((question, answer)) = why.as_ref().filter(|_| index == 0) {
            terminal.print(&format!("  {question}"));
            answer.iter().for_each(|sentence| print_sentence("  - ", sentence, terminal));
        }
    }
    let gaps = &outcome.gaps;
    if !gaps.is_empty() {
        let names: Vec<&str> = Gap::properties(gaps).into_iter().map(Property::name).collect();
        terminal.print(&format!("not fully checked: {}", names.join(", ")));
        gaps.iter().for_each(|gap| terminal.print(&format!("  {}", scenario::narrate_gap(gap))));
    }
    let verdict = match outcome.is_success() {
        true => terminal.paint(Style::Success, "passed"),
        false => terminal.paint(Style::Failure, "failed"),
    };
    terminal.print(&format!("{verdict} at {} s, event {}", seconds(outcome.time), outcome.events));
}

/// A problem with its position and its line, and a caret below the column.
fn with_excerpt(name: &str, text: &str, problem: &FileProblem) -> String {
    let line = problem.line.and_then(|line| text.split('\n').nth(line as usize - 1));
    let Some(line) = line.map(str::trim_end).filter(|line| !line.is_empty()) else {
        return with_position(name, problem);
    };
    let column = problem.column.map_or(0, |column| column as usize - 1);
    // If the line is too long, show the part with the error.
    let skipped = column.saturating_sub(MAX_EXCERPT_WIDTH - 20);
    let excerpt: String = sanitize(line).chars().skip(skipped).take(MAX_EXCERPT_WIDTH).collect();
    let caret = problem.column.map_or(String::new(), |_| format!("\n    {:>1$}", "^", column - skipped + 1));
    format!("{}\n    {excerpt}{caret}", with_position(name, problem))
}

/// `file:line:column: message`, without the parts that are missing.
fn with_position(name: &str, problem: &FileProblem) -> String {
    let part = |number: Option<u32>| number.map_or(String::new(), |number| format!(":{number}"));
    let FileProblem { line, column, message } = problem;
    sanitize(&format!("{name}{}{}: {message}", part(*line), part(*column)))
}

/// A time, padded to a column.
fn timestamp(time: Time) -> String {
    format!("{:>11} s", seconds(time))
}

fn seconds(time: Time) -> String {
    let micros = time.as_micros();
    format!("{}.{:06}", micros / 1_000_000, micros % 1_000_000)
}
