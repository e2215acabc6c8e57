//! Replaces the player's run with another run.

mod placed;

use std::rc::Rc;

use experiment::Experiment;
use scenario::Scenario;
use sim::Setup;

use crate::Player;
use crate::account::Account;
use crate::changed::Changed;
use crate::event::PlayerEvent;
use crate::origin::Origin;
use crate::playback::Motion;
use crate::reading::{OpenScenario, Reading};
use crate::run::{fresh, start_of};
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
        self.replace_run(run, reading);
    }

    /// Starts a run that already has a history. The run stays at its current moment, and the visitor can still go back to earlier moments.
    pub(crate) fn reopen(&mut self, run: Experiment) {
        let start = start_of(&run);
        self.begin(run);
        self.start = start;
    }

    /// Replaces the run, resets the state that belonged to the old one, and returns the old one.
    pub(crate) fn replace_run(&mut self, mut run: Experiment, reading: Reading) -> Experiment {
        Account::attach_to(&mut run);
        self.caption.chosen_episode = None;
        self.origin = Origin::Playground;
        (self.start, self.runs, self.reading) = (run.moment(), self.runs + 1, reading);
        (self.undo, self.branches, self.inspection.spotlight, self.inspection.cell, self.inspection.asked) =
            Default::default();
        (self.playback.remainder, self.playback.quiet_us) = (0, 0);
        self.playback.recording_end = None;
        self.playback.reset_reading_time();
        self.caption = self.caption.for_next_run();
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
        let before = self.reading.text().cloned();
        match opened {
            Some(opened) => self.begin_reading(run, Reading { opened: Some(opened), ..Reading::default() }),
            None => self.begin(run),
        }
        self.events.push(PlayerEvent::Opened(before));
        self.playback.motion = Motion::Paused;
    }

    /// Restarts the open scenario. Keeps the visitor's quiz answers, but discards their actions on the cluster.
    pub(crate) fn begin_without_changes(&mut self) {
        let scenario = self.run.scenario().clone();
        let (opened, answers) = (self.reading.opened.clone(), std::mem::take(&mut self.reading.answers));
        self.begin_full_scenario(scenario, opened);
        self.reading.answers = answers;
    }
}
