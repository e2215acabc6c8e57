//! Takes back the reader's latest action in a task. [`Player::undo`] only goes back in time, so playback would repeat the action. This
//! module instead simulates the run again without the action, so that the action isn't in any replay, link or completion code.

use experiment::Experiment;
use sim::Moment;

use crate::Player;

/// The longest run, in events, in which an action can be taken back. The whole run is simulated again while the visitor waits.
const MAX_EVENTS: u64 = 200_000;

impl Player {
    /// How many of the reader's actions in the open task can be taken back, one at a time.
    pub fn undoable_moves(&self) -> usize {
        let is_near = self.before_last_move().is_some_and(|moment| moment.events <= MAX_EVENTS);
        if is_near && self.is_at_task() { self.undo.actions_before(self.run.moment()).count() } else { 0 }
    }

    fn before_last_move(&self) -> Option<Moment> {
        self.undo.actions_before(self.run.moment()).last()
    }

    /// Removes the reader's latest action, and continues the task from just before that action.
    pub fn undo_move(&mut self) {
        self.stop();
        let Some(run) = self.before_last_move().and_then(|end| copy_until(&self.run, end)) else { return };
        let (start, undo) = (self.start, std::mem::take(&mut self.undo));
        let first_own_move = self.reading.first_own_move.filter(|first| *first < run.moment());
        self.begin_without_changes();
        self.reading.first_own_move = first_own_move;
        (self.run, self.start, self.undo) = (run, start, undo);
        self.undo.end_at(self.here());
        self.arrive(None);
        // Several steps can share this moment, so select the last of them.
        self.select_stop(self.last_stop().unwrap_or(0));
        self.set_playing(!self.shows.host_panels);
    }
}

/// Builds a new run that repeats the current branch up to `end`, and contains nothing after it.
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
    // `rest_until` returns early at each line of the scenario, so call it until the moment stops changing.
    let mut before = None;
    while before.replace(run.moment()) != Some(run.moment()) {
        run.rest_until(moment.at);
    }
}
