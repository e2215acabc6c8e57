//! Runs long computations, such as experiments, in small pieces.
//!
//! Requests and answers are plain text, so any instance of the WebAssembly module can answer a request. `app::worker` sends each request to
//! a web worker (`www/element/program/background-worker.js`), or does the work on the page if a worker isn't available.
//!
//! The worker only produces English text. For other languages, the page replays the one run that the worker found and describes it again.

use std::cell::Cell;

use experiment::Experiment;
use explore::{Bounds, Start};
use raft::{Flaw, ServerId, ServerSet};
use scenario::{Condition, Scenario};
use swarm::{Hunt, Plan, TrialFailure};
use trials::{Chance, Past, Question, Survey};

/// Works on a request until `is_late` returns true, but always completes at least one simulated run. Returns the answer as text.
pub fn work(request: &str, is_late: impl Fn() -> bool) -> String {
    answer(request, is_late).unwrap_or_default()
}

fn answer(request: &str, is_late: impl Fn() -> bool) -> Option<String> {
    let (first, rest) = first_line(request);
    match first.split(' ').collect::<Vec<_>>()[..] {
        // Run the trials of an experiment on the cluster described in `rest`, starting with trial number `from`.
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
        // Estimate how likely the run is to reach `outcome` if its first `events` events are kept and the rest is random.
        ["decide", events] => {
            let (outcome, scenario) = rest.split_once('\n')?;
            let past = Past::new(Scenario::parse(scenario).ok()?, Condition::parse(outcome).ok()?);
            let Chance { moment, permille } = past.chance(events.parse().ok()?);
            Some(format!("{} {} {permille}", moment.events, moment.at.as_micros()))
        }
        // Search all states that are reachable from the end of a run, with at most this many timeouts, requests and crashes.
        ["explore", timeouts, requests, crashes] => {
            let limits = [timeouts.parse().ok()?, requests.parse().ok()?, crashes.parse().ok()?];
            Some(continue_exploring(request, rest, limits, is_late))
        }
        // Try random runs, with the named flaw if there is one, starting with the seed `from`, until a guarantee breaks.
        ["search", name, from] => Some(search(Flaw::named(name), from.parse().ok()?, is_late)),
        _ => None,
    }
}

/// Splits a text into its first line and the rest.
pub(super) fn first_line(text: &str) -> (&str, &str) {
    text.split_once('\n').unwrap_or((text, ""))
}

thread_local! {
    /// The unfinished exhaustive search and the request that started it. Repeating that request continues the search.
    static CURRENT_SEARCH: Cell<Option<(String, explore::Search)>> = const { Cell::new(None) };
}

/// An exhaustive search stops after this many states, so that it fits into a browser's memory.
const MAX_STATES: usize = 1_000_000;

/// Starts or continues an exhaustive search, and returns its progress as text.
///
/// The first line looks like `more 120000 17 2 3`: a status, the number of states, the depth, and the numbers of the servers that can be
/// elected. The status is `more` if the search is unfinished, `whole` if it is complete, and `large` if it has reached `MAX_STATES`.
///
/// The status `broken` means that there is a counterexample. The following lines give the violated property, the counterexample's moves
/// (encoded as numbers), and a description of each step.
///
/// If the search can't start, the answer is `not` followed by the reason.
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
    /// The number of states visited so far.
    pub states: u64,
    /// The search has visited every state that is at most this many steps from the start.
    pub depth: u64,
    /// The servers that become leader in at least one of the states visited so far.
    pub elected: ServerSet,
    /// The result, if the search is over.
    pub end: Option<ExploreEnd>,
    /// The steps of the counterexample, if there is one, each encoded as a number.
    moves: Vec<u64>,
}

/// The result of an exhaustive search.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ExploreEnd {
    /// Every state was visited, and every property holds.
    Safe,
    /// The search stopped early, because the states don't fit into memory or visiting them would take too long.
    TooMany,
    /// A property can be violated. The fields are the name of the property and the steps of a shortest counterexample.
    Broken(String, Vec<String>),
    /// The search can't start from this state, for the given reason.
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

    /// Regenerates the result's text in the visitor's language, because the worker only produces English.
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

/// The maximum number of events to replay while shrinking a failing run. Replaying this many takes one or two seconds.
const MAX_REPLAYED_EVENTS: u64 = 1_000_000;

/// Searches random runs for a violation, and returns the result as text.
///
/// If there is no violation, the answer looks like `nothing 20 9000 4`: the number of runs, the number of events, and the number of runs
/// that were only partly checked.
///
/// Otherwise the first line looks like `found 3 14`: the number of runs, and the number of actions in the failing run. The following lines
/// are a scenario with only the actions that are needed to cause the violation.
fn search(flaw: Option<Flaw>, from: u64, is_late: impl Fn() -> bool) -> String {
    let mut events = 0;
    let mut partly_checked = 0;
    for seed in from.. {
        let outcome = plan(flaw, seed).run();
        partly_checked += u64::from(!outcome.gaps.is_empty());
        events += outcome.events;
        if outcome.failure.is_some() {
            let replays = MAX_REPLAYED_EVENTS / outcome.events.max(1);
            let shrunk = outcome.shrink_within(u32::try_from(replays).unwrap_or(u32::MAX).max(50));
            let title =
                language::in_english(|| shrunk.failure.as_ref().map(TrialFailure::told).unwrap_or_default());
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

/// Finds the failure that the title of a shortened run describes in English, so that the page can describe it in the visitor's language.
/// A scenario shows only violations, so any other failure comes from the original run with this seed.
pub(super) fn failure_to_translate(found: &Scenario, flaw: Option<Flaw>, seed: u64) -> Option<TrialFailure> {
    let title = found.title.as_ref().filter(|_| language::tag() != "en")?;
    let is_described = |failure: &TrialFailure| {
        scenario::Text::new(&language::in_english(|| failure.told())).as_ref() == Some(title)
    };
    let violations = experiment::run(found, &mut |_, _| {}).ok()?.violations;
    let violation = violations.into_iter().map(TrialFailure::Violation).find(is_described);
    violation.or_else(|| plan(flaw, seed).run().failure.filter(is_described))
}

/// Parses the whitespace-separated numbers at the start of a worker's answer.
pub(crate) fn values(answer: &str) -> impl Iterator<Item = u64> {
    answer.split_whitespace().map_while(|value| value.parse().ok())
}
