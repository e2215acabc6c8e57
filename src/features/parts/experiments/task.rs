//! Starts and stops the background tasks of the Experiments panel, and records the worker's answers.

use player::{Place, Spotlight};
use raft::{Flaw, Flaws};
use scenario::{Scenario, Statement};
use sim::BranchId;
use swarm::{TrialFailure, Trouble};
use trials::{Chance, Question, Survey, cluster_of};

use super::decision::{PastChances, run_up_to_here};
use super::job::{ExploreEnd, Explored};
use super::{Job, State, job};
use crate::effect::{Download, Picture, PictureFormat};
use crate::features::prelude::*;
use crate::features::shared::screen::Redraw;
use crate::platform::picture::save_picture;

/// Where an exhaustive search began.
pub(super) struct ExplorationStart {
    /// The run number, the branch and the enabled flaws. The result of the search is only shown while all three are unchanged.
    key: (u64, BranchId, Flaws),
    moment: Moment,
    /// The text of a scenario that replays the run up to `moment`.
    scenario: String,
    limits: Limits,
}

/// The maximum numbers of timeouts, requests and crashes in an exhaustive search.
pub(super) type Limits = [u8; 3];

/// If the visitor hasn't chosen limits, the exhaustive search tries these in order until it runs out of time. How long each search takes
/// depends on the number of servers and on the messages in flight.
const DEFAULT_LIMITS: [Limits; 4] = [[1, 0, 0], [1, 1, 0], [1, 1, 1], [2, 1, 1]];

/// An exhaustive search stops after this time, even if there are unvisited states.
const MAX_EXPLORE_MS: u64 = 8_000;

/// The progress of the search for a violation in random runs.
#[derive(Default)]
pub struct SearchState {
    /// The number of runs so far.
    pub runs: u64,
    /// The total number of events in the runs so far.
    pub events: u64,
    /// The number of runs in which some check was skipped.
    pub partly_checked: u64,
    /// The run that breaks a guarantee, once the search has found one.
    pub found: Option<FoundRun>,
}

/// A run that breaks a guarantee.
pub struct FoundRun {
    /// The scenario, shrunk to the actions that are needed to break the guarantee.
    pub scenario: Scenario,
    /// The number of actions that the run had before it was shrunk.
    pub actions: u64,
    /// What went wrong in the run, kept so that the page can describe it in the visitor's language. `None` if the visitor's language is
    /// English, because the scenario's title already has an English description.
    pub failure: Option<TrialFailure>,
}

impl FoundRun {
    /// The actions that remain in the shrunk scenario.
    pub fn actions(&self) -> impl Iterator<Item = &Statement> {
        let statements = self.scenario.lines.iter().map(|line| &line.statement);
        statements.filter(|statement| matches!(statement, Statement::Do(_)))
    }

    /// Where the guarantee breaks: the number of events up to that point, and the number of the scenario's last line.
    fn end(&self) -> Option<(u64, u32)> {
        let events = self.scenario.lines.iter().rev().find_map(|line| match line.statement {
            Statement::At { event, .. } => event,
            _ => None,
        });
        Some((events?, self.scenario.lines.last()?.number))
    }
}

impl State {
    pub(super) fn choose_question(&mut self, question: Question, screen: &mut Screen) {
        self.end_task(Job::Measure, screen);
        self.question = question;
        self.survey = None;
    }

    pub(super) fn measure(&mut self, player: &Player, screen: &mut Screen) {
        let cluster = cluster_of(player.world());
        self.survey = Some(Survey::starting_from(self.question, cluster, Survey::TRIALS));
        self.begin_task(Job::Measure, screen);
    }

    /// Chooses the flaw for the search, or none.
    pub(super) fn choose_flaw(&mut self, flaw: Option<Flaw>, screen: &mut Screen) {
        self.end_task(Job::Search, screen);
        self.flaw = flaw;
        self.search = SearchState::default();
    }

    pub(super) fn search(&mut self, screen: &mut Screen) {
        self.search = SearchState::default();
        self.begin_task(Job::Search, screen);
    }

    pub(super) fn start_faults(&mut self, player: &mut Player) {
        self.faults = Some(Trouble::new(player.world()));
        player.set_playing(true);
    }

    /// Sets one limit of the exhaustive search.
    pub(super) fn set_limit(&mut self, limit: usize, max: u8, screen: &mut Screen) {
        self.end_task(Job::Explore, screen);
        let mut limits = self.limits();
        limits[limit] = max;
        self.limits = Some(limits);
        self.explored = None;
    }

    pub(super) fn stop_task(&mut self, screen: &mut Screen) {
        if self.task.take().is_some() {
            screen.effects.push(SideEffect::StopWorker);
        }
    }

    /// Handles the worker's answer, and requests the next piece of work.
    pub(super) fn on_worker_message(&mut self, request: u64, answer: &str, ms: u64, screen: &mut Screen) {
        if request == self.requests && self.task.is_some() {
            self.spent_ms += ms;
            self.task = self.record_answer(answer);
            self.request(screen);
        }
        if self.task.is_some() {
            // Answers arrive several times a second, so redraw only the panel.
            screen.redraw = Redraw::Panel;
        }
    }

    pub(super) fn save_curves(&self, screen: &mut Screen) {
        let picture = Picture { selector: ".curves svg", name: self.file_name(), form: PictureFormat::Svg };
        screen.effects.push(save_picture(picture));
    }

    pub(super) fn save_values(&self, screen: &mut Screen) {
        if let Some(survey) = &self.survey {
            let name = format!("{}.csv", self.file_name());
            screen.effects.push(SideEffect::Save(Download { name, kind: "text/csv", text: survey.csv() }));
        }
    }

    pub(super) fn explore(&mut self, player: &mut Player, screen: &mut Screen) {
        if let Some(scenario) = run_up_to_here(player) {
            let limits = self.limits.unwrap_or(DEFAULT_LIMITS[0]);
            let (key, moment) = (exploration_key(player), player.run.moment());
            self.exploration_start = Some(ExplorationStart { key, moment, scenario, limits });
            self.explored = None;
            self.begin_task(Job::Explore, screen);
        }
    }

    /// The limits that the visitor has chosen. If there are none, the limits of the latest result, or else the first default limits.
    pub(super) fn limits(&self) -> Limits {
        let answered = || self.explored.as_ref().map(|(_, limits)| *limits);
        self.limits.or_else(answered).unwrap_or(DEFAULT_LIMITS[0])
    }

    /// The result of the exhaustive search and the moment it started from. `None` if the run, the branch or the flaws have changed since.
    pub(super) fn explored(&self, player: &Player) -> Option<(&Explored, Moment)> {
        let exploration_start = self
            .exploration_start
            .as_ref()
            .filter(|exploration_start| exploration_start.key == exploration_key(player))?;
        Some((&self.explored.as_ref()?.0, exploration_start.moment))
    }

    pub(super) fn begin_task(&mut self, task: Job, screen: &mut Screen) {
        (self.task, self.latest) = (Some(task), Some(task));
        self.spent_ms = 0;
        self.request(screen);
    }

    fn end_task(&mut self, task: Job, screen: &mut Screen) {
        if self.task == Some(task) {
            self.stop_task(screen);
        }
    }

    /// Asks the worker for the next piece of work, or stops the worker if nothing is left to do.
    fn request(&mut self, screen: &mut Screen) {
        let Some(job) = self.job() else {
            return screen.effects.push(SideEffect::StopWorker);
        };
        self.requests += 1;
        screen.effects.push(SideEffect::Request(self.requests, job));
    }

    /// The scenario for one run of the experiment. `curve` and `point` are the indexes of a point in the chart, and `seed` selects one of
    /// the runs for that point.
    pub(super) fn trial(&self, curve: usize, point: usize, seed: u64) -> Option<Scenario> {
        let survey = self.survey.as_ref()?;
        Some(survey.trial_of(survey.curves().get(curve)?.points.get(point)?, seed).scenario())
    }

    /// Opens the failing run that the search found, and shows the evidence for its violation.
    pub(super) fn watch_found(&self, player: &mut Player, screen: &mut Screen) {
        let Some(found) = &self.search.found else {
            return;
        };
        let end = found.end();
        open_run(&found.scenario, end.map(|(_, line)| line), player, screen);
        if let Some((events, _)) = end {
            player.inspection.spotlight = Spotlight::awaiting(Moment { events, at: Time::ZERO }, None);
            screen.focus(Focus::Evidence);
        }
    }

    /// Records a result from the background worker. Returns the job if it needs more work, or `None` if the job is finished.
    fn record_answer(&mut self, answer: &str) -> Option<Job> {
        match self.task.filter(|_| !answer.is_empty())? {
            Job::Measure => {
                let survey = self.survey.as_mut()?;
                job::values(answer).for_each(|value| survey.note(value));
                (survey.done() < survey.count()).then_some(Job::Measure)
            }
            Job::Decide => {
                let chances = &mut self.decision.as_mut()?.chances;
                let [events, at, permille] = job::values(answer).collect::<Vec<_>>()[..] else { return None };
                chances.note(Chance { moment: Moment { events, at: Time::from_micros(at) }, permille });
                chances.next_events().map(|_| Job::Decide)
            }
            Job::Explore => self.record_exploration(Explored::parse(answer)?).then_some(Job::Explore),
            Job::Search => {
                let (first, scenario) = job::first_line(answer);
                let (word, numbers) = first.split_once(' ')?;
                let mut numbers = job::values(numbers);
                let (runs, number) = numbers.next().zip(numbers.next())?;
                self.search.runs += runs;
                if word == "nothing" {
                    self.search.events += number;
                    self.search.partly_checked += numbers.next()?;
                    return Some(Job::Search);
                }
                self.search.found = Scenario::parse(scenario).ok().map(|scenario| {
                    // The search tries the seeds 1, 2, 3 and so on, so the number of runs so far is also the seed of the failing run.
                    let failure = job::failure_to_translate(&scenario, self.flaw, self.search.runs);
                    FoundRun { scenario, actions: number, failure }
                });
                None
            }
        }
    }

    /// Records the progress of the exhaustive search. Returns true if the search should continue.
    fn record_exploration(&mut self, mut explored: Explored) -> bool {
        let Some(exploration_start) = &mut self.exploration_start else { return false };
        let limits = exploration_start.limits;
        explored.translate(&exploration_start.scenario, limits);
        let larger = DEFAULT_LIMITS.iter().skip_while(|known| **known != limits).nth(1);
        let is_late = MAX_EXPLORE_MS <= self.spent_ms;
        let continues = match (&explored.end, larger) {
            (None, _) => !is_late,
            (Some(ExploreEnd::Safe), Some(larger)) if self.limits.is_none() && !is_late => {
                exploration_start.limits = *larger;
                true
            }
            _ => false,
        };
        // The search may already have finished with smaller limits. Keep that result if the search with larger limits is incomplete.
        let is_open = matches!(explored.end, None | Some(ExploreEnd::TooMany));
        let has_answer = matches!(self.explored, Some((Explored { end: Some(_), .. }, _)));
        if !is_open || !has_answer {
            explored.end = explored.end.or((!continues).then_some(ExploreEnd::TooMany));
            self.explored = Some((explored, limits));
        }
        continues
    }

    /// The next request to the worker; see [`job::work`].
    fn job(&self) -> Option<String> {
        Some(match self.task? {
            Job::Measure => {
                let survey = self.survey.as_ref()?;
                let cluster = survey.cluster();
                format!("measure {} {} {}\n{cluster}", self.question.name(), Survey::TRIALS, survey.done())
            }
            Job::Decide => {
                let PastChances { condition, scenario, chances, .. } = self.decision.as_ref()?;
                format!("decide {}\n{condition}\n{scenario}", chances.next_events()?)
            }
            Job::Explore => {
                let ExplorationStart { scenario, limits: [timeouts, requests, crashes], .. } =
                    self.exploration_start.as_ref()?;
                format!("explore {timeouts} {requests} {crashes}\n{scenario}")
            }
            Job::Search => {
                format!("search {} {}", self.flaw.map_or("none", Flaw::name), self.search.runs + 1)
            }
        })
    }

    /// The name of saved files without an extension, such as *raft-takeover*.
    fn file_name(&self) -> String {
        format!("raft-{}", self.question.name())
    }
}

fn exploration_key(player: &Player) -> (u64, BranchId, Flaws) {
    (player.runs(), player.run.branch().id(), player.world().setup().flaws())
}

/// Opens a run of the experiment, and goes to the run's last action.
pub(super) fn open_trial(trial: Option<Scenario>, player: &mut Player, screen: &mut Screen) {
    let Some(trial) = trial else { return };
    let last = trial.lines.iter().rfind(|line| matches!(line.statement, Statement::Do(_)));
    open_run(&trial, last.map(|line| line.number), player, screen);
}

fn open_run(scenario: &Scenario, line: Option<u32>, player: &mut Player, screen: &mut Screen) {
    if let Err(errors) = player.begin_text(&scenario.to_string()) {
        return player.notify(errors.to_string());
    }
    screen.tab = screen.panels.first_tab();
    if let Some(line) = line {
        player.seek(Place::Line(line));
    }
}
