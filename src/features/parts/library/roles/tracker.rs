//! Follows a run, to know which arrows are lit and which servers are on their way.
//!
//! Most visits never show the roles, so this is no watcher of the experiment. After a jump, it replays the latest changes.

use experiment::{Destination, Landmark};
use raft::Rule;
use sim::{BranchId, EventKind, Status};

use super::change::{Arrow, Cause, Change};
use crate::features::prelude::*;

/// The wall-clock time of a server's way along an arrow.
pub(super) const TRAVEL_US: u64 = 800_000;
/// The wall-clock time for which an arrow stays lit, even if another change follows.
pub(super) const MIN_LIT_US: u64 = 1_500_000;
/// Servers that take an arrow within this time share its label.
const TOGETHER: Duration = Duration::from_millis(50);
/// The most time that is replayed, and that a jump can skip without ending all movement.
const MAX_REPLAY: Duration = Duration::from_millis(1_000);

/// The latest changes of roles.
#[derive(Default)]
pub(super) struct Tracker {
    seen: Option<(BranchId, Moment)>,
    roles: Vec<Status>,
    /// The latest is last.
    lit: Vec<LitArrow>,
    trips: Vec<Trip>,
}

struct LitArrow {
    change: Change,
    servers: ServerSet,
    at: Time,
    age_us: u64,
}

/// A server's way along an arrow. Its next one waits for this.
struct Trip {
    server: ServerId,
    arrow: Arrow,
    age_us: u64,
}

impl Tracker {
    /// The lit arrows with their servers, the latest last. None during a jump.
    pub(super) fn lit(&self, world: &World) -> Vec<(Change, ServerSet)> {
        let is_current = self.seen.is_some_and(|(_, seen)| seen.events == world.events());
        let running = world.servers_where(&|host| is_current && host.server().is_some());
        let lit = self.lit.iter().map(|lit| (lit.change, lit.servers.intersection(running)));
        lit.filter(|(_, servers)| !servers.is_empty()).collect()
    }

    /// The arrow that a server is on, and the part of its way that is behind it.
    pub(super) fn trip(&self, server: ServerId) -> Option<(Arrow, f64)> {
        let trip = self.trips.iter().find(|trip| trip.server == server)?;
        Some((trip.arrow, trip.age_us as f64 / TRAVEL_US as f64))
    }

    pub(super) fn is_busy(&self) -> bool {
        !self.trips.is_empty() || self.lit.iter().any(|lit| lit.age_us < MIN_LIT_US)
    }

    /// Lets wall-clock time pass.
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

    /// Ends all movement.
    pub(super) fn rest(&mut self) {
        self.trips.clear();
        self.pass(MIN_LIT_US);
    }

    /// Notes the run's latest step, if that is the next one.
    pub(super) fn step(&mut self, run: &Experiment) {
        if self.seen_on(run).is_some_and(|seen| seen.events + 1 == run.moment().events) {
            self.note(run);
        }
    }

    /// Catches up with the run, wherever it has gone.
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
            // The server has a rarer reason, or belongs to another implementation, which gives none.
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
        // At a high speed, the picture skips arrows, or it would fall behind the run.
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
