//! Comparing two branches of a history.

use std::collections::VecDeque;

use super::track::Track;
use super::tree::{Branch, BranchError, BranchId};
use super::{History, Moment, Observer, Target, TimedAction};
use crate::{Event, EventKind};

/// Two branches compared from the moment at which they diverge.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Comparison {
    /// The last moment that the two branches have in common.
    pub parted: Moment,
    /// The first difference.
    pub difference: Difference,
    /// What happened on each branch after `parted`.
    pub sides: [Side; 2],
}

/// The first difference between the events of two branches. Actions and event numbers are ignored, because
/// both differ as soon as one branch has an extra action.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Difference {
    /// The first pair of events that differ, one for each branch. An element is `None` if its branch had no further event by that
    /// time.
    Found(Box<[Option<Event>; 2]>),
    /// The branches have the same events up to the end of the shorter branch.
    None,
    /// The search stopped at its limit without finding a difference.
    GaveUp,
}

/// What happened on one of the two compared branches after they diverged.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Side {
    /// The branch.
    pub branch: BranchId,
    /// The number of events since the branch diverged, including actions.
    pub events: u64,
    /// The end of the branch.
    pub end: Moment,
    /// The actions applied on the branch since it diverged.
    pub actions: Vec<TimedAction>,
}

impl<O: Observer> History<O> {
    /// Compares two branches, replaying at most `max_events` events to find the first difference. Events for which
    /// `counts` returns false are ignored.
    ///
    /// # Errors
    ///
    /// If one of the branches does not exist.
    pub fn compare(
        &self,
        one: BranchId,
        other: BranchId,
        max_events: u64,
        counts: &dyn Fn(&Event) -> bool,
    ) -> Result<Comparison, BranchError> {
        let branches = [self.tree.branch(one)?, self.tree.branch(other)?];
        let parted = self.parted(branches);
        let side = |branch: &Branch| Side {
            branch: branch.id(),
            events: branch.end().events - parted.events,
            end: branch.end(),
            actions: self.since(parted, branch.id()),
        };
        let sides = branches.map(side);
        let difference = self.first_difference(parted, &sides, max_events, counts);
        Ok(Comparison { parted, difference, sides })
    }

    /// The last moment that two branches have in common. This is the moment at which they diverge, or at which one of them ends if
    /// that comes first.
    fn parted(&self, branches: [&Branch; 2]) -> Moment {
        let [one, other] = branches.map(|branch| self.tree.path(branch.id()));
        let next = one.part(&other);
        let leaves = |(branch, next): (&Branch, Option<BranchId>)| {
            next.and_then(|next| self.tree.branch(next).ok()).map_or(branch.end(), Branch::fork)
        };
        let [one, other] = [(branches[0], next[0]), (branches[1], next[1])].map(leaves);
        one.min(other)
    }

    fn since(&self, parted: Moment, branch: BranchId) -> Vec<TimedAction> {
        let mut actions = self.tree.actions(branch);
        actions.retain(|timed| parted.events <= timed.moment.events);
        actions
    }

    fn first_difference(
        &self,
        parted: Moment,
        sides: &[Side; 2],
        mut max_events: u64,
        counts: &dyn Fn(&Event) -> bool,
    ) -> Difference {
        if sides.iter().any(|side| side.events == 0) {
            return Difference::None;
        }
        let path = self.tree.path(sides[0].branch);
        let keyframe = self.keyframes.latest(&path, Target::Moment(parted));
        let mut common = Track::new(keyframe.world.clone(), self.tree.actions(sides[0].branch));
        let mut out = Vec::new();
        while common.world().events() < parted.events && 0 < max_events {
            common.step(&mut out);
            out.clear();
            max_events -= 1;
        }
        let replay = |side: &Side| BranchReplay {
            track: Track::new(common.world().clone(), self.tree.actions(side.branch)),
            end: side.end.events,
            happened: VecDeque::new(),
        };
        let [mut one, mut other] = [replay(&sides[0]), replay(&sides[1])];
        let ends = [sides[0].end.at, sides[1].end.at];
        loop {
            let pair = match (one.next(&mut max_events, counts), other.next(&mut max_events, counts)) {
                (NextEvent::GaveUp, _) | (_, NextEvent::GaveUp) => return Difference::GaveUp,
                (NextEvent::Event(one), NextEvent::End) if one.at < ends[1] => [Some(one), None],
                (NextEvent::End, NextEvent::Event(other)) if other.at < ends[0] => [None, Some(other)],
                (NextEvent::End, _) | (_, NextEvent::End) => return Difference::None,
                (NextEvent::Event(one), NextEvent::Event(other)) => {
                    if (one.at, &one.kind) == (other.at, &other.kind) {
                        continue;
                    }
                    [Some(one), Some(other)]
                }
            };
            return Difference::Found(Box::new(pair));
        }
    }
}

/// A branch being replayed up to its end.
struct BranchReplay {
    track: Track,
    end: u64,
    happened: VecDeque<Event>,
}

enum NextEvent {
    Event(Event),
    End,
    GaveUp,
}

impl BranchReplay {
    /// The next event that is not an action and for which `counts` returns true.
    fn next(&mut self, max_events: &mut u64, counts: &dyn Fn(&Event) -> bool) -> NextEvent {
        loop {
            if let Some(event) = self.happened.pop_front() {
                return NextEvent::Event(event);
            }
            if self.end <= self.track.world().events() {
                return NextEvent::End;
            }
            if *max_events == 0 {
                return NextEvent::GaveUp;
            }
            *max_events -= 1;
            let mut out = Vec::new();
            self.track.step(&mut out);
            let is_relevant = |h: &Event| !matches!(h.kind, EventKind::Acted(_)) && counts(h);
            self.happened.extend(out.into_iter().filter(is_relevant));
        }
    }
}
