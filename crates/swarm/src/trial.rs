//! A run, which injects faults, then repairs everything and expects progress.

use check::Property;
use experiment::Experiment;
use raft::{Config, Duration, Server, ServerId, ServerSet, Time};
use sim::{
    Action, Answer, ClockRate, ClusterAction, EventKind, Host, Key, LinkAction, Links, MessageAction,
    MessageId, Operation, Permille, Refused, ServerAction, Setting, Setup, World,
};

use crate::generator::ActionGenerator;
use crate::observer::TrialObserver;
use crate::outcome::{Deed, TrialFailure, TrialOutcome};
use crate::plan::{PROBE_CLIENT, Plan};

/// A system under test, on which a plan can run.
pub trait Cluster {
    /// The world it is in.
    fn world(&self) -> &World;
    /// Applies an action.
    ///
    /// # Errors
    ///
    /// If it is not possible now.
    fn act(&mut self, action: Action) -> Result<(), Refused>;
    /// Runs until this time, or until something goes wrong.
    fn run(&mut self, until: Time);
    /// Whether something went wrong, which ends the run.
    fn is_broken(&self) -> bool;
}

impl Cluster for Experiment<TrialObserver> {
    fn world(&self) -> &World {
        Experiment::world(self)
    }

    fn act(&mut self, action: Action) -> Result<(), Refused> {
        Experiment::act(self, action)
    }

    fn run(&mut self, until: Time) {
        Experiment::run(self, until, u64::MAX, is_broken);
    }

    fn is_broken(&self) -> bool {
        is_broken(self)
    }
}

/// A cluster under test and the actions applied so far.
pub(crate) struct ClusterTrial<C = Experiment<TrialObserver>> {
    pub(crate) cluster: C,
    pub(crate) deeds: Vec<Deed>,
}

/// The run has failed and must stop.
pub(crate) struct Broken;

impl Plan {
    /// Runs the plan and checks every property throughout.
    #[must_use]
    pub fn run(&self) -> TrialOutcome {
        let mut trial = ClusterTrial::new(self.setup.clone(), self.until_harm);
        let faults = trial.inject_faults(&mut ActionGenerator::new(self), Time::ZERO + self.length);
        trial.finish(faults.is_ok().then_some(Time::ZERO + self.length))
    }
}

impl ClusterTrial {
    /// Repeats the given actions, then repairs everything at `heal`, or ends at `end`.
    pub(crate) fn rerun(
        setup: &Setup,
        deeds: &[Deed],
        heal: Option<Time>,
        end: Time,
        until_harm: bool,
    ) -> TrialOutcome {
        let mut trial = ClusterTrial::new(setup.clone(), until_harm);
        let faults = trial.replay(deeds, heal.unwrap_or(end));
        trial.finish(heal.filter(|_| faults.is_ok()))
    }

    fn new(setup: Setup, until_harm: bool) -> ClusterTrial {
        let experiment = Experiment::watched(setup, |world| TrialObserver::new(world, until_harm))
            .expect("a plan's setup is valid");
        ClusterTrial { cluster: experiment, deeds: Vec::new() }
    }

    fn finish(&mut self, heal: Option<Time>) -> TrialOutcome {
        let faults = self.deeds.len();
        let (mut stuck, mut behind) = (None, None);
        let mut recovered_in = None;
        let mut patience = Duration::ZERO;
        if let Some(healed) = heal {
            patience = self.patience();
            if self.heal().and_then(|()| self.wait(healed + patience)).is_ok() {
                let waited = self.world().now().since(healed);
                let answered = is_answered(&self.cluster);
                recovered_in = answered.then_some(waited);
                stuck = (!answered).then_some(TrialFailure::Stuck { waited });
                if answered && let Ok(Some(server)) = self.wait_for_catch_up(self.world().now() + patience) {
                    let waited = self.world().now().since(healed);
                    behind = Some(TrialFailure::LeftBehind { server, waited });
                }
            }
        }
        let (world, observer) = (self.cluster.world(), self.cluster.watch());
        let violation = observer.violation().cloned().map(TrialFailure::Violation);
        let violations = self.cluster.judges().violations();
        let is_broken = |property: &Property| violations.iter().any(|verdict| verdict.property == *property);
        let in_vain = observer.waits_in_vain().map(|(leader, to)| TrialFailure::WaitsInVain { leader, to });
        let late = observer.late_pre_vote().filter(|_| !world.setup().config.late_pre_votes);
        let late = late.map(|(candidate, voter)| TrialFailure::LatePreVote { candidate, voter });
        TrialOutcome {
            setup: self.cluster.history().setup().clone(),
            deeds: std::mem::take(&mut self.deeds),
            faults,
            healed: heal,
            recovered_in,
            patience,
            broken: Property::ALL.into_iter().filter(is_broken).collect(),
            gaps: self.cluster.judges().gaps(),
            until_harm: observer.until_harm(),
            failure: violation.or(in_vain).or(late).or(stuck).or(behind),
            digest: world.digest(),
            events: world.events(),
            end: world.now(),
        }
    }
}

impl<C: Cluster> ClusterTrial<C> {
    pub(crate) fn inject_faults(
        &mut self,
        generator: &mut ActionGenerator,
        until: Time,
    ) -> Result<(), Broken> {
        while let Some(at) = generator.next_before(until) {
            self.run_until(at)?;
            if let Some(action) = generator.roll(self.world()) {
                self.act(action)?;
            }
            while let Some(action) = generator.follow_up_action(self.world()) {
                self.act(action)?;
            }
        }
        self.run_until(until)
    }

    pub(crate) fn replay(&mut self, deeds: &[Deed], until: Time) -> Result<(), Broken> {
        for deed in deeds {
            self.run_until(deed.at)?;
            if let Some(action) = deed.in_world(self.world()) {
                self.act(action)?;
            }
        }
        self.run_until(until)
    }

    pub(crate) fn run_until(&mut self, until: Time) -> Result<(), Broken> {
        self.cluster.run(until);
        self.verdict()
    }

    /// Applies an action if it is possible now.
    pub(crate) fn act(&mut self, action: Action) -> Result<(), Broken> {
        let deed = Deed::now(self.world(), action.clone());
        if self.cluster.act(action).is_err() {
            return Ok(());
        }
        self.deeds.push(deed);
        self.verdict()
    }

    pub(crate) fn verdict(&self) -> Result<(), Broken> {
        if self.cluster.is_broken() { Err(Broken) } else { Ok(()) }
    }

    fn world(&self) -> &World {
        self.cluster.world()
    }

    // ── Repair ──

    /// Brings back all servers and removes all faults from the network and the disks.
    pub(crate) fn heal(&mut self) -> Result<(), Broken> {
        let (latency, disk_latency) = (self.world().setup().latency, self.world().setup().disk_latency);
        let servers: Vec<ServerId> = self.world().hosts().iter().map(sim::Host::id).collect();
        for server in servers {
            self.act(Action::Server(server, ServerAction::Repair))?;
            // The restart comes last: a server can stop while it recovers from another fault.
            let faults = self.world().host(server).into_iter().flat_map(Host::conditions).flatten();
            let cures = faults.filter_map(|fault| fault.cure()).filter(|cure| *cure != ServerAction::Restart);
            for cure in cures.chain([ServerAction::Restart]).collect::<Vec<_>>() {
                self.act(Action::Server(server, cure))?;
            }
            self.act(Action::Server(server, ServerAction::SetClock(ClockRate::TRUE)))?;
            let slow = |deed: &Deed| match deed.action {
                Action::Server(which, ServerAction::SetDiskLatency(_)) => which == server,
                _ => false,
            };
            if self.deeds.iter().any(slow) {
                self.act(Action::Server(server, ServerAction::SetDiskLatency(disk_latency)))?;
            }
        }
        self.act(Action::Set(Setting::ApplyTime(None)))?;
        self.act(Action::Links(Links::ALL, LinkAction::Heal))?;
        self.act(Action::Links(Links::ALL, LinkAction::SetLoss(Permille::ZERO)))?;
        self.act(Action::Links(Links::ALL, LinkAction::SetDuplication(Permille::ZERO)))?;
        self.act(Action::Links(Links::ALL, LinkAction::SetReordering(Permille::ZERO)))?;
        if self.deeds.iter().any(|deed| matches!(deed.action, Action::Links(_, LinkAction::SetLatency(_)))) {
            self.act(Action::Links(Links::ALL, LinkAction::SetLatency(latency)))?;
        }
        self.act(Action::Cluster(ClusterAction::StopIntercepting(None)))?;
        let held = self.world().flights().filter(|(_, flight)| flight.held.is_some());
        let held: Vec<MessageId> = held.map(|(id, _)| id).collect();
        for id in held {
            self.act(Action::Message(id, MessageAction::Release))?;
        }
        // Without a no-op, a read waits until the leader has committed a command in its term (§8).
        if self.world().setup().load_interval.is_none() {
            self.act(Action::Set(Setting::LoadInterval(Some(Duration::from_millis(100)))))?;
        }
        // The read comes first: it must not block the write that follows it.
        let key = Key::new("healed").expect("letters are a key");
        for operation in [Operation::Get { key }, Operation::Set { key, value: 1 }] {
            self.act(Action::Cluster(ClusterAction::Request { client: PROBE_CLIENT, via: None, operation }))?;
        }
        Ok(())
    }
}

impl ClusterTrial {
    /// The time limit for an answer.
    ///
    /// It allows for many elections, for the client to find the leader, for lagging servers to catch up by entries or by
    /// snapshot, and for slow disks to complete their pending writes.
    fn patience(&self) -> Duration {
        let Setup { latency, disk_latency, client_patience, .. } = *self.world().setup();
        let hosts = self.world().hosts();
        let servers = hosts.len() as u64;
        // Settings may differ between servers, so the slowest value counts.
        let configs = || hosts.iter().map(|host| self.world().setup().of(host.id()).config);
        let longest = |of: fn(Config) -> Duration| configs().map(of).max().unwrap_or_default().as_micros();
        let smallest = |of: fn(Config) -> u32| u64::from(configs().map(of).min().unwrap_or(1));
        // Random timeouts end every series of failed elections, but no number of them is certain to be enough (§5.2). The
        // longest series has two voters of which only one can win: the other one has always just voted for itself,
        // until the first starts two elections between two of the other's.
        let elections = 60 * longest(|config| config.election_timeout_max);
        let search = 2 * servers * client_patience.as_micros();
        let round = 2 * (latency.max.as_micros() + disk_latency.max.as_micros())
            + longest(|config| config.heartbeat_interval);
        let entries = hosts.iter().map(|host| host.log().last_index()).max().unwrap_or_default().0;
        let bytes =
            hosts.iter().map(|host| host.key_value().to_bytes().len() as u64).max().unwrap_or_default();
        // Without backtracking, the leader goes back one entry at a time to find where the logs match (§5.3).
        let back = if configs().all(|config| config.backtracking) { 0 } else { entries };
        let pieces = 1
            + bytes / smallest(|config| config.snapshot_chunk)
            + entries / smallest(|config| config.max_batch)
            + back;
        let writing = hosts.iter().map(|host| host.disk().writing() as u64).max().unwrap_or_default();
        let backlog = writing * ActionGenerator::SLOWEST_DISK.as_micros();
        Duration::from_micros(elections + search + pieces * round + backlog)
    }

    fn run_until_or(
        &mut self,
        stop: fn(&Experiment<TrialObserver>) -> bool,
        until: Time,
    ) -> Result<(), Broken> {
        Experiment::run(&mut self.cluster, until, u64::MAX, |now| is_broken(now) || stop(now));
        self.verdict()
    }

    /// Waits for an answer, and acts as an operator would. Servers that have left the cluster are shut down,
    /// because they would keep starting elections (thesis 4.2.3). If there is no leader for long, it
    /// alternates between starting all servers and starting only those in the latest configurations.
    fn wait(&mut self, until: Time) -> Result<(), Broken> {
        let config = self.world().setup().config;
        let mut led = self.world().now();
        let mut all = true;
        while !is_answered(&self.cluster) && self.world().now() < until {
            let now = self.world().now();
            if let Some(needed) = self.needed() {
                led = now;
                self.switch(needed)?;
            } else if led + times(config.election_timeout_max, 3) < now {
                led = now;
                self.switch(if all { Links::ALL.from } else { self.named() })?;
                all = !all;
            }
            let next = (now + config.heartbeat_interval).min(until);
            self.run_until_or(is_answered, next)?;
        }
        Ok(())
    }

    /// Waits until every member has all entries that are committed now. Returns a member that does not, if
    /// time runs out.
    fn wait_for_catch_up(&mut self, until: Time) -> Result<Option<ServerId>, Broken> {
        let committed =
            |world: &World, server| world.server(server).map(|server| server.state().commit_index());
        let ids = self.world().hosts().iter().map(Host::id);
        let goal = ids.filter_map(|server| committed(self.world(), server)).max();
        loop {
            let needed = self.needed();
            let behind = |server: &ServerId| committed(self.world(), *server) < goal;
            let last = needed.map(|needed| needed.iter().find(behind));
            if last == Some(None) || until <= self.world().now() {
                return Ok(last.flatten());
            }
            if let Some(needed) = needed {
                self.switch(needed)?;
            }
            let next = self.world().now() + self.world().setup().config.heartbeat_interval;
            self.run_until(next.min(until))?;
        }
    }

    /// The leader and the members of its configuration. Servers named only in a later, uncommitted
    /// configuration must be shut down: the leader does not send to them, so they would keep deposing it.
    fn needed(&self) -> Option<ServerSet> {
        let leader = self.world().server(self.world().leader()?)?.state();
        let mut needed = leader.membership().all();
        needed.insert(leader.id());
        Some(needed)
    }

    /// The members of the committed and the latest configuration in the most up-to-date log, whose server can
    /// win an election.
    fn named(&self) -> ServerSet {
        let running = self.world().hosts().iter().filter_map(Host::server).map(Server::state);
        let furthest = running.max_by_key(|state| (state.log().last_term(), state.log().last_index()));
        furthest.map_or(Links::ALL.from, |state| {
            let committed = state.log().membership_at(state.commit_index());
            committed.all().union(state.membership().all())
        })
    }

    /// Starts these servers and crashes all others.
    fn switch(&mut self, on: ServerSet) -> Result<(), Broken> {
        for server in ServerSet::first(self.world().hosts().len() as u8).iter() {
            match (on.contains(server), self.world().server(server).is_some()) {
                (false, true) => self.act(Action::Server(server, ServerAction::Crash))?,
                (true, false) => self.act(Action::Server(server, ServerAction::Restart))?,
                _ => {}
            }
        }
        Ok(())
    }
}

fn is_broken(now: &Experiment<TrialObserver>) -> bool {
    now.watch().is_broken()
}

/// Whether the last event answered the test client's write.
fn is_answered(now: &Experiment<TrialObserver>) -> bool {
    let answers = |what: &EventKind| match what {
        EventKind::Returned { client: PROBE_CLIENT, operation, answer, .. } if !operation.is_read() => {
            *answer != Answer::NoSession || now.watch().has_expired()
        }
        _ => false,
    };
    now.happened().iter().any(|event| answers(&event.kind))
}

fn times(length: Duration, count: u64) -> Duration {
    Duration::from_micros(length.as_micros() * count)
}
