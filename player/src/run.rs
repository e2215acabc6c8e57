//! The run, where it begins, and how many events fit into a frame.

use experiment::{Destination, Experiment};
use raft::{ClientId, Duration};
use sim::{BranchError, BranchId, ClusterAction, Host, Key, Moment, Operation, Setup, World};

use crate::Player;

/// The event budget of a frame. Beyond it, playback slows down, and a long jump takes several frames. This is just
/// enough to go from a snapshot to any moment before the next one.
pub(crate) const MAX_EVENTS_PER_FRAME: u64 = 4_200;
/// The event budget of a frame for opening a session, for jumps to a named place, and before the first rendering. These show
/// their progress, so a frame may take longer.
pub(crate) const MAX_EVENTS_PER_LOADING_FRAME: u64 = 30_000;

/// A moment of a branch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct BranchMoment {
    /// The branch.
    pub(crate) branch: BranchId,
    /// The moment.
    pub(crate) moment: Moment,
}

/// The time before the first election. At 1/50 this takes a second.
const LEAD_IN: Duration = Duration::from_millis(20);

/// A run shortly before its first event, so that the visitor does not have to wait.
pub fn fresh(setup: Setup) -> Experiment {
    let Ok(mut run) = Experiment::bare(setup) else {
        unreachable!("the options allow only setups that work")
    };
    if let Some(first) = run.next_at() {
        run.rest_until(first - LEAD_IN);
    }
    run
}

/// The value of `x` with which the start page and free play begin.
pub(crate) const FIRST_VALUE: i64 = 7;

/// Whether a request is the write that the page sends after so many `earlier` ones. The start page and free play begin with the first.
pub(crate) fn is_own_write(client: ClientId, operation: Operation, earlier: i64) -> bool {
    let sender = if earlier == 0 { World::VISITOR } else { World::START_PAGE };
    client == sender
        && matches!(operation, Operation::Set { key, value } if key.name() == "x" && value == FIRST_VALUE + earlier)
}

/// Whether an action is one that the page takes by itself. Only the first action of a run can be the page's first write.
pub fn is_by_page(action: &sim::Action, may_be_first: bool) -> bool {
    match *action {
        sim::Action::Cluster(ClusterAction::GiveUp(client)) => client == World::START_PAGE,
        sim::Action::Cluster(ClusterAction::Request { client, operation, .. }) => {
            client == World::START_PAGE || may_be_first && is_own_write(client, operation, 0)
        }
        _ => false,
    }
}

/// A cluster that has a leader and keeps a value, at a quiet moment.
pub(crate) fn with_value(setup: &Setup) -> Experiment {
    let Ok(mut run) = Experiment::bare(Setup { load_interval: None, ..setup.clone() }) else {
        unreachable!("the setup already works")
    };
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

/// Where a run begins that was reopened at the cursor: at the same moment as a new one.
pub(crate) fn start_of(run: &Experiment) -> Moment {
    let scenario = run.scenario();
    match scenario.lines.is_empty() {
        true => fresh(scenario.setup.clone()).moment(),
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

    /// The beginning, or the oldest moment that is still in memory.
    pub fn beginning(&self) -> Moment {
        self.start.max(self.run.history().begins_at())
    }

    /// Whether there is a past to go back to.
    pub fn has_past(&self) -> bool {
        self.beginning() < self.run.moment()
    }

    /// The moment before an event.
    pub(crate) fn before(&self, after: Moment) -> Destination {
        // The time only matters before the first event. Later, the time of the event counts.
        let before = Moment { events: after.events.saturating_sub(1), at: self.start.at };
        Destination::Moment(before.max(self.beginning()))
    }

    /// Starts a jump, but not to before the beginning.
    pub(crate) fn set_destination(&mut self, destination: Destination) -> Result<(), BranchError> {
        self.run.set_out(match destination {
            Destination::Beginning => Destination::Moment(self.beginning()),
            Destination::Time(time) => Destination::Time(time.max(self.beginning().at)),
            destination => destination,
        })
    }

    /// The branch and the moment of the cursor.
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

    /// Everything that was done up to now, as a scenario that replays it.
    pub fn actions_as_scenario(&self) -> Option<String> {
        self.run.scenario_here().ok().map(|scenario| scenario.to_string())
    }
}
