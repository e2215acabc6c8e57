//! Restores a session, step by step.

use std::vec;

use raft::Time;
use scenario::{Director, Instruction, Statement};
use sim::{BranchId, Moment, ServerAction, Target};

use super::{SavedBranch, Session, SessionError};
use crate::{Arrival, Destination, Experiment, Extension, Ran};

/// An incremental loader that restores a session. Call [`Opening::go_on`] until it returns true.
///
/// The whole session is replayed in a new experiment. If the Raft implementation was corrected after the session was saved, the
/// events may differ. In that case, actions are replayed at their virtual times, and actions that are no longer possible are
/// skipped.
pub struct Opening {
    session: Session,
    experiment: Experiment,
    /// The extension to attach again if the replay has to restart.
    extension: Option<Box<dyn Extension>>,
    tasks: vec::IntoIter<OpeningTask>,
    /// The current task.
    task: Option<OpeningTask>,
    /// The branches restored so far.
    branches: Vec<BranchId>,
    /// The number of events replayed so far. `all` is the total.
    done: u64,
    all: u64,
    /// If the replay differs from the saved session, an earlier version of the playground may have saved it. These are the behaviors of
    /// earlier versions that haven't been tried yet. The last item is tried first.
    earlier: Vec<Rules>,
    /// Whether actions are replayed at their virtual times, instead of at their event counts.
    by_time: bool,
    /// Maps the actions of the saved session to moments in this replay. There is one list per branch, with all actions up to the branch's
    /// end. Each item pairs an action's event count in the saved session with the action's moment in this replay.
    moved: Vec<Vec<(u64, Moment)>>,
    has_changed: bool,
    skipped: Vec<(Time, Instruction)>,
}

/// The ways in which an earlier version behaved differently from this version.
#[derive(Clone, Copy, Default)]
struct Rules {
    /// If the simulation refuses one action of a scenario line, the line's earlier actions stay in effect. Normally, a line takes effect
    /// completely or not at all.
    in_parts: bool,
    /// The [safeguards](sim::Setup::safeguards) are turned off.
    unguarded: bool,
}

/// A step of restoring a session. Branches are given by their indexes.
#[derive(Clone)]
enum OpeningTask {
    /// Start a seek to a moment on a branch.
    BeginSeek(usize, Moment),
    /// Finish the seek that `BeginSeek` started.
    FinishSeek(usize, Moment),
    /// Run to a moment.
    RunTo(Moment),
    /// Execute a saved action. The fields are its branch, its line in the session text, its moment and its instruction.
    Do(usize, u32, Moment, Instruction),
    /// Record that the cursor's branch is the restored branch with this index.
    Register(usize),
    /// Compare the world's digest with the digest in the session.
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

    /// Attaches an extension (an extra observer of each step) to the experiment. Call this before [`Opening::go_on`] to avoid
    /// the second replay that [`Experiment::attach`] would need afterwards.
    pub fn attach(&mut self, extension: Box<dyn Extension>) {
        self.experiment.attach(extension.clone());
        self.extension = Some(extension);
    }

    /// Replays about `max_steps` more events. Returns true once the session is fully restored.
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

    /// Whether the restored run differs from the saved run, because the Raft implementation was corrected after the session was saved.
    #[must_use]
    pub fn has_changed(&self) -> bool {
        self.has_changed
    }

    /// The saved actions that were skipped because they are no longer possible, with their times.
    #[must_use]
    pub fn skipped(&self) -> &[(Time, Instruction)] {
        &self.skipped
    }

    /// Returns the restored experiment, which is only complete once [`Opening::go_on`] has returned true.
    #[must_use]
    pub fn finish(self) -> Experiment {
        self.experiment
    }

    // ── Exact replay ──

    /// Runs one step of restoring the session, and returns whether that step is done. Fails if anything differs from the saved session.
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
                // `rest_until` stops early at each deadline of a scenario line, such as the end of a `wait`. So repeat the call
                // until the cursor stops moving.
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

    /// Restarts the replay after it has differed from the saved session. Each restart tries the behavior of another earlier version of the
    /// playground. When no version is left, the actions are replayed at their virtual times instead of at their event counts.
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

    /// Runs one step of restoring the session, and returns whether that step is done. Uses virtual times instead of event counts, and
    /// tolerates differences from the saved session.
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

    /// The seek target for a saved moment on a branch. Normally, the target is just before the moment's time. But if a later
    /// action was replayed at that same time, the target is the moment just before that action.
    fn target(&self, index: usize, moment: Moment) -> Target {
        let later =
            self.moved.get(index).into_iter().flatten().filter(|(events, _)| moment.events <= *events);
        let next = later.map(|(_, now)| *now).min().filter(|next| next.at == moment.at);
        next.map_or(Target::Time(just_before(moment.at)), Target::Moment)
    }

    /// The list of replayed actions for the branch at `index` (see `moved`). If the list doesn't exist yet, it is created from the actions
    /// that the parent branch had before the two branches split.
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

    /// Runs to the time of a saved moment. Several events can share that time. If the replay reaches the saved event count at that time, it
    /// stops there. Otherwise, it runs all events at that time.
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
        // A correction to the Raft implementation changes the number of events, but never doubles it. If the replay takes more
        // than twice as many events as the session says, the times in the session must be made up, and replaying up to them
        // could take forever.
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

    /// Executes an instruction. Returns `None` if the instruction is impossible.
    fn act(&mut self, instruction: &Instruction) -> Option<()> {
        for action in instruction.actions(self.experiment.world()).ok()? {
            self.experiment.act(action).ok()?;
        }
        Some(())
    }

    /// Records the cursor's branch as the restored branch with this index. Gives the branch its saved name, unless the branch is
    /// already registered.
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
    /// The session may have been saved by an earlier version of the playground. Returns the behaviors of those versions, the least likely
    /// first.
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
