//! Restores a session, step by step.

use std::vec;

use raft::Time;
use scenario::{Director, Instruction, Statement};
use sim::{BranchId, Moment, ServerAction, Target};

use super::{SavedBranch, Session, SessionError};
use crate::{Arrival, Destination, Experiment, Extension, Ran};

/// An incremental loader that restores a session. [`Opening::go_on`] continues it.
///
/// Everything is replayed in a new experiment. If Raft was corrected since the session was saved, the
/// events may differ. Then actions are replayed at their virtual times, and those that no longer apply are
/// skipped.
pub struct Opening {
    session: Session,
    experiment: Experiment,
    /// The watcher to add if the replay has to begin again.
    extension: Option<Box<dyn Extension>>,
    tasks: vec::IntoIter<OpeningTask>,
    /// The current task.
    task: Option<OpeningTask>,
    /// The branches restored so far.
    branches: Vec<BranchId>,
    /// The number of events replayed, and the total.
    done: u64,
    all: u64,
    /// The rules of earlier versions that are still to be tried, the last ones first.
    earlier: Vec<Rules>,
    /// Whether actions are replayed at their times instead of their events.
    by_time: bool,
    /// For each branch, the actions up to its end: the event count then, and the moment now.
    moved: Vec<Vec<(u64, Moment)>>,
    has_changed: bool,
    skipped: Vec<(Time, Instruction)>,
}

/// How earlier versions differ.
#[derive(Clone, Copy, Default)]
struct Rules {
    /// Lines of the scenario can take effect in part.
    in_parts: bool,
    /// There are no [safeguards](sim::Setup::safeguards).
    unguarded: bool,
}

/// A step of restoring a session. Branches are given by their indexes.
#[derive(Clone)]
enum OpeningTask {
    /// Start a seek to a moment on a branch.
    BeginSeek(usize, Moment),
    /// Finish the seek to that moment.
    FinishSeek(usize, Moment),
    /// Run to a moment.
    RunTo(Moment),
    /// Execute a line.
    Do(usize, u32, Moment, Instruction),
    /// Register the cursor's branch.
    Register(usize),
    /// Compare the digest.
    Compare,
}

impl Opening {
    /// Starts to restore a session.
    ///
    /// # Errors
    ///
    /// If the session has too many events.
    pub fn new(session: Session) -> Result<Opening, SessionError> {
        let all = session.events();
        if Session::MAX_EVENTS < all {
            return Err(SessionError::TakesTooLong(all));
        }
        Ok(Opening {
            experiment: session.begin(Rules::default())?,
            extension: None,
            tasks: session.tasks().into_iter(),
            earlier: session.earlier_rules(),
            session,
            task: None,
            branches: Vec::new(),
            done: 0,
            all,
            by_time: false,
            moved: Vec::new(),
            has_changed: false,
            skipped: Vec::new(),
        })
    }

    /// Adds a watcher to the experiment. Before [`Opening::go_on`], this saves the second replay of [`Experiment::attach`].
    pub fn attach(&mut self, extension: Box<dyn Extension>) {
        self.experiment.attach(extension.clone());
        self.extension = Some(extension);
    }

    /// Continues by about `max_steps` events. True when it is done.
    ///
    /// # Errors
    ///
    /// If the run has far more events than the session says.
    pub fn go_on(&mut self, max_steps: u64) -> Result<bool, SessionError> {
        let mut left = max_steps;
        while let Some(task) = self.task.take().or_else(|| self.tasks.next()) {
            let is_done = if self.by_time {
                self.run_task_by_time(&task, &mut left)?
            } else {
                match self.run_task_exactly(&task, &mut left) {
                    Ok(is_done) => is_done,
                    Err(_) => self.restart()?,
                }
            };
            if !is_done {
                self.task = Some(task);
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// The progress in percent.
    #[must_use]
    pub fn percent(&self) -> u64 {
        100 * self.done.min(self.all) / self.all.max(1)
    }

    /// Whether the run differs from the saved one, because Raft was corrected since.
    #[must_use]
    pub fn has_changed(&self) -> bool {
        self.has_changed
    }

    /// The actions that no longer apply, with their times.
    #[must_use]
    pub fn skipped(&self) -> &[(Time, Instruction)] {
        &self.skipped
    }

    /// The experiment. It is complete once [`Opening::go_on`] has returned true.
    #[must_use]
    pub fn finish(self) -> Experiment {
        self.experiment
    }

    // ── Exact replay ──

    /// Runs a task, and returns whether it is done. Fails if anything differs from the session.
    fn run_task_exactly(&mut self, task: &OpeningTask, left: &mut u64) -> Result<bool, SessionError> {
        match task {
            OpeningTask::BeginSeek(index, moment) => self.begin_seek(*index, Target::Moment(*moment)),
            OpeningTask::FinishSeek(_, moment) => {
                if self.experiment.go_on(std::mem::take(left)) == Arrival::Underway {
                    return Ok(false);
                }
                return self.is_at(*moment);
            }
            OpeningTask::RunTo(moment) => {
                while self.experiment.world().events() < moment.events {
                    if *left == 0 {
                        return Ok(false);
                    }
                    if moment.at < self.experiment.world().now() {
                        return Err(SessionError::LeadsElsewhere);
                    }
                    *left -= 1;
                    self.done += 1;
                    if !self.experiment.step() {
                        return Err(SessionError::LeadsElsewhere);
                    }
                }
                // Each rest ends when a line of the scenario runs out of time.
                let mut rested = None;
                while rested != Some(self.experiment.moment()) {
                    rested = Some(self.experiment.moment());
                    self.experiment.rest_until(moment.at);
                }
                return self.is_at(*moment);
            }
            OpeningTask::Do(_, line, _, instruction) => {
                self.act(instruction).ok_or(SessionError::CannotDo(*line))?;
            }
            OpeningTask::Register(index) => {
                let branch = self.experiment.branch().id();
                if self
                    .branches
                    .iter()
                    .position(|known| *known == branch)
                    .is_some_and(|known| known != *index)
                {
                    return Err(SessionError::LeadsElsewhere);
                }
                self.register(*index);
            }
            OpeningTask::Compare if self.session.is_observed && !self.is_same() => {
                return Err(SessionError::LeadsElsewhere);
            }
            OpeningTask::Compare => {}
        }
        Ok(true)
    }

    fn is_at(&self, moment: Moment) -> Result<bool, SessionError> {
        if self.experiment.moment() == moment { Ok(true) } else { Err(SessionError::LeadsElsewhere) }
    }

    // ── Replay by time ──

    /// Restarts the replay: first with the rules of earlier versions, and then by time.
    fn restart(&mut self) -> Result<bool, SessionError> {
        let rules = self.earlier.pop();
        self.by_time = rules.is_none();
        self.experiment = self.session.begin(rules.unwrap_or_default())?;
        if let Some(extension) = self.extension.clone() {
            self.experiment.attach(extension);
        }
        self.tasks = self.session.tasks().into_iter();
        self.done = 0;
        self.branches.clear();
        Ok(true)
    }

    /// Runs a task by virtual time, and returns whether it is done. Tolerates differences from the session.
    fn run_task_by_time(&mut self, task: &OpeningTask, left: &mut u64) -> Result<bool, SessionError> {
        match task {
            OpeningTask::BeginSeek(index, moment) => self.begin_seek(*index, self.target(*index, *moment)),
            OpeningTask::FinishSeek(index, moment) => {
                if self.experiment.go_on(*left) == Arrival::Underway {
                    return Ok(false);
                }
                if let Target::Time(_) = self.target(*index, *moment) {
                    return self.run_to(*moment, left);
                }
            }
            OpeningTask::RunTo(moment) => return self.run_to(*moment, left),
            OpeningTask::Do(index, _, then, instruction) => {
                let now = self.experiment.moment();
                if self.act(instruction).is_none() {
                    self.skipped.push((then.at, instruction.clone()));
                }
                self.moved_actions(*index).push((then.events, now));
            }
            OpeningTask::Register(index) => self.register(*index),
            OpeningTask::Compare => {
                self.has_changed = !self.is_same() || !self.skipped.is_empty();
            }
        }
        Ok(true)
    }

    /// The starting point for a moment on a branch: just before its time, or, if there was a later action
    /// at the same time, the moment before that action.
    fn target(&self, index: usize, moment: Moment) -> Target {
        let later =
            self.moved.get(index).into_iter().flatten().filter(|(events, _)| moment.events <= *events);
        let next = later.map(|(_, now)| *now).min().filter(|next| next.at == moment.at);
        next.map_or(Target::Time(just_before(moment.at)), Target::Moment)
    }

    /// The actions up to the end of a branch, including those on its parent before it split off.
    fn moved_actions(&mut self, index: usize) -> &mut Vec<(u64, Moment)> {
        while self.moved.len() <= index {
            let SavedBranch { parent, actions, .. } = &self.session.branches[self.moved.len()];
            let fork = actions.first().map_or(0, |(_, fork, _)| fork.events);
            let before = parent.iter().flat_map(|parent| &self.moved[*parent]);
            let before = before.filter(|(events, _)| *events < fork).copied().collect();
            self.moved.push(before);
        }
        &mut self.moved[index]
    }

    /// Runs to the time of a moment. If the number of earlier events is the same as then, it also takes the
    /// same number of events at this time. Otherwise, it takes them all.
    fn run_to(&mut self, moment: Moment, left: &mut u64) -> Result<bool, SessionError> {
        let before = self.experiment.world().events();
        let mut ran = self.experiment.run(just_before(moment.at), *left, |_| false);
        if ran == Ran::Through {
            let is_there = |now: &Experiment| now.world().events() == moment.events;
            ran = match is_there(&self.experiment) {
                true => Ran::Stopped,
                false => self.experiment.run(moment.at, *left, is_there),
            };
            self.experiment.rest_until(moment.at);
        }
        let went = self.experiment.world().events() - before;
        (self.done, *left) = (self.done + went, left.saturating_sub(went));
        // No correction doubles the number of events. These times are made up, and the run could take
        // forever.
        if 2 * self.all + 10_000 < self.done {
            return Err(SessionError::LeadsElsewhere);
        }
        Ok(ran != Ran::OutOfSteps)
    }

    // ── Shared by both ──

    fn begin_seek(&mut self, index: usize, target: Target) {
        let branch = self.branches[index];
        self.experiment.set_out(Destination::On(branch, target)).expect("no branch is deleted on the way");
    }

    fn is_same(&self) -> bool {
        self.experiment.world().digest() == self.session.digest
    }

    /// Executes an instruction. None if it is impossible.
    fn act(&mut self, instruction: &Instruction) -> Option<()> {
        for action in instruction.actions(self.experiment.world()).ok()? {
            self.experiment.act(action).ok()?;
        }
        Some(())
    }

    /// Registers the cursor's branch at an index. It gets its name if that is free.
    fn register(&mut self, index: usize) {
        let branch = self.experiment.branch().id();
        if !self.branches.contains(&branch) {
            let name = &self.session.branches[index].name;
            self.experiment.rename(branch, name).expect("the cursor is on it");
        }
        self.branches.truncate(index);
        self.branches.push(branch);
    }
}

fn just_before(time: Time) -> Time {
    Time::from_micros(time.as_micros().saturating_sub(1))
}

impl Session {
    /// The rules that it may have been saved with, the least likely first.
    fn earlier_rules(&self) -> Vec<Rules> {
        let in_scenario = self.scenario.lines.iter().filter_map(|line| match &line.statement {
            Statement::Do(instruction) | Statement::Try(instruction) => Some(instruction),
            _ => None,
        });
        let by_hand =
            self.branches.iter().flat_map(|branch| &branch.actions).map(|(_, _, instruction)| instruction);
        let is_guarded = in_scenario.chain(by_hand).any(|instruction| {
            use ServerAction::{ForceNewCluster, MakeWitness, Restore};
            matches!(instruction, Instruction::Servers(ForceNewCluster | Restore | MakeWitness, _))
        });
        let all = [(true, true), (true, false), (false, true)]
            .map(|(in_parts, unguarded)| Rules { in_parts, unguarded });
        all.into_iter().filter(|rules| is_guarded || !rules.unguarded).collect()
    }

    fn begin(&self, Rules { in_parts, unguarded }: Rules) -> Result<Experiment, SessionError> {
        let mut scenario = self.scenario.clone();
        scenario.setup.safeguards &= !unguarded;
        let director = Director::new(scenario);
        let director = if in_parts { director.in_parts() } else { director };
        Experiment::directed(director).map_err(|_| SessionError::LeadsElsewhere)
    }

    /// The number of events to replay.
    fn events(&self) -> u64 {
        let length = |saved: &SavedBranch| match (saved.parent, saved.actions.first()) {
            (Some(_), Some((_, fork, _))) => saved.end.events.saturating_sub(fork.events),
            _ => saved.end.events,
        };
        self.branches.iter().map(length).fold(0, u64::saturating_add)
    }

    fn tasks(&self) -> Vec<OpeningTask> {
        let mut tasks = Vec::new();
        for (index, SavedBranch { parent, actions, end, .. }) in self.branches.iter().enumerate() {
            if parent.is_none() {
                tasks.push(OpeningTask::Register(index));
            }
            for (number, (line, moment, instruction)) in actions.iter().enumerate() {
                match parent.filter(|_| number == 0) {
                    Some(parent) => {
                        tasks.extend([
                            OpeningTask::BeginSeek(parent, *moment),
                            OpeningTask::FinishSeek(parent, *moment),
                        ]);
                    }
                    None => tasks.push(OpeningTask::RunTo(*moment)),
                }
                tasks.extend([
                    OpeningTask::Do(index, *line, *moment, instruction.clone()),
                    OpeningTask::Register(index),
                ]);
            }
            tasks.push(OpeningTask::RunTo(*end));
        }
        let (index, moment) = self.shown;
        tasks.extend([
            OpeningTask::BeginSeek(index, moment),
            OpeningTask::FinishSeek(index, moment),
            OpeningTask::Compare,
        ]);
        tasks
    }
}
