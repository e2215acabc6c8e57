//! Stepping through a scenario, by hand or with auto-play.

use experiment::{Destination, Landmark};

use crate::Player;
use crate::playback::Jump;
use crate::reading::Phase;

/// The reading time that auto-play allows for each word.
const WORD_US: u64 = 350_000;
/// The base reading time that auto-play allows for each step, in addition to the time per word.
const SENTENCE_US: u64 = 1_200_000;
/// If the next step hasn't been reached after this much wall-clock time, auto-play jumps to it.
const MAX_STEP_US: u64 = 12_000_000;
/// If the next step of a lesson hasn't come after this much wall-clock time, playback begins to hurry.
const HURRY_DELAY_US: u64 = 3_500_000;
/// Playback that has hurried for this long jumps to the next step, so that no reader waits for six seconds.
const MAX_HURRY_US: u64 = 2_000_000;

impl Player {
    /// Plays to the next step. If playback is already running, skips directly to that step.
    pub fn next_step(&mut self) {
        if self.end_trial() || self.is_at_end_of_detour() && self.end_aside() || self.begin_replay() {
            return;
        }
        if self.has_diverged() {
            return self.return_to_lesson();
        }
        if self.has_more_to_read() {
            self.select_stop(self.current_stop().map_or(0, |index| index + 1));
            if self.withholds_answer() {
                self.next_step();
            }
        } else if self.is_moving() && !self.is_reading() {
            self.jump_to_next_step(self.reading.is_auto_playing() && self.is_playing());
        } else {
            self.reading.finished_at = Some(self.run.moment());
            self.set_playing(true);
        }
    }

    /// Goes to the previous step, or back to the current one if anything has happened since.
    pub fn previous_step(&mut self) {
        if let Some(moment) = self
            .turning_moment()
            .filter(|moment| *moment < self.run.moment() && self.current_stop() <= Some(1))
        {
            return self.go(Destination::Moment(moment));
        }
        // A side run (the consequences of a wrong answer, or the replay of a task) suspends the lesson. The side run's first step stands
        // for the moment of that suspension, so going back to the first step resumes the lesson.
        if self.end_trial() || self.current_stop() <= Some(1) && self.end_aside() {
            return;
        }
        self.step_back();
        if self.withholds_answer() && self.is_at_step() {
            self.step_back();
        }
    }

    fn step_back(&mut self) {
        let first = self.first_stop_here();
        let index = self.current_stop();
        if first < index && first.is_some() {
            self.set_playing(false);
            self.select_stop(index.map_or(0, |index| index - 1));
            return;
        }
        match self.run.last_before_here(Landmark::Sentence) {
            Some(moment) => {
                let index = first.map_or(index, |first| first.checked_sub(1));
                self.reading.chosen = index.map(|index| (moment, index));
                self.step_to(Destination::Moment(moment), None);
            }
            None => self.step_to(Destination::Beginning, None),
        }
    }

    /// Starts or stops auto-play.
    pub fn set_auto_play(&mut self, is_on: bool) {
        self.end_trial();
        self.reading.phase = if is_on { Phase::AutoPlay } else { Phase::Manual };
        self.playback.reset_reading_time();
        if is_on && !self.is_moving() && self.has_next_step() {
            self.set_playing(true);
        }
    }

    /// Called when playback reaches a step or the end of the scenario.
    pub(crate) fn on_step_reached(&mut self) {
        self.playback.reset_reading_time();
        self.playback.remainder = 0;
        if !self.reading.is_auto_playing() || self.stops_here() == 0 {
            self.stop_at_end_or_sentence();
        }
    }

    /// Returns whether virtual time must stand still in this frame, usually because auto-play is giving the reader time to read. Also
    /// moves on to the next step when the time for the current step is up.
    pub(crate) fn waits_for_reader(&mut self, elapsed_us: u64) -> bool {
        // If the visitor has changed the cluster, the condition that the next step waits for may never become true.
        let may_never_come = self.can_undo() && !self.is_over();
        let is_driven = self.reading.is_auto_playing() || self.playback.plays_to_answer || may_never_come;
        self.playback.waited_us += elapsed_us;
        if Some(MAX_HURRY_US) <= self.hurried_us() {
            self.jump_to_next_step(self.reading.is_auto_playing());
            return true;
        }
        if !is_driven || !self.has_scenario() {
            return false;
        }
        if !self.is_reading() {
            if self.is_over() {
                self.stop_at_end_or_sentence();
                return true;
            }
            let is_long = MAX_STEP_US <= self.playback.waited_us;
            if is_long {
                self.jump_to_next_step(self.reading.is_auto_playing());
            }
            return is_long;
        }
        if self.playback.waited_us < self.reading_us() {
            return true;
        }
        self.playback.waited_us = 0;
        if self.has_more_to_read() {
            self.select_stop(self.current_stop().map_or(0, |index| index + 1));
        } else {
            self.reading.finished_at = Some(self.run.moment());
        }
        true
    }

    /// For how long playback has hurried, because the reader has waited long for the next step. It doesn't hurry at a speed that they have
    /// chosen, or in a run that they have changed.
    pub(crate) fn hurried_us(&self) -> Option<u64> {
        let hurried_us = self.playback.waited_us.checked_sub(HURRY_DELAY_US)?;
        let next_stop = self.current_stop().map_or(0, |index| index + 1);
        let is_on_way = self.shows.steps
            && !(self.is_over() || self.is_reading())
            && (self.lesson().is_some() || self.stops().nth(next_stop).is_some());
        (is_on_way && self.speed().is_auto() && !self.can_undo()).then_some(hurried_us)
    }

    /// Ends auto-play and pauses. If the scenario has ended with a task, playback usually continues instead, so that the visitor can
    /// experiment with the cluster.
    fn stop_at_end_or_sentence(&mut self) {
        // Stay paused if the host page has chosen which panels to show, because such a page has its own way to resume playback.
        self.set_playing(self.is_hands_on_task() && !self.shows.host_panels && self.replay_offer().is_none());
        if self.reading.is_auto_playing() {
            self.reading.phase = Phase::Manual;
        }
    }

    fn reading_us(&self) -> u64 {
        let text = self.sentence().and_then(|index| self.sentences().nth(index));
        let words = text.map_or(0, |(_, text)| language::words(&language::lesson_line(text.as_str())));
        SENTENCE_US + WORD_US * (words + self.words_of_answer()) as u64
    }

    pub(crate) fn jump_to_next_step(&mut self, keeps_playing: bool) {
        if let Some(moment) = self.turning_moment().filter(|moment| self.run.moment() < *moment) {
            self.run.run(moment.at, u64::MAX, |run| run.moment() == moment);
            return self.go(Destination::Moment(moment));
        }
        let jump = Jump { keeps_playing, ..Jump::default() };
        self.start_jump(Destination::Next(Landmark::Sentence), jump);
    }
}
