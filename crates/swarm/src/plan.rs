//! Random plans: a cluster, its settings, and the mix of faults.

use raft::{ClientId, Config, Dice, Duration};
use sim::{Host, ServerAction, Setup, Span, World};

/// A cluster, and how often each kind of action is applied to it.
///
/// Each plan uses only some kinds. With all of them at once, no run would get deep into any situation (swarm
/// testing: Groce et al., 2012).
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Plan {
    /// The setup of the world. Its seed is the plan's.
    pub setup: Setup,
    /// The kinds of actions and their relative frequencies.
    pub shares: Vec<(Kind, u64)>,
    /// The average pause between two actions. The longest is twice as long.
    pub pause: Duration,
    /// How long actions continue before everything is repaired.
    pub length: Duration,
    /// Whether a run goes on until harm is done ([`Property::is_harm`](check::Property::is_harm)).
    pub until_harm: bool,
}

/// The kinds of actions that Raft must tolerate. These are all actions except losing durable data and setting
/// a state. [`Kind::Return`] erases only the disk of a server that has left the cluster.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Kind {
    /// Fire a server's election timer.
    TimeOut,
    /// Make a server start an election.
    Campaign,
    /// Crash a server. Everything not yet on disk is lost.
    Crash,
    /// Crash a server after its pending disk writes.
    CrashSynced,
    /// Restart a crashed server.
    Restart,
    /// Pause a server.
    Pause,
    /// Resume a paused server.
    Resume,
    /// Change a server's disk latency.
    DiskLatency,
    /// Change the speed of a clock, within the bound that leases rely on.
    Clock,
    /// Let the election timers expire one after another.
    SpreadTimers,
    /// Let the election timers expire at the same time.
    LineUpTimers,
    /// Cut links in one or both directions.
    Cut,
    /// Restore cut links.
    Heal,
    /// Partition the network.
    Partition,
    /// Change the latency of links.
    Latency,
    /// Let links lose messages.
    Loss,
    /// Let links deliver messages twice.
    Duplication,
    /// Let links reorder messages.
    Reordering,
    /// Drop a message.
    Drop,
    /// Hold a message.
    Hold,
    /// Release a held message.
    Release,
    /// Delay a message.
    Delay,
    /// Duplicate a message.
    Duplicate,
    /// Deliver a message now.
    Deliver,
    /// Send a client's write.
    Write,
    /// Send a client's read.
    Read,
    /// Add or remove one server.
    ChangeOne,
    /// Replace all voters at once.
    Replace,
    /// Transfer leadership.
    Transfer,
    /// Compact a log.
    Compact,
    /// Change a setting.
    Set,
    /// Change a setting that leases rely on.
    SetLease,
    /// Crash a server during a disk write.
    CrashTorn,
    /// Add an interception rule.
    Intercept,
    /// Remove interception rules.
    StopIntercepting,
    /// Make a voter a learner.
    Demote,
    /// Let a client stop waiting for its answer.
    GiveUp,
    /// Change a setting on one server.
    SetOwn,
    /// Take the next step in removing a server, erasing its disk, and adding it again.
    Return,
    /// Fill a server's disk, so that it stops at its next write.
    FillDisk,
    /// Make room on a full disk.
    FreeDisk,
    /// Make a leader resign.
    Resign,
    /// Make a server a preferred leader.
    Prefer,
    /// Stop treating a server as a preferred leader.
    StopPreferring,
    /// Make a server the only witness, if the others are a majority.
    Witness,
    /// Let a clock jump, unless leases rely on it.
    JumpClock,
    /// Make an entry unreadable.
    Corrupt,
    /// Make a corrupt entry readable again.
    Repair,
    /// Change the speed of a state machine.
    SlowApply,
    /// Make a backup and start a new cluster as a careful operator does, or add a new server to it.
    NewCluster,
}

impl Kind {
    /// The kinds that any plan may contain. The others occur only in some.
    pub const ALL: [Kind; 38] = [
        Kind::TimeOut,
        Kind::Campaign,
        Kind::Crash,
        Kind::CrashSynced,
        Kind::Restart,
        Kind::Pause,
        Kind::Resume,
        Kind::DiskLatency,
        Kind::Clock,
        Kind::SpreadTimers,
        Kind::LineUpTimers,
        Kind::Cut,
        Kind::Heal,
        Kind::Partition,
        Kind::Latency,
        Kind::Loss,
        Kind::Duplication,
        Kind::Reordering,
        Kind::Drop,
        Kind::Hold,
        Kind::Release,
        Kind::Delay,
        Kind::Duplicate,
        Kind::Deliver,
        Kind::Write,
        Kind::Read,
        Kind::ChangeOne,
        Kind::Replace,
        Kind::Transfer,
        Kind::Compact,
        Kind::Set,
        Kind::SetLease,
        Kind::CrashTorn,
        Kind::Intercept,
        Kind::StopIntercepting,
        Kind::Demote,
        Kind::GiveUp,
        Kind::SetOwn,
    ];

    /// The action and its target, for the kinds that only need a server.
    pub(crate) fn on_server(self) -> Option<(ServerAction, Target)> {
        let writes = |host: &Host| host.server().is_some() && 0 < host.disk().writing();
        Some(match self {
            Kind::TimeOut => (ServerAction::TimeOut, Target::Any),
            Kind::Campaign => (ServerAction::Campaign, Target::Any),
            Kind::Crash => (ServerAction::Crash, Target::Victim),
            Kind::CrashSynced => (ServerAction::CrashSynced, Target::Victim),
            Kind::CrashTorn => (ServerAction::CrashTorn, Target::Matching(writes)),
            Kind::Restart => (ServerAction::Restart, Target::Matching(|host| host.server().is_none())),
            Kind::Pause => (ServerAction::Pause, Target::Victim),
            Kind::Resume => (ServerAction::Resume, Target::Matching(Host::is_paused)),
            Kind::Compact => (ServerAction::Compact, Target::Victim),
            Kind::FillDisk => (ServerAction::FillDisk, Target::Victim),
            Kind::FreeDisk => (ServerAction::FreeDisk, Target::Matching(Host::is_disk_full)),
            Kind::Resign => (ServerAction::Resign, Target::Matching(|host| host.leading().is_some())),
            Kind::Prefer => (ServerAction::Prefer, Target::Any),
            Kind::StopPreferring => (ServerAction::StopPreferring, Target::Matching(Host::is_preferred)),
            Kind::Repair => (ServerAction::Repair, Target::Matching(|host| host.disk().corrupt().is_some())),
            _ => return None,
        })
    }

    /// The kind that reverses this one, so that the cluster does not stay down.
    const fn undone_by(self) -> Option<Kind> {
        match self {
            Kind::Crash | Kind::CrashSynced | Kind::CrashTorn => Some(Kind::Restart),
            Kind::Pause => Some(Kind::Resume),
            Kind::FillDisk => Some(Kind::FreeDisk),
            Kind::Corrupt => Some(Kind::Repair),
            Kind::Cut | Kind::Partition => Some(Kind::Heal),
            Kind::Hold => Some(Kind::Release),
            Kind::Intercept => Some(Kind::StopIntercepting),
            _ => None,
        }
    }
}

/// How the server for an action is chosen.
pub(crate) enum Target {
    Any,
    /// The leader more often than the others.
    Victim,
    Matching(fn(&Host) -> bool),
}

/// Combinations that are harmful only together. Chosen independently, they would rarely coincide.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Mixture {
    /// Sessions expire while copies of their commands are in flight, and clients read before they write.
    Sessions,
    /// Settings that leases rely on change while there are leases.
    Leases,
    /// Leadership is transferred while servers are added and removed.
    Membership,
    /// Many messages are in flight at once and overtake each other.
    Overtaking,
    /// A server rejoins with an empty disk while its earlier replies are still in flight.
    Returning,
    /// Snapshots are sent in many chunks while the leader keeps compacting its log.
    Snapshots,
    /// Replies to a Pre-Vote arrive after the candidate has started another one.
    PreVotes,
}

impl Mixture {
    const ALL: [Mixture; 7] = [
        Mixture::Sessions,
        Mixture::Leases,
        Mixture::Membership,
        Mixture::Overtaking,
        Mixture::Returning,
        Mixture::Snapshots,
        Mixture::PreVotes,
    ];

    const fn shares(self) -> &'static [(Kind, u64)] {
        use Kind::*;
        match self {
            Mixture::Sessions => &[(Read, 4), (Write, 8), (Hold, 6), (Duplicate, 6), (Drop, 3), (Deliver, 4)],
            Mixture::Leases => &[(Read, 24), (Write, 10), (SetLease, 12), (Partition, 2)],
            Mixture::Membership => &[(Replace, 6), (ChangeOne, 4), (Transfer, 6), (Cut, 4)],
            Mixture::Overtaking => &[(Reordering, 4), (Loss, 2), (Write, 8), (Crash, 3)],
            Mixture::Returning => &[(Return, 24), (Hold, 6), (Latency, 1), (Write, 6)],
            Mixture::Snapshots => &[(Cut, 3), (CrashSynced, 2), (Write, 6)],
            Mixture::PreVotes => &[(TimeOut, 8), (Latency, 4), (Hold, 4), (Write, 4)],
        }
    }
}

impl Plan {
    /// The default duration of a plan's actions: ten seconds of virtual time.
    pub const LENGTH: Duration = Duration::from_millis(10_000);

    /// The plan for a seed.
    #[must_use]
    pub fn new(seed: u64) -> Plan {
        let dice = &mut Dice::keyed(seed, &[PLAN]);
        let setup = setup(seed, dice);
        let pause = dice.between(Duration::from_millis(20), Duration::from_millis(150));
        let mut plan = Plan { setup, shares: Vec::new(), pause, length: Plan::LENGTH, until_harm: false };
        for kind in Kind::ALL {
            if one_in(dice, 2) && kind.undone_by().is_none() {
                plan.add(kind, 1 + dice.below(6));
            } else if one_in(dice, 3) {
                plan.add(kind, 1 + dice.below(3));
            }
        }
        plan.add(Kind::Write, 2 + dice.below(10));
        if one_in(dice, 2) {
            plan.mix(pick(dice, &Mixture::ALL), dice);
        }
        if FULL_DISKS_FROM <= seed && one_in(dice, 3) {
            plan.add(Kind::FillDisk, 1 + dice.below(3));
            plan.add(Kind::Restart, 3);
        }
        if OPERATORS_FROM <= seed && one_in(dice, 2) {
            plan.operate(dice);
        }
        plan
    }

    /// Adds some of the faults and recovery actions that operators deal with.
    fn operate(&mut self, dice: &mut Dice) {
        use Kind::*;
        let kinds: [&[(Kind, u64)]; 7] = [
            &[(Resign, 2)],
            &[(Prefer, 2), (StopPreferring, 1)],
            &[(Witness, 4)],
            &[(JumpClock, 3)],
            &[(Corrupt, 2), (Restart, 2)],
            &[(SlowApply, 2)],
            &[(NewCluster, 2)],
        ];
        for (kind, share) in kinds.into_iter().filter(|_| one_in(dice, 3)).flatten() {
            self.add(*kind, *share);
        }
        // A server of an old cluster needs a new name.
        let is_early = self.setup.seed < SWAPS_FROM;
        if self.shares.iter().any(|(kind, _)| *kind == NewCluster || *kind == Witness && is_early) {
            self.shares.retain(|(kind, _)| !matches!(kind, ChangeOne | Replace | Demote | Return));
        }
    }

    /// Adds the kinds of a mixture with high frequencies, sometimes replacing all others.
    fn mix(&mut self, mixture: Mixture, dice: &mut Dice) {
        if one_in(dice, 2) {
            self.shares.clear();
        }
        for (kind, share) in mixture.shares() {
            self.add(*kind, *share);
        }
        let setup = &mut self.setup;
        let config = &mut setup.config;
        match mixture {
            Mixture::Sessions => {
                (config.sessions, config.max_sessions) = (true, 1 + dice.below(3) as u32);
                // Short patience leaves copies of requests behind. It must still be long enough for an
                // answer.
                (setup.latency, setup.disk_latency) = low_latencies(dice);
                setup.client_patience = Duration::from_millis(40 + dice.below(80));
                self.pause = dice.between(Duration::from_millis(10), Duration::from_millis(60));
            }
            Mixture::Leases => {
                (config.leader_stickiness, config.lease_reads) = (true, true);
                setup.servers = pick(dice, &[3, 3, 5]);
                // A partitioned leader is replaced quickly, so that its lease matters.
                let shortest = 150 + dice.below(200);
                config.election_timeout_min = Duration::from_millis(shortest);
                config.election_timeout_max = Duration::from_millis(3 * shortest / 2);
                config.heartbeat_interval = Duration::from_millis(shortest / 4);
                (setup.latency, setup.disk_latency) = low_latencies(dice);
                setup.client_patience = Duration::from_millis(40 + dice.below(40));
                self.pause = dice.between(Duration::from_millis(10), Duration::from_millis(50));
            }
            Mixture::Overtaking => {
                config.max_in_flight = 8 + dice.below(20) as u32;
                config.max_batch = 1 + dice.below(4) as u32;
                setup.load_interval = Some(Duration::from_millis(5 + dice.below(30)));
            }
            Mixture::Returning => {
                // While it catches up, the returned server is in its old configurations again. If it was
                // alone in one of them, it would elect itself.
                let changes = [Kind::ChangeOne, Kind::Replace, Kind::Demote];
                self.shares.retain(|(kind, _)| !changes.contains(kind));
                setup.servers = pick(dice, &[3, 3, 4, 5]);
                (setup.latency, setup.disk_latency) = low_latencies(dice);
                self.pause = dice.between(Duration::from_millis(5), Duration::from_millis(30));
            }
            Mixture::Snapshots => {
                config.snapshot_chunk = 4 + dice.below(12) as u32;
                setup.compact_after = Some(1 + dice.below(5) as u32);
                setup.load_interval = Some(Duration::from_millis(10 + dice.below(30)));
            }
            Mixture::PreVotes => config.pre_vote = true,
            Mixture::Membership => {}
        }
    }

    /// Makes a kind more frequent, together with the kind that reverses it.
    pub(crate) fn add(&mut self, kind: Kind, share: u64) {
        self.shares.push((kind, share));
        if let Some(undoing) = kind.undone_by() {
            self.shares.push((undoing, share + 1));
        }
    }
}

/// The client that tests for progress after the repair. No plan uses it earlier.
pub(crate) const PROBE_CLIENT: ClientId = ClientId(World::MAX_CLIENTS);

/// The first seed whose plan may fill disks. Tests and published examples name lower seeds, which keep their runs.
const FULL_DISKS_FROM: u64 = 500;
/// The first seed whose plan may have operators' faults and recovery actions, so that lower seeds keep their runs.
const OPERATORS_FROM: u64 = 1_200;
/// The first seed whose clients also send `cas`, and whose plan may combine witnesses with membership changes.
pub(crate) const SWAPS_FROM: u64 = 1_500;

/// The key of the random number stream for a plan.
const PLAN: u64 = 100;

fn setup(seed: u64, dice: &mut Dice) -> Setup {
    let sizes = [1, 2, 3, 3, 3, 3, 4, 5, 5, 5, 5, 6, 7, 8, 9];
    let mut setup = Setup { servers: pick(dice, &sizes), seed, config: config(dice), ..Setup::default() };
    // "broadcastTime ≪ electionTimeout" (§5.6). Otherwise there might be no progress after the repair.
    let timeout = setup.config.election_timeout_min;
    setup.latency = span(dice, part(timeout, 10));
    setup.disk_latency = span(dice, part(timeout, 40));
    setup.client_patience = dice.between(part(timeout, 2), Duration::from_micros(3 * timeout.as_micros()));
    setup.load_interval = one_in(dice, 2).then(|| Duration::from_millis(30 + dice.below(300)));
    setup.compact_after = one_in(dice, 2).then(|| 1 + dice.below(30) as u32);
    setup
}

fn config(dice: &mut Dice) -> Config {
    let mut config = if one_in(dice, 2) { Config::default() } else { Config::complete() };
    if one_in(dice, 2) {
        timing(&mut config, dice);
    }
    for option in [
        &mut config.backtracking,
        &mut config.no_op,
        &mut config.pre_vote,
        &mut config.check_quorum,
        &mut config.leader_stickiness,
        &mut config.sessions,
    ] {
        *option ^= one_in(dice, 4);
    }
    if one_in(dice, 2) {
        config.max_in_flight = 1 + dice.below(20) as u32;
        config.max_batch = 1 + dice.below(10) as u32;
        config.snapshot_chunk = 8 + dice.below(200) as u32;
    }
    config.lease_reads = config.leader_stickiness && one_in(dice, 3);
    config.clock_drift_bound_permille = dice.below(300) as u32;
    config
}

fn timing(config: &mut Config, dice: &mut Dice) {
    let shortest = Duration::from_millis(100 + dice.below(200));
    config.election_timeout_min = shortest;
    // Timeouts need enough spread, or split votes would repeat (§9.3).
    let times = |halves| Duration::from_micros(shortest.as_micros() * halves / 2);
    config.election_timeout_max = dice.between(times(3), times(6));
    config.heartbeat_interval = part(shortest, 2 + dice.below(3));
}

pub(crate) fn one_in(dice: &mut Dice, count: u64) -> bool {
    dice.below(count) == 0
}

pub(crate) fn pick<T: Copy>(dice: &mut Dice, from: &[T]) -> T {
    from[dice.below(from.len() as u64) as usize]
}

/// A random range of durations up to `limit`.
pub(crate) fn span(dice: &mut Dice, limit: Duration) -> Span {
    let max = dice.between(Duration::ZERO, limit);
    Span { min: dice.between(Duration::ZERO, max), max }
}

/// Latencies of messages and disks, low enough for several of both within 40 ms.
fn low_latencies(dice: &mut Dice) -> (Span, Span) {
    (span(dice, Duration::from_millis(5)), span(dice, Duration::from_millis(2)))
}

fn part(of: Duration, parts: u64) -> Duration {
    Duration::from_micros(of.as_micros() / parts)
}
