//! Reruns a branch without its flaws (deliberate bugs that can be switched on), to show whether the flaws caused a problem.

use raft::{Flaw, Flaws, Time};
use sim::{
    Action, BranchError, BranchId, ClusterAction, EventKind, Moment, Refused, ServerAction, Setting, Target,
    TimedAction,
};

use crate::branch_name::CORRECT_RAFT;
use crate::destination::Seek;
use crate::experiment::Experiment;
use crate::{Arrival, Destination};

/// The progress of a rerun, which repeats a branch's actions on a new branch with the flaws (deliberate bugs) switched off. Pass
/// this value to [`Experiment::redo`] to continue the rerun.
#[derive(Clone, Debug)]
pub struct Redo {
    stage: RerunStage,
    /// `of` is the original branch, which is being rerun. `cursor` is the moment that was shown on that branch.
    of: BranchId,
    cursor: Moment,
    /// The end of the original branch.
    until: Time,
    /// The flaws to leave out.
    flaws: Flaws,
    /// The actions that switch the flaws off at the start of the new branch.
    off: Vec<Action>,
    /// The actions to repeat on the new branch. `done` counts how many have been processed.
    actions: Vec<TimedAction>,
    done: usize,
    skipped: usize,
    /// The rerun's event count minus the original run's event count at the same point. This offset is only valid until the events
    /// of the two runs diverge.
    event_offset: u64,
}

/// The stage of a rerun.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum RerunStage {
    /// Seeking to the moment when the flaws were switched on.
    SeekStart,
    /// Repeating the actions.
    Replay,
    /// Seeking back to the time where the cursor was on the original branch.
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
    /// The branch doesn't exist, or the flaw is in the early part of the history that was dropped.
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

    /// Returns the number of actions to repeat, and how many of them were skipped because they were no longer possible. Actions
    /// that switch a flaw on or off aren't counted.
    #[must_use]
    pub fn counts(&self) -> (usize, usize) {
        (self.actions.len(), self.skipped)
    }

    /// The name of the new branch, such as *without vote-twice*. If the rerun repeats the faults from an imported log, the name
    /// is *correct Raft*.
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

    /// The faults and client requests in the replayed log, converted to actions for the simulated servers.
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

    /// Whether the cursor's branch replays an imported log that contains faults. A rerun can apply the same faults to a correct
    /// Raft implementation.
    #[must_use]
    pub fn has_surroundings(&self) -> bool {
        self.history.setup().trace.as_ref().is_some_and(|trace| !trace.surroundings().is_empty())
    }

    /// Starts a rerun of the cursor's branch without its flaws. Call [`Experiment::redo`] to continue the rerun.
    ///
    /// The rerun uses a new branch, which starts where the first flaw was switched on, or at the start of the history if the flaw
    /// is part of the setup. The new branch switches the flaw off, and repeats all later actions at their original times. Actions
    /// that are no longer possible are skipped. For an imported log, the rerun applies the log's faults and requests to simulated
    /// servers.
    ///
    /// # Errors
    ///
    /// If there was no flaw, nothing has happened since the flaw was switched on, or the start of the history was dropped.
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
            // The new branch switches the flaw off right after the action that switched it on, at the same virtual time.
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

    /// Continues a rerun by at most `max_steps` steps. Returns true once the rerun is done. The cursor is then on the new branch,
    /// at the same time as it was on the original branch.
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

    /// Repeats the recorded actions at their original times. This steps the history directly, without executing the scenario.
    /// The recorded actions already include the scenario's actions, so the scenario must not add any.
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

    /// Whether the next simulation event comes before the action that was recorded at `moment`. If the event and the action have
    /// the same time, their event counts decide the order. The result is exact until the rerun diverges from the original run.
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

/// If the action switches a flaw on or off, returns the flaw and its new state.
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

/// Given an action that switches a flaw on, returns the action that switches the flaw off again.
fn without(action: &Action) -> Action {
    match *action {
        Action::Server(server, ServerAction::Set(Setting::Flaw(flaw, _))) => {
            Action::Server(server, ServerAction::Set(Setting::Flaw(flaw, false)))
        }
        ref action => switched_on(action).map_or_else(|| action.clone(), off),
    }
}
