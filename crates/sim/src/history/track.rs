//! A world that replays the recorded actions of a branch.

use raft::Time;

use super::{Moment, Target, TimedAction};
use crate::{Event, Refused, World};

/// A world, and all actions from the start of its history to the end of a branch.
#[derive(Clone, Debug)]
pub(super) struct Track {
    world: World,
    actions: Vec<TimedAction>,
    /// The number of actions already applied.
    done: usize,
}

impl Track {
    pub(super) fn new(world: World, actions: Vec<TimedAction>) -> Track {
        let done = actions.partition_point(|timed| timed.moment.events < world.events());
        Track { world, actions, done }
    }

    pub(super) fn world(&self) -> &World {
        &self.world
    }

    /// Replaces the world. If the new world is on another branch, pass that branch's `actions`.
    pub(super) fn put(&mut self, world: World, actions: Option<Vec<TimedAction>>) {
        *self = Track::new(world, actions.unwrap_or_else(|| std::mem::take(&mut self.actions)));
    }

    pub(super) fn put_actions(&mut self, actions: Vec<TimedAction>) {
        self.done = actions.partition_point(|timed| timed.moment.events < self.world.events());
        self.actions = actions;
    }

    /// The number of events after which half of the actions have been applied.
    pub(super) fn middle(&self) -> u64 {
        self.actions.get(self.actions.len() / 2).map_or(0, |timed| timed.moment.events)
    }

    /// When the next event or action is due.
    pub(super) fn next_at(&self) -> Option<Time> {
        self.next_action().map(|timed| timed.moment.at).or_else(|| self.world.next_event_at())
    }

    pub(super) fn has_next_by(&self, until: Time) -> bool {
        self.next_at().is_some_and(|at| at <= until)
    }

    /// Processes the next event or action. Returns false if there is neither.
    pub(super) fn step(&mut self, out: &mut Vec<Event>) -> bool {
        let Some(timed) = self.next_action().cloned() else {
            return self.world.step(out);
        };
        self.world.rest_until(timed.moment.at);
        // Use `assert!` instead of `expect`, because `expect` would format the `Refused` error, and that would add the names of all its
        // variants to the binary.
        assert!(self.world.act(timed.action, out).is_ok(), "a recorded action must be possible on replay");
        self.done += 1;
        true
    }

    pub(super) fn rest_until(&mut self, until: Time) {
        let until = self.next_action().map_or(until, |timed| timed.moment.at.min(until));
        self.world.rest_until(until);
    }

    /// Applies an action now, and drops all later ones.
    pub(super) fn act(&mut self, timed: TimedAction, out: &mut Vec<Event>) -> Result<(), Refused> {
        self.world.act(timed.action.clone(), out)?;
        self.actions.truncate(self.done);
        self.actions.push(timed);
        self.done += 1;
        Ok(())
    }

    /// Whether no event or action remains before the target.
    pub(super) fn is_at(&self, target: Target) -> bool {
        match target {
            Target::Moment(Moment { events, .. }) => events <= self.world.events(),
            Target::Time(time) => !self.has_next_by(time),
            Target::End => true,
        }
    }

    /// The recorded action that is due before the next event, if any. Actions count as events, so an action is due when the world's
    /// event count equals the count recorded with the action.
    fn next_action(&self) -> Option<&TimedAction> {
        self.actions.get(self.done).filter(|timed| timed.moment.events == self.world.events())
    }
}
