//! Tracks the role changes in a run, to determine which arrows are highlighted and which servers are moving along an arrow.
//!
//! Most visitors never open the roles diagram, so the tracker doesn't observe the run permanently. After a jump in time, the tracker
//! catches up by replaying the latest role changes.

use experiment::{Destination, Landmark};
use raft::Rule;
use sim::{BranchId, EventKind, Status};

use super::change::{Arrow, Cause, Change};
use crate::features::prelude::*;

/// The wall-clock time that a server takes to move along an arrow.
pub(super) const TRAVEL_US: u64 = 800_000;
/// The minimum wall-clock time for which an arrow stays highlighted, even if another role change follows.
pub(super) const MIN_LIT_US: u64 = 1_500_000;
/// Servers that make the same transition within this much virtual time share one label.
const TOGETHER: Duration = Duration::from_millis(50);
/// When the run jumps to another moment, the tracker replays at most this much virtual time to catch up. A jump that skips more than this
/// also ends all animations.
const MAX_REPLAY: Duration = Duration::from_millis(1_000);

/// The latest changes of roles.
#[derive(Default)]
pub(super) struct Tracker {
    seen: Option<(BranchId, Moment)>,
    roles: Vec<Status>,
    /// The highlighted arrows, oldest first.
    lit: Vec<LitArrow>,
    trips: Vec<Trip>,
}

struct LitArrow {
    change: Change,
    servers: ServerSet,
    at: Time,
    age_us: u64,
}

/// The animation of a server moving along an arrow. The server's next animation starts only when this one has ended.
struct Trip {
    server: ServerId,
    arrow: Arrow,
    age_us: u64,
}

impl Tracker {
    /// The highlighted arrows with their servers, oldest first. Empty while the run is jumping to another moment.
    pub(super) fn lit(&self, world: &World) -> Vec<(Change, ServerSet)> {
        let is_current = self.seen.is_some_and(|(_, seen)| seen.events == world.events());
        let running = world.servers_where(&|host| is_current && host.server().is_some());
        let lit = self.lit.iter().map(|lit| (lit.change, lit.servers.intersection(running)));
        lit.filter(|(_, servers)| !servers.is_empty()).collect()
    }

    /// The arrow that a server is moving along, and the server's progress from 0 to 1.
    pub(super) fn trip(&self, server: ServerId) -> Option<(Arrow, f64)> {
        let trip = self.trips.iter().find(|trip| trip.server == server)?;
        Some((trip.arrow, trip.age_us as f64 / TRAVEL_US as f64))
    }

    pub(super) fn is_busy(&self) -> bool {
        !self.trips.is_empty() || self.lit.iter().any(|lit| lit.age_us < MIN_LIT_US)
    }

    /// Advances the animations by `elapsed_us` of wall-clock time.
    pub(super) fn pass(&mut self, elapsed_us: u64) {
        let mut moved = ServerSet::EMPTY;
        for trip in &mut self.trips {
            if moved.insert(trip.server) {
                trip.age_us += elapsed_us;
            }
        }
        self.trips.retain(|trip| trip.age_us < TRAVEL_US);
        let latest = self.lit.last().map(|lit| lit.change);
        self.lit.retain_mut(|lit| {
            lit.age_us += elapsed_us;
            lit.age_us < MIN_LIT_US || Some(lit.change) == latest
        });
    }

    /// Finishes all animations immediately.
    pub(super) fn rest(&mut self) {
        self.trips.clear();
        self.pass(MIN_LIT_US);
    }

    /// Records the run's latest simulation step, but only if it directly follows the last step that the tracker has seen.
    pub(super) fn step(&mut self, run: &Experiment) {
        if self.seen_on(run).is_some_and(|seen| seen.events + 1 == run.moment().events) {
            self.note(run);
        }
    }

    /// Catches up with the run's current moment, even after a jump or a switch to another branch.
    pub(super) fn follow(&mut self, run: &Experiment) {
        if !run.happened().is_empty() {
            self.step(run);
        }
        let (seen, now) = (self.seen_on(run), run.moment());
        if seen.is_some_and(|seen| seen.events == now.events) {
            return;
        }
        let latest = latest_decision(run);
        if !seen.is_some_and(|seen| (latest.events..now.events).contains(&seen.events)) {
            self.replay(run, latest);
        }
        self.look(run);
    }

    fn seen_on(&self, run: &Experiment) -> Option<Moment> {
        self.seen.filter(|(branch, _)| *branch == run.branch().id()).map(|(_, moment)| moment)
    }

    fn replay(&mut self, run: &Experiment, until: Moment) {
        let before = std::mem::take(self).seen.map(|(_, seen)| seen);
        let near = before.filter(|seen| run.world().now().since(seen.at) < MAX_REPLAY);
        let election = run.last(Landmark::Election).unwrap_or(until);
        let from = election.at.max(until.at - MAX_REPLAY) - TOGETHER;
        let mut second = run.beside(run.branch().id()).expect("the cursor is on it");
        let is_early = from <= run.history().begins_at().at;
        second
            .go(if is_early { Destination::Beginning } else { Destination::Time(from) })
            .expect("it is the same branch");
        self.look(&second);
        while second.moment().events < until.events && second.step() {
            self.note(&second);
            if near.is_none_or(|seen| second.moment().events <= seen.events) {
                self.rest();
            }
        }
    }

    fn look(&mut self, run: &Experiment) {
        self.seen = Some((run.branch().id(), run.moment()));
        self.roles.clear();
        self.roles.extend(run.world().hosts().iter().map(Host::status));
        self.trips.retain(|trip| run.world().server(trip.server).is_some());
    }

    fn note(&mut self, run: &Experiment) {
        let now = run.world().now();
        for (index, host) in run.world().hosts().iter().enumerate() {
            let mut role = self.roles.get(index).copied().unwrap_or(Status::Crashed);
            for event in run.happened() {
                if let EventKind::Explained { server, reason } = event.kind
                    && server == host.id()
                    && let Some(change) = Change::of(reason, role)
                {
                    self.add(change, server, now);
                    role = change.arrow.ends()[1];
                }
            }
            // The role changed without a reason that `Change::of` handles. Either the reason is a rare one, or the server runs another Raft
            // implementation, which reports no reasons.
            if role != host.status()
                && let Some(change) = Change::between(role, host.status(), Cause::Plain)
            {
                self.add(change, host.id(), now);
            }
        }
        self.look(run);
    }

    fn add(&mut self, change: Change, server: ServerId, now: Time) {
        let together = self.lit.last().filter(|lit| lit.change == change && now.since(lit.at) < TOGETHER);
        let (mut servers, at) = together.map_or((ServerSet::EMPTY, now), |lit| (lit.servers, lit.at));
        servers.insert(server);
        self.lit.retain(|lit| lit.change.arrow != change.arrow && lit.age_us < MIN_LIT_US);
        self.lit.push(LitArrow { change, servers, at, age_us: 0 });
        // At high playback speeds, drop the server's queued animations. Otherwise the diagram would fall behind the run.
        if 2 <= self.trips.iter().filter(|trip| trip.server == server).count() {
            self.trips.retain(|trip| trip.server != server);
        }
        self.trips.push(Trip { server, arrow: change.arrow, age_us: 0 });
    }
}

/// The moment of the latest decision that may have changed a role.
fn latest_decision(run: &Experiment) -> Moment {
    use Rule::*;
    const RULES: [Rule; 11] = [
        PersistentState,
        AllServers2,
        Followers2,
        Candidates1,
        Candidates2,
        Candidates3,
        RequestVote2,
        PreVote,
        CheckQuorum,
        RemovedLeader,
        Transfer,
    ];
    let firings =
        run.world().hosts().iter().flat_map(|host| RULES.map(|rule| run.firings().last(host.id(), rule)));
    firings.flatten().map(|firing| firing.moment).max().unwrap_or(run.history().begins_at())
}
