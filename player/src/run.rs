//! Helpers for creating and inspecting a run, and the limits on how many events are simulated per frame.

use experiment::{Destination, Experiment};
use raft::{ClientId, Duration};
use sim::{BranchError, BranchId, ClusterAction, Host, Key, Moment, Operation, Setup, World};

use crate::Player;

/// The most events to simulate in one animation frame. If more are needed, playback slows down, and a long jump takes several frames. The
/// limit is just enough to get from a snapshot of the simulation to any moment before the next snapshot.
pub(crate) const MAX_EVENTS_PER_FRAME: u64 = 4_200;

/// A moment on a particular branch of the history.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct BranchMoment {
    pub(crate) branch: BranchId,
    pub(crate) moment: Moment,
}

/// A new run starts this long before its first election. At a playback speed of 1/50, that is one second of wall-clock time.
const LEAD_IN: Duration = Duration::from_millis(20);

/// Creates a run in which no time has passed.
pub(crate) fn at_zero(setup: Setup) -> Experiment {
    let Ok(run) = Experiment::bare(setup) else { unreachable!("the options allow only setups that work") };
    run
}

/// Creates a run and advances it to shortly before its first event, so that the visitor does not have to wait.
pub fn fresh(setup: Setup) -> Experiment {
    let mut run = at_zero(setup);
    if let Some(first) = run.next_at() {
        run.rest_until(first - LEAD_IN);
    }
    run
}

/// The value of `x` with which the start page and free play begin.
pub(crate) const FIRST_VALUE: i64 = 7;

/// Whether a request is the next write that the page sends automatically. `earlier` is the number of automatic writes that the page has
/// already sent. The start page and free play both begin with the first of these writes.
pub(crate) fn is_own_write(client: ClientId, operation: Operation, earlier: i64) -> bool {
    let sender = if earlier == 0 { World::VISITOR } else { World::START_PAGE };
    client == sender
        && matches!(operation, Operation::Set { key, value } if key.name() == "x" && value == FIRST_VALUE + earlier)
}

/// Whether the page itself performs `action`, as opposed to the visitor. The page's first automatic write looks like a visitor's request,
/// but it can only be the first action of a run. So that write is only recognized if `may_be_first` is true.
pub fn is_by_page(action: &sim::Action, may_be_first: bool) -> bool {
    match *action {
        sim::Action::Cluster(ClusterAction::GiveUp(client)) => client == World::START_PAGE,
        sim::Action::Cluster(ClusterAction::Request { client, operation, .. }) => {
            client == World::START_PAGE || may_be_first && is_own_write(client, operation, 0)
        }
        _ => false,
    }
}

/// Creates a run and advances it until there is a leader, all servers store `FIRST_VALUE` for `x`, and no message is in flight.
pub(crate) fn with_value(setup: &Setup) -> Experiment {
    let mut run = at_zero(Setup { load_interval: None, ..setup.clone() });
    let until =
        |run: &mut Experiment, holds: &dyn Fn(&World) -> bool| while !holds(run.world()) && run.step() {};
    until(&mut run, &|world| world.leader().is_some());
    if let Ok(key) = Key::new("x") {
        let operation = Operation::Set { key, value: FIRST_VALUE };
        let ask = ClusterAction::Request { client: World::VISITOR, via: None, operation };
        let _ = run.act(sim::Action::Cluster(ask));
        let has_value = |host: &Host| host.key_value().get(key) == Some(FIRST_VALUE);
        let is_quiet = |world: &World| world.flights().next().is_none();
        until(&mut run, &|world| world.hosts().iter().all(has_value) && is_quiet(world));
    }
    run
}

/// The moment that counts as the start of a run that is reopened in the middle of its history. A new run with the same scenario would start
/// at the same moment.
pub(crate) fn start_of(run: &Experiment) -> Moment {
    let scenario = run.scenario();
    // A trace begins with an event, and preparing its replay again would take long.
    match scenario.lines.is_empty() && scenario.setup.trace.is_none() {
        true => fresh(scenario.setup.clone()).moment().min(run.end()),
        false => run.history().begins_at(),
    }
}

/// Whether all goals that the scenario has set are reached.
pub(crate) fn are_goals_reached(run: &Experiment) -> bool {
    run.director().goals().iter().all(|goal| goal.reached)
}

impl Player {
    /// The current state of the cluster.
    pub fn world(&self) -> &World {
        self.run.world()
    }

    /// The earliest moment that the visitor can go to: the start of the run, or the oldest moment that is still in memory.
    pub fn beginning(&self) -> Moment {
        self.start.max(self.run.history().begins_at())
    }

    /// Whether the run has an earlier moment that the visitor can go back to.
    pub fn has_past(&self) -> bool {
        self.beginning() < self.run.moment()
    }

    /// The moment just before an event. `after` is the moment just after that event.
    pub(crate) fn before(&self, after: Moment) -> Destination {
        // `at` only matters for moments before the first event. For later moments, the time of the event is used instead.
        let before = Moment { events: after.events.saturating_sub(1), at: self.start.at };
        Destination::Moment(before.max(self.beginning()))
    }

    /// Starts a jump. A destination before the beginning is clamped to the beginning.
    pub(crate) fn set_destination(&mut self, destination: Destination) -> Result<(), BranchError> {
        self.run.set_out(match destination {
            Destination::Beginning => Destination::Moment(self.beginning()),
            Destination::Time(time) => Destination::Time(time.max(self.beginning().at)),
            destination => destination,
        })
    }

    /// The run's current branch and moment.
    pub(crate) fn here(&self) -> BranchMoment {
        BranchMoment { branch: self.run.branch().id(), moment: self.run.moment() }
    }

    /// The seed of this run.
    pub fn seed(&self) -> u64 {
        self.world().setup().seed
    }

    /// Whether a scenario is open.
    pub fn has_scenario(&self) -> bool {
        !self.run.scenario().lines.is_empty()
    }

    /// Whether the scenario has ended.
    pub fn is_over(&self) -> bool {
        self.run.director().has_ended()
    }

    /// The text of a scenario that replays all actions up to the current moment.
    pub fn actions_as_scenario(&self) -> Option<String> {
        self.run.scenario_here().ok().map(|scenario| scenario.to_string())
    }
}
