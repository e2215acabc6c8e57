//! A rehearsal plays the open scenario in a separate player, so that the page can plan its layout for all steps at once.

use experiment::Experiment;
use scenario::Scenario;

use crate::Player;
use crate::reading::OpenScenario;

/// The limits for a rehearsal (a hidden run that plans the page's layout): `MAX_EVENTS` events and `MAX_STOPS` lesson steps. The limits let
/// even a very long scenario open quickly. The built-in lessons stay far below them.
const MAX_EVENTS: u64 = 30_000;
const MAX_STOPS: usize = 200;

/// The work of the first slice, in events. Every built-in lesson fits into it, so its layout is complete when it is first drawn.
const FIRST_SLICE_EVENTS: u64 = 6_000;
const LATER_SLICE_EVENTS: u64 = 2_000;
/// No built-in lesson has more lines.
const MAX_LINES_OF_LESSON: usize = 200;
/// Visiting a step takes as long as this many events.
const EVENTS_PER_STOP: u64 = 100;

/// A scenario that is being played in a hidden player.
pub struct Rehearsal {
    understudy: Player,
    /// The runs that follow the current one. They are known once the main run has ended.
    asides: Option<std::vec::IntoIter<Scenario>>,
    /// How many more events and steps the rehearsal may process.
    events: u64,
    stops: usize,
    /// The work of the next slice, in events.
    slice: u64,
}

impl Player {
    /// Prepares to play the open scenario in a hidden player. This includes the task's solution, the task's replay, and the runs that show
    /// the consequences of wrong answers.
    pub fn rehearsal(&self) -> Option<Rehearsal> {
        let whole = self.whole_scenario()?;
        let scenario =
            Scenario { setup: self.lesson_run().scenario().setup.clone(), ..Scenario::clone(whole) };
        // Leave out the student's homework attempt. With an attempt, the hidden player would stop at the first unanswered question.
        let opened = self.reading.opened.clone().map(|opened| OpenScenario { attempt: None, ..opened });
        let mut understudy = Player::new(scenario.setup.clone());
        understudy.begin_full_scenario(scenario, opened);
        // A long scenario needs several slices anyway. The first one shares its task with the parser and the first drawing, so it is short.
        let slice =
            if whole.lines.len() > MAX_LINES_OF_LESSON { EVENTS_PER_STOP } else { FIRST_SLICE_EVENTS };
        Some(Rehearsal { understudy, asides: None, events: MAX_EVENTS, stops: MAX_STOPS, slice })
    }
}

impl Rehearsal {
    /// Plays for as long as suits one animation frame, and calls `visit` at each step and at the end of each run. Returns whether the
    /// rehearsal has ended.
    pub fn go_on(&mut self, visit: &mut dyn FnMut(&Player)) -> bool {
        let player = &mut self.understudy;
        let slice = std::mem::replace(&mut self.slice, LATER_SLICE_EVENTS);
        let mut work = 0;
        while work < slice {
            if let Some(first) = player.first_stop_here()
                && let Some(last) = player.last_stop()
            {
                for index in (first..=last).take(self.stops) {
                    (self.stops, work) = (self.stops - 1, work + EVENTS_PER_STOP);
                    player.select_stop(index);
                    visit(player);
                }
            }
            if !player.is_over() && self.events > 0 && self.stops > 0 && player.run.step() {
                (self.events, work) = (self.events - 1, work + 1);
                continue;
            }
            visit(player);
            let asides = self.asides.get_or_insert_with(|| player.run.asides().into_iter());
            match asides.find_map(Experiment::at_first_step).filter(|_| self.events > 0) {
                Some(run) => player.run = run,
                None => return true,
            }
        }
        false
    }
}
