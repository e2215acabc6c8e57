//! Replaces the player's run with another run. The visitor can undo that, unless the caller uses [`Player::forget_replaced_run`].

mod placed;

use std::rc::Rc;

use experiment::Experiment;
use scenario::Scenario;
use sim::Setup;

use crate::Player;
use crate::account::Account;
use crate::changed::Changed;
use crate::event::PlayerEvent;
use crate::playback::Motion;
use crate::reading::{OpenScenario, Reading, ReplacedRun, SuspendedLesson};
use crate::run::{fresh, start_of};
use crate::scene::Scene;
use crate::selection::Selected;

impl Player {
    /// Starts another run. The selected server stays selected if the new run has a server with the same number.
    pub fn begin(&mut self, run: Experiment) {
        let reading = Reading::of(&run);
        self.begin_reading(run, reading);
    }

    /// Starts another run, whose scenario has this source text.
    pub fn begin_with_text(&mut self, run: Experiment, text: Rc<str>) {
        self.begin_reading(run, Reading::with_text(text));
    }

    /// Starts a copy of another player's run. The scenario's text is copied too, because it determines what each step draws.
    pub fn begin_like(&mut self, other: &Player) {
        let opened = other.reading.opened.clone().map(|opened| OpenScenario { attempt: None, ..opened });
        self.begin_reading(other.run.clone(), Reading { opened, ..Reading::default() });
    }

    fn begin_reading(&mut self, run: Experiment, reading: Reading) {
        self.stop();
        self.release();
        let server = self.selected_server().filter(|server| run.world().host(*server).is_some());
        (self.inspection.selection, self.changed) = (server.map(Selected::Server), Changed::default());
        let suspended = self.exchange_run(run, reading);
        self.keep_replaced_run(suspended, false);
    }

    /// Only the latest replaced run is kept, so that memory doesn't grow.
    fn keep_replaced_run(&mut self, mut suspended: SuspendedLesson, is_undone: bool) {
        suspended.reading.replaced = None;
        self.reading.replaced =
            Some(Box::new(ReplacedRun { suspended, request: self.request.text.clone(), is_undone }));
    }

    /// Makes the start of the current run final. This is for moving between lessons, and for the host page's calls.
    pub fn forget_replaced_run(&mut self) {
        self.reading.replaced = None;
    }

    /// Whether the next undo returns to the run that this run has replaced.
    pub fn can_undo_start(&self) -> bool {
        !self.can_undo() && self.reading.replaced.as_ref().is_some_and(|replaced| !replaced.is_undone)
    }

    /// Whether the next redo returns to the run whose start was undone.
    pub fn can_redo_start(&self) -> bool {
        !self.can_redo() && self.reading.replaced.as_ref().is_some_and(|replaced| replaced.is_undone)
    }

    /// Undoes or redoes the start of a run.
    pub fn return_to_replaced_run(&mut self) {
        let Some(replaced) = self.reading.replaced.take() else { return };
        self.stop();
        self.deselect();
        let left = self.resume(replaced.suspended);
        self.keep_replaced_run(left, !replaced.is_undone);
        self.request.text = replaced.request;
        self.scene = Scene::Frame;
    }

    /// Switches to `run`, and returns the current run with all that [`Player::resume`] needs.
    pub(crate) fn exchange_run(&mut self, run: Experiment, reading: Reading) -> SuspendedLesson {
        let next_caption = self.caption.for_next_run();
        SuspendedLesson {
            start: self.start,
            reading: std::mem::take(&mut self.reading),
            undo: std::mem::take(&mut self.undo),
            compare: self.branches.take(),
            caption: std::mem::replace(&mut self.caption, next_caption),
            origin: std::mem::take(&mut self.origin),
            run: self.replace_run(run, reading),
        }
    }

    /// Returns to a suspended run, paused. The result is the run that was shown until now.
    pub(crate) fn resume(&mut self, lesson: SuspendedLesson) -> SuspendedLesson {
        self.set_playing(false);
        let left = self.exchange_run(lesson.run, lesson.reading);
        (self.start, self.undo, self.branches, self.caption) =
            (lesson.start, lesson.undo, lesson.compare, lesson.caption);
        self.origin = lesson.origin;
        left
    }

    /// Starts a run that already has a history. The run stays at its current moment, and the visitor can still go back to earlier moments.
    pub(crate) fn reopen(&mut self, run: Experiment) {
        let start = start_of(&run);
        self.begin(run);
        self.start = start;
    }

    /// Replaces the run, resets the state that belonged to the old one, and returns the old one.
    fn replace_run(&mut self, mut run: Experiment, reading: Reading) -> Experiment {
        Account::attach_to(&mut run);
        self.caption.chosen_episode = None;
        (self.start, self.runs, self.reading) = (run.moment(), self.runs + 1, reading);
        (self.inspection.spotlight, self.inspection.cell, self.inspection.asked) = Default::default();
        (self.playback.remainder, self.playback.quiet_us) = (0, 0);
        self.playback.recording_end = None;
        self.playback.reset_reading_time();
        self.events.push(PlayerEvent::RunBegan);
        std::mem::replace(&mut self.run, run)
    }

    /// Starts a new run with the same setup, but a different number of servers.
    pub fn begin_with_servers(&mut self, servers: u8) {
        let mut setup = Setup { servers, ..self.world().setup().clone() };
        setup.own.retain(|(server, _)| server.number() <= servers);
        self.begin(fresh(setup));
    }

    /// Starts a scenario, paused.
    pub(crate) fn begin_full_scenario(&mut self, scenario: Scenario, opened: Option<OpenScenario>) {
        let run = match Experiment::new(scenario) {
            Ok(run) => run,
            Err(error) => return self.notify(error.to_string()),
        };
        if !self.has_scenario() {
            self.free_setup = Some(self.world().setup().clone());
        }
        match opened {
            Some(opened) => self.begin_reading(run, Reading { opened: Some(opened), ..Reading::default() }),
            None => self.begin(run),
        }
        self.events.push(PlayerEvent::Opened);
        self.playback.motion = Motion::Paused;
    }

    /// Restarts the open scenario. Keeps the visitor's quiz answers, but discards their actions on the cluster.
    pub(crate) fn begin_without_changes(&mut self) {
        let scenario = self.run.scenario().clone();
        let (opened, answers) = (self.reading.opened.clone(), std::mem::take(&mut self.reading.answers));
        self.begin_full_scenario(scenario, opened);
        self.forget_replaced_run();
        self.reading.answers = answers;
    }
}
