//! Updates the player on each animation frame (`Player::frame`) and after each change (`Player::settle`).

mod fast_forward;
mod pace;
mod tie;
mod writes;

use experiment::{Experiment, Landmark, Ran};
use raft::Duration;

use crate::Player;
use crate::changed::Changed;
use crate::event::PlayerEvent;
use crate::lesson::free_play::has_just_done_harm;
use crate::playback::{Motion, Recipient};
use crate::run::{MAX_EVENTS_PER_FRAME, are_goals_reached};

pub use writes::OwnWrites;

/// The most wall-clock time by which one animation frame advances playback. A long time can pass between two frames, and a tab that has
/// spent an hour in the background should continue where it was.
const MAX_FRAME_US: u64 = 250_000;

impl Player {
    /// Advances playback, or any other operation in progress, after `elapsed_us` of wall-clock time. During playback, `on_step` is
    /// called after each event.
    pub fn frame(&mut self, elapsed_us: u64, on_step: &mut dyn FnMut(&Experiment)) {
        self.playback.time_passes = None;
        if self.is_opening() {
            self.continue_opening();
        } else if !self.apply_drag() {
            match std::mem::take(&mut self.playback.motion) {
                Motion::Jumping(jump) => self.continue_jump(*jump),
                Motion::Seeking => self.continue_seek(),
                Motion::Running(running) => self.continue_statement(running, MAX_EVENTS_PER_FRAME),
                Motion::Repeating(repetition, go_on) => go_on(self, repetition),
                rest => {
                    self.playback.motion = rest;
                    if self.is_moving() {
                        self.advance_playback(elapsed_us.min(MAX_FRAME_US), on_step);
                    }
                }
            }
        }
    }

    fn advance_playback(&mut self, elapsed_us: u64, on_step: &mut dyn FnMut(&Experiment)) {
        self.caption.tick(elapsed_us);
        self.playback.patience_us = self.playback.patience_us.saturating_sub(elapsed_us);
        self.playback.time_passes = Some(false);
        if self.stops_at_question() || self.waits_for_reader(elapsed_us) || self.rests_at_tie(elapsed_us) {
            return;
        }
        let elapsed_us = self.fast_forwarded_us(elapsed_us);
        let (virtual_us, remainder) = self.current_speed().virtual_us(elapsed_us, self.playback.remainder);
        self.playback.remainder = remainder;
        let (until, last_sentence) =
            (self.world().now() + Duration::from_micros(virtual_us), self.run.last(Landmark::Sentence));
        let until = self.write_horizon().map_or(until, |horizon| horizon.min(until));
        let end = self.playback.recording_end.filter(|end| self.world().now() < *end && !self.can_undo());
        let until = end.map_or(until, |end| end.min(until));
        let (is_free_play, turning_moment) = (self.is_free_play(), self.turning_moment());
        let awaits_success = self.pauses_on_success() && !self.has_reached_goals();
        let awaits_tie = is_free_play && self.speed().is_auto() && !tie::is_tied(&self.run);
        // Events beyond this frame's budget are simulated in the next frame.
        let ran = self.run.run(until, MAX_EVENTS_PER_FRAME, |run| {
            on_step(run);
            run.last(Landmark::Sentence) != last_sentence
                || Some(run.moment()) == turning_moment
                || awaits_success && are_goals_reached(run)
                || is_free_play && has_just_done_harm(run)
                || awaits_tie && tie::is_tied(run)
        });
        if awaits_tie && tie::is_tied(&self.run) && Some(self.run.moment()) != turning_moment {
            self.playback.tie_us = tie::REST_US;
        } else if ran == Ran::Stopped && is_free_play || end == Some(self.world().now()) {
            self.set_playing(false);
        } else if ran == Ran::Stopped {
            self.on_step_reached();
        } else {
            self.write_if_due();
            self.playback.time_passes = Some(true);
        }
        self.changed = Changed::default();
    }

    /// Whether the next animation frame would change anything.
    pub fn wants_frames(&self) -> bool {
        self.is_moving() || self.is_opening()
    }

    /// Whether virtual time was still advancing at the end of the latest frame. Returns `None` if that frame didn't run playback, or if
    /// playback has been started, paused or interrupted by a jump since.
    pub fn time_passes(&self) -> Option<bool> {
        self.playback.time_passes
    }

    /// Whether playback is running, and is slow enough for individual messages to be visible.
    pub fn is_steady(&self) -> bool {
        let plays = matches!(self.playback.motion, Motion::Playing) && self.is_moving() && !self.is_opening();
        plays && self.current_speed().is_readable() && !self.is_fast_forwarding()
    }

    /// Updates all state that depends on the run, and continues the host page's requests. Call this method after each change.
    pub fn settle(&mut self) {
        self.sync_selection();
        // All statements share these events, or a long request would block the page. The frame may have just ended another statement.
        let last_event = self.world().events() + MAX_EVENTS_PER_FRAME / 2;
        while !self.is_under_way()
            && !self.is_opening()
            && let Some(statement) = self.host_requests.next_statement()
        {
            self.start_statement(
                statement,
                Recipient::HostRequest,
                last_event.saturating_sub(self.world().events()).max(1),
            );
            self.sync_selection();
        }
        self.events.append(&mut self.host_requests.replies);
        self.opening.sync(self.runs);
        self.caption.sync(self.run.feed());
        self.inspection.spotlight.sync(&self.run);
        self.sync_comparison();
        self.sync_answer();
        self.sync_task();
        self.record_verdicts();
        self.record_finish();
        self.sync_homework();
        self.warn_if_outgrown();
    }

    /// Removes and returns the events that were emitted since the previous call, oldest first.
    pub fn take_events(&mut self) -> Vec<PlayerEvent> {
        std::mem::take(&mut self.events)
    }
}
