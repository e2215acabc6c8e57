//! What follows from a frame, and from each change.

mod fast_forward;

use experiment::{Experiment, Landmark, Ran};
use raft::Duration;

use crate::Player;
use crate::changed::Changed;
use crate::event::PlayerEvent;
use crate::playback::{Motion, Recipient};
use crate::run::MAX_EVENTS_PER_FRAME;

/// After an hour in the background, a tab continues where it was. Between two frames the program may rest.
const MAX_FRAME_US: u64 = 250_000;

impl Player {
    /// Continues whatever moves, because this much wall-clock time has passed. `see` gets each event of playback.
    pub fn frame(&mut self, elapsed_us: u64, see: &mut dyn FnMut(&Experiment)) {
        self.playback.passes = None;
        if self.is_opening() {
            self.go_on_opening();
        } else if !self.follow_drag() {
            match std::mem::take(&mut self.playback.motion) {
                Motion::Jumping(jump) => self.jump_on(*jump),
                Motion::Seeking => self.seek_on(),
                Motion::Running(running) => self.run_on(running),
                Motion::Repeating(redo) => self.repeat_on(redo),
                rest => {
                    self.playback.motion = rest;
                    if self.is_moving() {
                        self.live(elapsed_us.min(MAX_FRAME_US), see);
                    }
                }
            }
        }
    }

    /// Plays for any length of time, to continue from the moment that a picture shows.
    pub fn catch_up(&mut self, elapsed_us: u64) {
        if self.is_playing() && 0 < elapsed_us {
            self.live(elapsed_us, &mut |_| {});
        }
    }

    fn live(&mut self, elapsed_us: u64, see: &mut dyn FnMut(&Experiment)) {
        self.caption.pass(elapsed_us);
        self.playback.passes = Some(false);
        if self.stops_at_question() || self.waits_for_reader(elapsed_us) {
            return;
        }
        let elapsed_us = self.hurry(elapsed_us);
        let (virtual_us, left_over) = self.speed().virtual_us(elapsed_us, self.playback.left_over);
        self.playback.left_over = left_over;
        let (until, said) =
            (self.world().now() + Duration::from_micros(virtual_us), self.run.last(Landmark::Sentence));
        // What doesn't fit into this frame follows in the next one.
        let ran = self.run.run(until, MAX_EVENTS_PER_FRAME, |run| {
            see(run);
            run.last(Landmark::Sentence) != said
        });
        if ran == Ran::Stopped {
            self.come_to_sentence();
        } else {
            self.playback.passes = Some(true);
        }
        self.changed = Changed::default();
    }

    /// Whether the next frame would change anything.
    pub fn wants_frames(&self) -> bool {
        self.is_moving() || self.is_opening()
    }

    /// Whether the latest frame has played, and time still passed at its end. `None` if it hasn't, or if something else has
    /// happened since.
    pub fn time_passes(&self) -> Option<bool> {
        self.playback.passes
    }

    /// Whether it plays so slowly that single messages are visible.
    pub fn is_steady(&self) -> bool {
        let plays = matches!(self.playback.motion, Motion::Playing) && self.is_moving() && !self.is_opening();
        plays && self.speed().is_readable() && !self.is_hurrying()
    }

    /// Brings everything up to date that depends on the run, and goes on with the orders. It follows each change.
    pub fn settle(&mut self) {
        self.follow_selection();
        while !self.is_under_way()
            && !self.is_opening()
            && let Some(statement) = self.host_requests.next_statement()
        {
            self.set_out_on(statement, Recipient::HostRequest);
            self.follow_selection();
        }
        self.events.append(&mut self.host_requests.answers);
        self.opening.follow(self.runs);
        self.caption.follow(self.run.feed());
        self.spotlight.follow(&self.run);
        self.follow_comparison();
        self.follow_answer();
        self.follow_task();
        self.follow_progress();
        self.follow_homework();
    }

    /// What has happened since the last call, oldest first.
    pub fn take_events(&mut self) -> Vec<PlayerEvent> {
        std::mem::take(&mut self.events)
    }
}
