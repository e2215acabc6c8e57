//! Draws the Experiments panel: the charts of measurements over many runs, and the searches for violations.

use raft::Flaw;
use scenario::{Statement, flaw_does};
use swarm::TrialFailure;
use trials::{Chance, Question, Survey};

use super::curves::{Curves, Diagram};
use super::decision::outcomes;
use super::job::{ExploreEnd, Explored};
use super::task::FoundRun;
use super::{Job, State};
use crate::features::experiments;
use crate::features::prelude::*;
use crate::features::shared::draw::menu;
use crate::ui::aloud;

pub(super) fn experiments(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    use experiments::Command::*;
    let state = cx.state;
    let questions = Question::ALL
        .map(|question| (translated(question.title()).to_owned(), ChooseQuestion(question).into()));
    let survey = state.survey.as_ref().filter(|survey| 0 < survey.done());
    let (words, due) = announcement(cx);
    html! {
        <div role="group" class="experiments" aria-label={translated("Experiments")} tabindex="0">
            <div class="unseen" data-say="">{ aloud(words, due) }</div>
            <div class="acts">
                { menu("question", translatable("Question"), questions.into(), ChooseQuestion(state.question), on) }
                { cx.view.visible_buttons([Measure, StopMeasuring], on) }
                if let Some(survey) = state.survey.as_ref().filter(|_| state.task == Some(Job::Measure)) {
                    <progress value={survey.done().to_string()} max={survey.count().to_string()} aria-label={translated("Runs")} />
                    <span>{ progress(state) }</span>
                }
            </div>
            <p>{ state.question.method() }</p>
            if let Some(survey) = survey {
                <Curves diagram={Rc::new(Diagram::new(survey))} {on} />
                <div class="acts">{ cx.view.visible_buttons([SaveCurves, SaveValues], on) }</div>
            }
            { table(&survey.map_or(Vec::new(), Survey::table)) }
            { trace_back(cx, on) }
            { search(cx, on) }
            { explore(cx, on) }
        </div>
    }
}

/// The time between two progress announcements for screen readers.
const ANNOUNCEMENT_INTERVAL_MS: u64 = 15_000;

/// The text for screen readers, and a value that controls when the text is announced. The text is only announced when that value
/// changes: when a task starts, at regular intervals, and when the task ends. The visible numbers change several times a second, which
/// is too often to announce.
fn announcement(cx: &FeatureContext<State>) -> (String, (Option<Job>, u64)) {
    let state = cx.state;
    let (prefix, result) = match state.latest {
        None => ("", String::new()),
        Some(Job::Measure) => (translated("Measuring. "), progress(state)),
        Some(Job::Search) => (translated("Searching. "), search_summary(cx)),
        Some(Job::Decide) => (translated("Going back. "), decision_summary(cx)),
        Some(Job::Explore) => (translated("Trying every order. "), exploration_summary(cx)),
    };
    let prefix = if state.task.is_some() { prefix } else { "" };
    (format!("{prefix}{result}"), (state.task, state.spent_ms / ANNOUNCEMENT_INTERVAL_MS))
}

/// Describes the progress of a measurement and the estimated time left. Once the measurement has stopped, gives the number of runs.
fn progress(state: &State) -> String {
    let Some(survey) = &state.survey else { return String::new() };
    let (done, all) = (survey.done(), survey.count());
    if state.task != Some(Job::Measure) {
        return tr!("{} measured.", count_runs(done));
    }
    let left_ms = (state.spent_ms * (all - done)).checked_div(done);
    let runs = tr!("{} of {} runs", text::thousands(done), text::thousands(all));
    match left_ms {
        Some(ms) => tr!("{runs}, {} s left", ms.div_ceil(1_000)),
        None => runs,
    }
}

fn count_runs(number: u64) -> String {
    if number == 1 { tr!("1 run") } else { tr!("{} runs", text::thousands(number)) }
}

/// The progress or the result of the exhaustive search, in words.
fn exploration_summary(cx: &FeatureContext<State>) -> String {
    let Some((Explored { states, depth, elected, end, .. }, from)) = cx.state.explored(cx.player) else {
        return String::new();
    };
    let now = cx.player.run.moment();
    let here = if from == now { String::new() } else { tr!("From {} s on: ", text::seconds(from.at)) };
    let states = if *states == 1 { tr!("1 state") } else { tr!("{} states", text::thousands(*states)) };
    let leaders = match elected.len() {
        0 => tr!("No server can be elected"),
        1 => tr!("Only {} can be elected", text::servers(*elected)),
        _ => tr!("{} can be elected", text::servers(*elected)),
    };
    here + &match end {
        None => tr!("{states} so far, and all guarantees hold."),
        Some(ExploreEnd::Safe) => {
            tr!(
                "{states}, up to {depth} steps away. Within these limits, no guarantee can be broken. {leaders}."
            )
        }
        Some(ExploreEnd::TooMany) => tr!(
            "{states}, including every state up to {depth} steps away. None of them breaks a guarantee. Lower the limits to check the remaining states, too."
        ),
        Some(ExploreEnd::Broken(property, story)) => {
            tr!("{} can be broken in {} steps. The shortest example:", translated(property), story.len())
        }
        Some(ExploreEnd::Impossible(why)) => tr!("{}.", text::capitalize(why)),
    }
}

/// The event that decided the outcome, in words.
fn decision_summary(cx: &FeatureContext<State>) -> String {
    let Some(decision) = cx.state.decision_here(cx.player) else {
        return String::new();
    };
    let percent = |chance: Chance| chance.permille / 10;
    match decision.chances.step() {
        Some([before, _]) if before.moment.events == 0 => tr!(
            "The outcome was decided at the beginning, when the servers set their timers. Before that, the chance that {} was {} %.",
            decision.outcome,
            percent(before)
        ),
        Some([before, after]) => tr!(
            "At {} s, one event raised the chance that {} from {} % to {} %.",
            text::seconds(after.moment.at),
            decision.outcome,
            percent(before),
            percent(after)
        ),
        None if decision.chances.known().len() < 2 => String::new(),
        None => tr!("The outcome was already decided at the start."),
    }
}

/// The progress or the result of the search for a violation, in words.
fn search_summary(cx: &FeatureContext<State>) -> String {
    let search = &cx.state.search;
    let runs = count_runs(search.runs);
    match &search.found {
        Some(found) => {
            let title = found.scenario.title.as_ref().map_or("", |title| title.as_str());
            let failure = found.failure.as_ref().map_or_else(|| title.to_owned(), TrialFailure::told);
            let (before, now) = (found.actions, found.actions().count() as u64);
            let effort = match now < before {
                true => tr!("Found after {runs}, then shortened from {before} actions to {now}."),
                false => tr!("Found after {runs}."),
            };
            [failure, effort].join(language::gap())
        }
        None if search.runs == 0 => String::new(),
        None => {
            let mut result = tr!("{runs} with {} events, and no violation.", text::thousands(search.events));
            if 0 < search.partly_checked {
                result += language::gap();
                result += &tr!(
                    "Some checks were skipped in {} of them, for example after a command was sent twice without a session.",
                    text::thousands(search.partly_checked)
                );
            }
            result
        }
    }
}

/// The maximum number of actions to list for a failing run. Few failing runs have more.
const MAX_LISTED_ACTIONS: usize = 12;

/// The lines that list the actions of the failing run that the search found.
fn action_lines(found: &FoundRun) -> Vec<String> {
    let line = |statement: &Statement| statement.to_string().split_whitespace().collect::<Vec<_>>().join(" ");
    let mut action_lines: Vec<String> = found.actions().take(MAX_LISTED_ACTIONS).map(line).collect();
    let more = found.actions().count() - action_lines.len();
    action_lines.extend((0 < more).then(|| tr!("… and {more} more")));
    action_lines
}

/// Draws the results as a table. The first row holds the column headings.
fn table(rows: &[Vec<String>]) -> Html {
    let Some((head, rows)) = rows.split_first() else {
        return Html::default();
    };
    html! {
        <div class="values">
            <table>
                <thead><tr>for cell in head { <th scope="col">{ cell }</th> }</tr></thead>
                <tbody>
                    for row in rows {
                        <tr>
                            for (column, cell) in row.iter().enumerate() {
                                if column == 0 { <th scope="row">{ cell }</th> } else { <td>{ cell }</td> }
                            }
                        </tr>
                    }
                </tbody>
            </table>
        </div>
    }
}

fn trace_back(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    use experiments::Command::{ChooseOutcome, Decide, StopDeciding, ToDecision};
    let outcomes = outcomes(cx.player).into_iter().enumerate();
    let outcomes: Vec<_> = outcomes.map(|(index, (words, _))| (words, ChooseOutcome(index).into())).collect();
    let chosen = ChooseOutcome(cx.state.outcome.min(outcomes.len() - 1));
    html! {
        <section>
            <h2>{ translated("When was the outcome decided?") }</h2>
            <div class="acts">
                { menu("outcome", translatable("Outcome"), outcomes, chosen, on) }
                { cx.view.visible_buttons([Decide, StopDeciding, ToDecision], on) }
            </div>
            <p>{ translated("Choose an outcome, and the playground finds the event that decided it. The run is replayed two hundred times from each of several earlier moments, with new random timeouts and delays.") }</p>
            if let Some(decision) = cx.state.decision_here(cx.player) {
                <Curves diagram={Rc::new(Diagram::of_chances(decision))} {on} />
            }
            <p>{ decision_summary(cx) }</p>
        </section>
    }
}

/// The name and the maximum of each limit of the exhaustive search.
const LIMITS: [(&str, u8); 3] =
    [(translatable("timeouts"), 4), (translatable("requests"), 3), (translatable("crashes"), 3)];

fn explore(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    use experiments::Command::{Explore, SetLimit, StopExploring};
    let limit = |(index, (name, max)): (usize, (&'static str, u8))| {
        let items = (0..=max).map(|count| (count.to_string(), SetLimit(index, count).into()));
        let chosen = SetLimit(index, cx.state.limits()[index]);
        html! { <>{ menu(name, name, items.collect(), chosen, on) }<span>{ translated(name) }</span></> }
    };
    html! {
        <section>
            <h2>{ translated("What can happen from here?") }</h2>
            <div class="acts">
                { for LIMITS.into_iter().enumerate().map(limit) }
                { cx.view.visible_buttons([Explore, StopExploring], on) }
            </div>
            <p>{ translated("Try every possible order of events from this moment, including lost, delayed and duplicated messages. The search takes much longer if you add servers or raise the limits.") }</p>
            <p>{ exploration_summary(cx) }</p>
            if let Some((Explored { end: Some(ExploreEnd::Broken(_, story)), .. }, _)) = cx.state.explored(cx.player) {
                <ol>for line in story { <li>{ line }</li> }</ol>
            }
        </section>
    }
}

fn search(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    use experiments::Command::{ChooseFlaw, Search, StartFaults, StopFaults, StopSearch, WatchFound};
    let name = |flaw: Option<Flaw>| flaw.map_or(translated("none"), Flaw::name).replace('-', " ");
    let flaws = [None].into_iter().chain(Flaw::ALL.map(Some));
    let flaws = flaws.map(|flaw| (name(flaw), ChooseFlaw(flaw).into()));
    html! {
        <section>
            <h2>{ translated("Can random faults break it?") }</h2>
            <div class="acts">
                <span>{ translated("Flaw") }</span>
                { menu("suspect", translatable("Flaw"), flaws.collect(), ChooseFlaw(cx.state.flaw), on) }
                { cx.view.visible_buttons([Search, StopSearch, WatchFound, StartFaults, StopFaults], on) }
            </div>
            <p>{ translated("Run new clusters with random faults until a guarantee breaks. Choose a flaw to add a deliberate bug. Without a flaw, nothing should ever break.") }</p>
            if let Some(flaw) = cx.state.flaw {
                <p>{ tr!("{}.", text::capitalize(translated(flaw_does(flaw)))) }</p>
            }
            <p>{ search_summary(cx) }</p>
            if let Some(found) = &cx.state.search.found {
                <ol>for line in action_lines(found) { <li><code>{ line }</code></li> }</ol>
            }
        </section>
    }
}

#[cfg(test)]
mod tests;
