//! Playback, and jumps to another moment.

use experiment::{Arrival, Destination, Experiment, Landmark};
use language::{tr, translated};
use raft::Time;
use sim::{Moment, World};

use super::motion::{Jump, Motion};
use crate::changed::Changed;
use crate::event::PlayerEvent;
use crate::explain::caption::describe_last_step;
use crate::run::MAX_EVENTS_PER_FRAME;
use crate::{Player, text};

impl Player {
    /// Goes to the next event of the kind `landmark`, such as the next election. Past the end of the branch, the search is limited to
    /// `Experiment::LOOK_AHEAD`.
    pub fn go_to_next(&mut self, landmark: Landmark) {
        let seconds = Experiment::LOOK_AHEAD.as_millis() / 1_000;
        let not_found =
            tr!("There is no {} within the next {seconds} s", translated(text::landmark(landmark)));
        self.step_to(Destination::Next(landmark), Some(not_found));
    }

    /// Goes back to the previous event of the kind `landmark`, such as the previous election.
    pub fn go_to_previous(&mut self, landmark: Landmark) {
        let not_found = tr!("There is no earlier {}", translated(text::landmark(landmark)));
        self.step_to(Destination::Previous(landmark), Some(not_found));
    }

    /// Goes to a moment in the past and pauses.
    pub fn go_to_moment(&mut self, moment: Moment) {
        self.go(Destination::Moment(moment.max(self.beginning())));
    }

    /// Goes to the end of the branch. If playback was running, it continues from there.
    pub fn go_to_end(&mut self) {
        let keeps_playing = matches!(self.playback.motion, Motion::Playing | Motion::Held);
        self.start_jump(Destination::End, Jump { keeps_playing, ..Jump::default() });
    }

    /// Whether a jump, a statement or a replay is in progress.
    pub fn is_under_way(&self) -> bool {
        self.playback.motion.is_under_way()
    }

    /// The time that the visitor has dragged the timeline to. Returns `None` once the run has jumped to that time.
    pub fn dragged_to(&self) -> Option<Time> {
        match &self.playback.motion {
            Motion::Dragged(time) => Some(*time),
            Motion::Jumping(jump) => jump.dragged_to,
            _ => None,
        }
    }

    /// Starts or pauses playback. Also cancels any jump in progress, and all pending requests from the host page.
    pub fn set_playing(&mut self, play: bool) {
        self.stop();
        self.playback.motion = if play { Motion::Playing } else { Motion::Paused };
        self.playback.time_passes = None;
        self.playback.reset_reading_time();
        if !play {
            self.caption.flush();
        }
    }

    /// Pauses playback while the details card of a server or message is open.
    pub(crate) fn hold(&mut self) {
        if let Motion::Playing = self.playback.motion {
            self.playback.motion = Motion::Held;
        }
    }

    /// Whether playback is paused only because a menu or a card is open.
    pub fn is_held(&self) -> bool {
        matches!(self.playback.motion, Motion::Held)
    }

    /// Resumes playback if it was only paused because a menu or a card was open.
    pub fn release(&mut self) {
        if self.is_held() {
            self.playback.motion = Motion::Playing;
        }
    }

    /// Cancels any jump or running statement, and all pending requests from the host page. The run stays at the moment that it has reached.
    pub fn stop(&mut self) {
        if self.is_under_way()
            && let Motion::Running(running) = std::mem::take(&mut self.playback.motion)
        {
            self.cancel(*running);
        }
        self.host_requests.cancel(self.world().now());
    }

    /// Goes one event back and pauses.
    pub fn previous_event(&mut self) {
        self.step_to(self.before(self.run.moment()), None);
    }

    /// Goes one event forward and pauses.
    pub fn next_event(&mut self) {
        self.set_playing(false);
        let before = self.world().clone();
        self.run.step();

        self.arrive(Some(before));
    }

    /// Goes to a moment and pauses.
    pub fn go(&mut self, destination: Destination) {
        self.start_jump(destination, Jump::default());
    }

    /// Goes to a moment, pauses, and highlights what has changed.
    pub(crate) fn step_to(&mut self, destination: Destination, not_found: Option<String>) {
        let before = Some(self.world().clone());
        self.start_jump(destination, Jump { not_found, before, ..Jump::default() });
    }

    /// Goes to the moment after an event, and highlights what the event has changed.
    pub fn go_to_event(&mut self, after: Moment) {
        if after <= self.beginning() {
            return self.go(Destination::Beginning);
        }
        self.start_jump(self.before(after), Jump { ends_with_step: true, ..Jump::default() });
    }

    pub(crate) fn start_jump(&mut self, destination: Destination, jump: Jump) {
        self.set_playing(false);
        match self.set_destination(destination) {
            Ok(()) => self.continue_jump(jump),
            Err(error) => self.notify(error.to_string()),
        }
    }

    pub(crate) fn continue_jump(&mut self, jump: Jump) {
        let arrival = self.run.go_on(MAX_EVENTS_PER_FRAME);
        if arrival == Arrival::Underway {
            self.playback.motion = Motion::Jumping(Box::new(jump));
            return;
        }
        if let Some(not_found) = jump.not_found.filter(|_| arrival == Arrival::Nowhere) {
            self.notify(not_found);
        }
        self.arrive(jump.before);
        let is_decision = self.run.last_decision().is_some_and(|(moment, _)| moment == self.run.moment());
        if jump.opens_decision && arrival == Arrival::There && is_decision {
            self.playback.decision = Some(self.here());
        }
        if jump.keeps_playing {
            self.playback.motion = Motion::Playing;
        }
        if jump.ends_with_step {
            self.next_event();
        }
    }

    pub(crate) fn arrive(&mut self, before: Option<World>) {
        (self.playback.remainder, self.playback.waited_us) = (0, 0);
        self.events.push(PlayerEvent::Arrived);
        self.changed = before.map_or_else(Changed::default, Changed::since);
        self.caption.sync(self.run.feed());
        self.caption.show_latest(self.run.feed());
        self.caption.announce_result(describe_last_step(&self.run));
        self.caption.is_about_step = true;
        self.caption.arrived_at = Some(self.run.moment());
    }

    /// Schedules a jump to `time` for the next animation frame. If the timeline is dragged several times before that frame, only the last
    /// `time` counts.
    pub fn drag_to(&mut self, time: Time) {
        self.set_playing(false);
        self.playback.motion = Motion::Dragged(time);
        self.events.push(PlayerEvent::Dragged);
    }

    /// If the visitor has dragged the timeline and the jump is still pending, starts that jump immediately. The visitor's next action then
    /// happens at the new time. Returns false if no such jump was pending.
    pub fn apply_drag(&mut self) -> bool {
        let Motion::Dragged(time) = self.playback.motion else { return false };
        self.start_jump(Destination::Time(time), Jump { dragged_to: Some(time), ..Jump::default() });
        true
    }
}
