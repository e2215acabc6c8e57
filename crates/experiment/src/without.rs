//! Reruns a branch without its flaws, to show whether they caused the problem.

use raft::{Flaw, Flaws, Time};
use sim::{
    Action, BranchError, BranchId, ClusterAction, EventKind, Moment, Refused, ServerAction, Setting, Target,
    TimedAction,
};

use crate::branch_name::CORRECT_RAFT;
use crate::destination::Seek;
use crate::experiment::Experiment;
use crate::{Arrival, Destination};

/// A rerun without flaws on a new branch. [`Experiment::redo`] continues it.
#[derive(Clone, Debug)]
pub struct Redo {
    stage: RerunStage,
    /// The original branch, and the cursor's moment on it.
    of: BranchId,
    cursor: Moment,
    /// The end of the original branch.
    until: Time,
    /// The flaws to leave out.
    flaws: Flaws,
    /// The actions that switch them off where they were switched on.
    off: Vec<Action>,
    /// The later actions, and the number of those already repeated.
    actions: Vec<TimedAction>,
    done: usize,
    skipped: usize,
    /// The difference in the event count, as long as both runs are otherwise the same.
    event_offset: u64,
}

/// The stage of a rerun.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum RerunStage {
    /// Going to where the flaws were switched on.
    SeekStart,
    /// Repeating the actions.
    Replay,
    /// Going back to the time of the cursor.
    SeekBack,
    Done,
}

/// Why a rerun is impossible.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WithoutError {
    /// The branch has no flaws.
    NoFlaw,
    /// Nothing has happened since the flaw was switched on.
    NothingSince,
    /// The start of the history, with the flaw, was dropped, or there is no such branch.
    Branch(BranchError),
    /// There are too many branches.
    Refused(Refused),
}

impl Redo {
    /// The flaws to leave out.
    #[must_use]
    pub fn flaws(&self) -> Flaws {
        self.flaws
    }

    /// The original branch.
    #[must_use]
    pub fn of(&self) -> BranchId {
        self.of
    }

    /// The number of actions to repeat, and of those that were no longer possible. Excludes switching the
    /// flaws on.
    #[must_use]
    pub fn counts(&self) -> (usize, usize) {
        (self.actions.len(), self.skipped)
    }

    /// The name of the new branch: *without vote-twice*, or *correct Raft* if it repeats the faults around a log.
    #[must_use]
    pub fn name(&self) -> String {
        if self.flaws.is_empty() {
            return CORRECT_RAFT.to_owned();
        }
        let names: Vec<&str> = self.flaws.iter().map(Flaw::name).collect();
        format!("without {}", names.join(", "))
    }
}

impl Experiment {
    /// Whether the cursor's branch ever had a flaw.
    #[must_use]
    pub fn has_flaws(&self) -> bool {
        let switched = |timed: &TimedAction| switched_on(&timed.action).is_some();
        !self.history.setup().flaws().is_empty()
            || self.history.actions(self.branch().id()).is_ok_and(|actions| actions.iter().any(switched))
    }

    /// What happened around the servers of a replayed log, as actions for our own servers.
    fn surroundings(&self) -> Vec<TimedAction> {
        let trace = self.history.setup().trace.as_ref();
        let action = |(at, kind): &(Time, EventKind)| {
            let action = match kind {
                EventKind::Acted(action) => action.clone(),
                EventKind::Called { client, operation, .. } => {
                    let (client, operation) = (*client, *operation);
                    Action::Cluster(ClusterAction::Request { client, via: None, operation })
                }
                _ => return None,
            };
            Some(TimedAction { moment: Moment { events: 0, at: *at }, action, was_wanted: false })
        };
        trace.iter().flat_map(|trace| trace.surroundings()).filter_map(action).collect()
    }

    /// Whether the cursor's branch replays a log with faults, so that they can be tried on correct Raft.
    #[must_use]
    pub fn has_surroundings(&self) -> bool {
        self.history.setup().trace.as_ref().is_some_and(|trace| !trace.surroundings().is_empty())
    }

    /// Starts a rerun of the cursor's branch without its flaws. A new branch starts where the first flaw
    /// was switched on, or at the start of the history if the setup has it, and switches it off. All later
    /// actions are repeated at their times. Those that are no longer possible are skipped.
    /// [`Experiment::redo`] continues the rerun. For a log, the same faults and requests happen to our own servers.
    ///
    /// # Errors
    ///
    /// If there was no flaw, nothing happened since, or the start of the history was dropped.
    pub fn set_out_without_flaws(&mut self) -> Result<Redo, WithoutError> {
        let of = self.branch().id();
        let mut actions = self.history.actions(of).map_err(WithoutError::Branch)?;
        let end = self.end();
        let mut flaws = self.history.setup().flaws();
        let around = self.surroundings();
        let first = if !around.is_empty() {
            actions = around;
            0
        } else if flaws.is_empty() {
            let is_flaw = |timed: &TimedAction| switched_on(&timed.action).is_some();
            1 + actions.iter().position(is_flaw).ok_or(WithoutError::NoFlaw)?
        } else {
            0
        };
        let (there, off) = match first.checked_sub(1) {
            // It was switched on and off at the same moment.
            Some(index) => {
                let Moment { events, at } = actions[index].moment;
                (Moment { events: events + 1, at }, vec![without(&actions[index].action)])
            }
            None if self.has_surroundings() => {
                (self.history.begins_at(), vec![Action::Cluster(ClusterAction::FollowRaft)])
            }
            None => (self.history.begins_at(), flaws.iter().map(off).collect()),
        };
        if end.events <= there.events {
            return Err(WithoutError::NothingSince);
        }
        for flaw in actions.iter().filter_map(|timed| switched_on(&timed.action)) {
            flaws.set(flaw, true);
        }
        actions.drain(..first);
        actions.retain(|timed| flaw_setting(&timed.action).is_none());
        let cursor = self.moment();
        self.set_out(Destination::Moment(there)).map_err(WithoutError::Branch)?;
        let (done, skipped, event_offset) = (0, 0, off.len() as u64);
        Ok(Redo {
            stage: RerunStage::SeekStart,
            of,
            cursor,
            until: end.at,
            flaws,
            off,
            actions,
            done,
            skipped,
            event_offset,
        })
    }

    /// Continues a rerun by at most `max_steps` steps. True once it is done, with the cursor on the new branch
    /// at the original time.
    ///
    /// # Errors
    ///
    /// If there are too many branches. Then the cursor is where the flaw was switched on.
    pub fn redo(&mut self, redo: &mut Redo, max_steps: u64) -> Result<bool, WithoutError> {
        let is_through = match redo.stage {
            RerunStage::SeekStart | RerunStage::SeekBack => self.go_on(max_steps) != Arrival::Underway,
            RerunStage::Replay => self.replay_actions(redo, max_steps),
            RerunStage::Done => true,
        };
        if is_through {
            redo.stage = self.next_stage(redo).map_err(WithoutError::Refused)?;
        }
        Ok(redo.stage == RerunStage::Done)
    }

    /// Finishes the current stage, and returns the next one.
    fn next_stage(&mut self, redo: &mut Redo) -> Result<RerunStage, Refused> {
        Ok(match redo.stage {
            RerunStage::SeekStart => {
                self.fork(redo)?;
                RerunStage::Replay
            }
            RerunStage::Replay => {
                self.leave();
                self.history.seek_begin(Target::Time(redo.cursor.at));
                self.pending_seek = Some(Seek::Known(Arrival::There));
                RerunStage::SeekBack
            }
            RerunStage::SeekBack | RerunStage::Done => RerunStage::Done,
        })
    }

    /// Opens the new branch and switches the flaws off.
    fn fork(&mut self, redo: &mut Redo) -> Result<(), Refused> {
        for action in std::mem::take(&mut redo.off) {
            self.act(action)?;
        }
        let branch = self.branch().id();
        self.rename(branch, &redo.name()).expect("the cursor is on it");
        Ok(())
    }

    /// Repeats the actions at their times, using only the history. The director's former actions are
    /// included, and its new ones would be wrong.
    fn replay_actions(&mut self, redo: &mut Redo, max_steps: u64) -> bool {
        for _ in 0..max_steps {
            let Some(TimedAction { moment, action, .. }) = redo.actions.get(redo.done) else {
                if self.history.next_at().is_some_and(|at| at <= redo.until) {
                    self.history_step();
                    continue;
                }
                self.history.rest_until(redo.until);
                return true;
            };
            if self.comes_before(*moment, redo.event_offset) {
                self.history_step();
                continue;
            }
            let (at, action) = (moment.at, action.clone());
            self.history.rest_until(at);
            redo.done += 1;
            if self.history.act(action, &mut self.happened).is_err() {
                redo.skipped += 1;
                redo.event_offset = redo.event_offset.wrapping_sub(1);
            }
            self.happened.clear();
        }
        false
    }

    /// Whether the next event comes before a recorded action. At the same time, the event count decides,
    /// which is exact as long as both runs are the same.
    fn comes_before(&self, moment: Moment, event_offset: u64) -> bool {
        self.history.next_at().is_some_and(|at| {
            at < moment.at
                || at == moment.at && self.world().events() < moment.events.wrapping_add(event_offset)
        })
    }

    fn history_step(&mut self) {
        self.history.step(&mut self.happened);
        self.happened.clear();
    }
}

fn off(flaw: Flaw) -> Action {
    Action::Set(Setting::Flaw(flaw, false))
}

/// The flaw that an action switches, and whether it switches it on.
fn flaw_setting(action: &Action) -> Option<(Flaw, bool)> {
    match action {
        Action::Set(Setting::Flaw(flaw, on))
        | Action::Server(_, ServerAction::Set(Setting::Flaw(flaw, on))) => Some((*flaw, *on)),
        _ => None,
    }
}

fn switched_on(action: &Action) -> Option<Flaw> {
    flaw_setting(action).filter(|(_, on)| *on).map(|(flaw, _)| flaw)
}

/// The action that switches a flaw off again.
fn without(action: &Action) -> Action {
    match *action {
        Action::Server(server, ServerAction::Set(Setting::Flaw(flaw, _))) => {
            Action::Server(server, ServerAction::Set(Setting::Flaw(flaw, false)))
        }
        ref action => switched_on(action).map_or_else(|| action.clone(), off),
    }
}
