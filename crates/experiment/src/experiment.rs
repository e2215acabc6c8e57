//! The experiment and its main loop.

use check::Judges;
use raft::{ServerId, Time};
use scenario::{Director, Failure, Scenario, scenario_of};
use sim::{Action, Branch, BranchError, BranchId, Event, History, Moment, Refused, Setup, SetupError, World};

use crate::branch_name::{self, named_after};
use crate::chronicle::Chronicle;
use crate::destination::Seek;
use crate::extension::Extension;
use crate::landmarks::Waypoint;
use crate::outcome::failures;
use crate::{
    Connection, CutOffs, Feed, Firings, Heard, Landmark, Operations, Outcome, Timeline, Watch, Watchers,
};

/// A simulated world with its history, and a cursor that marks the moment being shown.
///
/// At the end of a branch, stepping simulates new events and executes the scenario's lines. Before the end, stepping replays the
/// history. Both cases use the same function and look the same to the caller.
#[derive(Clone, Debug)]
pub struct Experiment<W = Watchers> {
    pub(crate) history: History<W>,
    /// The events that the most recent step produced.
    pub(crate) happened: Vec<Event>,
    pub(crate) pending_seek: Option<Seek>,
    /// For each branch, the timeline and the attached `Extension` as they are at the end of that branch. Both are copied whenever the
    /// cursor leaves the end of the branch.
    ends: Vec<BranchEnd>,
}

/// The result of [`Experiment::run`]: why it returned.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Ran {
    /// The run reached the given time.
    Through,
    /// `stop` returned true.
    Stopped,
    /// The run took the maximum number of steps.
    OutOfSteps,
}

impl Experiment {
    /// Creates an experiment that runs a scenario. No action has been executed yet, not even for lines that take effect at time 0.
    ///
    /// # Errors
    ///
    /// If the setup is invalid. A parsed scenario always has a valid one.
    pub fn new(scenario: Scenario) -> Result<Experiment, SetupError> {
        Experiment::directed(Director::new(scenario))
    }

    pub(crate) fn directed(director: Director) -> Result<Experiment, SetupError> {
        let setup = director.scenario().setup.clone();
        let watchers = |world: &World| Watchers::new(world, director.clone());
        let mut history = History::new(setup, watchers)?;
        let first = history.branch().id();
        history.rename(first, Self::FIRST_BRANCH).expect("the first branch is there");
        Ok(Experiment::of(history))
    }

    /// Creates an experiment without a scenario.
    ///
    /// # Errors
    ///
    /// If the setup is invalid.
    pub fn bare(setup: Setup) -> Result<Experiment, SetupError> {
        Experiment::new(Scenario { title: None, setup, lines: Vec::new() })
    }

    /// The name of the first branch.
    pub const FIRST_BRANCH: &str = branch_name::FIRST;

    // ── Queries at the cursor ──

    /// The scenario that this experiment runs.
    #[must_use]
    pub fn scenario(&self) -> &Scenario {
        self.director().scenario()
    }

    /// The scenario's interpreter, which tracks the current line, the goals reached and the failures.
    #[must_use]
    pub fn director(&self) -> &Director {
        self.history.observer().director()
    }

    /// The feed (the log of recent events) up to the cursor.
    #[must_use]
    pub fn feed(&self) -> &Feed {
        self.history.observer().feed()
    }

    /// When each server last applied each Raft rule, up to the cursor.
    #[must_use]
    pub fn firings(&self) -> &Firings {
        self.history.observer().firings()
    }

    /// The timeline of the cursor's branch, up to the branch's end.
    #[must_use]
    pub fn timeline(&self) -> &Timeline {
        self.timeline_of(self.branch().id()).expect("the cursor is on a branch")
    }

    /// The timeline of a branch, from the start of the world to the branch's end.
    ///
    /// # Errors
    ///
    /// If there is no such branch.
    pub fn timeline_of(&self, branch: BranchId) -> Result<&Timeline, BranchError> {
        let left = self.ends.iter().find(|end| end.branch == branch).map(|end| &end.timeline);
        match left {
            Some(timeline) if branch != self.branch().id() || !self.is_at_end() => Ok(timeline),
            _ if branch == self.branch().id() => Ok(self.history.observer().timeline()),
            _ => Err(BranchError::NoSuchBranch(branch)),
        }
    }

    /// The cause of a step: the earlier step that sent the arriving message or started the completed disk write. `None` if a
    /// timer, an action or a request caused the step, or if the step is too old or lies after the cursor.
    #[must_use]
    pub fn cause(&self, moment: Moment) -> Option<Connection> {
        self.history.observer().causes().cause(moment)
    }

    /// The consequences of a step, up to the cursor: the arrivals of its messages and the completions of its disk writes,
    /// followed by its messages that are still in flight.
    #[must_use]
    pub fn consequences(&self, moment: Moment) -> Vec<Connection> {
        self.history.observer().causes().consequences(moment, self.world())
    }

    /// The chain of causes that led to a step, earliest first. Contains at most eight causes.
    #[must_use]
    pub fn chain(&self, moment: Moment) -> Vec<Connection> {
        self.history.observer().causes().chain(moment)
    }

    /// The clients' operations up to the cursor.
    #[must_use]
    pub fn operations(&self) -> &Operations {
        self.history.observer().operations()
    }

    /// The results of the visitor's actions up to the cursor: the outcomes of requests and elections, and the classic Raft
    /// situations (`Feats`) that the visitor has brought about.
    #[must_use]
    pub fn chronicle(&self) -> &Chronicle {
        self.watch().chronicle()
    }

    /// The latest moment of this kind, such as the latest election, at or before the cursor.
    #[must_use]
    pub fn last(&self, landmark: Landmark) -> Option<Moment> {
        self.history.observer().landmarks().last(landmark)
    }

    /// The latest moment of this kind, such as the latest election, strictly before the cursor.
    #[must_use]
    pub fn last_before_here(&self, landmark: Landmark) -> Option<Moment> {
        self.history.observer().landmarks().before(landmark, self.moment())
    }

    /// The latest moment at or before the cursor when a server made a decision, and that server (see [`decider`](crate::decider)).
    #[must_use]
    pub fn last_decision(&self) -> Option<(Moment, ServerId)> {
        self.watch().landmarks().last(Waypoint::Decision).zip(self.watch().decider)
    }

    /// The latest moment strictly before the cursor when a server made a decision.
    #[must_use]
    pub fn decision_before_here(&self) -> Option<Moment> {
        self.watch().landmarks().before(Waypoint::Decision, self.moment())
    }

    /// The latest message that `receiver` got from `sender` since `receiver` last started. Only messages whose term matched the
    /// receiver's term count.
    #[must_use]
    pub fn heard(&self, receiver: ServerId, sender: ServerId) -> Option<Heard> {
        self.watch().hearing.get(receiver, sender)
    }

    /// The two most recent moments with a `say` or an `ask` line, up to the cursor, newest first.
    #[must_use]
    pub fn last_prose(&self) -> [Option<Moment>; 2] {
        let landmarks = self.watch().landmarks();
        let last = landmarks.last(Waypoint::Prose);
        [last, last.and_then(|last| landmarks.before(Waypoint::Prose, last))]
    }

    /// The most recent log deletions, votes and refusals up to the cursor.
    #[must_use]
    pub fn recent(&self) -> &crate::Recent {
        &self.watch().recent
    }

    /// The servers that are cut off from the network at the cursor.
    #[must_use]
    pub fn cut_offs(&self) -> &CutOffs {
        &self.watch().cut_offs
    }

    /// All failures up to the cursor, including violations that the scenario doesn't expect.
    #[must_use]
    pub fn failures(&self) -> Vec<Failure> {
        failures(self.director(), self.judges())
    }

    /// The outcome of the scenario up to the cursor.
    #[must_use]
    pub fn outcome(&self) -> Outcome {
        Outcome::of(self.director(), self.judges(), self.world())
    }

    /// A scenario that repeats everything done on a branch, from the start of the world to the branch's end. Running the
    /// scenario gives the same digest (a hash of the world) as the branch.
    ///
    /// # Errors
    ///
    /// If there is no such branch, or the history is so long that its start was dropped.
    pub fn scenario_of(&self, branch: BranchId) -> Result<Scenario, BranchError> {
        let all = self.history.branches().iter();
        let end = all.clone().find(|known| known.id() == branch).map(Branch::end);
        self.scenario_until(branch, end.ok_or(BranchError::NoSuchBranch(branch))?)
    }

    /// A scenario that repeats everything done up to the cursor.
    ///
    /// # Errors
    ///
    /// If the history is so long that its start was dropped.
    pub fn scenario_here(&self) -> Result<Scenario, BranchError> {
        self.scenario_until(self.branch().id(), self.moment())
    }

    fn scenario_until(&self, branch: BranchId, end: Moment) -> Result<Scenario, BranchError> {
        let actions = self.history.actions(branch)?.into_iter();
        let done: Vec<_> = actions
            .filter(|timed| timed.moment.events < end.events)
            .map(|timed| (timed.moment.events, timed.moment.at, timed.action))
            .collect();
        let mut scenario = scenario_of(self.history.setup(), &done, (end.events, end.at));
        scenario.title.clone_from(&self.scenario().title);
        Ok(scenario)
    }

    // ── Branches ──

    /// Moves the cursor to the end of a branch. Blocks until the cursor is there.
    ///
    /// # Errors
    ///
    /// If there is no such branch.
    pub fn switch_to(&mut self, branch: BranchId) -> Result<(), BranchError> {
        self.leave();
        self.history.switch_to(branch)
    }

    /// Renames a branch. Long names are cut to [`Branch::LONGEST_NAME`] characters.
    ///
    /// # Errors
    ///
    /// If there is no such branch.
    pub fn rename(&mut self, branch: BranchId, name: &str) -> Result<(), BranchError> {
        self.history.rename(branch, name)
    }

    /// Deletes a branch.
    ///
    /// # Errors
    ///
    /// If there is no such branch, the cursor is on it, or another branch starts from it.
    pub fn delete(&mut self, branch: BranchId) -> Result<(), BranchError> {
        self.history.delete(branch)?;
        self.ends.retain(|end| end.branch != branch);
        Ok(())
    }

    /// Prepares for moving the cursor elsewhere: cancels any seek, and caches the timeline if the cursor is at the end of its branch.
    pub(crate) fn leave(&mut self) {
        self.pending_seek = None;
        self.happened.clear();
        if !self.is_at_end() {
            return;
        }
        let (branch, timeline) = (self.branch().id(), self.history.observer().timeline().clone());
        let there: Vec<BranchId> = self.history.branches().iter().map(Branch::id).collect();
        self.ends.retain(|end| end.branch != branch && there.contains(&end.branch));
        self.ends.push(BranchEnd { branch, timeline, extension: self.watch().extension.clone() });
    }
}

impl<W: Watch> Experiment<W> {
    /// Creates an experiment with custom observers, for fast runs that never go back in time. It has no event log (`Feed`) and
    /// no keyframes (periodic copies of the state).
    ///
    /// # Errors
    ///
    /// If the setup is invalid.
    pub fn watched(setup: Setup, watch: impl FnOnce(&World) -> W) -> Result<Experiment<W>, SetupError> {
        History::without_keyframes(setup, watch).map(Experiment::of)
    }

    fn of(history: History<W>) -> Experiment<W> {
        Experiment { history, happened: Vec::new(), pending_seek: None, ends: Vec::new() }
    }

    // ── Here ──

    /// The world at the cursor.
    #[must_use]
    pub fn world(&self) -> &World {
        self.history.world()
    }

    /// The checkers for Raft's safety properties, in their state at the cursor.
    #[must_use]
    pub fn judges(&self) -> &Judges {
        self.history.observer().judges()
    }

    /// The watchers (the observers of the history), in their state at the cursor.
    #[must_use]
    pub fn watch(&self) -> &W {
        self.history.observer()
    }

    /// The moment of the cursor.
    #[must_use]
    pub fn moment(&self) -> Moment {
        self.history.moment()
    }

    /// The end of the cursor's branch.
    #[must_use]
    pub fn end(&self) -> Moment {
        self.history.end()
    }

    /// Whether the cursor is at the end of its branch, so that an action continues the branch.
    #[must_use]
    pub fn is_at_end(&self) -> bool {
        self.moment() == self.end()
    }

    /// The cursor's branch.
    #[must_use]
    pub fn branch(&self) -> &Branch {
        self.history.branch()
    }

    /// Read-only access to the history: the branches, the differences between them, and the cost of going back.
    #[must_use]
    pub fn history(&self) -> &History<W> {
        &self.history
    }

    /// The events that the most recent step produced. Empty after the cursor jumps.
    #[must_use]
    pub fn happened(&self) -> &[Event] {
        &self.happened
    }

    /// The time of the next step. None if nothing will ever happen.
    #[must_use]
    pub fn next_at(&self) -> Option<Time> {
        match self.wanted() {
            Some(_) => Some(self.world().now()),
            None => self.history.next_at(),
        }
    }

    // ── Forward ──

    /// Takes one step, even past the end of the branch. A step does one of three things: it runs an event, performs an action
    /// of the scenario, or advances the time to just before a scenario line starts. Returns false if nothing will ever happen
    /// again.
    pub fn step(&mut self) -> bool {
        self.pending_seek = None;
        self.advance()
    }

    pub(crate) fn advance(&mut self) -> bool {
        self.happened.clear();
        match self.wanted().cloned() {
            Some(action) => {
                let result = self.history.act(action, &mut self.happened);
                assert!(result.is_ok(), "what is wanted has been checked");
                true
            }
            None => self.history.step(&mut self.happened),
        }
    }

    /// Takes all steps up to and including the time `until`, and then advances the time to `until`. Stops early after a step for
    /// which `stop` returns true, or after `max_steps` steps. Call this method again to continue.
    pub fn run(&mut self, until: Time, max_steps: u64, stop: impl FnMut(&Experiment<W>) -> bool) -> Ran {
        self.pending_seek = None;
        self.run_steps(until, max_steps, stop)
    }

    pub(crate) fn run_steps(
        &mut self,
        until: Time,
        max_steps: u64,
        mut stop: impl FnMut(&Experiment<W>) -> bool,
    ) -> Ran {
        for _ in 0..max_steps {
            if !self.has_next_by(until) {
                break;
            }
            self.advance();
            if stop(self) {
                return Ran::Stopped;
            }
        }
        if self.has_next_by(until) {
            return Ran::OutOfSteps;
        }
        self.history.rest_until(until);
        Ran::Through
    }

    /// Like [`Experiment::run`] without `stop`. Returns true once `until` is reached.
    pub fn run_until(&mut self, until: Time, max_steps: u64) -> bool {
        self.run(until, max_steps, |_| false) == Ran::Through
    }

    /// Advances the virtual time to `until` without taking a step. Stops earlier if the next step is due before then.
    pub fn rest_until(&mut self, until: Time) {
        let until = self.next_at().map_or(until, |at| at.min(until));
        self.pending_seek = None;
        self.history.rest_until(until);
    }

    /// Performs an action at the cursor. At the end of a branch, the action extends the branch. Before the end, the action
    /// creates a new branch that is named after it, and the cursor moves to the new branch.
    ///
    /// # Errors
    ///
    /// If the action is refused, or there are too many branches. Then nothing changes.
    pub fn act(&mut self, action: Action) -> Result<(), Refused> {
        let branch = self.branch().id();
        let name = named_after(&action);
        let before = self.happened.len();
        self.history.act(action, &mut self.happened)?;
        self.happened.drain(..before);
        self.pending_seek = None;
        let new = self.branch().id();
        if new != branch {
            self.history.rename(new, &name).expect("the cursor is on it");
        }
        Ok(())
    }

    /// The action that the scenario wants to perform next. `None` while the history is being replayed, because the history already contains
    /// the action.
    fn wanted(&self) -> Option<&Action> {
        let is_unrecorded = |_: &&Action| self.moment().events == self.end().events;
        self.history.observer().wants().filter(is_unrecorded)
    }

    pub(crate) fn has_next_by(&self, until: Time) -> bool {
        self.next_at().is_some_and(|at| at <= until)
    }
}

impl Experiment {
    /// Attaches an extension (an extra observer of each step), replacing any previous extension. The run is replayed up to the
    /// cursor, so the result doesn't depend on when this method is called.
    pub fn attach(&mut self, extension: Box<dyn Extension>) {
        self.leave();
        self.ends.iter_mut().for_each(|end| end.extension = None);
        self.history.restart_observer(|watchers| watchers.extension = Some(extension));
    }

    /// See [`sim::History::prepare_for_many_seeks`].
    pub fn prepare_for_many_seeks(&mut self) {
        self.history.prepare_for_many_seeks();
    }

    /// The attached extension in its state at the cursor. `None` if there is no extension of type `E`.
    #[must_use]
    pub fn extension<E: Extension>(&self) -> Option<&E> {
        let extension: &dyn std::any::Any = self.watch().extension.as_deref()?;
        extension.downcast_ref()
    }

    /// The attached extension in its state at the end of the branch. `None` if there is no extension of type `E`, or if the
    /// cursor hasn't been at the end since the extension was attached.
    #[must_use]
    pub fn extension_at_end<E: Extension>(&self) -> Option<&E> {
        if self.is_at_end() {
            return self.extension();
        }
        let end = self.ends.iter().find(|end| end.branch == self.branch().id())?;
        let extension: &dyn std::any::Any = end.extension.as_deref()?;
        extension.downcast_ref()
    }
}

#[derive(Clone, Debug)]
struct BranchEnd {
    branch: BranchId,
    timeline: Timeline,
    extension: Option<Box<dyn Extension>>,
}
