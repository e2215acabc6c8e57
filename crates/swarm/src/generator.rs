//! Generates random actions for a world, each when it is due.

use raft::{
    Body, Change, ClientId, Dice, Duration, LogIndex, Message, Server, ServerId, ServerSet, State, Time,
};
use sim::{
    Action, ClockRate, ClusterAction, Endpoint, Host, Interception, Key, LinkAction, Links, MessageAction,
    MessageId, MessageKind, MessagePattern, Operation, Packet, Permille, ServerAction, Setting, Setup, Span,
    Status, World,
};

use crate::operator::{Recovery, next_member, witness};
use crate::plan::{Kind, PROBE_CLIENT, Plan, SWAPS_FROM, Target, one_in, pick, span};

/// Chooses random actions and their times.
#[derive(Clone, Debug)]
pub(crate) struct ActionGenerator {
    dice: Dice,
    shares: Vec<(Kind, u64)>,
    /// The sum of all shares.
    all: u64,
    pause: Duration,
    next: Time,
    /// The election timeouts in the plan.
    election_timeout: Span,
    /// The last value written. All values differ, so that a read shows which write it saw.
    value: i64,
    /// The last value written to each key.
    latest: [i64; KEYS.len()],
    /// The only server that loses its disk. Two servers with empty disks could elect each other.
    returning: Option<ServerId>,
    /// The new cluster that is being started.
    recovery: Option<Recovery>,
}

/// The keys that clients use.
const KEYS: [&str; 3] = ["x", "y", "z"];

/// The key of the random number stream for actions.
const ACTIONS: u64 = 101;

impl ActionGenerator {
    /// The highest latency of a slow disk.
    pub(crate) const SLOWEST_DISK: Duration = Duration::from_millis(50);

    pub(crate) fn new(plan: &Plan) -> ActionGenerator {
        let dice = Dice::keyed(plan.setup.seed, &[ACTIONS]);
        let shares = plan.shares.clone();
        let all = shares.iter().map(|(_, share)| share).sum();
        ActionGenerator {
            dice,
            shares,
            all,
            pause: plan.pause,
            next: Time::ZERO,
            election_timeout: Span {
                min: plan.setup.config.election_timeout_min,
                max: plan.setup.config.election_timeout_max,
            },
            value: 0,
            latest: [0; KEYS.len()],
            returning: None,
            recovery: None,
        }
    }

    /// The time of the next action, if it is before `end`.
    pub(crate) fn next_before(&mut self, end: Time) -> Option<Time> {
        self.next = self.next_after(self.next);
        (self.next < end).then_some(self.next)
    }

    /// The time of the next action after this one.
    pub(crate) fn next_after(&mut self, last: Time) -> Time {
        let twice = Duration::from_micros(2 * self.pause.as_micros());
        last + self.dice.between(Duration::from_micros(1), twice)
    }

    /// The next action, if there is a target for it. The world may still refuse it.
    pub(crate) fn roll(&mut self, world: &World) -> Option<Action> {
        let mut rolled = self.dice.below(self.all);
        let (kind, _) = self.shares.iter().find(|(_, share)| {
            let hit = rolled < *share;
            rolled = rolled.wrapping_sub(*share);
            hit
        })?;
        self.action(*kind, world)
    }

    /// The next action that must follow the last one at once, if there is one.
    pub(crate) fn follow_up_action(&mut self, world: &World) -> Option<Action> {
        let action = self.recovery.as_mut()?.next(world);
        self.recovery.take_if(|_| action.is_none());
        action
    }

    fn action(&mut self, kind: Kind, world: &World) -> Option<Action> {
        Some(match kind {
            Kind::DiskLatency => Action::Server(
                self.victim(world),
                ServerAction::SetDiskLatency(span(&mut self.dice, ActionGenerator::SLOWEST_DISK)),
            ),
            Kind::Clock => Action::Server(self.victim(world), ServerAction::SetClock(self.rate(world))),
            Kind::SpreadTimers => Action::Cluster(ClusterAction::SpreadTimers),
            Kind::LineUpTimers => Action::Cluster(ClusterAction::LineUpTimers),
            Kind::Cut => Action::Links(self.links(world), LinkAction::Cut),
            Kind::Heal => Action::Links(
                if one_in(&mut self.dice, 3) { self.links(world) } else { Links::ALL },
                LinkAction::Heal,
            ),
            Kind::Partition => Action::Cluster(ClusterAction::Partition(self.groups(world))),
            Kind::Latency => Action::Links(self.links(world), LinkAction::SetLatency(self.latency(world))),
            Kind::Loss => Action::Links(self.links(world), LinkAction::SetLoss(self.permille(300))),
            Kind::Duplication => {
                Action::Links(self.links(world), LinkAction::SetDuplication(self.permille(500)))
            }
            Kind::Reordering => {
                Action::Links(self.links(world), LinkAction::SetReordering(self.permille(500)))
            }
            Kind::Drop => Action::Message(self.message(world, false)?, MessageAction::Drop),
            Kind::Hold => Action::Message(self.message_to_hold(world)?, MessageAction::Hold),
            Kind::Release => Action::Message(self.message(world, true)?, MessageAction::Release),
            Kind::Delay => {
                let longest = world.setup().config.election_timeout_max;
                Action::Message(
                    self.message(world, false)?,
                    MessageAction::Delay(self.dice.between(Duration::ZERO, longest)),
                )
            }
            Kind::Duplicate => Action::Message(self.message(world, false)?, MessageAction::Duplicate),
            Kind::Deliver => {
                let held = one_in(&mut self.dice, 3);
                Action::Message(self.message(world, held)?, MessageAction::Deliver)
            }
            Kind::Write => self.request(world, false),
            Kind::Read => self.request(world, true),
            Kind::ChangeOne => Action::Cluster(ClusterAction::ChangeMembership {
                via: self.via(world),
                change: self.change(world),
            }),
            Kind::Replace => {
                let voters = self.servers(ServerSet::first(ActionGenerator::one_more(world)));
                Action::Cluster(ClusterAction::ChangeMembership {
                    via: self.via(world),
                    change: Change::Replace(voters),
                })
            }
            Kind::Transfer => Action::Cluster(ClusterAction::TransferLeadership {
                via: self.via(world),
                to: self.any_server(world),
            }),
            Kind::Set => Action::Set(self.setting()),
            Kind::SetLease => Action::Set(self.lease_setting(world)),
            Kind::Intercept => {
                Action::Cluster(ClusterAction::Intercept(self.pattern(world), self.interception(world)))
            }
            Kind::StopIntercepting => Action::Cluster(ClusterAction::StopIntercepting(self.rule(world))),
            Kind::Demote => Action::Cluster(ClusterAction::ChangeMembership {
                via: self.via(world),
                change: Change::Demote(self.any_server(world)),
            }),
            Kind::GiveUp => Action::Cluster(ClusterAction::GiveUp(self.waiting(world)?)),
            Kind::Return => self.next_of_return(world)?,
            Kind::SetOwn => Action::Server(self.victim(world), ServerAction::Set(self.own_setting())),
            Kind::Witness => witness(self.any_server(world), world)?,
            Kind::JumpClock if world.setup().config.lease_reads => return None,
            Kind::JumpClock => {
                let by = self.dice.between(Duration::ZERO, Duration::from_millis(1_000));
                let jump = if one_in(&mut self.dice, 2) {
                    ServerAction::ClockForward
                } else {
                    ServerAction::ClockBack
                };
                Action::Server(self.victim(world), jump(by))
            }
            Kind::Corrupt => {
                let server = self.victim(world);
                let index = world.host(server)?.log().last_index().0.saturating_sub(self.dice.below(6));
                Action::Server(server, ServerAction::Corrupt(Some(LogIndex(index))))
            }
            Kind::SlowApply => {
                let time = self.dice.between(Duration::from_millis(1), Duration::from_millis(100));
                let setting = Setting::ApplyTime((!one_in(&mut self.dice, 4)).then_some(time));
                if one_in(&mut self.dice, 3) {
                    Action::Set(setting)
                } else {
                    Action::Server(self.victim(world), ServerAction::Set(setting))
                }
            }
            Kind::NewCluster if !one_in(&mut self.dice, 4) => next_member(world)?,
            Kind::NewCluster => {
                self.recovery = Some(Recovery::default());
                Action::Server(self.victim(world), ServerAction::BackUp)
            }
            _ => match kind.on_server()? {
                (action, Target::Any) => Action::Server(self.any_server(world), action),
                (action, Target::Victim) => Action::Server(self.victim(world), action),
                (action, Target::Matching(predicate)) => Action::Server(self.host(world, predicate)?, action),
            },
        })
    }

    // ── Servers ──

    fn any_server(&mut self, world: &World) -> ServerId {
        ServerId::new(1 + self.dice.below(world.hosts().len() as u64) as u8)
    }

    /// The leader more often than the others, because faults there matter most.
    fn victim(&mut self, world: &World) -> ServerId {
        let any_server = self.any_server(world);
        if one_in(&mut self.dice, 2) { world.leader().unwrap_or(any_server) } else { any_server }
    }

    fn host(&mut self, world: &World, predicate: impl Fn(&Host) -> bool) -> Option<ServerId> {
        let hosts = || world.hosts().iter().filter(|host| predicate(host));
        hosts().nth(self.dice.below(hosts().count() as u64) as usize).map(Host::id)
    }

    /// A random non-empty subset.
    fn servers(&mut self, of: ServerSet) -> ServerSet {
        let some: ServerSet = of.iter().filter(|_| one_in(&mut self.dice, 2)).collect();
        if some.is_empty() {
            return of.iter().nth(self.dice.below(of.len().into()) as usize).into_iter().collect();
        }
        some
    }

    /// The server that a client asks first: its own choice, any server, or one that believes it is the
    /// leader.
    fn asked_first(&mut self, world: &World) -> Option<ServerId> {
        match self.dice.below(4) {
            0 => Some(self.any_server(world)),
            1 | 2 => self.host(world, |host| host.server().is_some_and(Server::is_leader)),
            _ => None,
        }
    }

    fn via(&mut self, world: &World) -> Option<ServerId> {
        one_in(&mut self.dice, 4).then(|| self.any_server(world))
    }

    /// The next step of a cycle in which a server leaves the cluster, loses its disk, and rejoins under its
    /// old id.
    fn next_of_return(&mut self, world: &World) -> Option<Action> {
        let any_server = self.any_server(world);
        let leader = world.leader()?;
        let server = *self.returning.get_or_insert(any_server);
        let (state, host) = (world.server(leader)?.state(), world.host(server)?);
        let change =
            |change| Some(Action::Cluster(ClusterAction::ChangeMembership { via: Some(leader), change }));
        let does = |action| Some(Action::Server(server, action));
        let is_member = state.membership().all().contains(server);
        let is_blank = host.log().last_index() == LogIndex::ZERO;
        match (is_member, is_blank, host.server().is_some()) {
            (_, true, false) => does(ServerAction::Restart),
            (true, true, true) => None,
            (true, false, _) => change(Change::Remove(server)),
            (false, true, true) => change(Change::AddVoter(server)),
            (false, false, _) if !ActionGenerator::has_left(world, state, server) => None,
            (false, false, true) => does(ServerAction::Crash),
            (false, false, false) => does(ServerAction::WipeDisk),
        }
    }

    /// Whether a server can safely lose its disk. Its removal must be committed and known to all, and no
    /// candidate may be waiting for its vote, which it could grant again.
    fn has_left(world: &World, leader: &State, server: ServerId) -> bool {
        let asks = |packet: &Packet| match packet {
            Packet::Raft(Message { to, body: Body::RequestVote(_), .. }) => *to == server,
            _ => false,
        };
        let others = || world.hosts().iter().filter(|host| host.id() != server);
        leader.log().membership_index() <= leader.commit_index()
            && others().all(|host| !host.membership().all().contains(server))
            && others().all(|host| host.status() != Status::Candidate)
            && !world.flights().any(|(_, flight)| asks(&flight.packet))
    }

    // ── Links ──

    fn links(&mut self, world: &World) -> Links {
        let all = ServerSet::first(world.hosts().len() as u8);
        let one = |server| [server].into_iter().collect();
        let both_ways = one_in(&mut self.dice, 2);
        match self.dice.below(4) {
            0 => Links::ALL,
            1 => Links { from: one(self.victim(world)), to: one(self.any_server(world)), both_ways },
            2 => Links { from: one(self.victim(world)), to: all, both_ways },
            _ => Links { from: self.servers(all), to: self.servers(all), both_ways },
        }
    }

    /// The leader with a minority, or two or three random groups.
    fn groups(&mut self, world: &World) -> Vec<ServerSet> {
        let all = ServerSet::first(world.hosts().len() as u8);
        if one_in(&mut self.dice, 2) {
            let few = self.dice.below(u64::from(all.len().div_ceil(2)));
            let mut minority: ServerSet = (0..few).map(|_| self.any_server(world)).collect();
            minority.insert(self.victim(world));
            return vec![minority];
        }
        let first = self.servers(all);
        let rest = all.difference(first);
        if one_in(&mut self.dice, 4) && !rest.is_empty() {
            vec![first, self.servers(rest)]
        } else {
            vec![first]
        }
    }

    fn permille(&mut self, limit: u64) -> Permille {
        Permille::new(self.dice.below(limit) as u16).unwrap_or_default()
    }

    /// A latency of up to one election timeout.
    fn latency(&mut self, world: &World) -> Span {
        span(&mut self.dice, world.setup().config.election_timeout_max)
    }

    // ── Disks and clocks ──

    /// A random clock rate. No two clocks, including those at normal speed, differ by more than the bound.
    fn rate(&mut self, world: &World) -> ClockRate {
        let bound = u64::from(world.setup().config.clock_drift_bound_permille);
        let slowest = 1_000_000_u64.div_ceil(1_000 + bound).max(1_000 - bound / 2);
        let fastest = slowest * (1_000 + bound) / 1_000;
        ClockRate::new((slowest + self.dice.below(fastest - slowest + 1)) as u16).unwrap_or(ClockRate::TRUE)
    }

    // ── Messages ──

    /// A random message. Messages to and from clients are rare but just as important, so they are chosen more
    /// often.
    fn message(&mut self, world: &World, held: bool) -> Option<MessageId> {
        let clients = one_in(&mut self.dice, 3);
        let of_client = |packet: &Packet| clients && !matches!(packet, Packet::Raft(_));
        self.flight(world, held, of_client).or_else(|| self.flight(world, held, |_| true))
    }

    /// A message to hold. Half of the time this is an acknowledgement, because a late one may no longer be
    /// true.
    fn message_to_hold(&mut self, world: &World) -> Option<MessageId> {
        let acknowledges = |packet: &Packet| {
            let body = |message: &Message| matches!(message.body, Body::AppendEntriesReply(_));
            matches!(packet, Packet::Raft(message) if body(message))
        };
        let acknowledgement =
            if one_in(&mut self.dice, 2) { self.flight(world, false, acknowledges) } else { None };
        acknowledgement.or_else(|| self.message(world, false))
    }

    fn flight(
        &mut self,
        world: &World,
        held: bool,
        predicate: impl Fn(&Packet) -> bool,
    ) -> Option<MessageId> {
        let candidates = || {
            world.flights().filter(|(_, flight)| flight.held.is_some() == held && predicate(&flight.packet))
        };
        candidates().nth(self.dice.below(candidates().count() as u64) as usize).map(|(id, _)| id)
    }

    // ── Interception rules ──

    /// All messages from one server to another, or one kind of message to or from a server.
    fn pattern(&mut self, world: &World) -> MessagePattern {
        let kinds = [
            MessageKind::AppendEntries,
            MessageKind::AppendEntriesReply,
            MessageKind::Heartbeat,
            MessageKind::RequestVote,
            MessageKind::RequestVoteReply,
            MessageKind::InstallSnapshot,
        ];
        let one = |server| Some(Endpoint::Server(server));
        let kind = Some(pick(&mut self.dice, &kinds));
        match self.dice.below(3) {
            0 => {
                MessagePattern { from: one(self.victim(world)), to: one(self.any_server(world)), kind: None }
            }
            1 => MessagePattern { from: None, to: one(self.any_server(world)), kind },
            _ => MessagePattern { from: one(self.victim(world)), to: None, kind },
        }
    }

    fn interception(&mut self, world: &World) -> Interception {
        match self.dice.below(3) {
            0 => Interception::Drop,
            1 => Interception::Hold,
            _ => {
                let longest = world.setup().config.election_timeout_max;
                Interception::Delay(self.dice.between(Duration::ZERO, longest))
            }
        }
    }

    /// One of the rules, or none to stop all.
    fn rule(&mut self, world: &World) -> Option<MessagePattern> {
        let position = self.dice.below(world.rules().len() as u64 + 1) as usize;
        world.rules().get(position).map(|(pattern, _)| *pattern)
    }

    // ── The cluster ──

    fn request(&mut self, world: &World, read: bool) -> Action {
        let client = ClientId(1 + self.dice.below(u64::from(PROBE_CLIENT.0) - 1) as u32);
        let position = self.dice.below(KEYS.len() as u64) as usize;
        let key = Key::new(KEYS[position]).expect("a letter is a key");
        self.value += 1;
        let value = self.value;
        let kinds = if SWAPS_FROM <= world.setup().seed && !world.has_guests() { 3 } else { 2 };
        // Guests can add only if they have sessions. Then their clients never give up.
        let can_add = !world.has_guests() || world.setup().client_attempts.is_none();
        let operation = match self.dice.below(kinds) {
            _ if read => Operation::Get { key },
            0 if can_add => Operation::Add { key, by: value },
            0 | 2 => Operation::Swap { key, expected: self.latest[position], value },
            _ => Operation::Set { key, value },
        };
        if !read {
            self.latest[position] = value;
        }
        Action::Cluster(ClusterAction::Request { client, via: self.asked_first(world), operation })
    }

    /// A setting that leases rely on. The bound on clock drift only increases, because the clocks respect the
    /// original one.
    fn lease_setting(&mut self, world: &World) -> Setting {
        let config = &world.setup().config;
        match self.dice.below(8) {
            0 => Setting::LeaderStickiness(!config.leader_stickiness),
            // Keep leases on most of the time, so that there is something to invalidate.
            1..5 if !config.lease_reads => Setting::LeaseReads(true),
            1 => Setting::ClockDriftBound(config.clock_drift_bound_permille + 1 + self.dice.below(20) as u32),
            2 => Setting::LeaseReads(!config.lease_reads),
            _ => Setting::ElectionTimeout(self.election_timeout(world)),
        }
    }

    /// Alternates between the plan's election timeout, which suits its latencies (§5.6), and a longer one.
    fn election_timeout(&mut self, world: &World) -> Span {
        let own = self.election_timeout;
        if world.setup().config.election_timeout_min != own.min {
            return own;
        }
        let times = 2 + self.dice.below(2);
        let longer = |length: Duration| Duration::from_micros(times * length.as_micros());
        Span { min: longer(own.min), max: longer(own.max) }
    }

    /// The number of servers after adding one.
    fn one_more(world: &World) -> u8 {
        Setup::MAX_SERVERS.min(world.hosts().len() as u8 + 1)
    }

    fn change(&mut self, world: &World) -> Change {
        let any = ServerId::new(1 + self.dice.below(ActionGenerator::one_more(world).into()) as u8);
        match self.dice.below(5) {
            0 => Change::AddLearner(any),
            1 | 2 => Change::AddVoter(any),
            _ => Change::Remove(self.any_server(world)),
        }
    }

    /// A client that is waiting for an answer, except the one that tests for progress after the repair.
    fn waiting(&mut self, world: &World) -> Option<ClientId> {
        let candidates =
            || world.clients().iter().filter(|client| client.call().is_some() && client.id() != PROBE_CLIENT);
        candidates().nth(self.dice.below(candidates().count() as u64) as usize).map(sim::Client::id)
    }

    /// A setting that may differ between servers.
    fn own_setting(&mut self) -> Setting {
        loop {
            let setting = self.setting();
            if setting.may_differ() {
                return setting;
            }
        }
    }

    /// A setting that can change while the cluster runs. Settings that leases rely on are excluded: a leader
    /// that assumes a longer lease than its followers would serve stale reads.
    fn setting(&mut self) -> Setting {
        let dice = &mut self.dice;
        let on = one_in(dice, 2);
        let few = 1 + dice.below(20) as u32;
        match dice.below(9) {
            0 => Setting::MaxBatch(few),
            1 => Setting::MaxInFlight(few),
            2 => Setting::SnapshotChunk(10 * few),
            3 => Setting::Backtracking(on),
            4 => Setting::NoOp(on),
            5 => Setting::PreVote(on),
            6 => Setting::CheckQuorum(on),
            7 => Setting::CompactAfter(on.then_some(few)),
            _ => Setting::LoadInterval(on.then_some(Duration::from_millis(30 + 10 * u64::from(few)))),
        }
    }
}
