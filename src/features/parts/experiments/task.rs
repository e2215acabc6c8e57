//! The work of the Experiments panel: measuring in many runs, and the search for a violation.

use player::{Place, Spotlight};
use raft::{Flaw, Flaws};
use scenario::{Scenario, Statement};
use sim::BranchId;
use swarm::Trouble;
use trials::{Chance, Question, Survey, cluster_of};

use super::decision::{PastChances, run_up_to_here};
use super::job::{ExploreEnd, Explored};
use super::{Job, State, job};
use crate::effect::{Download, Picture, PictureForm};
use crate::features::prelude::*;
use crate::features::shared::screen::Redraw;

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        super::panel::experiments(&cx.for_feature(), on)
    }

    fn sync(&mut self, player: &Player, screen: &mut Screen) {
        self.chances(player).clone_into(&mut screen.tools.chances);
    }

    fn begin_run(&mut self) {
        self.trouble = None;
    }

    /// Does the next random fault when its time has come. In the past, it waits.
    fn tick(&mut self, _: u64, player: &mut Player, _: &mut Screen) {
        if let Some(trouble) =
            self.trouble.as_mut().filter(|_| player.time_passes().is_some() && player.run.is_at_end())
            && let Some(action) = trouble.next(player.world())
        {
            // It may be impossible at the moment. Then the next one follows.
            let _ = player.run.act(action);
        }
    }
}

/// Where a visit to everything began.
pub(super) struct Origin {
    /// The run, its branch, and the flaws.
    of: (u64, BranchId, Flaws),
    moment: Moment,
    /// The scenario that repeats the run up to there.
    scenario: String,
    limits: Limits,
}

/// How many timeouts, requests and crashes there may be.
pub(super) type Limits = [u8; 3];

/// Unless the visitor chooses the limits, they grow as long as there is time. How long each of them takes depends on the
/// cluster: on the number of servers, and on the messages in flight.
const GROWING: [Limits; 4] = [[1, 0, 0], [1, 1, 0], [1, 1, 1], [2, 1, 1]];

/// A visit to everything ends after this time, even if there is more.
const MAX_MS: u64 = 8_000;

/// The search for a violation.
#[derive(Default)]
pub struct SearchState {
    /// The number of runs so far.
    pub runs: u64,
    /// The number of their events.
    pub events: u64,
    /// The run that breaks a guarantee.
    pub found: Option<FoundRun>,
}

/// A run that breaks a guarantee.
pub struct FoundRun {
    /// The scenario, shortened to what is needed.
    pub scenario: Scenario,
    /// The number of actions before that.
    pub actions: u64,
}

impl FoundRun {
    /// The actions that are needed.
    pub fn actions(&self) -> impl Iterator<Item = &Statement> {
        let statements = self.scenario.lines.iter().map(|line| &line.statement);
        statements.filter(|statement| matches!(statement, Statement::Do(_)))
    }

    /// When the guarantee breaks: the number of events, and the last line.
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
    pub(super) fn suspect(&mut self, flaw: Option<Flaw>, screen: &mut Screen) {
        self.end_task(Job::Search, screen);
        self.flaw = flaw;
        self.search = SearchState::default();
    }

    pub(super) fn search(&mut self, screen: &mut Screen) {
        self.search = SearchState::default();
        self.begin_task(Job::Search, screen);
    }

    pub(super) fn begin_trouble(&mut self, player: &mut Player) {
        self.trouble = Some(Trouble::new(player.world()));
        player.set_playing(true);
    }

    /// Chooses how much may happen while everything is visited.
    pub(super) fn bound(&mut self, limit: usize, most: u8, screen: &mut Screen) {
        self.end_task(Job::Explore, screen);
        let mut limits = self.limits();
        limits[limit] = most;
        self.limits = Some(limits);
        self.explored = None;
    }

    pub(super) fn stop_task(&mut self, screen: &mut Screen) {
        if self.task.take().is_some() {
            screen.effects.push(SideEffect::DismissHelper);
        }
    }

    /// The helper has done some of the work.
    pub(super) fn on_worker_message(&mut self, request: u64, answer: &str, ms: u64, screen: &mut Screen) {
        if request == self.requests && self.task.is_some() {
            self.spent_ms += ms;
            self.task = self.note_answer(answer);
            self.request(screen);
        }
        if self.task.is_some() {
            // This happens several times a second.
            screen.redraw = Redraw::Panel;
        }
    }

    pub(super) fn save_curves(&self, screen: &mut Screen) {
        let picture = Picture { selector: ".curves svg", name: self.file_name(), form: PictureForm::Svg };
        screen.effects.push(SideEffect::SavePicture(picture));
    }

    pub(super) fn save_values(&self, screen: &mut Screen) {
        if let Some(survey) = &self.survey {
            let name = format!("{}.csv", self.file_name());
            screen.effects.push(SideEffect::Save(Download { name, kind: "text/csv", text: survey.csv() }));
        }
    }

    pub(super) fn explore(&mut self, player: &mut Player, screen: &mut Screen) {
        if let Some(scenario) = run_up_to_here(player) {
            let limits = self.limits.unwrap_or(GROWING[0]);
            let (of, moment) = (explorable(player), player.run.moment());
            self.origin = Some(Origin { of, moment, scenario, limits });
            self.explored = None;
            self.begin_task(Job::Explore, screen);
        }
    }

    /// The limits that the visitor has chosen, or those of the latest answer.
    pub(super) fn limits(&self) -> Limits {
        let answered = || self.explored.as_ref().map(|(_, limits)| *limits);
        self.limits.or_else(answered).unwrap_or(GROWING[0])
    }

    /// What a visit to everything has found on this branch, and where it began.
    pub(super) fn explored(&self, player: &Player) -> Option<(&Explored, Moment)> {
        let origin = self.origin.as_ref().filter(|origin| origin.of == explorable(player))?;
        Some((&self.explored.as_ref()?.0, origin.moment))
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

    /// Requests the next piece of work, or dismisses the helper.
    fn request(&mut self, screen: &mut Screen) {
        let Some(job) = self.job() else {
            return screen.effects.push(SideEffect::DismissHelper);
        };
        self.requests += 1;
        screen.effects.push(SideEffect::Request(self.requests, job));
    }

    /// A run of the experiment: on this curve, at this point, with this seed.
    pub(super) fn trial(&self, curve: usize, point: usize, seed: u64) -> Option<Scenario> {
        let survey = self.survey.as_ref()?;
        Some(survey.trial_of(survey.curves().get(curve)?.points.get(point)?, seed).scenario())
    }

    /// Opens the run that breaks a guarantee, and the evidence.
    pub(super) fn watch_found(&self, player: &mut Player, screen: &mut Screen) {
        let Some(found) = &self.search.found else {
            return;
        };
        let end = found.end();
        open_run(&found.scenario, end.map(|(_, line)| line), player, screen);
        if let Some((events, _)) = end {
            player.spotlight = Spotlight::Awaited(Moment { events, at: Time::ZERO }, None);
            screen.focus(Focus::Evidence);
        }
    }

    /// Notes an answer, and returns what is left to do.
    fn note_answer(&mut self, answer: &str) -> Option<Job> {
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
            Job::Explore => self.hear_of_everything(Explored::parse(answer)?).then_some(Job::Explore),
            Job::Search => {
                let (first, scenario) = job::first_line(answer);
                let (word, numbers) = first.split_once(' ')?;
                let [runs, number] = job::values(numbers).collect::<Vec<_>>()[..] else { return None };
                self.search.runs += runs;
                if word == "nothing" {
                    self.search.events += number;
                    return Some(Job::Search);
                }
                let scenario = Scenario::parse(scenario).ok();
                self.search.found = scenario.map(|scenario| FoundRun { scenario, actions: number });
                None
            }
        }
    }

    /// Notes how far a visit to everything got. True if there is more to do.
    fn hear_of_everything(&mut self, mut explored: Explored) -> bool {
        let Some(origin) = &mut self.origin else { return false };
        let limits = origin.limits;
        let larger = GROWING.iter().skip_while(|known| **known != limits).nth(1);
        let is_late = MAX_MS <= self.spent_ms;
        let goes_on = match (&explored.end, larger) {
            (None, _) => !is_late,
            (Some(ExploreEnd::Safe), Some(larger)) if self.limits.is_none() && !is_late => {
                origin.limits = *larger;
                true
            }
            _ => false,
        };
        // The answer for smaller limits is better than none for these.
        let is_open = matches!(explored.end, None | Some(ExploreEnd::TooMany));
        let has_answer = matches!(self.explored, Some((Explored { end: Some(_), .. }, _)));
        if !is_open || !has_answer {
            explored.end = explored.end.or((!goes_on).then_some(ExploreEnd::TooMany));
            self.explored = Some((explored, limits));
        }
        goes_on
    }

    /// The next request to the helper; see [`job::work`].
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
                let Origin { scenario, limits: [timeouts, requests, crashes], .. } = self.origin.as_ref()?;
                format!("explore {timeouts} {requests} {crashes}\n{scenario}")
            }
            Job::Search => {
                format!("search {} {}", self.flaw.map_or("none", Flaw::name), self.search.runs + 1)
            }
        })
    }

    /// *raft-takeover*
    fn file_name(&self) -> String {
        format!("raft-{}", self.question.name())
    }
}

fn explorable(player: &Player) -> (u64, BranchId, Flaws) {
    (player.runs, player.run.branch().id(), player.world().setup().flaws())
}

/// Opens a run of the experiment at its last action.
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
