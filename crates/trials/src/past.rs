//! When something was decided: how likely it was at earlier moments.

use experiment::Experiment;
use raft::{Duration, Time};
use scenario::{Condition, Scenario};
use sim::{Action, EventKind, Moment, Setup, World};

/// A recorded run and its outcome, for Monte Carlo estimates of how likely that outcome was.
#[derive(Clone, Debug)]
pub struct Past {
    scenario: Scenario,
    outcome: Condition,
}

/// The probability of the outcome at a moment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Chance {
    /// The moment.
    pub moment: Moment,
    /// The share of runs with this outcome, in thousandths.
    pub permille: u64,
}

impl Past {
    /// The number of runs for each moment.
    const RUNS: u64 = 200;
    /// How much later the outcome may come: a slower message doesn't make it another outcome.
    const TOLERANCE: Duration = Duration::from_millis(50);

    /// `scenario` repeats the run, and `outcome` holds at its end.
    #[must_use]
    pub fn new(scenario: Scenario, outcome: Condition) -> Past {
        Past { scenario, outcome }
    }

    /// Goes back to the moment after this many events, and continues the run many times with other random numbers.
    /// The actions stay the same. Counts how often the outcome holds at about the same time as before.
    ///
    /// # Panics
    ///
    /// If the scenario's setup is invalid.
    #[must_use]
    pub fn chance(&self, events: u64) -> Chance {
        let mut run = Experiment::unchecked(self.scenario.clone()).expect("the setup is valid");
        if 0 < events {
            run.run(Time::from_micros(u64::MAX), u64::MAX, |now| {
                events <= now.moment().events || now.watch().director().has_ended()
            });
        }
        let (moment, here) = (run.moment(), run.world().clone());
        let mut actions = Vec::new();
        run.finish(|now| {
            actions.extend(now.happened().iter().filter_map(|event| match &event.kind {
                EventKind::Acted(action) => Some((event.at, action.clone())),
                _ => None,
            }));
        });
        let holds = |seed: &u64| {
            let mut world = match events {
                // Before the first event, even the timers that the servers start with are open.
                0 => World::new(Setup { seed: *seed, ..self.scenario.setup.clone() }).expect("it is valid"),
                _ => here.clone(),
            };
            world.reroll(*seed);
            replay_actions(&mut world, &actions, run.world().now() + Past::TOLERANCE);
            run.watch().director().holds(&self.outcome, &world, run.judges())
        };
        let held = (1..=Past::RUNS).filter(holds).count() as u64;
        Chance { moment, permille: held * 1_000 / Past::RUNS }
    }
}

/// Runs a world until `end`, and repeats the actions at their times.
fn replay_actions(world: &mut World, actions: &[(Time, Action)], end: Time) {
    let mut happened = Vec::new();
    for (at, action) in actions {
        world.run_until(*at, &mut happened);
        // It may be impossible this time.
        let _ = world.act(action.clone(), &mut happened);
        happened.clear();
    }
    world.run_until(end, &mut happened);
}

/// A search for the event that decided an outcome. It samples evenly spaced moments, then bisects the largest rise in
/// probability until a single event is left.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Chances {
    /// The numbers of events that are still to be tried.
    next: Vec<u64>,
    /// The chances so far, from the first moment to the last.
    known: Vec<Chance>,
}

impl Chances {
    /// How far it goes back, in events: about two seconds of five servers.
    const EVENTS: u64 = 600;
    /// The number of evenly spaced moments.
    const MOMENTS: u64 = 30;

    /// Starts a search in a run with this many events.
    #[must_use]
    pub fn new(events: u64) -> Chances {
        let first = events.saturating_sub(Chances::EVENTS);
        let mut next: Vec<u64> = (0..=Chances::MOMENTS)
            .rev()
            .map(|index| first + index * (events - first) / Chances::MOMENTS)
            .collect();
        next.dedup();
        Chances { next, known: Vec::new() }
    }

    /// The next moment to try, as a number of events. None if there is nothing left.
    #[must_use]
    pub fn next_events(&self) -> Option<u64> {
        self.next.last().copied()
    }

    /// Records the chance at the moment that [`Chances::next_events`] returned.
    pub fn note(&mut self, chance: Chance) {
        self.next.pop();
        let index = self.known.partition_point(|known| known.moment < chance.moment);
        self.known.insert(index, chance);
        if self.next.is_empty()
            && let Some([before, after]) = self.step()
        {
            let (before, after) = (before.moment.events, after.moment.events);
            self.next.extend((before + 1 < after).then_some(before.midpoint(after)));
        }
    }

    /// The chances so far, from the first moment to the last.
    #[must_use]
    pub fn known(&self) -> &[Chance] {
        &self.known
    }

    /// The largest rise from one moment to the next. None if there is none.
    #[must_use]
    pub fn step(&self) -> Option<[Chance; 2]> {
        let rise = |[before, after]: &[Chance; 2]| after.permille.saturating_sub(before.permille);
        // Of several, the last one.
        self.known.array_windows().copied().filter(|pair| 0 < rise(pair)).max_by_key(rise)
    }
}
