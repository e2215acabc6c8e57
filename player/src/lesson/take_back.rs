//! Taking back the last move of a task. [`Player::undo`] only goes back in time, so the move would happen again as soon as the
//! cluster plays. Here the run is played anew without it, and no replay, link or completion code has it.

use experiment::Experiment;
use sim::Moment;

use crate::Player;

/// The run is played at the tap of a button.
const MAX_EVENTS: u64 = 200_000;

impl Player {
    /// How many moves of the open task can be taken back, one by one.
    pub fn undoable_moves(&self) -> usize {
        let is_near = self.before_last_move().is_some_and(|moment| moment.events <= MAX_EVENTS);
        if is_near && self.is_at_task() { self.undo.actions_before(self.run.moment()).count() } else { 0 }
    }

    fn before_last_move(&self) -> Option<Moment> {
        self.undo.actions_before(self.run.moment()).last()
    }

    /// Lets the task go on from just before the last move.
    pub fn undo_move(&mut self) {
        self.stop();
        let Some(run) = self.before_last_move().and_then(|end| copy_until(&self.run, end)) else { return };
        let (start, undo) = (self.start, std::mem::take(&mut self.undo));
        self.begin_without_changes();
        (self.run, self.start, self.undo) = (run, start, undo);
        self.undo.end_at(self.here());
        self.arrive(None);
        // Several steps can be at this moment.
        self.select_stop(self.last_stop().unwrap_or(0));
        self.set_playing(!self.shows.host_panels);
    }
}

/// The cursor's branch, without anything after `end`.
fn copy_until(run: &Experiment, end: Moment) -> Option<Experiment> {
    let mut copy = Experiment::new(run.scenario().clone()).ok()?;
    for timed in run.history().actions(run.branch().id()).ok()? {
        if !timed.was_wanted && timed.moment.events < end.events {
            play_to(&mut copy, timed.moment);
            copy.act(timed.action).ok()?;
        }
    }
    play_to(&mut copy, end);
    Some(copy)
}

fn play_to(run: &mut Experiment, moment: Moment) {
    while run.moment().events < moment.events && run.step() {}
    // A rest ends early at each line of the scenario.
    let mut before = None;
    while before.replace(run.moment()) != Some(run.moment()) {
        run.rest_until(moment.at);
    }
}
