//! A rehearsal plays the open scenario in a separate player, so that the page can plan its layout for all steps at once.

use experiment::Experiment;
use scenario::Scenario;

use crate::Player;
use crate::reading::OpenScenario;

/// The limits for a rehearsal (a hidden run that plans the page's layout): `MAX_EVENTS` events and `MAX_STOPS` lesson steps. The limits let
/// even a very long scenario open quickly. The built-in lessons stay far below them.
const MAX_EVENTS: u64 = 30_000;
const MAX_STOPS: usize = 200;

/// How many more events and steps the rehearsal may process.
struct Budget {
    events: u64,
    stops: usize,
}

impl Player {
    /// Plays the open scenario in a hidden player, and calls `visit` at each step and at the end. This includes the steps of the task's
    /// solution, of the task's replay, and of the runs that show the consequences of wrong answers.
    pub fn rehearse(&self, visit: &mut dyn FnMut(&Player)) {
        let Some(whole) = self.whole_scenario() else { return };
        let scenario =
            Scenario { setup: self.lesson_run().scenario().setup.clone(), ..Scenario::clone(whole) };
        // Leave out the student's homework attempt. With an attempt, the hidden player would stop at the first unanswered question.
        let opened = self.reading.opened.clone().map(|opened| OpenScenario { attempt: None, ..opened });
        let mut budget = Budget { events: MAX_EVENTS, stops: MAX_STOPS };
        let mut understudy = Player::new(scenario.setup.clone());
        understudy.begin_full_scenario(scenario, opened);
        understudy.visit_stops(&mut budget, visit);
        for aside in understudy.run.asides() {
            if let Some(run) = Experiment::at_first_step(aside).filter(|_| budget.events > 0) {
                understudy.run = run;
                understudy.visit_stops(&mut budget, visit);
            }
        }
    }

    fn visit_stops(&mut self, budget: &mut Budget, visit: &mut dyn FnMut(&Player)) {
        loop {
            if let Some((first, last)) = self.first_stop_here().zip(self.last_stop()) {
                for index in (first..=last).take(budget.stops) {
                    budget.stops -= 1;
                    self.select_stop(index);
                    visit(self);
                }
            }
            if self.is_over() || budget.events == 0 || budget.stops == 0 || !self.run.step() {
                return visit(self);
            }
            budget.events -= 1;
        }
    }
}
