//! Long work, such as an experiment, done piece by piece.
//!
//! Requests and answers are text, so any instance of the program can answer one. `app::worker` sends it to a web worker
//! (`www/element/program/background-worker.js`), or does the work on the page where there can't be a worker. A worker knows only English, so for
//! another language the page repeats the one run that was found, and describes it itself.

use std::cell::Cell;

use experiment::Experiment;
use explore::{Bounds, Start};
use raft::{Flaw, ServerId, ServerSet};
use scenario::{Condition, Scenario};
use swarm::{Hunt, Plan, TrialFailure};
use trials::{Chance, Past, Question, Survey};

/// Works on a request until `is_late` returns true, but for at least one run. Returns the answer as text.
pub fn work(request: &str, is_late: impl Fn() -> bool) -> String {
    answer(request, is_late).unwrap_or_default()
}

fn answer(request: &str, is_late: impl Fn() -> bool) -> Option<String> {
    let (first, rest) = first_line(request);
    match first.split(' ').collect::<Vec<_>>()[..] {
        // The trials of an experiment with this cluster, beginning with one of them.
        ["measure", name, trials, from] => {
            let cluster = Scenario::parse(rest).ok()?;
            let survey = Survey::starting_from(Question::named(name)?, cluster, trials.parse().ok()?);
            let mut values = String::new();
            for trial in (from.parse().ok()?..).map_while(|number| survey.trial(number)) {
                values.push_str(&format!("{} ", trial.run()));
                if is_late() {
                    break;
                }
            }
            Some(values)
        }
        // How likely the outcome of a run was after this many events.
        ["decide", events] => {
            let (outcome, scenario) = rest.split_once('\n')?;
            let past = Past::new(Scenario::parse(scenario).ok()?, Condition::parse(outcome).ok()?);
            let Chance { moment, permille } = past.chance(events.parse().ok()?);
            Some(format!("{} {} {permille}", moment.events, moment.at.as_micros()))
        }
        // Everything that can happen from the end of a run, with so many timeouts, requests and crashes.
        ["explore", timeouts, requests, crashes] => {
            let limits = [timeouts.parse().ok()?, requests.parse().ok()?, crashes.parse().ok()?];
            Some(continue_exploring(request, rest, limits, is_late))
        }
        // Random runs with a flaw or none, beginning with this seed, until a guarantee breaks.
        ["search", name, from] => Some(search(Flaw::named(name), from.parse().ok()?, is_late)),
        _ => None,
    }
}

/// The first line, and the others.
pub(super) fn first_line(text: &str) -> (&str, &str) {
    text.split_once('\n').unwrap_or((text, ""))
}

thread_local! {
    /// The exhaustive search in progress, with its request. The next piece of work continues it.
    static CURRENT_SEARCH: Cell<Option<(String, explore::Search)>> = const { Cell::new(None) };
}

/// An exhaustive search stops at this many states, so that it fits into the memory of a browser.
const MAX_STATES: usize = 1_000_000;

/// Continues a search, or begins it: *more 120000 17 2 3* with the numbers of the servers that can be elected, *whole* or
/// *large* with the same, *broken 812 9 1* with a counterexample in the next lines (its property, its moves
/// and its story), or *not* with the reason.
fn continue_exploring(request: &str, scenario: &str, limits: [u8; 3], is_late: impl Fn() -> bool) -> String {
    let known = CURRENT_SEARCH.take().filter(|(known, _)| known == request);
    let mut search = match known.map_or_else(|| start_exploring(scenario, limits), |(_, search)| Ok(search)) {
        Ok(search) => search,
        Err(why) => return format!("not {why}"),
    };
    loop {
        search.run(500);
        if search.is_over() || is_late() || MAX_STATES <= search.states() {
            break;
        }
    }
    let elected: String = search.elected().iter().map(|server| format!(" {}", server.number())).collect();
    let found = format!("{} {}{elected}", search.states(), search.depth());
    match search.broken() {
        Some(broken) => {
            let moves: Vec<String> = broken.moves.iter().map(u64::to_string).collect();
            format!("broken {found}\n{}\n{}\n{}", broken.law, moves.join(" "), broken.story.join("\n"))
        }
        None if search.is_over() => format!("whole {found}"),
        None if MAX_STATES <= search.states() => format!("large {found}"),
        None => {
            CURRENT_SEARCH.set(Some((request.to_owned(), search)));
            format!("more {found}")
        }
    }
}

fn start_exploring(
    scenario: &str,
    [timeouts, requests, crashes]: [u8; 3],
) -> Result<explore::Search, String> {
    let scenario = Scenario::parse(scenario).map_err(|errors| errors.to_string())?;
    let mut run = Experiment::unchecked(scenario).map_err(|error| error.to_string())?;
    run.finish(|_| {});
    let start = Start::of(run.world()).map_err(|error| error.to_string())?;
    let bounds = Bounds::from(&start, timeouts, requests, crashes);
    Ok(explore::Search::new(start, bounds))
}

/// The progress of an exhaustive search.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Explored {
    /// The number of states so far.
    pub states: u64,
    /// All states up to this many steps away are among them.
    pub depth: u64,
    /// The servers that can be elected.
    pub elected: ServerSet,
    /// The result, if the search is over.
    pub end: Option<ExploreEnd>,
    /// The moves of the counterexample, if there is one.
    moves: Vec<u64>,
}

/// The result of an exhaustive search.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ExploreEnd {
    /// Every state was visited, and every property holds.
    Safe,
    /// There are more states than fit into memory, or it would take too long.
    TooMany,
    /// A property can be broken: its name, and a shortest counterexample.
    Broken(String, Vec<String>),
    /// The search can't begin here.
    Impossible(String),
}

impl Explored {
    pub(crate) fn parse(answer: &str) -> Option<Explored> {
        let (first, rest) = first_line(answer);
        let (word, numbers) = first.split_once(' ')?;
        let (mut found, mut moves) = (values(numbers), Vec::new());
        let end = match word {
            "more" => None,
            "whole" => Some(ExploreEnd::Safe),
            "large" => Some(ExploreEnd::TooMany),
            "broken" => {
                let mut lines = rest.lines();
                let property = lines.next()?.to_owned();
                moves.extend(values(lines.next()?));
                Some(ExploreEnd::Broken(property, lines.map(str::to_owned).collect()))
            }
            _ => Some(ExploreEnd::Impossible(numbers.to_owned())),
        };
        let (states, depth) = (found.next().unwrap_or(0), found.next().unwrap_or(0));
        let elected = found.filter_map(|number| Some(ServerId::new(u8::try_from(number).ok()?))).collect();
        Some(Explored { states, depth, elected, end, moves })
    }

    /// Makes the sentences of the result again, in the reader's language.
    pub(super) fn translate(&mut self, scenario: &str, limits: [u8; 3]) {
        if language::tag() == "en" {
            return;
        }
        let start = || start_exploring(scenario, limits);
        let end = match &self.end {
            Some(ExploreEnd::Broken(property, _)) => {
                let story = start().ok().and_then(|search| search.retell(&self.moves));
                story.map(|story| ExploreEnd::Broken(property.clone(), story))
            }
            Some(ExploreEnd::Impossible(_)) => start().err().map(ExploreEnd::Impossible),
            _ => None,
        };
        self.end = end.or(self.end.take());
    }
}

/// The budget of events for shrinking a run, which takes one or two seconds.
const MAX_REPLAYED_EVENTS: u64 = 1_000_000;

/// Searches random runs for a violation.
///
/// Returns *nothing 20 9000 4* with the numbers of runs, of events and of runs that were only partly checked. Or it returns
/// *found 3 14* with the number of runs, the number of actions in the last one, and in the following lines a scenario with those
/// that are needed.
fn search(flaw: Option<Flaw>, from: u64, is_late: impl Fn() -> bool) -> String {
    let mut events = 0;
    let mut partly_checked = 0;
    for seed in from.. {
        let (outcome, gaps) = plan(flaw, seed).run_with_gaps();
        partly_checked += u64::from(!gaps.is_empty());
        events += outcome.events;
        if let Some(failure) = &outcome.failure {
            let replays = MAX_REPLAYED_EVENTS / outcome.events.max(1);
            let shrunk = outcome.shrink_within(u32::try_from(replays).unwrap_or(u32::MAX).max(50));
            let title = language::in_english(|| failure.told());
            let scenario = shrunk.scenario(&title).map_or(String::new(), |scenario| scenario.to_string());
            return format!("found {} {}\n{scenario}", seed - from + 1, outcome.deeds.len());
        }
        if is_late() {
            return format!("nothing {} {events} {partly_checked}", seed - from + 1);
        }
    }
    String::new()
}

fn plan(flaw: Option<Flaw>, seed: u64) -> Plan {
    flaw.map_or_else(|| Plan::new(seed), |flaw| Hunt { flaw }.plan_until_harm(seed))
}

/// How the run with this seed fails. None in English, where the title of its scenario says that.
pub(super) fn failure_to_translate(flaw: Option<Flaw>, seed: u64) -> Option<TrialFailure> {
    if language::tag() == "en" { None } else { plan(flaw, seed).run().failure }
}

/// The numbers in an answer.
pub(crate) fn values(answer: &str) -> impl Iterator<Item = u64> {
    answer.split_whitespace().map_while(|value| value.parse().ok())
}
