//! Records the actions applied to a world, so that any earlier moment of the run can be restored.
//!
//! A history stores the setup and the [`TimedAction`]s. At intervals, it also stores a copy of the world, called a *keyframe*. To go
//! back, the history takes the last keyframe before the target and replays from there. That is exact, because the same actions at
//! the same moments produce the same world.

mod compare;
mod keyframes;
mod moment;
mod track;
mod tree;

pub use compare::{Comparison, Difference, Side};
pub use keyframes::{Detail, Thinned};
pub use moment::{Moment, Target, TimedAction};
pub use tree::{Branch, BranchError, BranchId};

use raft::Time;

use crate::{Action, Event, Refused, Setup, SetupError, World};
use keyframes::{Keyframe, Keyframes};
use track::Track;
use tree::{Path, Tree};

/// Watches a world and keeps state about it, for example to check Raft's safety properties.
///
/// Each keyframe contains a copy of the observer, and a replay shows that copy the same events again. The observer's state must
/// therefore depend only on what it is shown.
pub trait Observer: Clone {
    /// Called after every step of the simulation. `happened` holds the events that the step recorded, and is empty if the observer
    /// requested this call through [`Observer::looks_at`].
    fn observe(&mut self, world: &World, happened: &[Event]);

    /// The next time at which the observer wants to be called even if nothing happens then. That time must be later than the
    /// observer's last call. The call comes after all events at that time and before any action.
    fn looks_at(&self) -> Option<Time> {
        None
    }

    /// The action that the observer wants applied before anything else happens.
    fn wants(&self) -> Option<&Action> {
        None
    }
}

/// An observer that does nothing.
impl Observer for () {
    fn observe(&mut self, _: &World, _: &[Event]) {}
}

/// The history of a world, with a cursor that holds the world as it is at one moment of that history.
///
/// An action at the end of a branch continues that branch. An action at an earlier moment opens a new [`Branch`], and the old branch
/// is kept.
///
/// Memory use is bounded. When there are too many keyframes, older ones are thinned out, and going back there
/// takes longer ([`History::detail`]). When there are too many actions, the start of the history is dropped,
/// including branches that split off there ([`History::begins_at`]). When there are too many branches, new
/// ones are refused.
#[derive(Clone, Debug)]
pub struct History<O> {
    setup: Setup,
    tree: Tree,
    keyframes: Keyframes<O>,
    max_actions: usize,
    /// The branch that the cursor is on. `path` leads to this branch, and `track` holds the world at the cursor.
    current: BranchId,
    path: Path,
    track: Track,
    observer: O,
    /// The target of the seek in progress, if any.
    target: Option<Target>,
    /// Reused between steps to avoid allocations.
    scratch: Vec<Event>,
}

/// The limits on memory use.
#[derive(Clone, Copy, Debug)]
struct HistoryLimits {
    /// The number of events between keyframes. As long as no keyframe is dropped, a seek replays at most this many events.
    spacing: u64,
    /// The maximum number of keyframes.
    keyframes: usize,
    /// How many of the latest keyframes are never dropped.
    recent: usize,
    /// The maximum number of actions on all branches together.
    actions: usize,
}

impl Default for HistoryLimits {
    /// Keyframes take most of the memory of a long run. With these limits, free play keeps all its keyframes for an hour, and a whole
    /// night uses less than 64 MB. `cargo xtask measure hour` measures both the memory and the time to seek.
    fn default() -> HistoryLimits {
        HistoryLimits { spacing: 4_096, keyframes: 220, recent: 180, actions: 100_000 }
    }
}

impl<O: Observer> History<O> {
    /// The maximum number of branches.
    pub const MOST_BRANCHES: usize = 64;

    /// Starts the history of a new world with an observer.
    ///
    /// # Errors
    ///
    /// If the setup is invalid.
    pub fn new(setup: Setup, observer: impl FnOnce(&World) -> O) -> Result<History<O>, SetupError> {
        History::with_limits(setup, observer, HistoryLimits::default())
    }

    /// Makes keyframes more often from now on, so that a seek replays fewer events. Only a run of up to 300,000 events keeps them all.
    pub fn prepare_for_many_seeks(&mut self) {
        let limits = &mut self.keyframes.limits;
        (limits.spacing, limits.keyframes) = (1_024, 300);
    }

    /// Like [`History::new`], for callers that only move forward. It keeps no keyframes, so going back
    /// replays from the start.
    ///
    /// # Errors
    ///
    /// If the setup is invalid.
    pub fn without_keyframes(
        setup: Setup,
        observer: impl FnOnce(&World) -> O,
    ) -> Result<History<O>, SetupError> {
        History::with_limits(setup, observer, HistoryLimits { spacing: u64::MAX, ..HistoryLimits::default() })
    }

    fn with_limits(
        setup: Setup,
        observer: impl FnOnce(&World) -> O,
        limits: HistoryLimits,
    ) -> Result<History<O>, SetupError> {
        let world = World::new(setup.clone())?;
        let observer = observer(&world);
        let (tree, current) = Tree::new(Moment::of(&world));
        let first = Keyframe { branch: current, world: world.clone(), observer: observer.clone() };
        Ok(History {
            setup,
            path: tree.path(current),
            tree,
            keyframes: Keyframes::new(first, limits),
            max_actions: limits.actions,
            current,
            track: Track::new(world, Vec::new()),
            observer,
            target: None,
            scratch: Vec::new(),
        })
    }

    // ── At the cursor ──

    /// The world at the cursor.
    #[must_use]
    pub fn world(&self) -> &World {
        self.track.world()
    }

    /// The observer at the cursor.
    #[must_use]
    pub fn observer(&self) -> &O {
        &self.observer
    }

    /// The moment of the cursor.
    #[must_use]
    pub fn moment(&self) -> Moment {
        Moment::of(self.world())
    }

    /// The end of the cursor's branch.
    #[must_use]
    pub fn end(&self) -> Moment {
        self.branch().end()
    }

    /// The cursor's branch.
    #[must_use]
    pub fn branch(&self) -> &Branch {
        self.tree.branch(self.current).expect("the cursor is on a branch")
    }

    /// The setup of the world.
    #[must_use]
    pub fn setup(&self) -> &Setup {
        &self.setup
    }

    /// The earliest moment that can be restored. This is the start of the world, unless the start was dropped
    /// because there were too many actions.
    #[must_use]
    pub fn begins_at(&self) -> Moment {
        self.keyframes.first().moment()
    }

    /// The spacing of the keyframes on the cursor's branch, which determines how long a seek takes. Also says where seeking is
    /// slower because keyframes were dropped.
    #[must_use]
    pub fn detail(&self) -> Detail {
        self.keyframes.detail(&self.path, self.end())
    }

    // ── Moving forward ──

    /// When the next event or recorded action is due, or the observer's next call.
    #[must_use]
    pub fn next_at(&self) -> Option<Time> {
        self.next_observation_at().or_else(|| self.track.next_at())
    }

    /// Processes the next event, recorded action or observer call, even past the end of the branch, and
    /// appends what happened to `out`. Returns false if nothing will ever happen.
    pub fn step(&mut self, out: &mut Vec<Event>) -> bool {
        self.target = None;
        self.advance(out)
    }

    /// Processes all events and recorded actions up to and including `until`, even past the end of the
    /// branch.
    ///
    /// Stops after `max_events` events and returns false if more are due. Call it again to continue.
    pub fn run_until(&mut self, until: Time, max_events: u64, out: &mut Vec<Event>) -> bool {
        for _ in 0..max_events {
            if !self.has_next_by(until) {
                break;
            }
            self.step(out);
        }
        if self.has_next_by(until) {
            return false;
        }
        self.rest_until(until);
        true
    }

    /// Advances the time to `until`, or to the next event or recorded action if that comes first.
    pub fn rest_until(&mut self, until: Time) {
        self.target = None;
        while let Some(at) = self.next_observation_at().filter(|at| *at <= until) {
            self.observe_at(at);
        }
        self.track.rest_until(until);
        self.extend_branch();
    }

    /// Applies and records an action at the cursor. If the cursor is at the end of its branch, the action continues that branch.
    /// Otherwise, the action opens a new branch, and the cursor moves to the new branch.
    ///
    /// # Errors
    ///
    /// If the action is not possible now, or there are too many branches. Nothing has changed then.
    pub fn act(&mut self, action: Action, out: &mut Vec<Event>) -> Result<(), Refused> {
        let moment = self.moment();
        let in_the_past = moment.events < self.end().events;
        if in_the_past && self.tree.branches().len() == Self::MOST_BRANCHES {
            return Err(Refused::TooManyBranches);
        }
        let before = out.len();
        let was_wanted = self.observer.wants() == Some(&action);
        let timed = TimedAction { moment, action, was_wanted };
        self.track.act(timed.clone(), out)?;
        self.target = None;
        if in_the_past {
            self.current = self.tree.fork(self.path.owner(moment.events), moment);
            self.path = self.tree.path(self.current);
        }
        self.tree.record(self.current, timed);
        self.observe_event(&out[before..]);
        while self.max_actions < self.tree.actions_in_all() {
            self.drop_start();
        }
        Ok(())
    }

    // ── Seeking ──

    /// Moves the cursor to a moment of its branch, however long that takes.
    pub fn seek(&mut self, target: Target) {
        self.seek_begin(target);
        self.seek_on(u64::MAX);
    }

    /// Moves the cursor to the end of a branch, however long that takes.
    ///
    /// # Errors
    ///
    /// If there is no such branch.
    pub fn switch_to(&mut self, branch: BranchId) -> Result<(), BranchError> {
        self.switch_begin(branch, Target::End)?;
        self.seek_on(u64::MAX);
        Ok(())
    }

    /// Starts seeking a moment of the cursor's branch. Call [`History::seek_on`] to continue the seek.
    pub fn seek_begin(&mut self, target: Target) {
        self.switch_begin(self.current, target).expect("the cursor is on a branch");
    }

    /// Starts seeking a moment of any branch. Call [`History::seek_on`] to continue the seek.
    ///
    /// The cursor moves to that branch at once, to a moment at or before the target. A target past the end of
    /// the branch means its end. Moving the cursor in any other way cancels the seek.
    ///
    /// # Errors
    ///
    /// If the branch does not exist.
    pub fn switch_begin(&mut self, branch: BranchId, target: Target) -> Result<(), BranchError> {
        let target = target.within(self.tree.branch(branch)?.end());
        let changes_branch = branch != self.current;
        if changes_branch {
            self.current = branch;
            self.path = self.tree.path(branch);
        }
        let keyframe = self.keyframes.latest(&self.path, target);
        let here = Moment::of(self.track.world());
        if changes_branch || target.is_before(here) || here.events < keyframe.moment().events {
            let actions = changes_branch.then(|| self.tree.actions(branch));
            self.track.put(keyframe.world.clone(), actions);
            self.observer = keyframe.observer.clone();
        }
        self.target = Some(target);
        Ok(())
    }

    /// Jumps forward to the branch's last keyframe (a saved copy of the world and the observer) whose observer satisfies
    /// `predicate`. The skipped events aren't replayed. The cursor doesn't move if there is no such keyframe. The caller must
    /// ensure that once `predicate` is false, it stays false for all later moments.
    pub fn skip_while(&mut self, predicate: impl Fn(&O) -> bool) {
        self.target = None;
        let here = self.world().events();
        if let Some(keyframe) = self.keyframes.last_while(&self.path, here, self.end(), predicate) {
            self.track.put(keyframe.world.clone(), None);
            self.observer = keyframe.observer.clone();
        }
    }

    /// Continues a seek by at most `max_events` events. Returns true once the cursor has reached the target.
    pub fn seek_on(&mut self, max_events: u64) -> bool {
        let Some(target) = self.target else {
            return true;
        };
        let mut out = std::mem::take(&mut self.scratch);
        for _ in 0..max_events {
            if self.track.is_at(target) {
                break;
            }
            self.advance(&mut out);
            out.clear();
        }
        self.scratch = out;
        if !self.track.is_at(target) {
            return false;
        }
        self.rest_until(target.time());
        true
    }

    /// Ends the cursor's branch at `end` and drops everything after that moment. Use this, for example, when a search has run ahead
    /// and found nothing. `end` must not be before the cursor, and no branch may have split off after it.
    pub fn shorten(&mut self, end: Moment) {
        debug_assert!(self.moment() <= end, "the cursor is at {:?}", self.moment());
        self.tree.shorten(self.current, end);
        self.keyframes.forget_after(self.current, end);
        self.track.put_actions(self.tree.actions(self.current));
    }

    /// Changes the observer at the start of the history, and replays up to the cursor. All later keyframes contain the old observer,
    /// so they are dropped. Each keyframe is created again when the cursor passes its moment.
    pub fn restart_observer(&mut self, change: impl FnOnce(&mut O)) {
        let here = self.moment();
        let mut first = self.keyframes.first().clone();
        change(&mut first.observer);
        self.track.put(first.world.clone(), None);
        self.observer = first.observer.clone();
        self.keyframes.begin_with(first, |_| false);
        self.seek(Target::Moment(here));
    }

    // ── Branches ──

    /// All branches, oldest first.
    #[must_use]
    pub fn branches(&self) -> &[Branch] {
        self.tree.branches()
    }

    /// All actions from the start of the world to the end of a branch.
    ///
    /// # Errors
    ///
    /// If the branch does not exist, or the start of the history was dropped.
    pub fn actions(&self, branch: BranchId) -> Result<Vec<TimedAction>, BranchError> {
        self.tree.branch(branch)?;
        match self.begins_at() {
            Moment { events: 0, .. } => Ok(self.tree.actions(branch)),
            begins_at => Err(BranchError::BeginningForgotten(begins_at)),
        }
    }

    /// Renames a branch. The name is cut to [`Branch::LONGEST_NAME`] characters.
    ///
    /// # Errors
    ///
    /// If the branch does not exist.
    pub fn rename(&mut self, branch: BranchId, name: &str) -> Result<(), BranchError> {
        self.tree.rename(branch, name)
    }

    /// Deletes a branch.
    ///
    /// # Errors
    ///
    /// If the branch does not exist, the cursor is on it, or another branch split off from it.
    pub fn delete(&mut self, branch: BranchId) -> Result<(), BranchError> {
        if branch == self.current {
            return Err(BranchError::CursorIsThere(branch));
        }
        self.tree.delete(branch)?;
        self.keyframes.forget(branch);
        Ok(())
    }

    // ── Helpers ──

    fn has_next_by(&self, until: Time) -> bool {
        self.next_at().is_some_and(|at| at <= until)
    }

    fn advance(&mut self, out: &mut Vec<Event>) -> bool {
        if let Some(at) = self.next_observation_at() {
            self.observe_at(at);
            return true;
        }
        let before = out.len();
        let has_stepped = self.track.step(out);
        if has_stepped {
            self.observe_event(&out[before..]);
        }
        has_stepped
    }

    /// Updates the observer, the branch and the keyframes after an event.
    fn observe_event(&mut self, happened: &[Event]) {
        self.observer.observe(self.track.world(), happened);
        self.extend_branch();
        if self.keyframes.is_due(&self.path, self.moment()) {
            self.keyframes.add(self.keyframe());
        }
    }

    /// The time at which the observer has asked to be called next. Returns `None` if an event or an action comes first.
    fn next_observation_at(&self) -> Option<Time> {
        let at = self.observer.looks_at()?;
        let world = self.track.world();
        let is_next = world.now() < at
            && world.next_event_at().is_none_or(|event| at < event)
            && self.track.next_at().is_none_or(|next| at <= next);
        is_next.then_some(at)
    }

    fn observe_at(&mut self, at: Time) {
        self.track.rest_until(at);
        self.observer.observe(self.track.world(), &[]);
        self.extend_branch();
    }

    /// If the cursor has moved past the end of its branch, moves the end of the branch to the cursor.
    fn extend_branch(&mut self) {
        self.tree.extend(self.current, Moment::of(self.track.world()));
    }

    /// Drops the oldest part of the history. That part holds about half of the actions before the cursor. Branches that split off in
    /// the dropped part are deleted.
    fn drop_start(&mut self) {
        let later = self.keyframes.take_first_after(&self.path, self.track.middle());
        let first = later.unwrap_or_else(|| self.keyframe());
        self.tree.begin_at(first.branch, first.moment());
        let tree = &self.tree;
        self.keyframes.begin_with(first, |branch| tree.branch(branch).is_ok());
        self.path = self.tree.path(self.current);
        self.track.put_actions(self.tree.actions(self.current));
    }

    /// A keyframe at the cursor.
    fn keyframe(&self) -> Keyframe<O> {
        let branch = self.path.owner(self.moment().events);
        Keyframe { branch, world: self.world().clone(), observer: self.observer.clone() }
    }
}

#[cfg(test)]
mod tests;
