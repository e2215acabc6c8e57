//! Keyframes: copies of the world, taken at intervals, from which a history can replay.

use std::sync::Arc;

use super::tree::{BranchId, Path};
use super::{HistoryLimits, Moment, Target};
use crate::World;

/// A copy of a world and its observer.
#[derive(Clone, Debug)]
pub(super) struct Keyframe<O> {
    pub(super) branch: BranchId,
    pub(super) world: World,
    pub(super) observer: O,
}

impl<O> Keyframe<O> {
    pub(super) fn moment(&self) -> Moment {
        Moment::of(&self.world)
    }
}

/// How closely a branch's keyframes (saved copies of the world) are spaced. This determines how long it takes to seek backwards.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Detail {
    /// The number of keyframes on all branches.
    pub keyframes: usize,
    /// The maximum number of events that a seek must replay. This limit holds only where no keyframes were dropped.
    pub spacing: u64,
    /// The part of the branch where keyframes were dropped to stay within the limit. `None` if no keyframe was dropped.
    pub thinned: Option<Thinned>,
}

/// A part of a branch where keyframes were dropped. Its moments can still be restored exactly, but that takes
/// longer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Thinned {
    /// The end of the part in which keyframes (saved copies of the world) were dropped. All keyframes from this moment on are kept.
    pub before: Moment,
    /// The maximum number of events to replay to reach a moment earlier than `before`.
    pub spacing: u64,
}

/// The keyframes of all branches. Cloning this struct shares the keyframes instead of copying them.
#[derive(Clone, Debug)]
pub(super) struct Keyframes<O> {
    pub(super) limits: HistoryLimits,
    /// The world at the start of the history.
    first: Arc<Keyframe<O>>,
    /// All keyframes except `first`, in order of creation. Their event counts are multiples of [`HistoryLimits::spacing`].
    stored: Vec<Arc<Keyframe<O>>>,
}

impl<O: Clone> Keyframes<O> {
    pub(super) fn new(first: Keyframe<O>, limits: HistoryLimits) -> Keyframes<O> {
        Keyframes { limits, first: Arc::new(first), stored: Vec::new() }
    }

    pub(super) fn first(&self) -> &Keyframe<O> {
        &self.first
    }

    /// Whether a keyframe belongs at `moment` and does not exist yet.
    pub(super) fn is_due(&self, path: &Path, moment: Moment) -> bool {
        moment.events.is_multiple_of(self.limits.spacing) && !self.on(path).any(|k| k.moment() == moment)
    }

    /// Adds a keyframe, and drops another if there are too many.
    pub(super) fn add(&mut self, keyframe: Keyframe<O>) {
        self.stored.push(Arc::new(keyframe));
        if self.limits.keyframes < self.stored.len() {
            self.thin();
        }
    }

    /// The last keyframe on `path` at or before `target`.
    pub(super) fn latest(&self, path: &Path, target: Target) -> &Keyframe<O> {
        let fits = self.on(path).filter(|keyframe| !target.is_before(keyframe.moment()));
        fits.max_by_key(|keyframe| keyframe.world.events()).unwrap_or(&self.first)
    }

    /// The last keyframe on `path` whose observer satisfies `predicate`. A keyframe is considered only if its event count is greater
    /// than `after` and its moment is no later than `end`.
    pub(super) fn last_while(
        &self,
        path: &Path,
        after: u64,
        end: Moment,
        predicate: impl Fn(&O) -> bool,
    ) -> Option<&Keyframe<O>> {
        let ahead = |k: &&Keyframe<O>| after < k.world.events() && k.moment() <= end;
        let not_yet = self.on(path).filter(ahead).filter(|keyframe| predicate(&keyframe.observer));
        not_yet.max_by_key(|keyframe| keyframe.world.events())
    }

    /// Removes and returns the first keyframe on `path` whose event count is greater than `events`.
    pub(super) fn take_first_after(&mut self, path: &Path, events: u64) -> Option<Keyframe<O>> {
        let later = |k: &Keyframe<O>| path.holds(k.branch, k.world.events()) && events < k.world.events();
        let indexes = (0..self.stored.len()).filter(|index| later(&self.stored[*index]));
        let index = indexes.min_by_key(|index| self.stored[*index].world.events())?;
        Some(Arc::unwrap_or_clone(self.stored.remove(index)))
    }

    /// Makes `first` the first keyframe. Drops all earlier keyframes, and the keyframes of branches for which `exists` is false.
    pub(super) fn begin_with(&mut self, first: Keyframe<O>, exists: impl Fn(BranchId) -> bool) {
        let begin = first.world.events();
        self.stored.retain(|k| exists(k.branch) && begin < k.world.events());
        self.first = Arc::new(first);
    }

    /// Drops the keyframes of a branch.
    pub(super) fn forget(&mut self, branch: BranchId) {
        self.stored.retain(|keyframe| keyframe.branch != branch);
    }

    /// Drops the keyframes of a branch after a moment.
    pub(super) fn forget_after(&mut self, branch: BranchId, moment: Moment) {
        self.stored.retain(|keyframe| keyframe.branch != branch || keyframe.moment() <= moment);
    }

    pub(super) fn detail(&self, path: &Path, end: Moment) -> Detail {
        let spacing = self.limits.spacing;
        let mut moments: Vec<Moment> = self.on(path).map(Keyframe::moment).chain([end]).collect();
        moments.sort_unstable();
        let gaps = moments.windows(2).map(|pair| (pair[1].events - pair[0].events, pair[1]));
        let wide: Vec<(u64, Moment)> = gaps.filter(|(gap, _)| spacing < *gap).collect();
        let thinned = wide.last().map(|&(_, before)| Thinned {
            before,
            spacing: wide.iter().fold(spacing, |widest, (gap, _)| widest.max(*gap)),
        });
        Detail { keyframes: 1 + self.stored.len(), spacing, thinned }
    }

    pub(super) fn all(&self) -> impl Iterator<Item = &Keyframe<O>> {
        std::iter::once(&self.first).chain(&self.stored).map(|keyframe| &**keyframe)
    }

    fn on(&self, path: &Path) -> impl Iterator<Item = &Keyframe<O>> {
        self.all().filter(|k| path.holds(k.branch, k.world.events()))
    }

    /// Drops one keyframe that is not among the most recent. Repeated calls drop every second keyframe, oldest first, then every
    /// second remaining keyframe, and so on.
    fn thin(&mut self) {
        let older = self.stored.len() - self.limits.recent;
        let halvings =
            |index: &usize| (self.stored[*index].world.events() / self.limits.spacing).trailing_zeros();
        if let Some(index) = (0..older).min_by_key(halvings) {
            self.stored.remove(index);
        }
    }
}
